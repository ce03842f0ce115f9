package widget

import (
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Holding says how a node holds a value of a store.
type Holding uint8

// The ways to hold a value.
const (
	InEffect  Holding = iota
	BesideLog         // in effect, and drawn quietly: the log is the subject
	Waiting           // received, not yet in effect
	Unsynced          // waiting, and not yet on disk
	OnDisk            // of a node that has crashed
)

// Tile is a value of a store. It has no colour, since a colour is a term.
type Tile struct {
	query.Value
	Holding Holding
	Size    float32 // of its text
}

func (t Tile) words(ink draw.Token) (draw.TextStyle, string) {
	return draw.TextStyle{Font: draw.SansSemi, Size: t.Size, Align: draw.Center, Color: draw.Solid(ink)}, paint.Clip(t.String(), 2*LongestValue)
}

// Width returns how wide the tile wants to be, with a padding at each side.
func (t Tile) Width(padding float32) float32 {
	return paint.Ceil(paint.Measure(t.words(0)) + 2*padding)
}

// Draw draws the tile into a box, and keeps words off it. The outline of an outdated value lies outside the box.
func (t Tile) Draw(p *paint.Pen, box draw.Rect) {
	look := [...]struct {
		mark      legend.Mark
		fill, ink draw.Token
	}{
		InEffect:  {legend.Value, draw.Muted, draw.Background},
		BesideLog: {legend.Value, draw.Rule, draw.Text},
		Waiting:   {legend.WaitingValue, draw.Muted, draw.Text},
		Unsynced:  {legend.Unsynced, draw.Muted, draw.Text},
		OnDisk:    {legend.Value, draw.Raise, draw.Muted},
	}[t.Holding]
	if p.Mark(look.mark, box, look.fill); t.Outdated && t.Holding != BesideLog { // there the same outline means a conflict
		p.Mark(legend.OutdatedValue, paint.Inset(box, -3), 0)
	}
	style, text := t.words(look.ink)
	p.Write(paint.Inset(box, 3), style, text)
	p.Take(box)
}
