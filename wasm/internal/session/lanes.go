package session

import (
	"fmt"

	"tabletop/wasm/internal/protocol"
)

// magnify changes what part of the run the lanes show: by a factor about a place or the cursor, by a part of their width,
// or, with neither, back to the whole.
func (d *Display) magnify(x protocol.Intent) error {
	whole := d.lanes.Whole()
	switch {
	case x.Factor != nil && *x.Factor <= 0:
		return fmt.Errorf("zoom: factor: a number above 0 is expected")
	case x.Factor != nil:
		at := d.player.At()
		if x.AtUs != nil {
			at = *x.AtUs
		}
		d.zoom = d.zoom.About(whole.X(at), *x.Factor)
	case x.By != nil:
		d.zoom = d.zoom.Pan(*x.By)
	default:
		d.zoom.From, d.zoom.To = 0, 0
	}
	return nil
}

// scale tells what part of the run the lanes show.
func (d *Display) scale() protocol.Lanes {
	whole := d.lanes.Whole()
	from, width := d.zoom.From, d.zoom.Width()
	return protocol.Lanes{Zoom: 1 / width, FromUs: whole.Time(from), ToUs: whole.Time(from + width)}
}
