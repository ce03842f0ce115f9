package scenes_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// withKnob returns a scene that ends with the given lines, which begin at line 16.
func withKnob(lines string) []byte {
	return []byte(`-- scene --
id     knobbed
title  A knob
system etcd
-- cluster --
members A B C
-- variants --
default clean linearizable As it is.
other   clean linearizable Another.
-- settings --
machine idle
pause = 1s How long.
-- script --
stop ready leader
  caption {leader} leads.
` + lines + "\n")
}

func TestAKnobHasItsValuesAndItsWords(t *testing.T) {
	sc, err := scenes.Parse("my.scene", withKnob(`knob pause 0.5s to 1.5s by 500ms : The pause lasts
  caption Drag it.
  with machine=loaded : On a busy machine.
  real 1000ms 3 of 40 : a cluster
wait $pause`))
	require.NoError(t, err)
	k := sc.Knob
	assert.Equal(t, []string{"500ms", "1s", "1500ms"}, k.Values)
	assert.Equal(t, []string{"The pause lasts", "Drag it.", "On a busy machine.", "a cluster"},
		[]string{k.Label, k.Caption, k.WithText, k.RealText})
	assert.Equal(t, []scenes.RealCount{{Value: "1s", Bad: 3, Runs: 40}}, k.Real)
	run, err := sc.Run(k.Options("1500ms"))
	require.NoError(t, err)
	assert.Equal(t, "A knob, seed 1, machine=loaded, pause=1500ms", run.Heading())
	assert.Equal(t, 1, run.KnobStop())
}

func TestABadKnobLineNamesItsPlaceAndWhatWasExpected(t *testing.T) {
	const knob = "knob pause 1s 2s : Words\n"
	for lines, want := range map[string]string{
		"knob":                                      "16: knob: want SETTING FROM to TO by STEP : WORDS",
		"knob pause 0s to 1s by 100ms":              "16: knob: want SETTING FROM to TO by STEP : WORDS",
		"knob pause 0s to 1s : Words":               "16: knob: want SETTING FROM to TO by STEP : WORDS",
		"knob pause 1s : Words":                     "16: knob: want SETTING",
		"knob machine 1s 2s : Words":                `16: knob: "machine": want a duration of the section settings`,
		"knob pause 1s soon : Words":                `16: knob: "soon" is not a duration`,
		"knob pause 2s to 1s by 1s : Words":         "16: knob: want the shorter duration first",
		"knob pause 0s to 1s by 0s : Words":         "16: knob: want the shorter duration first, and a step that divides",
		"knob pause 0s to 1s by 300ms : Words":      "16: knob: want the shorter duration first, and a step that divides",
		"knob pause 0s to 10m by 1us : Words":       "16: knob: want 2 to 16 values",
		"knob pause 1s 1000ms : Words":              "16: knob: want 2 to 16 values, each longer",
		"[default,other] " + knob:                   "16: knob: want one variant",
		knob + knob:                                 "17: knob: line 16 has one",
		knob + "with machine=idle":                  "17: with: want [KEY=VALUE]… : TEXT",
		knob + "with pause=1s : So.":                `17: with: "pause=1s": want KEY=VALUE, of another setting`,
		knob + "with machine=fast : So.":            `17: with: setting machine: unknown value "fast"`,
		knob + "real 3s 1 of 2 : etcd":              `17: real: the knob pause has no value "3s": want one of 1s, 2s`,
		knob + "real 1s 3 of 2 : etcd":              "17: real: want VALUE BAD of RUNS",
		knob + "wait 1s\nreal 1s 1 of 2 : etcd":     "18: real: want it right below a knob",
		"instead It went otherwise.":                "16: instead: want CONDITION : TEXT",
		"reason ready nobody : So.":                 "16: reason: ",
		"end":                                       "16: end: want [VARIANT] end",
		"point message A B vote since never":        `16: point: there is no mark "never" above`,
		"stall-disk A $unknown":                     "16: ",
		"[other] stop ready A\ncaption A.\n" + knob: "18: knob: the stop above is not of the variant default: want [other]",
	} {
		_, err := scenes.Parse("my.scene", withKnob(lines))
		assert.ErrorContains(t, err, "my.scene:"+want, lines)
	}
}

func TestAReasonIsToldOnlyOfARunThatMeetsIt(t *testing.T) {
	sc, err := scenes.Parse("my.scene", withKnob(`let first = leader
mark paused
pause first
wait $pause
resume first
stop elections 1 since paused within 100ms
  caption Another leads.
  reason  role first leader and not elections 1 since paused : Never.
  reason  {first} was silent for too long.
  instead process first running : {first} was back in time.
bad elections 1 since paused : Elections
[other] end
crash A`))
	require.NoError(t, err)
	for pause, want := range map[string]string{"100ms": "was back in time.", "5s": "was silent for too long."} {
		o := scenes.Options{Variant: "other"}
		o.Settings = append(o.Settings, trace.Setting{Key: "pause", Value: pause})
		run, err := sc.Run(o)
		require.NoError(t, err)
		stop, reason := run.Reason()
		assert.Equal(t, 2, stop)
		assert.True(t, strings.HasSuffix(reason, want), reason)
		assert.Equal(t, pause == "5s", run.Bad)
		assert.Equal(t, pause == "5s", run.Stops[1].Occurred)
		assert.NotContains(t, fmt.Sprint(run.Journal), "crash", "the script of this variant has ended")
	}
	assert.Empty(t, sc.Changes())
}
