package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/kudurun"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/frame/viewmodel/frametest"
)

// straightMap puts node n at x = 100n, and marks a fault a quarter of the way from its first node.
type straightMap struct{ walled bool }

func (straightMap) Paths() *route.Router {
	point := func(n trace.NodeID) route.End {
		return route.End{Node: n, Box: draw.Ring(draw.Point{X: 100 * float32(n)}, 0)}
	}
	return &route.Router{Ends: []route.End{point(1), point(2), point(3)}}
}

func (straightMap) Shortcut(*viewmodel.Message) (route.Way, bool) { return nil, false }
func (straightMap) CutAt(viewmodel.Fault) (float32, bool)         { return 0.25, true }
func (m straightMap) Walled(viewmodel.Fault) bool                 { return m.walled }

// message returns a request that has covered the fraction done of its path. Its Send is left at the trace's first event.
func message(from, to trace.NodeID, done float32) viewmodel.Message {
	return viewmodel.Message{Event: &trace.Event{Kind: trace.Request, Node: from, Peer: to}, Done: done}
}

func TestMessagesKeepClearOfTheirNodesAndShareTheirPaths(t *testing.T) {
	f := routeFrameAfter(t)
	reply := message(1, 2, 0.5)
	reply.Event.Kind = trace.Answer
	f.Messages = []viewmodel.Message{message(1, 2, 0), message(1, 2, 1), message(2, 1, 0), reply}

	var routes route.Routes
	routes.Place(f, straightMap{})
	var positions []float32
	var paths []int
	for _, trip := range routes.Trips {
		positions, paths = append(positions, trip.At.X), append(paths, trip.Route)
	}
	assert.Equal(t, []float32{109, 191, 191, 150}, positions)
	assert.Equal(t, []int{0, 0, 1, 2}, paths, "each direction has a path for requests and one for replies")
	assert.Equal(t, 3, routes.Count())
}

func TestAFaultIsMarkedUnlessAWallShowsIt(t *testing.T) {
	f := routeFrameAfter(t, "cut M1 M2")
	var routes route.Routes
	routes.Place(f, straightMap{})
	require.Len(t, routes.Cuts, 1)
	assert.Equal(t, draw.Point{X: 125}, routes.Cuts[0].At)

	routes.Place(f, straightMap{walled: true})
	assert.Empty(t, routes.Cuts)
}

func routeFrameAfter(t testing.TB, script ...string) *viewmodel.Frame {
	t.Helper()
	return frametest.End(kudurun.After(t, script...))
}
