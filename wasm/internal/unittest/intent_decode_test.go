package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/wasm/internal/intent"
)

func TestMalformedIntents(t *testing.T) {
	const types = "do: a type is expected: one of step, back, play, stop, seek, open, set, command, select, branch, reset"
	for source, want := range map[string]string{
		`null`:                                    types,
		`"step"`:                                  types,
		`[]`:                                      types,
		`{}`:                                      types,
		`{"type": 5}`:                             types,
		`{"type": "dance"}`:                       `do: unknown type "dance": one of step,`,
		`{"type": "seek", "at_us": 1e300}`:        "seek: at_us: a whole number is expected",
		`{"type": "seek", "step": "3"}`:           "seek: step: a whole number is expected",
		`{"type": "seek", "event": 1.5}`:          "seek: event: a whole number is expected",
		`{"type": "open", "scene": 7}`:            "open: scene: text is expected",
		`{"type": "open", "settings": "x"}`:       "open: settings: an object of keys and values is expected",
		`{"type": "open", "settings": {"a":[]}}`:  "open: settings: an object of keys and values is expected",
		`{"type": "open", "files": {}}`:           "open: files: a list of one or more {name, bytes} is expected",
		`{"type": "open", "files": []}`:           "open: files: a list of one or more {name, bytes} is expected",
		`{"type": "open", "files": [{}]}`:         "open: files: a list of one or more {name, bytes} is expected",
		`{"type": "open", "seed": {}}`:            "open: seed: text or a number is expected",
		`{"type": "open", "acts": [{"after":1}]}`: "open: acts: a list of {after, text} is expected",
		`{"type": "command", "text": 5}`:          "command: text: text is expected",
		`{"type": "check"}`:                       "check: step is missing: the number of a check is expected",
		`{"type": "select", "node": []}`:          "select: node: text is expected",
		`{"type": "speed", "slider": "fast"}`:     "speed: slider: a number is expected",
	} {
		_, err := intent.Decode([]byte(source))
		require.Error(t, err, source)
		assert.Contains(t, err.Error(), want)
	}
}

func TestIntentsKeepTheirDigits(t *testing.T) {
	r, err := intent.Decode([]byte(`{"type": "open", "seed": 9007199254740993, "settings": {"clients": 3, "prevote": true}, "scene": null}`))
	require.NoError(t, err)
	x := r.Intent.(intent.Open)
	_, err = x.Seed.Seed()
	require.EqualError(t, err, "seed 9007199254740993: a whole number from 1 to 9007199254740991 is expected")
	assert.Equal(t, map[string]intent.Word{"clients": "3", "prevote": "true"}, x.Settings)
	seed, err := intent.Word("9007199254740991").Seed()
	require.NoError(t, err)
	assert.EqualValues(t, 1<<53-1, seed)
}

func TestTheFieldStepGetsItsMeaningFromTheType(t *testing.T) {
	for source, want := range map[string]intent.Intent{
		`{"type": "seek", "step": 2}`:                         intent.Seek{Target: intent.Target{Stop: new(intent.StopNumber(2))}},
		`{"type": "watch", "step": 2}`:                        intent.Watch{Incident: new(2)},
		`{"type": "part", "step": 2}`:                         intent.Part{Number: 2},
		`{"type": "check", "step": 2}`:                        intent.Check{Number: 2},
		`{"type": "screen", "screen": "incident", "step": 2}`: intent.Summary{Incident: 2},
		`{"type": "screen", "screen": "cure", "step": 2}`:     intent.Cure{Screen: new(2)},
	} {
		r, err := intent.Decode([]byte(source))
		require.NoError(t, err)
		assert.Equal(t, want, r.Intent)
		assert.Equal(t, intent.Of(want), r)
	}
}
