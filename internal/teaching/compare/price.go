package compare

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Cost is a kind of quantity that a change can make better or worse.
type Cost uint8

// The costs.
const (
	Read         = Cost(scenes.ReadTime)
	QuickestRead = Cost(scenes.QuickestReadTime)
	SlowestRead  = Cost(scenes.SlowestReadTime)
	Write        = Cost(scenes.WriteTime)
	SlowestWrite = Cost(scenes.SlowestWriteTime)
	Failover     = Cost(scenes.FailoverTime)
	Messages     = Cost(scenes.MessageRate)
	MarkedTime   = Cost(scenes.MarkedTime)
)

// Price compares one quantity, such as a latency, between the original variant and a changed one. The figures are in
// microseconds or messages per second. Each is the median over its own variant's runs, so the figure Original is the
// same for every change.
type Price struct {
	Cost              Cost
	Original, Changed int64
	Label             string // the text before a figure
	IsMeasure         bool   // true for the effect that the change aims at, false for a cost of the change
	// OriginalGivesUp and ChangedGivesUp are true if the figure is the time until a client gave up, not the time until
	// an answer.
	OriginalGivesUp, ChangedGivesUp bool
}

// leastSeeds is the minimum number of runs that must have a quantity before its median is reported.
const leastSeeds = 20

// Prices compares the two variants in each quantity that the scene lists for the changed variant. It skips a quantity
// that too few runs have. It also returns the comparison as sentences, followed by what the scene says that the change
// assumes.
func (p Pair) Prices(original, changed Counts) (all []Price, sentences string) {
	var measured, paid []string
	variant := p.Changed.Run.Variant
	for _, q := range variant.Quantities {
		price := Price{Cost: Cost(q.Kind), IsMeasure: !q.IsPrice}
		price.Original, price.OriginalGivesUp = original.median(q)
		price.Changed, price.ChangedGivesUp = changed.median(q)
		price.Label = cmp.Or(q.Label, price.Cost.Label())
		if price.Original == 0 || price.Changed == 0 {
			continue
		}
		all = append(all, price)
		// Call a quantity "the price" of the change only if it really got worse. With the user's own settings it may
		// not.
		if q.IsPrice && price.Changed > price.Original {
			paid = append(paid, LowerFirst(price.phrase()))
		} else {
			measured = append(measured, price.phrase()+".")
		}
	}
	if paid != nil {
		measured = append(measured, "The price: "+strings.Join(paid, ", and ")+".")
	}
	return all, strings.TrimSpace(strings.Join(append(measured, variant.Assumes), " "))
}

// median returns a quantity's median over the runs that have it, or 0 if too few runs do. It also reports whether the
// median is the time until a client gave up.
func (c Counts) median(q scenes.Quantity) (amount int64, givesUp bool) {
	all := slices.DeleteFunc(slices.Clone(c), func(r scenes.Result) bool { return q.Of(r) <= 0 })
	if len(all) < leastSeeds {
		return 0, false
	}
	sorting.SortFunc(all, func(a, b scenes.Result) int { return cmp.Compare(q.Of(a), q.Of(b)) })
	middle := all[(len(all)-1)/2]
	return q.Of(middle), q.EndsInGivingUp(middle)
}

// figures formats the original and the changed amount for use in a sentence.
func (p Price) figures() (original, changed string) {
	write := func(amount int64, givesUp bool) string {
		if givesUp {
			return p.Cost.Figure(amount) + " (the client gives up)"
		}
		return p.Cost.Figure(amount)
	}
	return write(p.Original, p.OriginalGivesUp), write(p.Changed, p.ChangedGivesUp)
}

// phrase returns a sentence with the original and the changed figure, without its full stop. The sentence says
// "median", because the figures differ from those of the two single runs on the screen.
func (p Price) phrase() string {
	without, with := p.figures()
	said := p.Label + " a median of " + with
	if p.Cost == Messages {
		said = "The nodes send a median of " + with + " messages a second"
	}
	if with == without {
		return said + ", as without the change"
	}
	return said + " instead of " + without
}

// Label returns the default text before a figure of this cost.
func (c Cost) Label() string {
	return [...]string{
		Read: "A read takes", QuickestRead: "The quickest read takes", SlowestRead: "The slowest read takes",
		Write: "A write takes", SlowestWrite: "The slowest write takes", Failover: "A failover takes",
		Messages: "Messages a second", MarkedTime: "It takes",
	}[c]
}

// Figure formats an amount of this cost.
func (c Cost) Figure(amount int64) string {
	if c == Messages {
		return strconv.FormatInt(amount, 10)
	}
	return trace.Duration(trace.Time(amount))
}

// Scale returns the amount that corresponds to a full bar when the price is drawn. All prices with the same unit share
// one scale, on both sides of the pair.
func (p Price) Scale(among []Price) int64 {
	scale := max(p.Original, p.Changed)
	for _, other := range among {
		if (p.Cost == Messages) == (other.Cost == Messages) {
			scale = max(scale, other.Original, other.Changed)
		}
	}
	return scale
}
