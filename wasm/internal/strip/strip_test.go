package strip

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

func TestCloseRacersAreTimedInOneUnit(t *testing.T) {
	for want, at := range map[[2]string][2]trace.Time{
		{"0.8 ms", "1.3 ms"}: {846, 1300},
		{"138 µs", "420 µs"}: {138, 420},
		{"20 µs", "29 ms"}:   {20, 29_000},
	} {
		race := scenes.Race{Racers: [2]scenes.Racer{{Text: "a", Event: 1, At: at[0]}, {Text: "b", Event: 2, At: at[1]}}}
		lanes := Timed(race, AxisFor(race), 2).Lanes
		assert.Equal(t, want, [2]string{lanes[0].When, lanes[1].When})
	}
}
