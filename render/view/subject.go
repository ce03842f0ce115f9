package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/subject"
)

// Mark is where the picture has marked a subject.
type Mark struct {
	query.Subject
	Box draw.Rect
	// Told says that the picture has no place for the subject. Words at its node tell of it instead.
	Told bool
}

// Marked returns the marks of a frame of the picture. There are none until the stop is reached.
func (m *Model) Marked(layout Layout) (marks []Mark) {
	m.Stage(&draw.List{}, layout)
	for _, mark := range m.kept.marks {
		marks = append(marks, Mark{Subject: mark.Subject, Box: mark.Box, Told: mark.Told})
	}
	return marks
}

// MarkedText says what a frame of the picture marks, for screen readers.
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
