package main

import (
	"io"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/course"
	"tabletop/render/export"
	"tabletop/scenes"
)

// writeKnob draws a knob's curve, with a run at the value that --set gives it, else at its first.
func writeKnob(w io.Writer, x *exported) error {
	if x.scene == nil || x.scene.Scene.Knob == nil {
		return usagef("export: %s has no knob; these lessons have one: %s", x.story.Title, strings.Join(withKnob(), ", "))
	}
	k := x.scene.Scene.Knob
	value, err := k.Values[0], error(nil)
	for _, set := range x.chosen.Settings {
		if set.Key != k.Key {
			return usagef("export: a knob has settings of its own: --set takes only %s here", k.Key)
		}
		if value, err = k.Value(set.Value); err != nil {
			return asUsage(err)
		}
	}
	if x.chosen.Seed != 0 || x.chosen.Variant != "" && x.chosen.Variant != k.Variant {
		return usagef("export: a knob shows a typical run of the variant %s: it takes no other variant and no seed", k.Variant)
	}
	curve, err := course.Curve(x.scene.Scene, value)
	if err != nil {
		return err
	}
	return export.Contrast(w, curve.Frame(), x.theme)
}

func withKnob() (ids []string) {
	for _, sc := range scenes.Catalogue() {
		if sc.Knob != nil {
			ids = append(ids, sc.ID)
		}
	}
	return ids
}

// writeCure draws the run of the variant that was chosen beside that of the default one.
func writeCure(w io.Writer, x *exported) error {
	var changes []string
	if x.scene != nil && x.scene.Scene.Kind != scenes.Recorded {
		for _, v := range x.scene.Scene.Changes() {
			changes = append(changes, v.ID)
		}
	}
	switch {
	case len(changes) == 0:
		return usagef("export: a cure is a variant of a simulated scene: %s has no other than its default", x.story.Title)
	case !slices.Contains(changes, x.scene.Variant.ID):
		return usagef("export: --to cure needs --variant; valid: %s", strings.Join(changes, ", "))
	}
	pairs, err := course.Pairs(x.scene.Scene, x.chosen, x.scene.Variant.ID)
	if err != nil {
		return asUsage(err)
	}
	return export.Contrast(w, pairs[0].Frame(), x.theme)
}
