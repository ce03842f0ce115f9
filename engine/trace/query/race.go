package query

import "tabletop/engine/trace"

// Race names the events of a run whose order decides how it ends. A sequence diagram is derived from it.
type Race struct {
	Trace  *trace.Trace
	Names  *Names
	Origin string // what happened when it began
	Began  trace.Time
	// Racers has two, or none. The run can go wrong if the first of them wins.
	Racers []Racer
	// Danger says what holds until the second racer happens. It may be empty.
	Danger string
	// GoesOn says that the run is not over, so a racer that has not happened still may.
	GoesOn   bool
	Outcomes []RaceOutcome // in order; there are several if a request is repeated
}

// Racer is one of the two things that race.
type Racer struct {
	Text  string
	Node  trace.NodeID  // where it happens, 0 if that is no single node
	Event trace.EventID // NoEvent if it never happens
	At    trace.Time
	// Evidence has the events that make it up, such as each of three reports, or the messages that still wait to be read.
	Evidence []trace.EventID
	Says     string // what its message says, where the message's own label would not tell; may be empty
	IsLease  bool   // it is the end of the node's lease, by the node's own clock
	ByCopies bool   // it is about the health of tablets, which copies restore
}

// Happens reports whether the run has the racer.
func (r Racer) Happens() bool { return r.Event != trace.NoEvent }

// RaceOutcome is something that came of a race.
type RaceOutcome struct {
	Text  string
	Bad   bool
	Fails bool // the request got no result, which is neither the harm that the race is about nor a good end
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
