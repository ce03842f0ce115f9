package navigator

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// trial is the state of a knob or a cure screen. Other runs of the lesson are on the stage, and the lesson's own run is
// kept to return to.
type trial struct {
	lesson  session.Bookmark
	opening intent.Opening // how to open the lesson's own run again
	roles   scenes.Roles   // the roles that the nodes have in the lesson's own run
	cure    *cure          // nil on the knob screen
}

// newTrial returns a trial of the open lesson.
func (n *Navigator) newTrial(kind screen.Kind) (*trial, error) {
	status := n.session.Status()
	switch {
	case !status.Scripted:
		return nil, fmt.Errorf("%s: only a simulated lesson has that", kind)
	case n.trial != nil:
		return new(*n.trial), nil
	}
	t := &trial{lesson: n.session.Bookmark(), opening: n.session.Opening()}
	t.roles = t.lesson.Run().Roles
	isOtherVariant := t.lesson.Run().Variant.ID != n.scene().DefaultVariant
	if d, stop := t.lesson.Run().Decision(); d != nil && isOtherVariant {
		// The learner chose another variant at the lesson's decision, but the knob and cure screens are based on the
		// default one. So ignore the roles that nodes were given after the decision.
		t.roles = slices.DeleteFunc(slices.Clone(t.roles), func(r scenes.Role) bool { return r.Stops >= stop })
	}
	t.opening.Beside = "" // A trial ends any comparison.
	t.opening.Show = ""
	return t, nil
}

func (n *Navigator) returnToLesson() {
	if n.trial != nil {
		n.session.Return(n.trial.lesson)
		n.trial = nil
	}
}

// optionsWith returns the lesson's options with another variant, and with another seed unless that is 0.
func (n *Navigator) optionsWith(variant string, seed uint64) scenes.Options {
	o := n.session.Bookmark().Options()
	if n.trial != nil {
		o = n.trial.lesson.Options()
	}
	o.Variant = variant
	o.Seed = cmp.Or(seed, o.Seed)
	return o
}

// optionsOfChange is like optionsWith, but adds any special settings under which the scene compares its proposed fixes.
func (n *Navigator) optionsOfChange(variant string, seed uint64) scenes.Options {
	o, _ := compare.Setup(n.scene(), n.optionsWith(variant, seed))
	return o
}

// conditionsOfChanges returns a sentence about the special settings under which the scene compares its proposed fixes.
// It is empty if the scene compares them under the lesson's own settings.
func (n *Navigator) conditionsOfChanges() string {
	_, sentence := compare.Setup(n.scene(), n.optionsWith("", 0))
	return sentence
}

func (t *trial) describeLesson() *protocol.Leaving {
	run := t.lesson.Run()
	out := &protocol.Leaving{Variant: run.Variant.ID, Seed: run.Seed, Changed: []string{}}
	for _, set := range run.Changed() {
		out.Changed = append(out.Changed, set.Key+":"+set.Value)
	}
	return out
}
