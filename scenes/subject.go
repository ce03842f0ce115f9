package scenes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/scenes/internal/condition"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

const mostSubjects = 6 // of one stop

// point names a subject, as a line "point" or a condition does. Only the finished trace tells which message or cell that is.
type point struct {
	line       int // of the file; 0 for one of a condition
	variants   []string
	kind       query.SubjectKind
	node, peer string
	shelf      string // disk or memory, empty for both
	name       string // how that of a message or an entry begins; the key of a cell
	index      uint64 // of a position in all logs, or the number of a tablet
	since      string // the mark before which no message counts, empty for none
	words      string
	measured   query.Measured
	of         *condition.Condition // nil where the author has named it
}

// pointForms lists what may follow the word point.
const pointForms = "NODE, message FROM TO NAME [since MARK], entry NODE NAME, cell NODE [disk|memory] KEY, disk NODE, memory NODE, inbox NODE, " +
	"full-reports NODE, answer CLIENT, link NODE NODE, race NODE, " +
	raftPointForms + ", " + kuduPointForms + ", quorums or no-leader"

// point reads "THING [: WORDS]".
func (p *parser) point(l line, text string) error {
	if p.last == nil {
		return errors.New("there is no stop above it")
	}
	thing, words := cutAtColon(text)
	named, since, _ := strings.Cut(thing, " since ")
	at, ok := readPoint(strings.Fields(named))
	if !ok || since != "" && at.kind != query.MessageSubject && at.kind != query.OutageSubject {
		return fmt.Errorf("%q: want %s", thing, pointForms)
	}
	if at.variants, at.words, at.since = l.variants, words, strings.TrimSpace(since); since != "" && !p.marked(at.since) {
		return fmt.Errorf("there is no mark %q above", at.since)
	}
	at.line = l.at
	p.last.points = append(p.last.points, at)
	for _, v := range p.scene.Variants {
		if len(p.last.pointsIn(v.ID)) > mostSubjects {
			return fmt.Errorf("want at most %d below a stop", mostSubjects)
		}
	}
	return cmp.Or(p.known(at.node), p.known(at.peer), p.possible(at))
}

// possible reports a subject that no run of the scene can have.
func (p *parser) possible(at point) error {
	switch traits := p.scene.system().Traits; {
	case p.recorded(): // only the logs tell who there is
	case at.node != "" && at.node == at.peer:
		return fmt.Errorf("%s stands twice: want two nodes", at.node)
	case at.kind == query.AnswerSubject && !slices.Contains(p.scene.Clients, at.node) && !p.named(at.node):
		return fmt.Errorf("answer %s: want a client", at.node)
	case (at.kind == query.QuorumsSubject || at.kind == query.RaceSubject) && !traits.Ring:
		return fmt.Errorf("%s has no ring: quorums and race need one", p.scene.System)
	case (at.kind == query.NoLeaderSubject || at.kind == query.EntrySubject) && !traits.Raft:
		return fmt.Errorf("%s has no raft group: entry and no-leader need one", p.scene.System)
	}
	return nil
}

func readPoint(words []string) (point, bool) {
	if len(words) == 0 {
		return point{}, false
	}
	if at, ok := readRaftPoint(words); ok {
		return at, true
	}
	if ofKudu, ok := readKuduPoint(words); ok {
		return ofKudu, true
	}
	kind, n := words[0], len(words)-1
	words = append(words, "", "")
	switch {
	case n == 0 && kind == "quorums":
		return point{kind: query.QuorumsSubject}, true
	case n == 0 && kind == "no-leader":
		return point{kind: query.NoLeaderSubject}, true
	case n == 0:
		return point{kind: query.NodeSubject, node: kind}, true
	case kind == "message":
		for i, word := range words[1:3] {
			if word == "any" {
				words[1+i] = ""
			}
		}
		return point{kind: query.MessageSubject, node: words[1], peer: words[2], name: strings.TrimSpace(strings.Join(words[3:], " "))}, n > 2
	case kind == "link":
		return point{kind: query.LinkSubject, node: words[1], peer: words[2]}, n == 2
	case kind == "entry":
		return point{kind: query.EntrySubject, node: words[1], name: strings.TrimSpace(strings.Join(words[2:], " "))}, n > 1
	case kind == "cell" && (words[2] == "disk" || words[2] == "memory"):
		return point{kind: query.CellSubject, node: words[1], shelf: words[2], name: words[3]}, n == 3
	case kind == "cell":
		return point{kind: query.CellSubject, node: words[1], name: words[2]}, n == 2
	case kind == "disk" || kind == "memory":
		return point{kind: query.ShelfSubject, node: words[1], shelf: kind}, n == 1
	}
	of := map[string]query.SubjectKind{"inbox": query.InboxSubject, "answer": query.AnswerSubject, "race": query.RaceSubject,
		"full-reports": query.FullReportsSubject}[kind]
	return point{kind: of, node: words[1]}, n == 1 && of != query.NoSubject
}

// pointsIn returns the subjects that the author names in a variant.
func (s *stop) pointsIn(variant string) []point {
	return slices.DeleteFunc(slices.Clone(s.points), func(p point) bool { return !(line{variants: p.variants}).in(variant) })
}

// pointOf returns what a condition matches. Of one that is turned round, or about no single thing, that is its node.
func pointOf(c *condition.Condition) point {
	if c.Not || c.Subject == query.NoSubject {
		return point{kind: query.NodeSubject, node: c.Node, of: c}
	}
	p := point{kind: c.Subject, node: c.Node, of: c}
	switch {
	case c.Name == condition.Received:
		p.node, p.peer, p.name = c.Peer, c.Node, c.Text
	case c.Subject == query.MessageSubject:
		p.peer, p.name = c.Peer, c.Text
	case c.Subject == query.CellSubject:
		p.shelf, p.name = c.Shelf, c.Key
	case c.Subject == query.AnswerSubject:
		p.node = c.Peer
	}
	return p
}

// aim is a point with the nodes that its roles stood for at the stop.
type aim struct {
	point
	from, to trace.NodeID
}

// aims returns what a stop's author names, else what its conditions ask for.
func (s *stop) aims(variant string, resolve func(string) (trace.NodeID, error)) (all []aim) {
	points := s.pointsIn(variant)
	for i := 0; len(s.pointsIn(variant)) == 0 && i < len(s.conditions); i++ {
		points = append(points, pointOf(&s.conditions[i]))
	}
	for _, p := range points {
		a := aim{point: p}
		a.from, _ = resolve(p.node) // 0 for any, or if nobody has the role now
		if a.to, _ = resolve(p.peer); (a.from != 0 || p.node == "") && (a.to != 0 || p.peer == "") {
			all = append(all, a)
		}
	}
	return all
}

// subjects finds what a stop is about, with the cursor at it. Conditions also guard that earlier things still hold. So those count
// that came true after the stop before, and the others only if there are none.
func (r filler) subjects(c *trace.Cursor, s *Stop, aims []aim, before trace.EventID) {
	var fresh, older []query.Subject
	for _, a := range aims {
		subject, made, found := r.find(c, a)
		subject.Words = r.filled(c, a.words)
		switch {
		case !found || slices.Contains(fresh, subject):
		case a.of == nil || made > before && !a.of.Not:
			fresh = append(fresh, subject)
		case !slices.Contains(older, subject):
			older = append(older, subject)
		}
	}
	if fresh == nil {
		fresh = older
	}
	if fresh == nil && s.Node != 0 {
		fresh = []query.Subject{{Kind: query.NodeSubject, Node: s.Node}}
	}
	s.shown.subjectCount = copy(s.shown.subjects[:], fresh)
}

// find returns the thing that an aim names at the cursor, and the event that made it what it is.
func (r filler) find(c *trace.Cursor, a aim) (s query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	s = query.Subject{Kind: a.kind, Node: a.from, Peer: a.to, Index: a.index, Measured: a.measured}
	if a.shelf == trace.Memory.String() {
		s.Shelf = trace.Memory
	} else if a.shelf != "" {
		s.Shelf = trace.Disk
	}
	switch a.kind {
	case query.NodeSubject:
		if a.from == 0 || a.of != nil && t.Node(a.from).Kind == trace.Client {
			return s, 0, false
		}
		if g := c.Node(a.from).In(r.group); a.of != nil && a.of.Name == condition.Role && g != nil {
			return s, g.Role.Source, true
		} else if a.of != nil && a.of.Name == condition.Process {
			return s, c.Node(a.from).Process.Source, true
		}
	case query.MessageSubject:
		return r.findMessage(c, a)
	case query.OutageSubject:
		s.Event = t.At(r.marks[a.since])
	case query.AnswerSubject:
		return findAnswer(c, a)
	case query.CellSubject:
		return findCell(c, a, s)
	case query.HoldersSubject:
		s.Name = a.name
	case query.EntrySubject:
		if s.Name = a.name; a.of != nil {
			e := a.of.FirstEvent(c, r.marks[a.of.Mark], a.from, 0, r.group)
			if e == trace.NoEvent {
				return s, e, false
			}
			s.Index = t.Events[e].Index
		}
	}
	return s, c.Event(), true
}

// findMessage returns the message that met a condition, or the last one that an author's words fit.
func (r filler) findMessage(c *trace.Cursor, a aim) (s query.Subject, made trace.EventID, found bool) {
	t, send := c.Trace(), c.Event()
	if made = send; a.of == nil {
		for ; send >= 0; send-- {
			e := t.Events[send]
			between := (a.from == 0 || e.Node == a.from) && (a.to == 0 || e.Peer == a.to)
			if between && e.Kind.IsSend() && strings.HasPrefix(t.Text(e.Text), a.name) {
				break
			}
		}
	} else {
		node, peer := a.from, a.to
		if a.of.Name == condition.Received {
			node, peer = peer, node
		}
		made = a.of.FirstEvent(c, r.marks[a.of.Mark], node, peer, r.group)
		send = query.MessageOf(t, made)
	}
	if send < 0 || t.Events[send].At < r.marks[a.since] || t.Events[send].Node == t.Events[send].Peer { // what a node tells itself has no way to be drawn on
		return s, made, false
	}
	return query.Subject{Kind: query.MessageSubject, Node: t.Events[send].Node, Peer: t.Events[send].Peer, Event: send}, made, true
}

// findAnswer returns the last answer that fits. A stop can stand where that is sent, and the client has not been told yet.
func findAnswer(c *trace.Cursor, a aim) (s query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	var last *trace.Operation
	for _, o := range trace.Operations(t) {
		fits := a.of == nil || a.of.FitsAnswer(o)
		sent := answerSent(t, o)
		if fits && !o.Open() && (a.from == 0 || o.Client == a.from) && (o.End <= c.Event() || sent == c.Event()) && (last == nil || o.End > last.End) {
			last = &o
		}
	}
	switch {
	case last == nil:
		return s, trace.NoEvent, false
	case last.End > c.Event():
		return query.Subject{Kind: query.MessageSubject, Node: last.Server, Peer: last.Client, Event: c.Event()}, c.Event(), true
	}
	return query.Subject{Kind: query.AnswerSubject, Node: last.Client, Event: answerSent(t, *last)}, last.End, true
}

// answerSent returns the message whose reading ended an operation, NoEvent for none.
func answerSent(t *trace.Trace, o trace.Operation) trace.EventID {
	for id := o.End; id > o.Invoke && t.TimeOf(id) == o.Return; id-- {
		if e := &t.Events[id]; e.Kind == trace.Receive && e.Node == o.Client {
			return e.Cause
		}
	}
	return trace.NoEvent
}

// findCell returns the cells that a key names. Those that are absent are a subject too, on their usual shelf unless one is named.
func findCell(c *trace.Cursor, a aim, s query.Subject) (_ query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	cells := condition.Cells(c.Node(a.from), a.shelf, a.name, t.Text)
	if prefix, _, several := strings.Cut(a.name, "*"); several {
		s.Name = prefix + "*"
	} else {
		s.Name = a.name
	}
	if a.of != nil && a.of.Want != condition.Absent {
		if cells = slices.DeleteFunc(cells, func(cell trace.Cell) bool { return !condition.Matches(a.of.Want, t.Text(cell.Text)) }); len(cells) == 1 {
			s.Name = t.Text(cells[0].Key)
		}
	}
	if len(cells) == 0 {
		if a.shelf == "" {
			s.Shelf = usualShelf(a.name)
		}
		return s, c.Event(), true
	}
	s.Shelf, made = cells[0].Shelf, trace.NoEvent
	for _, cell := range cells {
		if cell.Shelf == s.Shelf {
			made = max(made, cell.Source)
		}
	}
	if made >= 0 && t.Events[made].Kind == trace.Apply {
		s.Index = t.Events[made].Index
	}
	return s, made, true
}

// usualShelf returns where a node would have a cell: soft state in its memory, and anything else on its disk.
func usualShelf(key string) trace.Shelf {
	for _, soft := range []vocab.Family{vocab.Server, vocab.Reported, vocab.Replicas, vocab.Tasks} {
		if _, ok := soft.Name(key); ok {
			return trace.Memory
		}
	}
	return trace.Disk
}
