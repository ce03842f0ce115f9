package picturetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

func TestTheRaftLessonsDrawTheirPoint(t *testing.T) {
	for _, c := range []struct {
		scene string
		stop  int
		words []string
	}{
		{"keeping-copies", 11, []string{"2 servers: a majority is 2", "0 may fail", "5 servers: a majority is 3", "2 may fail"}},
		{"raft-leader-election", 4, []string{"✓ vote (term 1)", "a majority"}},
		{"raft-leader-election", 7, []string{"vote? (term 2)", "term 1", "term 2", "needs 2 votes"}},
		{"raft-leader-election", 8, []string{"voted for B"}},
		{"raft-leader-election", 11, []string{"1.2 s left"}},
		{"raft-replication", 6, []string{"its tables:", "orders"}},
		{"raft-commit-rule", 5, []string{"have entry 2"}},
		{"lease-clock", 6, []string{"2.2 s", "7.2 s", "lease: 1.1 s left by its clock"}},
	} {
		l := lessonNamed(t, c.scene)
		assert.Subset(t, l.frame(c.stop, desktop).words(), c.words, "%s, stop %d", c.scene, c.stop)
	}
}

func TestNoRunningTimeoutIsDrawnAsOverInTheElectionLesson(t *testing.T) {
	l := lessonNamed(t, "raft-leader-election")
	for i := range l.Story.Stops {
		assert.NotContains(t, l.frame(i+1, desktop).words(), "0 ms left", "stop %d", i+1)
	}
}

func markOf(t *testing.T, m *view.Model, stage draw.Point, kind query.SubjectKind) draw.Rect {
	marks := m.Marked(pictureOf(m, stage).Layout)
	i := slices.IndexFunc(marks, func(mark view.Mark) bool { return mark.Kind == kind && !mark.Told })
	require.GreaterOrEqual(t, i, 0, stage)
	return marks[i].Box
}

func TestADroppedEntryStandsInTheColumnThatConflicted(t *testing.T) {
	l := lessonNamed(t, "raft-partition")
	for _, stage := range stages {
		conflict := markOf(t, l.toStop(l.model(), 6), stage, query.IndexSubject)
		dropped := markOf(t, l.toStop(l.model(), 8), stage, query.EntrySubject)
		assert.InDelta(t, conflict.Min.X, dropped.Min.X, 4, stage)
		assert.InDelta(t, conflict.Max.X, dropped.Max.X, 4, stage)
	}
}

func TestTheTwoMajoritiesShareExactlyOneNode(t *testing.T) {
	l := lessonNamed(t, "raft-replication")
	stop := 1 + slices.IndexFunc(l.Run.Stops, func(s scenes.Stop) bool { return s.Name == "overlap" })
	require.Positive(t, stop)
	for _, stage := range stages {
		m := l.toStop(l.model(), stop)
		within := func(kind query.SubjectKind) (names string) {
			loop := markOf(t, m, stage, kind)
			for _, place := range pictureOf(m, stage).members() {
				if loop.Contains(place.At) {
					names += l.Story.Trace.Node(place.Node).Name
				}
			}
			return names
		}
		assert.Equal(t, "AB", within(query.HoldersSubject), stage)
		assert.Equal(t, "BC", within(query.VotersSubject), stage)
	}
}

func TestTheRaftChapterIsToldInFewWords(t *testing.T) {
	first := lessonNamed(t, "raft-leader-election").frame(1, desktop).words()
	assert.LessOrEqual(t, len(strings.Fields(strings.Join(first, " "))), 20, "the first picture of an election")

	var counts []int
	for _, id := range chapter.Chapters()[0].Core {
		run := lessonNamed(t, id).Run
		for _, position := range run.Path() {
			stop := run.Stops[position-1]
			counts = append(counts, len(strings.Fields(stop.Caption+" "+stop.Note)))
		}
	}
	slices.Sort(counts)
	t.Logf("words below the stage: median %d, most %d", counts[len(counts)/2], slices.Max(counts))
	assert.LessOrEqual(t, counts[len(counts)/2], 25)
}
