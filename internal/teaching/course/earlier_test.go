package course_test

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/export/storyboard"
	"tabletop/internal/teaching/course"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

func parsed(t *testing.T, text string, own ...*scenes.Scene) *course.Course {
	t.Helper()
	c, err := course.Parse("x", []byte(text), append(scenes.Outlines(), own...), nil)
	require.NoError(t, err, text)
	return c
}

// If this fails after a lesson was edited, copy its released file into the archive.
func TestVersion3NamesTheStopsThatItsReleaseHad(t *testing.T) {
	testsize.NeedsFull(t)
	text, err := os.ReadFile("testdata/version-3-stops.txt")
	require.NoError(t, err)
	released := map[string][]string{}
	for _, line := range strings.Split(strings.TrimSpace(string(text)), "\n")[1:] {
		fields := strings.SplitN(line, " ", 3)
		released[fields[0]] = append(released[fields[0]], fields[2])
	}
	require.Greater(t, len(released), 40)

	for id, want := range released {
		c := parsed(t, "version 3\nlesson "+id+" stops=1-"+strconv.Itoa(len(want)))
		sc, err := c.Scene(c.Parts[0], nil)
		require.NoError(t, err)
		lesson, err := storyboard.Play(sc, scenes.Options{})
		require.NoError(t, err)
		var got []string
		for _, line := range c.Parts[0].Stops {
			got = append(got, lesson.Run.Stops[lesson.Run.PositionOfLine(line)-1].Caption)
		}
		assert.Equal(t, want, got, id)
	}
}

func TestOnlyACourseThatNamesDetailsGetsAnEarlierLesson(t *testing.T) {
	for text, want := range map[string]struct {
		lesson   string
		archived bool
		warning  string
	}{
		"version 3\nlesson kudu-1353 stops=2":             {"kudu-1353", true, "To use its successor kudu-1353-stuck-alter"},
		"version 3\nlesson Raft-Election\n note 2 : Wait": {"raft-election", true, "keeps the earlier lesson raft-election"},
		"version 3\nlesson failover\n ask 5":              {"failover", true, "To use a newer form of it"},
		"version 2\nlesson failover cures=serial":         {"failover", true, "keeps the earlier lesson"},
		"version 3\nlesson failover\n title : Ours":       {"failover", false, ""},
		"version 1\nlesson cassandra-17461":               {"cassandra-echo-race", false, "x:2: the lesson cassandra-17461 was retired"},
		"version 3\nlesson sandbox-kudu\n note : Play":    {"kudu-live", false, "was retired"},
		"version 4\nlesson CASSANDRA-17461 stops=2":       {"cassandra-two-rings", false, "opens cassandra-two-rings"},
		"version 4\nlesson hard-soft stops=2":             {"soft-state", false, "The retired lesson"},
		"version 4\nlesson failover stops=2":              {"failover", false, ""},
		"lesson raft-partition":                           {"raft-partition", false, "x:1: the file names no version"},
	} {
		c := parsed(t, text)
		assert.Equal(t, want.lesson, c.Parts[0].Lesson, text)
		assert.Equal(t, want.archived, c.Archived != nil, text)
		assert.Equal(t, want.warning == "", c.Warnings == nil, text)
		assert.Contains(t, strings.Join(c.Warnings, "\n"), want.warning, text)
	}
}

func TestARetiredLessonAndItsSuccessorAreOneLessonOfACourse(t *testing.T) {
	c := parsed(t, "version 1\nlesson hard-soft\nlesson soft-state")
	assert.Equal(t, []string{"soft-state"}, c.Lessons)
	assert.Len(t, c.Parts, 1)
}

func TestAnOwnLessonIsConvertedAndKeepsARetiredID(t *testing.T) {
	source, err := scenes.Find("soft-state")
	require.NoError(t, err)
	own, err := scenes.Parse("own.scene", []byte(strings.Replace(source.Text, " soft-state\n", " hard-soft\n", 1)))
	require.NoError(t, err)
	earlier, now := parsed(t, "version 3\nlesson hard-soft stops=3", own), parsed(t, "version 4\nlesson hard-soft stops=4", own)
	assert.Equal(t, now.Parts, earlier.Parts)
	assert.Equal(t, "hard-soft", now.Parts[0].Lesson)
	assert.Empty(t, earlier.Archived)
}

func TestAnEarlierCaptionMayGoOnWithAWordThatIsNowAKey(t *testing.T) {
	c := parsed(t, "version 3\ncard A\n  caption : It took ten\n  minutes to notice.")
	assert.Equal(t, "It took ten minutes to notice.", c.Parts[0].Captions[""])
}
