package playback_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/playback"
	"tabletop/internal/testkit/capturetest"
)

const recorded = "../../../scenes/recorded/"

func TestTheTicketPlaysBothFailuresFromThePauseToTheWrongAnswer(t *testing.T) {
	paths := []string{recorded + "kudu-3266-log/ticket.log"}
	if whole, ok := capturetest.Find(t, "seeds/kudu-3266.txt"); ok {
		paths = append(paths, whole)
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		m := read(t, fileOf("pasted text", text))
		require.Len(t, m.Report.Incidents, 2)
		for i, table := range []string{"table-0", "table-1"} {
			assert.Regexp(t, `(?s) is paused for about .* in term .* wakes .*still believes .*`+
				table+` does not exist`, strings.Join(captionsOf(play(m, i)), "\n"))
			assert.Equal(t, "kudu-3266", m.Report.Incidents[i].Scene)
		}
	}
}

func TestAPausedLeaderIsToldUpToItsRecovery(t *testing.T) {
	m := read(t, filesBelow(t, capturetest.Path(t, "captures/etcd-faults/kill-pause-3.4"))...)
	assert.Regexp(t, `(?s)^Before the incident, m1 leads term 3.*The leader m1 is paused for about 6.3 s.*m3 is elected leader in term 4.*`+
		`m1 wakes.* still believes that it leads term 3, but m3 leads term 4.*The incident is over: m3 leads term 4`,
		strings.Join(captionsOf(play(m, 1)), "\n"))
}

func TestHealthyLogsHaveNothingToPlayButTheirCopies(t *testing.T) {
	quiet := read(t, filesBelow(t, capturetest.Path(t, "trials/kudu/quiet"))...)
	assert.Empty(t, quiet.Report.Incidents)
	_, ok := sourceOf(quiet, 0).Copies(nil)
	assert.False(t, ok)

	m := read(t, filesBelow(t, capturetest.Path(t, "trials/kudu/rebalance"))...)
	events, lines := playback.CopyEvents(m.Trace), map[trace.EventID][]trace.LogLine{}
	for i, quoted := range m.Quotes(0, events) {
		lines[events[i]] = quoted
	}
	played, ok := sourceOf(m, 0).Copies(lines)
	require.True(t, ok)
	assert.Contains(t, played.Trace.Header.Lesson.Stops[1].Lines()[0].Text, "Initiating tablet copy")
}

func TestALongLineIsShortenedAndItsControlCharactersAreShown(t *testing.T) {
	files := filesBelow(t, recorded+"kudu-3266-recorded")
	for i, f := range files {
		text, err := os.ReadFile(f.Name)
		require.NoError(t, err)
		role := "current role is: LEADER"
		long := strings.ReplaceAll(string(text), role, role+" <script>\x1b[2J"+strings.Repeat("x", 1<<20))
		files[i] = fileOf(filepath.Base(f.Name), []byte(long))
	}
	m, cut := read(t, files...), 0
	for i := range m.Report.Incidents {
		for _, e := range storyOf(t, m.Report.Incidents[i]).Events {
			if line := e.Line; line != nil {
				var excerpt string
				for _, p := range line.Excerpt {
					excerpt += p.Text
				}
				assert.LessOrEqual(t, len(line.Text), 2048)
				assert.Less(t, len(excerpt), 140, excerpt)
				assert.NotContains(t, excerpt, "\x1b")
				if line.Cut {
					cut++
				}
			}
		}
	}
	assert.Positive(t, cut)
}

func TestTheExamplesPlayFromBeforeToTheirEnd(t *testing.T) {
	for folder, shows := range map[string]string{
		"kudu-3266-recorded":      "A client gets a wrong answer",
		"example-lost-tablets":    "12 of 24 tablets are unavailable",
		"etcd-slow-disk-recorded": "The disk of the leader m3 is slow",
		"example-cassandra-node":  "n2 has crashed or been killed",
	} {
		m := read(t, filesBelow(t, recorded+folder)...)
		main := m.Report.MainIncident(0)
		captions := captionsOf(play(m, main))
		assert.True(t, slices.ContainsFunc(captions, func(c string) bool { return strings.Contains(c, shows) }), "%q", captions)
		assert.Regexp(t, "^(The incident is over|After the (incident|last sign))", captions[len(captions)-1])
		assert.GreaterOrEqual(t, len(captions), 5)
		assert.NotEmpty(t, m.Report.Incidents[main].Scene)
	}
}
