package check

import (
	"math"
	"strings"

	"tabletop/engine/trace"
)

// A trace represents an unreadable line of a history as a client's Note, because every reader of the format accepts a
// Note and none mistakes it for a call. Saved traces contain these texts, so they must not change.
const (
	unreadTimed   = "unreadable line"
	unreadUntimed = "unreadable line, time unknown"
)

// UnreadNote returns the text of the Note event that stands for an unreadable line of a client's history. The checker
// counts that Note as an unchecked operation. The argument what is the operation's text, or "" if it is unknown. The
// argument timed is true if the operation is known to have begun no earlier than the Note.
func UnreadNote(what string, timed bool) string {
	text := unreadUntimed
	if timed {
		text = unreadTimed
	}
	if what == "" {
		return text
	}
	return text + ": " + what
}

// unreadVerb contains a space, so that no real operation can have that verb.
const unreadVerb = "not read"

func isUnread(o trace.Operation) bool { return o.Verb == unreadVerb }

// unreadLines returns a placeholder operation for each line of a client's history that could not be read. The
// placeholder never gets an answer, and the checker does not know what it did.
func unreadLines(t *trace.Trace) (all []trace.Operation) {
	for i := range t.Events {
		e := &t.Events[i]
		if e.Kind != trace.Note || e.Node == 0 || t.Node(e.Node).Kind != trace.Client {
			continue
		}
		form, what, _ := strings.Cut(t.Text(e.Text), ": ")
		if form != unreadTimed && form != unreadUntimed {
			continue
		}
		o := trace.ParseOperation(what)
		o.Verb, o.Client, o.Call, o.Invoke, o.Logged = unreadVerb, e.Node, e.At, trace.EventID(i), true
		if form == unreadUntimed {
			o.Call = math.MinInt64
		}
		all = append(all, o)
	}
	return all
}

// onlyReads reports whether o stands for an unreadable line of a history whose readable part shows that it wrote
// nothing.
func onlyReads(o trace.Operation) bool {
	return isUnread(o) && !mayWrite(parse(trace.ParseOperation(o.Op)))
}
