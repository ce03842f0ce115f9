package payload

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/piece"
)

// card is a message about tablets, which are drawn in it as they are everywhere else.
type card struct {
	lines   []piece.Item
	caption string // below a report, which has the shape of its server
}

const (
	mostTablets = 4 // in one message; more are counted
	cardLine    = 19
	captionHigh = 15
	reportWidth = 72 // so that an empty report looks empty
)

// ofTablets returns the payload of a report, of rows, of locations or of a master's task. It reports false for others.
func (v message) ofTablets() (Payload, bool) {
	if v.Matrix == nil {
		return Payload{}, false
	}
	content := vocab.ContentOf(v.trace, v.send)
	slices.SortFunc(content.Tablets, func(a, b vocab.TabletInfo) int { return v.mark(a).Hue - v.mark(b).Hue })
	sender, receiver := v.trace.Node(v.event.Node), v.trace.Node(v.event.Peer)
	if kind := vocab.KindOf(v.trace, v.event); kind.IsReport() {
		slot := panel.Slot{Node: v.event.Peer, Kind: panel.ServerSlot, Server: sender.Name}
		return Payload{card: v.report(kind, sender.Name, content.Tablets), Slot: slot}, true
	}
	if len(content.Tablets) == 0 {
		return Payload{}, false
	}
	item := piece.Item{About: v.mark(content.Tablets[0]), Words: trace.Counted(content.Rows, "row")}
	switch {
	case sender.Kind == trace.Master && receiver.Kind == trace.Client:
		return Payload{card: v.locations(content.Tablets)}, true
	case sender.Kind == trace.Master:
		task, _, _ := strings.Cut(v.text, " "+content.Tablets[0].Tablet)
		item = piece.Item{Words: strings.TrimSuffix(task, " tablet"), Tablets: []piece.Tablet{*item.About}}
	case sender.Kind == trace.Client && content.Rows == 0:
		item.Words = "read"
	}
	return Payload{card: &card{lines: []piece.Item{item}}}, true
}

func (v message) mark(t vocab.TabletInfo) *piece.Tablet {
	return new(v.Matrix.Mark(v.TabletName(t.Tablet)))
}

func (v message) locations(tablets []vocab.TabletInfo) *card {
	if len(tablets) > mostTablets {
		return &card{lines: []piece.Item{{Words: trace.Counted(len(tablets), "location")}}}
	}
	c := &card{}
	for _, t := range tablets {
		item := piece.Item{About: v.mark(t), Words: "ask " + t.Leader}
		if t.Leader == "" {
			item.Words = "no leader"
		}
		c.lines = append(c.lines, item)
	}
	return c
}

// report returns a small picture of a server, with the tablets that it tells of.
func (v message) report(kind vocab.MessageKind, server string, tablets []vocab.TabletInfo) *card {
	item, caption := piece.Item{Words: server, MinWidth: reportWidth}, kind.String()
	_, described := v.trace.Message(v.send)
	switch {
	case kind == vocab.EmptyReport:
		caption = "no news"
	case !described: // what it carries is not known, so it must not look empty
		return &card{lines: []piece.Item{{Words: server + ": " + caption}}}
	case kind == vocab.Register && len(tablets) > 0:
		caption = vocab.FullReport.String()
	case kind == vocab.Report && len(tablets) == 1 && tablets[0].Leader != "":
		caption = tablets[0].Leader + " leads it"
	}
	if v.Versions && len(tablets) == 1 {
		caption = kind.String() + ": " + tablets[0].Version.String()
	}
	if len(tablets) > mostTablets {
		item.Words += ": " + trace.Counted(len(tablets), "tablet")
		tablets = nil
	}
	for _, t := range tablets {
		item.Tablets = append(item.Tablets, *v.mark(t))
	}
	return &card{lines: []piece.Item{item}, caption: caption}
}

func (c *card) size() draw.Point {
	size := draw.Point{X: paint.Measure(paint.Small(0), c.caption), Y: float32(len(c.lines))*cardLine + 5}
	for _, item := range c.lines {
		size.X = max(size.X, item.Width()+14)
	}
	if c.caption != "" {
		size.Y += captionHigh
	}
	return size
}

func (c *card) draw(p *paint.Pen, box draw.Rect, line draw.Token) {
	style, radius := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(line), Width: paint.StrokeChip}, float32(10)
	if c.caption != "" {
		box.Max.Y -= captionHigh
		style.Fill, radius = draw.Solid(draw.Raise), 4
		text := paint.Centred(paint.Small(draw.Text))
		middle := draw.Point{X: paint.Centre(box).X, Y: box.Max.Y + captionHigh/2 + 1}
		below := paint.Around(middle, paint.Measure(text, c.caption)+4, captionHigh-1)
		p.List.Rect(below, 2, draw.Style{Fill: draw.Solid(draw.Background)})
		p.Write(below, text, c.caption)
	}
	p.List.Rect(box, radius, style)
	for i, item := range c.lines {
		item.Draw(p, draw.Box(box.Min.X+7, box.Min.Y+2.5+float32(i)*cardLine, box.Dx()-14, cardLine))
	}
}
