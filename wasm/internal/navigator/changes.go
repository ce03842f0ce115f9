package navigator

import (
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/impact"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// variantOf is a variant of a scene.
type variantOf struct {
	scene *scenes.Scene
	id    string
}

// isListed reports whether the scene is a find or an incident, whose card has more than its changes.
func (n *Navigator) isListed() bool {
	_, listed := n.listed[n.scene().Text]
	return listed
}

// changesOrOnlyOne returns the card of changes. Where that would offer no choice, it returns the one other variant.
func (n *Navigator) changesOrOnlyOne() screen.Screen {
	status, sc := n.session.Status(), n.scene()
	if !status.Scripted || n.ending(status).Asks || len(sc.Variants) < 2 || sc.Cure() != "" && len(sc.Changes()) > 1 {
		return screen.Screen{Kind: screen.Changes}
	}
	return screen.Screen{Kind: screen.Cure, Variant: append(sc.Changes(), sc.Variants[1])[0].ID}
}

// candidates returns the variants that can be shown beside the original.
func (n *Navigator) candidates() []string {
	sc := n.scene()
	if listed, ok := n.listed[sc.Text]; ok {
		return slices.DeleteFunc(slices.Clone(listed), func(id string) bool { return n.checkChange(id) != nil })
	}
	var all []string
	for _, v := range sc.Changes() {
		all = append(all, v.ID)
	}
	return all
}

// cures returns the changes with which the lesson's own run no longer goes wrong. That decides only what Step shows:
// what is said of a change rests on its counts.
func (n *Navigator) cures() []string {
	all := n.candidates()
	if len(all) == 0 || n.session.Status().Rehearsal || !n.goesWrong(n.scene().DefaultVariant) {
		return nil
	}
	return slices.DeleteFunc(all, func(variant string) bool { return n.isLuck(variant) || n.goesWrong(variant) })
}

func (n *Navigator) isLuck(variant string) bool {
	v, err := n.scene().Variant(variant)
	return err == nil && v.Luck
}

func (n *Navigator) goesWrong(variant string) bool {
	key := variantOf{n.scene(), variant}
	if _, known := n.wrong[key]; !known {
		result, err := key.scene.Result(scenes.Options{Variant: variant})
		n.wrong[key] = err != nil || result.Bad
	}
	return n.wrong[key]
}

// changes sets apart, in a lesson that has a cure, the changes that turn its timeout into a wrong answer.
func (n *Navigator) changes() (offered, worse []string) {
	sc := n.scene()
	curesTimeout := sc.Variants[0].Outcome == check.Timeout && len(n.cures()) > 0
	for _, id := range n.candidates() {
		if v, _ := sc.Variant(id); curesTimeout && v.Outcome == check.Anomaly {
			worse = append(worse, id)
		} else {
			offered = append(offered, id)
		}
	}
	return offered, worse
}

func (n *Navigator) checkChange(variant string) error {
	if !n.session.Status().Lesson && n.shown.Kind != screen.Live {
		return fmt.Errorf("cure %.40s: only a lesson has changes", variant)
	}
	v, err := n.scene().Variant(variant)
	if err == nil && v.ID == n.scene().DefaultVariant {
		return fmt.Errorf("cure: %s is the original run: another variant is expected", v.ID)
	}
	return err
}

// try plays a variant alone.
func (n *Navigator) try(variant string, animate bool) error {
	err := n.changeRun(animate, func() error { return n.session.Try(variant, animate) })
	if err == nil && n.checkChange(variant) == nil {
		n.noteTried(variant)
	}
	return err
}

func (n *Navigator) noteTried(variant string) {
	if !slices.Contains(n.answers.Tried, variant) {
		n.answers.Tried = append(slices.Clip(n.answers.Tried), variant)
	}
}

// updateChoice keeps the cure that is shown on the way of Step and Back, and drops a choice that has failed when the
// question is asked again.
func (n *Navigator) updateChoice() {
	switch {
	case n.shown.Kind == screen.Cure && !slices.Contains(n.outline().ChangesOnTheWay(), n.shown.Variant):
		n.answers.Chosen = n.shown.Variant
	case n.shown.Kind == screen.Changes && !slices.Contains(n.cures(), n.answers.Chosen):
		n.answers.Chosen = ""
	}
}

func (n *Navigator) describeChanges() *protocol.Changes {
	describe := func(variants []string) []protocol.Change {
		all := []protocol.Change{}
		for _, id := range variants {
			all = append(all, n.describeChange(id))
		}
		return all
	}
	offered, worse := n.changes()
	return &protocol.Changes{
		Fixes:      len(n.cures()) > 0,
		Original:   n.describeChange(n.scene().DefaultVariant),
		Conditions: n.conditionsOfChanges(),
		Otherwise:  n.shareOtherwise(n.scene().DefaultVariant),
		Offered:    describe(offered),
		Worse:      describe(worse),
	}
}

func (n *Navigator) describeChange(variant string) protocol.Change {
	sc := n.scene()
	isOriginal := variant == sc.DefaultVariant
	out := protocol.Change{Variant: variant, Tried: isOriginal || slices.Contains(n.answers.Tried, variant)}
	if !out.Tried || !compare.CountsBadRuns(sc) {
		return out
	}
	before, after := n.countsOf(sc.DefaultVariant), n.countsOf(variant)
	if min(len(before), len(after)) < compare.PairRuns {
		out.Counting = true
		return out
	}
	out.Bad = after.Bad() > 0
	out.Cures = !n.isLuck(variant) && impact.Of(before.Bad(), after.Bad(), len(after)) == impact.Cures
	out.Share = fmt.Sprintf("in %d runs", len(after))
	if out.Bad {
		out.Share = "in " + after.Share()
	}
	name := compare.BadName(sc, variant, after)
	failsAlike := before.Bad() > 0 && name == compare.BadName(sc, sc.DefaultVariant, before)
	switch {
	case !out.Bad && sc.BadText(variant) == "" && sc.Variants[0].Outcome == check.Clean: // there is nothing to name
		out.Verdict = "No failure"
	case !out.Bad && n.isLuck(variant):
		out.Verdict = "By luck, no " + compare.LowerFirst(name)
	case !out.Bad:
		out.Verdict = "No " + compare.LowerFirst(name)
	case isOriginal || !failsAlike || len(n.cures()) == 0:
		out.Verdict = name
	default:
		out.Verdict = compared(impact.Of(before.Bad(), after.Bad(), len(after))) + " " + compare.LowerFirst(name)
	}
	return out
}

// compared returns the word that stands before the name of bad runs, where a change leaves some.
func compared(i impact.Impact) string {
	switch i {
	case impact.Helps, impact.Partly:
		return "Fewer"
	case impact.Harms:
		return "More"
	}
	return "Still"
}
