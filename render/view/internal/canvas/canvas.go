// Package canvas has the state that all painters of a frame share: the pen, and a record of where each item was drawn.
// The record is used to move a message to its destination, to highlight a stop's subject, and to find what the user
// clicked.
package canvas

import (
	"iter"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Board is the shared state of one frame while that frame is being painted.
type Board struct {
	query.State
	query.Focus
	Pen   *paint.Pen
	Main  trace.GroupID // Main is the raft group of the masters or members.
	Now   trace.Time
	Since trace.EventID // Since is the event of the previous stop, or NoEvent if there is none.

	// Unread records where each message that waits to be read was drawn.
	Unread []Unread

	slots map[Slot]draw.Point
	drawn []drawn
}

// Unread is the position of one waiting message, in the stack beside its receiver.
type Unread struct {
	Send trace.EventID
	Box  draw.Rect
}

// Slot identifies a place in a node's drawn state that an arriving message moves into, such as a position in its log.
type Slot struct {
	Node   trace.NodeID
	Kind   SlotKind
	Index  uint64 // Index is the log index of an EntrySlot.
	Server string
}

// SlotKind says which part of a node's state a Slot is.
type SlotKind uint8

// These are the kinds of Slot.
const (
	EntrySlot SlotKind = iota
	AcceptedSlot
	RowSlot
	ServerSlot // ServerSlot is a tablet server's place in a master's memory.
	ValueSlot  // ValueSlot is the free place after the values that a member stores, where a new one would go.
)

// Place returns the position of a slot. It reports false if the slot has not been drawn in this frame.
func (b *Board) Place(s Slot) (draw.Point, bool) {
	at, ok := b.slots[s]
	return at, ok
}

// AddSlot records the position at which a slot was drawn.
func (b *Board) AddSlot(s Slot, at draw.Point) {
	if b.slots == nil {
		b.slots = map[Slot]draw.Point{}
	}
	b.slots[s] = at
}

// Shape is the area that an item was drawn in, with the means to highlight the item.
type Shape struct {
	Box draw.Rect
	// Outline draws the item's outline in the given style. If it is nil, a plain rectangle is used to highlight the
	// item.
	Outline func(draw.Style)
	Bold    bool // Bold is true if the item already has a bold outline, and needs no highlight.
}

// drawn records one drawn item that a stop can point at.
type drawn struct {
	item query.Subject
	Shape
}

// Drew records the box in which an item, such as a node or a log entry, was drawn. Use DrewShape if its highlight
// should not be a plain rectangle.
func (b *Board) Drew(item query.Subject, box draw.Rect) { b.DrewShape(item, Shape{Box: box}) }

// DrewShape records the shape in which an item was drawn, so that the item can be highlighted or clicked.
func (b *Board) DrewShape(item query.Subject, shape Shape) {
	b.drawn = append(b.drawn, drawn{item, shape})
}

// DrewBold records the box of an item that was already drawn with a bold outline, so that it is not highlighted again.
func (b *Board) DrewBold(item query.Subject, box draw.Rect) {
	b.DrewShape(item, Shape{Box: box, Bold: true})
}

// Rounded returns the shape of a rectangle with round corners.
func (b *Board) Rounded(box draw.Rect, radius float32) Shape {
	return Shape{Box: box, Outline: func(style draw.Style) { b.Pen.List.Rect(box, radius, style) }}
}

// Outlined returns the shape of a rounded rectangle that was drawn in the style own. If that style is dashed, the
// highlight is dashed too, because dashes show that a node is down.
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

// Cornered returns a shape that is highlighted by four corner brackets. A full outline around a node would look like
// its election timer, and an outline around a cut would cover the cut.
func (b *Board) Cornered(box draw.Rect) Shape { return b.CorneredBy(box, max(box.Dx(), box.Dy())) }

// CorneredBy is like Cornered, but limits the arms of the brackets to the length longest. It suits long boxes.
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

// Items returns everything that was drawn, each with its box.
func (b *Board) Items() iter.Seq2[query.Subject, draw.Rect] {
	return func(yield func(query.Subject, draw.Rect) bool) {
		for i := range b.drawn {
			if !yield(b.drawn[i].item, b.drawn[i].Box) {
				return
			}
		}
	}
}

// Under returns the subject that was drawn at a point. It ignores containers, such as nodes, disks, memories, log
// columns and loops around members.
func (b *Board) Under(at draw.Point) (query.Subject, bool) {
	holders := []query.SubjectKind{
		query.NodeSubject, query.ShelfSubject, query.IndexSubject, query.HoldersSubject, query.VotersSubject,
	}
	for _, d := range b.drawn {
		if d.Box.Contains(at) && !slices.Contains(holders, d.item.Kind) {
			return d.item, true
		}
	}
	return query.Subject{}, false
}

// About reports whether the current stop highlights the given item, or something that includes it.
func (b *Board) About(item query.Subject) bool {
	return slices.ContainsFunc(b.Subjects, func(s query.Subject) bool { return s.Includes(item) })
}

// Where returns the shape in which a subject was drawn, and reports false if it was not drawn. For a cell that was not
// drawn itself, it returns the log entry that set the cell, or else the disk or memory that holds the cell.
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
			case !choice.Includes(d.item):
			case shape.Box.Empty() || s.Kind == query.MessageSubject:
				// A message may be drawn both in an inbox and in flight. The one in flight is drawn last, and is
				// preferred.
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

// Group returns the raft group whose logs are shown. That is the group of b.Tablet if it is set, and b.Main otherwise.
// It returns 0 if no server has that tablet.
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
