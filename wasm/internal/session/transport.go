package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/motion"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Transport moves a session's player: by steps, by jumps, and with the wall clock.
type Transport struct {
	*Session
	motion  motion.Queue
	reading reading
}

// Step goes forward by one unit, such as a stop or an event. If unit is empty, the player's current unit is used.
func (tr *Transport) Step(unit string, animate bool) error {
	unit = tr.availableUnit(unit)
	if unit == UnitChange {
		tr.stepToChange(animate)
		return nil
	}
	return tr.moveBy(unit, func() { tr.stepForward(animate) })
}

// Back goes back by one unit, such as a stop or an event. If unit is empty, the player's current unit is used.
func (tr *Transport) Back(unit string) error {
	unit = tr.availableUnit(unit)
	if unit == UnitChange {
		tr.backToChange()
		return nil
	}
	return tr.moveBy(unit, tr.Player.Back)
}

// stepsByStop reports whether a unit, which may be empty, moves through a finished run from stop to stop.
func (tr *Transport) stepsByStop(unit string) bool {
	return !tr.Data().Growing() && cmp.Or(unit, tr.Player.Unit().String()) == player.UnitStop.String()
}

// stepToNumbered is like Step, but passes over the stops that have no number.
func (tr *Transport) stepToNumbered(unit string, animate bool) error {
	r, here := tr.Data(), tr.Player.StopInSight()
	next, err := r.Position(r.Reached(here) + 1)
	if err != nil { // After the last stop that has a number, a step leads to the end of the run.
		next = len(r.Stops) + 1
	}
	if next > here+1 && tr.stepsByStop(unit) {
		tr.Player.SeekStop(next - 1)
	}
	return tr.Step(unit, animate)
}

// backToNumbered is like Back, but passes over the stops that have no number.
func (tr *Transport) backToNumbered(unit string) error {
	err := tr.Back(unit)
	r, here := tr.Data(), tr.Player.StopReached()
	if before, _ := r.Position(r.Reached(here)); err == nil && before < here && tr.stepsByStop(unit) {
		tr.Player.SeekStop(before)
	}
	return err
}

// moveBy calls move with the player's unit temporarily set to unit.
func (tr *Transport) moveBy(unit string, move func()) error {
	if unit != "" {
		defer tr.Player.SetUnit(tr.Player.Unit())
		if err := tr.setUnit(unit); err != nil {
			return err
		}
	}
	tr.endMotion()
	move()
	return nil
}

// stepForward steps the player forward. It first extends a live run until the step has a destination.
func (tr *Transport) stepForward(animate bool) {
	if tr.Data().Growing() {
		tr.Player.Stop() // Stop completes any step that is under way.
		if !tr.Player.HasNext() {
			tr.Grow(func(r *runs.Live) bool { r.RunToStep(tr.Player.Unit()); return true })
			tr.review()
		}
	}
	tr.Player.Step()
	if !animate {
		tr.Player.Stop() // Stop completes the step at once.
	}
}

// Stop halts the run, and completes a step under way.
func (tr *Transport) Stop() {
	tr.reading = reading{}
	tr.FinishMotion()
}

// nextSend goes to the next event that sends a message. Messages are in flight too briefly to be caught while playing.
func (tr *Transport) nextSend() {
	tr.Stop()
	next := protocol.EventNumber(tr.Player.Cursor().Event())
	found := func(events []trace.Event) bool {
		for next < len(events) && !events[next].Kind.IsSend() {
			next++
		}
		return next < len(events)
	}
	tr.Grow(func(r *runs.Live) bool {
		r.RunUntil(func() bool { return found(r.Engine.Events()) })
		return true
	})
	if !found(tr.Trace().Events) {
		tr.Notice = "no further message is sent"
	}
	tr.Player.SeekEvent(trace.EventID(next))
}

// Seek jumps to a position. It rejects a position outside the run with an error that gives the valid range. A live run
// is extended to the position, or to its limit.
func (tr *Transport) Seek(to intent.Position) error {
	switch to := to.(type) {
	case nil:
		return errors.New("seek: at_us, step or event is missing")
	case intent.StopNumber:
		if tr.countsEvents() {
			return tr.SeekPosition(int(to))
		}
		position, err := tr.Data().Position(int(to))
		if err != nil {
			return err
		}
		return tr.SeekPosition(position)
	case intent.StopName:
		position, err := tr.Data().FindStop(string(to))
		if err != nil {
			return fmt.Errorf("at=%.80s: %w", string(to), err)
		}
		return tr.SeekPosition(position)
	case intent.Event:
		n := int(to)
		grew := n > len(tr.Trace().Events) && tr.Grow(func(r *runs.Live) bool { return r.RunToEvent(n) })
		if events := len(tr.Trace().Events); n < 0 || n > events && !grew {
			return fmt.Errorf("seek: there is no event %d; valid: 0 (the start) to %d", n, events)
		}
		tr.Stop()
		tr.Player.SeekEvent(protocol.EventID(n))
	case intent.Instant:
		at := trace.Time(to)
		grew := at > tr.Trace().End() && tr.Grow(func(r *runs.Live) bool { return r.RunToTime(at) })
		if end := tr.Display.End(); at < 0 || at > end && !grew {
			return fmt.Errorf("seek: there is no instant %d µs; valid: 0 to %d", at, end)
		}
		tr.Stop()
		tr.Player.SeekTime(at)
	}
	return nil
}

// countsEvents reports whether each event counts as a stop, as it does in an imported run without stops.
func (tr *Transport) countsEvents() bool {
	r, isImported := tr.Run.(*runs.Imported)
	return isImported && len(r.Stops) == 0
}

func (tr *Transport) stopCount() int {
	if tr.countsEvents() {
		return len(tr.Trace().Events)
	}
	return len(tr.Data().Stops)
}

// SeekPosition jumps to the stop at a position in the run's list of stops, which also has the skipped ones.
func (tr *Transport) SeekPosition(position int) error {
	if position < 0 || position > tr.stopCount() {
		return fmt.Errorf("seek: there is no stop %d; valid: 0 to %d", position, tr.stopCount())
	}
	tr.Stop()
	if tr.countsEvents() {
		tr.Player.SeekEvent(protocol.EventID(position))
	} else {
		tr.Player.SeekStop(position)
	}
	return nil
}

// SeekCursor goes to an instant, and within it to an event.
func (tr *Transport) SeekCursor(event trace.EventID, at trace.Time) {
	tr.Player.SeekTime(at)
	if tr.Player.Cursor().Event() != event {
		tr.Player.SeekEvent(event)
	}
}

// PlayInto goes to the stop at a position. With animate it plays the step that leads there.
func (tr *Transport) PlayInto(position int, animate bool) error {
	if !animate || position == 0 {
		return tr.SeekPosition(position)
	}
	if err := tr.SeekPosition(position - 1); err != nil {
		return err
	}
	tr.draw()
	return tr.Step(player.UnitStop.String(), true)
}

// Position returns the player's position as a stop if possible, or else as an event, or else as a time. During a step it
// is the stop that the step leads to.
func (tr *Transport) Position() intent.Position {
	r, stop := tr.Data(), tr.Player.StopInSight()
	event, at := tr.Player.Position()
	at = min(at, tr.Display.End()) // An earlier comparison with a longer run may have moved the player past the end.
	switch _, isInStep := tr.Player.Played(); {
	case isInStep && tr.Player.Moving() && !tr.Player.Playing():
		return LinkToStop(r.Run, stop)
	case event == trace.NoEvent && at == 0:
		return intent.StopNumber(0)
	case at != r.Trace.TimeOf(event):
		return intent.Instant(at)
	case stop > 0 && !r.Growing() && r.StopEvents()[stop-1] == event:
		return LinkToStop(r.Run, stop)
	}
	return intent.Event(protocol.EventNumber(event))
}

// LinkToStop returns how a link names the stop at a position.
func LinkToStop(run *scenes.Run, position int) intent.Position {
	return intent.ParsePosition(run.StopLink(position))
}

// StopOfLink is the reverse of LinkToStop.
func StopOfLink(run *scenes.Run, at intent.Position) (position int, err error) {
	switch at := at.(type) {
	case intent.StopNumber:
		return run.Position(int(at))
	case intent.StopName:
		return run.FindStop(string(at))
	case intent.Event:
		if i := slices.Index(run.StopEvents(), protocol.EventID(int(at))); i >= 0 {
			return i + 1, nil
		}
	}
	return 0, errors.New("the number or the name of a stop is expected")
}

// AtStart reports whether there is nothing to go back to.
func (tr *Transport) AtStart() bool {
	event, at := tr.Player.Position()
	return event == trace.NoEvent && at == 0 && !tr.Player.Moving()
}

// AtEnd reports whether the run has nothing more to show. A live run goes on until it reaches a limit.
func (tr *Transport) AtEnd() bool {
	if r, isLive := tr.Run.(*runs.Live); isLive && r.Stopped() == nil {
		return false
	}
	event, at := tr.Player.Position()
	return protocol.EventNumber(event) == len(tr.Trace().Events) && at >= tr.Display.End()
}

func (tr *Transport) setUnit(name string) error {
	u, ok := player.ParseUnit(name)
	if !ok {
		return fmt.Errorf("unknown step unit %q; valid: %s", name, strings.Join(unitNames(), ", "))
	}
	if units := unitsOf(tr.Data()); !slices.Contains(units, name) {
		return fmt.Errorf("there is no %s here; valid: %s", name, strings.Join(units, ", "))
	}
	tr.Player.SetUnit(u)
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
func (tr *Transport) scrub(share float64) error {
	if tr.Scrubbed() == nil {
		return errors.New("scrub: there is no step here in which time passes")
	}
	tr.Player.Scrub(share)
	return nil
}

// again plays the step that leads to the current stop once more.
func (tr *Transport) again(animate bool) error {
	if tr.Scrubbed() == nil {
		return errors.New("again: there is no step here to play")
	}
	return tr.PlayInto(tr.Player.StopInSight(), animate)
}

// Scrubbed returns how much of the step to the current stop has been played, from 0 to 1. It is nil if there is no step
// to scrub through.
func (tr *Transport) Scrubbed() *float64 {
	if tr.Data().Growing() || tr.Compares() {
		return nil
	}
	if share, ok := tr.Player.Scrubbed(); ok {
		return &share
	}
	return nil
}

// UnitChange is the unit by which the Learn layout steps through a live run. One such step goes to the next notable
// event, a narration.Change. It can be given for a single step, but cannot become the player's default unit.
const UnitChange = "change"

// availableUnit replaces UnitChange with the player's own unit if the run is not live, since such a run has no
// narrator.
func (tr *Transport) availableUnit(unit string) string {
	if unit == UnitChange && tr.Data().Narrator == nil {
		return ""
	}
	return unit
}

// backToChange goes back to the previous notable event (a narration.Change), or to the start if there is none.
func (tr *Transport) backToChange() {
	tr.Stop()
	last := trace.NoEvent
	if changes := tr.Data().Narrator.ChangesUpTo(tr.Player.Cursor().Event() - 1); len(changes) > 0 {
		last = changes[len(changes)-1].End
	}
	tr.Player.SeekEvent(last)
}

// stepToChange steps to the next notable event (a narration.Change), and runs the engine on to find one if necessary.
func (tr *Transport) stepToChange(animate bool) {
	tr.Stop()
	here := tr.Player.Cursor().Event()
	next, found := tr.Data().Narrator.NextChange(here)
	if !found {
		tr.Grow(func(r *runs.Live) bool {
			r.RunToChange(here)
			return true
		})
		next, found = tr.Data().Narrator.NextChange(here)
	}
	if !found {
		next.End, tr.Notice = protocol.EventID(len(tr.Trace().Events)), "For 10 s nothing changed."
		if tr.Data().Scene.Challenge != nil {
			tr.Notice = "For 10 s no leader changed, and no request was answered."
		}
	}
	if choice, comes := firstChoice(tr.Trace(), here, next.End); comes && tr.InChallenge() {
		next.End, tr.Notice = choice, ""
	}
	if animate {
		tr.StepTo(next.End, 0)
	} else if next.End > here {
		tr.Player.SeekEvent(next.End)
	}
}

// firstChoice returns the first event in (after, upTo] at which a message reaches a paused node and leaves the learner
// a choice: the node could read either a waiting client's request or another message first.
func firstChoice(t *trace.Trace, after, upTo trace.EventID) (trace.EventID, bool) {
	c := t.Cursor()
	for id := after + 1; id <= upTo; id++ {
		e := &t.Events[id]
		if e.Kind != trace.Arrive {
			continue
		}
		c.Seek(id)
		if inbox.IsPaused(c, e.Node) && inbox.At(c, e.Node).IsChoice() {
			return id, true
		}
	}
	return trace.NoEvent, false
}
