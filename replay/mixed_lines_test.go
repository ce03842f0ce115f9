package replay_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// mixedLogs copies random lines of the given logs into three files, so that the nodes seem to contradict themselves.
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
	testsize.NeedsRelease(t)
	t.Parallel()
	inputs := sweptInputs(t)
	for _, folder := range []string{"kudu/testdata", "etcd/testdata/plays", "cassandra/testdata/logs"} {
		inputs = append(inputs, sweptInput{"replay/" + folder, recordedInput})
	}
	seeds := testsize.Seeds[uint64](3)
	tried, readable := 0, 0
	for _, swept := range inputs {
		if !isVaried(swept.name) {
			continue
		}
		logs := swept.input(t).files
		require.NotEmpty(t, logs, swept.name)
		for seed := range seeds {
			assert.NotPanics(t, func() {
				tried++
				_, hasNodes := readPart(t, mixedLogs(seed, logs))
				if hasNodes {
					readable++
				}
			}, "%s, seed %d", swept.name, seed)
		}
	}
	assert.Greater(t, readable, tried*3/4, "most mixtures still tell of a node")
}
