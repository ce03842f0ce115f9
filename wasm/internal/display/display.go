// Package display draws a run at its player's position: the stage, the lanes, and any second run beside them. It keeps
// what the viewer has chosen to look at, and finds what is under the pointer. It never changes a run.
package display

import (
	"image"
	"strings"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Display draws the stage and the lanes. It builds the view.Model of the run that is shown, and keeps that model at the
// player's position.
type Display struct {
	Pane
	beside        *comparison // nil unless a second run is shown
	learn         bool        // whether the Learn layout is chosen, which is paced for a learner and has no lanes
	lastDescribed *protocol.Latest
	timeline      *view.Timeline // nil until a live run has been drawn
	viewerChoice
	racersAt int // the stop whose racers can be clicked; 0 for none

	race    racePicture
	still   *Still // nil unless the stage shows a drawing of another run
	planned plannedStep
	motion  motion.Frame
	lit     string // the words of the sentence at which the viewer points
	// asked is the paused node for which the learner wants to choose which waiting message it reads first; 0 for none.
	asked      trace.NodeID
	size       draw.Point // the stage's size in CSS pixels
	area       draw.Rect  // where the lanes or the timeline are on the canvas; empty if they do not fit
	leastLabel float32    // the smallest size of a label; see view.Model
	zoom       view.Zoom
	// horizon is where the time axis of a live run ended when the lanes were last scaled.
	horizon trace.Time
	seen    trace.Time // the latest time that the viewer has seen
	// marked says whether the lanes show the notes from an imported client history, such as the start of a test phase.
	marked bool
	// inTrial is true while the knob screen or the cure screen shows another run of the lesson. The stops of such a run
	// ask the learner for no command.
	inTrial     bool
	hinted      *scenes.Turn // the task for which the learner has asked for a hint
	alwaysHints bool

	reducedMotion bool
}

// Pane draws one run on the stage and the lanes.
type Pane struct {
	run     *runs.Content
	player  *player.Player
	model   view.Model // the model exactly at the player's position
	picture picture
	lanes   *view.Lanes
	// plansStep is true for a pane that is never shown, and only gives one end of a step.
	plansStep bool
}

// Run returns the run that the pane shows.
func (p *Pane) Run() *runs.Content { return p.run }

// Slide renders the pane with a title and a caption, for somebody who does not have the page.
func (p *Pane) Slide(title, caption string, palette assets.Palette) *image.RGBA {
	m := &p.picture.model
	story := slide.Story{Trace: p.run.Trace, Title: title, Says: caption, Grounds: p.run.Grounds,
		Illegal: m.Illegal, Focus: &m.Focus, Details: m.AllMessages}
	for _, e := range p.run.StopEvents() {
		story.Stops = append(story.Stops, slide.Stop{Event: e})
	}
	return slide.Picture(&story, slide.Place{Event: p.player.Cursor().Event(), At: p.player.At()}, palette)
}

func (p *Pane) draw(l *draw.List, lanes draw.Rect, zoom view.Zoom) {
	p.picture.draw(l)
	if !lanes.Empty() {
		p.model.Lanes(l, p.lanes, lanes, zoom)
	}
}

// textDescription describes the nodes and all messages at the picture's instant for screen readers, including what the
// picture leaves out.
func (p *Pane) textDescription() string {
	m := p.model
	// The picture is not always at the player's position. A closing card, for example, shows an earlier stop.
	if shown := &p.picture.model; p.picture.step == nil && shown.About != nil {
		m.Cursor, m.At, m.Flights = shown.Cursor, shown.At, shown.Flights
	}
	m.Focus, m.AllMessages = query.Focus{}, true
	return strings.Join(m.Sentences(m.LearnLayout(p.picture.layout.Size)), " ")
}

func (p *Pane) selectedID() string {
	if n := int(p.model.Selected); n == 0 || n > len(p.run.Trace.Nodes()) {
		return ""
	}
	return p.run.Trace.Node(p.model.Selected).ID
}

// New returns a display that shows nothing yet.
func New() Display { return Display{size: draw.Point{X: 860, Y: 568}} }

// Group returns the raft group that the stage shows, 0 for none.
func (d *Display) Group() trace.GroupID { return d.model.Group }

// State returns the cluster's state at the player's place.
func (d *Display) State() query.State { return d.model.State() }

// SetReducedMotion turns animations off or on.
func (d *Display) SetReducedMotion(on bool) {
	d.reducedMotion, d.model.ReducedMotion = on, on
	if !d.isEmpty() {
		d.player.SetReducedMotion(on)
	}
}

// Grow takes in the events that a live run has added.
func (d *Display) Grow() { d.lanes.Grow(d.run.Trace) }

func (d *Display) isEmpty() bool { return d.run == nil }

// Reset prepares for a run that was just opened. The viewer's choices are kept only if the run is of the same scene and
// file.
func (d *Display) Reset(r *runs.Content, p *player.Player) {
	p.SetReducedMotion(d.reducedMotion)
	selected := ""
	if !d.isEmpty() && d.run.Scene.ID == r.Scene.ID && d.run.File == r.File {
		selected = d.selectedID()
	} else {
		d.viewerChoice, d.model.Mode, d.picture = viewerChoice{}, view.Omniscient, picture{}
	}
	d.model.Selected, d.zoom, d.horizon = r.Trace.Lookup(selected), view.Zoom{}, 0
}

// Show makes the model of a run, and shows it alone.
func (d *Display) Show(r *runs.Content, p *player.Player) {
	goesOn := r.Growing() && !d.isEmpty() && r.Trace.Extends(d.run.Trace)
	d.run, d.player = r, p
	d.beside, d.seen = nil, 0
	d.lastDescribed = nil
	d.motion = motion.Frame{}
	if d.selectedID() == "" {
		d.model.Selected = 0
	}
	if goesOn {
		// An action at the present keeps the model, because its index of the trace would take long to rebuild. At is
		// cleared so that zoomed lanes scroll back to the cursor.
		d.model.Group, d.model.Inspected, d.model.At = r.Trace.MainGroup(), nil, 0
	} else {
		d.lanes = nil
		begins := r.Trace.Header.Origin
		d.model = view.Model{
			Group: r.Trace.MainGroup(), Selected: d.model.Selected, Mode: d.model.Mode, Name: r.ViewName,
			ReducedMotion: d.reducedMotion, Wall: begins.Known, Begins: begins.At,
			GaveUp: r.Logs.GaveUp, Warnings: r.Logs.Warnings,
		}
	}
	d.ShowMarks(d.marked)
	d.ShowChecks()
	d.Follow()
}

// ShowChecks shows what the checks found, and builds the lanes. A live run's lanes have a linear time scale.
func (d *Display) ShowChecks() {
	d.model.Illegal = d.run.Illegal
	// Making the lanes reads the whole trace, so it waits while the timeline is shown in their place.
	switch {
	case !d.hasTimeline():
		d.lanes = view.NewLanes(d.run.Trace, d.model.Group, runs.StopTimes(d.run.Run))
	case d.lanes == nil:
		d.lanes = view.NewLanes(d.run.Trace.UpTo(trace.Extent{}), 0, nil)
	}
	if !d.run.Growing() {
		return
	}
	if ratio := float64(d.horizon) / float64(d.run.Horizon); ratio < 1 && d.zoom.Width() < 1 {
		d.zoom = view.Zoom{From: d.zoom.From * ratio, To: d.zoom.To * ratio}
	}
	d.horizon = d.run.Horizon
	d.lanes.Rescale(view.NewAxis(d.horizon, nil, 0, 1))
}

// ShowMarks shows or hides the notes from an imported client history, such as the start of a test phase.
func (d *Display) ShowMarks(on bool) {
	d.marked, d.model.Marks = on, nil
	if on {
		d.model.Marks = d.run.Logs.Marks
	}
}

// compare puts a second run beside the one that is shown, on the same scale.
func (d *Display) compare(c *comparison) {
	c.player.SetReducedMotion(d.reducedMotion)
	d.beside, d.model.Name, d.model.Marks = c, c.ownName, c.model.Marks
	d.zoom = view.Zoom{} // The old zoom referred to another time scale.
	scale := view.NewAxis(d.End(), runs.StopTimes(d.run.Run), 0, 1)
	c.lanes.Rescale(scale)
	d.lanes.Rescale(scale)
	d.Arrange(d.size, d.area)
}

// Follow moves the model to the player's position.
func (d *Display) Follow() {
	d.setPlans()
	if at := d.player.At(); at != d.model.At {
		d.zoom = d.zoom.Follow(d.lanes.Whole().X(at))
	}
	d.model.Cursor, d.model.At, d.model.Flights = d.player.Cursor(), d.player.At(), d.player.Flights()
	d.model.Asked = !d.inTrial && d.run.Asks(d.player.Cursor().Event())
	d.seen, d.model.Ahead = max(d.seen, d.player.At()), 0
	if d.run.HidesEnd && d.seen < d.End() {
		d.model.Ahead = d.seen + 1
	}
	d.model.Hint = ""
	d.setFocus(&d.Pane)
	if d.beside != nil {
		d.beside.Follow(&d.Pane)
		d.setFocus(&d.beside.Pane)
	}
	d.compose()
}

// FollowAtOnce is Follow without the nodes gliding to their places.
func (d *Display) FollowAtOnce() {
	d.Follow()
	d.picture.glided = 1
}

// End returns the end of the run that is shown, or of the longer of two compared runs.
func (d *Display) End() trace.Time {
	end := d.run.Trace.End()
	if d.beside != nil {
		end = max(end, d.beside.run.Trace.End())
	}
	return end
}

// SetScreen gives the height of the screen that an audience looks at, which sets the smallest label size. It is 0
// outside a presentation, and takes effect with the next Arrange.
func (d *Display) SetScreen(height float32) { d.leastLabel = height * view.RoomLabel }

// Arrange gives the stage its size and the lanes their place on the canvas.
func (d *Display) Arrange(stage draw.Point, lanes draw.Rect) {
	d.size, d.area = stage, lanes
	d.race.drawn = nil
	if !d.isEmpty() {
		d.FollowAtOnce()
	}
}

// Draw appends the stage and the lanes to a display list. A compared run is drawn in the right half.
func (d *Display) Draw(l *draw.List) {
	if d.isEmpty() {
		return
	}
	if d.still != nil && d.Fits(d.still) {
		appendList(l, &d.still.list)
		return
	}
	if d.Learning() {
		d.drawStage(l)
		d.drawTimeline(l)
		return
	}
	d.Pane.draw(l, d.ownLanes(), d.zoom)
	if d.beside == nil {
		return
	}
	first, middle := len(l.Ops), d.middle()
	d.beside.draw(l, d.ownLanes(), d.zoom)
	l.Move(first, middle)
	line := draw.Style{Fill: draw.Solid(draw.Rule)}
	l.Rect(draw.Box(middle, 0, 1, d.size.Y), 0, line)
	l.Rect(draw.Box(middle, d.area.Min.Y, 1, d.area.Max.Y-d.area.Min.Y), 0, line)
}

// middle returns the x at which the second of two compared runs begins, or 0 without a comparison.
func (d *Display) middle() float32 {
	if d.beside == nil {
		return 0
	}
	return float32(int(d.size.X / 2))
}

// ownLanes returns the area of the current run's lanes on the canvas.
func (d *Display) ownLanes() draw.Rect {
	if d.hasTimeline() {
		return draw.Rect{}
	}
	area := d.area
	if middle := d.middle(); middle > 0 {
		area.Max.X = middle
	}
	return area
}

// xInPane converts an x on the canvas to an x within the pane that contains it.
func (d *Display) xInPane(x float32) float32 {
	if middle := d.middle(); middle > 0 && x >= middle {
		return x - middle
	}
	return x
}

// Describe adds to a state what the stage and the lanes show.
func (d *Display) Describe(out *protocol.State) {
	out.Nodes, out.Selected, out.Lanes, out.Marked, out.Asked = d.nodes(), d.selectedID(), d.scale(), d.marked, d.model.Asked
	out.PositionInSight, out.Turn, out.Latest = d.player.StopInSight(), d.describeTurn(), d.latest()
	_, layout, scale := d.OnStage()
	for _, place := range layout.Places {
		out.Nodes[place.Node-1].X, out.Nodes[place.Node-1].Y = place.At.X*scale, place.At.Y*scale
	}
	if !d.ShowsRace() { // A race diagram hides the cluster, and has its own description.
		out.Twin = d.textDescription()
	}
	if e := d.model.Inspected; e != nil {
		out.Inspected = protocol.EventNumber(*e)
	}
	hidden := d.model.Ahead // The lanes hide everything from this time on, unless it is 0.
	if d.model.Asked {
		hidden = d.player.At() + 1
	}
	if hidden > 0 {
		out.LanesText = strings.Join(d.lanes.Sentences(hidden), " ") + " What comes is hidden."
	}
	if b := d.beside; b != nil {
		out.Beside = b.state()
		out.Twin += " Beside it, with " + out.Beside.Variant + ": " + b.textDescription()
	}
}
