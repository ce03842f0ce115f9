package condition

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Run is the part of a simulation or a recording that has been played so far. It only moves forward.
type Run interface {
	Events() []trace.Event
	Node(trace.NodeID) *trace.NodeState
	Nodes() []trace.Node
	Text(trace.StringID) string
	// Trace returns a trace with at least the events so far. A recording's trace also has the later events. The
	// next call may extend the same value.
	Trace() *trace.Trace
	Now() trace.Time
	// Group is the main raft group, such as Kudu's masters.
	Group() trace.GroupID
	Resolve(name string) (trace.NodeID, error)
	Mark(name string) trace.Time
	// FirstAfterMark returns the id of the first event after a mark, which may be yet to happen.
	FirstAfterMark(name string) trace.EventID
}

// Verdict says whether a condition holds, cannot hold any more, or may yet hold.
type Verdict uint8

// The verdicts.
const (
	Pending Verdict = iota
	Met
	Failed
)

// Judge evaluates conditions on one run. A stop evaluates its conditions after every event, so the judge caches its
// progress instead of reading the events again.
type Judge struct {
	Run Run
	// Recorded is true if the run was imported from logs. Logs do not show when a leader becomes ready to serve.
	Recorded bool
	// Outline is true if the run does not record messages.
	Outline bool
	// Members is what the nodes of the main group are called, such as "masters".
	Members string
	// Reached is the run's last event at the end of the latest script line that is not a stop, such as a command.
	Reached trace.EventID
	Request Request
	// TabletGroup returns the raft group of a replica's tablet, or 0 if the tablet does not exist now. It may be nil
	// for a recording, whose conditions name no replicas.
	TabletGroup func(vocab.ReplicaName) trace.GroupID

	eventSearches map[eventQuery]*eventSearch
	scanned       int
	operations    []operation
	ended         []operation // the operations that have ended, in the order of their answers
	// ruledOut has, for each search for an answer, how many operations at the start of ended are known not to match.
	ruledOut   map[answerSearch]int
	ready      map[trace.NodeID]readiness
	answers    answerCheck
	leadership leadership
	tablets    query.TabletReader
	health     health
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

// VerdictOfAll judges several conditions now. The verdict is Failed if any has failed, Met if all are met, and Pending
// otherwise.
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

// HoldSince reports whether all conditions hold now. A condition "answered" without a mark counts every answer after
// the given event, not only the answers to the latest request.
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

// holdsNow evaluates a condition, ignoring Not. A condition about a role that no node has does not hold.
func (j *Judge) holdsNow(c *Condition) bool {
	switch {
	case c.holds != nil:
		return c.holds(j, c)
	case c.is != nil:
		return j.firstMatch(c) != trace.NoEvent
	}
	node, err := j.Run.Resolve(c.Node)
	return err == nil && c.state(j, c, node)
}

// MetBy returns the event at which the last of the conditions became true. It returns no event earlier than j.Reached,
// unless each condition either says "since MARK" or is about the whole history of the run.
func (j *Judge) MetBy(all []Condition) trace.EventID {
	if j.Recorded { // A recording is judged after every event, so the latest event is the one that met the conditions.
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
		return j.matchedBy(c)
	}
	return j.last()
}

// Instead describes what the run did instead of the first condition that is not met. It returns "" if all are met.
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

// scan reads the new events, and records the clients' operations and which leaders have become ready to serve.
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
