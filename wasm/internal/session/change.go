package session

import (
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// UnitChange is what Learn steps by where there is no script. Unlike the player's units it cannot be chosen for good.
const UnitChange = "change"

// backToChange goes back to the last thing that matters.
func (s *Session) backToChange() {
	s.Stop()
	last, found := s.Display.Changes().Last(s.Trace(), s.Event()-1, trace.NoEvent)
	if !found {
		last.End = trace.NoEvent
	}
	s.player.SeekEvent(last.End)
}

// stepToChange goes to the next thing that matters.
func (s *Session) stepToChange(animate bool) {
	s.Stop()
	here, changes := s.Event(), s.Display.Changes()
	next, found := changes.Next(s.Trace(), here)
	if !found {
		seen := len(s.Trace().Events)
		s.grow(func(r *runs.Live) bool {
			r.RunUntil(func() bool {
				if events := len(r.Engine.Events()); events > seen {
					next, found = changes.Next(r.Engine.Trace(), protocol.EventID(seen))
					seen = events
				}
				return found
			})
			return true
		})
	}
	if !found {
		next.End, s.notice = protocol.EventID(len(s.Trace().Events)), "For 10 s nothing was stored, committed or answered."
		if changes.OutcomesOnly {
			s.notice = "For 10 s no leader changed, and no request was answered."
		}
	}
	if choice, comes := firstChoice(s.Trace(), here, next.End); comes && s.inChallenge() {
		next.End, s.notice = choice, ""
	}
	s.player.StepTo(next.End)
	if !animate {
		s.player.Stop()
	}
}
