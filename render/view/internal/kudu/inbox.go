package kudu

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/viewmodel"
)

const (
	inboxRow     = 26
	inboxPadding = 8
	inboxRadius  = 8
	// mostInboxRows is how many messages an open inbox lists. A last row stands for any others.
	mostInboxRows = 5
)

// opensInbox reports whether the stop points at the inbox of a node that is still paused. The unread messages are then
// listed, instead of being drawn as a small stack.
func (k *Picture) opensInbox(n *viewmodel.Node) bool {
	isItsInbox := func(s query.Subject) bool { return s.Kind == query.InboxSubject && s.Node == n.ID }
	return n != nil && n.Process == trace.Paused && n.HasBacklog() && slices.ContainsFunc(k.Frame.Subjects(), isItsInbox)
}

// drawOpenInbox lists beside a master the messages that wait for it, in the order of their arrival. It reports
// whether there was room for that.
func (k *Picture) drawOpenInbox(n *viewmodel.Node) bool {
	title := eventtext.Name(k.Frame.Trace(), n.ID) + "'s unread messages"
	rows := inboxRows(k.Frame.Trace(), n.Unread)
	titleStyle, rowStyle := paint.Small(draw.Muted), paint.Strong(draw.Text)

	width := paint.Measure(titleStyle, title)
	for _, row := range rows {
		width = max(width, paint.Measure(rowStyle, row)+2*inboxPadding)
	}
	size := draw.Point{X: paint.Ceil(width) + 2*inboxPadding, Y: float32(len(rows)+1)*inboxRow + inboxPadding}
	master := k.Layout.Master(n.ID).Box
	box := draw.Box(master.Max.X+10, master.Min.Y, size.X, size.Y)
	if k.Layout.Upright {
		box = draw.Box(master.Min.X, master.Max.Y+10, size.X, size.Y)
	}
	if !k.pen.Free(box) {
		return false
	}

	k.pen.List.Rect(box, inboxRadius, draw.Style{Fill: draw.Solid(draw.Background)})
	line := draw.Box(box.Min.X+inboxPadding, box.Min.Y+2, size.X-2*inboxPadding, inboxRow-3)
	k.pen.Write(line, titleStyle, title)
	for i, row := range rows {
		line = draw.Box(line.Min.X, box.Min.Y+float32(i+1)*inboxRow+2, line.Dx(), line.Dy())
		k.pen.List.Rect(line, 4, draw.Style{Fill: draw.Fade(draw.Muted, 0.15)})
		k.pen.Write(draw.Box(line.Min.X+inboxPadding, line.Min.Y, line.Dx()-inboxPadding, line.Dy()), rowStyle, row)
	}
	k.pen.Take(box)
	k.Board.DrewShape(query.Subject{Kind: query.InboxSubject, Node: n.ID}, k.Board.Rounded(box, inboxRadius))
	return true
}

func inboxRows(t *trace.Trace, unread []trace.EventID) (rows []string) {
	for _, send := range unread[:min(len(unread), mostInboxRows)] {
		words := payload.PlainLabel(t.Text(t.Events[send].Text))
		if vocab.RoutineOf(t, send) == vocab.Handshake {
			words = paint.Quoted("Connect?")
		}
		rows = append(rows, eventtext.Name(t, t.Events[send].Node)+": "+words)
	}
	if more := len(unread) - len(rows); more > 0 {
		rows = append(rows, "and "+trace.Counted(more, "other message"))
	}
	return rows
}
