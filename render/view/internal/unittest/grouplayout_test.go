package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/pictures/group/grouplayout"
)

func TestMembersThatDoNotFitAreCompactedAndThenLeftOut(t *testing.T) {
	for _, c := range []struct {
		members, leftOut int
		compact          bool
	}{{3, 0, false}, {8, 0, true}, {20, 8, true}} {
		var members []trace.NodeID
		for i := range c.members {
			members = append(members, trace.NodeID(i+1))
		}
		area, last := draw.Box(50, 50, grouplayout.Width, grouplayout.Height), members[c.members-1]
		lastFirst := func(n trace.NodeID) int { return -int(n) }
		p := grouplayout.New(grouplayout.Request{Kind: grouplayout.Rows, Area: area, Members: members, Rank: lastFirst})
		assert.Equal(t, c.compact, p.Compact, c)
		assert.Equal(t, c.leftOut, p.LeftOut, c)
		assert.Equal(t, c.leftOut > 0, p.Footnote, c)
		assert.Len(t, p.Spots, c.members-c.leftOut, c)
		assert.NotNil(t, p.Spot(last), "%v: the lowest rank is kept", c)
		assert.IsIncreasing(t, p.Members, c)
		for _, s := range p.Spots {
			assert.True(t, area.Contains(s.At), c)
		}
	}
}
