package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
)

// corner runs 30 to the right, and then 40 down.
func corner() route.Way { return route.Way{{X: 0, Y: 0}, {X: 30, Y: 0}, {X: 30, Y: 40}} }

func TestPointsAlongAPath(t *testing.T) {
	right, down := draw.Point{X: 1}, draw.Point{Y: 1}
	for name, c := range map[string]struct {
		way        route.Way
		length     float32
		at, toward draw.Point
	}{
		"the start":                   {corner(), 0, draw.Point{}, right},
		"the first segment":           {corner(), 10, draw.Point{X: 10}, right},
		"the corner":                  {corner(), 30, draw.Point{X: 30}, right},
		"the second segment":          {corner(), 50, draw.Point{X: 30, Y: 20}, down},
		"the end":                     {corner(), 70, draw.Point{X: 30, Y: 40}, down},
		"a repeated point is skipped": {route.Way{{}, {}, {Y: 10}}, 0, draw.Point{}, down},
	} {
		at, toward := c.way.At(c.length)
		assert.Equal(t, c.at, at, name)
		assert.Equal(t, c.toward, toward, name)
	}
}

func TestCuttingAPathShort(t *testing.T) {
	for length, want := range map[float32]route.Way{
		15:  {{}, {X: 15}},
		50:  {{}, {X: 30}, {X: 30, Y: 20}},
		100: corner(),
	} {
		assert.Equal(t, want, corner().UpTo(length), length)
	}
}

func TestDistanceIsToTheNearestSegment(t *testing.T) {
	for at, want := range map[draw.Point]float32{
		{X: 10, Y: 0}:  0,
		{X: 10, Y: 5}:  5,
		{X: 28, Y: 30}: 2,
		{X: 33, Y: 44}: 5,
	} {
		assert.InDelta(t, want, corner().Distance(at), 0.001, at)
	}
}

func TestRoundingKeepsTheEndsAndCutsTheCorner(t *testing.T) {
	start, bend, end := corner()[0], corner()[1], corner()[2]
	rounded := route.Rounded(start, bend, bend, end)
	assert.Equal(t, start, rounded[0])
	assert.Equal(t, end, rounded[len(rounded)-1])
	assert.Greater(t, rounded.Distance(bend), float32(2))
	assert.Less(t, rounded.Length(), corner().Length())
}
