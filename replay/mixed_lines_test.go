package replay_test

import (
	"bytes"
	"math/rand/v2"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/sweeptest"
)

// mixedLogs deals some lines of the given logs out to three files, so that nodes state what makes no sense together.
func mixedLogs(seed uint64, from []captured) []captured {
	random := rand.New(rand.NewPCG(seed, 0))
	files := []captured{{name: "a.log"}, {name: "b.log"}, {name: "c.log"}}
	for _, file := range from {
		lines := bytes.SplitAfter(file.data, []byte("\n"))
		for range 1 + random.IntN(min(2*len(lines), 150)) {
			to := &files[random.IntN(len(files))]
			to.data = append(to.data, lines[random.IntN(len(lines))]...)
		}
	}
	return files
}

func TestLinesInAnyOrderAndAtAnyNodeAreRead(t *testing.T) {
	sweeptest.SkipInShortRun(t)
	t.Parallel()
	folders := append(auditedFolders(t), "kudu/testdata", "etcd/testdata/plays", "cassandra/testdata/logs")
	cases, err := os.ReadDir("testdata/advice")
	require.NoError(t, err)
	for _, entry := range cases {
		if entry.IsDir() {
			folders = append(folders, "testdata/advice/"+entry.Name())
		}
	}
	seeds := sweeptest.Size[uint64](3, 60)
	tried, readable := 0, 0
	for _, folder := range folders {
		if !isVaried(folder) {
			continue
		}
		logs := inputOf(t, folder).files
		require.NotEmpty(t, logs, folder)
		for seed := range seeds {
			assert.NotPanics(t, func() {
				tried++
				_, hasNodes := readPart(t, mixedLogs(seed, logs))
				if hasNodes {
					readable++
				}
			}, "%s, seed %d", folder, seed)
		}
	}
	assert.Greater(t, readable, tried*3/4, "most mixtures still tell of a node")
}
