package story

import (
	"slices"

	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file decides which time a story covers.

// spanOf returns the time of an incident, or of its whole rolling restart. It goes on until the other faults of that time
// are over too. If one lasts so long that the incident would shrink to a line in the chart, the last stop tells of its end.
func (t *Teller) spanOf(n *incidents.Incident, points []turning.Point) corrected.Span {
	const leastFollowed = 120_000_000
	cluster := &t.States[n.Cluster]
	told := corrected.Span{From: points[0].At, To: t.endOf(n, points[len(points)-1].At)}
	if steps := n.Rolling; steps != nil {
		if first := t.Points(steps[0]); len(first) > 0 {
			told.From = min(told.From, first[0].At)
		}
		told.To = max(told.To, t.lastStopOf(steps[len(steps)-1]))
	}
	told.From = max(told.From, cluster.Extent.From)
	limit := told.To.Add(max(leastFollowed, told.To.Sub(told.From)))
	for before := told.From; before < told.To; {
		before = told.To
		for _, other := range t.Incidents {
			isUnderWay := other.Cluster == n.Cluster && other.From <= before && before < other.To
			if isUnderWay && other.To <= limit && !other.IsOnlyGuess() {
				told.To = max(told.To, other.To)
			}
		}
		for _, member := range cluster.Members {
			if back, returns := returnAfter(cluster.Nodes[member], before); returns && back.From.At <= limit {
				told.To = max(told.To, back.From.At)
			}
		}
	}
	return told
}

func (t *Teller) lastStopOf(n *incidents.Incident) corrected.Time {
	points := t.Points(n)
	if len(points) == 0 {
		return n.To
	}
	return t.endOf(n, points[len(points)-1].At)
}

// returnAfter returns the interval in which a node that is away at some time next takes part.
func returnAfter(track states.Track, at corrected.Time) (states.Interval, bool) {
	// The state is unknown from the last sign of a fault until the node is next heard from.
	now := track.At(at)
	if now.State == report.StateUnknown {
		now = track.At(now.From.At - 1)
	}
	if !now.Absent() {
		return states.Interval{}, false
	}
	later := track.Within(corrected.Span{From: at, To: track[len(track)-1].From.At})
	takesPart := func(i states.Interval) bool { return i.State == report.StateServing || i.State == report.StateLeading }
	if i := slices.IndexFunc(later, takesPart); i >= 0 {
		return later[i], true
	}
	return states.Interval{}, false
}

// endOf returns the time of a story's last stop. A ring hands over its hints some seconds after a node is back, which
// belongs to the recovery unless another incident has begun.
func (t *Teller) endOf(n *incidents.Incident, lastPoint corrected.Time) corrected.Time {
	end, until := lastPoint, lastPoint+threshold.RejoinTime
	for _, next := range t.Incidents {
		if next.Cluster == n.Cluster && next.From > n.From {
			until = min(until, next.From-1)
		}
	}
	for _, node := range n.Suffered() {
		if int(node) >= len(t.Evidence.Roster.Nodes) || !t.Evidence.InRing(node) {
			continue
		}
		if last := t.Evidence.Reported(roster.None, node, handoffs).After(lastPoint).Until(until).Last(); last != nil {
			end = max(end, last.At)
		}
	}
	return end
}
