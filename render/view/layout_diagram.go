package view

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// arrangement says how the nodes share the stage with a diagram.
type arrangement uint8

const (
	alone  arrangement = iota
	column             // at its left, laid out as on a phone
	band               // in a row above it
)

// Measures of the nodes beside or above a diagram.
const (
	columnsFrom             = 740 // the least width for both side by side
	columnLeast, columnMost = 350, 440
	columnTop               = 108 // the centre of the upper master, below the page's buttons
	diagramTop              = 40  // below the stage's title and the page's buttons
	bandRadius, bandLeast   = 28, 22
	bandTitle               = 28
	bandPill                = 62
	bandCard                = 24
)

// NewDiagramLayout is NewLayout with room for a diagram. The nodes keep their roles and messages, and have fewer words.
func NewDiagramLayout(size draw.Point, t *trace.Trace, cluster int) Layout {
	if size.X < columnsFrom {
		l := newLayout(size, t, cluster, band)
		l.Diagram = draw.Rect{Min: draw.Point{X: paint.Edge, Y: l.Size.Y + 4}, Max: size.Add(-paint.Edge, -2)}
		return l
	}
	width := paint.Round(max(columnLeast, min(size.X*0.42, columnMost)))
	l := newLayout(draw.Point{X: width, Y: size.Y}, t, cluster, column)
	side := max(paint.Edge, min((size.X-columnsFrom)/8, paint.Margin))
	l.Diagram = draw.Rect{Min: draw.Point{X: width + side/2, Y: diagramTop}, Max: size.Add(-side, -4)}
	return l
}

// bandPlaces puts a client and the masters in one row and the servers in another, and makes the layout as low as these. It returns
// the masters that have room.
func (l *Layout) bandPlaces(masters, servers, clients []Place) []Place {
	left := float32(paint.Edge)
	if len(clients) > 0 {
		left += bandPill
	}
	room := l.Size.X - paint.Edge - left
	shown := max(0, min(len(masters), int(room/(2*bandLeast+4))))
	l.more += len(masters) - shown
	pitch := room / float32(max(1, shown))
	y := float32(bandRadius + 5)
	if l.titled = l.Size.X >= 500 && l.Size.Y >= 380; l.titled {
		y += bandTitle
	}
	for i := range masters[:shown] {
		masters[i].At = draw.Point{X: paint.Round(left + (float32(i)+0.5)*pitch), Y: y}
		masters[i].Radius, masters[i].Words = min(bandRadius, paint.Round(pitch/2-2)), Silent
	}
	for i := range clients {
		clients[i].At = draw.Point{X: paint.Edge + bandPill/2, Y: y}
	}
	l.high, l.floor = pillHeightPhone, y+bandRadius+paint.LineHeight+4
	if l.Size.Y = l.floor; len(servers) > 0 {
		l.Size.Y += bandCard + 4
		pitch := (l.Size.X - paint.Edge) / float32(len(servers))
		l.card = draw.Point{X: paint.Round(pitch - paint.Edge), Y: bandCard}
		for i := range servers {
			servers[i].At = draw.Point{X: paint.Round(paint.Edge/2 + (float32(i)+0.5)*pitch), Y: l.floor + bandCard/2}
		}
	}
	return masters[:shown]
}

// wordsInBand writes the one thing that matters most below a master.
func (n *node) wordsInBand(p *paint.Pen) {
	words := n.life()
	if k, ok := n.retrying(); words == nil && ok {
		words = []paint.Word{paint.Say(draw.SansSemi, draw.Text, "Stuck: try "+strconv.Itoa(k.Try))}
	} else if words == nil && n.stale {
		words = []paint.Word{paint.Say(draw.SansSemi, draw.Text, "STALE")}
	} else if words == nil {
		words = n.machine.Words()
	}
	n.scene.belowInBand(p, n.place, words)
}

// belowInBand writes words below a node. A client's are wider than its pill and come first, so the master beside it gives way.
func (s *scene) belowInBand(p *paint.Pen, at Place, words []paint.Word) {
	const clientRoom = bandPill + 20
	room := (s.layout.Size.X-bandPill)/float32(max(1, s.masters)) - 4
	if at.Kind == trace.Client {
		room = clientRoom
	}
	for i := range words {
		words[i].Size = paint.SizeSmall
	}
	words = paint.Fitting(words, room)
	span, top := paint.LineWidth(words), s.layout.floor-paint.LineHeight-2
	left := p.Within(at.At.X-span/2, span)
	if behind := float32(clientRoom + paint.Edge + 4); at.Kind != trace.Client && left < behind && !p.Free(draw.Box(left, top+paint.LineHeight-6, behind-left, 2)) {
		left, words = behind, paint.Fitting(words, at.At.X+room/2-behind)
	}
	if words != nil {
		p.Label(left, top, words)
	}
}

// wordsInBand writes a client's last result below it.
func (c *client) wordsInBand(p *paint.Pen) {
	if c.answer == trace.NoEvent {
		return
	}
	words := []paint.Word{paint.Say(draw.SansSemi, draw.Text, c.scene.text(c.answer))}
	if c.scene.model.Illegal[c.answer] {
		words[0].Color, words[0].Gap = draw.AlarmGlyph, 4
		words = append(words, paint.Word{Glyph: paint.CrossGlyph})
	}
	c.scene.belowInBand(p, c.place, words)
}
