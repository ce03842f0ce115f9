package session

import (
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// UnitChange is the unit by which the Learn layout steps through a live run. One such step goes to the next notable
// event, a narration.Change. It can be given for a single step, but cannot become the player's default unit.
const UnitChange = "change"

// availableUnit replaces UnitChange with the player's own unit if the run is not live, since such a run has no
// narrator.
func (s *Session) availableUnit(unit string) string {
	if unit == UnitChange && s.run.Data().Narrator == nil {
		return ""
	}
	return unit
}

// backToChange goes back to the previous notable event (a narration.Change), or to the start if there is none.
func (s *Session) backToChange() {
	s.Stop()
	last := trace.NoEvent
	if changes := s.run.Data().Narrator.ChangesUpTo(s.Event() - 1); len(changes) > 0 {
		last = changes[len(changes)-1].End
	}
	s.player.SeekEvent(last)
}

// stepToChange steps to the next notable event (a narration.Change), and runs the engine on to find one if necessary.
func (s *Session) stepToChange(animate bool) {
	s.Stop()
	here := s.Event()
	next, found := s.run.Data().Narrator.NextChange(here)
	if !found {
		s.grow(func(r *runs.Live) bool {
			r.RunToChange(here)
			return true
		})
		next, found = s.run.Data().Narrator.NextChange(here)
	}
	if !found {
		next.End, s.notice = protocol.EventID(len(s.Trace().Events)), "For 10 s nothing changed."
		if s.run.Data().Scene.Challenge != nil {
			s.notice = "For 10 s no leader changed, and no request was answered."
		}
	}
	if choice, comes := firstChoice(s.Trace(), here, next.End); comes && s.inChallenge() {
		next.End, s.notice = choice, ""
	}
	if animate {
		s.stepTo(next.End, 0)
	} else if next.End > here {
		s.player.SeekEvent(next.End)
	}
}
