package view

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// words draws all words of a node around it.
func (n *node) words(p *paint.Pen) {
	switch {
	case n.place.tabletServer(): // its card has them
		return
	case n.strange():
		n.heard(p)
		return
	case n.scene.layout.arrangement == band:
		n.wordsInBand(p)
		return
	case n.place.Words == Silent || n.scene.layout.Phone && n.scene.masters > 3: // the table has the words
		return
	}
	lines := n.lines()
	switch {
	case n.scene.layout.Phone:
		n.wordsOnPhone(p, lines)
	case n.place.Words == Below || n.place.Words == Under || n.place.Words == InRow:
		n.wordsBelow(p, lines)
	default:
		n.wordsBeside(p, lines)
	}
}

// lines is what a node has to say, before it has a place.
type lines struct {
	state  []paint.Word // paused or crashed since
	belief string
	chip   []paint.Word // stale
	door   []paint.Word // beside the pile
}

// life says since when a node has been paused or dead, nil if it runs.
func (n *node) life() []paint.Word {
	paused, crashed, when := "Paused", "Crashed", " now"
	if n.perhaps {
		paused = "Perhaps paused"
	}
	if n.machine.Clock.Stopped {
		paused = "Suspended"
	}
	if n.ended {
		crashed = "Shut down"
	} else if n.powerCut {
		crashed = "Power cut"
	}
	if span := n.scene.now() - n.since; n.scene.layout.plan != nil && span < 1e6 { // to a learner milliseconds say nothing
		when = ""
	} else if span > 0 {
		paused, when = paused+" "+paint.Elapsed(span), " "+paint.Elapsed(span)+" ago"
	}
	if crashed += when; n.guessed && !n.ended && !n.perhaps {
		paused, crashed = paused+", inferred", crashed+", inferred"
	}
	since, cut := query.CutOff(n.scene.trace, n.scene.faults, n.place.Node)
	switch {
	case !n.born:
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, n.unborn())}
	case n.process == trace.Paused:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, paused)}
	case n.process == trace.Crashed:
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, crashed)}
	case cut && n.scene.layout.plan != nil && n.scene.now()-since < 1e6:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Cut off")}
	case cut:
		return []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Cut off "+paint.Elapsed(n.scene.now()-since))}
	}
	return nil
}

func (n *node) lines() lines {
	l := lines{state: n.life(), belief: n.belief()}
	if l.state == nil {
		l.state = n.machine.Words()
	}
	if l.state == nil {
		l.state = n.tallyWords()
	}
	if n.stale {
		less := paint.Say(draw.SansSemi, draw.Text, "<")
		less.Gap = paint.TagGap
		stale := less
		stale.Text = "STALE"
		l.chip = []paint.Word{stale, paint.TermTag(n.term), less, paint.TermTag(n.later)}
	}
	if len(n.pile) > 0 {
		l.door = n.doorWords(false)
	}
	return l
}

// doorWords counts the unread messages and, where there is room, names the one with the highest term.
func (n *node) doorWords(brief bool) []paint.Word {
	count := strconv.Itoa(len(n.pile))
	if n.process == trace.Paused {
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, count+" waiting")}
	}
	top := trace.Event{}
	for _, id := range n.pile {
		if e := n.scene.trace.Events[id]; e.Term > top.Term {
			top = e
		}
	}
	text := vocab.WithoutVerb(n.scene.trace.Text(top.Text))
	if brief || top.Term == 0 || n.scene.layout.Phone || n.place.Words == InRow {
		return []paint.Word{paint.Say(draw.SansMedium, draw.Muted, count+" unread")}
	}
	if text == "" || top.Kind == trace.Heartbeat {
		text = top.Kind.String()
	}
	w := paint.Say(draw.SansMedium, draw.Muted, count+" unread")
	if len(text) <= 12 {
		w.Text += ": " + text
	}
	w.Gap = paint.TagGap
	return []paint.Word{w, paint.NumberTag(top.Term, top.Group)}
}

// slivers draws the pile with its lower edge at a height.
func (n *node) slivers(p *paint.Pen, left, bottom float32) {
	p.Marks.Add(legend.Unread)
	shown := n.pile[:n.shown()]
	wide := n.sliverWidth()
	top := bottom - float32(len(shown))*(sliverHeight+sliverGap) + sliverGap
	p.Take(draw.Box(left, top, wide, bottom-top))
	for i, id := range shown {
		e := n.scene.trace.Events[id]
		s := draw.Style{Fill: draw.Solid(draw.Muted), Stroke: draw.Solid(draw.NodeLine), Width: 1}
		if e.Term != 0 {
			s.Fill = draw.Solid(draw.Term(e.Term))
		}
		box := draw.Box(left, top+float32(i)*(sliverHeight+sliverGap), wide, sliverHeight)
		p.List.Rect(box, 1, s)
		n.scene.queued = append(n.scene.queued, queued{id, box})
	}
}

// shown is how many messages of a pile are drawn.
func (n *node) shown() int {
	if n.scene.layout.Phone { // the state stands above them
		return min(len(n.pile), 3)
	}
	return min(len(n.pile), sliversMost)
}

func (n *node) sliverWidth() float32 {
	if n.scene.layout.Phone {
		return 18
	}
	return sliverWidth
}

func (n *node) pileHeight() float32 {
	count := float32(n.shown())
	return count*(sliverHeight+sliverGap) - sliverGap
}

// wordsBelow: bubble and shelves below, pile and state above on the outer side.
func (n *node) wordsBelow(p *paint.Pen, l lines) {
	at := n.place.At
	gap := float32(belowBubble)
	if n.place.Words == Under {
		gap = n.place.Radius + 8
	}
	if l.belief == "" && l.state != nil { // the dead leave their place to the words about them
		span := paint.LineWidth(l.state)
		if top := at.Y + gap + 4; top+paint.LineHeight <= p.Size.Y {
			p.Label(p.Slot(at.X-span/2, top, span, paint.LineHeight), top, l.state)
		} else { // the caption is there
			p.Label(p.Within(at.X+n.place.Radius+paint.WordGap, span), at.Y-paint.LineHeight/2, l.state)
		}
		l.state = nil
	}
	if l.state != nil && n.place.Words == Under && !n.scene.layout.cards() { // above it are the words of its neighbour on the ring
		x := at.X + n.place.Radius + paint.WordGap + paint.SquareSize // clear of the badge
		if at.X < n.scene.layout.middle {
			x = at.X - n.place.Radius - paint.WordGap - paint.LineWidth(l.state)
		}
		p.Label(p.Within(x, paint.LineWidth(l.state)), at.Y-paint.LineHeight/2, l.state)
		l.state = nil
	}
	if n.place.Words == InRow {
		n.wordsInRow(p, l)
		return
	}
	if l.state != nil && n.scene.layout.cards() { // masters in a row have no room beside them
		span := paint.LineWidth(l.state)
		p.Label(p.Within(at.X-span/2, span), at.Y+gap+paint.BubbleHeight+4, l.state)
		l.state = nil
	}
	if l.state != nil || l.door != nil {
		n.door(p, l)
	}
	if l.chip != nil && l.belief != "" && n.scene.layout.cards() { // nor for a bubble and a chip
		span, below := paint.ChipWidth(l.chip), at.Y+gap+paint.BubbleHeight+4
		left := p.Within(at.X-span/2, span)
		for _, top := range []float32{below, below + paint.LineHeight + 4} { // its state may be there
			if l.chip != nil && p.Free(draw.Box(left, top, span, paint.ChipHeight)) {
				p.Chip(left, top, l.chip, false)
				l.chip = nil
			}
		}
	}
	span := float32(0)
	if l.belief != "" {
		span = paint.BubbleWidth(l.belief)
	}
	if l.chip != nil {
		span += paint.WordGap + paint.ChipWidth(l.chip)
	}
	left := p.Slot(at.X-span/2, at.Y+gap, span, paint.BubbleHeight)
	if l.belief != "" {
		p.Bubble(left, at.Y+gap, l.belief)
		left += paint.BubbleWidth(l.belief) + paint.WordGap
	}
	if l.chip != nil {
		p.Chip(left, at.Y+gap+1, l.chip, false)
	}
	if n.place.Words == Below {
		n.shelves(p, at.Y+belowMemory, at.Y+belowDisk)
	}
}

// wordsInRow sets bubble and chip below each other, for the neighbours are near; pile and state stand beside the node, away
// from the arrow of a task.
func (n *node) wordsInRow(p *paint.Pen, l lines) {
	at := n.place.At
	if l.door != nil || l.state != nil {
		left := at.X > p.Size.X*0.75
		if _, ok := n.retrying(); ok {
			side, _ := n.aside(p)
			left = side > 0
		}
		n.doorBeside(p, l, left)
	}
	top := at.Y + belowBubble
	if l.belief != "" {
		span := paint.BubbleWidth(l.belief)
		p.Bubble(p.Slot(at.X-span/2, top, span, paint.BubbleHeight), top, l.belief)
		top += paint.BubbleHeight + 4
	}
	if l.chip != nil {
		p.Chip(p.Within(at.X-paint.ChipWidth(l.chip)/2, paint.ChipWidth(l.chip)), top, l.chip, false)
	}
	n.shelves(p, at.Y+aboveMemory-rowLift, at.Y+aboveDisk-rowLift)
}

// door draws pile and state above a bottom node: at the left of a left node, from its middle rightwards of others.
func (n *node) door(p *paint.Pen, l lines) {
	at := n.place.At
	bottom := at.Y + doorBottom + radius - n.place.Radius
	top := bottom + doorLine - doorBottom
	leftHand := at.X < n.scene.layout.middle
	inner := float32(0) // the width of the pile, between node and words
	if l.door != nil {
		inner = sliverWidth + paint.WordGap
	}
	place := func(span float32) (words, pile float32) {
		if leftHand {
			words = p.Slot(at.X-sliverWidth+1-inner-span, top, span, paint.LineHeight)
			return words, words + span + paint.WordGap
		}
		pile = min(at.X+sliverWidth-1, p.Within(at.X, inner+span))
		return pile + inner, pile
	}
	if l.door != nil {
		words, pile := place(paint.LineWidth(l.door))
		if leftHand && pile > at.X-sliverWidth { // pushed there by the clients
			l.door = n.doorWords(true)
			words, pile = place(paint.LineWidth(l.door))
		}
		if high := max(n.pileHeight(), bottom-top); !leftHand && !p.Free(draw.Box(pile, bottom-high, inner+paint.LineWidth(l.door), high)) {
			n.doorInside(p, l)
			return
		}
		p.Label(words, top, l.door)
		n.slivers(p, pile, bottom)
		top -= paint.LineHeight + 4
	}
	if span := paint.LineWidth(l.state); l.state != nil {
		words, _ := place(span)
		if free := p.Free(draw.Box(words-paint.WordGap, top, span+paint.WordGap, paint.LineHeight)); !free && !leftHand {
			n.doorInside(p, lines{state: l.state})
			return
		} else if !free { // a high pile leaves room above it alone
			top, inner = bottom-n.pileHeight()-paint.LineHeight-2, 0
			words, _ = place(span)
		}
		p.Label(words, top, l.state)
	}
}

// doorInside draws pile and state where another node's words come too far: between two bottom nodes, below their link,
// nothing else stands.
func (n *node) doorInside(p *paint.Pen, l lines) {
	right, top := n.place.At.X-n.place.Radius-paint.WordGap, n.place.At.Y+paint.WordGap
	if l.door != nil {
		words := n.doorWords(true)
		p.Label(right-sliverWidth-paint.WordGap-paint.LineWidth(words), top, words)
		n.slivers(p, right-sliverWidth, top+n.pileHeight())
		right, top = right-sliverWidth-paint.WordGap, top+paint.LineHeight
	}
	if l.state != nil {
		p.Label(right-paint.LineWidth(l.state), top, l.state)
	}
}

// wordsBeside: shelves above, bubble and state beside, the pile on the other side.
func (n *node) wordsBeside(p *paint.Pen, l lines) {
	at, r := n.place.At, n.place.Radius
	rightHand := n.place.Words != LeftOf
	place := func(span float32) float32 {
		if rightHand {
			return p.Within(at.X+r+besideNode, span)
		}
		return p.Within(at.X-r-besideNode-span, span)
	}
	bubbleTop := at.Y - paint.BubbleHeight/2
	if l.state != nil {
		bubbleTop = at.Y + bubbleLine
		top := at.Y + stateLine
		if l.belief == "" {
			top = at.Y - paint.LineHeight/2
		}
		p.Label(place(paint.LineWidth(l.state)), top, l.state)
	}
	span := float32(0)
	if l.belief != "" {
		span = paint.BubbleWidth(l.belief)
		x, top := place(span), bubbleTop
		below := draw.Box(p.Within(at.X-span/2, span), at.Y+r+6, span, paint.BubbleHeight)
		if !p.Free(draw.Box(x, top, span, paint.BubbleHeight)) && p.Free(below) { // too long for that side
			x, top = below.Min.X, below.Min.Y
		}
		p.Bubble(x, top, l.belief)
	}
	if l.chip != nil {
		x, top := at.X+r+besideNode+span+paint.WordGap, bubbleTop+1
		if n.place.Words != Above {
			x, top = place(paint.ChipWidth(l.chip)), bubbleTop+paint.BubbleHeight+6
		} else if x+paint.ChipWidth(l.chip) > p.Size.X-paint.Edge { // above what it says of itself
			x, top = place(paint.ChipWidth(l.chip)), at.Y+stateLine-paint.ChipHeight-4
		}
		p.Chip(p.Within(x, paint.ChipWidth(l.chip)), top, l.chip, false)
	}
	if l.door != nil {
		n.doorBeside(p, lines{door: l.door}, rightHand)
	}
	if n.place.Words == Above {
		n.shelves(p, at.Y+aboveMemory, at.Y+aboveDisk)
	}
}

// doorBeside draws the pile on the side without words, above the links of a ring's node, and in a row the state above it.
func (n *node) doorBeside(p *paint.Pen, l lines, left bool) {
	at, r := n.place.At, n.place.Radius
	y := at.Y
	if n.place.Words == InRow { // the link to the neighbour goes through its middle
		y -= paint.LineHeight - 6
	}
	if n.place.Words == LeftOf || n.place.Words == RightOf {
		left = n.place.Words == LeftOf
		y -= r + 4
	}
	pile, words := at.X+r+8, at.X+r+8+sliverWidth+paint.WordGap
	inner := at.X - r - 8 - sliverWidth
	room := pile+sliverWidth <= p.Size.X-paint.Edge && !p.Free(draw.Box(inner, y-n.pileHeight()/2, sliverWidth, n.pileHeight()))
	if left = left && !(room && l.door != nil && n.place.Words == InRow); left { // the neighbour's state may be there
		pile, words = inner, inner-paint.WordGap
	}
	if l.door != nil {
		n.slivers(p, pile, y+n.pileHeight()/2)
	} else if !left {
		words = at.X + r + 14 // beside the badge
	}
	top := y - paint.LineHeight/2 - 6
	if span := paint.LineWidth(l.door); l.door != nil && left && !p.Free(draw.Box(words-span, top, span, paint.LineHeight)) {
		l.door = n.doorWords(true)
	}
	for _, line := range [][]paint.Word{l.door, l.state} {
		span, x := paint.LineWidth(line), words
		if left {
			x -= span
		}
		if x = p.Within(x, span); line != nil && (n.place.Words != InRow || p.Free(draw.Box(x, top, span, paint.LineHeight))) {
			p.Label(x, top, line)
			p.Take(draw.Box(x-paint.WordGap, top, span+2*paint.WordGap, paint.LineHeight)) // the neighbour's words may come from the other side
			top -= paint.LineHeight
		}
	}
}

// wordsOnPhone has room for the bubble, one chip and the pile.
func (n *node) wordsOnPhone(p *paint.Pen, l lines) {
	at := n.place.At
	type spot struct{ x, bubble, state, chip float32 }
	right := at.X > p.Size.X*0.6
	top := n.place.Words == Above || n.place.Words == Over
	s, chip := spot{x: at.X + 32, bubble: 28, state: 60, chip: 60}, float32(0)
	switch {
	case top:
		s = spot{x: at.X + 47, bubble: -4, state: -26, chip: -56}
		if l.state == nil {
			s.bubble, s.chip = -13, -43
		}
	case right:
		s = spot{x: at.X + 6 - paint.BubbleWidth(l.belief)/2, bubble: 42, chip: 78}
	case n.tasks.Stuck > 0: // its question is long: below, from the edge on
		s = spot{x: paint.Edge, bubble: 42, chip: 78}
	default: // above the right one's, which reaches far
		s.bubble, s.chip, chip = 14, 46, -12
	}
	if l.belief == "" && !top {
		s.x, s.state = at.X-paint.LineWidth(l.state)/2, n.place.Radius+6
	}
	state := s.x
	if l.belief != "" && !top { // the state stands above, where the pile is; below there are the client's words
		state, s.state = p.Size.X, outerState
		if l.door == nil {
			s.state = outerDoor
		}
		if !right {
			state = 0
		}
	}
	if left := p.Within(s.x, paint.BubbleWidth(l.belief)); l.belief != "" && (!top || left > at.X+n.place.Radius/2) { // else it would hide the name
		p.Bubble(left, at.Y+s.bubble, l.belief)
	}
	if l.state != nil {
		p.Label(p.Within(state, paint.LineWidth(l.state)), at.Y+s.state, l.state)
	}
	if l.chip != nil {
		p.Chip(p.Within(s.x+chip, paint.ChipWidth(l.chip)), at.Y+s.chip, l.chip, false)
	}
	if l.door != nil {
		n.doorOnPhone(p, l.door, top, right)
	}
}

// doorOnPhone draws the pile at the outer side of a node, where no link ends.
func (n *node) doorOnPhone(p *paint.Pen, door []paint.Word, top, right bool) {
	at, span := n.place.At, paint.LineWidth(door)
	switch {
	case top:
		n.slivers(p, at.X-63, at.Y+n.pileHeight()/2)
		p.Label(at.X-63-paint.WordGap-span, at.Y-11, door)
	case right:
		x := p.Within(p.Size.X, span+paint.WordGap+n.sliverWidth())
		n.slivers(p, x, at.Y-40)
		p.Label(x+n.sliverWidth()+paint.WordGap, at.Y+outerDoor, door)
	default: // the words above the ring, which reaches almost to the edge of the canvas
		n.slivers(p, at.X-62, at.Y+outerDoor+paint.LineHeight+6+n.pileHeight())
		p.Label(p.Within(at.X-62, span), at.Y+outerDoor, door)
	}
}
