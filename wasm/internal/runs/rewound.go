package runs

import (
	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/narration"
)

// This file lets Undo show an earlier branch at once. An engine cannot go back, so that branch needs a new one, which
// has to repeat the whole run. But all that is shown of the branch is the beginning of what the later run has recorded.

// departure is what a branch knows of the parent that it has continued at the parent's present.
type departure struct {
	parent       *LiveBranch
	present      engine.Position
	extent       trace.Extent
	hash         string
	checked      check.Interim
	linearizable *bool // nil if it is unknown, or was not checked
}

func (r *Live) departure() *departure {
	return &departure{
		parent: r.Branch, present: r.End, extent: r.Trace.Extent(), hash: r.Hash,
		checked: r.checked, linearizable: r.Linearizable,
	}
}

// Rewind returns the run of a branch that r continues, without running an engine. It returns false if r lacks a part of
// that branch, or is a challenge, whose goal only an engine can follow. The run cannot grow until Replay has finished.
func (r *Live) Rewind(to Source) (*Live, bool) {
	d := r.Branch.departed
	for d != nil && d.parent != to {
		d = d.parent.departed
	}
	if d == nil || d.present != d.parent.present || r.Scene.Challenge != nil {
		return nil, false
	}
	b := d.parent
	earlier := b.emptyRun()
	earlier.Trace, earlier.Hash, earlier.Journal, earlier.End = r.Trace.UpTo(d.extent), d.hash, b.journal, b.present
	earlier.Narrator = r.Narrator.UpTo(earlier.Trace)
	earlier.addStops()
	earlier.showChecks(d.checked)
	earlier.Linearizable = d.linearizable
	return earlier, true
}

// IsRewound reports whether the run still waits for its engine.
func (r *Live) IsRewound() bool { return r.Engine == nil }

// replay is the engine of a rewound run on its way to the present.
type replay struct {
	engine   *live.Run
	narrator *narration.Narrator
	redone   int // how many actions of the branch's journal the engine has repeated
}

// Replay has the engine of a rewound run repeat about so many events. It reports whether the engine has reached the
// present. The run then has a new trace and a new narrator, with the same content.
func (r *Live) Replay(events int) (finished bool) {
	b := r.Branch
	if r.replay == nil {
		running := b.replay(nil)
		r.replay = &replay{engine: running, narrator: b.narratorFor(running)}
	}
	p := r.replay
	if !p.advance(b, events) {
		// These read only what is new, so the last call does not have to read the whole run.
		p.narrator.CatchUp()
		p.engine.Hash()
		p.engine.Check()
		return false
	}
	b.inherited = p.narrator
	*r = *NewLive(b, p.engine)
	return true
}

func (p *replay) advance(b *LiveBranch, events int) (finished bool) {
	limit := len(p.engine.Events()) + events
	hasDoneEnough := func() bool { return len(p.engine.Events()) >= limit }
	for ; p.redone < len(b.journal); p.redone++ {
		action := b.journal[p.redone]
		p.engine.Until(action.Position, hasDoneEnough)
		if hasDoneEnough() {
			return false
		}
		p.engine.Redo(action)
	}
	p.engine.Until(b.present, hasDoneEnough)
	return !hasDoneEnough()
}
