// Package ringclient paints a client of a Paxos ring: its name, and its pending request or latest answer.
package ringclient

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

// Draw draws a client with its latest operation. In a simulated run, it draws the operation only if that reads or
// writes the row with the given key.
func Draw(b *canvas.Board, client *viewmodel.Client, spot *grouplayout.Spot, key string) {
	radius := spot.Box.Dy() / 2
	style, ink := nodeicon.BoxStyle(b.Pen, client.Process)
	b.Pen.List.Rect(spot.Box, radius, style)
	b.Pen.Take(spot.Box)
	b.DrewShape(query.Subject{Kind: query.NodeSubject, Node: client.ID}, b.Outlined(spot.Box, radius, style))
	b.Pen.Write(paint.Inset(spot.Box, 2), paint.Centred(paint.Strong(ink)), eventtext.Caller(client))
	switch {
	case client.Invoke == trace.NoEvent:
	case !client.Frame.Logged && eventtext.Operation(client.Frame, client.Invoke).Object != key:
	case client.Return == trace.NoEvent:
		writeRequest(b.Pen, client, spot)
	default:
		drawAnswer(b, client, spot)
	}
}

// Coordinator returns the node that has read a client's pending request, or 0 if there is none.
func Coordinator(client *viewmodel.Client) trace.NodeID {
	if client.Invoke == trace.NoEvent || client.Return != trace.NoEvent {
		return 0
	}
	f := client.Frame
	for _, e := range f.Trace().Events[client.Invoke : f.State.Event()+1] {
		if e.Kind == trace.Receive && e.Peer == client.ID {
			return e.Node
		}
	}
	return 0
}

// WaitsFor returns the coordinator that a client is waiting for. Unlike Coordinator, it returns 0 while a message to or
// from the client is drawn.
func WaitsFor(client *viewmodel.Client) trace.NodeID {
	for _, m := range client.Frame.Messages {
		if m.Event.Node == client.ID || m.Event.Peer == client.ID {
			return 0
		}
	}
	return Coordinator(client)
}

func aligned(spot *grouplayout.Spot, size draw.Point) draw.Rect {
	area := spot.Status
	return draw.Box(area.Min.X+(area.Dx()-size.X)*float32(spot.Align)/2, area.Min.Y, size.X, size.Y)
}

func writeRequest(p *paint.Pen, client *viewmodel.Client, spot *grouplayout.Spot) {
	_, value := vocab.CarriedValue(eventtext.Text(client.Frame, client.Invoke))
	words, width := "waits", float32(0)
	if value != "" {
		words, width = "writes", widget.ValueWidth(value)+5
	}
	style := paint.Small(draw.Muted)
	box := aligned(spot, draw.Point{X: paint.Measure(style, words) + width + 1, Y: widget.ChipHigh})
	p.Take(box)
	box.Min.X += p.Write(box, style, words) + 5
	if value != "" {
		widget.Value(p, box, value)
	}
}

func drawAnswer(b *canvas.Board, client *viewmodel.Client, spot *grouplayout.Spot) {
	t := b.Trace()
	result := t.Text(t.Events[client.Return].Text)
	told := widget.NewPill(answer(client, result), spot.Status.Dx())
	box := aligned(spot, told.Size)
	line, words := draw.Muted, draw.Text
	_, failed := vocab.ParseException(result)
	if failed || client.Wrong() {
		line, words = draw.Alarm, draw.AlarmGlyph
	}
	told.Draw(b.Pen, box, line, words)
	b.Pen.Take(box)
	b.DrewShape(client.Answer(), b.Rounded(box, widget.PillRadius))
}

// answer returns the label of a client's result. Conditional and unconditional writes get the same label when they
// succeed.
func answer(client *viewmodel.Client, result string) string {
	switch {
	case client.Frame.Logged:
	case result == vocab.ResultApplied, result == vocab.ResultOK:
		return "✓ written"
	case result == vocab.ResultNoRow:
		return "It is empty."
	}
	return eventtext.Says(client)
}
