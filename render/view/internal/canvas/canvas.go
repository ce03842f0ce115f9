// Package canvas is what all painters of a frame share: the pen, and a record of where each thing was drawn. From that
// record a message finds the place that it fills, the pointer finds its subject, and a click finds what lies under it.
package canvas

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Board is one frame while it is painted.
type Board struct {
	query.State
	query.Focus
	Pen   *paint.Pen
	Main  trace.GroupID // the group of the masters or members
	Now   trace.Time
	Since trace.EventID // the stop before; NoEvent for none

	// Unread is where the messages that wait to be read were drawn.
	Unread []Unread

	slots map[Slot]draw.Point
	drawn []drawn
}

// Unread is a message in the stack beside its receiver.
type Unread struct {
	Send trace.EventID
	Box  draw.Rect
}

// Slot is a place in a node's state that a message can fill.
type Slot struct {
	Node   trace.NodeID
	Kind   SlotKind
	Index  uint64 // of an entry
	Server string
}

// SlotKind says what goes into a slot.
type SlotKind uint8

// The kinds of slot.
const (
	EntrySlot SlotKind = iota
	AcceptedSlot
	RowSlot
	ServerSlot // in a master's memory
	ValueSlot  // behind a member's values
)

// Place returns where a slot was drawn.
func (b *Board) Place(s Slot) (draw.Point, bool) {
	at, ok := b.slots[s]
	return at, ok
}

// AddSlot notes where a slot was drawn.
func (b *Board) AddSlot(s Slot, at draw.Point) {
	if b.slots == nil {
		b.slots = map[Slot]draw.Point{}
	}
	b.slots[s] = at
}

// Shape is where a thing was drawn.
type Shape struct {
	Box draw.Rect
	// Outline draws the thing's own outline in a style. It is nil for a thing without one.
	Outline func(draw.Style)
	Bold    bool // it has a bold outline already
}

// drawn is a thing that a stop can be about.
type drawn struct {
	thing query.Subject
	Shape
}

// Drew notes where a thing without an outline of its own was drawn.
func (b *Board) Drew(thing query.Subject, box draw.Rect) { b.DrewShape(thing, Shape{Box: box}) }

// DrewShape notes where a thing was drawn.
func (b *Board) DrewShape(thing query.Subject, shape Shape) {
	b.drawn = append(b.drawn, drawn{thing, shape})
}

// DrewBold notes where a thing was drawn that has a bold outline anyway.
func (b *Board) DrewBold(thing query.Subject, box draw.Rect) {
	b.DrewShape(thing, Shape{Box: box, Bold: true})
}

// Rounded returns the shape of a rectangle with round corners.
func (b *Board) Rounded(box draw.Rect, radius float32) Shape {
	return Shape{Box: box, Outline: func(style draw.Style) { b.Pen.List.Rect(box, radius, style) }}
}

// Outlined returns the shape of a rectangle that was drawn in a style. Its bold outline keeps the dashes of that style,
// because they tell a state.
func (b *Board) Outlined(box draw.Rect, radius float32, own draw.Style) Shape {
	if own.Dash == (draw.Dash{}) {
		return b.Rounded(box, radius)
	}
	return Shape{Box: box, Outline: func(bold draw.Style) {
		b.Pen.List.Rect(box, radius, draw.Style{Stroke: draw.Solid(draw.Background), Width: own.Width + 0.5})
		bold.Width, bold.Dash = bold.Width*0.75, draw.Dash{On: 7, Off: 6}
		b.Pen.List.Rect(box, radius, bold)
	}}
}

// Cornered returns the shape of a thing that is pointed at by four corners. A ring around a node would look like its
// election timer, and one around a cut would cover it.
func (b *Board) Cornered(box draw.Rect) Shape { return b.CorneredBy(box, max(box.Dx(), box.Dy())) }

// CorneredBy is Cornered for a long thing, whose corners have arms of at most a length.
func (b *Board) CorneredBy(box draw.Rect, longest float32) Shape {
	arm := func(corner, to draw.Point) draw.Point {
		return paint.Between(corner, to, min(0.2, longest/max(1, paint.Distance(corner, to))))
	}
	return Shape{Box: box, Outline: func(bold draw.Style) {
		corners := []draw.Point{box.Min, {X: box.Max.X, Y: box.Min.Y}, box.Max, {X: box.Min.X, Y: box.Max.Y}}
		for i, corner := range corners {
			before, next := corners[(i+3)%4], corners[(i+1)%4]
			b.Pen.List.Polyline(bold, arm(corner, before), corner, arm(corner, next))
		}
	}}
}

// Under returns the thing that was drawn under a point. Nodes, shelves, columns and loops only hold such things.
func (b *Board) Under(at draw.Point) (query.Subject, bool) {
	holders := []query.SubjectKind{
		query.NodeSubject, query.ShelfSubject, query.IndexSubject, query.HoldersSubject, query.VotersSubject,
	}
	for _, d := range b.drawn {
		if d.Box.Contains(at) && !slices.Contains(holders, d.thing.Kind) {
			return d.thing, true
		}
	}
	return query.Subject{}, false
}

// About reports whether a thing is among the subjects.
func (b *Board) About(thing query.Subject) bool {
	return slices.ContainsFunc(b.Subjects, func(s query.Subject) bool { return s.Includes(thing) })
}

// Where returns where a subject was drawn, false if nowhere. Beside a log a cell is the entry that set it. A cell that
// has no place of its own, as one that is absent, is on its shelf.
func (b *Board) Where(s query.Subject) (shape Shape, found bool) {
	choices := []query.Subject{s}
	if s.Kind == query.CellSubject && s.Index != 0 {
		choices = append(choices, query.Subject{Kind: query.EntrySubject, Node: s.Node, Index: s.Index})
	}
	if s.Kind == query.CellSubject {
		choices = append(choices, query.Subject{Kind: query.ShelfSubject, Node: s.Node, Shelf: s.Shelf})
	}
	for _, choice := range choices {
		for _, d := range b.drawn {
			switch {
			case !choice.Includes(d.thing):
			case shape.Box.Empty() || s.Kind == query.MessageSubject: // one that is in an inbox too is drawn last on its way
				shape = d.Shape
			case d.Box != shape.Box:
				shape = Shape{Box: paint.Union(shape.Box, d.Box), Bold: shape.Bold && d.Bold}
			}
		}
		if !shape.Box.Empty() {
			return shape, true
		}
	}
	return shape, false
}

// Group returns the raft group whose logs are shown, 0 for a tablet that no server has.
func (b *Board) Group() trace.GroupID {
	if b.Tablet == "" {
		return b.Main
	}
	for _, t := range b.HostedTablets() {
		if t.Tablet == b.Tablet || t.String() == b.Tablet {
			return t.Group
		}
	}
	return 0
}
