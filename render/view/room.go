package view

import (
	"slices"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Measures of the rooms for a node's words.
const (
	voiceReach, doorReach = 260, 190 // of rooms beside a node
	underReach            = 150      // of the room under a node, to each side
	oneLine, twoLines     = paint.BubbleHeight, paint.BubbleHeight + paint.ChipHeight + 4
)

// rooms returns where a master's words may stand, the best room first: those for what it says, and those for its pile and its state.
// The rooms of neighbours overlap. Each node takes no more than its words need, and the next has what is left.
func (l *Layout) rooms(p Place, bubble bool) (voice, door []draw.Rect) {
	rim, outward := p.Radius+plateOutset+2, float32(1)
	if p.At.X < l.Size.X/2 || p.At.X < l.middle && !l.Phone {
		outward = -1
	}
	room := func(from, to, top, high float32) draw.Rect {
		return draw.Rect{Min: draw.Point{X: max(p.At.X+min(from, to), paint.Edge), Y: max(p.At.Y+top, paint.Edge/2)},
			Max: draw.Point{X: min(p.At.X+max(from, to), l.Size.X-paint.Edge), Y: min(p.At.Y+top+high, l.floor-paint.Edge/2)}}
	}
	beside := func(side, reach float32) []draw.Rect { // the last clears a neighbour that stands a little lower
		from, to := side*(rim+paint.TagGap), side*(rim+reach)
		return []draw.Rect{room(from, to, -twoLines/2-2, twoLines+4), room(side*rim, to, -oneLine/2, oneLine), room(from, to, -p.Radius, oneLine)}
	}
	over := func(from, to float32) []draw.Rect {
		return []draw.Rect{room(from, to, -rim-twoLines-4, twoLines+4), room(from, to, -rim-oneLine, oneLine)}
	}
	below := func(from, to float32) []draw.Rect {
		return []draw.Rect{room(from, to, rim, twoLines), room(from, to, rim, oneLine), room(from, to, rim+oneLine+2, oneLine)}
	}
	under := below(-l.reachUnder(), l.reachUnder())
	if p.Words == Below && !l.Phone { // its shelves follow the first line
		under = under[1:2]
	} else if l.Phone && outward < 0 && bubble { // which would hide the messages of the client below it
		aside := max(0, clientOnPhone-p.At.X) + laneOffset + answerHeight/2 + 2
		under = append(below(aside, aside+underReach)[:2], under...)
	}
	shoulder := over(-outward*sliverWidth, outward*doorReach)
	switch p.Words {
	case Above, Over:
		return beside(1, voiceReach), slices.Concat(beside(-1, doorReach), under)
	case LeftOf, RightOf:
		return slices.Concat(beside(outward, voiceReach), under), slices.Concat(shoulder, under, beside(-outward, doorReach))
	case Below:
		return under, slices.Concat(shoulder, over(-doorReach/2, doorReach/2), beside(outward, doorReach), beside(-outward, doorReach))
	}
	return under, slices.Concat(beside(outward, doorReach), beside(-outward, doorReach), under, shoulder)
}

// reachUnder keeps the words of a master in a row from reaching under the next one.
func (l *Layout) reachUnder() float32 {
	if l.row() && len(l.Places) > 1 && l.Places[1].Radius != 0 {
		return min(underReach, (l.Places[1].At.X-l.Places[0].At.X)*2/3)
	}
	return underReach
}

// vacant narrows a room to its widest part on which nothing stands. A part that is far from the node does not count: its words
// would seem to be another's.
func vacant(p *paint.Pen, room draw.Rect, node Place) (widest draw.Rect) {
	const step = 4
	if room.Empty() || p.Free(room) {
		return room
	}
	part, near := room, node.Radius+besideNode+2*step
	for x := room.Min.X; x < room.Max.X; x += step {
		if part.Max.X = min(x+step, room.Max.X); !p.Free(draw.Box(x-step, room.Min.Y, 3*step, room.Dy())) {
			part.Min.X = part.Max.X
		} else if part.Dx() > widest.Dx() && part.Min.X <= node.At.X+near && part.Max.X >= node.At.X-near {
			widest = part
		}
	}
	return widest
}
