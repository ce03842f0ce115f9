package recorded

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	verbs "tabletop/engine/trace/fault"
	"tabletop/replay/report"
)

// Reading is an alternative interpretation of an incident, which its logs allow as well.
type Reading struct {
	Kind     ReadingKind
	Nodes    []string // the nodes whose fault is interpreted differently, if any
	Incident *Incident
}

// ReadingKind says how a reading differs from the main interpretation of the incident.
type ReadingKind uint8

// These are the kinds of reading.
const (
	ShortestFaults ReadingKind = iota + 1 // Each fault begins as late and ends as soon as the logs allow.
	LongestFaults
	SilenceWasCut // A node that stopped answering was cut off, and not paused.
	ClientsCutToo // A server of Kudu that was cut off from the others was also cut off from the clients.
	OnSmallerSide // The members whose side is unknown were on the smaller side of a partition.
)

// ChangesCause reports whether the reading has different faults, and not just different times. Such a reading counts
// only if its simulation also fits the logs.
func (k ReadingKind) ChangesCause() bool { return k != ShortestFaults && k != LongestFaults }

// Readings returns the alternative readings that differ enough from the incident to be worth simulating.
func (in *Incident) Readings() (all []Reading) {
	for _, kind := range []ReadingKind{SilenceWasCut, ClientsCutToo, OnSmallerSide, ShortestFaults, LongestFaults} {
		other := *in
		other.Causes = slices.Clone(in.Causes)
		reading := Reading{Kind: kind, Incident: &other}
		var moved trace.Time
		for i := range other.Causes {
			c := &other.Causes[i]
			reading.Nodes = union(reading.Nodes, in.reinterpret(c, kind))
			at := in.timeIn(kind, i)
			moved, c.At = max(moved, at-c.At, c.At-at), at
		}
		if len(reading.Nodes) == 0 && moved < in.ElectionTimeout()/2 {
			continue
		}
		sorting.SortStableFunc(other.Causes, func(a, b Cause) int { return cmp.Compare(a.At, b.At) })
		other.Recording.From = min(in.Recording.From, other.Causes[0].At)
		all = append(all, reading)
	}
	return all
}

// reinterpret changes the fault c to suit an alternative interpretation of the logs, for example from a pause to a
// network cut. It returns the nodes whose fault is now different.
func (in *Incident) reinterpret(c *Cause, kind ReadingKind) []string {
	// A Kudu server that was cut off from its peers may have been cut off from the clients too. That is ruled out if
	// its logs show failed or slow requests, because then clients did reach it.
	mayHaveLostClients := !in.KeyValue && !in.HurtRequests && c.Verb == verbs.Split && len(c.Nodes) == 1
	switch {
	case kind == SilenceWasCut && c.Silent && c.Verb == verbs.Pause:
		c.Verb = verbs.Isolate
		return c.Nodes
	case kind == SilenceWasCut && c.Silent && c.Verb == verbs.Resume:
		c.Verb, c.Nodes = verbs.Heal, nil
	case kind == ClientsCutToo && mayHaveLostClients:
		c.Verb = verbs.Isolate
		return c.Nodes
	case kind == OnSmallerSide && c.Verb == verbs.Split:
		c.Nodes = slices.Concat(c.Nodes, c.Unplaced)
		return c.Unplaced
	}
	return nil
}

// timeIn returns when in.Causes[index] happens under an alternative interpretation of the logs, such as that every
// fault was as short as possible. A cause moves at most halfway towards another cause of the same nodes, so their order
// is kept.
func (in *Incident) timeIn(kind ReadingKind, index int) trace.Time {
	const mostBeforeStart = 500_000 // The clients must be at work before the first fault.
	c := in.Causes[index]
	if kind.ChangesCause() {
		return c.At
	}
	earliest, latest := in.Recording.From-mostBeforeStart, Never
	for i, other := range in.Causes {
		sharesNode := len(union(c.Nodes, other.Nodes)) < len(c.Nodes)+len(other.Nodes)
		isRelated := len(c.Nodes) == 0 || len(other.Nodes) == 0 || sharesNode
		halfway := (c.At + other.At) / 2000 * 1000
		switch {
		case !isRelated || other.Client != "":
		case i < index:
			earliest = max(earliest, halfway)
		case i > index:
			latest = min(latest, halfway)
		}
	}
	movesLater := (kind == LongestFaults) == Undoes(c.Verb)
	if movesLater {
		return max(c.At, min(c.At+c.Later/1000*1000, latest))
	}
	return min(c.At, max(c.At-c.Sooner/1000*1000, earliest))
}

// uncertainty says how much earlier or later than its estimated time an event may have happened.
type uncertainty struct{ sooner, later trace.Time }

func uncertaintyOf(bound chronicle.Bound, size trace.Time) uncertainty {
	switch bound {
	case chronicle.About:
		return uncertainty{sooner: size, later: size}
	case chronicle.OrEarlier:
		return uncertainty{sooner: size}
	case chronicle.OrLater:
		return uncertainty{later: size}
	}
	return uncertainty{}
}

// uncertaintyOfStart returns the uncertainty of a fault's start. If the report gives no size for it, it assumes one
// election timeout, because peers notice a fault within about that time.
func (c *reportReader) uncertaintyOfStart(s report.Span) uncertainty {
	return uncertaintyOf(s.FromBound, cmp.Or(s.FromBoundUS, c.ElectionTimeout()))
}

// uncertaintyOfEnd returns the uncertainty of a fault's end. A fault without a logged end may have lasted twice as long
// as the logs show. A network cut may have lasted only half as long, because TCP doubles its wait after each attempt,
// and so reconnects late.
func (c *reportReader) uncertaintyOfEnd(cause report.Cause, s report.Span) uncertainty {
	length := c.at(s.To) - c.at(s.From)
	switch {
	case s.Open:
		return uncertainty{later: length}
	case cause.Kind == report.CauseLink || cause.Kind == report.CausePartition:
		return uncertaintyOf(s.ToBound, length/2)
	}
	return uncertaintyOf(s.ToBound, c.ElectionTimeout())
}

// unplaced returns the members that the report puts on neither side of a partition.
func (c *reportReader) unplaced(cause report.Cause) []trace.NodeID {
	if cause.Kind != report.CausePartition || len(cause.Others) == 0 {
		return nil
	}
	placed := c.nodes(slices.Concat(cause.Nodes, cause.Others)...)
	return slices.DeleteFunc(slices.Clone(c.members), func(n trace.NodeID) bool { return slices.Contains(placed, n) })
}
