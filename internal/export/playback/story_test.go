package playback_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
)

const judged = "../../testkit/capturetest/_recorded/trials/judged/"

func stopSaying(t *testing.T, c *story, words string) chronicle.Moment {
	t.Helper()
	i := slices.IndexFunc(c.Stops, func(s storyStop) bool { return strings.Contains(s.Caption, words) })
	require.NotEqual(t, -1, i, words)
	return c.Moment(c.Stops[i].At)
}

// The leader m2 and the follower m3 were cut off together. When they came back, their higher term deposed m4.
func TestAStoryOfMembersThatWereCutOffTogether(t *testing.T) {
	const m2, m3, m4 = 2, 3, 4
	c := storiesOf(t, judged+"pair-cut")[0]
	assert.Equal(t, chronicle.NodeRef(m2), stopSaying(t, c, "Before the incident").Leader())

	cut := stopSaying(t, c, "separates m3 and the leader m2")
	assert.Equal(t, [][]chronicle.NodeRef{{m2, m3}}, cut.Sides())
	assert.True(t, cut.State(m2).Leads, "m2 steps down only a second later")
	assert.False(t, stopSaying(t, c, "m4 is elected").State(m2).Leads)

	assert.False(t, stopSaying(t, c, "m4 hears of m3's higher term 13").State(m4).Leads)
	for _, stop := range c.Stops {
		assert.NotContains(t, stop.Caption, "m2 hears of", "m2 had stepped down before it heard of a higher term")
		assert.NotContains(t, stop.Caption, "stopped answering", "the end of the cut is no new fault")
	}
}

func toldIn(c *story) (all string) {
	for _, stop := range c.Stops {
		all += stop.Caption + "\n"
	}
	return all
}

func TestARollingRestartIsOneStory(t *testing.T) {
	stories := storiesOf(t, judged+"rolling-all")
	require.Len(t, stories, 6, "the incidents keep their numbers")
	told := toldIn(stories[0])
	assert.Regexp(t, `(?s)^Before the rolling restart.*1 of 6: the leader m1 went down.*6 of 6: t3 stopped.*is over`, told)
	assert.NotContains(t, told, "crash")
	for _, c := range stories {
		assert.Equal(t, told, toldIn(c))
	}
}

func TestWhatAStoryKeeps(t *testing.T) {
	for name, test := range map[string]struct{ dir, says, never string }{
		"the outage with its length, and the return that ended it": {
			dir: "15307-again", says: `11 of 11 tablets are unavailable\. That lasts about 29 s\..*\nt3 starts again`,
		},
		"the winner of an election":                  {dir: "15244", says: `m2 asks for votes.*m2 is elected`, never: "m1 asks"},
		"a lost majority, before the leader notices": {dir: "15121", says: `m3 has shut down cleanly\. That leaves 1 of 3 members`},
		"a loser that cannot win":                    {dir: "followers-frozen", says: `e3 campaigns in vain`},
		"what was logged, if no cause is known":      {dir: "port-closed", says: `t4 missed the leaders`},
		"a cut that lets some messages pass":         {dir: "port-closed-again", says: `cut off.*Some messages still get through`},
		"a cut that lets none pass":                  {dir: "13112-again", says: `m1 is cut off`, never: "still get through"},
	} {
		t.Run(name, func(t *testing.T) {
			told := toldIn(storiesOf(t, judged+test.dir)[0])
			assert.Regexp(t, "(?s)"+test.says, told)
			if test.never != "" {
				assert.NotContains(t, told, test.never)
			}
		})
	}
}

// m3's port opened at 11:11:32, and no line shows that until a peer restarts at 11:11:56.
func TestANodeIsUnknownBetweenTheLastComplaintAndItsNextContact(t *testing.T) {
	const m3 = 3
	c := storiesOf(t, judged+"15101-again")[0]
	assert.Equal(t, chronicle.Unknown, stopSaying(t, c, "m1 has crashed").State(m3).Condition)
}
