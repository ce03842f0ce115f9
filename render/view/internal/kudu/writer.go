package kudu

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/traffic"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

// writerArrow is the arrow that shows where a client sends its writes for one tablet.
type writerArrow struct {
	viewmodel.Writer
	way route.Way
	// arrives is true if the writes reach a running server, even if that server cannot answer them.
	arrives bool
}

// writerArrows returns an arrow for each tablet that a client keeps writing to.
func (k *Picture) writerArrows() (all []writerArrow) {
	if !k.Layout.Writing || k.Frame.Lens {
		return nil
	}
	for _, c := range k.World.Clients {
		for _, server := range k.Layout.Servers {
			writesElsewhere := func(w viewmodel.Writer) bool { return w.Server != server.Node }
			writers := slices.DeleteFunc(slices.Clone(c.Writers), writesElsewhere)
			for i, w := range writers {
				all = append(all, k.arrowOf(w, c.ID, (float32(i)+0.5)/float32(len(writers))))
			}
		}
	}
	return all
}

// arrowOf returns the arrow from a client to the server that gets its writes for one tablet. The argument part, from 0
// to 1, says how far down the server's row the arrow aims. If the writes do not arrive, the arrow stops short of the
// server and of its stack of unread messages.
func (k *Picture) arrowOf(w viewmodel.Writer, client trace.NodeID, part float32) writerArrow {
	server := k.Frame.Node(w.Server)
	arrives := w.State != viewmodel.Searching && server.Runs() && k.World.Links.Reaches(client, w.Server)
	short := float32(1)
	if !arrives {
		short = traffic.UnreadWidth + 9
	} else if server.HasBacklog() {
		short = traffic.UnreadWidth + 4
	}
	way := k.Layout.WriterWay(k.Layout.Client(client), k.Layout.Server(w.Server), part, short)
	return writerArrow{Writer: w, way: way, arrives: arrives}
}

func (k *Picture) drawWriter(w writerArrow) {
	const head, questionRadius = 12, 9
	color, _ := k.mark(w.Tablet).Colors()
	line, mark := draw.Style{Stroke: draw.Solid(color), Width: paint.StrokeArc}, legend.Writes
	if w.State != viewmodel.Writing || !w.arrives {
		line.Dash, mark = draw.Dash{On: 7, Off: 5}, legend.StuckWrites
	}
	tip, right := w.way[len(w.way)-1], draw.Point{X: 1}
	k.pen.Marks.Add(mark)
	// A dark edge keeps the arrow visible on a light background.
	casing := draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: line.Width + 1, Dash: line.Dash}
	k.pen.List.Polyline(casing, w.way[:len(w.way)-1]...)
	k.pen.List.Polyline(line, w.way[:len(w.way)-1]...)
	k.pen.Take(paint.Around(tip.Add(-head/2, 0), head+8, head))
	k.pen.Avoid(w.way...)
	switch w.State {
	case viewmodel.Writing, viewmodel.Waiting:
		k.pen.ArrowHead(tip, right, head, color)
		if !w.arrives {
			k.pen.Barrier(tip.Add(2, 0), right)
		}
	case viewmodel.Searching:
		at := tip.Add(-head/2, 0)
		k.pen.List.Circle(at, questionRadius, draw.Style{Fill: draw.Solid(draw.Background), Stroke: line.Stroke, Width: 2})
		k.pen.Write(paint.Around(at, 2*questionRadius, 2*questionRadius), paint.Centred(paint.Strong(draw.AlarmGlyph)), "?")
	}
}

// writeWorkload writes the progress and the problems of a client's workload below the client.
func (k *Picture) writeWorkload(c content.Client, area draw.Rect) {
	say := func(style draw.TextStyle, words string) {
		size := annotationSize(style, words)
		left := k.pen.Within(paint.Centre(area).X-size.X/2, size.X)
		k.writeAnnotation(draw.Box(left, area.Min.Y, size.X, size.Y), style, words)
		area.Min.Y += size.Y
	}
	if c.Process != trace.Running {
		say(paint.Strong(draw.AlarmGlyph), c.Process.String())
		return
	}
	progress, trouble := eventtext.Writers(k.Frame.Trace(), c.Writers)
	if progress != "" {
		say(paint.Small(draw.Muted), progress)
	}
	if trouble != "" {
		say(paint.Strong(draw.AlarmGlyph), trouble)
	}
}

// drawAnswersAbove draws a client's outcome above the client. Above that it draws the last table change that a master
// confirmed.
func (k *Picture) drawAnswersAbove(c content.Client, place *layout.Client) {
	room := place.Outcome
	stack := func(pill widget.Pill) draw.Rect {
		left := max(room.Min.X, paint.Round(paint.Centre(place.Box).X-pill.Size.X/2))
		box := draw.Box(left, room.Max.Y-pill.Size.Y, pill.Size.X, pill.Size.Y)
		room.Max.Y = box.Min.Y - 4
		return box
	}
	if o, found := k.outcomeOf(c, room); found {
		k.drawOutcome(c, o, stack(o.pill))
	}
	if c.Told == nil || c.HasOutcome && c.Told.Invoke == c.Invoke {
		return
	}
	pill := widget.NewPill(toldBy(c.Told)+" "+paint.Quoted(eventtext.Says(c.Told)), room.Dx())
	if box := stack(pill); k.pen.Free(paint.Inset(box, 2)) || len(k.Layout.Clients) == 1 {
		pill.Draw(k.pen, box, draw.Hair, draw.Text)
		k.pen.Take(box)
	}
}
