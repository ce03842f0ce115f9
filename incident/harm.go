package incident

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/report"
)

// TabletHarm is what a tablet suffered, in the recording or in a run.
type TabletHarm struct {
	// Servers had its replicas at the start, as sorted indexes into Placement.Servers. Tablets with the same ones are alike.
	Servers []int
	// Short is its longest time with a replica missing, whether or not it was available.
	Unavailable, Short Stretch
}

// Stretch is the longest time for which something held.
type Stretch struct {
	Length trace.Time
	Open   bool // it still holds at the end
}

func (s Stretch) String() string {
	if s.Open {
		return "until the end"
	}
	return seconds(s.Length)
}

func (h TabletHarm) worst() query.Health {
	switch {
	case h.Unavailable != Stretch{}:
		return query.Unavailable
	case h.Short != Stretch{}:
		return query.UnderReplicated
	}
	return query.Healthy
}

func (h TabletHarm) atLeast(health query.Health) Stretch {
	if health == query.Unavailable {
		return h.Unavailable
	}
	return h.Short
}

// harmOf reads a tablet's health within a time.
func harmOf(t *trace.Trace, tablet *query.TabletHistory, w span) TabletHarm {
	longest := func(health query.Health) (s Stretch) {
		began := never
		for i, status := range tablet.Statuses {
			from, to := max(t.TimeOf(status.Since), w.from), never
			if i+1 < len(tablet.Statuses) {
				to = t.TimeOf(tablet.Statuses[i+1].Since)
			}
			if status.Health < health || to <= w.from || from > w.to {
				began = never
				continue
			}
			began = min(began, from)
			s = Stretch{Length: max(s.Length, min(to, w.to)-began), Open: to > w.to}
		}
		return s
	}
	return TabletHarm{Unavailable: longest(query.Unavailable), Short: longest(query.UnderReplicated)}
}

// recordedHarm observes the tablets that the scene has.
func (r *reader) recordedHarm(w span) (all []TabletHarm) {
	for _, tablet := range r.placed {
		harm := harmOf(r.trace, tablet.TabletHistory, w)
		for _, n := range tablet.voters {
			harm.Servers = append(harm.Servers, slices.Index(r.servers, n))
		}
		slices.Sort(harm.Servers)
		all = append(all, harm)
	}
	return all
}

// simulatedHarm observes the tablets that a run has as a time begins.
func (in *Incident) simulatedHarm(t *trace.Trace, w span) (all []TabletHarm) {
	for _, tablet := range new(query.TabletReader).Read(t).All {
		status, exists := tablet.At(t.At(w.from))
		if !exists {
			continue
		}
		harm := harmOf(t, tablet, w)
		for _, n := range votersOf(status) {
			harm.Servers = append(harm.Servers, slices.IndexFunc(in.Servers, func(s Node) bool { return s.Name == t.Node(n).ID }))
		}
		slices.Sort(harm.Servers)
		all = append(all, harm)
	}
	return all
}

// tabletsThatWere returns those for which a health was the worst.
func (o Observed) tabletsThatWere(health query.Health) []TabletHarm {
	return slices.DeleteFunc(slices.Clone(o.Tablets), func(h TabletHarm) bool { return h.worst() != health })
}

// longest returns the longest time for which any tablet had at least a health.
func (o Observed) longest(health query.Health) (longest Stretch) {
	for _, tablet := range o.Tablets {
		s := tablet.atLeast(health)
		longest = Stretch{Length: max(longest.Length, s.Length), Open: longest.Open || s.Open}
	}
	return longest
}

// tabletTime sums the times for which the tablets had at least a health.
func (o Observed) tabletTime(health query.Health) (sum trace.Time) {
	for _, tablet := range o.Tablets {
		sum += tablet.atLeast(health).Length
	}
	return sum
}

// worstHealth is the worst that any tablet was.
func (o Observed) worstHealth() (worst query.Health) {
	for _, tablet := range o.Tablets {
		worst = max(worst, tablet.worst())
	}
	return worst
}

// typicalStretch has the median length, and is open if most are.
func typicalStretch(runs []Observed, of func(Observed) Stretch) Stretch {
	open := countRuns(runs, func(o Observed) bool { return of(o).Open })
	return Stretch{Length: typical(runs, func(o Observed) trace.Time { return of(o).Length }), Open: 2*open > len(runs)}
}

// loss returns the account's figure of one of some kinds, if it has one.
func (r Recording) loss(kinds ...report.OutageKind) (report.Loss, bool) {
	i := slices.IndexFunc(r.Losses, func(l report.Loss) bool { return slices.Contains(kinds, l.Kind) })
	if i < 0 {
		return report.Loss{}, false
	}
	return r.Losses[i], true
}

// lossOfLeader returns the account's time without a working leader, if it tells of just one.
func (r Recording) lossOfLeader() (report.Loss, bool) {
	loss, told := r.loss(report.OutageNoLeader, report.OutageNoMajority)
	return loss, told && loss.Count == 1
}

// lossOfTablets returns the account's figures of the tablets. Where it has none, they are those of the recording.
func (r Recording) lossOfTablets(health query.Health) report.Loss {
	kind := map[query.Health]report.OutageKind{query.Unavailable: report.OutageUnavailable, query.UnderReplicated: report.OutageUnderReplicated}
	if loss, told := r.loss(kind[health]); told {
		return loss
	}
	longest := r.longest(health)
	return report.Loss{Count: len(r.tabletsThatWere(health)), LeastUS: longest.Length, Open: longest.Open, Lasted: longest.String()}
}

// lastedAs compares a length with a loss: both must have no end, or it must be close to some length within the loss's bounds.
func lastedAs(what string, loss report.Loss, of func(Observed) Stretch, percent, slack trace.Time) measure {
	if !loss.Open {
		what += " (to within " + seconds(max(slack, max(loss.LeastUS, loss.MostUS)*percent/100)) + ")"
	}
	return measure{what: what, recorded: loss.Lasted,
		close: func(o Observed) bool {
			got := of(o)
			if loss.Open {
				return got.Open
			}
			nearest := min(max(got.Length, loss.LeastUS), max(loss.LeastUS, loss.MostUS))
			return got.Length > 0 && !got.Open && near(got.Length, nearest, percent, slack)
		},
		words: func(runs []Observed) string { return typicalStretch(runs, of).String() }}
}

// tabletMeasures compare which tablets suffered, and for how long.
func (in *Incident) tabletMeasures() []measure {
	const percent, slack = 30, 4e6 // logs tell a crash only when others miss the server
	was := in.Recording
	worst := max(was.worstHealth(), query.UnderReplicated)
	loss := was.lossOfTablets(worst)
	which := in.sameTablets(worst, loss.Count)
	which.decisive = true
	all := []measure{which}
	if was.worstHealth() != query.Healthy && in.canCompare(loss) {
		loss.Open = loss.Open || was.Repaired
		lasted := lastedAs(worst.String()+" for", loss, func(o Observed) Stretch { return o.longest(worst) }, percent, slack)
		lasted.decisive = true
		all = append(all, lasted)
	}
	return all
}

// canCompare reports whether the scene has all the time that a loss lasted, or need not have it.
func (in *Incident) canCompare(loss report.Loss) bool {
	return in.Recording.Uncut || loss.Open || max(loss.LeastUS, loss.MostUS) < in.longestGap()
}

// sameTablets compares the tablets for which a health was the worst. A quarter of them may be others, as Kudu places a new replica by chance.
func (in *Incident) sameTablets(health query.Health, told int) measure {
	recorded := in.Recording.tabletsThatWere(health)
	words := strconv.Itoa(told)
	if told > len(recorded) && in.Placement.reduction() != "" {
		words += fmt.Sprintf(", of which %d are simulated", len(recorded))
	}
	return measure{what: "which tablets were " + health.String(), recorded: words,
		close: func(o Observed) bool {
			missed, extra := 0, o.tabletsThatWere(health)
			for _, tablet := range recorded {
				if i := slices.IndexFunc(extra, func(h TabletHarm) bool { return slices.Equal(h.Servers, tablet.Servers) }); i >= 0 {
					extra = slices.Delete(extra, i, i+1)
				} else {
					missed++
				}
			}
			return 4*max(missed, len(extra)) <= len(recorded)
		},
		words: func(runs []Observed) string {
			return strconv.Itoa(typical(runs, func(o Observed) int { return len(o.tabletsThatWere(health)) }))
		}}
}
