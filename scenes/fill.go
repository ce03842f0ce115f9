package scenes

import (
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/stopsubject"
)

// filler knows what the placeholders of a run stand for.
type filler struct {
	names map[string]trace.NodeID // given by let
	marks map[string]trace.Time
	group trace.GroupID
}

// fill replaces the placeholders of captions, notes, questions and expectations with what the finished run did: {leader} and
// {old-leader} by names, {A.term} and {leader.term} by the term the node believes in, {since MARK} by the time that has
// passed. What a run cannot fill stays a dash. It also finds the subjects of the stops.
func (r filler) fill(t *trace.Trace, stops []Stop, points [][]stopsubject.Resolved, expectations []Expectation) {
	cursor, before := t.Cursor(), trace.NoEvent
	for i := range stops {
		before = r.fillStop(cursor, &stops[i], points[i], before)
	}
	for i := range expectations {
		e := &expectations[i]
		if e.stop >= 0 {
			e.Text, e.At = stops[e.stop].Caption, t.Events[max(0, stops[e.stop].Event)].At
			continue
		}
		cursor.SeekTime(e.At)
		e.Text = r.filled(cursor, e.Text)
	}
}

// fillStop fills in one stop. It takes the event of the picture before, and returns the one that the next stop counts from.
func (r filler) fillStop(cursor *trace.Cursor, s *Stop, points []stopsubject.Resolved, before trace.EventID) trace.EventID {
	s.shown.drawn = max(before, s.shown.drawn)
	if !s.Occurred && s.Reason == "" {
		s.shown.dim = false // it has no subjects
	} else { // the wait for a stop that was missed does not move the next one's picture
		cursor.Seek(s.shown.drawn)
		r.subjects(cursor, s, points, before)
		before = s.shown.drawn
	}
	cursor.Seek(s.Event)
	s.Caption, s.Note, s.Watch = r.filled(cursor, s.Caption), r.filled(cursor, s.Note), r.filled(cursor, s.Watch)
	s.Reason = r.filled(cursor, s.Reason)
	if !s.Occurred && s.Reason != "" {
		s.Instead = s.Reason
	}
	if s.Turn != nil {
		s.Turn.Text = r.filled(cursor, s.Turn.Text)
	}
	if d := s.Decision; d != nil {
		d.Text = r.filled(cursor, d.Text)
		for n, way := range d.Ways {
			d.Ways[n].Text = r.filled(cursor, way.Text)
		}
	}
	if q := s.Question; q != nil {
		q.Text = r.filled(cursor, q.Text)
		for n, o := range q.Options {
			q.Options[n] = r.filled(cursor, o)
		}
		cursor.Seek(q.Decided)
		q.Because = r.filled(cursor, q.Because)
	}
	return before
}

func (r filler) filled(c *trace.Cursor, text string) string {
	var b strings.Builder
	for {
		before, rest, ok := strings.Cut(text, "{")
		b.WriteString(before)
		if !ok {
			return b.String()
		}
		if strings.HasPrefix(rest, "{") { // two braces stand for one
			b.WriteString("{")
			text = rest[1:]
			continue
		}
		name, after, ok := strings.Cut(rest, "}")
		if !ok {
			b.WriteString("{" + rest)
			return b.String()
		}
		b.WriteString(r.placeholder(c, name))
		text = after
	}
}

func (r filler) placeholder(c *trace.Cursor, name string) string {
	const unfilled = "–"
	t := c.Trace()
	if name == whyPlaceholder {
		return why(c)
	}
	if mark, ok := strings.CutPrefix(name, "since "); ok {
		at, ok := r.marks[mark]
		if !ok || c.Event() == trace.NoEvent {
			return unfilled
		}
		return trace.Duration(max(0, t.Events[c.Event()].At-at))
	}
	node, field, _ := strings.Cut(name, ".")
	id := r.named(t, c.Event(), node)
	if id == 0 {
		return unfilled
	}
	if field != "term" {
		return t.Node(id).Name
	}
	g := c.Node(id).In(r.group)
	if g == nil || !g.Term.Known() {
		return unfilled
	}
	return strconv.FormatUint(g.Term.V, 10)
}

// named returns the node of an id or role as of an event, 0 for none. A role is that of the elections so far.
func (r filler) named(t *trace.Trace, at trace.EventID, name string) trace.NodeID {
	if id, ok := r.names[name]; ok {
		return id
	}
	if id := lookup(t, name); id != 0 && !engine.IsRole(name) {
		return id
	}
	var leader, before, candidate trace.NodeID
	var term uint32
	for _, e := range t.Events[:at+1] {
		if e.Kind == trace.Elected && e.Group == r.group && e.Term > term {
			if term = e.Term; e.Node != leader {
				leader, before = e.Node, leader
			}
		} else if (e.Kind == trace.Campaign || e.Kind == trace.PreCampaign) && e.Group == r.group {
			candidate = e.Node
		}
	}
	return map[string]trace.NodeID{"leader": leader, "old-leader": before, "last-candidate": candidate}[name]
}

// lookup returns the node with a name or an id, 0 for none.
func lookup(t *trace.Trace, name string) trace.NodeID {
	for i, n := range t.Nodes() {
		if n.Name == name {
			return trace.NodeID(i + 1)
		}
	}
	return t.Lookup(name)
}
