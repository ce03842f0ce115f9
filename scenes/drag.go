package scenes

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
)

// leastPositions is the minimum number of positions of the slider that sets a knob, so that dragging feels smooth.
const leastPositions = 40

// Positions returns the durations that the knob's slider can be set to: the knob's Values, and round durations between
// them.
func (k *Knob) Positions() []trace.Time {
	all := k.Durations()
	first, last := all[0], all[len(all)-1]
	step := roundStep((last - first) / leastPositions)
	for at := (first/step + 1) * step; at < last; at += step {
		all = append(all, at)
	}
	sorting.Sort(all)
	return slices.Compact(all)
}

// roundStep returns the largest of 1, 2, 5, 10, 20, 25, 50, 100, 200, 250 … microseconds that does not exceed most.
func roundStep(most trace.Time) trace.Time {
	step := trace.Time(1)
	for power := trace.Time(1); power <= most; power *= 10 {
		for _, round := range []trace.Time{power, 2 * power, 5 * power / 2, 5 * power} {
			if round <= most {
				step = round
			}
		}
	}
	return step
}

// Position parses a duration, and returns an error unless the duration is within the knob's range.
func (k *Knob) Position(text string) (trace.Time, error) {
	all := k.Durations()
	at, err := trace.ParseDuration(text)
	if err != nil || at < all[0] || at > all[len(all)-1] {
		return 0, usage("the handle for %s has no position %.40q: want a time from %s to %s",
			k.Key, text, k.Values[0], k.Values[len(k.Values)-1])
	}
	return at, nil
}

// Setting returns the knob's setting with the given time as its value.
func (k *Knob) Setting(at trace.Time) trace.Setting {
	return trace.Setting{Key: k.Key, Value: settingText(at)}
}

// OptionsOf is like Options, but for any variant, and for any duration instead of only the knob's Values.
func (k *Knob) OptionsOf(variant string, at trace.Time) Options {
	return Options{Variant: variant, Settings: slices.Concat(k.With, k.dragSettings[variant], []trace.Setting{k.Setting(at)})}
}

// Governs reports whether the knob affects a variant's run without the extra settings of a line "drag".
func (k *Knob) Governs(variant string) bool { return len(k.dragSettings[variant]) == 0 }

// DragOptions returns the options for running a variant with the knob set to the duration at. They give each kind of
// message and timer its own random stream, so that runs with the same seed differ only in what the knob delays.
func (k *Knob) DragOptions(variant string, at trace.Time, seed uint64) Options {
	o := k.OptionsOf(variant, at)
	o.Settings = append(o.Settings, trace.Setting{Key: engine.DrawsKey, Value: engine.SeparateDraws})
	o.Seed = seed
	return o
}

// DragSeed returns the seed of the runs that are shown while the learner drags the knob, or 0 if the scene names none.
func (k *Knob) DragSeed() uint64 { return k.seed }

func (k *Knob) readSeed(text string) error {
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil || seed == 0 || seed > MaxSeed {
		return fmt.Errorf("%.40q: want a whole number from 1 to %d", text, uint64(MaxSeed))
	}
	k.seed = seed
	return nil
}

// readDragSettings parses "VARIANT KEY=VALUE…": the extra settings that a variant needs for the knob to affect it.
func (p *parser) readDragSettings(k *Knob, text string) error {
	words := strings.Fields(text)
	if len(words) < 2 {
		return errors.New("want VARIANT KEY=VALUE…")
	}
	variant, err := p.scene.Variant(words[0])
	if err != nil {
		return err
	}
	if variant.ID == k.Variant {
		return fmt.Errorf("%s is the knob's own variant: want another variant, or a line with", variant.ID)
	}
	settings, err := k.readSettings(words[1:])
	if err != nil {
		return err
	}
	if k.dragSettings == nil {
		k.dragSettings = map[string][]trace.Setting{}
	}
	k.dragSettings[variant.ID] = settings
	_, err = p.scene.settings(variant, settings)
	return err
}

func (k *Knob) readSettings(words []string) ([]trace.Setting, error) {
	var all []trace.Setting
	for _, word := range words {
		key, value, ok := strings.Cut(word, "=")
		if !ok || key == k.Key {
			return nil, fmt.Errorf("%q: want KEY=VALUE, of another setting than the knob's", word)
		}
		all = append(all, trace.Setting{Key: key, Value: value})
	}
	return all, nil
}
