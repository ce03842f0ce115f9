package chart

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
)

// This file makes the lanes fit a chart that has room for only a few.

// fit returns at most some number of lanes for a chart of some length. It first lets nodes share lanes. It then keeps the
// lanes that show most of the harm, or of what was wrong during it.
func fit(lanes []chronicle.Lane, room int, length trace.Time) []chronicle.Lane {
	if len(lanes) > room {
		lanes = joinAlike(lanes, length)
	}
	if len(lanes) > room {
		lanes = joinSuccessive(lanes)
	}
	var harms []chronicle.Bar
	for _, lane := range lanes {
		harms = append(harms, slices.DeleteFunc(slices.Clone(lane.Bars), func(b chronicle.Bar) bool { return !isHarm(b) })...)
	}
	lanes = slices.Clone(lanes)
	for len(lanes) > room {
		least := 0
		for i, lane := range lanes {
			if slices.Compare(worthOf(lane, harms), worthOf(lanes[least], harms)) <= 0 {
				least = i
			}
		}
		lanes = slices.Delete(lanes, least, least+1)
	}
	return lanes
}

// worthOf returns for how long a lane shows something wrong during a harm, and for how long it does so in all. A wrong
// answer has no length, and counts most.
func worthOf(lane chronicle.Lane, harms []chronicle.Bar) []trace.Time {
	var wrong, duringHarm, inAll trace.Time
	for _, b := range lane.Bars {
		if b.Severity == chronicle.Leading {
			continue
		}
		var longest trace.Time
		for _, harm := range harms {
			longest = max(longest, min(b.To, harm.To)-max(b.From, harm.From))
		}
		duringHarm, inAll = duringHarm+longest, inAll+b.To-b.From
		if b.IsWrongAnswer {
			wrong = 1
		}
	}
	return []trace.Time{wrong, duringHarm, inAll}
}

// joinAlike gives one lane to the nodes whose bars would look the same in a chart of some length.
func joinAlike(lanes []chronicle.Lane, length trace.Time) (fewer []chronicle.Lane) {
	isNear := func(a, b trace.Time) bool { return max(a-b, b-a) <= length/100 }
	isAlike := func(a, b chronicle.Bar) bool {
		return a.Label == b.Label && isNear(a.From, b.From) && isNear(a.To, b.To)
	}
	for _, lane := range lanes {
		i := slices.IndexFunc(fewer, func(l chronicle.Lane) bool {
			return l.Of == chronicle.OfNode && lane.Of == chronicle.OfNode && slices.EqualFunc(l.Bars, lane.Bars, isAlike)
		})
		if i < 0 {
			fewer = append(fewer, lane)
		} else {
			fewer[i].Name += ", " + lane.Name
		}
	}
	return fewer
}

// joinSuccessive gives one lane to the nodes that had their faults at different times, as in a rolling
// restart. Each bar then names its node.
func joinSuccessive(lanes []chronicle.Lane) (fewer []chronicle.Lane) {
	shared := chronicle.Lane{Name: "Nodes", Of: chronicle.OfNode}
	overlaps := func(b chronicle.Bar) bool {
		return slices.ContainsFunc(shared.Bars, func(other chronicle.Bar) bool { return b.From < other.To && other.From < b.To })
	}
	for _, lane := range lanes {
		if lane.Of != chronicle.OfNode || slices.ContainsFunc(lane.Bars, overlaps) {
			fewer = append(fewer, lane)
			continue
		}
		for _, b := range lane.Bars {
			b.Label, b.Short = lane.Name+" "+b.Label, lane.Name
			shared.Bars = append(shared.Bars, b)
		}
	}
	if len(fewer)+1 >= len(lanes) {
		return lanes
	}
	slices.SortStableFunc(shared.Bars, func(a, b chronicle.Bar) int { return cmp.Compare(a.From, b.From) })
	return append(fewer, shared)
}
