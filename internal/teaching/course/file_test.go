package course_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

func TestACourseKeepsTheOrderOfItsFile(t *testing.T) {
	const text = "\ufeff# Monday\r\nversion 1\r\ntitle\tRaft, C# and us\r\n\r\nlesson soft-state  # first\r\n" +
		"  lesson mine\r\nlesson challenge-lost-entry"
	course, err := course.Parse("x.course", []byte(text), append(scenes.Outlines(), &scenes.Scene{ID: "mine"}), nil)
	require.NoError(t, err)
	assert.Equal(t, "Raft, C# and us", course.Title)
	assert.Equal(t, []string{"soft-state", "mine", "challenge-lost-entry"}, course.Lessons)
	assert.False(t, course.Talk)
}

func TestTheMistakesOfACourse(t *testing.T) {
	for text, want := range map[string][]string{
		"version 1\nlesson soft-state\nleson raft-partitoin\nlesson soft-state\nlesson sandbox\nkudu-3266\ntitle\n" +
			"lesson nothing-like-it\nversion 1": {
			`x:3: unknown key "leson": did you mean lesson? (want version, title or lesson)`,
			`x:3: unknown lesson "raft-partitoin": did you mean raft-partition?`,
			`x:4: soft-state stands in line 2 already: want each lesson once`,
			`x:5: sandbox is a sandbox, which has no end: want a lesson or a challenge`,
			`x:6: unknown key "kudu-3266": did you mean lesson kudu-3266?`,
			`x:7: "title" has no value`,
			`x:8: unknown lesson "nothing-like-it": want the id of a scene file beside the course, ` +
				`or one that "tabletop scenes" lists`,
			`x:9: version stands in line 1 already: want it once`},
		"":                       {`x:1: the course has no lesson: want a line such as "lesson keeping-copies"`},
		"version 5\nsection One": {`x:1: version "5": want 1 to 4, which this release of Tabletop reads`},
		"lesson caf\xe9":         {`x:1: the file has another encoding: want UTF-8`},
	} {
		_, err := course.Parse("x", []byte(text), scenes.Outlines(), nil)
		require.Error(t, err, text)
		assert.Equal(t, want, scenes.ErrorLines(err))
	}
}

func TestACourseIsReadAsPeopleTypeIt(t *testing.T) {
	const neat = "version 3\ntitle Us\nlesson kudu-3266 stops=4-5,8 cures=retry,read-index\n  note 8 : One and two.\n\n" +
		"card A\n  caption : B\nlogs our logs stops=1-2\n"
	parse := func(text []byte) *course.Course {
		c, err := course.Parse("x", text, scenes.Outlines(), nil)
		require.NoError(t, err, "%q", text)
		c.Warnings = nil
		return c
	}
	want := parse([]byte(neat))
	for _, change := range [][2]string{
		{"version 3", ""}, {"version 3", "Version: 3"}, {"title Us", "Title: Us"}, {"4-5,8", "4–5, 8"},
		{"stops=4-5", "Stops = 4 - 5"},
		{"retry,read-index", "Retry, read-index"}, {"lesson kudu", "LESSON KUDU"}, {"caption : B", "caption: B"},
		{"note 8 :", "note 8:"},
		{"One and two.\n", "One\nand two."}, {"One and two.\n", "One\n       and two."},
		{"our logs stops=1-2", "“our logs” stops=1, 2"},
	} {
		assert.Equal(t, want, parse([]byte(strings.Replace(neat, change[0], change[1], 1))), change[1])
	}
}

func TestTheLinesOfTheThirdVersion(t *testing.T) {
	const text = "title Ours\ncard A\n  text : - one # of two\n  text :   - nested\n  text :\n  image g/a b.png : A graph: up\n" +
		"lesson kudu-3266 stops=7-8 cures=retry\n  title : Part 1: reads\n  title retry : Again\n" +
		"  caption retry : Hidden.\n  ask 7\n"
	c, err := course.Parse("x", []byte(text), scenes.Outlines(), nil)
	require.NoError(t, err)
	assert.Equal(t, "Ours", c.Title)
	assert.Equal(t, course.Part{Line: 2, Minutes: 1, Card: "A", Text: "- one # of two\n  - nested\n\n", Image: "g/a b.png", ImageLine: 6,
		ImageDescription: "A graph: up"}, c.Parts[0])
	assert.Equal(t, map[string]string{"": "Part 1: reads", "retry": "Again"}, c.Parts[1].Titles)
	assert.Equal(t, c.Parts[1].Stops[:1], c.Parts[1].Asks)

	for text, want := range map[string]string{
		"version 2\ncard A\n text : b":                  `x:3: this line needs "version 3"`,
		"lesson kudu-3266\n text : b":                   "x:2: line 1 is no card",
		"card A\n image ../a.png":                       "outside the course's folder",
		"lesson kudu-3266 stops=8\n ask 7":              "x:2: line 1 shows no stop 7",
		"lesson kudu-3266\n note : a":                   `x:2: line 1 shows no stop ""`,
		"lesson kudu-3266 stops=8\n ask 8":              "has no question or decision: want 4 or 7",
		"lesson kudu-3266 stops=8\n title retry : Oh":   "shows no cure retry",
		"lesson kudu-3266\n note 8 : a\n captoin 8 : b": `unknown key "captoin"`,
	} {
		_, err := course.Parse("x", []byte(text), scenes.Outlines(), nil)
		assert.ErrorContains(t, err, want)
	}
}
