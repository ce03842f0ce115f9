package view

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// silhouette draws a node without its words, on a plate that hides the links behind it.
func (n *node) silhouette(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	shape := n.role
	if n.strange() {
		n.stranger(p)
		return
	}
	n.plate(p, r+plateOutset)
	n.addToLegend(&p.Marks)
	if n.place.Node == n.scene.model.Selected {
		p.List.Circle(at, r+focusGap, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Text),
			Width: paint.StrokeArc})
	}
	switch {
	case !n.born:
		p.List.Circle(at, r-fillInset, draw.Style{Stroke: draw.Solid(draw.Rule), Width: 2})
		n.letter(p, draw.Muted, 8)
		return
	case n.process == trace.Crashed:
		n.crashed(p)
		return
	case shape == trace.Leader:
		n.leader(p)
	case shape == trace.Candidate:
		n.candidate(p)
	default:
		n.follower(p)
	}
	if n.process == trace.Paused {
		n.badge(p)
	}
}

// fill returns how the node's silhouette is filled: its term, hatched while paused.
func (n *node) fill() draw.Style {
	s := draw.Style{Fill: draw.Solid(draw.Term(n.term)), Stroke: draw.Solid(draw.NodeLine), Width: 2}
	if !n.known {
		s.Fill = draw.Solid(draw.Raise)
	}
	if n.process == trace.Paused {
		if n.known {
			s.Fill = draw.Solid(draw.PausedTerm(n.term))
		}
		s.Hatch = draw.Fade(draw.Muted, 0.55)
	}
	return s
}

func (n *node) ink() draw.Token {
	if n.process == trace.Paused || !n.known {
		return draw.Text
	}
	return draw.TermInk(n.term)
}

// second reports whether the term's colour is used for the second time, which an inner ring shows.
func (n *node) second() bool { return n.known && n.term/6%2 == 1 }

func (n *node) innerStyle() draw.Style {
	return draw.Style{Stroke: draw.Fade(n.ink(), 0.7), Width: 1.25}
}

func diamond(at draw.Point, r float32) []draw.Point {
	return []draw.Point{at.Add(0, -r), at.Add(r, 0), at.Add(0, r), at.Add(-r, 0)}
}

func (n *node) plate(p *paint.Pen, r float32) {
	bg := draw.Style{Fill: draw.Solid(draw.Background)}
	switch {
	case n.leads():
		p.List.Polygon(bg, paint.Hexagon(n.place.At, r)...)
	case n.role == trace.Candidate && n.process != trace.Crashed:
		p.List.Polygon(bg, diamond(n.place.At, r+plateOutset)...)
	default:
		p.List.Circle(n.place.At, r, bg)
	}
}

func (n *node) leader(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	body := r - fillInset
	if n.stale {
		n.torn(p)
	} else {
		n.ring(p, paint.Hexagon(at, r-ringInset))
		p.List.Polygon(n.fill(), paint.Hexagon(at, body)...)
		if n.second() {
			p.List.Polygon(n.innerStyle(), paint.Hexagon(at, body-5)...)
		}
	}
	p.Crown(at.Add(0, -17*r/radius), 0.9*r/radius, n.ink())
	n.letter(p, n.ink(), 8)
	n.termWord(p, 23)
}

// ring outlines a leader in its term's colour, a paused one in grey; the light theme draws every ring in ink.
func (n *node) ring(p *paint.Pen, points []draw.Point) {
	s := draw.Style{Stroke: draw.Solid(draw.Term(n.term)), Width: strokeLeader}
	if n.process == trace.Paused {
		s = n.pausedRing()
	}
	for range 2 {
		if n.stale {
			p.List.Polyline(s, points...)
		} else {
			p.List.Polygon(s, points...)
		}
		s.Stroke = draw.Solid(draw.NodeLine)
	}
}

// torn draws a leader whose term has passed: cut along a zig-zag at 60 % of the right half, its ring open there.
func (n *node) torn(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	const half, slope, teeth = 0.8660254, 0.5773503, 6
	rim := r - ringInset
	x := 0.42 * half * rim
	n.ring(p, []draw.Point{at.Add(x, -rim+slope*x), at.Add(0, -rim), at.Add(-half*rim, -rim/2), at.Add(-half*rim, rim/2),
		at.Add(0, rim), at.Add(x, rim-slope*x)})
	body := r - fillInset
	cut, tooth := 0.6*half*body, body/10
	top := -body + slope*cut
	points := []draw.Point{at.Add(0, -body), at.Add(cut, top)}
	for i := 1; i < 2*teeth; i++ {
		dx := cut - tooth
		if i%2 == 0 {
			dx = cut + tooth
		}
		points = append(points, at.Add(dx, top*(1-float32(i)/teeth)))
	}
	points = append(points, at.Add(cut, -top), at.Add(0, body), at.Add(-half*body, body/2), at.Add(-half*body, -body/2))
	p.List.Polygon(n.fill(), points...)
	if n.second() {
		b, inner := body-5, cut-tooth-4
		p.List.Polyline(n.innerStyle(), at.Add(inner, -b+slope*inner), at.Add(0, -b), at.Add(-half*b, -b/2),
			at.Add(-half*b, b/2), at.Add(0, b), at.Add(inner, b-slope*inner))
	}
}

// pausedRing outlines a paused node, in dashes where no line tells of the pause.
func (n *node) pausedRing() draw.Style {
	s := draw.Style{Stroke: draw.Solid(draw.Muted), Width: paint.StrokeArc}
	if n.guessed && n.process == trace.Paused {
		s.Dash = draw.Dash{On: 5, Off: 3}
	}
	return s
}

// follower draws a follower, a learner or a pre-candidate with its timer.
func (n *node) follower(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	body, rim := r-fillInset, r-ringInset
	muted := n.pausedRing()
	track := draw.Style{Stroke: draw.Solid(draw.Rule), Width: paint.StrokeArc}
	switch {
	case n.role == trace.PreCandidate:
		period := 2 * math.Pi * rim / paint.Round(2*math.Pi*rim/12) // so that the last dash meets the first
		p.List.Circle(at, rim, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc,
			Dash: draw.Dash{On: 0.6 * period, Off: 0.4 * period}})
	case n.process == trace.Paused && n.timer < 0:
		p.List.Circle(at, rim, muted)
	case n.role == trace.Learner:
		body *= 0.75
	default:
		if n.process == trace.Paused {
			track.Stroke = draw.Fade(draw.Muted, 0.35)
		}
		p.List.Circle(at, rim, track)
		if n.timer > 0 {
			p.List.Arc(at, rim, 1-n.timer, 1, muted)
		}
	}
	p.List.Circle(at, body, n.fill())
	if n.second() {
		p.List.Circle(at, body-5, n.innerStyle())
	}
	if n.role == trace.PreCandidate {
		n.letter(p, n.ink(), 8)
		n.termWord(p, 23)
		p.List.Text(at.Add(0, -12*r/radius), "?", draw.TextStyle{Font: draw.SansBold, Size: paint.SizeLabel, Align: draw.Center,
			Color: draw.Solid(n.ink())})
		return
	}
	if !n.known { // the ring of Cassandra has no terms
		n.letter(p, n.ink(), 8)
		return
	}
	n.letter(p, n.ink(), 3)
	n.termWord(p, 18)
	if leader, ok := n.believed(); ok && leader != n.place.Node && n.scene.layout.plan == nil { // there words say it
		n.dart(p, leader)
	}
}

// dart points to the leader a follower believes in.
func (n *node) dart(p *paint.Pen, leader trace.NodeID) {
	to, ok := n.scene.layout.place(leader)
	if !ok {
		return
	}
	d := paint.Direction(n.place.At, to.At)
	reach := n.place.Radius + dartDistance
	if n.place.Node == n.scene.model.Selected {
		reach += 6
	}
	at := n.place.At.Add(d.X*reach, d.Y*reach)
	p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Muted)}, paint.Turned(at, d, []draw.Point{{X: -5, Y: -6}, {X: 7}, {X: -5, Y: 6},
		{X: -2}})...)
}

func (n *node) candidate(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	body := r + 1
	p.List.Polygon(n.fill(), diamond(at, body)...)
	if n.process == trace.Paused {
		p.List.Polygon(n.pausedRing(), diamond(at, body+4)...)
	}
	if n.second() {
		p.List.Polygon(n.innerStyle(), diamond(at, body-6)...)
	}
	n.letter(p, n.ink(), 8)
	n.termWord(p, 23)
	votes := n.votes()
	pitch := min(10, 32/float32(max(1, len(votes)-1))) * r / radius
	x := -pitch * float32(len(votes)-1) / 2
	for _, v := range votes {
		n.pip(p, at.Add(x, -18*r/radius), min(3, 0.38*pitch), v)
		x += pitch
	}
}

func (n *node) pip(p *paint.Pen, at draw.Point, r float32, v vote) {
	ink := draw.Solid(n.ink())
	switch v {
	case voteHeld:
		p.List.Circle(at, r, draw.Style{Fill: ink})
	case voteRefused:
		p.Cross(at, 2.2, 1.6, n.ink())
	case voteGranted:
		p.List.Circle(at, r-0.6, draw.Style{Stroke: ink, Width: 1.2})
		p.List.Circle(at, 1.2, draw.Style{Fill: ink})
	default:
		p.List.Circle(at, r-0.6, draw.Style{Stroke: ink, Width: 1.2})
	}
}

func (n *node) crashed(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	s := draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: draw.Dash{On: 5, Off: 4}}
	if n.role == trace.Leader {
		p.List.Polygon(s, paint.Hexagon(at, r-ringInset)...)
	} else {
		p.List.Circle(at, r-ringInset, s)
	}
	n.letter(p, draw.Muted, 4)
	if !n.ended {
		p.Cross(at.Add(0, 18*r/radius), 5.5, 2.6, draw.Alarm)
	}
}

// badge marks a paused node.
func (n *node) badge(p *paint.Pen) {
	r := n.place.Radius
	at := n.place.At.Add(0.8*r, -0.66*r)
	size := float32(11)
	if n.scene.layout.Phone {
		size = 9.3
	}
	p.List.Circle(at, size+2, draw.Style{Fill: draw.Solid(draw.Background)})
	p.List.Circle(at, size, draw.Style{Fill: draw.Solid(draw.Muted)})
	p.Pause(at, draw.Background)
}

// letter writes the node's id, its baseline the given distance below the centre of a node of full size.
func (n *node) letter(p *paint.Pen, color draw.Token, below float32) {
	text, size := n.id, float32(sizeLetter)
	switch runes := len([]rune(text)); {
	case runes > 4:
		text, size = paint.Clip(text, 5), paint.SizeLabel
	case runes > 2 || n.scene.layout.plan != nil && n.place.Radius < 31:
		size = paint.SizePill
	case n.place.Radius < radius:
		size = sizeLetterPhone
	case runes == 2:
		size = sizeLetters
	}
	if n.small() && n.process != trace.Crashed {
		below = 12
	}
	p.List.Text(n.place.At.Add(0, below*n.place.Radius/radius), text, draw.TextStyle{Font: draw.SansBold, Size: size,
		Align: draw.Center, Color: draw.Solid(color)})
}

// number tags the node's term, or its ballot.
func (n *node) number() paint.Word {
	if n.ballot {
		return paint.NumberTag(n.term, 0)
	}
	return paint.TermTag(n.term)
}

// small reports whether a node of the Learn picture has no room for its term, which then stands in its status.
func (n *node) small() bool { return n.scene.layout.plan != nil && n.place.Radius < 25 }

func (n *node) termWord(p *paint.Pen, below float32) {
	if !n.known || n.small() {
		return
	}
	size := float32(paint.SizeLabel)
	if n.place.Radius < radius {
		size = paint.SizeSmall
	}
	text := n.number().Text
	x, y := float32(0), below*n.place.Radius/radius
	if n.scene.layout.plan != nil { // clear of the name
		y = max(y, below*0.7+1)
	}
	if n.stale && len(text) > 2 {
		x = -4 // clear of the teeth
	}
	p.List.Text(n.place.At.Add(x, y), text,
		draw.TextStyle{Font: draw.MonoSemi, Size: size, Align: draw.Center, Color: draw.Solid(n.ink())})
}

// addToLegend adds the marks of the node's silhouette.
func (n *node) addToLegend(marks *legend.Set) {
	switch {
	case !n.born:
		return
	case n.process == trace.Crashed:
		marks.Add(legend.Crashed)
		return
	case n.stale:
		marks.Add(legend.StaleLeader)
	case n.group == nil && !n.ballot:
		marks.Add(legend.Member)
	case n.group != nil:
		marks.Add([...]legend.Mark{trace.Follower: legend.Follower, trace.Learner: legend.Learner, trace.PreCandidate: legend.PreCandidate,
			trace.Candidate: legend.Candidate, trace.Leader: legend.Leader}[n.role])
	}
	if n.ballot {
		marks.Add(legend.Ballot)
	} else if n.known {
		marks.Add(legend.Term)
	}
	if n.process == trace.Paused {
		marks.Add(legend.Paused)
	}
	if n.timer > 0 && n.role == trace.Follower {
		marks.Add(legend.Timer)
	}
}
