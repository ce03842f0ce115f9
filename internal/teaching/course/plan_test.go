package course_test

import (
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

func TestACourseHasChaptersAndMinutes(t *testing.T) {
	c := parsed(t, "version 4\ncard Welcome\nchapter Raft\nlesson raft-partition\nlesson raft-partition stops=2-3\n"+
		"Chapter: Hands on\nlesson sandbox-etcd set=member-count: 5, prevote=false\n  minutes 20\n")
	chapters := c.Chapters()
	require.Len(t, chapters, 3)
	assert.Equal(t, []string{"", "Raft", "Hands on"}, []string{chapters[0].Title, chapters[1].Title, chapters[2].Title})
	assert.Equal(t, []int{1, 2, 4}, []int{chapters[0].First, chapters[1].First, chapters[2].First})
	assert.Equal(t, []trace.Setting{{Key: "member-count", Value: "5"}, {Key: "prevote", Value: "false"}}, c.Parts[3].Settings)

	whole, err := scenes.Find("raft-partition")
	require.NoError(t, err)
	assert.Equal(t, whole.Minutes(), c.Parts[1].Minutes)
	assert.Less(t, c.Parts[2].Minutes, c.Parts[1].Minutes)
	assert.Equal(t, 1+chapters[1].Minutes()+20, c.Minutes())
}

func TestANameReachesAStopOfACourse(t *testing.T) {
	c := parsed(t, "version 4\nlesson kudu-3266 stops=6,inbox,7\n  caption inbox : Nothing has arrived.\n")
	sc, err := c.Scene(c.Parts[0], nil)
	require.NoError(t, err)
	inbox := sc.ListStops()[6]
	require.Equal(t, "inbox", inbox.Name)
	assert.Equal(t, inbox.Line, c.Parts[0].Stops[1])
	assert.Equal(t, map[string]string{strconv.Itoa(inbox.Line): "Nothing has arrived."}, c.Parts[0].Captions)
}

func TestTheMistakesOfAPlan(t *testing.T) {
	for text, want := range map[string]string{
		"version 3\nchapter One\ncard A":                        `x:2: this line needs "version 4"`,
		"version 3\nlesson sandbox-etcd set=member-count:5":     `x:2: this line needs "version 4"`,
		"version 4\nchapter One\nchapter Two\ncard A":           "x:2: this chapter is empty",
		"version 4\ncard A\nchapter One":                        "x:3: this chapter is empty",
		"version 4\ncard A\nchapter One\n note : a\ncard B":     "x:4: this note belongs to nothing",
		"version 4\ncard A\n minutes soon":                      "x:3: minutes soon: want a whole number",
		"version 4\nlesson sandbox-etcd set=members:5":          `x:2: set=: unknown setting "members"`,
		"version 4\nlesson sandbox-etcd set=member-count":       "want KEY:VALUE",
		"version 4\nlesson sandbox-etcd set=member-count:many":  "x:2: set=: ",
		"version 4\nlesson kudu-3266-recorded set=machine:idle": "x:2: set=: kudu-3266-recorded is recorded",
		"version 4\nlesson kudu-3266 stops=4-12":                "there is no stop 12: the last of kudu-3266 is 11",
		"version 4\nlesson kudu-3266\n caption inbox : a":       "passes over stop inbox: want it named in stops=",
	} {
		_, err := course.Parse("x", []byte(text), scenes.Outlines(), nil)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestTheWorkshopLeavesAQuarterOfAnHour(t *testing.T) {
	source, err := os.ReadFile("../../../docs/workshop/workshop.course")
	require.NoError(t, err)
	c := parsed(t, string(source))
	assert.Empty(t, c.Warnings)
	assert.InDelta(t, 100, c.Minutes(), 5)
}
