package session

import (
	"errors"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// try runs another variant, and plays the moment that decides whether it helps.
func (s *Session) try(x protocol.Intent) error {
	if _, err := s.run.simulation(); err != nil || s.tree.scene.Sandbox {
		return errors.New("try: only a simulated lesson has variants to try")
	}
	o := s.tree.options
	o.Variant = ""
	original, err := runScript(s.tree.scene, o)
	if err != nil {
		return err
	}
	if err := s.variant(x); err != nil {
		return err
	}
	s.notice = ""
	s.player.SeekStop(decisiveStop(original.data(), s.run.data()) - 1)
	s.Display.follow()
	return s.step(protocol.Intent{Type: "step", Unit: "stop", Animate: x.Animate})
}

// decisiveStop returns the stop that shows how a variant fares: the first at which it has gone wrong, else the last one that the
// original does not have, else the last of all.
func decisiveStop(original, tried *runData) int {
	if n := compare.FirstBadStop(tried.Run); n > 0 {
		return n
	}
	for i, stop := range slices.Backward(tried.Stops) {
		if i > 0 && !slices.ContainsFunc(original.Stops, func(same scenes.Stop) bool { return same.Line == stop.Line }) { // the first only sets the scene
			return i + 1
		}
	}
	return len(tried.Stops)
}
