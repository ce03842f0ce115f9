package runs

import (
	"iter"
	"reflect"
	"slices"

	"tabletop/scenes"
)

// Pending computes some runs of a scene a little at a time, so that the page can answer the viewer in between.
type Pending struct {
	IsFinished bool

	scene   *scenes.Scene
	options []scenes.Options
	done    []*Scripted // in the order of options

	resume func() (struct{}, bool)
	stop   func()
}

// NewPending prepares a run for each of the options. The caller must either advance it to its end or call GiveUp.
func NewPending(sc *scenes.Scene, options ...scenes.Options) *Pending {
	p := &Pending{scene: sc, options: options}
	p.resume, p.stop = iter.Pull(p.runAll)
	return p
}

func (p *Pending) runAll(pause func(struct{}) bool) {
	const stepsPerPause = 100 // To look at the clock costs more than a step in a browser.
	steps := 0
	goesOn := func() bool {
		steps++
		return steps%stepsPerPause != 0 || pause(struct{}{})
	}
	for _, o := range p.options {
		run, err := p.scene.RunWhile(o, goesOn)
		if err != nil {
			return // RunScript reports the error if the run is asked for.
		}
		p.done = append(p.done, newScripted(run))
	}
}

// Advance computes at least a few steps, and more while there is time. It reports whether the runs are finished.
func (p *Pending) Advance(hasTime func() bool) (finished bool) {
	for {
		if _, isUnderWay := p.resume(); !isUnderWay {
			p.IsFinished = true
			return true
		}
		if !hasTime() {
			return false
		}
	}
}

// GiveUp ends the runs.
func (p *Pending) GiveUp() { p.stop() }

// RunScript is like the function RunScript, but takes the run from p if p has finished it. p may be nil.
func (p *Pending) RunScript(sc *scenes.Scene, o scenes.Options) (*Scripted, error) {
	if p != nil && p.scene == sc {
		for i, run := range p.done {
			if reflect.DeepEqual(p.options[i], o) {
				return run, nil
			}
		}
	}
	return RunScript(sc, o)
}

// Prepared has the runs of the cures that one press can open, by variant.
type Prepared map[string]*Pending

// GiveUpExcept frees the runs of all variants but the given ones.
func (all Prepared) GiveUpExcept(kept ...string) {
	for variant, p := range all {
		if !slices.Contains(kept, variant) {
			p.GiveUp()
			delete(all, variant)
		}
	}
}
