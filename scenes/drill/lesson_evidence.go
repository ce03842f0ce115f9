package drill

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

const (
	countedTime trace.Time = 10_000_000 // the period before the failed request in which messages are counted
	flightTime  trace.Time = 100_000    // the longest time until a running node reads a message

	mastersGroup trace.GroupID = 1
)

// lessonEvidence is what an operator's diagnostic checks find in a drill about Kudu's lessons (the Set named Lessons).
type lessonEvidence struct {
	// request is the request that the complaint is about, and previous is the one before it.
	previous, request trace.Operation
	write             trace.Operation // the test write after the incident
	elections         []trace.Event   // the elections among the masters
	masters           []Traffic       // the messages from each master to the others
	servers           []Traffic       // the messages from each tablet server to the leading master

	// The remaining fields are the leading master's state after the test write.
	tables      []string
	tablet      query.Tablet
	mapsLeaders bool
}

func (ev lessonEvidence) leader() trace.NodeID { return ev.elections[len(ev.elections)-1].Node }

// lookAtLesson gathers the evidence for a drill of the set Lessons, from a run of the file that lessonScene returns. It
// reads only the events that Observe keeps.
func lookAtLesson(t *trace.Trace) (lessonEvidence, error) {
	var ev lessonEvidence
	ops := trace.Operations(t)
	n := len(ops)
	if n < 3 || slices.ContainsFunc(ops, trace.Operation.Open) {
		return ev, fmt.Errorf("drill: the run has %d requests: at least three that have ended are expected", n)
	}
	ev.previous, ev.request, ev.write = ops[n-3], ops[n-2], ops[n-1]
	for _, e := range t.Events[:ev.write.End] {
		if e.Kind == trace.Elected && e.Group == mastersGroup {
			ev.elections = append(ev.elections, e)
		}
	}
	if len(ev.elections) == 0 {
		return ev, errors.New("drill: no master was elected in this run")
	}

	// Ignore later events: a paused node reads its messages once it resumes, which would hide the pause.
	read := readMessages(t.Events[:ev.request.Invoke])
	from, until := t.At(ev.request.Call-countedTime)+1, t.At(ev.request.Call-flightTime)
	for _, id := range nodes() {
		ev.masters = append(ev.masters, trafficOf(t, read, t.Lookup(id), others(id), from, until))
	}
	leader := []string{t.Node(ev.leader()).ID}
	for _, id := range tabletServers() {
		ev.servers = append(ev.servers, trafficOf(t, read, t.Lookup(id), leader, from, until))
	}

	cursor := t.Cursor()
	cursor.Seek(ev.write.End)
	state := new(query.Index).At(cursor)
	known := state.ReplicaMap(ev.leader(), mastersGroup)
	if len(known.Tablets) == 0 {
		return ev, errors.New("drill: no table was created in this run")
	}
	ev.tables = state.Tables(ev.leader(), trace.Memory)
	ev.tablet = known.Tablets[0]
	ev.mapsLeaders = known.MapsLeaders
	return ev, nil
}
