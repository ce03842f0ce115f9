package picturetest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
)

// etcdLesson plays the etcd scene in testdata that has "one", "three" or "five" members.
func etcdLesson(t *testing.T, members string) *lesson {
	l := lessonNamed(t, "testdata/"+members)
	for _, stop := range l.Story.Stops {
		require.Empty(t, stop.Instead, stop.Caption)
	}
	return l
}

func TestAStoreIsReadableOnEveryStage(t *testing.T) {
	for _, members := range []string{"one", "three", "five"} {
		l := etcdLesson(t, members)
		for i := range l.Story.Stops {
			for _, stage := range []draw.Point{desktop, upright, across} {
				p := l.frame(i+1, stage)
				assert.True(t, p.Pictured(), "%s, stop %d, %v", members, i+1, stage)
				assert.Empty(t, p.Covered(), "%s, stop %d, %v", members, i+1, stage)
			}
		}
	}
}

func TestAStoresStopsTellTheirPointWithoutTheCaption(t *testing.T) {
	for _, c := range []struct {
		members string
		stop    int
		words   []string
	}{
		{"one", 1, []string{"x = 1", "x = 1 is stored"}},
		{"one", 2, []string{"x is 1"}},
		{"one", 3, []string{"crashed", "No connection"}},
		{"three", 1, []string{"no value yet"}},
		{"three", 2, []string{"forward x = 2", "B holds"}},
		{"three", 3, []string{"received, not yet in effect"}},
		{"three", 4, []string{"x = 1", "x = 2", "outdated"}},
		{"three", 6, []string{"read index?"}},
		{"three", 7, []string{"still leader?"}},
		{"three", 8, []string{"Its values", "x is 2"}},
		{"three", 9, []string{"Clock at 50 %", "Disk will stall for 3 s", "Slow disk: 200 ms a sync"}},
		{"three", 10, []string{"Disk stalled: 2.9 s left", "not yet on disk"}},
		{"three", 11, []string{"power cut 2 s ago", "suspended 2 s", "Clock stands still", "lacks 4"}},
		{"three", 12, []string{"Clock 2 s behind"}},
		{"five", 2, []string{"x = 2", "x = 3", "S5 holds"}},
	} {
		l := etcdLesson(t, c.members)
		assert.Subset(t, l.frame(c.stop, desktop).words(), c.words, "%s, stop %d", c.members, c.stop)
	}
}

func TestValuesAloneHaveNoWordOfRaft(t *testing.T) {
	for _, members := range testsize.Sample(t, []string{"one", "three", "five"}, 1) {
		l := etcdLesson(t, members)
		m := l.model()
		m.Focus = query.Focus{Diagram: query.ValuesDiagram}
		for e := range trace.EventID(len(l.Story.Trace.Events)) {
			seek(m, e)
			words := strings.Join(pictureOf(m, desktop).words(), "\n")
			const raftWords = `(?i)\bt\d|term|lead|follow|vote|candidate|entry|log\b|no-op|append|heartbeat|commit|index|acks`
			require.NotRegexp(t, raftWords, words, "%s, event %d", members, e)
		}
	}
}

func TestValuesCanBeOfOneMemberOrHaveALeader(t *testing.T) {
	l := etcdLesson(t, "three")
	m := l.toStop(l.model(), 3)
	m.Focus.Only = true
	assert.Len(t, pictureOf(m, desktop).members(), 1)
	assert.Equal(t, query.Hidden, m.Prominence(*m.About), "time does not slow down for a message to a member that is left out")

	m.Focus.ValuesStyle = query.ValuesStyle{WithLeader: true}
	words := pictureOf(m, desktop).words()
	assert.Contains(t, words, "leader")
	assert.NotContains(t, words, "term 1")
}

func TestAnAnnotationWithoutRoomAboveTheLogStandsAtItsNode(t *testing.T) {
	l := etcdLesson(t, "three")
	m := l.toStop(l.model(), 11)
	assert.Subset(t, pictureOf(m, draw.Point{X: 1024, Y: 384}).words(),
		[]string{"suspended 2 s", "Clock stands still", "Slow disk"})
}

func TestAPhoneShowsTheEntriesInWhichFiveLogsDiffer(t *testing.T) {
	l := etcdLesson(t, "five")
	assert.Subset(t, pictureOf(l.toStop(l.model(), 2), draw.Point{X: 390, Y: 550}).words(), []string{"x = 2", "x = 3", "no-op"})
}

func TestALowPhoneKeepsTheValuesThatASnapshotReplaces(t *testing.T) {
	l := lessonNamed(t, "raft-snapshot")
	for _, height := range []float32{350, 380, 420} {
		words := l.frame(l.stopSaying(t, "sends a snapshot"), draw.Point{X: 390, Y: height}).words()
		assert.Contains(t, words, "jam = 6", height)
	}
}
