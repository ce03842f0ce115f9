package sequence

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/parts/paint"
)

// lane identifies a lane of the diagram. It shows a node, or one part of a node such as a thread or a lease.
type lane struct {
	node trace.NodeID
	// thread is the name of the lane's thread. It is set only if the two competing events happen on different threads
	// of this node.
	thread string
	part   laneKind
}

// laneKind says what aspect of a node a lane shows. All parts but wholeNode are drawn as extra lanes.
type laneKind uint8

const (
	wholeNode laneKind = iota
	leaseByOwnClock
	leaseByTrueTime
	tabletsOfNode
	draggedDuration
)

// handleRow is the extra lane for a slider whose value is not the time of any single event.
var handleRow = lane{part: draggedDuration}

// names returns a lane's title, and the subtitle that is written below it.
func (l lane) names(race query.Race) (name, detail string) {
	if l == handleRow {
		return "", ""
	}
	if l.node != 0 {
		name = paint.ClientName(race.Trace.Node(l.node).Name)
	}
	switch {
	case l.part == leaseByOwnClock:
		return "Lease", "by " + name + "'s clock"
	case l.part == leaseByTrueTime:
		return "Lease", "in true time"
	case l.part == tabletsOfNode && l.node != 0:
		return "Tablets", "of " + name
	case l.part == tabletsOfNode:
		return "Tablets", ""
	case l.node == 0:
		return "Cluster", ""
	}
	return name, l.thread
}

// namesOf returns a lane's title and subtitle, as lane.names does. If the scene gives a name to whoever makes a
// client's request, that name becomes the title of the client's lane.
func (c *content) namesOf(l lane, race query.Race) (name, detail string) {
	name, detail = l.names(race)
	for _, o := range c.outcomes {
		if t := race.Trace; o.toClient && o.lane == l {
			invoke := t.Events[o.Event].Cause
			name = cmp.Or(race.Names.Caller(t.Text(t.Events[invoke].Text)), name)
		}
	}
	return name, detail
}

// hasDetail reports whether a lane has a subtitle.
func (l lane) hasDetail(race query.Race) bool {
	_, detail := l.names(race)
	return detail != ""
}

// racerLanesOf returns the lane of each of the two competing events. An event may be missing from some of the runs, so
// its lane comes from the first run in which it happens.
func racerLanesOf(races []query.Race) (racerLanes [2]lane) {
	for i := range racerLanes {
		happens := slices.IndexFunc(races, func(race query.Race) bool { return race.Racers[i].Happens() })
		race := races[max(happens, 0)]
		switch racer := race.Racers[i]; {
		case racer.IsLease:
			racerLanes[i] = lane{node: racer.Node, part: leaseByOwnClock}
		case racer.ByCopies:
			racerLanes[i] = lane{node: racer.Node, part: tabletsOfNode}
		case racer.Happens():
			racerLanes[i] = lane{node: race.Trace.Events[racer.Event].Node, thread: race.Trace.Thread(racer.Event)}
		default:
			racerLanes[i] = lane{node: racer.Node}
		}
	}
	risky, safe := racerLanes[0], racerLanes[1]
	twoThreads := risky.node == safe.node && risky.thread != safe.thread && risky.thread != "" && safe.thread != ""
	if !twoThreads {
		racerLanes[0].thread, racerLanes[1].thread = "", ""
	}
	return racerLanes
}

// laneOf returns the lane of an event, which is normally its node's lane. A node has two lanes if the two competing
// events happen on two of its threads. The events of any third thread then go on the lane of Racers[0].
func (r *reader) laneOf(e trace.EventID) lane {
	node := r.Trace.Events[e].Node
	if r.racerLanes[1].thread != "" && node == r.racerLanes[1].node && r.Trace.Thread(e) == r.racerLanes[1].thread {
		return r.racerLanes[1]
	}
	return r.laneOfNode(node)
}

func (r *reader) laneOfNode(node trace.NodeID) lane {
	if r.racerLanes[0].thread != "" && node == r.racerLanes[0].node {
		return r.racerLanes[0]
	}
	return lane{node: node}
}

// These ranks give the order of the lanes. A node that sends a message leading to one of the two competing events is
// placed on that event's side, so that few arrows cross the bar of the dangerous interval.
const (
	clientPlace = iota
	besideFirstRacer
	firstRacerPlace
	ownerOfSecondRacer
	secondRacerPlace
	belowSecondRacer
	besideSecondRacer
	bystanderPlace
)

// orderLanes returns, in drawing order, every lane that is used by this run or by the other runs of the same race.
func (r *reader) orderLanes(others []content) []lane {
	all := slices.Clone(r.racerLanes[:])
	var arrows []arrow
	for _, c := range append(others, r.content) {
		all = append(all, c.usedLanes()...)
		arrows = append(arrows, c.arrows...)
	}
	sorting.SortFunc(all, func(a, b lane) int {
		return cmp.Or(r.placeOf(a, arrows)-r.placeOf(b, arrows), cmp.Compare(a.node, b.node))
	})
	return slices.Compact(all)
}

func (c *content) usedLanes() (all []lane) {
	for _, a := range c.arrows {
		all = append(all, a.from, a.to)
	}
	for _, b := range c.bars {
		all = append(all, b.lane)
	}
	for _, m := range c.marks {
		all = append(all, m.lane)
	}
	for _, o := range c.outcomes {
		if o.toClient {
			all = append(all, o.lane)
		}
	}
	if c.grip.node != 0 {
		all = append(all, c.grip)
	}
	return all
}

func (r *reader) placeOf(l lane, arrows []arrow) int {
	joins := func(other lane, racer int) bool {
		return slices.ContainsFunc(arrows, func(a arrow) bool {
			connects := a.from == l && a.to == other || a.from == other && a.to == l
			return a.racer == racer && connects
		})
	}
	leadsToFirstRacer := func(a arrow) bool { return a.role == ofRacer && a.racer == 0 && a.from == l }
	feedsFirstRacer := slices.ContainsFunc(arrows, leadsToFirstRacer)
	switch {
	case l == r.racerLanes[0]:
		return firstRacerPlace
	case l == r.racerLanes[1]:
		return secondRacerPlace
	case l.part != wholeNode:
		return belowSecondRacer
	case l.node == r.racerLanes[1].node:
		return ownerOfSecondRacer
	case r.isClient(l.node):
		return clientPlace
	case joins(r.racerLanes[1], 1):
		return besideSecondRacer
	case feedsFirstRacer, r.Racers[1].ByCopies, r.racerLanes[0] != r.racerLanes[1] && joins(r.racerLanes[0], 0):
		return besideFirstRacer
	}
	return bystanderPlace
}
