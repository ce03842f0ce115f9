package replay

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// unreadClient is whose the lines of a history are that could not be read.
const unreadClient = "unread lines"

// unreadLine is such a line as the trace will hold it.
type unreadLine struct {
	account
	at   int64
	note string
	ref  ref
}

// unreadLines returns each line that could not be read once for every home with operations that it may belong to.
func unreadLines(logs []*log, c *cast) (all []unreadLine) {
	if !slices.ContainsFunc(logs, func(l *log) bool { return l.history != nil && len(l.history.Unread) > 0 }) {
		return nil
	}
	homes := make([][]home, len(logs))
	for i := range logs {
		homes[i] = []home{c.homes[i]}
	}
	spans := map[home]text.Gap{}
	for a, o := range invocations(logs, c) {
		if !slices.Contains(homes[o.log], a.home) {
			homes[o.log] = append(homes[o.log], a.home)
		}
		s, ok := spans[a.home]
		if !ok {
			s = text.Gap{From: o.Call, To: o.Call}
		}
		spans[a.home] = text.Gap{From: min(s.From, o.Call), To: max(s.To, o.Call, o.Return)}
	}
	for i, l := range logs {
		for _, h := range homes[i] {
			s, ok := spans[h]
			if !ok || l.history == nil {
				continue
			}
			for _, u := range l.history.Unread {
				at := min(max(u.At, s.From), s.To+1) // a faulty line must not stretch the trace
				all = append(all, unreadLine{account{h, unreadClient}, at, check.UnreadNote(u.Text, u.Timed), ref{int32(i), int32(u.Line - 1)}})
			}
		}
	}
	return all
}

// fact puts the line in the trace, so that whoever checks a saved or exported one has the same doubt.
func (u unreadLine) fact(c *cast) fact {
	return fact{at: u.at, raw: u.at, node: c.accounts[u.account], peer: none, infer: trace.Note, prov: trace.Logged, ref: u.ref,
		unstated: &unstated{words: u.note}}
}
