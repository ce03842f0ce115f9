package widget

import (
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Holding is the state of a key's value at one node, which determines how its Tile looks.
type Holding uint8

// These are the states of a value.
const (
	InEffect  Holding = iota
	BesideLog         // BesideLog is an applied value that is drawn faintly, because the picture is about the log.
	Waiting           // Waiting is a value that was received but not yet applied.
	Unsynced          // Unsynced is a waiting value that is not yet on disk.
	OnDisk            // OnDisk is a value on the disk of a crashed node.
)

// Tile draws one value of a key-value store. It is grey, because colours stand for terms.
type Tile struct {
	query.Value
	Holding Holding
	Size    float32 // Size is the font size of the tile's text.
}

func (t Tile) words(ink draw.Token) (draw.TextStyle, string) {
	style := draw.TextStyle{Font: draw.SansSemi, Size: t.Size, Align: draw.Center, Color: draw.Solid(ink)}
	return style, paint.Clip(t.String(), 2*LongestValue)
}

// Width returns the tile's preferred width, with the given padding on each side.
func (t Tile) Width(padding float32) float32 {
	return paint.Ceil(paint.Measure(t.words(0)) + 2*padding)
}

// Draw draws the tile into box and reserves its space. An outdated value gets a double outline outside the box.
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
	p.Mark(look.mark, box, look.fill)
	// An outdated value gets a double outline, except beside a log, where that outline means a conflicting entry.
	if t.Outdated && t.Holding != BesideLog {
		p.Mark(legend.OutdatedValue, paint.Inset(box, -3), 0)
	}
	style, text := t.words(look.ink)
	p.Write(paint.Inset(box, 3), style, text)
	p.Take(box)
}
