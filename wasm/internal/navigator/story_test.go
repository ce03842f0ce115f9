package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/drawtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
)

// storyOf returns the positions of the stops that Step visits, counted from 1.
func storyOf(s *Navigator) (positions []int) {
	for i, stop := range s.Session().Data().Run.Stops {
		if !stop.Skipped {
			positions = append(positions, i+1)
		}
	}
	return positions
}

func seekStory(t *testing.T, s *Navigator, caption string) {
	t.Helper()
	story := storyOf(s)
	i := slices.IndexFunc(story, func(position int) bool {
		return strings.Contains(s.Session().Data().Run.Stops[position-1].Caption, caption)
	})
	require.NotEqual(t, -1, i, caption)
	seekPosition(t, s, story[i])
}

func TestEveryStopOfAStoryIsReadable(t *testing.T) {
	recordings := []string{
		"trials/judged/13102", "trials/judged/heartbeats-failover", "trials/judged/cut-then-kill-again", "trials/kudu/majority",
		"trials/kudu/failover", "trials/kudu-cuts/heartbeats-cut", "captures/etcd-faults/partial-3.4", "trials/cassandra/pause",
		"trials/judged/pair-cut", "trials/kudu-cuts/rack-cut",
	}
	for _, recording := range testsize.Sample(t, recordings, 1) {
		s := watchingRecording(t, recording)
		for _, size := range []draw.Point{{X: 1280, Y: 440}, {X: 1024, Y: 500}, {X: 390, Y: 520}} {
			s.Arrange(size, draw.Rect{}, 0)
			for _, position := range storyOf(s) {
				seekPosition(t, s, position)
				assert.Empty(t, drawtest.Unreadable(frameOf(s), size), "%s, %v: %s", recording, size, s.State().Caption)
				assert.NotContains(t, drawnTexts(s), "?")
			}
		}
	}
}

func TestAStopOfAStoryDrawsWhatItSays(t *testing.T) {
	testsize.NeedsFull(t)
	const frozen, failover, ring = "trials/judged/13102", "trials/judged/heartbeats-failover", "trials/cassandra/pause"
	const pair = "trials/judged/pair-cut"
	for _, c := range []struct {
		recording, caption string
		drawn, notDrawn    []string
	}{
		{frozen, "The cluster has no leader", []string{"2 of 3 members are away", "vote for me"}, nil},
		{frozen, "When the logs end", []string{"does not answer"}, []string{"2 of 3 members are away"}},
		{failover, "Before the incident", nil, []string{"down, inferred", "reports sent"}},
		{failover, "t2 and t3 have sent", []string{"users", "reports sent", "t2: full report", "t3: full report"}, []string{"t1: full report"}},
		{failover, "t1 has sent m3 its full report", []string{"t1: full report"}, []string{"t2: full report"}},
		{pair, "separates m3 and the leader m2", []string{"cut off, inferred"}, []string{"stale"}},
		{pair, "m4 hears of m3's higher term 13", []string{"higher term 13"}, nil},
		{ring, "mark 10.77.0.3 as down", []string{"sees 10.77.0.3 as down"}, []string{"hints"}},
		{ring, "10.77.0.3 dropped", []string{"drops messages"}, nil},
		{ring, "has sent 10.77.0.3 hints", []string{"hints"}, []string{"sees 10.77.0.3 as down"}},
	} {
		s := watchingRecording(t, c.recording)
		seekStory(t, s, c.caption)
		for _, words := range c.drawn {
			assert.Contains(t, drawnTexts(s), words, c.caption)
		}
		for _, words := range c.notDrawn {
			assert.NotContains(t, drawnTexts(s), words, c.caption)
		}
	}
}
