package slide

import (
	"strings"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// ContrastWidth and ContrastHeight are the size of the slides that compare runs. These are larger than a stop's slide
// because they show more.
const (
	ContrastWidth, ContrastHeight = 1280, 720
	contrastLabel                 = ContrastHeight * view.RoomLabel
	contrastText                  = 600 // contrastText is the y coordinate at which the text below the pictures begins.
)

// Still selects one instant of a run, to be drawn as a picture on a slide.
type Still struct {
	Story *Story
	At    Place
	// Brief selects the simplified picture for comparing runs. Nil selects the full picture.
	Brief *view.Brief
}

// Words is the text at the bottom of a Curve, a Pair or a Sequence.
type Words struct{ Sentence, Note, Source string }

// Curve is a slide that plots the share of bad runs at each value of a setting, together with the picture of a run at
// one value.
type Curve struct {
	Still
	Words
	Heading, Label string // Heading is the title of the plot, and Label names the setting.
	Bars           []Bar
	Chosen         int  // Chosen is the index in Bars of the value that the pictured run uses.
	Race           Race // Race describes the two competing events in the pictured run, and which came first.
	// CostName is the title of a second plot, which shows Costs. If it is empty, there is no second plot.
	CostName string
	Costs    []trace.Time
}

// Bar counts the runs at one value of a Curve's setting. RealRuns is 0 if no real cluster was measured at that value.
type Bar struct {
	Value                        string
	Bad, Runs, RealBad, RealRuns int
}

// Pair is a slide that shows two runs side by side: one without and one with a change to the cluster, such as another
// setting.
type Pair struct {
	Sides [2]Side
	Words
}

// Side is one half of a Pair, the slide that compares two variants of a scene. It shows one run of its variant. Below
// that it shows which seeds go wrong, and what the variant costs.
type Side struct {
	Still
	Title, Heading string
	Bad            []bool // Bad says for each seed whether its run went wrong.
	Costs          []Cost
	// Otherwise is a second line for the heading, for runs whose conditions were set up on purpose. If it is not empty,
	// it replaces the row of marks that shows which seeds go wrong.
	Otherwise string
	// If Race has any competing events, a line about them replaces the row of marks that shows which seeds go wrong.
	Race Race
}

// Cost is one labelled measurement of a Side. Part is its bar's length, as a fraction of the largest measurement in the
// same unit.
type Cost struct {
	Label, Figure string
	Part          float32
}

func style(font draw.Font, size float32, ink draw.Token, align draw.Align) draw.TextStyle {
	return draw.TextStyle{Font: font, Size: size, Color: draw.Solid(ink), Align: align}
}

// writeLabel draws left-aligned text in the label size of these slides, shortened to a width.
func writeLabel(l *draw.List, at draw.Point, text string, width float32, font draw.Font, ink draw.Token) {
	l.Text(at, fitted(text, font, contrastLabel, width), style(font, contrastLabel, ink, draw.Left))
}

// stage draws the still's picture into box, and returns the camera that drew it.
func (s Still) stage(l *draw.List, box draw.Rect) *Camera {
	c := newCamera(s.Story, draw.Point{X: box.Dx(), Y: box.Dy()})
	c.seek(s.At)
	first := len(l.Ops)
	c.model.Brief, c.model.LeastLabel = s.Brief, contrastLabel
	c.stage(l)
	l.Shift(first, box.Min)
	return c
}

// write draws the text panel at the bottom of the slide, and returns the finished display list.
func (w Words) write(l *draw.List, c *Camera) *draw.List {
	const room = ContrastWidth - 2*frameMargin
	c.list = *l
	panel := draw.Box(0, contrastText, ContrastWidth, ContrastHeight-contrastText)
	c.list.Rect(panel, 0, draw.Style{Fill: draw.Solid(draw.Panel)})
	c.say(draw.Box(frameMargin, contrastText+4, room, 56), w.Sentence)
	note := firstSentences(w.Note, room)
	writeLabel(&c.list, draw.Point{X: frameMargin, Y: contrastText + 81}, note, room, draw.SansMedium, draw.Muted)
	writeLabel(&c.list, draw.Point{X: frameMargin, Y: ContrastHeight - 12}, w.Source, room, draw.SansMedium, draw.Muted)
	return &c.list
}

// Frame draws the pair.
func (p *Pair) Frame() *draw.List {
	const half = ContrastWidth / 2
	l := &draw.List{}
	var camera *Camera
	for i, side := range p.Sides {
		camera = side.draw(l, draw.Box(float32(i*half), 0, half, contrastText))
	}
	l.Rect(draw.Box(half-1, 12, 2, contrastText-24), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
	return p.write(l, camera)
}

// draw draws the side into box, and returns the camera that drew its picture.
func (s Side) draw(l *draw.List, box draw.Rect) *Camera {
	const titleHeight, figuresHeight, margin = 40, 136, 24
	camera := s.stage(l, draw.Rect{Min: box.Min.Add(0, titleHeight), Max: box.Max.Add(0, -figuresHeight)})
	writeLabel(l, box.Min.Add(margin, 30), s.Title, box.Dx()-2*margin, draw.SansBold, draw.Text)
	s.figures(l, draw.Box(box.Min.X+margin, box.Max.Y-figuresHeight, box.Dx()-2*margin, figuresHeight))
	return camera
}

// figures draws the lower part of a side: its heading, a dot for each good seed and a cross for each bad one, and a bar
// for each cost. If the side has a race, a line that describes the race replaces the seeds.
func (s Side) figures(l *draw.List, box draw.Rect) {
	const columns, row, labelWidth, figureWidth = 50, 11, 300, 110
	costs := box.Min.Add(0, 100)
	if len(s.Race.Racers) > 0 {
		writeLabel(l, box.Min.Add(0, 20), s.Race.line(), box.Dx(), draw.SansMedium, draw.Text)
		box.Min.Y, s.Bad = box.Min.Y+26, nil
		costs.Y = box.Min.Y + 42
	}
	// The second line of the heading replaces the row of marks for good and bad seeds.
	if s.Otherwise != "" {
		l.Text(box.Min.Add(0, 41), s.Otherwise, style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
		s.Bad, costs.Y = nil, box.Min.Y+63
	}
	writeLabel(l, box.Min.Add(0, 20), s.Heading, box.Dx(), draw.SansBold, draw.Text)
	for i, bad := range s.Bad {
		at := box.Min.Add((float32(i%columns)+0.5)*box.Dx()/columns, 36+float32(i/columns)*row)
		if !bad {
			l.Circle(at, 3, draw.Style{Fill: draw.Solid(draw.Hair)})
			continue
		}
		cross := draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 2}
		l.Polyline(cross, at.Add(-4, -4), at.Add(4, 4))
		l.Polyline(cross, at.Add(-4, 4), at.Add(4, -4))
	}
	for i, cost := range s.Costs {
		at, width := costs.Add(0, float32(i)*24), max(2, cost.Part*(box.Dx()-labelWidth-figureWidth))
		writeLabel(l, at, cost.Label, labelWidth-6, draw.SansMedium, draw.Muted)
		l.Rect(draw.Box(at.X+labelWidth, at.Y-11, width, 12), 2, draw.Style{Fill: draw.Solid(draw.Muted)})
		l.Text(at.Add(labelWidth+width+8, 0), cost.Figure, style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
	}
}

// firstSentences returns as many sentences of a note as fit a width, and at least one.
func firstSentences(note string, width float32) string {
	for strings.Contains(note, ". ") && assets.Width(int(draw.SansMedium), contrastLabel, note) > width {
		note = note[:strings.LastIndex(note, ". ")+1]
	}
	return note
}
