package site

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

func TestAnUnlistedLessonIsOnlyUnderItsTicketAndStillOpens(t *testing.T) {
	front, err := newList(nil, scenes.Catalogue(), nil).HTML(func(string) string { return "" })
	require.NoError(t, err)
	assert.Contains(t, front, "scene=lease-clock")
	for _, id := range []string{"first-start", "wrong-master-write", "kudu-1353-recorded", "cassandra-17461-v2"} {
		assert.Contains(t, front, `<a href="#scene=`+id+`"`)
		assert.NotContains(t, front, `class="card" href="#scene=`+id+`"`)
	}
	assert.NotContains(t, front, `#scene=kudu-1353"`, "it was retired")
	sc, err := scenes.Find("first-start")
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{})
	require.NoError(t, err)
	assert.True(t, run.AsDocumented)
}

func TestALessonOnRaftItselfIsNotNamedAfterItsSystem(t *testing.T) {
	for id, want := range map[string]string{
		"keeping-copies": "Raft", "raft-partition": "Raft", "lease-clock": "Raft",
		"kudu-3266": "Kudu", "etcd-slow-disk": "etcd",
	} {
		sc, err := scenes.Find(id)
		require.NoError(t, err)
		topic, err := Entry{Scene: sc}.Topic()
		require.NoError(t, err)
		assert.Equal(t, want, topic, id)
	}
}

func TestACourseListsEachPartWithItsMinutes(t *testing.T) {
	const text = "version 4\nchapter One\ncard <Hello>\n minutes 7\nlesson raft-partition\n minutes 11\n" +
		"chapter Two\nlesson sandbox-etcd set=member-count:5\n minutes 13\n"
	c, err := course.Parse("x.course", []byte(text), scenes.Outlines(), nil)
	require.NoError(t, err)
	front, err := newList(nil, scenes.Catalogue(), c).HTML(func(string) string { return "" })
	require.NoError(t, err)
	assert.Regexp(t, `(?s)about 31 min.*<h2>One</h2><p>18 min.*"#part=1".*&lt;Hello&gt;.*7 min.*"#scene=raft-partition".*11 min`+
		`.*<h2>Two</h2>.*"#part=3".*13 min.*Beyond this course`, front)
	assert.Equal(t, 1, strings.Count(front, `data-scene="raft-partition"`))
}

func TestTheNameOfEachListedTicketOpensALessonOnIt(t *testing.T) {
	for _, sc := range scenes.Outlines() {
		if ticket := (Entry{Scene: sc}).Ticket(); ticket != "" {
			opened, err := scenes.Find(ticket)
			require.NoError(t, err)
			assert.Equal(t, ticket, opened.Source)
		}
	}
}
