package traffic

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/viewmodel"
)

// UnreadWidth is the width of a stack of unread messages.
const UnreadWidth = 22

// DrawUnread draws a stack of the messages that wait for a node after its pause. The point left is the middle of the
// stack's left edge. It returns the stack's box, or an empty box if there is no backlog or no space.
func (t *Painter) DrawUnread(n *viewmodel.Node, left draw.Point, height float32) draw.Rect {
	const thickness, pitch = 4, 6
	if !n.HasBacklog() {
		return draw.Rect{}
	}
	p, sends := t.Board.Pen, n.Unread[:min(len(n.Unread), max(1, int(height/pitch)))]
	whole := float32(len(sends)-1)*pitch + thickness
	stack := draw.Box(left.X, left.Y-whole/2, UnreadWidth, whole)
	if !p.Free(stack) {
		return draw.Rect{}
	}
	p.Marks.Add(legend.Unread)
	p.Take(stack)
	for i, send := range sends {
		box := draw.Box(left.X, stack.Min.Y+float32(i)*pitch, UnreadWidth, thickness)
		p.List.Rect(box, 1, draw.Style{Fill: draw.Solid(draw.Muted)})
		t.Board.Unread = append(t.Board.Unread, canvas.Unread{Send: send, Box: box})
	}
	return stack
}
