package condition

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Run is a simulation as far as it has come, or a recording up to some event. It only moves forward.
type Run interface {
	Events() []trace.Event
	Node(trace.NodeID) *trace.NodeState
	Nodes() []trace.Node
	Text(trace.StringID) string
	// Trace has at least the events so far.
	Trace() *trace.Trace
	Now() trace.Time
	// Group is the main raft group, such as Kudu's masters.
	Group() trace.GroupID
	Resolve(name string) (trace.NodeID, error)
	Mark(name string) trace.Time
}

// Verdict says whether a condition holds, cannot hold any more, or may yet hold.
type Verdict uint8

// The verdicts.
const (
	Pending Verdict = iota
	Met
	Failed
)

// Judge judges conditions on one run. It reads each event once, however often it is asked, since a stop asks after
// every event.
type Judge struct {
	Run Run
	// Recorded says that the run is made from logs. They do not tell when a leader is ready to serve.
	Recorded bool
	// Outline says that the run keeps no messages.
	Outline bool
	// Members is what the nodes of the main group are called, such as "masters".
	Members string
	// Reached is the last event before the script came to its present stops.
	Reached trace.EventID
	Request Request
	// TabletGroup returns the raft group of a replica's tablet, 0 if there is none now. A recording names no replicas.
	TabletGroup func(vocab.ReplicaName) trace.GroupID

	sightings  map[sought]*sighting
	scanned    int
	operations []operation
	ended      []operation          // in the order of their answers
	unfitting  map[answerSearch]int // how many of those each search has ruled out
	ready      map[trace.NodeID]readiness
	answers    answerCheck
	leadership leadership
	tablets    query.TabletReader
}

// Verdict judges a condition now. It counts only the answers to the script's last request.
func (j *Judge) Verdict(c Condition) Verdict {
	holds := j.holdsNow(&c)
	switch {
	case holds != c.Not:
		return Met
	case holds && c.lasts:
		return Failed
	case c.Name == Answered && !j.mayBeAnswered(&c):
		return Failed
	}
	return Pending
}

// VerdictOfAll judges conditions now: all must be met, and one that cannot be met any more decides.
func (j *Judge) VerdictOfAll(all []Condition) Verdict {
	v := Met
	for i := range all {
		switch j.Verdict(all[i]) {
		case Failed:
			return Failed
		case Pending:
			v = Pending
		}
	}
	return v
}

// HoldSince reports whether conditions are met by how things stand now, and by all that was answered after an event.
func (j *Judge) HoldSince(all []Condition, since trace.EventID) bool {
	for i := range all {
		c := &all[i]
		countsFromEvent := c.Name == Answered && c.Mark == ""
		holds := countsFromEvent && j.wasAnsweredSince(c, since) || !countsFromEvent && j.holdsNow(c)
		if holds == c.Not {
			return false
		}
	}
	return true
}

// holdsNow pays no heed to Not. A condition about a role that nobody has does not hold.
func (j *Judge) holdsNow(c *Condition) bool {
	switch {
	case c.holds != nil:
		return c.holds(j, c)
	case c.is != nil:
		return j.saw(c) != trace.NoEvent
	}
	node, err := j.Run.Resolve(c.Node)
	return err == nil && c.state(j, c, node)
}

// MetBy returns the event that met the last of some conditions. That is none before Reached, unless a condition counts
// from a mark, or is about the whole history.
func (j *Judge) MetBy(all []Condition) trace.EventID {
	if j.Recorded { // it is asked after every event
		return j.last()
	}
	last := trace.NoEvent
	for i := range all {
		c := &all[i]
		last = max(last, j.madeBy(c))
		if ofHistory := c.lasts && c.Name != Answered; c.Mark == "" && !ofHistory {
			last = max(last, j.Reached)
		}
	}
	return last
}

// EventOf returns the event that made a condition true, however long ago that was.
func (j *Judge) EventOf(c Condition) trace.EventID { return j.madeBy(&c) }

func (j *Judge) madeBy(c *Condition) trace.EventID {
	switch {
	case c.madeBy != nil:
		return c.madeBy(j, c)
	case c.is != nil:
		return j.seenBy(c)
	}
	return j.last()
}

// Instead says in plain words what the run did where one of some conditions is not met, and is empty if all are.
func (j *Judge) Instead(all []Condition) string {
	for i := range all {
		if c := &all[i]; j.Verdict(*c) != Met {
			if _, err := j.nodeOf(c); err != nil && c.holds == nil {
				return err.Error()
			}
			return c.instead(j, c)
		}
	}
	return ""
}

func (j *Judge) nodeOf(c *Condition) (trace.NodeID, error) { return j.Run.Resolve(c.Node) }

// groupOf returns the raft group that a condition is about: its tablet if it names a replica, and otherwise the main one.
func (j *Judge) groupOf(c *Condition) (group trace.GroupID, isTablet bool) {
	if replica, ok := vocab.ParseReplicaName(c.Node); ok {
		return j.TabletGroup(replica), true
	}
	return j.Run.Group(), false
}

func (j *Judge) last() trace.EventID { return trace.EventID(len(j.Run.Events()) - 1) }

func (j *Judge) name(node trace.NodeID) string { return j.Run.Nodes()[node-1].Name }

// scan takes note of the operations, and of who is ready to serve, as far as the run has come.
func (j *Judge) scan() {
	for events := j.Run.Events(); j.scanned < len(events); j.scanned++ {
		switch e, id := &events[j.scanned], trace.EventID(j.scanned); e.Kind {
		case trace.Ready:
			if j.ready == nil {
				j.ready = map[trace.NodeID]readiness{}
			}
			j.ready[e.Node] = readiness{term: uint64(e.Term), at: id}
		case trace.Invoke:
			j.noteCall(e, id)
		case trace.Return:
			j.noteAnswer(e, id)
		}
	}
}
