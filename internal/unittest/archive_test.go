package unittest

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/archive"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

func TestEachFileRunsAsDocumented(t *testing.T) {
	names, err := fs.Glob(os.DirFS("../teaching/archive"), "*/*.scene")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		id := strings.TrimSuffix(path.Base(name), ".scene")
		version, err := strconv.Atoi(path.Dir(name))
		require.NoError(t, err)
		sc := archive.Lesson(id, version)
		require.Equal(t, id, sc.ID)
		_, err = scenes.Find(id)
		require.NoError(t, err, "a link to it must open a lesson")
		for _, v := range sc.Variants[:testsize.Choose(t, 1, len(sc.Variants))] {
			run, err := sc.Run(scenes.Options{Variant: v.ID})
			require.NoError(t, err)
			assert.Empty(t, run.Deviations(), "%s %s", name, v.ID)
		}
	}
}

func TestEachRetiredLessonIsInTheArchiveOnly(t *testing.T) {
	for _, name := range chapter.OtherNames() {
		assert.NotContains(t, chapter.IDs(), name)
		if chapter.IsTicket(name) && chapter.Successor(name) == "" {
			assert.Empty(t, archive.Editions(name), name)
			continue
		}
		assert.NotEmpty(t, archive.Editions(name), name)
		assert.Contains(t, chapter.IDs(), chapter.Successor(name))
	}
	assert.Nil(t, archive.Lesson("kudu-3266", 1))
	assert.Nil(t, archive.Lesson("failover", archive.LastVersion+1))
}

func TestProgressGoesOnAtTheSameSentence(t *testing.T) {
	for id, want := range map[string][]int{
		"kudu-3266":  {1, 2, 3, 4, 5, 6, 7, 8, 9, 10},
		"soft-state": {1, 3, 4, 5, 5, 5, 5, 5, 5},
		"failover":   {0, 0, 0, 0, 0, 0, 0, 0, 0, 8},
	} {
		sc, err := scenes.Find(id)
		require.NoError(t, err)
		assert.Equal(t, want, archive.ProgressNumbers(sc), id)
	}
}

func TestALessonThatWasDoneCountsForItsSuccessor(t *testing.T) {
	assert.Equal(t, []string{"kudu-1353", "kudu-1353-stuck-alter"}, archive.WithSuccessors([]string{"kudu-1353"}))
	assert.Equal(t, []string{"soft-state"}, archive.WithSuccessors([]string{"soft-state"}))
}

func TestAFinishedCourseStaysFinished(t *testing.T) {
	of4c574812 := strings.Fields(`why-replicate raft-election raft-replication raft-partition challenge-lost-entry kudu-basics
		kudu-server-dies kudu-3266 challenge-stale-answer hard-soft kudu-1353 challenge-stuck-alter paxos-basics
		cassandra-both-writes challenge-both-writes drill drill-kudu`)
	assert.Subset(t, archive.WithSuccessors(of4c574812), archive.PathOf(of4c574812))
	assert.Equal(t, chapter.CorePath(), archive.PathOf(of4c574812[:12]))
	assert.Equal(t, chapter.CorePath(), archive.PathOf(chapter.CorePath()[1:]))
}

// Courses and progress of the present version name stops by their numbers, and are not converted.
func TestALessonThatWasArchivedInThePresentVersionKeepsItsStops(t *testing.T) {
	names, err := fs.Glob(os.DirFS("../teaching/archive"), fmt.Sprintf("%d/*.scene", archive.LastVersion+1))
	require.NoError(t, err)
	require.NotEmpty(t, names)
	outline := func(sc *scenes.Scene, variant string) (all []string) {
		run, err := sc.Run(scenes.Options{Variant: variant})
		require.NoError(t, err)
		for i, question := range run.QuestionIDs() {
			stop := run.Stops[i]
			if all = append(all, fmt.Sprint(run.Number(i+1), stop.Name, stop.Decision != nil, question)); question != "" {
				all = append(all, fmt.Sprint(stop.Question.Answer))
			}
		}
		return all
	}
	for _, name := range names {
		now, err := scenes.Find(strings.TrimSuffix(path.Base(name), ".scene"))
		require.NoError(t, err)
		then := archive.Editions(now.ID)[0]
		require.NotEqual(t, then.Text, now.Text)
		for _, v := range then.Variants {
			assert.Equal(t, outline(then, v.ID), outline(now, v.ID), "%s %s", now.ID, v.ID)
		}
	}
}
