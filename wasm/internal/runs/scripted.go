package runs

import (
	"errors"

	"tabletop/engine"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
)

// Scripted is a scene's script, with any commands given by hand, computed to its end before it is shown.
type Scripted struct {
	Content
	Slicer *live.Slicer // for the live runs that continue the script; nil for none
}

// RunScript runs a scene to its end.
func RunScript(sc *scenes.Scene, o scenes.Options) (*Scripted, error) {
	run, err := sc.Run(o)
	if err != nil {
		return nil, err
	}
	return newScripted(run), nil
}

func newScripted(run *scenes.Run) *Scripted {
	r := &Scripted{Content: newContent(run)}
	r.HidesEnd = true
	for _, stop := range r.Stops {
		r.Grounds = append(r.Grounds, slide.Grounds{Lines: stop.Quotes()})
	}
	return r
}

func (r *Scripted) Open() Run { return r }

func (r *Scripted) Simulation() (Simulation, error) { return r, nil }

func (r *Scripted) Script() *Scripted { return r }

func (r *Scripted) ContinueAt(at live.Cursor) (*LiveBranch, *live.Run) {
	b := newLiveBranch(r, r.Journal, at)
	return b, b.replayTo(at)
}

// BreaksChallenge returns an error if the scene is a challenge that does not allow the commands at a cursor. Links are
// checked like clicks, so that a solution which a learner sends to a trainer is valid.
func (r *Scripted) BreaksChallenge(at live.Cursor, commands ...engine.Command) error {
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
