package part

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Client is the card of a client. It lists what the client was told, so that a contradiction stands in one place.
type Client struct {
	Names []string // Names are the wordings of its name, the longest first.
	Life  Life
	Told  []Told // If not all fit, the earlier ones are left out.
}

// Told is one answer that a client has got, the request that it waits for, or what it remembers.
type Told struct {
	Heading  string   // Heading says who gave the answer. It is left out where room is short.
	Wordings []string // The wordings go from the longest to the shortest.
	Values   []Value  // Values stand below the words.
	Sign     Icon
	Tone     Tone
	State    State // State is Held for an answer, Absent for one that is awaited, and Bare for a remark.
}

// ClientHead is the height of a client's card that has only its name.
const ClientHead = 38

const (
	clientPadding, clientGap = 6, 4
	toldPadding              = 7
	laptopSize               = 20
)

// placedTold is an answer with its words broken into lines.
type placedTold struct {
	Told
	index int
	lines []string
	box   draw.Rect
}

func (t Told) text() Text {
	if t.State != Held && t.Tone != Alarm {
		return Label(Quiet)
	}
	return Strong(t.Tone)
}

// within breaks an answer into lines for a size. It reports false if the answer is still too high in its shortest form.
func (t Told) within(size draw.Point) (placed placedTold, fits bool) {
	for _, heading := range []string{t.Heading, ""} {
		for i := range max(1, len(t.Wordings)) {
			placed = placedTold{Told: t}
			placed.Heading = heading
			room := size.X - 2*toldPadding
			if heading == "" && t.Sign != NoIcon {
				room -= iconSize
			}
			if i < len(t.Wordings) {
				placed.lines = t.text().WrapAtPunctuation(t.Wordings[i], room)
			}
			placed.box = draw.Box(0, 0, size.X, placed.height(size.X))
			if placed.box.Dy() <= size.Y && t.text().Widest(placed.lines) <= room+toldPadding {
				return placed, true
			}
		}
	}
	return placed, false
}

func (t placedTold) height(width float32) float32 {
	height := float32(len(t.lines))*TightLine + 8
	if t.Heading != "" {
		height += TightLine + 2
	}
	switch {
	case t.valueIsInline(width):
		height += ValueHeight - TightLine - 2
	case t.Values != nil:
		height += FlowHeight(width-toldPadding, "", t.Values) - flowGap
	}
	return height
}

// valueIsInline reports whether the answer has a single value, which fits behind its words.
func (t placedTold) valueIsInline(width float32) bool {
	return len(t.Values) == 1 && len(t.lines) == 1 && t.text().Width(t.lines[0])+t.Values[0].Width()+2*toldPadding <= width
}

// below arranges the answers from top to bottom in an area, and leaves out the earlier ones if they do not all fit.
func (c Client) below(area draw.Rect) (all []placedTold) {
	room := area.Dy()
	for i := len(c.Told) - 1; i >= 0; i-- {
		placed, fits := c.Told[i].within(draw.Point{X: area.Dx(), Y: room})
		if !fits {
			break
		}
		placed.index, room = i, room-placed.box.Dy()-clientGap
		all = append([]placedTold{placed}, all...)
	}
	for i := range all {
		all[i].box = draw.Box(area.Min.X, area.Min.Y, area.Dx(), all[i].box.Dy())
		area.Min.Y += all[i].box.Dy() + clientGap
	}
	return all
}

// beside arranges the last answers from left to right in an area.
func (c Client) beside(area draw.Rect) (all []placedTold) {
	const leastWidth, widest = 112, 230
	count := min(len(c.Told), max(1, int(area.Dx()/leastWidth)))
	pitch := min(widest, (area.Dx()+clientGap)/float32(max(1, count)))
	if values := c.Told[len(c.Told)-1].Values; FlowHeight(pitch-2*toldPadding, "", values) > ValueHeight+flowGap {
		count, pitch = 1, area.Dx()+clientGap
	}
	for i := len(c.Told) - count; i < len(c.Told); i++ {
		placed, _ := c.Told[i].within(draw.Point{X: pitch - clientGap, Y: area.Dy() + 6})
		placed.lines = placed.lines[:min(len(placed.lines), max(1, int(area.Dy()/(TightLine-1))))]
		placed.index, placed.box = i, draw.Box(area.Min.X, area.Min.Y, pitch-clientGap, area.Dy())
		all = append(all, placed)
		area.Min.X += pitch
	}
	return all
}

// Client draws a client's card, and returns its shape and those of its answers. An answer that was left out has an empty
// shape. The card covers at least box. If room reaches further down, the answers stand below the name and the card grows
// with them. Otherwise they stand beside the name.
func (p *Pen) Client(box, room draw.Rect, c Client) (card Shape, answers []Shape) {
	const narrow = 200
	tone, head := Plain, draw.Box(box.Min.X+10, box.Min.Y, box.Dx()-14, box.Dy())
	if c.Life == Gone {
		tone = Quiet
	}
	var told []placedTold
	hasLaptop := Name(tone).Width(c.Names[len(c.Names)-1])+laptopSize+6 <= head.Dx()
	if room.Max.Y > box.Max.Y {
		top := box.Min.Y + ClientHead - clientGap
		told = c.below(draw.Rect{Min: draw.Point{X: box.Min.X + clientPadding, Y: top}, Max: room.Max.Add(-clientPadding, -clientPadding)})
		if len(told) > 0 {
			head.Max.Y, box.Max.Y = box.Min.Y+ClientHead, max(box.Max.Y, told[len(told)-1].box.Max.Y+clientPadding)
		}
	} else if len(c.Told) > 0 {
		hasLaptop = box.Dx() >= narrow
		head.Max.X = head.Min.X + min(0.36*box.Dx(), Name(tone).Width(c.Names[len(c.Names)-1])+1)
		if hasLaptop {
			head.Max.X += laptopSize + 6
		}
		told = c.beside(draw.Rect{Min: head.Max.Add(6, clientGap-box.Dy()), Max: box.Max.Add(-clientGap, -clientGap)})
	}
	card = p.Card(box, c.Life)
	if hasLaptop {
		p.icon(laptop, draw.Point{X: head.Min.X + laptopSize/2, Y: paint.Centre(head).Y}, laptopSize, tone.palette().ink)
		head.Min.X += laptopSize + 6
	}
	p.Write(head, Name(tone), c.Names...)
	answers = make([]Shape, len(c.Told))
	for _, t := range told {
		answers[t.index] = p.told(t)
	}
	return card, answers
}

func (p *Pen) told(t placedTold) Shape {
	shape, ground := Region(t.box), t.Tone
	if ground == Plain {
		ground = Quiet
	}
	if t.State != Bare {
		shape = p.Well(t.box, ground, t.State)
	}
	top := max(t.box.Min.Y, paint.Centre(t.box).Y-t.height(t.box.Dx())/2+4)
	line := draw.Box(t.box.Min.X+toldPadding, top, t.box.Dx()-toldPadding-2, TightLine)
	next := func(height float32) { line.Min.Y, line.Max.Y = line.Min.Y+height, line.Max.Y+height }
	if t.Sign != NoIcon {
		p.Icon(t.Sign, draw.Point{X: t.box.Max.X - toldPadding - 4, Y: paint.Centre(line).Y}, iconSize-1, ground)
	}
	if t.Heading != "" {
		heading := line
		heading.Max.X -= iconSize + 4
		p.Write(heading, Label(Plain).in(t.text().ink), t.Heading, "")
		next(TightLine + 2)
	}
	if t.valueIsInline(t.box.Dx()) {
		line.Max.Y = line.Min.Y + ValueHeight - 3
		line.Min.X += p.Write(line, t.text(), t.lines[0]) + valueGap
		p.Value(draw.Box(line.Min.X, line.Min.Y, t.Values[0].Width(), line.Dy()), t.Values[0])
		return shape
	}
	for _, words := range t.lines {
		p.Write(line, t.text(), words)
		next(TightLine)
	}
	p.Flow(draw.Rect{Min: line.Min, Max: draw.Point{X: t.box.Max.X - 2, Y: t.box.Max.Y + 2}}, "", t.Values)
	return shape
}
