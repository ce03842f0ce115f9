package slide

import (
	"image"
	"io"
	"slices"
	"strings"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/raster"
	"tabletop/render/view"
)

// Width and Height are those of a frame, in CSS pixels.
const (
	Width, Height = 960, 540
	stageHeight   = 420
	leastText     = Height * view.RoomLabel
	frameMargin   = 32
	footTop       = Height - 30
)

// scale makes a frame as large as a slide is shown: 1920×1080.
const scale = 2

// Picture returns the stage at a place, with its caption.
func Picture(s *Story, at Place, p assets.Palette) *image.RGBA {
	return raster.Render(NewCamera(s).At(at), p, Width, Height, scale)
}

// Stage returns the stage alone at a place, with so many pixels for each of its own.
func Stage(s *Story, at Place, p assets.Palette, pixels float32) *image.RGBA {
	return raster.Render(stageCamera(s).At(at), p, Width, stageHeight, pixels)
}

// StageSVG writes the same as lines and text.
func StageSVG(w io.Writer, s *Story, at Place, p assets.Palette) error {
	c := stageCamera(s)
	c.seek(at)
	c.stage(&c.list)
	return raster.SVG(w, &c.list, p, Width, stageHeight)
}

// Camera draws the frames of a story. Its Player says where it stands.
type Camera struct {
	Player      *player.Player
	story       *Story
	says        string     // instead of what the story's stops say
	size        draw.Point // of the stage
	model       view.Model
	list        draw.List
	shown, from view.Layout // of the last frame, and where its nodes glide from
	glided      float32
	step        *view.Step // the motion that leads to the stop stepStop
	stepStop    int
	references  []view.Reference // those of the frame that was drawn last
}

// NewCamera returns a camera that stands before the first event.
func NewCamera(s *Story) *Camera {
	if s.hasGrounds() {
		return newCamera(s, draw.Point{X: Width, Y: stageAboveGrounds})
	}
	return stageCamera(s)
}

// NewStageCamera returns a camera whose frames are to be cut off below the stage, and the height of that.
func NewStageCamera(s *Story) (*Camera, int) { return stageCamera(s), stageHeight }

func stageCamera(s *Story) *Camera { return newCamera(s, draw.Point{X: Width, Y: stageHeight}) }

func newCamera(s *Story, size draw.Point) *Camera {
	c := &Camera{story: s, says: s.Says, glided: 1, Player: s.player(), size: size}
	c.model = view.Model{
		Group: s.Trace.MainGroup(), Illegal: s.Illegal, Wall: s.Trace.Header.Origin.Known, Begins: s.Trace.Header.Origin.At,
		ActiveClientsOnly: true, AllMessages: !c.learns(), LeastLabel: leastText,
	}
	return c
}

// At returns the frame of a place, to be looked at by itself: where there is no stop it says what happened last, as the caption of
// the stop before may be long over.
func (c *Camera) At(p Place) *draw.List {
	c.seek(p)
	stop := slices.ContainsFunc(c.story.Stops, func(stop Stop) bool { return stop.Event == p.Event })
	if c.says = c.story.Says; c.says == "" && !stop && p.Event >= 0 {
		c.says = view.Sentence(c.story.Trace, p.Event)
	}
	return c.Frame()
}

func (c *Camera) seek(p Place) {
	if c.Player.SeekTime(p.At); p.Event != c.Player.Cursor().Event() {
		c.Player.SeekEvent(p.Event)
	}
}

// Frame draws where the player stands: the stage, what is said there, and below it what it is from.
func (c *Camera) Frame() *draw.List {
	c.list.Reset()
	c.stage(&c.list)
	top := c.size.Y
	c.list.Rect(draw.Box(0, top, Width, Height-top), 0, draw.Style{Fill: draw.Solid(draw.Panel)})
	c.caption()
	c.foot()
	return &c.list
}

func (c *Camera) stage(l *draw.List) {
	if micros, ok := c.Player.Played(); ok {
		step := c.stepTo(c.Player.StopInSight())
		step.Draw(l, micros)
		c.references = step.References()
		return
	}
	c.look(c.Player)
	layout, scale := c.model.Fit(c.size)
	c.shown = layout.Glide(c.from, c.glided)
	first := len(l.Ops)
	c.model.Stage(l, c.shown)
	l.Scale(first, scale)
	c.references = c.model.References(c.shown)
}

func (c *Camera) learns() bool { return len(c.story.Stops) > 0 && !c.story.Details }

// Step sets out for the next stop. The picture goes there as the page does, so slowly that each message that matters is seen.
func (c *Camera) Step() {
	c.from = c.shown
	if c.learns() {
		c.Player.SetPlans(func(stop int) player.Plan { return c.stepTo(stop) })
	}
	c.Player.Step()
}

// stepTo returns the motion that leads to a stop.
func (c *Camera) stepTo(stop int) *view.Step {
	modelAt := func(stop int) view.Model {
		p := c.story.player()
		p.SeekStop(stop)
		c.look(p)
		c.model.State() // Build the index now, so that the copies share it.
		return c.model
	}
	if c.stepStop != stop {
		c.step, c.stepStop = view.NewStep(modelAt(stop-1), modelAt(stop), c.size, ""), stop
	}
	return c.step
}

// Glide has the next frames draw the nodes a part of the way from where they stood before the last Step. The step
// of a lesson moves the nodes by itself.
func (c *Camera) Glide(part float32) { c.glided = part }

// look has the stage show what the stop in sight says.
func (c *Camera) look(p *player.Player) {
	stops, n := c.story.Stops, p.StopInSight()
	c.model.Cursor, c.model.At, c.model.Flights = p.Cursor(), p.At(), p.Flights()
	c.model.Focus, c.model.Since, c.model.About = query.Focus{}, nil, nil
	if n > 0 {
		c.model.About = &stops[n-1].Event
	}
	switch {
	case c.story.Focus != nil:
		c.model.Focus = *c.story.Focus
	case max(n, 1) > len(c.story.Shown):
	case n > 0:
		c.model.Focus = c.story.Shown[n-1]
	default:
		c.model.Focus = c.story.Shown[0].Opening()
	}
	if n > 1 {
		c.model.Since = &stops[n-2].Event
	}
	if c.learns() {
		c.model.Settle()
	}
}

// captioned returns the stop whose caption is shown. During a step that is the stop ahead, since the earlier caption
// would contradict the picture.
func (c *Camera) captioned() int {
	if _, inStep := c.Player.Played(); inStep {
		return c.Player.StopInSight()
	}
	return c.Player.StopReached()
}

// caption sets what is said there, at the last stop, or what the last event was where nothing is said.
func (c *Camera) caption() {
	s, event := c.story, c.Player.Cursor().Event()
	top := c.size.Y
	box := draw.Box(frameMargin, top+8, Width-2*frameMargin, footTop-top-10)
	n := c.captioned()
	if 0 < n && n <= len(s.Grounds) && (c.says == "" || s.Stops[n-1].Event == event) {
		box.Max.Y = c.grounds(box, s.Grounds[n-1])
	}
	switch _, inStep := c.Player.Played(); {
	case c.says != "":
		c.say(box, c.says)
	case n > 0 && inStep && s.Stops[n-1].Watch != "": // The caption tells what is true only at the end of the step.
		c.say(box, s.Stops[n-1].Watch)
	case n > 0 && s.Stops[n-1].Instead != "":
		c.missed(box, s.Stops[n-1])
	case n > 0:
		c.say(box, s.Stops[n-1].Caption)
	case len(s.Stops) == 0 && event >= 0:
		c.say(box, view.Sentence(s.Trace, event))
	default:
		c.say(box, s.Opening)
	}
}

// missed strikes out what did not come true and tells what did.
func (c *Camera) missed(box draw.Rect, stop Stop) {
	const size, height = leastText, 22
	text := fitted(stop.Caption, draw.SansMedium, size, box.Max.X-box.Min.X)
	c.list.Text(box.Min.Add(0, 16), text, draw.TextStyle{Font: draw.SansMedium, Size: size, Color: draw.Solid(draw.Muted)})
	end := box.Min.X + assets.Width(int(draw.SansMedium), size, text)
	c.list.Polyline(draw.Style{Stroke: draw.Solid(draw.Muted), Width: 1}, box.Min.Add(0, 11), draw.Point{X: end, Y: box.Min.Y + 11})
	box.Min.Y += height
	c.say(box, stop.Instead)
}

// foot names the story, the place and how much of it is no fact.
func (c *Camera) foot() {
	const size = leastText
	muted := draw.TextStyle{Font: draw.SansMedium, Size: size, Color: draw.Solid(draw.Muted)}
	right := muted
	right.Font, right.Align = draw.MonoMedium, draw.Right
	place := c.story.When(c.Player.At())
	if c.story.Number != "" {
		place = c.story.Number
	} else if len(c.story.Stops) > 0 {
		place = strings.TrimSpace(c.story.counter(c.captioned()) + "   " + place)
	}
	c.list.Text(draw.Point{X: Width - frameMargin, Y: footTop + 14}, place, right)
	room := Width - 2*frameMargin - assets.Width(int(draw.MonoMedium), size, place) - 24
	words := c.story.Title + inferredWords(c.story.Trace)
	c.list.Text(draw.Point{X: frameMargin, Y: footTop + 14}, fitted(words, draw.SansMedium, size, room), muted)
}

// inferredWords says how to tell what no line of the logs states, where there is any.
func inferredWords(t *trace.Trace) string {
	if slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov == trace.Inferred }) {
		return " · from logs; what is inferred is marked"
	}
	if t.Header.Origin.Known {
		return " · from logs"
	}
	return ""
}
