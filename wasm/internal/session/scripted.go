package session

import (
	"errors"

	"tabletop/engine"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
)

// scriptedRun is a scene's script, with any commands given by hand, computed to its end before it is shown.
type scriptedRun struct{ runData }

func runScript(sc *scenes.Scene, o scenes.Options) (*scriptedRun, error) {
	run, err := sc.Run(o)
	if err != nil {
		return nil, err
	}
	r := &scriptedRun{newRunData(run)}
	r.hidesEnd = true
	return r, nil
}

func (r *scriptedRun) open() run { return r }

func (r *scriptedRun) simulation() (simulation, error) { return r, nil }

func (r *scriptedRun) script() *scriptedRun { return r }

func (r *scriptedRun) continueAt(at live.Cursor) (*liveBranch, *live.Run) {
	b := newLiveBranch(r, r.Journal, at)
	return b, b.replayTo(at)
}

// breaksChallenge returns why a challenge does not allow commands at a cursor, nil if it does or the scene is none. A link is held to
// the same rules as a click, so that what a trainer is sent is a solution.
func (r *scriptedRun) breaksChallenge(at live.Cursor, commands ...engine.Command) error {
	if r.Scene.Challenge == nil {
		return nil
	}
	if at.At < r.End.At || at.Events < len(r.Trace.Events) {
		return errors.New("the challenge has not begun at this moment: press Reset to go to its start")
	}
	for _, c := range commands {
		if err := r.Scene.Challenge.Refuses(c); err != nil {
			return err
		}
	}
	return nil
}
