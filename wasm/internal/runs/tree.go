package runs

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

// Tree holds the branches that the user's commands have made from one scene with one variant, seed and settings.
type Tree struct {
	Scene    *scenes.Scene
	Options  scenes.Options // the options of the main branch
	Branches []Branch
	Current  int
}

// Branch is one run: the original, or a re-execution with commands given by hand.
type Branch struct {
	Id     string
	Name   string
	Parent int // the index of the parent branch; -1 for the main branch
	From   trace.EventID
	At     trace.Time // when the branch left its parent
	Acts   []engine.Act
	Source Source
}

// DescribeActs lists the commands that were added to the script.
func (b *Branch) DescribeActs() []protocol.Act {
	all := []protocol.Act{}
	for _, a := range b.Acts {
		all = append(all, protocol.Act{After: protocol.EventNumber(a.After), Text: a.Command.String()})
	}
	return all
}

// Source is what a branch keeps while it is not shown: a complete run, or the journal of a live one.
type Source interface{ Open() Run }

// NewTree returns a tree that has only its main branch.
func NewTree(sc *scenes.Scene, o scenes.Options, main Source) Tree {
	return Tree{
		Scene: sc, Options: o,
		Branches: []Branch{{Id: "main", Name: "main", Parent: -1, From: trace.NoEvent, Source: main}},
	}
}

// Branch returns the current branch.
func (t *Tree) Branch() *Branch { return &t.Branches[t.Current] }

// Find returns the index of a branch.
func (t *Tree) Find(id string) (int, error) {
	var ids []string
	for n, b := range t.Branches {
		if b.Id == id {
			return n, nil
		}
		ids = append(ids, b.Id)
	}
	return 0, fmt.Errorf("unknown branch %q; valid: %v", id, ids)
}

// add appends a branch, names it after the command that began it, and returns its index.
func (t *Tree) add(b Branch, c engine.Command) int {
	b.Id, b.Name = strconv.Itoa(len(t.Branches)), fmt.Sprintf("%s, %.3f s", c, float64(b.At)/1e6)
	t.Branches = append(t.Branches, b)
	return len(t.Branches) - 1
}

// AddScripted reruns the script with the user's commands, and returns the index of the new branch. That branch leaves
// the current one at the last command.
func (t *Tree) AddScripted(acts []engine.Act, at trace.Time) (int, error) {
	o, last := t.Options, acts[len(acts)-1]
	o.Acts = acts
	r, err := RunScript(t.Scene, o)
	if err != nil {
		return 0, err
	}
	return t.add(Branch{Parent: t.Current, From: last.After, At: at, Acts: acts, Source: r}, last.Command), nil
}

// AddLive adds b as a child of the branch parent, and returns its index. The new branch begins with the last action in
// the journal of running.
func (t *Tree) AddLive(parent int, b *LiveBranch, running *live.Run, from trace.EventID) int {
	b.journal, b.present = slices.Clip(running.Journal), running.Present()
	a := b.journal[len(b.journal)-1]
	return t.add(Branch{Parent: parent, From: from, At: a.At, Acts: t.Branches[parent].Acts, Source: b}, a.Command)
}

// JoinWithParent makes a single Undo take back both the current branch and its parent.
func (t *Tree) JoinWithParent() {
	b := t.Branch()
	first := t.Branches[b.Parent]
	b.Parent, b.From, b.At = first.Parent, first.From, first.At
}

// AddActions repeats actions after a script, each in its own branch so that Undo works. It returns the last branch, and
// the engine after the last action. If no action could be repeated, that branch is the current one.
func (t *Tree) AddActions(script *Scripted, from live.Cursor, actions []scenes.Action) (int, *live.Run) {
	if from.At > script.End.At || from.Events > len(script.Trace.Events) {
		from = live.Cursor{Events: len(script.Trace.Events), At: min(from.At, script.End.At)}
	}
	start, n := newLiveBranch(script, script.Journal, from), t.Current
	running := start.replay(start.journal)
	if !t.Scene.Sandbox {
		// Run up to where the user took over, so that the trace has the events of the lesson's earlier stops.
		running.ReachEvents(from.Events)
	}
	running.Refused = nil // Refusals so far came from the script, not from the user.
	for _, a := range actions {
		had := len(running.Journal)
		running.Redo(a)
		if len(running.Journal) == had {
			continue
		}
		done := running.Journal[had]
		if parent, ok := t.Branches[n].Source.(*LiveBranch); ok && parent.present.At <= done.At {
			parent.present = done.Position
		}
		n = t.AddLive(n, new(*start), running, protocol.EventID(done.Before))
	}
	return n, running
}

// RunVariant runs another variant with the user's commands from the current branch. The parameter own is that branch's
// trace. Each command is placed by its event number while the two runs agree, and by its time once they differ.
func (t *Tree) RunVariant(variant string, own *trace.Trace) (*scenes.Run, error) {
	o := t.Options
	o.Variant, o.Acts = variant, nil
	run, err := t.Scene.Run(o)
	for _, a := range t.Branch().Acts {
		if err != nil {
			break
		}
		if a.After >= CommonPrefix(own, run.Trace, 0) {
			a.After = run.Trace.At(own.TimeOf(a.After))
		}
		o.Acts = append(o.Acts, engine.Act{After: a.After, Command: a.Command})
		run, err = t.Scene.Run(o)
	}
	if err != nil {
		return nil, err
	}
	return run, nil
}

// Describe lists the branches for the page.
func (t *Tree) Describe() (all []protocol.Branch) {
	for _, b := range t.Branches {
		parent := ""
		if b.Parent >= 0 {
			parent = t.Branches[b.Parent].Id
		}
		all = append(all, protocol.Branch{ID: b.Id, Name: b.Name, Parent: parent, AtUs: b.At})
	}
	return all
}

// FirstDifference returns the first event, starting at from, in which two runs differ. It returns from if b has no such
// event. Callers use it to find where a command took effect, which may be some events after it was given: a command
// waits for the remaining events with the same time.
func FirstDifference(a, b *trace.Trace, from trace.EventID) trace.EventID {
	if i := CommonPrefix(a, b, from); int(i) < len(b.Events) {
		return i
	}
	return from
}

// CommonPrefix returns the first event, starting at from, that differs between two runs or that one of them lacks.
func CommonPrefix(a, b *trace.Trace, from trace.EventID) trace.EventID {
	for ; int(from) < min(len(a.Events), len(b.Events)); from++ {
		x, y := a.Events[from], b.Events[from]
		if a.Text(x.Text) != b.Text(y.Text) {
			break
		}
		x.Text = y.Text
		if x != y {
			break
		}
	}
	return from
}
