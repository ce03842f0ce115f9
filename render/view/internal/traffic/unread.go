package traffic

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/board"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/shown"
)

// UnreadWidth is the width of a stack of unread messages.
const UnreadWidth = 22

// DrawUnread stacks the messages that came in a node's pause, if there is room around the middle of a left edge. Only
// Details has the stack, where each can be inspected.
func (t *Painter) DrawUnread(n *shown.Node, left draw.Point) {
	const height, pitch, most = 5, 8, 5
	if !t.Frame.AllMessages || !n.HasBacklog() {
		return
	}
	p, sends := t.Board.Pen, n.Unread[:min(len(n.Unread), most)]
	whole := float32(len(sends)-1)*pitch + height
	stack := draw.Box(left.X, left.Y-whole/2, UnreadWidth, whole)
	if !p.Free(stack) {
		return
	}
	p.Marks.Add(legend.Unread)
	p.Take(stack)
	for i, send := range sends {
		box := draw.Box(left.X, stack.Min.Y+float32(i)*pitch, UnreadWidth, height)
		p.List.Rect(box, 1, draw.Style{Fill: draw.Solid(draw.Muted), Stroke: draw.Solid(draw.NodeLine), Width: 1})
		t.Board.Unread = append(t.Board.Unread, board.Unread{Send: send, Box: box})
	}
}
