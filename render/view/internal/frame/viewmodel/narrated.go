package viewmodel

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Narrated is the client's request that the viewer reads about, in a run without stops. The zero value is none.
type Narrated struct {
	label.Operation
	Client trace.NodeID
	Invoke trace.EventID
	Return trace.EventID // Return is NoEvent while the request is open.
}

// NarratedAt returns the request that an event begins or ends, as far as it has come in a state.
func NarratedAt(state query.State, id trace.EventID) Narrated {
	if id == trace.NoEvent {
		return Narrated{}
	}
	e := &state.Trace().Events[id]
	n := Narrated{Client: e.Node, Invoke: id, Return: trace.NoEvent}
	if e.Kind == trace.Return {
		n.Invoke = e.Cause
	}
	if e.Kind == trace.Return && id <= state.Event() {
		n.Return = id
	}
	n.Operation = label.OperationOf(state.Trace(), n.Invoke)
	return n
}

// RequestOfStop returns the Invoke or Return event of the user's request that the stop's event is part of, or NoEvent.
func (r *Request) RequestOfStop() trace.EventID {
	t := r.Trace()
	invoke := query.InvokeBehind(t, r.About)
	if invoke == trace.NoEvent || invoke > r.State.Event() || vocab.FromWorkload(t, invoke) {
		return trace.NoEvent
	}
	for _, id := range r.History.Between(t.Events[invoke].Node, UserCalls, invoke, r.State.Event()) {
		if t.Events[id].Kind == trace.Return && t.Events[id].Cause == invoke {
			return id
		}
	}
	return invoke
}

// FollowsChange reports whether the picture follows a change of a table to the masters' disks and the replicas.
func (r *Request) FollowsChange() bool {
	return r.Narrated.Verb.ChangesTable() && !r.Lens && r.Focus.Diagram == query.MapDiagram
}

// AlteredTable returns the table whose new schema the picture follows, or "".
func (r *Request) AlteredTable() string {
	if !r.FollowsChange() || r.Narrated.Verb != label.Alter {
		return ""
	}
	return r.Narrated.Object
}
