package slide

import (
	"strings"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// The size of a Curve and of a Pair, which have more on them than a stop.
const (
	ContrastWidth, ContrastHeight = 1280, 720
	contrastLabel                 = ContrastHeight * view.RoomLabel
	contrastText                  = 600 // where their sentence begins
)

// Still is a story at one place.
type Still struct {
	Story *Story
	At    Place
	Brief *view.Brief // nil for the whole picture
}

// Words are what stands below a Curve or a Pair.
type Words struct{ Sentence, Note, Source string }

// Curve is the share of bad runs at each value of a setting, below a run at one of them.
type Curve struct {
	Still
	Words
	Heading, Label string // of the curve, and of its values
	Bars           []Bar
	Chosen         int  // the value of the run
	Race           Race // of the run
	// CostName says what each value costs, where that is a second curve.
	CostName string
	Costs    []trace.Time
}

// Bar is the runs at one value. RealRuns is 0 where no real cluster was measured.
type Bar struct {
	Value                        string
	Bad, Runs, RealBad, RealRuns int
}

// Pair is a run without a change and one with it.
type Pair struct {
	Sides [2]Side
	Words
}

// Side is a run of a Pair, above the other seeds of its kind and what they cost.
type Side struct {
	Still
	Title, Heading string
	Bad            []bool // of each seed
	Costs          []Cost
	Otherwise      string // goes on from the heading, where its runs are arranged
	Race           Race   // takes the place of the seeds
}

// Cost is a figure, and which part it is of the highest one in the same unit.
type Cost struct {
	Label, Figure string
	Part          float32
}

func style(font draw.Font, size float32, ink draw.Token, align draw.Align) draw.TextStyle {
	return draw.TextStyle{Font: font, Size: size, Color: draw.Solid(ink), Align: align}
}

// stage adds the still's picture to a list, in a box.
func (s Still) stage(l *draw.List, box draw.Rect) *Camera {
	c := newCamera(s.Story, draw.Point{X: box.Dx(), Y: box.Dy()})
	c.seek(s.At)
	first := len(l.Ops)
	c.model.Brief, c.model.LeastLabel = s.Brief, contrastLabel
	c.stage(l)
	l.Shift(first, box.Min)
	return c
}

// write adds the words to a list.
func (w Words) write(l *draw.List, c *Camera) *draw.List {
	const room = ContrastWidth - 2*frameMargin
	c.list = *l
	c.list.Rect(draw.Box(0, contrastText, ContrastWidth, ContrastHeight-contrastText), 0, draw.Style{Fill: draw.Solid(draw.Panel)})
	c.say(draw.Box(frameMargin, contrastText+4, room, 56), w.Sentence)
	c.list.Text(draw.Point{X: frameMargin, Y: contrastText + 81}, fitted(firstSentences(w.Note, room), draw.SansMedium, contrastLabel, room), style(draw.SansMedium, contrastLabel, draw.Muted, draw.Left))
	c.list.Text(draw.Point{X: frameMargin, Y: ContrastHeight - 12}, fitted(w.Source, draw.SansMedium, contrastLabel, room), style(draw.SansMedium, contrastLabel, draw.Muted, draw.Left))
	return &c.list
}

// Frame draws the pair.
func (p *Pair) Frame() *draw.List {
	const half, top, bottom, margin = ContrastWidth / 2, 40, 464, 24
	l := &draw.List{}
	var camera *Camera
	for i, side := range p.Sides {
		left := float32(i * half)
		camera = side.stage(l, draw.Box(left, top, half, bottom-top))
		l.Text(draw.Point{X: left + margin, Y: 30}, fitted(side.Title, draw.SansBold, contrastLabel, half-2*margin), style(draw.SansBold, contrastLabel, draw.Text, draw.Left))
		side.figures(l, draw.Box(left+margin, bottom, half-2*margin, contrastText-bottom))
	}
	l.Rect(draw.Box(half-1, 12, 2, contrastText-24), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
	return p.write(l, camera)
}

// figures tells the race, or else draws a dot for each seed and a cross if it is bad, and a bar for each cost.
func (s Side) figures(l *draw.List, box draw.Rect) {
	const columns, row, labelWidth, figureWidth = 50, 11, 300, 110
	costs := box.Min.Add(0, 100)
	if len(s.Race.Racers) > 0 {
		line := fitted(s.Race.line(), draw.SansMedium, contrastLabel, box.Dx())
		l.Text(box.Min.Add(0, 20), line, style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
		box.Min.Y, s.Bad = box.Min.Y+26, nil
		costs.Y = box.Min.Y + 42
	}
	if s.Otherwise != "" { // it takes a line of the seeds' room
		l.Text(box.Min.Add(0, 41), s.Otherwise, style(draw.SansMedium, contrastLabel, draw.Text, draw.Left))
		s.Bad, costs.Y = nil, box.Min.Y+63
	}
	l.Text(box.Min.Add(0, 20), fitted(s.Heading, draw.SansBold, contrastLabel, box.Dx()), style(draw.SansBold, contrastLabel, draw.Text, draw.Left))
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
		l.Text(at, fitted(cost.Label, draw.SansMedium, contrastLabel, labelWidth-6), style(draw.SansMedium, contrastLabel, draw.Muted, draw.Left))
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
