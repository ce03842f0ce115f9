package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/render/draw"
)

// Zoomed lanes keep the cursor in view, however it moves.
func TestLanesFollow(t *testing.T) {
	s := opened(t)
	require.Equal(t, 1.0, s.State().Lanes.Zoom)
	require.Equal(t, s.Session().Data().Trace.End(), s.State().Lanes.ToUs)
	require.NoError(t, s.try(script{Type: "zoom", Factor: number(20.0)}))
	for n := range s.State().Steps {
		require.NoError(t, s.try(script{Type: "seek", Step: number(n)}))
		at := s.State()
		assert.InDelta(t, 20, at.Lanes.Zoom, 1e-9)
		assert.True(t, at.Lanes.FromUs <= at.AtUs && at.AtUs <= at.Lanes.ToUs, "stop %d", n)
	}
	before := s.State().Lanes
	require.NoError(t, s.try(script{Type: "zoom", By: number(-0.5)}))
	assert.Less(t, s.State().Lanes.FromUs, before.FromUs)
	require.Error(t, s.try(script{Type: "zoom", Factor: number(0.0)}))
	require.NoError(t, s.try(script{Type: "zoom"}))
	assert.Equal(t, 1.0, s.State().Lanes.Zoom)
}

// A point in the lanes is an instant, or a node if the point is on the node's name.
func TestLaneUnderPoint(t *testing.T) {
	s := opened(t)
	node, at := s.Session().Display.Lane(600, 60)
	assert.Empty(t, node)
	assert.Zero(t, at, "a page without room for lanes has none")
	s.Arrange(draw.Point{X: 860, Y: 568}, draw.Box(0, 400, 1280, 172), 0)
	for i, want := range []string{"client", "A", "B", "C"} {
		node, _ := s.Session().Display.Lane(40, 400+26+20+35*float32(i))
		assert.Equal(t, want, node)
	}
	_, start := s.Session().Display.Lane(96, 450)
	_, beyond := s.Session().Display.Lane(1279, 450)
	assert.Zero(t, start)
	assert.Equal(t, s.Session().Data().Trace.End(), beyond)
	var l draw.List
	s.Draw(&l)
	stage := len(l.Ops)
	s.Arrange(draw.Point{X: 860, Y: 568}, draw.Rect{}, 0)
	l.Reset()
	s.Draw(&l)
	assert.Less(t, len(l.Ops), stage)
}
