package playback_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/chronicle"
)

func stopSaying(t *testing.T, c *chronicle.Chronicle, words string) chronicle.Moment {
	t.Helper()
	i := slices.IndexFunc(c.Stops, func(s chronicle.Stop) bool { return strings.Contains(s.Caption, words) })
	require.NotEqual(t, -1, i, words)
	return c.Moment(c.Stops[i].At)
}

// The leader m2 and the follower m3 were cut off together. When they came back, their higher term deposed m4.
func TestAStoryOfMembersThatWereCutOffTogether(t *testing.T) {
	const m2, m3, m4 = 2, 3, 4
	c := storiesOf(t, "../capturetest/_recorded/trials/judged/pair-cut")[0]
	assert.Equal(t, chronicle.NodeRef(m2), stopSaying(t, c, "Before the incident").Leader())

	cut := stopSaying(t, c, "are cut off")
	assert.Equal(t, [][]chronicle.NodeRef{{m2, m3}}, cut.Sides())
	assert.True(t, cut.State(m2).Leads, "m2 steps down only a second later")
	assert.False(t, stopSaying(t, c, "m4 is elected").State(m2).Leads)

	assert.False(t, stopSaying(t, c, "m4 hears of m3's higher term 13").State(m4).Leads)
	for _, stop := range c.Stops {
		assert.NotContains(t, stop.Caption, "m2 hears of", "m2 had stepped down before it heard of a higher term")
		assert.NotContains(t, stop.Caption, "stopped answering", "the end of the cut is no new fault")
	}
}
