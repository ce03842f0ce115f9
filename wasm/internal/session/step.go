package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// step goes forward or back by the player's unit, or once by that of the intent. A live run first goes on until there is a next place.
func (s *Session) step(x protocol.Intent) error {
	if x.Unit == unitChange {
		s.stepToChange(x)
		return nil
	}
	was := s.player.Unit()
	if x.Unit != "" {
		if err := s.unit(x); err != nil {
			return err
		}
		defer s.player.SetUnit(was)
	}
	if x.Type == "back" {
		s.player.Back()
		return nil
	}
	if s.run.data().growing() {
		s.player.Stop() // completes a step under way
		if !s.player.HasNext() {
			s.grow(func(r *liveRun) bool { r.runToStep(s.player.Unit()); return true })
			s.review()
		}
	}
	s.player.Step()
	if !x.Animate {
		s.player.Stop() // completes the movement
	}
	return nil
}

// stop halts the run, and completes a step under way.
func (s *Session) stop(protocol.Intent) error {
	s.player.Stop()
	if s.original != nil {
		s.original.player.Stop()
		s.original.Display.follow()
	}
	return nil
}

// nextSend goes to the next event that sends a message: it is on the wire for too short a time to be caught by playing.
func (s *Session) nextSend(protocol.Intent) error {
	s.player.Stop()
	next := ordinal(s.player.Cursor().Event())
	found := func(events []trace.Event) bool {
		for next < len(events) && !events[next].Kind.IsSend() {
			next++
		}
		return next < len(events)
	}
	s.grow(func(r *liveRun) bool {
		r.runUntil(func() bool { return found(r.engine.Events()) })
		return true
	})
	if !found(s.Trace().Events) {
		s.notice = "no further message is sent"
	}
	s.player.SeekEvent(trace.EventID(next))
	return nil
}

// reset goes back to the start of the original run. A sandbox has no original, so it rewinds and keeps the actions. A challenge goes
// to where the learner takes over; what they did stays in its branches.
func (s *Session) reset(protocol.Intent) error {
	if r, ok := s.run.(*liveRun); ok && r.Scene.Challenge != nil {
		s.player.Stop()
		s.enter(0)
		seekCursor(s.player, numbered(len(r.script().Trace.Events)), r.script().End.At)
		return nil
	}
	if s.tree.current != 0 && !s.tree.scene.Sandbox {
		s.enter(0)
	}
	s.player.Stop()
	s.player.SeekEvent(trace.NoEvent)
	s.Display.zoom = view.Zoom{}
	return nil
}

// seek jumps to a place. Whatever names it, a place outside the run is refused with the range that there is. A live run goes on to
// it, or to its limit.
func (s *Session) seek(x protocol.Intent) error {
	switch {
	case x.Step != nil:
		steps, seekStep := len(s.run.data().Stops), s.player.SeekStop
		if r, ok := s.run.(*importedRun); ok && len(r.Stops) == 0 {
			steps, seekStep = len(r.Trace.Events), func(n int) { s.player.SeekEvent(numbered(n)) }
		}
		if *x.Step < 0 || *x.Step > steps {
			return fmt.Errorf("seek: there is no stop %d; valid: 0 to %d", *x.Step, steps)
		}
		s.player.Stop()
		seekStep(*x.Step)
	case x.Event != nil:
		n := *x.Event
		grew := s.grow(func(r *liveRun) bool { return r.runToEvent(n) })
		if events := len(s.Trace().Events); n < 0 || n > events && !grew {
			return fmt.Errorf("seek: there is no event %d; valid: 0 (the start) to %d", n, events)
		}
		s.player.Stop()
		s.player.SeekEvent(numbered(n))
	case x.AtUs != nil:
		at := *x.AtUs
		grew := s.grow(func(r *liveRun) bool { return r.runToTime(at) })
		if end := s.Display.end(); at < 0 || at > end && !grew {
			return fmt.Errorf("seek: there is no instant %d µs; valid: 0 to %d", at, end)
		}
		s.player.Stop()
		s.player.SeekTime(at)
	default:
		return errors.New("seek: at_us, step or event is missing")
	}
	return nil
}

// seekCursor goes to an instant, and within it to an event.
func seekCursor(p *player.Player, event trace.EventID, at trace.Time) {
	if p.SeekTime(at); p.Cursor().Event() != event {
		p.SeekEvent(event)
	}
}

func (s *Session) speed(x protocol.Intent) error {
	switch {
	case x.Slider != nil:
		s.player.SetSlider(*x.Slider)
	case x.Speed != nil:
		s.player.SetSpeed(*x.Speed)
	}
	return nil
}

func (s *Session) unit(x protocol.Intent) error {
	u, ok := player.ParseUnit(x.Unit)
	if !ok {
		return fmt.Errorf("unknown step unit %q; valid: %s", x.Unit, strings.Join(unitNames(), ", "))
	}
	if units := unitsOf(s.run.data()); !slices.Contains(units, x.Unit) {
		return fmt.Errorf("there is no %s here; valid: %s", x.Unit, strings.Join(units, ", "))
	}
	s.player.SetUnit(u)
	return nil
}

// unitsOf returns the step units of which a run has one: no logs have stops.
func unitsOf(r *runData) []string {
	return slices.DeleteFunc(unitNames(), func(name string) bool {
		return name == player.UnitStop.String() && len(r.Stops) == 0 && !r.growing() ||
			name == player.UnitFinding.String() && len(r.findingEvents) == 0
	})
}

func unitNames() []string {
	var names []string
	for u := player.Unit(0); u.String() != "unknown"; u++ {
		names = append(names, u.String())
	}
	return names
}
