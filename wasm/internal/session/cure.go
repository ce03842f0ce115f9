package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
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

// decisiveStop returns the first stop of a run at which it tells something else than the original, or at which either has shown a
// wrong answer.
func decisiveStop(original, tried *runData) int {
	for i, stop := range tried.Stops {
		if i >= len(original.Stops) || stop.Line != original.Stops[i].Line || stop.Occurred != original.Stops[i].Occurred ||
			original.misledBy(original.Stops[i].Event) || tried.misledBy(stop.Event) {
			return i + 1
		}
	}
	return len(tried.Stops)
}

func (r *runData) misledBy(e trace.EventID) bool {
	return slices.ContainsFunc(r.findingList, func(f protocol.Finding) bool { return f.Alarm && f.Event <= ordinal(e) })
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
