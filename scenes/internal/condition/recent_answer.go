package condition

import "tabletop/engine/trace"

// countsAnyAnswer reports whether a condition is about all recent answers, and not about those to the last request.
func (j *Judge) countsAnyAnswer(c *Condition) bool { return c.Mark != "" || j.Request.Workload }

// countsFrom returns the first event in which an answer is recent.
func (j *Judge) countsFrom(c *Condition) trace.EventID {
	if c.Mark == "" {
		return j.Request.From
	}
	return newSighting(j.Run.Events(), j.Run.Mark(c.Mark)).next
}

// answerSearch is all that decides whether an answer fits a condition, with the nodes that its roles stand for now.
type answerSearch struct {
	Condition
	from           trace.EventID
	server, client trace.NodeID
}

// firstRecent returns the first recent operation that ended as a condition says, or nil. It goes on where it last stopped,
// because a stop asks after every event and a workload has thousands of operations.
func (j *Judge) firstRecent(c *Condition) *operation {
	j.scan()
	search := answerSearch{Condition: *c, from: j.countsFrom(c), server: j.nodeNamed(c.Node), client: j.nodeNamed(c.Peer)}
	if j.unfitting == nil {
		j.unfitting = map[answerSearch]int{}
	}
	for i := j.unfitting[search]; i < len(j.ended); i++ {
		op := &j.ended[i]
		if op.end >= search.from && j.speaksOf(c, op) && j.endedAsWanted(c, op) {
			return op
		}
		j.unfitting[search] = i + 1
	}
	return nil
}

// nodeNamed returns 0 for an empty name, and for a role that nobody has.
func (j *Judge) nodeNamed(name string) (node trace.NodeID) {
	if name != "" {
		node, _ = j.Run.Resolve(name)
	}
	return node
}

// eachRecent yields the operations that a condition speaks of, from the last to the first. It leaves out those that ended
// before the condition's mark, or without a mark before the last request.
func (j *Judge) eachRecent(c *Condition, yield func(*operation) bool) {
	from := j.countsFrom(c)
	for i := len(j.operations) - 1; i >= 0; i-- {
		op := &j.operations[i]
		endedBefore := op.end != trace.NoEvent && op.end < from
		if !endedBefore && j.speaksOf(c, op) && !yield(op) {
			return
		}
	}
}
