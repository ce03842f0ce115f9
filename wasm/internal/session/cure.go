package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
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
	if bad := tried.firstBadAnswer(); bad != trace.NoEvent {
		if i := slices.IndexFunc(tried.Stops, func(stop scenes.Stop) bool { return stop.Event >= bad }); i >= 0 {
			return i + 1
		}
	}
	for i, stop := range slices.Backward(tried.Stops) {
		if i > 0 && !slices.ContainsFunc(original.Stops, func(same scenes.Stop) bool { return same.Line == stop.Line }) { // the first only sets the scene
			return i + 1
		}
	}
	return len(tried.Stops)
}

// firstBadAnswer returns the event at which a client is first misled or times out, NoEvent for none.
func (r *runData) firstBadAnswer() trace.EventID {
	for _, f := range r.findingList {
		if f.Alarm && r.Outcome == check.Anomaly {
			return numbered(f.Event)
		}
	}
	for _, o := range trace.Operations(r.Trace) {
		if check.OutcomeOfOperations([]trace.Operation{o}) == check.Timeout {
			return o.End
		}
	}
	return trace.NoEvent
}

// CountBad goes on counting the seeds in which a variant of the lesson goes wrong, until a time limit in microseconds has passed. It is
// nil for what is no simulated lesson.
func (s *Session) CountBad(variant string, now func() int64, limit int64) *protocol.BadRuns {
	sc, o := s.tree.scene, s.tree.options
	if _, err := s.run.simulation(); err != nil || sc.Sandbox {
		return nil
	}
	o.Variant, o.Details, o.Acts = variant, false, nil
	key := fmt.Sprint(sc.Text, variant, o.Settings)
	count := s.badRuns[key]
	count.Of = censusSeeds
	for end := now() + limit; count.Done < count.Of && now() < end; count.Done++ {
		o.Seed = uint64(count.Done + 1)
		switch sample, err := sc.Measure(o); {
		case err != nil:
			return nil
		case sample.Outcome == check.Anomaly:
			count.Wrong++
		case sample.Outcome == check.Timeout:
			count.TimedOut++
		}
	}
	s.badRuns[key] = count
	return &count
}
