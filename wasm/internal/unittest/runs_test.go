package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// traceOf returns a trace of one node that has a note at each of the times 10, 20 and so on.
func traceOf(notes ...string) *trace.Trace {
	b := trace.NewBuilder(trace.Header{})
	node := b.AddNode(trace.Node{ID: "A", Kind: trace.Member})
	for i, text := range notes {
		b.EmitText(trace.Event{At: trace.Time(10 * (i + 1)), Kind: trace.Note, Node: node, Cause: trace.NoEvent}, text)
	}
	return b.Trace()
}

func TestWhereTwoRunsDiffer(t *testing.T) {
	own := traceOf("a", "b", "c")
	for name, c := range map[string]struct {
		other              *trace.Trace
		from               trace.EventID
		prefix, difference trace.EventID
	}{
		"the same":              {traceOf("a", "b", "c"), 1, 3, 1},
		"another text":          {traceOf("a", "x", "c"), 0, 1, 1},
		"a longer run":          {traceOf("a", "b", "c", "d"), 0, 3, 3},
		"a shorter run":         {traceOf("a"), 0, 1, 0},
		"an earlier difference": {traceOf("x", "b", "y"), 1, 2, 2},
	} {
		assert.Equal(t, c.prefix, runs.CommonPrefix(own, c.other, c.from), name)
		assert.Equal(t, c.difference, runs.FirstDifference(own, c.other, c.from), name)
	}
}

func TestLogsOpenAtTheLongestFindingOfTheMostSeriousKind(t *testing.T) {
	finding := func(kind string, rank int, from, to trace.Time) protocol.Finding {
		return protocol.Finding{Kind: kind, Rank: rank, AtUs: from, FromUs: from, ToUs: to}
	}
	beside, happened := finding("a", check.RankBeside, 1, 90), finding("b", check.RankHappened, 2, 90)
	short, long := finding("c", check.RankMisled, 3, 4), finding("c", check.RankMisled, 5, 9)
	for want, findings := range map[trace.Time][]protocol.Finding{
		0: nil,
		1: {beside},
		2: {beside, happened},
		3: {beside, happened, short},
		5: {beside, happened, short, long},
	} {
		r := runs.Imported{Content: runs.Content{Run: &scenes.Run{Trace: traceOf("a")}, FindingList: findings}}
		assert.Equal(t, want, r.OpeningTime())
	}
}

func TestALongerRunIsCheckedLessOftenWhileItPlays(t *testing.T) {
	for name, c := range map[string]struct {
		events             int
		unchecked, playing bool
		want               bool
	}{
		"it has not grown":  {events: 10},
		"a short run plays": {events: 10, unchecked: true, playing: true, want: true},
		"a long run plays":  {events: 50_000, unchecked: true, playing: true},
		"a long run rests":  {events: 50_000, unchecked: true, want: true},
	} {
		run := &scenes.Run{Trace: &trace.Trace{Events: make([]trace.Event, c.events)}}
		r := runs.Live{Content: runs.Content{Run: run}, Unchecked: c.unchecked}
		assert.Equal(t, c.want, r.CheckIsDue(300_000, c.playing), name)
	}
}
