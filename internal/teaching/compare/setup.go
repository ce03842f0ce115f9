package compare

import (
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Setup returns the options for comparing a lesson's changed variants with the original. If the scene has a knob (a
// duration that the learner varies) on its default variant, Setup adds the settings of the knob's runs, so that both
// count the same failure. It then also returns the sentence that explains those settings. It adds nothing if the user
// has set one of them differently.
func Setup(sc *scenes.Scene, lesson scenes.Options) (_ scenes.Options, sentence string) {
	k := sc.Knob
	if k == nil || k.Variant != sc.DefaultVariant || len(k.With) == 0 {
		return lesson, ""
	}
	o := lesson
	for _, set := range k.With {
		i := slices.IndexFunc(lesson.Settings, func(own trace.Setting) bool { return own.Key == set.Key })
		if i < 0 {
			o.Settings = append(slices.Clip(o.Settings), set)
		} else if lesson.Settings[i] != set {
			return lesson, ""
		}
	}
	return o, k.WithText
}

// CountedAt returns a sentence with the value that a scene's knob has in the counted runs, whose options are o. It belongs
// beside counts that follow the diagram of a race, because the handle there may stand at another value. It is empty if the
// variant decides that duration in its own way.
func CountedAt(sc *scenes.Scene, o scenes.Options) string {
	k := sc.Knob
	if k == nil || !k.Governs(o.Variant) {
		return ""
	}
	value := ""
	for _, v := range sc.Variants {
		for _, setting := range sc.Settings {
			if v.ID == o.Variant && setting.Key == k.Key {
				value = v.Default(setting)
			}
		}
	}
	for _, set := range o.Settings {
		if set.Key == k.Key {
			value = set.Value
		}
	}
	at, err := trace.ParseDuration(value)
	if err != nil { // The setting has no value, so the engine chooses one.
		return ""
	}
	return "In the counted runs, " + LowerFirst(k.Label) + " " + trace.Duration(at) + "."
}

// PairSeed returns the seed for showing a changed variant beside the original. That is the lesson's seed, unless the
// settings that Setup adds make the lesson's run go differently. Then it is the first seed with which the original ends
// as in the lesson, and both runs give each role, such as the leader, to the same node as the lesson does. If it finds
// no such seed, it returns the lesson's.
func PairSeed(sc *scenes.Scene, lesson scenes.Options, change string) uint64 {
	lesson.Variant, lesson.Details = sc.DefaultVariant, false
	o, differs := Setup(sc, lesson)
	if differs == "" {
		return lesson.Seed
	}
	taught, err := sc.Result(lesson)
	fits := func(seed uint64) bool {
		o.Seed, o.Variant = seed, sc.DefaultVariant
		original, err := sc.Result(o)
		if err != nil || original.Bad != taught.Bad || !original.Roles.Match(taught.Roles) {
			return false
		}
		o.Variant = change
		changed, err := sc.Result(o)
		return err == nil && changed.Roles.Match(taught.Roles) && (changed.AsDocumented || !taught.AsDocumented)
	}
	if err != nil || fits(lesson.Seed) {
		return lesson.Seed
	}
	for seed := uint64(1); seed <= PairRuns; seed++ {
		if fits(seed) {
			return seed
		}
	}
	return lesson.Seed
}

// FirstIn is like First, but considers only the runs that give each role, such as the leader, to the same node as the
// lesson does.
func (c Counts) FirstIn(lesson scenes.Roles, bad bool) uint64 {
	return uint64(1 + slices.IndexFunc(c, func(r scenes.Result) bool { return r.Bad == bad && r.Roles.Match(lesson) }))
}

// TypicalIn is like Typical, but considers only the runs that give each role, such as the leader, to the same node as
// the lesson does. It returns 0 if none of them ends like the majority.
func (c Counts) TypicalIn(lesson scenes.Roles) uint64 { return c.FirstIn(lesson, 2*c.Bad() > len(c)) }

// OtherRoles returns a warning for the viewer if this run gives a role, such as the leader, to a different node than
// the lesson does. Only roles that were assigned by the stop shown count. It returns "" if there is no difference.
func (s Side) OtherRoles(lesson scenes.Roles) string {
	role, inLesson, swapped := s.Run.Roles.Swapped(lesson)
	t := s.Run.Trace
	if !swapped || role.Stops > s.Stop || int(inLesson) > len(t.Nodes()) {
		return ""
	}
	return fmt.Sprintf("In this run %s has the role that %s has in the lesson.",
		t.Node(role.Node).Name, t.Node(inLesson).Name)
}

// Failover returns the median time from the loss of a leader to the election of the next. It returns 0 unless more than
// half of the runs have a failover.
func (c Counts) Failover() trace.Time {
	var ended []trace.Time
	for _, r := range c {
		if r.Failover > 0 {
			ended = append(ended, r.Failover)
		}
	}
	if len(ended) <= len(c)/2 {
		return 0
	}
	sorting.Sort(ended)
	return ended[len(c)/2]
}
