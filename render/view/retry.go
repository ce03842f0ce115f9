package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/silhouette"
)

// retrying returns the task that a master tries again and again without sending it, false for none.
func (n *node) retrying() (kudu.Task, bool) {
	return n.tasks.Latest, n.tasks.Stuck > 0 && n.process != trace.Crashed && !n.strange()
}

// questioned reports whether a master's task is about a tablet.
func (s *scene) questioned(tablet string) bool {
	return slices.ContainsFunc(s.nodes[:s.masters], func(n node) bool {
		return n.process != trace.Crashed && slices.ContainsFunc(n.tasks.All, func(k kudu.Task) bool { return k.Tablet() == tablet })
	})
}

// circles draws the arrow of a task that never leaves the master.
func (n *node) circles(p *paint.Pen) {
	k, ok := n.retrying()
	if !ok || n.scene.layout.arrangement == band {
		return
	}
	r := kudu.Retry{Task: k, Master: n.id, More: n.tasks.Stuck - 1, At: n.place.At, Radius: n.place.Radius, Scale: n.place.Radius / radius,
		Color: draw.Muted, Short: n.scene.layout.Phone}
	r.Side, r.Room = n.aside(p)
	if n.known {
		r.Color = draw.Term(n.term)
	}
	if n.place.Node == n.scene.model.Selected { // outside of the focus ring
		r.Clearance = silhouette.FocusGap + 2
	}
	if at, ok := k.Next(n.scene.model.Cursor, n.place.Node); ok {
		r.NextIn = paint.Elapsed(max(0, at-n.scene.now()))
	}
	r.Draw(p)
}

// told reports whether words about a task's tries stand between two masters in a row.
func (s *scene) told(from, to Place) bool {
	if !s.layout.row() || from.At.Y != to.At.Y {
		return false
	}
	for _, p := range []Place{from, to} {
		if n := s.member(p.Node); n != nil {
			if _, ok := n.retrying(); ok {
				return true
			}
		}
	}
	return false
}

// aside returns the side of a master on which there is more room for its arrow, and how much is left for words.
func (n *node) aside(p *paint.Pen) (side, room float32) {
	at := n.place.At
	right, left := p.Size.X-paint.Edge-at.X, at.X-paint.Edge
	for _, pl := range n.scene.layout.Places {
		if paint.Abs(pl.At.Y-at.Y) > n.place.Radius {
			continue
		}
		rim := pl.Radius + plateOutset
		if pl.Radius == 0 {
			rim = pillWidth/2 + plateOutset
		}
		switch d := pl.At.X - at.X; {
		case d > 0:
			right = min(right, d-rim)
		case d < 0:
			left = min(left, -d-rim)
		}
	}
	used := n.place.Radius + kudu.RetryWide + kudu.RetryGap
	if right >= left || right-used >= kudu.RetryRoom {
		return 1, right - used - 6
	}
	return -1, left - used - 6
}
