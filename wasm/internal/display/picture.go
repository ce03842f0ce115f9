package display

import (
	"image"
	"slices"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/raster"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/runs"
)

// picture is what a pane draws on the stage. Its model is a copy, which may be a few events away from the player's
// position.
type picture struct {
	model   view.Model
	layout  view.Layout
	scale   float32   // the factor by which the layout is magnified
	lanes   draw.Rect // the area of the lanes beside the nodes, divided by lanesScale; usually empty
	pointed trace.NodeID
	// recalled is the number of a stop to draw in place of the player's position, as on a closing card; 0 for none.
	recalled int

	step   *view.Step // the step that is played or rewound; nil at a stop
	played int64      // the position in that step, in microseconds

	from    view.Layout // where the nodes glide from
	glided  float32     // how much of the glide is done, from 0 to 1
	beganAt int64       // the wall-clock time at which the glide began; 0 before its first frame
}

const (
	glideMicros = 400_000
	lanesScale  = 1.25 // This makes the lanes' text as large as the picture's smallest text.
)

// Learning reports whether the Learn layout is shown. A comparison of two runs always uses Details.
func (d *Display) Learning() bool { return d.learn && d.beside == nil && !d.isEmpty() }

// OnStage returns the model and layout that are drawn, and by how much they are magnified.
func (p *Pane) OnStage() (*view.Model, view.Layout, float32) {
	return &p.picture.model, p.picture.layout, p.picture.scale
}

// compose rebuilds and lays out each pane's picture at the pane's current position.
func (d *Display) compose() {
	if d.composeStep() {
		return
	}
	m := d.pictureModel(&d.Pane)
	d.player.SetPace(nil)
	switch {
	case d.Learning():
		d.markTargets(m)
		d.player.SetPace(d.slowsFor)
		d.picture.layOut(d.placeLanes(d.player.StopInSight()))
	case d.beside == nil:
		d.picture.layOut(d.size)
	default:
		d.pictureModel(&d.beside.Pane)
		for _, p := range []*picture{&d.picture, &d.beside.picture} {
			p.layOut(draw.Point{X: d.middle(), Y: d.size.Y})
			p.glided = 1
		}
	}
}

// pictureModel makes the model of a pane's picture.
func (d *Display) pictureModel(p *Pane) *view.Model {
	p.model.State() // Build the index now, so that the copy shares it.
	p.picture.model = p.model
	m, n := &p.picture.model, p.player.StopInSight()
	m.AllMessages, m.LeastLabel = !d.Learning(), d.leastLabel
	m.FromEvents = d.chosen != nil
	if d.Learning() { // The caption says what is shown, so the picture needs no name.
		m.Name, m.Narrated = "", p.narratedRequest()
	}
	m.OneRequest = p.run.Scene.Sandbox && p.run.Scene.Challenge == nil
	m.Pointed, m.ActiveClientsOnly = p.picture.pointed, !p.run.Scene.Sandbox
	hasNoDiagram := d.chosen == nil && m.Focus.Diagram == query.NoDiagram
	if showsCatalog(p.run) || m.HasTabletServers() {
		d.focusKudu(p, m)
	} else if hasNoDiagram && p.run.Scene.Sandbox && m.Group != 0 {
		m.Focus.Diagram = query.LogDiagram
	}
	if p.run.Scene.Challenge != nil && d.Learning() { // A challenge omits what its lesson's picture omits.
		m.Focus.Omit |= p.run.Scene.Omitted()
		if m.HasTabletServers() { // Following a request through the masters' logs would hide the soft state.
			m.Narrated = nil
		}
	}
	m.Lit, m.OrderIsAsked = d.lit, n > 0 && n == d.racersAt
	if d.Learning() && p.run.Narrator != nil && d.chosen == nil {
		m.Focus.Subjects, m.Focus.Played, m.Followed = p.narratedSubjects(), nil, p.run.Narrator.Slows
	}
	wantsRace := d.asked != 0 || p.run.Scene.Challenge != nil
	atRest := !p.player.Playing() && !p.player.Moving()
	if wantsRace && atRest && p.run.Growing() && d.Learning() {
		showRacers(m, d.asked)
	}
	if b, _ := p.player.Branch(); n > 0 && !p.run.Growing() {
		m.About = &b.Stops[n-1]
	}
	if stop := p.picture.recalled; stop > 0 && stop <= len(p.run.Stops) {
		moveToStop(m, p.run, stop)
	} else if stop := p.previewedStop(); stop > 0 && d.Learning() && !d.inTrial {
		moveToStop(m, p.run, stop)
		m.Name = "Preview. Step starts at the beginning."
	} else if stop := p.stopOfStory(); stop > 0 && d.Learning() && !d.inTrial {
		moveToStop(m, p.run, stop)
		m.Focus.Subjects, m.Since = nil, m.About
	}
	byStops := d.Learning() || d.player.Unit() == player.UnitStop
	if byStops && !p.run.Growing() && !p.run.Scene.Sandbox {
		m.Settle()
	}
	return m
}

// focusKudu sets what a Kudu picture shows. Selecting a node does not change which nodes the lesson's stop has in
// focus.
func (d *Display) focusKudu(p *Pane, m *view.Model) {
	if m.Mode != view.Belief && d.selection() == 0 {
		m.Selected = 0
	}
	m.Opened = d.openedMaster()
	if d.chosen != nil {
		return
	}
	if m.Mode != view.Belief {
		m.Focus, _ = lessonFocus(p.run, p.player)
	}
	if p.run.Scene.Sandbox && m.Focus.Diagram == query.NoDiagram && m.HasTabletServers() {
		m.Focus.Diagram = query.MapDiagram
	}
}

// previewedStop returns the later stop that the scene wants drawn beside its introduction. It is 0 if there is none, and
// once the player has left the introduction.
func (p *Pane) previewedStop() int {
	if p.player.StopInSight() > 0 || p.run.Growing() || p.plansStep {
		return 0
	}
	return 1 + slices.IndexFunc(p.run.Stops, func(s scenes.Stop) bool { return s.Preview })
}

// stopOfStory returns the stop to draw beside a lesson's introduction. A lesson may skip its first stops and tell of
// them in the introduction, and the result is the last of those. It is 0 if none is skipped, and once the player has
// left the introduction.
func (p *Pane) stopOfStory() int {
	if p.player.StopInSight() > 0 || p.run.Growing() || p.run.PathEnd() == 0 || p.run.HasStory() {
		return 0
	}
	return p.run.Path()[0] - 1
}

// Recall draws a stop, whatever the player's position. With 0 the picture follows the player again.
func (d *Display) Recall(stop int) {
	if d.picture.recalled != stop {
		d.picture.recalled = stop
		d.FollowAtOnce()
	}
}

func moveToStop(m *view.Model, run *runs.Content, stop int) {
	events := append([]trace.EventID{trace.NoEvent}, run.StopEvents()...)
	m.Cursor = run.Trace.Cursor()
	m.Cursor.Seek(events[stop])
	m.At, m.About, m.Since = run.Trace.TimeOf(events[stop]), &events[stop], &events[stop-1]
	m.Focus, m.Flights, m.Selected = run.Stops[stop-1].Focus(), nil, 0
}

// markTargets marks the nodes that the learner is to act on, or the one that has solved a challenge.
func (d *Display) markTargets(m *view.Model) {
	if turn := d.Task(); turn != nil && !d.inTrial && d.isHinted(turn) {
		m.Targets, m.CutTargets = d.targets(turn), d.dragged(turn)
	} else if e := d.run.Solved; d.run.Solver != 0 && e <= m.Cursor.Event() {
		m.Targets = []trace.NodeID{d.run.Solver}
	}
}

// slowsFor reports whether time slows down for a message. The player calls it while moving, before the model has been
// updated.
func (d *Display) slowsFor(send trace.EventID) bool {
	if d.run.Narrator != nil && !d.run.Narrator.Slows(send) {
		return false
	}
	m := &d.picture.model
	m.Cursor = d.player.Cursor()
	return m.Prominence(send) == query.Shown
}

// placeLanes puts the lanes in the right half of a wide stage if the stop asks for them. It returns the size that is
// left for the nodes.
func (d *Display) placeLanes(stop int) draw.Point {
	const leastWidth, nodesShare = 1200, 0.5
	d.picture.lanes = draw.Rect{}
	if cluster, _ := d.shareWithRace(); !cluster.Empty() {
		return cluster.Max
	}
	wantsLanes := stop != 0 && d.run.Stops[stop-1].Lanes() && !d.run.HasChronicle()
	lanesFit := d.size.X >= leastWidth && d.leastLabel <= 0
	showsLesson := !d.run.Growing() && !d.inTrial
	if !wantsLanes || !lanesFit || !showsLesson {
		return d.size
	}
	left, height := d.size.X*nodesShare/lanesScale, min(d.lanes.Height()*1.4, d.size.Y/lanesScale)
	d.picture.lanes = draw.Box(left, (d.size.Y/lanesScale-height)/2, d.size.X/lanesScale-left, height)
	return draw.Point{X: d.size.X * nodesShare, Y: d.size.Y}
}

// layOut places the nodes, and starts a glide if their places have changed.
func (p *picture) layOut(size draw.Point) {
	was, shown := p.layout, p.shown()
	layout, scale := p.model.Fit(size)
	p.layout = layout
	bothPictured := was.Pictured() && p.layout.Pictured()
	switch {
	case scale != p.scale || p.model.ReducedMotion || !bothPictured:
		p.glided = 1
	case !slices.Equal(was.Places, p.layout.Places):
		p.from, p.glided, p.beganAt = shown, 0, 0
	}
	p.scale = scale
}

func (p *picture) shown() view.Layout { return p.layout.Glide(p.from, p.glided) }

// Gliding reports whether nodes are on their way to new places.
func (d *Display) Gliding() bool { return !d.isEmpty() && d.picture.glided < 1 }

// Glide moves the nodes on, and reports whether any moved; now is the wall clock in microseconds.
func (d *Display) Glide(now int64) bool {
	if !d.Gliding() {
		return false
	}
	p := &d.picture
	if p.beganAt == 0 {
		p.beganAt = now
	}
	p.glided = min(1, float32(now-p.beganAt)/glideMicros)
	return true
}

func (p *picture) draw(l *draw.List) {
	if p.step != nil {
		p.step.Draw(l, p.played)
		return
	}
	first := len(l.Ops)
	p.model.Stage(l, p.shown())
	l.Scale(first, p.scale)
}

func (d *Display) drawPicture(l *draw.List) {
	p := &d.picture
	p.draw(l)
	if first := len(l.Ops); !p.lanes.Empty() {
		p.model.Lanes(l, d.lanes, p.lanes, d.zoom)
		l.Scale(first, lanesScale)
	}
}

// SetLearn switches between Learn, at a human pace, and Details, with every message.
func (d *Display) SetLearn(on bool) {
	if d.learn == on {
		return
	}
	d.learn, d.picture = on, picture{}
	if !d.isEmpty() {
		d.FollowAtOnce()
	}
}

// Point marks what the viewer points at in the text: the node with an id, or the subjects of a phrase. Either may be "".
func (d *Display) Point(id, phrase string) { d.picture.pointed, d.lit = d.run.Trace.Lookup(id), phrase }

// Image renders the Learn picture, with any timeline below it, at a width in pixels.
func (d *Display) Image(p assets.Palette, width float32) *image.RGBA {
	var l draw.List
	if d.ShowsRace() {
		d.drawStage(&l)
	} else {
		d.drawPicture(&l)
	}
	height := d.size.Y
	if d.hasTimeline() {
		d.drawTimeline(&l)
		height = max(height, d.area.Max.Y)
	}
	return raster.Render(&l, p, int(d.size.X), int(height), width/max(d.size.X, 1))
}

// Width returns the width of the stage in CSS pixels.
func (d *Display) Width() float32 { return d.size.X }
