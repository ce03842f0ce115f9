package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
)

func TestASettingThatTheSceneDoesNotOfferTakesEffect(t *testing.T) {
	s, err := Find("kudu-3266")
	require.NoError(t, err)
	require.NotContains(t, s.Describe().Settings, "read")
	require.Equal(t, check.Anomaly, run(t, s, Options{}).Outcome)

	given := set("read", "read-index")
	r := run(t, s, Options{Settings: given})
	assert.NotEqual(t, check.Anomaly, r.Outcome)
	assert.Equal(t, given, r.Changed())
	assert.Equal(t, r.Hash, run(t, s, Options{Settings: r.Trace.Header.Settings}).Hash, "the header repeats the run")

	overridden := run(t, s, Options{Variant: "read-index", Settings: set("read", "local")})
	assert.Equal(t, check.Anomaly, overridden.Outcome)
}

func TestAWaitWhoseTimeHasPassedGetsAWarning(t *testing.T) {
	s, err := Parse("late", []byte(`-- scene --
id late
title Late
system etcd
-- cluster --
members A B C
-- variants --
default clean linearizable Nothing happens.
-- settings --
gap = 1s The time until the end.
-- script --
mark start
wait 2s
wait $gap after start
`))
	require.NoError(t, err)
	late := Warning{Line: 14, Text: "this `wait` has no effect: it ends 1 s after the mark start, but the lines above have taken 2 s"}
	assert.Equal(t, []Warning{late}, run(t, s, Options{}).Warnings)
	assert.Empty(t, run(t, s, Options{Settings: set("gap", "2s")}).Warnings)
}

func TestADrillTakesNoSettings(t *testing.T) {
	s, err := Find("drill")
	require.NoError(t, err)
	_, err = s.Run(Options{Settings: set("rtt", "5ms")})
	assert.ErrorContains(t, err, "a drill has none")
}
