package frontpage

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestAnUnlistedLessonIsOnlyUnderItsTicketAndStillOpens(t *testing.T) {
	front, err := NewList(nil, scenes.Catalogue(), nil).HTML(func(string) string { return "" })
	require.NoError(t, err)
	assert.Contains(t, front, "scene=lease-clock")
	for _, id := range []string{"kudu-3266-recovered", "first-start", "wrong-master-write", "kudu-1353-recorded", "cassandra-17461-v2"} {
		assert.Contains(t, front, `<a href="#scene=`+id+`"`)
		assert.NotContains(t, front, `class="card" href="#scene=`+id+`"`)
	}
	assert.NotContains(t, front, `#scene=kudu-1353"`, "it was replaced")
	sc, err := scenes.Find("kudu-3266-recovered")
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
