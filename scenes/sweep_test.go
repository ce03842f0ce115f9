package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func TestCellsOfASweep(t *testing.T) {
	s := find(t, "kudu-3266")
	cells, err := s.Cells(Options{Settings: set("gap", "1ms")},
		[]Axis{{"variant", []string{"default", "retry"}}, {"pause", []string{"3s", "4s"}}})
	require.NoError(t, err)
	require.Len(t, cells, 4)
	assert.Equal(t, Options{Variant: "default", Settings: set("gap", "1ms", "pause", "4s")}, cells[1])
	assert.Equal(t, Options{Variant: "retry", Settings: set("gap", "1ms", "pause", "3s")}, cells[2])
	for want, axes := range map[string][]Axis{
		`unknown variant "x"`:     {{"variant", []string{"default", "x"}}},
		`unknown setting "speed"`: {{"speed", []string{"1"}}},
		"is too short":            {{"heartbeat-interval", []string{"1s", "1ms"}}},
		"want values that differ": {{"pause", []string{"1s", "1s"}}},
		"pause is given twice":    {{"pause", []string{"1s"}}, {"pause", []string{"2s"}}},
		"gap is given twice":      {{"gap", []string{"1s"}}},
	} {
		_, err := s.Cells(Options{Settings: set("gap", "1ms")}, axes)
		assert.ErrorContains(t, err, want)
	}
}

func TestTimeWithoutAWorkingLeader(t *testing.T) {
	for script, want := range map[string]trace.Time{
		"pause B\nwait 1s":                                 0,
		"pause A\nwait 300ms\nresume A":                    300_000,
		"pause B\ncrash C\nwait 200ms\nresume B":           200_000,
		"split A\nwait 400ms\nheal":                        400_000,
		"partition A B\nwait 50ms\ncut C A\nwait 100ms":    100_000,
		"isolate A\nwait 100ms\nheal-link A B\nwait 100ms": 100_000,
	} {
		s, err := Parse("x.scene", []byte("-- scene --\nid x\ntitle x\nsystem kudu\n-- cluster --\nmasters A B C\n"+
			"-- variants --\ndefault clean linearizable x\n"+
			"-- script --\nlead A\nwait 1s\nmark m\n"+script+"\nexpect not elections 1 since m and not two-leaders "+
			"since m : A stays\n"))
		require.NoError(t, err)
		sample, err := s.Measure(Options{})
		require.NoError(t, err)
		assert.Equal(t, []any{[]trace.Time{want}, 0}, []any{sample.Leaderless, sample.Failed}, script)
	}
}
