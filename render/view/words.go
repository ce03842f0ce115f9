package view

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// elapsed writes a span that grows while the picture moves: to tenths of a second, as nobody reads what flickers.
func elapsed(t trace.Time) string {
	unit := trace.Time(1)
	switch {
	case t >= 1_000_000:
		unit = 100_000
	case t >= 1_000:
		unit = 1_000
	}
	return trace.Duration((t + unit/2) / unit * unit)
}

// words draws all words of a node around it.
func (n *node) words(p *pen) {
	switch {
	case n.place.tabletServer(): // its card has them
		return
	case n.strange():
		n.heard(p)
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

// heard says when the believer last heard of this node, all it knows of it.
func (n *node) heard(p *pen) {
	s := n.scene
	for _, c := range s.model.Cursor.Node(s.model.Selected).Cells {
		if s.trace.Text(c.Key) != "heard "+n.id || c.Shelf != trace.Memory {
			continue
		}
		words := []word{say(draw.SansMedium, draw.Muted, "heard "+elapsed(max(0, s.now()-s.trace.TimeOf(c.Source)))+" ago")}
		span := lineWidth(words)
		p.label(p.within(n.place.At.X-span/2, span), n.place.At.Y+n.place.Radius+6, words)
		return
	}
}

// lines is what a node has to say, before it has a place.
type lines struct {
	state  []word // paused or crashed since
	belief string
	chip   []word // stale
	door   []word // beside the pile
}

// life says since when a node has been paused or dead, nil if it runs.
func (n *node) life() []word {
	paused, crashed, when := "Paused", "Crashed", " now"
	if n.perhaps {
		paused = "Perhaps paused"
	}
	if n.ended {
		crashed = "Shut down"
	}
	if span := n.scene.now() - n.since; span > 0 {
		paused, when = paused+" "+elapsed(span), " "+elapsed(span)+" ago"
	}
	if crashed += when; n.guessed && !n.ended && !n.perhaps {
		paused, crashed = paused+", inferred", crashed+", inferred"
	}
	since, cut := cutOff(n.scene.trace, n.scene.faults, n.place.Node)
	switch {
	case !n.born:
		return []word{say(draw.SansMedium, draw.Muted, n.unborn())}
	case n.process == trace.Paused:
		return []word{say(draw.SansSemi, draw.Text, paused)}
	case n.process == trace.Crashed:
		return []word{say(draw.SansMedium, draw.Muted, crashed)}
	case cut:
		return []word{say(draw.SansSemi, draw.Text, "Cut off "+elapsed(n.scene.now()-since))}
	}
	return nil
}

func (n *node) lines() lines {
	l := lines{state: n.life(), belief: n.belief()}
	if n.stale {
		less := say(draw.SansSemi, draw.Text, "<")
		less.gap = tagGap
		stale := less
		stale.text = "STALE"
		l.chip = []word{stale, tagOf(n.term), less, tagOf(n.scene.high)}
	}
	if len(n.pile) > 0 {
		l.door = n.doorWords(false)
	}
	return l
}

// doorWords counts the unread messages and, where there is room, names the one with the highest term.
func (n *node) doorWords(brief bool) []word {
	count := strconv.Itoa(len(n.pile))
	if n.process == trace.Paused {
		return []word{say(draw.SansMedium, draw.Muted, count+" waiting")}
	}
	top := trace.Event{}
	for _, id := range n.pile {
		if e := n.scene.trace.Events[id]; e.Term > top.Term {
			top = e
		}
	}
	text := n.scene.trace.Text(top.Text)
	if brief || top.Term == 0 || n.scene.layout.Phone || n.place.Words == InRow {
		return []word{say(draw.SansMedium, draw.Muted, count+" unread")}
	}
	if text == "" || top.Kind == trace.Heartbeat {
		text = top.Kind.String()
	}
	w := say(draw.SansMedium, draw.Muted, count+" unread")
	if len(text) <= 12 {
		w.text += ": " + text
	}
	w.gap = tagGap
	return []word{w, numberTag(top.Term, top.Group)}
}

// slivers draws the pile with its lower edge at a height.
func (n *node) slivers(p *pen, left, bottom float32) {
	shown := n.pile[:n.shown()]
	wide := n.sliverWidth()
	top := bottom - float32(len(shown))*(sliverHeight+sliverGap) + sliverGap
	p.take(draw.Box(left, top, wide, bottom-top))
	for i, id := range shown {
		e := n.scene.trace.Events[id]
		s := draw.Style{Fill: draw.Solid(draw.Muted), Stroke: draw.Solid(draw.NodeLine), Width: 1}
		if e.Term != 0 {
			s.Fill = draw.Solid(draw.Term(e.Term))
		}
		box := draw.Box(left, top+float32(i)*(sliverHeight+sliverGap), wide, sliverHeight)
		p.l.Rect(box, 1, s)
		p.queued = append(p.queued, queued{id, box})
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
func (n *node) wordsBelow(p *pen, l lines) {
	at := n.place.At
	gap := float32(belowBubble)
	if n.place.Words == Under {
		gap = n.place.Radius + 8
	}
	if l.belief == "" && l.state != nil { // the dead leave their place to the words about them
		span := lineWidth(l.state)
		if top := at.Y + gap + 4; top+lineHeight <= p.size.Y {
			p.label(p.slot(at.X-span/2, top, span, lineHeight), top, l.state)
		} else { // the caption is there
			p.label(p.within(at.X+n.place.Radius+wordGap, span), at.Y-lineHeight/2, l.state)
		}
		l.state = nil
	}
	if l.state != nil && n.place.Words == Under && !n.scene.layout.cards() { // above it are the words of its neighbour on the ring
		x := at.X + n.place.Radius + wordGap + squareSize // clear of the badge
		if at.X < n.scene.layout.middle {
			x = at.X - n.place.Radius - wordGap - lineWidth(l.state)
		}
		p.label(p.within(x, lineWidth(l.state)), at.Y-lineHeight/2, l.state)
		l.state = nil
	}
	if n.place.Words == InRow {
		n.wordsInRow(p, l)
		return
	}
	if l.state != nil && n.scene.layout.cards() { // masters in a row have no room beside them
		span := lineWidth(l.state)
		p.label(p.within(at.X-span/2, span), at.Y+gap+bubbleHeight+4, l.state)
		l.state = nil
	}
	if l.state != nil || l.door != nil {
		n.door(p, l)
	}
	if l.chip != nil && l.belief != "" && n.scene.layout.cards() { // nor for a bubble and a chip
		span, below := chipWidth(l.chip), at.Y+gap+bubbleHeight+4
		left := p.within(at.X-span/2, span)
		for _, top := range []float32{below, below + lineHeight + 4} { // its state may be there
			if l.chip != nil && p.free(draw.Box(left, top, span, chipHeight)) {
				p.chip(left, top, l.chip, false)
				l.chip = nil
			}
		}
	}
	span := float32(0)
	if l.belief != "" {
		span = bubbleWidth(l.belief)
	}
	if l.chip != nil {
		span += wordGap + chipWidth(l.chip)
	}
	left := p.slot(at.X-span/2, at.Y+gap, span, bubbleHeight)
	if l.belief != "" {
		p.bubble(left, at.Y+gap, l.belief)
		left += bubbleWidth(l.belief) + wordGap
	}
	if l.chip != nil {
		p.chip(left, at.Y+gap+1, l.chip, false)
	}
	if n.place.Words == Below {
		n.shelves(p, at.Y+belowMemory, at.Y+belowDisk)
	}
}

// wordsInRow sets bubble and chip below each other, for the neighbours are near; pile and state stand beside the node, away
// from the arrow of a task.
func (n *node) wordsInRow(p *pen, l lines) {
	at := n.place.At
	if l.door != nil || l.state != nil {
		left := at.X > p.size.X*0.75
		if _, ok := n.retrying(); ok {
			side, _ := n.aside(p)
			left = side > 0
		}
		n.doorBeside(p, l, left)
	}
	top := at.Y + belowBubble
	if l.belief != "" {
		span := bubbleWidth(l.belief)
		p.bubble(p.slot(at.X-span/2, top, span, bubbleHeight), top, l.belief)
		top += bubbleHeight + 4
	}
	if l.chip != nil {
		p.chip(p.within(at.X-chipWidth(l.chip)/2, chipWidth(l.chip)), top, l.chip, false)
	}
	n.shelves(p, at.Y+aboveMemory-rowLift, at.Y+aboveDisk-rowLift)
}

// slot moves a span sideways until it lies on the canvas and on nothing else, at most by its own length.
func (p *pen) slot(left, top, span, height float32) float32 {
	left = p.within(left, span)
	for step := float32(0); step <= span; step += 4 {
		for _, x := range []float32{left + step, left - step} {
			if p.free(draw.Box(x, top, span, height)) {
				return x
			}
		}
	}
	return left
}

// door draws pile and state above a bottom node: at the left of a left node, from its middle rightwards of others.
func (n *node) door(p *pen, l lines) {
	at := n.place.At
	bottom := at.Y + doorBottom + radius - n.place.Radius
	top := bottom + doorLine - doorBottom
	leftHand := at.X < n.scene.layout.middle
	inner := float32(0) // the width of the pile, between node and words
	if l.door != nil {
		inner = sliverWidth + wordGap
	}
	place := func(span float32) (words, pile float32) {
		if leftHand {
			words = p.slot(at.X-sliverWidth+1-inner-span, top, span, lineHeight)
			return words, words + span + wordGap
		}
		pile = min(at.X+sliverWidth-1, p.within(at.X, inner+span))
		return pile + inner, pile
	}
	if l.door != nil {
		words, pile := place(lineWidth(l.door))
		if leftHand && pile > at.X-sliverWidth { // pushed there by the clients
			l.door = n.doorWords(true)
			words, pile = place(lineWidth(l.door))
		}
		if high := max(n.pileHeight(), bottom-top); !leftHand && !p.free(draw.Box(pile, bottom-high, inner+lineWidth(l.door), high)) {
			n.doorInside(p, l)
			return
		}
		p.label(words, top, l.door)
		n.slivers(p, pile, bottom)
		top -= lineHeight + 4
	}
	if span := lineWidth(l.state); l.state != nil {
		words, _ := place(span)
		if free := p.free(draw.Box(words-wordGap, top, span+wordGap, lineHeight)); !free && !leftHand {
			n.doorInside(p, lines{state: l.state})
			return
		} else if !free { // a high pile leaves room above it alone
			top, inner = bottom-n.pileHeight()-lineHeight-2, 0
			words, _ = place(span)
		}
		p.label(words, top, l.state)
	}
}

// doorInside draws pile and state where another node's words come too far: between two bottom nodes, below their link,
// nothing else stands.
func (n *node) doorInside(p *pen, l lines) {
	right, top := n.place.At.X-n.place.Radius-wordGap, n.place.At.Y+wordGap
	if l.door != nil {
		words := n.doorWords(true)
		p.label(right-sliverWidth-wordGap-lineWidth(words), top, words)
		n.slivers(p, right-sliverWidth, top+n.pileHeight())
		right, top = right-sliverWidth-wordGap, top+lineHeight
	}
	if l.state != nil {
		p.label(right-lineWidth(l.state), top, l.state)
	}
}

// wordsBeside: shelves above, bubble and state beside, the pile on the other side.
func (n *node) wordsBeside(p *pen, l lines) {
	at, r := n.place.At, n.place.Radius
	rightHand := n.place.Words != LeftOf
	place := func(span float32) float32 {
		if rightHand {
			return p.within(at.X+r+besideNode, span)
		}
		return p.within(at.X-r-besideNode-span, span)
	}
	bubbleTop := at.Y - bubbleHeight/2
	if l.state != nil {
		bubbleTop = at.Y + bubbleLine
		top := at.Y + stateLine
		if l.belief == "" {
			top = at.Y - lineHeight/2
		}
		p.label(place(lineWidth(l.state)), top, l.state)
	}
	span := float32(0)
	if l.belief != "" {
		span = bubbleWidth(l.belief)
		x, top := place(span), bubbleTop
		below := draw.Box(p.within(at.X-span/2, span), at.Y+r+6, span, bubbleHeight)
		if !p.free(draw.Box(x, top, span, bubbleHeight)) && p.free(below) { // too long for that side
			x, top = below.Min.X, below.Min.Y
		}
		p.bubble(x, top, l.belief)
	}
	if l.chip != nil {
		x, top := at.X+r+besideNode+span+wordGap, bubbleTop+1
		if n.place.Words != Above {
			x, top = place(chipWidth(l.chip)), bubbleTop+bubbleHeight+6
		} else if x+chipWidth(l.chip) > p.size.X-edge { // above what it says of itself
			x, top = place(chipWidth(l.chip)), at.Y+stateLine-chipHeight-4
		}
		p.chip(p.within(x, chipWidth(l.chip)), top, l.chip, false)
	}
	if l.door != nil {
		n.doorBeside(p, lines{door: l.door}, rightHand)
	}
	if n.place.Words == Above {
		n.shelves(p, at.Y+aboveMemory, at.Y+aboveDisk)
	}
}

// doorBeside draws the pile on the side without words, above the links of a ring's node, and in a row the state above it.
func (n *node) doorBeside(p *pen, l lines, left bool) {
	at, r := n.place.At, n.place.Radius
	y := at.Y
	if n.place.Words == InRow { // the link to the neighbour goes through its middle
		y -= lineHeight - 6
	}
	if n.place.Words == LeftOf || n.place.Words == RightOf {
		left = n.place.Words == LeftOf
		y -= r + 4
	}
	pile, words := at.X+r+8, at.X+r+8+sliverWidth+wordGap
	inner := at.X - r - 8 - sliverWidth
	room := pile+sliverWidth <= p.size.X-edge && !p.free(draw.Box(inner, y-n.pileHeight()/2, sliverWidth, n.pileHeight()))
	if left = left && !(room && l.door != nil && n.place.Words == InRow); left { // the neighbour's state may be there
		pile, words = inner, inner-wordGap
	}
	if l.door != nil {
		n.slivers(p, pile, y+n.pileHeight()/2)
	} else if !left {
		words = at.X + r + 14 // beside the badge
	}
	top := y - lineHeight/2 - 6
	if span := lineWidth(l.door); l.door != nil && left && !p.free(draw.Box(words-span, top, span, lineHeight)) {
		l.door = n.doorWords(true)
	}
	for _, line := range [][]word{l.door, l.state} {
		span, x := lineWidth(line), words
		if left {
			x -= span
		}
		if x = p.within(x, span); line != nil && (n.place.Words != InRow || p.free(draw.Box(x, top, span, lineHeight))) {
			p.label(x, top, line)
			p.take(draw.Box(x-wordGap, top, span+2*wordGap, lineHeight)) // the neighbour's words may come from the other side
			top -= lineHeight
		}
	}
}

// wordsOnPhone has room for the bubble, one chip and the pile.
func (n *node) wordsOnPhone(p *pen, l lines) {
	at := n.place.At
	type spot struct{ x, bubble, state, chip float32 }
	right := at.X > p.size.X*0.6
	top := n.place.Words == Above || n.place.Words == Over
	s, chip := spot{x: at.X + 32, bubble: 28, state: 60, chip: 60}, float32(0)
	switch {
	case top:
		s = spot{x: at.X + 47, bubble: -4, state: -26, chip: -56}
		if l.state == nil {
			s.bubble, s.chip = -13, -43
		}
	case right:
		s = spot{x: at.X + 6 - bubbleWidth(l.belief)/2, bubble: 42, chip: 78}
	case n.retry >= 0: // its question is long: below, from the edge on
		s = spot{x: edge, bubble: 42, chip: 78}
	default: // above the right one's, which reaches far
		s.bubble, s.chip, chip = 14, 46, -12
	}
	if l.belief == "" && !top {
		s.x, s.state = at.X-lineWidth(l.state)/2, n.place.Radius+6
	}
	state := s.x
	if l.belief != "" && !top { // the state stands above, where the pile is; below there are the client's words
		state, s.state = p.size.X, outerState
		if l.door == nil {
			s.state = outerDoor
		}
		if !right {
			state = 0
		}
	}
	if l.belief != "" {
		p.bubble(p.within(s.x, bubbleWidth(l.belief)), at.Y+s.bubble, l.belief)
	}
	if l.state != nil {
		p.label(p.within(state, lineWidth(l.state)), at.Y+s.state, l.state)
	}
	if l.chip != nil {
		p.chip(p.within(s.x+chip, chipWidth(l.chip)), at.Y+s.chip, l.chip, false)
	}
	if l.door != nil {
		n.doorOnPhone(p, l.door, top, right)
	}
}

// doorOnPhone draws the pile at the outer side of a node, where no link ends.
func (n *node) doorOnPhone(p *pen, door []word, top, right bool) {
	at, span := n.place.At, lineWidth(door)
	switch {
	case top:
		n.slivers(p, at.X-63, at.Y+n.pileHeight()/2)
		p.label(at.X-63-wordGap-span, at.Y-11, door)
	case right:
		x := p.within(p.size.X, span+wordGap+n.sliverWidth())
		n.slivers(p, x, at.Y-40)
		p.label(x+n.sliverWidth()+wordGap, at.Y+outerDoor, door)
	default: // the words above the ring, which reaches almost to the edge of the canvas
		n.slivers(p, at.X-62, at.Y+outerDoor+lineHeight+6+n.pileHeight())
		p.label(p.within(at.X-62, span), at.Y+outerDoor, door)
	}
}
