package inspect

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
)

// metOwnChange reports whether a change of a table was refused by a master that had applied an earlier attempt of this
// very request.
func (r request) metOwnChange() bool {
	if !r.what.Verb.ChangesTable() || r.succeeded() {
		return false
	}
	var attempts []*trace.Event
	for id := r.Invoke; id < r.End; id++ {
		e := &r.t.Events[id]
		isSameEntry := func(a *trace.Event) bool { return a.Group == e.Group && a.Index == e.Index && a.Digest == e.Digest }
		switch {
		case e.Kind == trace.Append && r.isAttempt(query.MessageOf(r.t, id)):
			attempts = append(attempts, e)
		case e.Kind == trace.Apply && e.Node == r.Server && slices.ContainsFunc(attempts, isSameEntry):
			return true
		}
	}
	return false
}

// isAttempt reports whether the client asks for the request's change in a message.
func (r request) isAttempt(send trace.EventID) bool {
	if send == trace.NoEvent || r.t.Events[send].Node != r.Client {
		return false
	}
	return label.OperationOf(r.t, send).Verb == r.what.Verb && query.InvokeBehind(r.t, send) == r.Invoke
}
