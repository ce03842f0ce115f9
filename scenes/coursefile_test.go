package scenes

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestACourseKeepsTheOrderOfItsFile(t *testing.T) {
	const text = "\ufeff# Monday\r\nversion 1\r\ntitle\tRaft, C# and us\r\n\r\nlesson hard-soft  # first\r\n  lesson mine\r\nlesson challenge-lost-entry"
	course, err := ParseCourse("x.course", []byte(text), append(Outlines(), &Scene{ID: "mine"}))
	require.NoError(t, err)
	assert.Equal(t, &Course{Title: "Raft, C# and us", Lessons: []string{"hard-soft", "mine", "challenge-lost-entry"}}, course)
}

func TestTheMistakesOfACourse(t *testing.T) {
	for text, want := range map[string][]string{
		"version 1\nlesson hard-soft\nleson raft-electoin\nlesson hard-soft\nlesson sandbox\nkudu-3266\ntitle\nlesson nothing-like-it\nversion 1": {
			`x:3: unknown key "leson": did you mean lesson? (want version, title or lesson)`,
			`x:3: unknown lesson "raft-electoin": did you mean raft-election?`,
			`x:4: hard-soft stands in line 2 already: want each lesson once`,
			`x:5: sandbox is a sandbox, which has no end: want a lesson or a challenge`,
			`x:6: unknown key "kudu-3266": did you mean lesson kudu-3266?`,
			`x:7: "title" has no value`,
			`x:8: unknown lesson "nothing-like-it": want the id of a scene file beside the course, or one that "tabletop scenes" lists`,
			`x:9: version stands in line 1 already: want it once`},
		"":                       {`x:1: the course has no version: want a line "version 1"`, `x:1: the course has no lesson: want a line such as "lesson why-replicate"`},
		"version 3\nchapter One": {`x:1: version "3": want 1 or 2, which this release of Tabletop reads`},
		"\xff\xfev\x00e\x00":     {`x:1: the file has another encoding: want UTF-8`},
	} {
		_, err := ParseCourse("x", []byte(text), Outlines())
		require.Error(t, err, text)
		assert.Equal(t, want, ErrorLines(err))
	}
}

func TestTheWorkshopLeavesAQuarterOfAnHour(t *testing.T) {
	const challengeMinutes = 10 // as the manual says; a challenge has no estimate of its own
	source, err := os.ReadFile("../docs/workshop/workshop.course")
	require.NoError(t, err)
	course, err := ParseCourse("workshop.course", source, Outlines())
	require.NoError(t, err)
	assert.Contains(t, course.Lessons, "soft-state")
	begins, minutes := map[string]int{}, 0
	for _, id := range course.Lessons {
		begins[id] = minutes
		if s := find(t, id); s.Challenge != nil {
			minutes += challengeMinutes
		} else {
			minutes += s.Minutes()
		}
	}
	assert.LessOrEqual(t, minutes, 90-15)

	manual, err := os.ReadFile("../docs/teaching.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(manual), "## A workshop of 90 minutes")
	section, _, _ = strings.Cut(section, "\n## ")
	var listed []string
	for _, row := range regexp.MustCompile("(?m)^\\| (\\d+) \\| `(.*?)` \\|").FindAllStringSubmatch(section, -1) {
		ids := strings.Split(row[2], "`, `")
		minute, err := strconv.Atoi(row[1])
		require.NoError(t, err)
		assert.InDelta(t, begins[ids[0]], minute, 2, ids[0])
		listed = append(listed, ids...)
	}
	assert.Equal(t, course.Lessons, listed)
}
