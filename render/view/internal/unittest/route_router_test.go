package unittest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
)

// facingColumns has three peers, 1 to 3 from the top, and at their right the nodes 4 to 6.
func facingColumns() *route.Router {
	r := &route.Router{Area: draw.Box(0, 0, 700, 400), Reach: 150}
	for _, n := range []trace.NodeID{3, 2, 1} {
		r.Ends = append(r.Ends, route.End{Node: n, Box: draw.Box(100, 120*float32(n-1), 200, 110), Inner: route.Right, Outer: route.Left})
	}
	for _, n := range []trace.NodeID{4, 5, 6} {
		r.Ends = append(r.Ends, route.End{Node: n, Box: draw.Box(500, 150+70*float32(n-4), 200, 60), Inner: route.Left})
	}
	return r
}

func TestPeersTalkOnTheirOuterSideAndOthersOnTheInnerOne(t *testing.T) {
	r := facingColumns()
	assert.Less(t, draw.Bounds(r.Way(3, 1, false)).Max.X, float32(100))
	assert.Greater(t, draw.Bounds(r.Way(3, 4, false)).Min.X, float32(300))
}

func TestTheRequestsOfOneNodeDoNotCrossAndNeitherDoTheirAnswers(t *testing.T) {
	r := facingColumns()
	for _, own := range r.Ends {
		for _, a := range r.Ends {
			for _, b := range r.Ends {
				// A path between two nodes of the right column stands out into the space that all other paths use.
				inRightColumn := own.Inner == route.Left && (a.Inner == route.Left || b.Inner == route.Left)
				if a == own || b == own || a == b || inRightColumn {
					continue
				}
				name := fmt.Sprint("node ", own.Node, " with ", a.Node, " and ", b.Node)
				assert.False(t, r.Way(own.Node, a.Node, false).Crosses(r.Way(own.Node, b.Node, false)), name)
				assert.False(t, r.Way(a.Node, own.Node, true).Crosses(r.Way(b.Node, own.Node, true)), name)
				assert.False(t, r.Way(own.Node, a.Node, false).Crosses(r.Way(a.Node, own.Node, true)), name)
			}
		}
	}
	assert.True(t, r.Way(1, 6, false).Crosses(r.Way(3, 4, false)), "the paths of different nodes can cross")
}

func TestAPathGoesAroundARoundNode(t *testing.T) {
	disc := func(n trace.NodeID, x float32) route.End {
		return route.End{Node: n, Box: draw.Ring(draw.Point{X: x, Y: 100}, 30)}
	}
	r := &route.Router{Area: draw.Box(0, 0, 400, 200), Ends: []route.End{disc(1, 50), disc(2, 200), disc(3, 350)}}
	assert.Greater(t, r.Way(1, 3, false).Distance(draw.Point{X: 200, Y: 100}), float32(30))
	assert.Len(t, r.Way(1, 2, false), 2, "a path with nothing in its way is straight")
}

func TestAPathEndsAtAValueThatIsNextToItsSide(t *testing.T) {
	r, near, far := facingColumns(), draw.Box(200, 60, 90, 20), draw.Box(110, 60, 90, 20)
	way := r.Aimed(5, 1, false, draw.Rect{}, near)
	assert.Equal(t, draw.Point{X: 291, Y: 70}, way[len(way)-1])
	assert.Equal(t, r.Way(5, 1, false), r.Aimed(5, 1, false, draw.Rect{}, far), "it would cross the card's other contents")
}

func TestAPathCanAvoidAnother(t *testing.T) {
	disc := func(n trace.NodeID, x, y float32) route.End {
		return route.End{Node: n, Box: draw.Ring(draw.Point{X: x, Y: y}, 20)}
	}
	r := &route.Router{Area: draw.Box(0, 0, 400, 400), Ends: []route.End{disc(1, 50, 200), disc(2, 200, 120), disc(3, 350, 200), disc(4, 200, 280)}}
	upright := r.Way(2, 4, false)
	require.True(t, r.Way(1, 3, false).Crosses(upright))
	around := r.Avoiding(1, 3, false, []route.Way{upright})
	require.NotNil(t, around)
	assert.False(t, around.Crosses(upright))
}
