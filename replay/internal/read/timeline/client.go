package timeline

import (
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Operations returns a fact for each invocation and each return in the client histories. Their times need no
// correction, because the clients' clock is taken as the reference.
func Operations(c *roster.Roster) (facts []Fact) {
	logs := c.Logs
	for a, o := range roster.Invocations(logs, c) {
		by, ok := c.Clients[a]
		if !ok {
			by = c.Clients[roster.ClientKey{HistoryKey: a.HistoryKey, Name: roster.OtherClients}]
		}
		f := Fact{
			At: corrected.Time(o.Call), Raw: o.Call, Node: by, Peer: o.ServerNode,
			InferredKind: trace.Invoke, Provenance: trace.Logged,
			Ref:    logfile.Ref{Log: int32(o.Log), Line: int32(o.Line - 1)},
			Detail: &InferredDetail{Op: o.Operation},
		}
		if o.StartsRegister {
			note := f
			note.InferredKind, note.Detail = trace.Note, &InferredDetail{Words: check.StartNote(o.Text)}
			if o.StartsAbsent {
				note.Detail.Words = check.AbsentNote(o.Text)
			}
			facts = append(facts, note)
		}
		facts = append(facts, f)
		if o.Return >= 0 {
			f.At, f.Raw, f.InferredKind = corrected.Time(max(o.Return, o.Call)), o.Return, trace.Return
			facts = append(facts, f)
		}
	}
	for _, u := range roster.UnreadLines(logs, c) {
		facts = append(facts, unreadLineFact(u, c))
	}
	return facts
}

// unreadLineFact returns a note for an unreadable line of a client history. The note goes into the trace, so that a
// later check of the saved trace also knows that an operation may be missing.
func unreadLineFact(u roster.UnreadLine, c *roster.Roster) Fact {
	return Fact{
		At: corrected.Time(u.At), Raw: u.At, Node: c.Clients[u.ClientKey], Peer: roster.None,
		InferredKind: trace.Note, Provenance: trace.Logged,
		Ref:    u.Ref,
		Detail: &InferredDetail{Words: u.Note},
	}
}
