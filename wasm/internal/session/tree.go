package session

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// tree is a scene under one variant, seed and settings, with the branches that commands given by hand have made.
type tree struct {
	scene    *scenes.Scene
	options  scenes.Options // of the main branch
	branches []branch
	current  int
}

// branch is one run: the original, or a re-execution with commands given by hand.
type branch struct {
	id     string
	name   string
	parent int // the branch it left, -1 for the main one
	from   trace.EventID
	at     trace.Time // where it left its parent
	acts   []engine.Act
	source runSource
}

func (b *branch) describeActs() []protocol.Act {
	all := []protocol.Act{}
	for _, a := range b.acts {
		all = append(all, protocol.Act{After: ordinal(a.After), Text: a.Command.String()})
	}
	return all
}

// runSource is what a branch keeps while it is not shown: a complete run, or the journal of a live one.
type runSource interface{ open() run }

func newTree(sc *scenes.Scene, o scenes.Options, main runSource) tree {
	return tree{scene: sc, options: o, branches: []branch{{id: "main", name: "main", parent: -1, from: trace.NoEvent, source: main}}}
}

func (t *tree) branch() *branch { return &t.branches[t.current] }

// find returns the index of a branch.
func (t *tree) find(id string) (int, error) {
	var ids []string
	for n, b := range t.branches {
		if b.id == id {
			return n, nil
		}
		ids = append(ids, b.id)
	}
	return 0, fmt.Errorf("unknown branch %q; valid: %v", id, ids)
}

// add adds a branch that is named by the command which began it, and returns its index.
func (t *tree) add(b branch, c engine.Command) int {
	b.id, b.name = strconv.Itoa(len(t.branches)), fmt.Sprintf("%s, %.3f s", c, float64(b.at)/1e6)
	t.branches = append(t.branches, b)
	return len(t.branches) - 1
}

// addScripted runs the script with commands given by hand, as a branch that leaves the current one where the last of them is given.
func (t *tree) addScripted(acts []engine.Act, at trace.Time) (int, error) {
	o, last := t.options, acts[len(acts)-1]
	o.Acts = acts
	r, err := runScript(t.scene, o)
	if err != nil {
		return 0, err
	}
	return t.add(branch{parent: t.current, from: last.After, at: at, acts: acts, source: r}, last.Command), nil
}

// addLive adds the branch that the last action of an engine has begun, and returns its index.
func (t *tree) addLive(parent int, b *liveBranch, running *live.Run, from trace.EventID) int {
	b.journal, b.present = slices.Clip(running.Journal), running.Present()
	a := b.journal[len(b.journal)-1]
	return t.add(branch{parent: parent, from: from, at: a.At, acts: t.branches[parent].acts, source: b}, a.Command)
}

// addActions repeats actions behind a script, each in a branch of its own so that undo works. It returns the last branch, which is
// the current one if none could be repeated, and the engine behind them.
func (t *tree) addActions(script *scriptedRun, from live.Cursor, actions []scenes.Action) (int, *live.Run) {
	if from.At > script.End.At || from.Events > len(script.Trace.Events) {
		from = live.Cursor{Events: len(script.Trace.Events), At: min(from.At, script.End.At)}
	}
	start, n := newLiveBranch(script, script.Journal, from), t.current
	running := start.replay()
	if !t.scene.Sandbox {
		running.ReachEvents(from.Events) // the stops that are kept lie before it
	}
	running.Refused = nil // those were the script's
	for _, a := range actions {
		had := len(running.Journal)
		if running.Redo(a); len(running.Journal) == had {
			continue
		}
		done := running.Journal[had]
		if parent, ok := t.branches[n].source.(*liveBranch); ok && parent.present.At <= done.At {
			parent.present = done.Position
		}
		n = t.addLive(n, new(*start), running, numbered(done.Before))
	}
	return n, running
}

// runVariant runs another variant with the commands of the current branch, whose trace is own, each where it was given. Behind the
// first difference its event has another number, and the instant counts.
func (t *tree) runVariant(variant string, own *trace.Trace) (*scenes.Run, error) {
	o := t.options
	o.Variant, o.Acts = variant, nil
	run, err := t.scene.Run(o)
	for _, a := range t.branch().acts {
		if err != nil {
			break
		}
		if a.After >= common(own, run.Trace, 0) {
			a.After = run.Trace.At(own.TimeOf(a.After))
		}
		o.Acts = append(o.Acts, engine.Act{After: a.After, Command: a.Command})
		run, err = t.scene.Run(o)
	}
	return run, err
}

func (t *tree) describe() (all []protocol.Branch) {
	for _, b := range t.branches {
		parent := ""
		if b.parent >= 0 {
			parent = t.branches[b.parent].id
		}
		all = append(all, protocol.Branch{ID: b.id, Name: b.name, Parent: parent, AtUs: b.at})
	}
	return all
}

// differs returns the first event from a place on in which two runs are not the same. A command given in the middle of
// an instant takes effect at its end.
func differs(a, b *trace.Trace, from trace.EventID) trace.EventID {
	if i := common(a, b, from); int(i) < len(b.Events) {
		return i
	}
	return from
}

// common returns how far two runs are the same from a place on.
func common(a, b *trace.Trace, from trace.EventID) trace.EventID {
	for ; int(from) < min(len(a.Events), len(b.Events)); from++ {
		x, y := a.Events[from], b.Events[from]
		if a.Text(x.Text) != b.Text(y.Text) {
			break
		}
		if x.Text = y.Text; x != y {
			break
		}
	}
	return from
}
