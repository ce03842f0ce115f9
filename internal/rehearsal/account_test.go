package rehearsal

import (
	"io/fs"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/internal/rehearsal/fit"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/testkit/capturetest"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
)

func logsWithStories(t *testing.T, dir string) *replay.Import {
	var files []source.File
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && entry.Name() != "truth.ndjson" {
			files = append(files, fileAt(t, path))
		}
		return err
	}))
	o := formats.All()
	o.Stops = true
	logs, err := replay.Read(files, o)
	require.NoError(t, err)
	return logs
}

func TestARehearsalHasTheLeadersAndOutagesOfTheStory(t *testing.T) {
	for _, name := range []string{"cut-then-kill-again", "13102", "pair-cut", "12010"} {
		logs := logsWithStories(t, capturetest.Path(t, "trials/judged/"+name))
		in := ofLogs(t, logs, recorded.Options{Incident: 1})
		story := chronicle.Decode(logs.Report.Incidents[0].Picture)[0]
		from, to := trace.Time(in.ComparedFrom-story.Began()), trace.Time(in.ComparedTo-story.Began())

		var leaderless trace.Time
		for _, o := range story.Outages {
			if o.Kind == chronicle.NoLeader || o.Kind == chronicle.NoMajority {
				leaderless += max(0, min(o.To, to)-max(o.From, from))
			}
		}
		assert.Positive(t, leaderless, name)
		assert.InDelta(t, int64(leaderless), int64(in.Recording.Leaderless), 1000, name)

		var elected, rehearsed []string
		for _, node := range story.Nodes {
			for i, p := range node.Periods {
				ledBefore := slices.ContainsFunc(node.Periods[:i], func(q chronicle.Period) bool { return q.Term == p.Term })
				if p.Leads && !ledBefore && from < p.From && p.From <= to {
					elected = append(elected, node.ID)
				}
			}
		}
		for _, e := range in.Elections {
			rehearsed = append(rehearsed, in.IDs[e.Node])
		}
		assert.ElementsMatch(t, elected, rehearsed, name)
	}
}

func TestTheFitWordsAnOutageAsTheHeadlineDoes(t *testing.T) {
	logs := logsWithStories(t, capturetest.Path(t, "trials/judged/cut-then-kill-again"))
	a, err := Assess(ofLogs(t, logs, recorded.Options{}), 2, nil)
	require.NoError(t, err)
	all := a.Fit.Observations()
	i := slices.IndexFunc(all, func(o fit.Observation) bool { return o.What == "time without a leader" })
	require.NotEqual(t, -1, i)
	assert.Contains(t, logs.Report.Incidents[0].Headline, "no leader for "+all[i].Recorded)
}
