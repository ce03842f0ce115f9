package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Step goes forward by one unit, such as a stop or an event. If unit is empty, the player's current unit is used.
func (s *Session) Step(unit string, animate bool) error {
	unit = s.availableUnit(unit)
	if unit == UnitChange {
		s.stepToChange(animate)
		return nil
	}
	return s.moveBy(unit, func() { s.stepForward(animate) })
}

// Back goes back by one unit, such as a stop or an event. If unit is empty, the player's current unit is used.
func (s *Session) Back(unit string) error {
	unit = s.availableUnit(unit)
	if unit == UnitChange {
		s.backToChange()
		return nil
	}
	return s.moveBy(unit, s.player.Back)
}

// stepsByStop reports whether a unit, which may be empty, moves through a finished run from stop to stop.
func (s *Session) stepsByStop(unit string) bool {
	return !s.run.Data().Growing() && cmp.Or(unit, s.player.Unit().String()) == player.UnitStop.String()
}

// stepToNumbered is like Step, but passes over the stops that have no number.
func (s *Session) stepToNumbered(unit string, animate bool) error {
	r, here := s.run.Data(), s.player.StopInSight()
	next, err := r.Position(r.Reached(here) + 1)
	if err != nil { // After the last stop that has a number, a step leads to the end of the run.
		next = len(r.Stops) + 1
	}
	if next > here+1 && s.stepsByStop(unit) {
		s.player.SeekStop(next - 1)
	}
	return s.Step(unit, animate)
}

// backToNumbered is like Back, but passes over the stops that have no number.
func (s *Session) backToNumbered(unit string) error {
	err := s.Back(unit)
	r, here := s.run.Data(), s.player.StopReached()
	if before, _ := r.Position(r.Reached(here)); err == nil && before < here && s.stepsByStop(unit) {
		s.player.SeekStop(before)
	}
	return err
}

// moveBy calls move with the player's unit temporarily set to unit.
func (s *Session) moveBy(unit string, move func()) error {
	if unit != "" {
		defer s.player.SetUnit(s.player.Unit())
		if err := s.setUnit(unit); err != nil {
			return err
		}
	}
	s.pacing = pacing{}
	s.endMotion()
	move()
	return nil
}

// stepForward steps the player forward. It first extends a live run until the step has a destination.
func (s *Session) stepForward(animate bool) {
	if s.run.Data().Growing() {
		s.player.Stop() // Stop completes any step that is under way.
		if !s.player.HasNext() {
			s.grow(func(r *runs.Live) bool { r.RunToStep(s.player.Unit()); return true })
			s.review()
		}
	}
	s.player.Step()
	if !animate {
		s.player.Stop() // Stop completes the step at once.
	}
}

// Stop halts the run, and completes a step under way.
func (s *Session) Stop() {
	s.pacing, s.reading = pacing{}, reading{}
	s.FinishMotion()
}

// nextSend goes to the next event that sends a message. Messages are in flight too briefly to be caught while playing.
func (s *Session) nextSend() {
	s.Stop()
	next := protocol.EventNumber(s.player.Cursor().Event())
	found := func(events []trace.Event) bool {
		for next < len(events) && !events[next].Kind.IsSend() {
			next++
		}
		return next < len(events)
	}
	s.grow(func(r *runs.Live) bool {
		r.RunUntil(func() bool { return found(r.Engine.Events()) })
		return true
	})
	if !found(s.Trace().Events) {
		s.notice = "no further message is sent"
	}
	s.player.SeekEvent(trace.EventID(next))
}

// reset goes back to the start of the main branch. In a sandbox it instead rewinds the current branch, with the user's
// actions. In a challenge it goes to the end of the script, where the learner takes over. No branch is deleted.
func (s *Session) reset() {
	if r, ok := s.run.(*runs.Live); ok && r.Scene.Challenge != nil {
		s.Stop()
		s.enter(0)
		seekCursor(s.player, protocol.EventID(len(r.Script().Trace.Events)), r.Script().End.At)
		return
	}
	if s.tree.Current != 0 && !s.tree.Scene.Sandbox {
		s.enter(0)
	}
	s.Stop()
	s.player.SeekEvent(trace.NoEvent)
	s.Display.ResetZoom()
}

// Seek jumps to a position. It rejects a position outside the run with an error that gives the valid range. A live run
// is extended to the position, or to its limit.
func (s *Session) Seek(to intent.Place) error {
	switch to := to.(type) {
	case intent.Stop:
		if s.countsEvents() {
			return s.SeekPosition(int(to))
		}
		position, err := s.run.Data().Position(int(to))
		if err != nil {
			return err
		}
		return s.SeekPosition(position)
	case intent.StopName:
		position, err := s.run.Data().FindStop(string(to))
		if err != nil {
			return fmt.Errorf("at=%.80s: %w", string(to), err)
		}
		return s.SeekPosition(position)
	case intent.Event:
		n := int(to)
		grew := n > len(s.Trace().Events) && s.grow(func(r *runs.Live) bool { return r.RunToEvent(n) })
		if events := len(s.Trace().Events); n < 0 || n > events && !grew {
			return fmt.Errorf("seek: there is no event %d; valid: 0 (the start) to %d", n, events)
		}
		s.Stop()
		s.player.SeekEvent(protocol.EventID(n))
	case intent.Instant:
		at := trace.Time(to)
		grew := at > s.Trace().End() && s.grow(func(r *runs.Live) bool { return r.RunToTime(at) })
		if end := s.Display.End(); at < 0 || at > end && !grew {
			return fmt.Errorf("seek: there is no instant %d µs; valid: 0 to %d", at, end)
		}
		s.Stop()
		s.player.SeekTime(at)
	}
	return nil
}

// countsEvents reports whether each event counts as a stop, as it does in an imported run without stops.
func (s *Session) countsEvents() bool {
	r, isImported := s.run.(*runs.Imported)
	return isImported && len(r.Stops) == 0
}

func (s *Session) stopCount() int {
	if s.countsEvents() {
		return len(s.Trace().Events)
	}
	return len(s.run.Data().Stops)
}

// SeekPosition jumps to the stop at a position in the run's list of stops, which also has the skipped ones.
func (s *Session) SeekPosition(position int) error {
	if position < 0 || position > s.stopCount() {
		return fmt.Errorf("seek: there is no stop %d; valid: 0 to %d", position, s.stopCount())
	}
	s.Stop()
	if s.countsEvents() {
		s.player.SeekEvent(protocol.EventID(position))
	} else {
		s.player.SeekStop(position)
	}
	return nil
}

// seekCursor goes to an instant, and within it to an event.
func seekCursor(p *player.Player, event trace.EventID, at trace.Time) {
	p.SeekTime(at)
	if p.Cursor().Event() != event {
		p.SeekEvent(event)
	}
}

func (s *Session) setUnit(name string) error {
	u, ok := player.ParseUnit(name)
	if !ok {
		return fmt.Errorf("unknown step unit %q; valid: %s", name, strings.Join(unitNames(), ", "))
	}
	if units := unitsOf(s.run.Data()); !slices.Contains(units, name) {
		return fmt.Errorf("there is no %s here; valid: %s", name, strings.Join(units, ", "))
	}
	s.player.SetUnit(u)
	return nil
}

// unitsOf returns the step units that a run supports. Imported logs, for example, have no stops to step by.
func unitsOf(r *runs.Content) []string {
	lacksStops, lacksFindings := len(r.Stops) == 0 && !r.Growing(), len(r.FindingEvents) == 0
	return slices.DeleteFunc(unitNames(), func(name string) bool {
		return name == player.UnitStop.String() && lacksStops || name == player.UnitFinding.String() && lacksFindings
	})
}

func unitNames() []string {
	var names []string
	for u := player.Unit(0); u.String() != "unknown"; u++ {
		names = append(names, u.String())
	}
	return names
}

// scrub goes to a fraction of the step that leads to the current stop.
func (s *Session) scrub(share float64) error {
	if s.Scrubbed() == nil {
		return errors.New("scrub: there is no step here in which time passes")
	}
	s.player.Scrub(share)
	return nil
}

// again plays the step that leads to the current stop once more.
func (s *Session) again(animate bool) error {
	if s.Scrubbed() == nil {
		return errors.New("again: there is no step here to play")
	}
	s.player.SeekStop(s.player.StopInSight() - 1)
	return s.Step(player.UnitStop.String(), animate)
}

// Scrubbed returns how much of the step to the current stop has been played, from 0 to 1. It is nil if there is no step
// to scrub through.
func (s *Session) Scrubbed() *float64 {
	if !s.isOpen() || s.run.Data().Growing() || s.Display.Compares() {
		return nil
	}
	if share, ok := s.player.Scrubbed(); ok {
		return &share
	}
	return nil
}

// inspect shows an event in the inspector and stops the clock. With a nil number it takes the event that the caption
// describes. Number 0 closes the inspector.
func (s *Session) inspect(number *int) error {
	if events := len(s.Trace().Events); number != nil && (*number < 0 || *number > events) {
		return fmt.Errorf("inspect: there is no event %d; valid: 1 to %d", *number, events)
	}
	s.Stop()
	if number != nil {
		s.Display.Inspect(protocol.EventID(*number))
	} else {
		s.Display.Inspect(s.captionedEvent())
	}
	return nil
}

func (s *Session) captionedEvent() trace.EventID {
	stop := s.player.StopReached() - 1
	if stop < 0 || s.Place().Between {
		return s.Event()
	}
	if subject := s.run.Subject(stop); subject != trace.NoEvent {
		return subject
	}
	return s.run.Data().Stops[stop].Event
}
