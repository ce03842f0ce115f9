package playback_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/capturetest"
)

func TestALastStopSaysNoMoreThanTheLogsShow(t *testing.T) {
	for dir, want := range map[string]string{
		capturetest.Path(t, "cases/field/quota-3.5"): "When the logs end, the cluster refuses all writes.",
		capturetest.Path(t, "trials/kudu/disk-full"): "21 of 27 tablets are under-replicated, and t3 is down.",
	} {
		m := read(t, filesBelow(t, dir)...)
		captions := captionsOf(play(m, m.Report.MainIncident(0)))
		assert.Contains(t, captions[len(captions)-1], want)
	}
}

func TestTheWarningsOfKsckMakeNoServer(t *testing.T) {
	m := read(t, filesBelow(t, capturetest.Path(t, "trials/kudu/pause-long"))...)
	assert.Zero(t, m.Trace.Lookup("ksck-during.txt"))
}

func TestAWrongAnswerFollowsTheWriteThatItIgnores(t *testing.T) {
	m := read(t, filesBelow(t, recorded+"kudu-3266-recorded")...)
	assert.Regexp(t, `(?s)“create table-3” is acknowledged.*m1 wakes.*still believes.*wrong answer`,
		strings.Join(captionsOf(play(m, m.Report.MainIncident(0))), "\n"))
}

func TestATicketsOwnLettersNameItsServers(t *testing.T) {
	text, err := os.ReadFile(recorded + "kudu-3266-log/ticket.log")
	require.NoError(t, err)
	const paused = "eb86b1c4913647fc927d576f744c3d27"
	m := read(t, fileOf("pasted text", append([]byte("A="+paused+"\nA=3978845170a24b80a8903036a6e97382\n"), text...)))
	assert.Contains(t, m.Report.Incidents[1].Headline, "the leader A was paused")
	assert.Contains(t, m.Report.Incidents[1].TwoLeaders, "A and B both claimed to lead", "a letter is given once")
}
