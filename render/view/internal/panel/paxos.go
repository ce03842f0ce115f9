package panel

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// ValueColors returns the fill and the ink of a value. A value that is called by a colour has that colour, so no ballot has one.
func ValueColors(value string) (fill, ink draw.Token) {
	if value == "" || value == vocab.NoChange {
		return draw.Rule, draw.Text
	}
	if value == "red" {
		return draw.Alarm, draw.White
	}
	term := slices.Index([]string{"", "orange", "green", "purple", "yellow", "blue"}, value)
	if term < 0 {
		digit := strings.LastIndexAny(value, "0123456789") // which tells apart v1=1 and v1=2, or the proposals of node1 and node4
		if term = int(value[len(value)-1]) % 4; digit >= 0 {
			term = int(value[digit]) % 4
		}
	}
	return draw.Term(uint32(term)), draw.TermInk(uint32(term))
}

// longestValue has room for "node4's proposal", which is all that some logs tell of a value.
const longestValue = 16

// ValueWidth returns how wide a value's chip is.
func ValueWidth(value string) float32 {
	return paint.Ceil(paint.Measure(paint.Strong(0), paint.Clip(value, longestValue)) + 16)
}

// DrawValue draws a value.
func DrawValue(p *paint.Pen, box draw.Rect, value string) {
	fill, ink := ValueColors(value)
	p.List.Rect(box, 5, draw.Style{Fill: draw.Solid(fill), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	p.Write(paint.Inset(box, 2), paint.Centred(paint.Strong(ink)), paint.Clip(value, longestValue), strings.TrimSuffix(value, " proposal"))
}

// ViewedRing returns the ring as the subject sees it.
func (p *Panels) ViewedRing() query.Ring {
	if p.ring.Nodes == nil {
		p.ring = p.Ring(append(slices.Clip(p.Nodes), 0)[0], p.Tablet, p.Now)
	}
	return p.ring
}

// DrawRing draws what lies behind the nodes: the ring, the key, and the quorums.
func (p *Panels) DrawRing() {
	r, n := p.ViewedRing(), float32(len(p.Plan.Members))
	var line []draw.Point
	for i := range 72 {
		line = append(line, p.Plan.OnRing(float32(i)*n/72))
	}
	p.Pen.List.Polygon(draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeLink}, line...)
	for _, s := range p.Plan.Spots {
		if s.Tie != (draw.Point{}) {
			p.Pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: paint.StrokeLink}, s.At, s.Tie)
		}
	}
	for i, q := range r.Quorums {
		var points []draw.Point
		for _, s := range p.Plan.Spots {
			if slices.Contains(q.Nodes, s.Node) {
				points = append(points, s.At)
			}
		}
		if points != nil {
			outline := paint.Outline(points, p.Plan.Spots[0].Radius+6+5*float32(i))
			p.Pen.Marks.Add(legend.Quorum)
			p.Pen.List.Polygon(quorumStyle(q), outline...)
			for k, from := range outline { // labels keep off it
				p.Pen.Lines = append(p.Pen.Lines, paint.Segment{From: from, To: outline[(k+1)%len(outline)]})
			}
		}
	}
}

// quorumStyle has the colour of the value that the quorum accepted, and is dashed until it is reached.
func quorumStyle(q query.Quorum) draw.Style {
	color, _ := ValueColors(q.Value)
	if color == draw.Rule || !slices.Equal(q.Nodes, q.Accepted) {
		color = draw.Muted
	}
	style := draw.Style{Fill: draw.Fade(color, 0.14), Stroke: draw.Solid(color), Width: 2.5}
	if !q.Reached() {
		style.Dash = draw.Dash{On: 6, Off: 4}
	}
	return style
}

// Standing says what a node is in the subject's ring, "" for an ordinary replica.
func (p *Panels) Standing(r query.Ring, id trace.NodeID) (words string, alarm bool) {
	n, viewer := r.Nodes[slices.IndexFunc(r.Nodes, func(n query.RingNode) bool { return n.Node == id })], p.name(r.Viewer)
	switch {
	case n.Opinion == query.Unaware || r.Natural != nil && n.Seen == "" && n.Opinion != query.PresumedDown:
		return "unknown to " + viewer, true
	case n.Seen == vocab.StatusLeft:
		return "has left the ring", false
	case n.Opinion == query.PresumedDown:
		return viewer + " counts it as down", true
	case p.Diagram == query.BeliefsDiagram && r.Natural == nil && n.Opinion == query.PresumedAlive && id != r.Viewer:
		return viewer + " counts it as up", false
	case slices.Contains(r.Pending, id):
		return "a pending replica", false
	case r.Natural != nil && !slices.Contains(r.Natural, id):
		return "not a replica", false
	}
	return "", false
}

func (p *Panels) drawAcceptors() {
	r := p.ViewedRing()
	for _, n := range r.Nodes {
		s := p.Plan.Spot(n.Node)
		if _, started := p.Process(n.Node); s == nil || !started && !p.Logged() {
			continue
		}
		holds := max(n.Promised.Source, n.Accepted.Source, n.Committed.Source) != trace.NoEvent
		below := s.Panel
		if holds || r.Natural == nil || slices.Contains(r.Natural, n.Node) || slices.Contains(r.Pending, n.Node) {
			below.Min.Y = p.drawAcceptor(*s, n) + 4
		}
		if race, ok := p.EchoRace(n.Node); ok && n.Node == r.Viewer {
			p.drawRace(race, below)
		}
	}
	p.drawVerdict(r)
	p.drawKey(r)
}

// drawKey marks between which two nodes the key's token lies, and points to where its replicas follow.
func (p *Panels) drawKey(r query.Ring) {
	if !r.Tokens || r.Natural == nil {
		return
	}
	place := float32(max(0, slices.IndexFunc(r.Nodes, func(n query.RingNode) bool { return n.Token >= r.Token }))) - 0.5
	at, words := p.Plan.OnRing(place), "key "+paint.Clip(r.Key, 8)
	wide := paint.Measure(paint.Strong(0), words) + 14
	box := draw.Box(paint.Round(at.X-wide/2), paint.Round(at.Y-chipHigh/2), wide, chipHigh)
	if !p.Pen.Free(box) && len(r.Quorums) == 0 { // until messages need the inside of the ring
		inward := paint.Direction(at, p.Plan.Middle)
		box = draw.Box(paint.Round(box.Min.X+14*inward.X), paint.Round(box.Min.Y+14*inward.Y), wide, chipHigh)
	}
	if !p.Pen.Free(box) {
		return
	}
	p.Pen.List.Rect(box, 5, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Text), Width: paint.StrokeChip})
	p.Pen.Write(box, paint.Centred(paint.Strong(draw.Text)), words)
	p.Pen.Take(box)
	for ahead := place; ahead < place+0.4; ahead += 0.02 {
		if tip := p.Plan.OnRing(ahead); p.Pen.Free(draw.Box(tip.X-12, tip.Y-12, 24, 24)) {
			head := []draw.Point{{X: 3}, {X: -7, Y: -5}, {X: -7, Y: 5}}
			p.Pen.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, paint.Turned(tip, paint.Direction(p.Plan.OnRing(ahead-0.04), tip), head)...)
			return
		}
	}
}

// AcceptorHigh is the height of a replica's state.
const AcceptorHigh = 3*chipHigh + 6

// DrewAcceptor reports whether a node's state was drawn.
func (p *Panels) DrewAcceptor(n trace.NodeID) bool {
	_, drawn := p.slots[Slot{Node: n, Kind: RowSlot}]
	return drawn
}

// drawAcceptor draws what a replica has on disk for the key, and returns where that ends.
func (p *Panels) drawAcceptor(s plan.Spot, n query.RingNode) float32 {
	const row, label = chipHigh, 70
	box := draw.Box(s.Panel.Min.X, s.Panel.Min.Y, min(s.Panel.Dx(), 210), AcceptorHigh)
	if s.Align == draw.Right {
		box = draw.Box(s.Panel.Max.X-box.Dx(), box.Min.Y, box.Dx(), box.Dy())
	}
	p.Pen.List.Rect(box, 8, draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Rule), Width: 1})
	p.Pen.Take(box)
	for i, cell := range []query.PaxosCell{n.Promised, n.Accepted, n.Committed} {
		line := draw.Box(box.Min.X+8, box.Min.Y+3+float32(i)*row, box.Dx()-10, row)
		p.Pen.Write(line, paint.Small(draw.Muted), [...]string{"promised", "accepted", "its row"}[i])
		if line.Min.X += label - 8; i > 0 {
			p.slots[Slot{Node: s.Node, Kind: AcceptedSlot + SlotKind(i-1)}] = line.Min.Add(22, row/2)
		}
		if cell.Source == trace.NoEvent {
			p.Pen.Write(line, paint.Small(draw.Muted), "–")
			continue
		}
		style := paint.Strong(draw.Text)
		if cell.Value != "" {
			chip := draw.Box(line.Min.X, line.Min.Y+1, min(line.Dx(), ValueWidth(cell.Value)), row-2)
			DrawValue(p.Pen, chip, cell.Value)
			line.Min.X, style = chip.Max.X+4, paint.Small(draw.Muted)
		}
		if number := strconv.Itoa(int(cell.Ballot)); cell.Ballot != 0 && i < 2 {
			p.Pen.Write(line, style, "ballot "+number, "b"+number, "")
		}
	}
	return box.Max.Y
}

// drawVerdict writes inside the ring whose ring it is, and what the two quorums come to.
func (p *Panels) drawVerdict(r query.Ring) {
	var lines []chip
	if r.Tokens && r.Natural != nil {
		var names []string
		for _, n := range r.Natural {
			names = append(names, p.name(n))
		}
		lines = append(lines, chip{text: "For " + p.name(r.Viewer) + ", key " + r.Key + " is on", ink: draw.Muted}, chip{text: strings.Join(names, ", "), ink: draw.Text})
	}
	if len(r.Quorums) == 2 {
		switch shared := r.Quorums[0].Shares(r.Quorums[1]); {
		case len(shared) == 1:
			lines = []chip{{text: p.name(shared[0]) + " is in", ink: draw.Text}, {text: "both quorums", ink: draw.Text}}
		case len(shared) == 0 && r.Quorums[0].Reached() && r.Quorums[1].Reached():
			lines = []chip{{text: "The two quorums", ink: draw.AlarmGlyph}, {text: "share no node", ink: draw.AlarmGlyph}}
		}
	}
	boxes := make([]draw.Rect, len(lines))
	for _, up := range []float32{1, 2, 3} { // on a small ring nodes or the race can be in the way
		for i, l := range lines {
			span := min(paint.Measure(paint.Strong(0), l.text)+8, 1.7*p.Plan.Radii.X)
			boxes[i] = draw.Box(p.Plan.Middle.X-span/2, p.Plan.Middle.Y+(float32(i)-up)*paint.LineHeight, span, paint.LineHeight)
		}
		if slices.ContainsFunc(boxes, func(box draw.Rect) bool { return !p.Pen.Free(paint.Inset(box, 1)) }) {
			continue
		}
		for i, l := range lines {
			p.Pen.List.Rect(boxes[i], 4, draw.Style{Fill: draw.Solid(draw.Background)})
			p.write(boxes[i], paint.Centred(paint.Strong(l.ink)), l.text)
		}
		return
	}
}

// drawRace draws the two threads of a coordinator as tracks. They are not to scale: the gap would be too small to see.
func (p *Panels) drawRace(race query.EchoRace, area draw.Rect) {
	const track, high = 30, 82
	if area.Dy() < high {
		area = draw.Box(p.Plan.Middle.X-110, p.Plan.Middle.Y-high/2, 220, high)
	}
	box := draw.Box(area.Min.X, area.Min.Y, area.Dx(), high)
	p.Pen.List.Rect(box, 8, draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Text), Width: paint.StrokeChip})
	p.Pen.Take(box)
	t, left, wide := p.Trace(), box.Min.X+10, box.Dx()-20
	late := race.Chosen != trace.NoEvent && (race.Alive == trace.NoEvent || race.Alive > race.Chosen)
	first, second := left+wide*0.62, left+wide*0.92
	ends := [2]float32{second, first}
	if late {
		ends = [2]float32{first, second}
	}
	if late && p.Event() >= race.Chosen {
		p.Pen.List.Rect(draw.Box(first, box.Min.Y+8, second-first, 2*track-4), 0, draw.Style{Fill: draw.Fade(draw.Alarm, 0.18)})
	}
	for i, done := range []trace.EventID{race.Chosen, race.Alive} {
		y := box.Min.Y + 4 + float32(i)*track
		p.Pen.Write(draw.Box(left, y, wide, 16), paint.Small(draw.Text), [...]string{"choose replicas", "mark " + p.name(race.Peer) + " alive"}[i])
		from, to, color := draw.Point{X: left, Y: y + 21}, draw.Point{X: ends[i], Y: y + 21}, draw.Text
		if i == 1 && late && p.Event() >= race.Chosen {
			color = draw.AlarmGlyph
		}
		if done != trace.NoEvent && done <= p.Event() {
			p.Pen.List.Polyline(draw.Style{Stroke: draw.Solid(color), Width: 4, Round: true}, from, to)
			p.Pen.List.Circle(to, 5.5, draw.Style{Fill: draw.Solid(color)})
			continue
		}
		reached := first
		if winner := min(uint32(race.Chosen), uint32(race.Alive)); trace.EventID(winner) == trace.NoEvent || trace.EventID(winner) > p.Event() {
			reached = left + (first-left)*0.6
			to.X = second
		}
		p.Pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: paint.Dashed}, from, to)
		p.Pen.List.Polyline(draw.Style{Stroke: draw.Solid(color), Width: 4, Round: true}, from, draw.Point{X: reached, Y: to.Y})
		p.Pen.List.Circle(to, 5, draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(color), Width: paint.StrokeChip})
	}
	words, ink := []string{"two threads: which ends first?", "which ends first?"}, draw.Muted
	switch {
	case late && p.Event() >= race.Chosen:
		words, ink = []string{"the echo is too late"}, draw.AlarmGlyph
		if race.Alive != trace.NoEvent && race.Alive <= p.Event() && !p.Logged() {
			by := trace.Duration(t.TimeOf(race.Alive)-t.TimeOf(race.Chosen)) + " too late"
			words = []string{"the echo is " + by, by}
		}
	case !late && race.Alive != trace.NoEvent && race.Alive <= p.Event():
		words, ink = []string{"the echo is in time"}, draw.Text
	}
	p.writeRight(draw.Box(left, box.Max.Y-paint.LineHeight-1, wide, 16), paint.Strong(ink), words...)
}
