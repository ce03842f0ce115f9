package logged

import (
	"slices"

	"tabletop/internal/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// This file paints what lies between the nodes: messages, failed links, and who has marked whom as down.

// curve is a cubic Bézier curve.
type curve [4]draw.Point

func (c curve) at(t float32) draw.Point {
	a, b, d := paint.Between(c[0], c[1], t), paint.Between(c[1], c[2], t), paint.Between(c[2], c[3], t)
	return paint.Between(paint.Between(a, b, t), paint.Between(b, d, t), t)
}

func (c curve) points(from, to float32) (all []draw.Point) {
	const steps = 16
	for i := 0; i <= steps && from < to; i++ {
		all = append(all, c.at(from+(to-from)*float32(i)/steps))
	}
	return all
}

func (c curve) toward(t float32) draw.Point { return paint.Direction(c.at(t-0.02), c.at(t)) }

// edge returns where a ray from inside a box leaves it.
func edge(box draw.Rect, from, toward draw.Point) draw.Point {
	reach := func(at, direction, low, high float32) float32 {
		if direction > 0 {
			return (high - at) / direction
		}
		return (at - low) / max(-direction, 1e-6)
	}
	length := min(reach(from.X, toward.X, box.Min.X, box.Max.X), reach(from.Y, toward.Y, box.Min.Y, box.Max.Y))
	return from.Add(toward.X*length, toward.Y*length)
}

// way returns the path between two nodes, of which 0 is the client. Aside moves it to the right of its direction, so
// that the two directions run side by side. It returns false if either end is not drawn.
func (p *Picture) way(from, to chronicle.NodeRef, aside float32) (curve, bool) {
	a, b := p.end(from), p.end(to)
	if a.Empty() || b.Empty() || from == to {
		return curve{}, false
	}
	start, finish := paint.Centre(a), paint.Centre(b)
	if !p.Layout.inColumns {
		d := paint.Direction(start, finish)
		start, finish = start.Add(-d.Y*aside, d.X*aside), finish.Add(-d.Y*aside, d.X*aside)
		start, finish = edge(a.Grow(3), start, d), edge(b.Grow(3), finish, draw.Point{X: -d.X, Y: -d.Y})
		return curve{start, paint.Between(start, finish, 1.0/3), paint.Between(start, finish, 2.0/3), finish}, true
	}
	if a.Min.X != b.Min.X {
		start.X, finish.X = a.Max.X+3, b.Min.X-3
		if a.Min.X > b.Min.X {
			start.X, finish.X = a.Min.X-3, b.Max.X+3
		}
		middle := (start.X + finish.X) / 2
		return curve{start, {X: middle, Y: start.Y}, {X: middle, Y: finish.Y}, finish}, true
	}
	// Two nodes of one column talk in an arc beside it, which must clear the cards between them.
	bulge := min(50+0.45*paint.Abs(finish.Y-start.Y), 0.2*p.Layout.Chart.Dx())
	if finish.Y < start.Y {
		aside = -aside
	}
	start.Y, finish.Y = start.Y+aside, finish.Y-aside
	start.X, finish.X = a.Min.X-3, b.Min.X-3
	turn := start.X - bulge
	if !p.Node(from).TabletServer {
		start.X, finish.X = a.Max.X+3, b.Max.X+3
		turn = max(start.X, finish.X) + bulge
		for _, n := range p.Members() {
			if y := paint.Centre(p.card(n)).Y; min(start.Y, finish.Y) < y && y < max(start.Y, finish.Y) {
				turn = max(turn, start.X+(p.card(n).Max.X-start.X)*1.4+bulge/2)
			}
		}
	}
	return curve{start, {X: turn, Y: start.Y}, {X: turn, Y: finish.Y}, finish}, true
}

func (p *Picture) end(n chronicle.NodeRef) draw.Rect {
	if n == 0 {
		return p.Layout.client
	}
	return p.card(n)
}

// paintLinks draws the network. Idle links are drawn only around a circle, where they show the nodes to be one cluster.
func (p *Picture) paintLinks() {
	spots := p.Layout.Spots
	for i := 0; i < len(spots) && !p.Layout.inColumns; i++ {
		a, b := spots[i].Node, spots[(i+1)%len(spots)].Node
		bothTakePart := p.State(a).Condition.TakesPart() && p.State(b).Condition.TakesPart()
		if way, ok := p.way(a, b, 0); ok && bothTakePart && !p.Separates(a, b) {
			p.Pen.Line(part.Link, part.Quiet, way[0], way[3])
		}
	}
	for _, side := range p.Sides() {
		p.paintSide(side)
	}
	for _, cut := range p.Present(p.Cuts) {
		if way, ok := p.way(cut.A, cut.B, 0); ok {
			p.Pen.Line(part.Broken, part.Alarm, way.points(0, 1)...)
			p.Pen.Wall(paint.Turned(way.at(0.5), way.toward(0.5), []draw.Point{{Y: -16}, {Y: 16}})...)
			p.Pen.Take(paint.Around(way.at(0.5), 24, 24))
		}
	}
}

// paintSide draws one wall around the nodes that are cut off together. If that would enclose another node, each gets a
// wall of its own. Either way a link shows that they still reach each other.
func (p *Picture) paintSide(side []chronicle.NodeRef) {
	var boxes []draw.Rect
	var all draw.Rect
	for i, n := range side {
		if card := p.card(n); !card.Empty() {
			boxes, all = append(boxes, card.Grow(4)), paint.Union(all, card.Grow(4))
		}
		if way, ok := p.way(side[max(0, i-1)], n, 0); ok {
			p.Pen.Line(part.Link, part.Quiet, way.points(0, 1)...)
		}
	}
	isEnclosed := func(s Spot) bool { return !slices.Contains(side, s.Node) && !p.card(s.Node).Intersect(all).Empty() }
	if len(boxes) > 1 && !slices.ContainsFunc(p.Layout.Spots, isEnclosed) {
		boxes = []draw.Rect{all}
	}
	for _, box := range boxes {
		p.Pen.Wall(box.Min, draw.Point{X: box.Max.X, Y: box.Min.Y}, box.Max, draw.Point{X: box.Min.X, Y: box.Max.Y}, box.Min)
	}
}

// trip is a message on its way.
type trip struct {
	curve
	words string
	tone  part.Tone
	// reach is the part of the way that the lines show it going. The rest is dotted, unless it has failed.
	reach, done float32
	failed      bool
}

const (
	failsAt   = 0.72
	sentUntil = 0.8
)

func (p *Picture) paintMessages() {
	trips := p.suspicions()
	for _, shown := range p.Frame.Events {
		if e := &p.Events[shown.Index]; e.IsMessage() {
			trips = append(trips, p.tripsOf(e, shown.Done)...)
		}
	}
	for _, t := range trips {
		p.paintPath(t)
	}
	// What moves is labelled first, so that its label keeps to its place on the path.
	for _, t := range trips {
		if t.done < 1 {
			p.paintLabel(t)
		}
	}
	for _, t := range slices.Backward(trips) {
		if t.done == 1 {
			p.paintLabel(t)
		}
	}
}

// suspicions returns an arrow from each running node of a ring to each peer that it has marked as down.
func (p *Picture) suspicions() (all []trip) {
	for _, l := range p.Present(p.Suspicions) {
		if way, ok := p.way(l.A, l.B, 9); ok && lifeOf(p.State(l.A).Condition) == part.Runs {
			t := trip{curve: way, words: "marked as down", tone: part.Plain, reach: 1, done: 1}
			isNew := func(e *chronicle.Event) bool { return e.Kind == chronicle.MarkedDown && e.From == l.A && e.To == l.B }
			if e, shown := p.shown(isNew); e != nil {
				t.done = shown.Done
			}
			all = append(all, t)
		}
	}
	return all
}

var labels = map[chronicle.EventKind]string{
	chronicle.Campaign:     "vote for me",
	chronicle.VoteRequest:  "vote for me",
	chronicle.Vote:         "vote",
	chronicle.Refusal:      "refuses: old term",
	chronicle.HigherTerm:   "higher term",
	chronicle.Report:       "full report",
	chronicle.Registration: "registers",
	chronicle.Copy:         "copy",
	chronicle.Hints:        "hints",
}

func (p *Picture) tripsOf(e *chronicle.Event, done float32) (all []trip) {
	t := trip{words: labels[e.Kind], tone: part.Accent, reach: 1, done: done}
	targets := []chronicle.NodeRef{e.To}
	switch e.Kind {
	case chronicle.FailedCall:
		t.words, t.failed = e.Words, true
	case chronicle.NoAnswer:
		t.words, t.failed = e.Result, true
	case chronicle.Answer:
		t.words = e.Result
	case chronicle.WrongAnswer:
		if t.words, t.tone = e.Result, part.Alarm; e.Inferred {
			t.words += " (sender inferred)"
		}
	case chronicle.Campaign:
		targets, t.reach = p.Members(), sentUntil
	case chronicle.VoteRequest:
		t.words += chronicle.TermSuffix(" in term ", e.Term)
	case chronicle.HigherTerm:
		t.words, t.tone = t.words+chronicle.TermSuffix(" ", e.Term), part.Alarm
	case chronicle.Refusal:
		t.reach = sentUntil
	case chronicle.Report:
		t.words, t.tone, t.reach = p.Node(e.From).Name+": "+t.words, part.Soft, sentUntil
	case chronicle.Registration:
		t.words, t.tone = p.Node(e.From).Name+" "+t.words, part.Soft
	}
	for _, to := range targets {
		one, ok := t, false
		if one.curve, ok = p.way(e.From, to, 9); !ok {
			continue
		}
		if one.failed = one.failed || e.Kind == chronicle.Campaign && p.Separates(e.From, to); one.failed {
			one.tone, one.reach = part.Alarm, failsAt
		}
		all = append(all, one)
	}
	return all
}

func (p *Picture) paintPath(t trip) {
	const nearEnd = 0.05
	gone := t.reach * t.done
	neck := 1 - nearEnd*min(2, 0.8*part.HeadLength/paint.Distance(t.at(1-nearEnd), t.at(1)))
	p.Pen.Line(part.Path, t.tone, t.points(0, min(gone, neck))...)
	if t.failed {
		p.Pen.Line(part.Ahead, t.tone, t.points(gone, t.reach)...)
		if t.done == 1 {
			p.Pen.Barrier(t.at(t.reach), t.toward(t.reach))
			p.Pen.Take(paint.Around(t.at(t.reach), 8, 8))
		}
		return
	}
	p.Pen.Line(part.Ahead, t.tone, t.points(gone, neck)...)
	p.Pen.Head(t.curve[3], t.toward(1), t.tone)
}

// paintLabel draws the label of a travelling message at its tip. One that has arrived is labelled where there is room.
func (p *Picture) paintLabel(t trip) {
	const widest = 170
	label := part.Message{Lines: part.Words(t.words, widest), Tone: t.tone, Travels: t.done < 1}
	size := label.Size()
	if label.Travels {
		box := paint.Around(t.at(t.reach*t.done), size.X, size.Y)
		p.Pen.Message(box, label)
		p.Pen.Take(box)
		return
	}
	for _, share := range []float32{0.5, 0.4, 0.6, 0.3, 0.7, 0.2} {
		if box := paint.Around(t.at(t.reach*share), size.X, size.Y); p.Pen.Free(box) {
			p.refer(p.Pen.Message(box, label), t.words)
			p.Pen.Take(box)
			return
		}
	}
}
