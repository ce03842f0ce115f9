package session

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// magnify changes what part of the run the lanes show: by a factor about a place or the cursor, by a part of their width,
// or, with neither, back to the whole.
func (s *Session) magnify(x protocol.Intent) error {
	whole := s.lanes.Whole()
	switch {
	case x.Factor != nil && *x.Factor <= 0:
		return fmt.Errorf("zoom: factor: a number above 0 is expected")
	case x.Factor != nil:
		at := s.player.At()
		if x.AtUs != nil {
			at = *x.AtUs
		}
		s.zoom = s.zoom.About(whole.X(at), *x.Factor)
	case x.By != nil:
		s.zoom = s.zoom.Pan(*x.By)
	default:
		s.zoom.From, s.zoom.To = 0, 0
	}
	return nil
}

// scale tells what part of the run the lanes show.
func (s *Session) scale() protocol.Lanes {
	whole := s.lanes.Whole()
	from, width := s.zoom.From, s.zoom.Width()
	return protocol.Lanes{Zoom: 1 / width, FromUs: whole.Time(from), ToUs: whole.Time(from + width)}
}

// Lane returns what lies under a point of the lanes: a node's id over its name, else an instant.
func (s *Session) Lane(x, y float32) (node string, at trace.Time) {
	if s.player == nil || s.area.Empty() {
		return "", 0
	}
	n, at := s.model.Under(s.lanes, s.half(), s.zoom, draw.Point{X: s.folded(x), Y: y})
	if n != 0 {
		return s.run().Trace.Node(n).ID, 0
	}
	return "", at
}
