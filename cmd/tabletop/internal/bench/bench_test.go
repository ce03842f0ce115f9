package bench

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/raftnode"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

// The bare loop must step as many messages as the runs that it is compared with.
func TestBenchBareRaftDoesTheWorkOfARun(t *testing.T) {
	sc, err := scenes.Find(benchScene)
	require.NoError(t, err)
	work, err := raftWork(sc, 40)
	require.NoError(t, err)
	wanted, stepped := 0, 0
	for _, w := range work {
		require.GreaterOrEqual(t, w.Elections, 2)
		require.Equal(t, 2, w.Proposals)
		require.Greater(t, w.Messages, 60)
		wanted += w.Messages
		stepped += raftnode.Bare(w)
	}
	assert.InEpsilon(t, wanted, stepped, 0.02)
	assert.Equal(t, raftnode.Bare(work[0]), raftnode.Bare(work[0]), "the loop draws nothing from the system")
}

func TestBenchFramesShowAllTheirMessages(t *testing.T) {
	shapes := map[int]int{}
	for _, n := range []int{300, 1000} {
		tr, layout, now := crowdedTrace(n)
		m := view.Model{Cursor: tr.Cursor(), At: now, AllMessages: true}
		m.Cursor.SeekTime(now)
		require.Len(t, m.Cursor.Flights(), n)
		for _, f := range m.Cursor.Flights() {
			require.EqualValues(t, -1, f.Arrive)
		}
		var list draw.List
		m.Stage(&list, layout)
		shapes[n] = len(list.Ops)
	}
	assert.GreaterOrEqual(t, shapes[1000]-shapes[300], 700, "each further message is drawn")
}

func TestBenchReadable(t *testing.T) {
	for v, want := range map[float64]string{0: "0", 0.0012: "0.0012", 0.8: "0.80", 16: "16.0", 999: "999", 1000: "1,000",
		2_345_678: "2,345,678"} {
		assert.Equal(t, want, readable(v))
	}
}

func TestEventsOfManyTabletsTakeLittleMemory(t *testing.T) {
	testsize.NeedsFull(t)
	m, err := measureCatalog(10, 6)
	require.NoError(t, err)
	require.Greater(t, m.events, 5000.0)
	assert.Less(t, m.bytes, 150.0)
}

// BenchmarkCatalogBesideRaft reports the processor time of one event, as a multiple of the time that bare raft takes
// for one message. It should stay below 2.2.
func BenchmarkCatalogBesideRaft(b *testing.B) {
	for b.Loop() {
		m, err := measureCatalog(10, 6)
		require.NoError(b, err)
		b.ReportMetric(m.ratio(), "messages/event")
	}
}

// BenchmarkLearnPicture builds the display lists of all stops of a core lesson, without turning them into triangles.
func BenchmarkLearnPicture(b *testing.B) {
	for _, id := range []string{"raft-partition", "soft-state", "cassandra-echo-race"} {
		b.Run(id, func(b *testing.B) {
			models, err := stopsOf(id)
			require.NoError(b, err)
			var list draw.List
			for i := 0; b.Loop(); i++ {
				drawLearn(&models[i%len(models)], &list)
			}
		})
	}
}
