package session

import (
	"fmt"

	"tabletop/scenes"
	"tabletop/wasm/internal/runs"
)

// mostKeptEvents limits the memory of trialRuns. WebAssembly never gives memory back.
const mostKeptEvents = 150_000

// trialRuns keeps the runs of the knob and cure screens, so that dragging a handle need not wait for the simulator.
type trialRuns struct {
	scene     *scenes.Scene
	byOptions map[string]*runs.Scripted
	events    int
}

func keyOf(o scenes.Options) string { return fmt.Sprintf("%#v", o) }

func (t *trialRuns) run(sc *scenes.Scene, o scenes.Options) (*runs.Scripted, error) {
	if t.scene != sc {
		*t = trialRuns{scene: sc, byOptions: map[string]*runs.Scripted{}}
	}
	if known := t.byOptions[keyOf(o)]; known != nil {
		return known, nil
	}
	run, err := runs.RunScript(sc, o)
	if err == nil && t.events < mostKeptEvents {
		t.byOptions[keyOf(o)] = run
		t.events += len(run.Trace.Events)
	}
	return run, err
}

// PrepareTrial runs the open scene before ShowKnob or ShowPair asks for that run. It reports false if the run is known
// already, fails, or cannot be kept.
func (s *Session) PrepareTrial(o scenes.Options) bool {
	if s.trials.byOptions[keyOf(o)] != nil || s.trials.events >= mostKeptEvents {
		return false
	}
	_, err := s.trials.run(s.tree.Scene, o)
	return err == nil
}

// ForgetTrials frees the runs that were kept for the knob and cure screens.
func (s *Session) ForgetTrials() { s.trials = trialRuns{} }
