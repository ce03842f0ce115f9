package roster

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// unreadClient is the name of the placeholder client that owns the unreadable lines of a client history.
const unreadClient = "unread lines"

// UnreadLine is an unreadable line of a client history, in the form in which it is added to the trace.
type UnreadLine struct {
	ClientKey
	At   int64
	Note string
	Ref  logfile.Ref
}

// UnreadLines returns the unreadable lines of all client histories. If a file has operations on several clusters, each
// of its unreadable lines is returned once per cluster, because it could belong to any of them.
func UnreadLines(logs []*logfile.Log, c *Roster) (all []UnreadLine) {
	if !slices.ContainsFunc(logs, func(l *logfile.Log) bool { return l.History != nil && len(l.History.Unread) > 0 }) {
		return nil
	}
	histories := make([][]HistoryKey, len(logs))
	for i := range logs {
		histories[i] = []HistoryKey{c.Histories[i]}
	}
	spans := map[HistoryKey]text.Gap{}
	for a, o := range Invocations(logs, c) {
		if !slices.Contains(histories[o.Log], a.HistoryKey) {
			histories[o.Log] = append(histories[o.Log], a.HistoryKey)
		}
		s, ok := spans[a.HistoryKey]
		if !ok {
			s = text.Gap{From: o.Call, To: o.Call}
		}
		spans[a.HistoryKey] = text.Gap{From: min(s.From, o.Call), To: max(s.To, o.Call, o.Return)}
	}
	for i, l := range logs {
		for _, h := range histories[i] {
			s, ok := spans[h]
			if !ok || l.History == nil {
				continue
			}
			for _, u := range l.History.Unread {
				all = append(all, UnreadLine{
					ClientKey: ClientKey{h, unreadClient},
					// Keep the time within the history's time range, so that a bad timestamp cannot stretch the trace.
					At:   min(max(u.At, s.From), s.To+1),
					Note: check.UnreadNote(u.Text, u.Timed),
					Ref:  logfile.Ref{Log: int32(i), Line: int32(u.Line - 1)},
				})
			}
		}
	}
	return all
}
