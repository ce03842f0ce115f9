package session

import (
	"cmp"
	"fmt"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/protocol"
)

// timeline holds the terms and marks that the page's timeline shows. It is extended as a live run grows, and starts
// over for another trace.
type timeline struct {
	trace  *trace.Trace // the trace as far as it has been read
	group  trace.GroupID
	terms  []protocol.TermStart // the start of each new highest term that had a leader
	events []protocol.Mark      // faults and elections
}

// read reads the events that are new.
func (p *timeline) read(t *trace.Trace, group trace.GroupID) {
	from := 0
	if t.Extends(p.trace) && group == p.group {
		from = len(p.trace.Events)
	} else {
		*p = timeline{group: group, terms: []protocol.TermStart{}}
	}
	p.trace = t
	cursor := t.Cursor()
	for e := trace.EventID(from); int(e) < len(t.Events); e++ {
		p.readTerm(e, cursor)
		p.readMark(e)
	}
}

func (p *timeline) readTerm(e trace.EventID, cursor *trace.Cursor) {
	for _, c := range p.trace.Changes(e) {
		setsRole := c.Group == p.group && c.Field == trace.FieldRole && !c.Forget
		if !setsRole || trace.Role(c.Value) != trace.Leader {
			continue
		}
		highest := uint64(0)
		if n := len(p.terms); n > 0 {
			highest = p.terms[n-1].Term
		}
		cursor.Seek(e)
		if term, ok := cursor.Node(c.Node).In(p.group).Term.Get(); ok && term > highest {
			p.terms = append(p.terms, protocol.TermStart{AtUs: p.trace.Events[e].At, Term: term})
		}
	}
}

func (p *timeline) readMark(id trace.EventID) {
	t, e := p.trace, &p.trace.Events[id]
	name := func() string { return t.Node(e.Node).Name }
	switch {
	case e.Kind == trace.Pause && e.Node != 0:
		p.events = append(p.events, protocol.Mark{AtUs: e.At, Kind: "pause", Text: name(), Title: name() + " is paused"})
	case e.Kind == trace.Crash && e.Node != 0 && !query.Absent(t, trace.Crashed, e.At) && !t.ShutDown(id):
		p.events = append(p.events, protocol.Mark{AtUs: e.At, Kind: "crash", Text: name(), Title: name() + " crashes"})
	case e.Kind == trace.Elected && e.Group == p.group:
		p.events = append(p.events, protocol.Mark{AtUs: e.At, Kind: "election", Text: fmt.Sprintf("term %d", e.Term),
			Title: fmt.Sprintf("%s is elected in term %d", name(), e.Term)})
	}
}

// marks lists faults, elections, wrong answers and commands given by hand, by time.
func (p *timeline) marks(illegal map[trace.EventID]bool, acts []engine.Act) []protocol.Mark {
	out := append([]protocol.Mark{}, p.events...)
	for e := range illegal {
		out = append(out, protocol.Mark{
			AtUs: p.trace.Events[e].At, Kind: "finding", Text: "wrong answer", Title: "a wrong answer",
		})
	}
	for _, a := range acts {
		out = append(out, protocol.Mark{
			AtUs: p.trace.TimeOf(a.After), Kind: "hand", Text: a.Command.Verb, Title: "by hand: " + a.Command.String(),
		})
	}
	sorting.SortStableFunc(out, func(a, b protocol.Mark) int { return cmp.Compare(a.AtUs, b.AtUs) })
	return out
}
