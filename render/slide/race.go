package slide

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view"
)

// Sequence is a race as a sequence diagram, in the size of a Pair.
type Sequence struct {
	Title   string // stands above the diagram, and may be empty
	Diagram view.RaceDiagram
	// Still is the run's picture. It is drawn beside a diagram that has no racers.
	Still
	Words
}

// Frame draws the diagram above its words.
func (s *Sequence) Frame() *draw.List {
	const titleHeight = 40
	l := &draw.List{}
	area := draw.Box(0, 8, ContrastWidth, contrastText-8)
	if s.Title != "" {
		title := fitted(s.Title, draw.SansBold, contrastLabel, ContrastWidth-2*frameMargin)
		l.Text(draw.Point{X: ContrastWidth / 2, Y: 30}, title, style(draw.SansBold, contrastLabel, draw.Text, draw.Center))
		area.Min.Y = titleHeight
	}
	camera := newCamera(s.Story, area.Max)
	picture, area := s.Diagram.Share(area, contrastLabel)
	if !picture.Empty() {
		camera = s.stage(l, picture)
	}
	s.Diagram.Draw(l, area, contrastLabel)
	return s.write(l, camera)
}

// Race is two racers, and what came of their order. A Curve and a Pair tell it in a line of words; a Sequence draws a race.
// The zero value is none.
type Race struct {
	Origin   string
	Racers   []Racer
	Outcomes []string
}

// Racer is one of the two things that race.
type Racer struct {
	Text            string
	After           trace.Time
	Happened, First bool
}

// line tells the racers that have happened, the winner first, and then the outcomes.
func (r Race) line() string {
	var parts []string
	for _, racer := range r.Racers {
		text := racer.Text + " (" + trace.Duration(racer.After) + ")"
		switch {
		case !racer.Happened:
		case racer.First:
			parts = append([]string{text}, parts...)
		default:
			parts = append(parts, text)
		}
	}
	return strings.Join(append(parts, r.Outcomes...), " → ")
}
