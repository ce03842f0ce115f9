package drill

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

const (
	countedTime trace.Time = 10_000_000 // before the failed request, in which messages are counted
	flightTime  trace.Time = 100_000    // within which a running node reads a message

	mastersGroup trace.GroupID = 1
)

// lessonEvidence is what the checks of the set Lessons find.
type lessonEvidence struct {
	previous, request trace.Operation // the request of the complaint, and the one before it
	write             trace.Operation // that is tried afterwards
	elections         []trace.Event   // among the masters
	masters           []Traffic       // to each other
	servers           []Traffic       // to the leader

	// What the leader has after the write.
	tables      []string
	tablet      query.Tablet
	mapsLeaders bool
}

func (ev lessonEvidence) leader() trace.NodeID { return ev.elections[len(ev.elections)-1].Node }

// lookAtLesson makes the checks on the trace of a lessonScene. It reads only what Observe keeps.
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

	read := readMessages(t.Events[:ev.request.Invoke]) // a paused node reads its messages too, but later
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
