package query

import "tabletop/engine/trace"

// Race names the events of a run whose order decides how it ends. A sequence diagram is derived from it.
type Race struct {
	Trace  *trace.Trace
	Names  *Names
	Origin string // Origin is the text for what began the race, such as "M1 wakes".
	Began  trace.Time
	// Racers holds the two competing events, or is empty. The run can go wrong if Racers[0] happens first.
	Racers []Racer
	// Danger describes the risk that lasts until the event Racers[1] happens, such as "still believes that it leads".
	// It may be empty.
	Danger string
	// GoesOn is true if the run is not over, so either of the two competing events may still be to come.
	GoesOn   bool
	Outcomes []RaceOutcome // Outcomes are in order. There are several if a request is repeated.
}

// Racer is one of the two competing events of a race.
type Racer struct {
	Text  string
	Node  trace.NodeID  // Node is where the racer happens, or 0 if that is not a single node.
	Event trace.EventID // Event is NoEvent if the racer never happens.
	At    trace.Time
	// Evidence lists the trace's events that together make up this side of the race, such as three separate reports, or
	// the messages that are still unread.
	Evidence []trace.EventID
	// Says is a clearer label for the message that this event sends or reads. If it is empty, the message keeps its
	// label.
	Says    string
	IsLease bool // IsLease is true if this side of the race is the end of the node's lease, by the node's own clock.
	// ByCopies is true if this side of the race is a change in the health of tablets, such as their recovery once lost
	// replicas have been copied.
	ByCopies bool
}

// Happens reports whether the racer happens in the run.
func (r Racer) Happens() bool { return r.Event != trace.NoEvent }

// RaceOutcome is one result of a race.
type RaceOutcome struct {
	Text string
	Bad  bool
	// Fails is true if the request got no result. Such an outcome counts as neither good nor bad.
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
