package roster

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// unreadClient is whose the lines of a history are that could not be read.
const unreadClient = "unread lines"

// UnreadLine is such a line as the trace will hold it.
type UnreadLine struct {
	ClientKey
	At   int64
	Note string
	Ref  logfile.Ref
}

// UnreadLines returns each line that could not be read once for every home with operations that it may belong to.
func UnreadLines(logs []*logfile.Log, c *Roster) (all []UnreadLine) {
	if !slices.ContainsFunc(logs, func(l *logfile.Log) bool { return l.History != nil && len(l.History.Unread) > 0 }) {
		return nil
	}
	homes := make([][]HistoryKey, len(logs))
	for i := range logs {
		homes[i] = []HistoryKey{c.Histories[i]}
	}
	spans := map[HistoryKey]text.Gap{}
	for a, o := range Invocations(logs, c) {
		if !slices.Contains(homes[o.Log], a.HistoryKey) {
			homes[o.Log] = append(homes[o.Log], a.HistoryKey)
		}
		s, ok := spans[a.HistoryKey]
		if !ok {
			s = text.Gap{From: o.Call, To: o.Call}
		}
		spans[a.HistoryKey] = text.Gap{From: min(s.From, o.Call), To: max(s.To, o.Call, o.Return)}
	}
	for i, l := range logs {
		for _, h := range homes[i] {
			s, ok := spans[h]
			if !ok || l.History == nil {
				continue
			}
			for _, u := range l.History.Unread {
				at := min(max(u.At, s.From), s.To+1) // a faulty line must not stretch the trace
				all = append(all, UnreadLine{ClientKey{h, unreadClient}, at, check.UnreadNote(u.Text, u.Timed), logfile.Ref{Log: int32(i), Line: int32(u.Line - 1)}})
			}
		}
	}
	return all
}
