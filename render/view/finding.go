package view

import (
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/finding"
	"tabletop/render/view/internal/paint"
)

// The Learn picture of a focus that omits the nodes' state, as a check of the drill does.

func (m *Model) showsFinding() bool { return m.Focus.Omit&query.OmitState != 0 && !m.lens() }

func (m *Model) findingLayout(size draw.Point) Layout {
	if l, ok := m.kuduLayout(size); ok {
		l.finding = finding.Of(m.Cursor.Trace(), l.plan)
		return l
	}
	t, picture := m.Cursor.Trace(), finding.Arrange(m.State(), size)
	scale := picture.Scale
	l := Layout{Size: size, quiet: true, short: true, floor: size.Y, finding: picture}
	l.card = draw.Point{X: finding.BoxWidth * scale, Y: finding.BoxHeight * scale}
	l.high = l.card.Y
	var places []Place
	for _, s := range picture.Spots {
		place := Place{Node: s.Node, Kind: t.Node(s.Node).Kind, At: draw.Point{X: s.At.X * scale, Y: s.At.Y * scale}}
		if s.Round() {
			place.Radius = finding.Radius * scale
		}
		places = append(places, place)
	}
	l.list(t, places, nil, nil)
	return l
}

func (s *scene) findingPicture(p *paint.Pen) {
	var found []query.Subject
	if s.atStop() {
		found = s.model.Focus.Subjects
	}
	s.layout.finding.Draw(p, s.trace, found)
	s.pointers(p)
	for _, about := range found {
		box := s.layout.finding.Box(about.Node)
		hasArrow := about.Kind == query.FlowSubject && s.layout.isKudu() // corners of neighbouring rows would meet
		if !hasArrow && !slices.ContainsFunc(s.marks, func(m Mark) bool { return m.Box == box }) {
			corners(p, paint.Inset(box, -4))
		}
		s.marks = append(s.marks, Mark{Subject: about, Box: box})
	}
}
