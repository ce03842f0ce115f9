package recorded

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/internal/rehearsal/format"
	"tabletop/replay/report"
)

// TabletHarm says for how long a tablet was unavailable or under-replicated, in the recording or in a run.
type TabletHarm struct {
	// Servers are the servers that held the tablet's replicas at the start, as sorted indexes into Placement.Servers.
	// Tablets with the same servers count as interchangeable.
	Servers []int
	// Unavailable is the tablet's longest time without service. Short is its longest time with a replica missing,
	// whether or not it was available.
	Unavailable, Short Stretch
}

// Stretch says how long a condition, such as an outage, lasted, and whether it still held at the end.
type Stretch struct {
	Length trace.Time
	Open   bool // The condition still holds at the end.
}

func (s Stretch) String() string {
	if s.Open {
		return "until the end"
	}
	return format.Seconds(s.Length)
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

// harmOf measures a tablet's harm within a span of time, given the history of its status.
func harmOf(t *trace.Trace, statuses []query.TabletStatus, w span) TabletHarm {
	longest := func(health query.Health) (s Stretch) {
		began := Never
		for i, status := range statuses {
			from, to := max(t.TimeOf(status.Since), w.from), Never
			if i+1 < len(statuses) {
				to = t.TimeOf(statuses[i+1].Since)
			}
			if status.Health < health || to <= w.from || from > w.to {
				began = Never
				continue
			}
			began = min(began, from)
			s = Stretch{Length: max(s.Length, min(to, w.to)-began), Open: to > w.to}
		}
		return s
	}
	return TabletHarm{Unavailable: longest(query.Unavailable), Short: longest(query.UnderReplicated)}
}

// recordedHarm measures the recorded harm of each tablet that the scene includes.
func (r *reader) recordedHarm(w span) (all []TabletHarm) {
	for _, tablet := range r.placed {
		harm := harmOf(r.trace, tablet.Statuses, w)
		for _, n := range tablet.voters {
			harm.Servers = append(harm.Servers, slices.Index(r.servers, n))
		}
		sorting.Sort(harm.Servers)
		all = append(all, harm)
	}
	return all
}

// simulatedHarm measures the harm of each tablet that exists in a run at the start of the span w. It also counts the
// tablets that are not healthy when the run ends.
func (in *Incident) simulatedHarm(t *trace.Trace, w span) (all []TabletHarm, endsShort int) {
	for _, tablet := range new(query.TabletReader).Read(t).All {
		status, exists := tablet.At(t.At(w.from))
		if !exists {
			continue
		}
		harm := harmOf(t, tablet.AcrossCuts(t), w)
		for _, n := range votersOf(status) {
			harm.Servers = append(harm.Servers,
				slices.IndexFunc(in.Servers, func(s Node) bool { return s.Name == t.Node(n).ID }))
		}
		sorting.Sort(harm.Servers)
		all = append(all, harm)
		if tablet.Statuses[len(tablet.Statuses)-1].Health != query.Healthy {
			endsShort++
		}
	}
	return all, endsShort
}

// TabletsThatWere returns the tablets whose worst health was exactly the given one.
func (o Observed) TabletsThatWere(health query.Health) []TabletHarm {
	return slices.DeleteFunc(slices.Clone(o.Tablets), func(h TabletHarm) bool { return h.worst() != health })
}

// Longest returns the longest time for which any tablet's health was the given one or worse.
func (o Observed) Longest(health query.Health) (longest Stretch) {
	for _, tablet := range o.Tablets {
		s := tablet.atLeast(health)
		longest = Stretch{Length: max(longest.Length, s.Length), Open: longest.Open || s.Open}
	}
	return longest
}

// TabletTime adds up, over all tablets, the longest time for which each had the given health or worse.
func (o Observed) TabletTime(health query.Health) (sum trace.Time) {
	for _, tablet := range o.Tablets {
		sum += tablet.atLeast(health).Length
	}
	return sum
}

// WorstHealth returns the worst health that any tablet had.
func (o Observed) WorstHealth() (worst query.Health) {
	for _, tablet := range o.Tablets {
		worst = max(worst, tablet.worst())
	}
	return worst
}

// Loss returns the first outage in r.Losses that has one of the given kinds, and whether there is one.
func (r Recording) Loss(kinds ...chronicle.OutageKind) (report.Loss, bool) {
	i := slices.IndexFunc(r.Losses, func(l report.Loss) bool { return slices.Contains(kinds, l.Kind) })
	if i < 0 {
		return report.Loss{}, false
	}
	return r.Losses[i], true
}

// LossOfLeader returns the report's time without a working leader. It reports false unless the report has exactly one
// such interval.
func (r Recording) LossOfLeader() (report.Loss, bool) {
	loss, found := r.Loss(chronicle.NoLeader, chronicle.NoMajority)
	return loss, found && loss.Count == 1
}

// LossOfTablets returns the report's figures for the tablets that had a given health. If the report has none, they are
// calculated from the recording.
func (r Recording) LossOfTablets(health query.Health) report.Loss {
	kind := map[query.Health]chronicle.OutageKind{
		query.Unavailable:     chronicle.Unavailable,
		query.UnderReplicated: chronicle.UnderReplicated,
	}
	if loss, found := r.Loss(kind[health]); found {
		return loss
	}
	longest := r.Longest(health)
	return report.Loss{Count: len(r.TabletsThatWere(health)), LeastUS: longest.Length, Open: longest.Open,
		Lasted: longest.String()}
}
