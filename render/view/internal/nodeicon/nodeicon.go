// Package nodeicon draws a master or member without the labels around it. The shape shows the node's role, the colour
// its term, and the outline the state of its process.
package nodeicon

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// These sizes are in CSS pixels.
const (
	// FullRadius is the node radius that the coordinates of the symbols inside a node assume. They are scaled for other
	// radii.
	FullRadius  = 40
	FillInset   = 7 // FillInset is the distance from the node's radius inwards to its filled body.
	RingInset   = 2
	PlateOutset = 4 // PlateOutset is how far the background patch that hides links extends beyond the node.

	strokeLeader                             = 4
	sizeLetter, sizeLetters, sizeLetterPhone = 22, 20, 19
)

// Vote is the state of one voter's answer to a candidate.
type Vote uint8

// These are the states of a Vote.
const (
	Awaited Vote = iota
	Granted      // Granted means that the vote was given, but the candidate has not read it yet.
	Held
	Refused
)

// Figure has everything needed to draw one node's shape.
type Figure struct {
	Name   string
	At     draw.Point
	Radius float32

	Born     bool // Born is true once the node has started, or once the trace has recorded any other state for it.
	Process  trace.Process
	Guessed  bool // Guessed is true if the state of the process was inferred, and no log line states it.
	Ended    bool // Ended is true if the process ended in an orderly shutdown.
	PowerCut bool // PowerCut is true if the process ended because it lost power.

	SlowDisk, ClockOff bool
	Synced             float32 // Synced is the completed fraction of a slow disk sync, or 0 if none is in progress.

	InGroup bool // InGroup is true if the node belongs to a raft group.
	Role    trace.Role
	Term    uint32
	Known   bool // Known is true if Term is known.
	// Timer is the remaining fraction of the election timeout, from 0 to 1. It is negative if the timer is stopped.
	Timer float32
	Votes []Vote // Votes has the state of each voter's vote, if the node is a candidate.
}

// Draw draws the node on a patch of background colour, which hides the links under it.
func (n *Figure) Draw(p *paint.Pen) {
	at, r := n.At, n.Radius
	shape := n.Role
	n.plate(p, r+PlateOutset)
	n.addToLegend(&p.Marks)
	switch {
	case !n.Born:
		p.List.Circle(at, r-RingInset, paint.Link())
		n.Letter(p, draw.Muted, 8)
		return
	case n.Process == trace.Crashed:
		n.crashed(p)
	case shape == trace.Leader:
		n.leader(p)
	case shape == trace.Candidate:
		n.candidate(p)
	default:
		n.follower(p)
	}
	n.machineBadges(p)
}

// fill returns the style of the node's body. It has the colour of the node's term, and is hatched while the node is
// paused.
func (n *Figure) fill() draw.Style {
	s := draw.Style{Fill: draw.Solid(draw.Term(n.Term)), Stroke: draw.Solid(draw.NodeLine), Width: 2}
	if !n.Known {
		s.Fill, s.Stroke = draw.Solid(draw.Raise), draw.Solid(draw.Muted)
	}
	if n.Process == trace.Paused {
		if n.Known {
			s.Fill = draw.Solid(draw.PausedTerm(n.Term))
		}
		s.Hatch = draw.Fade(draw.Muted, 0.55)
	}
	return s
}

func (n *Figure) ink() draw.Token {
	if n.Process == trace.Paused || !n.Known {
		return draw.Text
	}
	return draw.TermInk(n.Term)
}

// reusesColour reports whether the node gets an inner ring to tell its term from an earlier term of the same colour.
// There are six term colours, so terms 6 to 11, 18 to 23 and so on get the ring.
func (n *Figure) reusesColour() bool { return n.Known && n.Term/6%2 == 1 }

func (n *Figure) innerStyle() draw.Style {
	return draw.Style{Stroke: draw.Fade(n.ink(), 0.7), Width: 1.25}
}

func diamond(at draw.Point, r float32) []draw.Point {
	return []draw.Point{at.Add(0, -r), at.Add(r, 0), at.Add(0, r), at.Add(-r, 0)}
}

func (n *Figure) plate(p *paint.Pen, r float32) {
	bg := draw.Style{Fill: draw.Solid(draw.Background)}
	switch {
	case n.Born && n.Role == trace.Leader && n.Process != trace.Crashed:
		p.List.Polygon(bg, paint.Hexagon(n.At, r)...)
	case n.Role == trace.Candidate && n.Process != trace.Crashed:
		p.List.Polygon(bg, diamond(n.At, r+PlateOutset)...)
	default:
		p.List.Circle(n.At, r, bg)
	}
}

func (n *Figure) leader(p *paint.Pen) {
	at, r := n.At, n.Radius
	body := r - FillInset
	n.ring(p, paint.Hexagon(at, r-RingInset))
	p.List.Polygon(n.fill(), paint.Hexagon(at, body)...)
	if n.reusesColour() {
		p.List.Polygon(n.innerStyle(), paint.Hexagon(at, body-5)...)
	}
	p.Crown(at.Add(0, -17*r/FullRadius), 0.9*r/FullRadius, n.ink())
	n.Letter(p, n.ink(), 8)
}

// ring outlines a leader in its term's colour, or in grey while it is paused. It then repeats the stroke in the colour
// draw.NodeLine, which darkens the outline in the light theme and is invisible in the dark theme.
func (n *Figure) ring(p *paint.Pen, points []draw.Point) {
	s := draw.Style{Stroke: draw.Solid(draw.Term(n.Term)), Width: strokeLeader}
	if n.Process == trace.Paused {
		s = n.pausedRing()
	} else if !n.InGroup {
		s.Stroke = draw.Solid(draw.Text)
	}
	for range 2 {
		p.List.Polygon(s, points...)
		s.Stroke = draw.Solid(draw.NodeLine)
	}
}

// pausedRing returns the style of a paused node's outline. It is dashed if the pause was inferred.
func (n *Figure) pausedRing() draw.Style {
	s := draw.Style{Stroke: draw.Solid(draw.Muted), Width: paint.StrokeArc}
	if n.Guessed && n.Process == trace.Paused {
		s.Dash = draw.Dash{On: 5, Off: 3}
	}
	return s
}

// follower draws a follower, a learner or a pre-candidate with its timer.
func (n *Figure) follower(p *paint.Pen) {
	at, r := n.At, n.Radius
	body, rim := r-FillInset, r-RingInset
	muted := n.pausedRing()
	switch {
	case n.Role == trace.PreCandidate:
		// Choose a dash period that divides the circumference, so that the pattern closes evenly.
		period := 2 * math.Pi * rim / paint.Round(2*math.Pi*rim/12)
		p.List.Circle(at, rim, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc,
			Dash: draw.Dash{On: 0.6 * period, Off: 0.4 * period}})
	case n.Process == trace.Paused && n.Timer < 0:
		p.List.Circle(at, rim, muted)
	case !n.InGroup:
		// A node outside a raft group has no election timer, so its body can fill the whole radius.
		body = rim
	case n.Role == trace.Learner:
		body *= 0.75
	default:
		n.timer(p)
	}
	p.List.Circle(at, body, n.fill())
	if n.reusesColour() {
		p.List.Circle(at, body-5, n.innerStyle())
	}
	n.Letter(p, n.ink(), 8)
}

// timer draws what is left of the election timeout as an arc on a track.
func (n *Figure) timer(p *paint.Pen) {
	rim, track := n.Radius-RingInset, draw.Style{Stroke: draw.Solid(draw.Rule), Width: paint.StrokeArc}
	if n.Process == trace.Paused {
		track.Stroke = draw.Fade(draw.Muted, 0.35)
	}
	p.List.Circle(n.At, rim, track)
	if n.Timer > 0 {
		p.List.Arc(n.At, rim, 1-n.Timer, 1, n.pausedRing())
	}
}

func (n *Figure) candidate(p *paint.Pen) {
	at, r := n.At, n.Radius
	body := r + 1
	// Show the candidate's timer, because it decides who campaigns again first after a split vote.
	if n.Timer >= 0 && n.Process != trace.Paused {
		body = r - RingInset - paint.StrokeArc/2
		n.timer(p)
	}
	p.List.Polygon(n.fill(), diamond(at, body)...)
	if n.Process == trace.Paused {
		p.List.Polygon(n.pausedRing(), diamond(at, body+4)...)
	}
	if n.reusesColour() {
		p.List.Polygon(n.innerStyle(), diamond(at, body-6)...)
	}
	n.Letter(p, n.ink(), 8)
	votes := n.Votes
	pitch := min(10, 32/float32(max(1, len(votes)-1))) * r / FullRadius
	x := -pitch * float32(len(votes)-1) / 2
	for _, v := range votes {
		n.pip(p, at.Add(x, -18*r/FullRadius), min(3, 0.38*pitch), v)
		x += pitch
	}
}

func (n *Figure) pip(p *paint.Pen, at draw.Point, r float32, v Vote) {
	ink := draw.Solid(n.ink())
	switch v {
	case Held:
		p.List.Circle(at, r, draw.Style{Fill: ink})
	case Refused:
		p.Cross(at, 2.2, 1.6, n.ink())
	case Granted:
		p.List.Circle(at, r-0.6, draw.Style{Stroke: ink, Width: 1.2})
		p.List.Circle(at, 1.2, draw.Style{Fill: ink})
	default:
		p.List.Circle(at, r-0.6, draw.Style{Stroke: ink, Width: 1.2})
	}
}

func (n *Figure) crashed(p *paint.Pen) {
	at, r := n.At, n.Radius
	s := draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: draw.Dash{On: 5, Off: 4}}
	if n.Role == trace.Leader {
		p.List.Polygon(s, paint.Hexagon(at, r-RingInset)...)
	} else {
		p.List.Circle(at, r-RingInset, s)
	}
	n.Letter(p, draw.Muted, 4)
	if n.PowerCut {
		powerSign(p, n.At.Add(0, 19*r/FullRadius))
	} else if !n.Ended {
		p.Cross(at.Add(0, 18*r/FullRadius), 5.5, 2.6, draw.Alarm)
	}
}

// Letter writes the node's name inside its shape. Below is the distance from the centre to the baseline, for a node of
// FullRadius.
func (n *Figure) Letter(p *paint.Pen, color draw.Token, below float32) {
	text, size := n.Name, float32(sizeLetter)
	switch runes := len([]rune(text)); {
	case runes > 4:
		text, size = shortName(text, 2*n.Radius-4), paint.SizeSmall
	case runes > 2 || n.Radius < 31:
		size = paint.SizePill
	case n.Radius < FullRadius:
		size = sizeLetterPhone
	case runes == 2:
		size = sizeLetters
	}
	p.List.Text(n.At.Add(0, below*n.Radius/FullRadius), text, draw.TextStyle{Font: draw.SansBold, Size: size,
		Align: draw.Center, Color: draw.Solid(color)})
}

// shortName shortens a name to fit a width by removing its middle. It keeps both ends, because node names often differ
// only in the last letter.
func shortName(name string, width float32) string {
	letters := []rune(name)
	for keep := min(len(letters)-1, 12); keep >= 2 && paint.Width(draw.SansBold, paint.SizeSmall, name) > width; keep-- {
		name = string(letters[:keep/2]) + "…" + string(letters[len(letters)-(keep+1)/2:])
	}
	return name
}

// addToLegend adds the symbols that this node is drawn with to marks.
func (n *Figure) addToLegend(marks *legend.Set) {
	switch {
	case !n.Born:
		return
	case n.Process == trace.Crashed:
		marks.Add(legend.Crashed)
		return
	case !n.InGroup && n.Role != trace.Leader:
		marks.Add(legend.Member)
	case n.InGroup || n.Role == trace.Leader:
		ofRole := [...]legend.Mark{
			trace.Follower: legend.Follower, trace.Learner: legend.Learner, trace.PreCandidate: legend.PreCandidate,
			trace.Candidate: legend.Candidate, trace.Leader: legend.Leader,
		}
		marks.Add(ofRole[n.Role])
	}
	if n.Known {
		marks.Add(legend.Term)
	}
	if n.Process == trace.Paused {
		marks.Add(legend.Paused)
	}
	if n.Timer > 0 && (n.Role == trace.Follower || n.Role == trace.Candidate) {
		marks.Add(legend.Timer)
	}
}
