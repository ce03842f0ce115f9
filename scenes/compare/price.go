package compare

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Cost is a kind of thing that a change can make worse.
type Cost uint8

// The costs.
const (
	Read Cost = iota
	QuickestRead
	SlowestRead
	Write
	SlowestWrite
	Failover
	Messages
)

// Price is a cost that is higher with a change. Both figures are medians over the same seeds: microseconds, or messages a second.
type Price struct {
	Cost              Cost
	Original, Changed int64
}

const (
	// leastSeeds must have a cost on both sides before it is compared.
	leastSeeds = 20
	// A cost counts as raised if it is higher for leastHigher percent of the seeds, which chance does not do, and by leastRise percent.
	leastHigher, leastRise = 70, 8
	// mostPrices is how many have room below a picture.
	mostPrices = 2
)

// prices returns the costs that a change raises, the steepest first. It reports false while too few runs are counted to say.
func prices(original, changed Counts) (all []Price, known bool) {
	seeds := min(len(original), len(changed))
	for cost := Read; cost <= Messages; cost++ {
		var before, after []int64
		higher := 0
		for i := range seeds {
			if a, b := cost.of(original[i], changed[i]), cost.of(changed[i], original[i]); a > 0 && b > 0 {
				if before, after = append(before, a), append(after, b); b > a {
					higher++
				}
			}
		}
		if len(before) < leastSeeds {
			continue
		}
		p := Price{cost, median(before), median(after)}
		repeats := slices.ContainsFunc(all, func(o Price) bool {
			return o.Cost == Read && cost == QuickestRead || o.Original == p.Original && o.Changed == p.Changed // the only one is also the slowest
		})
		if 100*higher >= leastHigher*len(before) && 100*p.Changed >= (100+leastRise)*p.Original && !repeats {
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b Price) int { return int(1000*b.Changed/b.Original - 1000*a.Changed/a.Original) })
	return all[:min(len(all), mostPrices)], seeds >= leastSeeds
}

// of returns the cost in a run, 0 if it has none. Messages are counted for as long as the other run lasts too: a run that ends
// sooner would else seem busier, since starting takes many.
func (c Cost) of(r, other scenes.Result) int64 {
	if c != Messages {
		return int64([...]trace.Time{Read: r.Read, QuickestRead: r.QuickestRead, SlowestRead: r.SlowestRead, Write: r.Write,
			SlowestWrite: r.SlowestWrite, Failover: r.Failover}[c])
	}
	seconds, sum := min(len(r.Messages), len(other.Messages)), 0
	for _, n := range r.Messages[:seconds] {
		sum += n
	}
	return int64(sum / max(1, seconds))
}

func median(all []int64) int64 {
	slices.Sort(all)
	return all[(len(all)-1)/2]
}

// Label stands before a figure of the cost.
func (c Cost) Label() string {
	return [...]string{Read: "A read takes", QuickestRead: "The quickest read takes", SlowestRead: "The slowest read takes", Write: "A write takes",
		SlowestWrite: "The slowest write takes", Failover: "A failover takes", Messages: "Messages a second"}[c]
}

// Figure writes an amount of the cost.
func (c Cost) Figure(amount int64) string {
	if c == Messages {
		return strconv.FormatInt(amount, 10)
	}
	return trace.Duration(trace.Time(amount))
}

// priceSentence tells the steepest price, or that none was measured.
func priceSentence(all []Price) string {
	if len(all) == 0 {
		return "No price shows in the time of requests and failovers, or in the number of messages."
	}
	p, label := all[0], []byte(all[0].Cost.Label())
	if p.Cost == Messages {
		return fmt.Sprintf("The price: %d messages a second instead of %d.", p.Changed, p.Original)
	}
	label[0] += 'a' - 'A'
	return fmt.Sprintf("The price: %s %s instead of %s.", label, p.Cost.Figure(p.Changed), p.Cost.Figure(p.Original))
}

// Scale returns the amount that fills a bar of a price. Times share one scale, so that their bars can be compared.
func (p Price) Scale(among []Price) int64 {
	scale := p.Changed
	for _, other := range among {
		if p.Cost != Messages && other.Cost != Messages {
			scale = max(scale, other.Changed)
		}
	}
	return scale
}
