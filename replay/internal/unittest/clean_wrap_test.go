package unittest

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/clean"
)

func unwrapped(t *testing.T, text string) string {
	plan, _ := clean.Inspect([]byte(text))
	out, err := io.ReadAll(plan.Reader(strings.NewReader(text)))
	require.NoError(t, err)
	return string(out)
}

func TestWrappedRecordsAreJoinedAndKeepTheirNumbers(t *testing.T) {
	const byMail = "W0304 10:00:03.000000  4100 peers.cc:357] Couldn't send\n" +
		"request to the peer. Status: Network error: connection\nrefused\n" +
		"I0304 10:00:04.000000  4100 peers.cc:1] next\n"
	const mailJoined = "W0304 10:00:03.000000  4100 peers.cc:357] Couldn't send " +
		"request to the peer. Status: Network error: connection refused\n\n\n" +
		"I0304 10:00:04.000000  4100 peers.cc:1] next\n"
	assert.Equal(t, mailJoined, unwrapped(t, byMail))

	const byTerminal = "W0304 10:00:03.000000  4100 peers.cc:357] Could\nn't send\n" +
		"W0304 10:00:04.000000  4100 peers.cc:357] Netwo\nrk error\n"
	const terminalJoined = "W0304 10:00:03.000000  4100 peers.cc:357] Couldn't send\n\n" +
		"W0304 10:00:04.000000  4100 peers.cc:357] Network error\n\n"
	assert.Equal(t, terminalJoined, unwrapped(t, byTerminal))
}

func TestASecondLineOfARecordStaysWhereItIs(t *testing.T) {
	for _, text := range []string{
		"ERROR [main] 2031-03-04 10:00:00,000 Daemon.java:1 - Fatal error\norg.example.ConfigurationException: Invalid yaml\n",
		"I0304 10:00:04.000000  4100 fs_manager.cc:1] Opened local filesystem: /srv/kudu/data,/srv/kudu/wal\nuuid: \"ab\"\n",
	} {
		assert.Equal(t, text, unwrapped(t, text))
	}
}

func FuzzUnwrappingKeepsTheLineCount(f *testing.F) {
	f.Add("W0304 10:00:03.000000  4100 peers.cc:357] Could\nn't send\nW0304 10:00:04.000000  4100 peers.cc:357] Netwo\nrk error")
	f.Fuzz(func(t *testing.T, text string) {
		if !strings.Contains(text, "\r") {
			require.Equal(t, strings.Count(text, "\n"), strings.Count(unwrapped(t, text), "\n"))
		}
	})
}
