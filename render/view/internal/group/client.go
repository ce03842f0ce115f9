package group

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
)

func (g *Picture) drawClient(c *viewmodel.Client) {
	box := g.Plan.Spot(c.ID).Box
	style, ink := nodeicon.BoxStyle(g.pen, c.Process)
	text := draw.TextStyle{Font: draw.SansSemi, Size: paint.SizePill, Align: draw.Center, Color: draw.Solid(ink)}
	g.pen.List.Rect(box, box.Dy()/2, style)
	g.pen.Write(paint.Inset(box, 2), text, eventtext.Caller(c))
	g.pen.Take(box)
	g.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: c.ID}, g.Board.Outlined(box, box.Dy()/2, style))
}

// writeCrowd writes the total number of clients above the single client that represents them all.
func (g *Picture) writeCrowd() {
	if g.Plan.Crowd == 0 || len(g.Frame.Clients) == 0 {
		return
	}
	box := g.Plan.Spot(g.Frame.Clients[0].ID).Box
	above := draw.Box(box.Min.X-6, box.Min.Y-paint.LineHeight-2, box.Dx()+12, paint.LineHeight)
	if g.pen.Free(above) {
		g.pen.Write(above, paint.Centred(paint.Small(draw.Muted)), "one of "+strconv.Itoa(g.Plan.Crowd)+" clients")
		g.pen.Take(above)
	}
}

// writeRequest writes the request that a client is waiting on, or the answer that it received.
func (g *Picture) writeRequest(c *viewmodel.Client) {
	if !c.Stranger() && g.Frame.Unscripted() && c.HasWorkload() && !c.HasNews() {
		g.writeAtClient(g.Plan.Spot(c.ID), paint.Small(draw.Muted), g.workloadWords(c), false)
		return
	}
	if c.Invoke == trace.NoEvent || c.Stranger() {
		return
	}
	spot, operation := g.Plan.Spot(c.ID), eventtext.Text(g.Frame, c.Invoke)
	var value string
	if g.Frame.Traits.Ballots {
		_, value = vocab.CarriedValue(operation)
	}
	switch says := eventtext.Says(c); {
	case c.Return == trace.NoEvent && value != "":
		area := spot.Status
		area.Max.Y = min(area.Max.Y, area.Min.Y+2*paint.ChipHeight)
		annotation.Set(g.pen, area, spot.Align, []annotation.Annotation{muted("wants"), {Value: value}})
	case c.Return == trace.NoEvent:
		g.writeAtClient(spot, paint.Small(draw.Muted), "waits: "+paint.Asked(eventtext.Operation(g.Frame, c.Invoke)), false)
	default:
		if value != "" && says == vocab.ResultApplied {
			says = paint.Clip(value, 8) + " is applied"
		}
		g.Board.Drew(c.Answer(), g.writeAtClient(spot, paint.Strong(draw.Text), paint.Quoted(says), c.Wrong()))
	}
	if c.Wrong() {
		g.writeToldBefore(c, spot)
	}
}

// writeAtClient draws text in a client's status area, and returns the box that it used. If wrong is true, it adds a
// "Wrong answer" chip below the text.
func (g *Picture) writeAtClient(spot *grouplayout.Spot, style draw.TextStyle, text string, wrong bool) draw.Rect {
	area := spot.Status
	style.Align = spot.Align
	if wrong {
		area.Max.Y -= paint.ChipHeight + 2
	} else if spot.Align == draw.Left && paint.Measure(style, text) <= area.Dx() {
		area.Min.Y = spot.At.Y - paint.LineHeight/2
	}
	bottom, width := g.pen.Paragraph(area, style, text), paint.Measure(style, text)
	if wrong {
		alarm := []paint.Word{{Glyph: paint.CrossGlyph, Gap: paint.TagGap}, paint.Say(draw.SansSemi, draw.Text, "Wrong answer")}
		if paint.ChipWidth(alarm) > area.Dx() {
			alarm[1].Text = "Wrong"
		}
		below := draw.Box(area.Min.X, bottom, area.Dx(), paint.ChipHeight+4)
		annotation.Set(g.pen, below, spot.Align, []annotation.Annotation{{Words: alarm, Chip: true, Alarm: true}})
		bottom, width = below.Max.Y, max(width, paint.ChipWidth(alarm))
	}
	width = min(width, area.Dx())
	box := draw.Box(area.Min.X+(area.Dx()-width)*float32(spot.Align)/2, area.Min.Y, width, bottom-area.Min.Y)
	g.pen.Take(box)
	return box
}

// writeToldBefore writes a client's previous answer above the client, if the previous request was about the same table
// or key as the latest one.
func (g *Picture) writeToldBefore(c *viewmodel.Client, spot *grouplayout.Spot) {
	target := func(invoke trace.EventID) string { return eventtext.Operation(g.Frame, invoke).Object }
	before, found := c.Before()
	if !found || target(before.Invoke) != target(c.Invoke) || spot.Align != draw.Center || g.Plan.Brief {
		return
	}
	style, width := paint.Centred(paint.Small(draw.Muted)), spot.Status.Dx()
	lines := append([]string{"was told before:"}, paint.Wrap(style, paint.Quoted(eventtext.Says(&before)), width)...)
	height := float32(len(lines)) * paint.LineHeight
	above := draw.Box(spot.Status.Min.X, spot.Box.Min.Y-height-7, width, height)
	if !g.pen.Free(above) {
		return
	}
	for i, words := range lines {
		g.pen.WriteAndTake(draw.Box(above.Min.X, above.Min.Y+float32(i)*paint.LineHeight, width, paint.LineHeight), style, words)
	}
}
