package query

import "tabletop/engine/trace"

// Race names the events of a run whose order decides how it ends. A sequence diagram is derived from it.
type Race struct {
	Trace  *trace.Trace
	Names  *Names
	Origin string // Origin describes what happened when the race began.
	Began  trace.Time
	// Racers has two elements, or none. The run can go wrong if the first racer wins.
	Racers []Racer
	// Danger describes the risk that lasts until the second racer happens. It may be empty.
	Danger string
	// GoesOn is true if the run is not over, so a racer that has not happened may still happen.
	GoesOn   bool
	Outcomes []RaceOutcome // Outcomes are in order. There are several if a request is repeated.
}

// Racer is one of the two competing events of a race.
type Racer struct {
	Text  string
	Node  trace.NodeID  // Node is where the racer happens, or 0 if that is not a single node.
	Event trace.EventID // Event is NoEvent if the racer never happens.
	At    trace.Time
	// Evidence lists the events that make up the racer, such as each of three reports, or the messages that are still
	// unread.
	Evidence []trace.EventID
	Says     string // Says replaces the label of the racer's message, where that label is unclear. It may be empty.
	IsLease  bool   // IsLease is true if the racer is the end of the node's lease, by the node's own clock.
	// ByCopies is true if the racer is a change in the health of tablets, which copying replicas restores.
	ByCopies bool
}

// Happens reports whether the racer happens in the run.
func (r Racer) Happens() bool { return r.Event != trace.NoEvent }

// RaceOutcome is one result of a race.
type RaceOutcome struct {
	Text string
	Bad  bool
	// Fails is true if the request got no result. That is neither the harm that the race can cause nor a good end.
	Fails bool
	Event trace.EventID
}

// Winner returns the index of the racer that happened first, and false if neither happened.
func (r Race) Winner() (int, bool) {
	if len(r.Racers) < 2 {
		return 0, false
	}
	risky, safe := r.Racers[0], r.Racers[1]
	switch {
	case !safe.Happens():
		return 0, risky.Happens()
	case !risky.Happens(), safe.At < risky.At, safe.At == risky.At && safe.Event < risky.Event:
		return 1, true
	}
	return 0, true
}
