package picturetest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

func TestTheRaftLessonsDrawTheirPoint(t *testing.T) {
	for _, c := range []struct {
		scene string
		stop  int
		words []string
	}{
		{"keeping-copies", 11, []string{"2 servers: a majority is 2", "0 may fail", "5 servers: a majority is 3", "2 may fail"}},
		{"raft-leader-election", 4, []string{"✓ vote (term 1)", "2 of 3 votes"}},
		{"raft-leader-election", 7, []string{"vote? (term 2)", "vote in term 1", "for A", "vote in term 2", "for B"}},
		{"raft-leader-election", 13, []string{"election timeout: 2 s left", "election timeout: 2.8 s left"}},
		{"raft-replication", 4, []string{"its tables:", "orders"}},
		{"raft-commit-rule", 5, []string{"3 of 5 confirm entry 2"}},
		{"lease-clock", 5, []string{"2.2 s", "7.2 s", "lease: 1.1 s left by its clock"}},
	} {
		l := lessonNamed(t, c.scene)
		assert.Subset(t, l.frame(c.stop, desktop).words(), c.words, "%s, stop %d", c.scene, c.stop)
	}
}

func TestNoRunningTimeoutIsDrawnAsOverInTheElectionLesson(t *testing.T) {
	l := lessonNamed(t, "raft-leader-election")
	for i := range l.Story.Stops {
		assert.NotContains(t, l.frame(i+1, desktop).words(), "election timeout: 0 ms left", "stop %d", i+1)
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
		conflict := markOf(t, l.toStop(l.model(), 5), stage, query.IndexSubject)
		dropped := markOf(t, l.toStop(l.model(), 7), stage, query.EntrySubject)
		assert.InDelta(t, conflict.Min.X, dropped.Min.X, 4, stage)
		assert.InDelta(t, conflict.Max.X, dropped.Max.X, 4, stage)
	}
}

func TestTheTwoMajoritiesShareExactlyOneNode(t *testing.T) {
	l := lessonNamed(t, "raft-replication").withNamedStops()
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
