package replay

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/kudu"
	"tabletop/replay/source"
)

// Two processes with different identities have one name of a log, and logrotate has cut each before it said who it is.
func TestAPieceThatNamesNobodyIsOfItsProcess(t *testing.T) {
	var files []source.File
	want := map[string][]string{}
	for i, id := range []string{strings.Repeat("a", 32), strings.Repeat("b", 32)} {
		for suffix, line := range map[string]string{
			".1": "00.000000 7 master_runner.cc:381] Master server non-default flags:\n",
			"":   "01.000000 8 raft_consensus.cc:3037] T t P " + id + " [term 1 FOLLOWER]: Advancing to term 2\n",
		} {
			name, log := fmt.Sprintf("k.INFO.20261121-050%d00.1%d%s", i, i, suffix), fmt.Sprintf("I20261121 05:0%d:%s", i, line)
			files, want[name] = append(files, source.File{Name: name, Size: int64(len(log)), ReaderAt: strings.NewReader(log)}), []string{id}
		}
	}
	done, err := Read(files, Options{Dialects: []Dialect{kudu.Dialect{}}})
	require.NoError(t, err)
	require.Len(t, done.Report.Files, len(want))
	for _, f := range done.Report.Files {
		require.Equal(t, want[f.Path], f.Nodes, f.Path)
	}
}
