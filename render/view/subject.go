package view

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/master"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/subject"
)

// Mark is where the Learn picture has marked a subject.
type Mark struct {
	query.Subject
	Box draw.Rect
	// Told says that the picture has no place for the subject. Words at its node tell of it instead.
	Told bool
}

// Marked returns the marks of a frame of the Learn picture. There are none until the stop is reached.
func (m *Model) Marked(layout Layout) []Mark {
	m.Stage(&draw.List{}, layout)
	return slices.Clone(m.memory().scene.marks)
}

// MarkedText says what a frame of the Learn picture marks, for screen readers.
func (m *Model) MarkedText(layout Layout) (lines []string) {
	for _, mark := range m.Marked(layout) {
		lines = append(lines, "Marked: "+subject.Text(m.Cursor.Trace(), mark.Subject)+".")
		if mark.Kind == query.InboxSubject {
			lines = append(lines, subject.Inbox(m.State(), mark.Node))
		}
	}
	return lines
}

// SubjectText names a subject in words, for programs and for screen readers.
func SubjectText(t *trace.Trace, s query.Subject) string { return subject.Text(t, s) }

// Watch says where to look while a step plays, without what will be seen there.
func Watch(t *trace.Trace, subjects []query.Subject) string { return subject.Watch(t, subjects) }

// atStop reports whether the picture stands at the stop that it is about.
func (s *scene) atStop() bool {
	m := s.model
	return m.About != nil && m.Cursor.Event() == *m.About && m.At == s.trace.TimeOf(*m.About) && !s.layout.gliding
}

// onlySubjects reports whether the picture stands at a stop with subjects, beside which all other messages recede.
func (s *scene) onlySubjects() bool {
	return s.layout.plan != nil && len(s.model.Focus.Subjects) > 0 && s.atStop()
}

func (m *Model) isSubject(send trace.EventID) bool {
	return slices.ContainsFunc(m.Focus.Subjects, func(s query.Subject) bool { return s.Sends(send) })
}

// markSubjects puts corners around what the stop is about, and the author's words beside that.
func (s *scene) markSubjects(p *paint.Pen, panels *panel.Panels, first int) {
	if !s.atStop() {
		return
	}
	for _, about := range s.model.Focus.Subjects {
		box, drawn := panels.Where(about)
		if s.layout.isKudu() && about.Kind == query.CellSubject && !master.Draws(about.Name) {
			drawn = false
		}
		if place, ok := s.layout.place(about.Node); !drawn && ok {
			box = paint.Inset(s.layout.bounds(place), 2)
		} else if !drawn {
			continue
		}
		s.marks = append(s.marks, Mark{about, box, !drawn && about.Kind != query.NodeSubject})
	}
	if s.model.Focus.Dim {
		s.dim(p, first)
	}
	for i, mark := range s.marks {
		if s.layout.isKudu() {
			s.emphasize(p, mark)
		} else if !slices.ContainsFunc(s.marks[:i], func(earlier Mark) bool { return earlier.Box == mark.Box }) {
			corners(p, paint.Inset(mark.Box, -4))
		}
	}
	for _, mark := range s.marks {
		var shelf draw.Rect // on another one the words would seem to be about that
		if mark.Kind == query.CellSubject {
			shelf, _ = panels.Where(query.Subject{Kind: query.ShelfSubject, Node: mark.Node, Shelf: mark.Shelf})
		}
		if mark.Words != "" && subject.Below(p, s.shelfOf(mark), mark.Words) {
			continue
		}
		if place, ok := s.layout.place(mark.Node); ok && place.tabletServer() && mark.Kind != query.MessageSubject {
			mark.Box = s.layout.area(place) // the words stand beside its row
			shelf = s.layout.plan.Space
		}
		if mark.Told {
			subject.Callout(p, mark.Box, shelf, cmp.Or(mark.Words, subject.Tell(s.model.State(), mark.Subject)))
		} else if mark.Words != "" {
			subject.Callout(p, mark.Box, shelf, mark.Words)
		}
	}
}

// dim makes all recede but the subjects, their nodes and the ways of their messages.
func (s *scene) dim(p *paint.Pen, first int) {
	var kept []draw.Rect
	for _, mark := range s.marks {
		kept = append(kept, paint.Inset(mark.Box, -3))
		for _, n := range []trace.NodeID{mark.Node, mark.Peer} {
			if place, ok := s.layout.place(n); ok {
				kept = append(kept, s.layout.bounds(place))
			}
		}
	}
	for i := first; i < len(p.List.Ops); i++ {
		op := &p.List.Ops[i]
		if box := p.Bounds(op); !slices.Contains(s.subjectWays, i) &&
			!slices.ContainsFunc(kept, func(r draw.Rect) bool { return r.Contains(box.Min) && r.Contains(box.Max) }) {
			paint.Fade(op, 0.38)
		}
	}
}
