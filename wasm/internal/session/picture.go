package session

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// picture is the stage as the Learn layout draws it. The pane keeps its own model and layout, so that the state is the same in both
// layouts.
type picture struct {
	on      bool
	model   view.Model
	layout  view.Layout
	scale   float32   // by which the layout is magnified
	lanes   draw.Rect // beside the nodes, in units of lanesScale; empty unless time is the stop's point
	pointed trace.NodeID

	from    view.Layout // where the nodes glide from
	glided  float32     // the part of the way, 1 at rest
	beganAt int64       // wall clock of the glide, 0 before its first frame
}

const (
	glideMicros = 400_000
	lanesScale  = 1.25 // brings their text to the least size of the picture's
)

// learning reports whether the Learn picture is drawn. Two runs beside each other have no room for it.
func (d *Display) learning() bool { return d.picture.on && d.beside == nil && !d.isEmpty() }

// onStage returns the model and layout that are drawn, and by how much they are magnified.
func (d *Display) onStage() (*view.Model, view.Layout, float32) {
	if p := &d.picture; d.learning() {
		return &p.model, p.layout, p.scale
	}
	return &d.model, d.layout, d.magnified
}

// compose brings the picture to where the pane is.
func (d *Display) compose() {
	if !d.learning() {
		d.player.SetPace(nil)
		return
	}
	p, n := &d.picture, d.player.StopInSight()
	d.model.State() // makes the index, which the copy then shares
	p.model = d.model
	m := &p.model
	m.Brief = d.brief
	m.Alone, m.Pointed, m.ActiveClientsOnly = true, p.pointed, !d.run.Scene.Sandbox
	if m.HasTabletServers() { // a click opens a master until the next stop, and closes no other
		m.Selected = d.selection()
		if d.chosen == nil {
			m.Focus, _ = lessonFocus(d.run, d.player)
		}
	}
	if d.run.Scene.Sandbox && d.chosen == nil && m.Focus.Diagram == query.NoDiagram && m.Group != 0 {
		m.Focus.Diagram = query.LogDiagram
		if len(m.State().NodesOf(trace.TabletServer)) > 0 {
			m.Focus.Diagram = query.MapDiagram
		}
	}
	if b, _ := d.player.Branch(); n > 0 && !d.run.growing() {
		m.About = &b.Stops[n-1]
	}
	if !d.run.growing() && !d.run.Scene.Sandbox {
		m.Settle()
	}
	if turn := d.turn(); turn != nil && d.brief == nil {
		m.Targets, m.CutTargets = d.targets(turn), d.dragged(turn)
	} else if e := d.run.solved; d.run.solver != 0 && e <= m.Cursor.Event() {
		m.Targets = []trace.NodeID{d.run.solver}
	}
	d.player.SetPace(d.matters)
	p.layOut(d.roomBesideLanes(n))
}

// matters reports whether time slows down for a message. The player asks while it moves, before the model has followed.
func (d *Display) matters(send trace.EventID) bool {
	m := &d.picture.model
	m.Cursor = d.player.Cursor()
	return m.Prominence(send) == query.Shown
}

// roomBesideLanes gives the lanes the right of a wide stage at a stop that asks for them, and returns what is left.
func (d *Display) roomBesideLanes(stop int) draw.Point {
	const leastWidth, nodesShare = 1200, 0.5
	if d.picture.lanes = (draw.Rect{}); d.half.paired {
		return d.halfSize()
	}
	if stop == 0 || !d.run.Stops[stop-1].Lanes() || d.size.X < leastWidth || d.run.growing() || d.brief != nil {
		return d.size
	}
	left, height := d.size.X*nodesShare/lanesScale, min(d.lanes.Height()*1.4, d.size.Y/lanesScale)
	d.picture.lanes = draw.Box(left, (d.size.Y/lanesScale-height)/2, d.size.X/lanesScale-left, height)
	return draw.Point{X: d.size.X * nodesShare, Y: d.size.Y}
}

// layOut places the nodes, and has them glide there if they stood elsewhere.
func (p *picture) layOut(room draw.Point) {
	was, shown := p.layout, p.shown()
	layout, scale, isBrief := p.model.BriefLayout(room)
	if !isBrief {
		scale = p.model.LearnScale(room)
		layout = p.model.LearnLayout(draw.Point{X: room.X / scale, Y: room.Y / scale})
	}
	p.layout = layout
	switch {
	case scale != p.scale || p.model.ReducedMotion || !was.Pictured() || !p.layout.Pictured():
		p.glided = 1
	case !slices.Equal(was.Places, p.layout.Places):
		p.from, p.glided, p.beganAt = shown, 0, 0
	}
	p.scale = scale
}

func (p *picture) shown() view.Layout { return p.layout.Glide(p.from, p.glided) }

func (d *Display) gliding() bool { return d.learning() && d.picture.glided < 1 }

// glide moves the nodes on, and reports whether any moved; now is the wall clock in microseconds.
func (d *Display) glide(now int64) bool {
	if !d.gliding() {
		return false
	}
	p := &d.picture
	if p.beganAt == 0 {
		p.beganAt = now
	}
	p.glided = min(1, float32(now-p.beganAt)/glideMicros)
	return true
}

func (d *Display) drawPicture(l *draw.List) {
	p, first := &d.picture, len(l.Ops)
	if p.model.Stage(l, p.shown()); p.scale != 1 {
		l.Scale(first, p.scale)
	}
	if first = len(l.Ops); !p.lanes.Empty() {
		p.model.Lanes(l, d.lanes, p.lanes, d.zoom)
		l.Scale(first, lanesScale)
	}
}

func (s *Session) learn(x protocol.Intent) error {
	s.Display.SetLearn(x.On)
	return nil
}

// SetLearn switches between the Learn picture at a human pace and the stage of Details.
func (d *Display) SetLearn(on bool) {
	if d.picture.on == on {
		return
	}
	d.picture = picture{on: on}
	if !d.isEmpty() {
		d.followAtOnce()
	}
}

// point marks the node whose name the viewer points at, or none.
func (s *Session) point(x protocol.Intent) error {
	s.Display.picture.pointed = s.Trace().Lookup(x.Node)
	return nil
}
