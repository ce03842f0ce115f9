package kudu

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/piece"
	"tabletop/render/view/internal/traffic"
)

// mostCopies is how many copies are drawn. More would hide each other, and their new replicas show them too.
const mostCopies = 4

func (k *Picture) copies() []content.Copy {
	return k.World.Copies[:min(len(k.World.Copies), mostCopies)]
}

func (k *Picture) drawCopyWays() {
	for _, c := range k.copies() {
		k.traffic.DrawArrow(k.Layout.Way(c.Source, c.Target, false), draw.Text)
	}
}

// drawCopies draws each copy as a card on its way, like a report.
func (k *Picture) drawCopies() {
	for _, c := range k.copies() {
		item := piece.Item{Words: "copy"}
		if len(c.Tablets) > mostTablets || c.Tablets[0].Number == 0 {
			item.Words = "copy of " + trace.Counted(len(c.Tablets), "tablet")
		} else {
			for _, t := range c.Tablets {
				item.Tablets = append(item.Tablets, *k.mark(t))
			}
		}
		carried := card{lines: []piece.Item{item}}.payload()
		label := traffic.Label{Way: k.Layout.Way(c.Source, c.Target, false), Size: carried.Size}
		box, found := k.traffic.Moving(label, c.Progress), true
		if k.Frame.AtStop() || !k.pen.Free(box) {
			box, found = k.traffic.Settle(label, 0.5, false)
		}
		if found {
			carried.Draw(k.Board, box, draw.Text)
			k.pen.Take(box)
		}
	}
}
