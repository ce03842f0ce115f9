package subject

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/paint"
)

func name(t *trace.Trace, n trace.NodeID) string {
	if n == 0 {
		return "a node"
	} else if strings.EqualFold(t.Node(n).Name, "client") {
		return "the client"
	}
	return t.Node(n).Name
}

// place says where a subject is.
func place(t *trace.Trace, s query.Subject) string {
	node := name(t, s.Node)
	switch s.Kind {
	case query.MessageSubject:
		return "what " + node + " sends"
	case query.EntrySubject, query.DroppedSubject:
		return "the log of " + node
	case query.CellSubject, query.ShelfSubject:
		return "the " + s.Shelf.String() + " of " + node
	case query.InboxSubject:
		return "what " + node + " reads"
	case query.AnswerSubject:
		return "what " + node + " is told"
	case query.LinkSubject:
		return "the link between " + node + " and " + name(t, s.Peer)
	case query.FlowSubject:
		return "what " + node + " sends to " + name(t, s.Peer)
	case query.FullReportsSubject:
		return "which full reports " + node + " remembers"
	case query.QuorumsSubject:
		return "who takes part in each write"
	case query.RaceSubject:
		return "what " + node + " does first"
	case query.NoLeaderSubject:
		return "the time without a leader"
	}
	return node
}

// Text names a subject, with the author's words.
func Text(t *trace.Trace, s query.Subject) string {
	text := place(t, s)
	switch s.Kind {
	case query.MessageSubject:
		text = paint.Quoted(vocab.WithoutVerb(t.Text(t.Events[s.Event].Text))) + " from " + name(t, s.Node) + " to " + name(t, s.Peer)
	case query.EntrySubject:
		text = "entry " + cmp.Or(s.Name, strconv.FormatUint(s.Index, 10)) + " in " + text
	case query.DroppedSubject:
		text = "the entry dropped from " + text
	case query.CellSubject:
		text = s.Name + " in " + text
	}
	if s.Words != "" {
		text += ": " + s.Words
	}
	return text
}

// Watch says where the first subjects are, empty for none.
func Watch(t *trace.Trace, subjects []query.Subject) string {
	var places []string
	for _, s := range subjects {
		words := place(t, s)
		if s.Kind == query.MessageSubject && !slices.ContainsFunc(subjects, func(o query.Subject) bool { return o.Kind == s.Kind && o.Peer != s.Peer }) {
			words = "what reaches " + name(t, s.Peer)
		}
		if !slices.Contains(places, words) {
			places = append(places, words)
		}
	}
	if places == nil {
		return ""
	}
	return "Watch " + strings.Join(places[:min(len(places), 2)], " and ") + "."
}

// Tell says how a subject stands, for one that the picture has no place for.
func Tell(state query.State, s query.Subject) string {
	t := state.Trace()
	if s.Kind != query.CellSubject {
		return Text(t, s)
	}
	for _, c := range state.Node(s.Node).Cells {
		if key := t.Text(c.Key); s.Includes(query.Subject{Kind: s.Kind, Node: s.Node, Shelf: c.Shelf, Name: key}) {
			return paint.Clip(key+": "+t.Text(c.Text), 44)
		}
	}
	return paint.Clip("no "+s.Name, 44)
}

// Inbox says what a node has read since its pause, and what still waits.
func Inbox(state query.State, n trace.NodeID) string {
	t := state.Trace()
	list := func(sends []trace.EventID) string {
		var all []string
		for _, send := range sends[max(0, len(sends)-5):] {
			all = append(all, paint.Quoted(vocab.WithoutVerb(t.Text(t.Events[send].Text)))+" from "+name(t, t.Events[send].Node))
		}
		return cmp.Or(strings.Join(all, ", then "), "no message")
	}
	in, _ := state.Inbox(n)
	return name(t, n) + " has read " + list(in.Read) + ". Unread: " + list(in.Waiting) + "."
}
