package picturetest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

// wordsSaying returns the words of the picture at the stop whose caption has a phrase, on a desk and on a phone.
func (l *lesson) wordsSaying(t *testing.T, phrase string) (onDesk, onPhone string) {
	stop := l.stopSaying(t, phrase)
	return strings.Join(l.frame(stop, desktop).words(), "|"), strings.Join(l.frame(stop, upright).words(), "|")
}

// withoutLine plays a lesson whose file lacks a line.
func withoutLine(t *testing.T, id, line string) *lesson {
	text := sceneNamed(t, id).Text
	require.Contains(t, text, line)
	sc, err := scenes.Parse("own.scene", []byte(strings.Replace(text, line, "", 1)))
	require.NoError(t, err)
	l, err := play(sc, scenes.Options{})
	require.NoError(t, err)
	return l
}

func TestAFollowedClientKeepsItsRefusalAndCountsItsWait(t *testing.T) {
	l := lessonNamed(t, "failover")
	for phrase, want := range map[string]string{
		"is elected":             `1\.\d+ s\|Client\|waits`,
		"The heartbeats still":   `22\.\d+ s\|Client\|M2 refused ×3`,
		"creates the table":      `40\.\d+ s\|Client\|.*invoices is created`,
		"Nobody had to help":     `40\.\d+ s\|Client\|.*invoices is created`,
		"heartbeats go only to ": `Client`,
	} {
		onDesk, onPhone := l.wordsSaying(t, phrase)
		assert.Regexp(t, want, onDesk, phrase)
		assert.Regexp(t, want, onPhone, phrase)
	}
	unfollowed, _ := withoutLine(t, "failover", "follow    client\n").wordsSaying(t, "The heartbeats still")
	assert.NotRegexp(t, `refused|22\.\d+ s`, unfollowed)
}

func TestAServerCountsItsTriesAtAMasterThatDoesNotAnswer(t *testing.T) {
	l := lessonNamed(t, "failover")
	waiting, onPhone := l.wordsSaying(t, "The heartbeats still")
	assert.Equal(t, 3, strings.Count(waiting, "try 3 of 3"))
	assert.Equal(t, 3, strings.Count(onPhone, "try 3 of 3"))
	answered, _ := l.wordsSaying(t, "give up on")
	assert.NotContains(t, answered, "try")
}

func TestACloseUpListsOnlyTheKindsOfCellThatTheLessonPointsAt(t *testing.T) {
	servers, _ := lessonNamed(t, "failover").wordsSaying(t, "creates the table")
	assert.Contains(t, servers, "live servers")
	assert.NotRegexp(t, "map of|led by|loaded from disk", servers)

	leaders, _ := lessonNamed(t, "kudu-1353-stuck-alter").wordsSaying(t, "elected again")
	assert.Regexp(t, `led by ts-1\|.*still registered.*map of tablet leaders\|ts-3 leads`, leaders)
}

func TestTheRealTestShowsItsLoopAndWhatWaitsInTheInbox(t *testing.T) {
	l := lessonNamed(t, "kudu-3266-test")
	onDesk, onPhone := l.wordsSaying(t, "A's inbox")
	assert.Contains(t, onDesk, "B's round|pause B|open table-1|create table-2|resume B")
	assert.Contains(t, onPhone, "B's round|pause|open table-1|create|resume")
	for _, words := range []string{onDesk, onPhone} {
		assert.Regexp(t, `waking\|(stale: )?term 1`, words)
		assert.Contains(t, words, "Client: “Connect?” ×4|C: pre-vote for term 2|B: “Connect?”|C: pre-vote for term 3")
		assert.NotContains(t, words, "other message")
	}
	awake, _ := l.wordsSaying(t, "and refuses")
	assert.NotContains(t, awake, "waking")

	m := l.toStop(l.model(), l.stopSaying(t, "slow to wake"))
	assert.Contains(t, m.Sentences(pictureOf(m, desktop).Layout), "A's round, at the line: resume A.")
}

func TestOnAPhoneTheClientsCardEndsWithItsLatestAnswer(t *testing.T) {
	l := lessonNamed(t, "kudu-3266")
	_, onPhone := l.wordsSaying(t, "Nothing was lost")
	assert.Regexp(t, `Wrong answer.*table-1 found`, onPhone)
}
