package replay_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/source"
)

func fileOfLines(name, line string, times int) source.File {
	text := bytes.Repeat([]byte(line+"\n"), times)
	return source.File{Name: name, Size: int64(len(text)), ReaderAt: bytes.NewReader(text)}
}

func TestFilesThatStateTooMuchAreRefused(t *testing.T) {
	testsize.NeedsFull(t)
	// Each of these lines counts as two statements, and so do two of Jepsen's.
	election := "I20261121 05:04:59.004938 16242 raft_consensus.cc:482] T " + strings.Repeat("0", 32) + " P " +
		strings.Repeat("a", 32) + " [term 6 FOLLOWER]: Starting leader election (detected failure of leader " + strings.Repeat("b", 32) + ")"
	const (
		operation = `{"op":"client","what":"read k","begin":"2026-11-21T05:04:59Z","time":"2026-11-21T05:05:00Z"}`
		jepsen    = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read}"
		most      = threshold.MaxStatements / 2
	)
	for name, files := range map[string]func() []source.File{
		"logs that are too large only together": func() []source.File {
			return []source.File{fileOfLines("a.log", election, most/2), fileOfLines("b.log", election, most/2), fileOfLines("ops", operation, 1)}
		},
		"a history":        func() []source.File { return []source.File{fileOfLines("ops", operation, most+2)} },
		"Jepsen's history": func() []source.File { return []source.File{fileOfLines("history.edn", jepsen, most+2)} },
	} {
		t.Run(name, func(t *testing.T) {
			if !strings.HasPrefix(name, "logs") {
				testsize.NeedsRelease(t)
			}
			options := formats.All()
			options.Workers = 2
			m, err := replay.Read(files(), options)
			require.ErrorIs(t, err, threshold.ErrTooManyStatements)
			require.Empty(t, m.Report.Incidents)
		})
	}
}
