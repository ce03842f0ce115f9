package session

import (
	"errors"

	"tabletop/wasm/internal/protocol"
)

// scrub goes to a share of the step that leads to the stop in sight.
func (s *Session) scrub(x protocol.Intent) error {
	if x.Slider == nil {
		return errors.New("scrub: slider is missing: a share of the step from 0 to 1 is expected")
	}
	if s.Scrubbed() == nil {
		return errors.New("scrub: there is no step here in which time passes")
	}
	s.player.Scrub(*x.Slider)
	return nil
}

// Scrubbed returns how much of the step to the stop in sight is played, from 0 to 1. It is nil where there is none to drag through.
func (s *Session) Scrubbed() *float64 {
	if !s.isOpen() || s.run.data().growing() || s.Display.beside != nil {
		return nil
	}
	if share, ok := s.player.Scrubbed(); ok {
		return &share
	}
	return nil
}
