package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func storeScene(t *testing.T, script string) *Run {
	sc, err := Parse("own.scene",
		[]byte("-- scene --\nid own\ntitle Own\nsystem etcd\n-- cluster --\nmembers A B C\nclients alice\n"+
			"-- variants --\ndefault clean linearizable Any.\n-- script --\nlead A\nwait 1s\nput price 1 at=A\n"+script))
	require.NoError(t, err)
	run, err := sc.Run(Options{})
	require.NoError(t, err)
	return run
}

func TestAnUnknownCellOfAPointIsReported(t *testing.T) {
	const stop = "stop answered put price OK\ncaption Stored.\n"
	run := storeScene(t, stop+"point cell A key/pirce\npoint cell C key/*\n")
	require.Len(t, run.Report().UnknownCells, 1)
	assert.Equal(t, `line 16: no node has a cell "key/pirce" in this run: did you mean key/price?`, run.UnknownCells[0].String())

	assert.Empty(t, storeScene(t, stop+"point cell C key/later\nput later 2\nwait 1s\n").UnknownCells, "a cell may be absent yet")
}

func TestWaitingForAConditionRunsAsAStopDoesWithoutBeingOne(t *testing.T) {
	const rest = "partition A C\nstop process A running within 0s\ncaption Cut.\nwait 1s\n"
	stopped := storeScene(t, "stop answered put price OK\ncaption Stored.\n"+rest)
	waited := storeScene(t, "wait for answered put price OK\n"+rest)
	assert.Equal(t, stopped.Hash, waited.Hash)
	assert.Len(t, waited.Stops, 1)

	impatient := storeScene(t, "wait for answered put price OK within 0s\n"+rest)
	assert.Equal(t, trace.Time(1_000_000), impatient.Trace.TimeOf(impatient.Stops[0].Event))
}
