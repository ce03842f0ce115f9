package chart

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

// This file makes the lanes fit a chart that has room for only a few.

// fit returns at most some number of lanes for a chart of some length. It first lets nodes share lanes. It then keeps the
// lane of the gravest harm and those of the cause, and after them the lanes that show most of what was wrong during the harm.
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
	worth := func(a, b chronicle.Lane) int { return slices.Compare(worthOf(b, harms), worthOf(a, harms)) }
	ranked := sorting.SortedStableFunc(slices.Values(lanes), worth)
	gravest := slices.IndexFunc(ranked, func(l chronicle.Lane) bool { return l.Node == 0 })
	if gravest > 0 {
		ranked = slices.Concat(ranked[gravest:gravest+1], ranked[:gravest], ranked[gravest+1:])
	}
	// The nodes of the cause share a lane rather than go without one.
	if blamed := slices.DeleteFunc(slices.Clone(ranked[min(len(ranked), room-1):]), isBystander); len(ranked) > room && len(blamed) > 1 {
		return append(inOrderOf(lanes, ranked[:room-1]), shared(blamed))
	}
	return inOrderOf(lanes, ranked[:min(len(ranked), room)])
}

func isBystander(l chronicle.Lane) bool { return !l.Blamed }

func inOrderOf(all, kept []chronicle.Lane) []chronicle.Lane {
	return slices.DeleteFunc(slices.Clone(all), func(l chronicle.Lane) bool {
		return !slices.ContainsFunc(kept, func(k chronicle.Lane) bool { return k.Name == l.Name && k.Node == l.Node })
	})
}

// worthOf returns whether a lane is of the cause, for how long it shows something wrong during a harm, and for how long it
// does so in all. A wrong answer has no length, and counts most among harms.
func worthOf(lane chronicle.Lane, harms []chronicle.Bar) []trace.Time {
	var blamed, wrong, duringHarm, inAll trace.Time
	if lane.Blamed {
		blamed = 1
	}
	for _, b := range lane.Bars {
		if b.Tone() == chronicle.Leading {
			continue
		}
		var longest trace.Time
		for _, harm := range harms {
			longest = max(longest, min(b.To, harm.To)-max(b.From, harm.From))
		}
		duringHarm, inAll = duringHarm+longest, inAll+b.To-b.From
		if b.Look == chronicle.Look(chronicle.WrongAnswers) {
			wrong = 1
		}
	}
	return []trace.Time{blamed, wrong, duringHarm, inAll}
}

// joinAlike gives one lane to the nodes whose bars would look the same in a chart of some length.
func joinAlike(lanes []chronicle.Lane, length trace.Time) (fewer []chronicle.Lane) {
	isNear := func(a, b trace.Time) bool { return max(a-b, b-a) <= length/100 }
	isAlike := func(a, b chronicle.Bar) bool {
		return a.Label == b.Label && isNear(a.From, b.From) && isNear(a.To, b.To)
	}
	for _, lane := range lanes {
		i := slices.IndexFunc(fewer, func(l chronicle.Lane) bool {
			return l.Node != 0 && lane.Node != 0 && slices.EqualFunc(l.Bars, lane.Bars, isAlike)
		})
		if i < 0 {
			fewer = append(fewer, lane)
		} else {
			fewer[i].Name, fewer[i].Blamed = fewer[i].Name+", "+lane.Name, fewer[i].Blamed || lane.Blamed
		}
	}
	return fewer
}

// joinSuccessive gives one lane to the nodes that had their faults at different times, as in a rolling restart.
func joinSuccessive(lanes []chronicle.Lane) (fewer []chronicle.Lane) {
	var successive []chronicle.Lane
	var taken []chronicle.Bar
	overlaps := func(b chronicle.Bar) bool {
		return slices.ContainsFunc(taken, func(other chronicle.Bar) bool { return b.From < other.To && other.From < b.To })
	}
	for _, lane := range lanes {
		if lane.Node == 0 || slices.ContainsFunc(lane.Bars, overlaps) {
			fewer = append(fewer, lane)
		} else {
			successive, taken = append(successive, lane), append(taken, lane.Bars...)
		}
	}
	if len(successive) < 2 {
		return lanes
	}
	return append(fewer, shared(successive))
}

// shared returns one lane for several nodes. Its bars are cut wherever another begins or ends, so that none hides another.
func shared(lanes []chronicle.Lane) chronicle.Lane {
	all := chronicle.Lane{Name: "Nodes", Node: lanes[0].Node, Shared: true}
	var edges []trace.Time
	for _, lane := range lanes {
		all.Blamed = all.Blamed || lane.Blamed
		for _, b := range lane.Bars {
			edges = append(edges, b.From, b.To)
		}
	}
	edges = slices.Compact(sorting.Sorted(slices.Values(edges)))
	for i := 1; i < len(edges); i++ {
		if piece := barOfAll(lanes, edges[i-1]); piece.Label != "" {
			piece.Span = chronicle.Span{From: edges[i-1], To: edges[i]}
			all.Bars = chronicle.Joined(all.Bars, piece)
		}
	}
	return all
}

// barOfAll returns a bar that says what some lanes show at a time, with the names of their nodes.
func barOfAll(lanes []chronicle.Lane, at trace.Time) (bar chronicle.Bar) {
	const mostNamed = 3
	var states, labels, shorts []string
	nodesIn := map[string][]string{}
	for _, lane := range lanes {
		for _, b := range slices.Backward(lane.Bars) {
			if !b.Has(at) {
				continue
			}
			if bar = b; lane.Shared {
				labels, shorts = append(labels, b.Label), append(shorts, b.Short)
				break
			}
			if nodesIn[b.Label] == nil {
				states = append(states, b.Label)
			}
			nodesIn[b.Label] = append(nodesIn[b.Label], strings.Split(lane.Name, ", ")...)
			break
		}
	}
	for _, state := range states {
		names := strings.Join(nodesIn[state], ", ")
		if len(nodesIn[state]) > mostNamed {
			names = trace.Counted(len(nodesIn[state]), "node")
		}
		labels, shorts = append(labels, names+" "+state), append(shorts, names)
	}
	bar.Label, bar.Short = strings.Join(labels, "; "), strings.Join(shorts, ", ")
	return bar
}
