package scenes

import (
	"os"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Engines share no state. The race detector sees what the hashes would miss.
func TestScenesRunSideBySide(t *testing.T) {
	cases := []struct {
		scene   *Scene
		options Options
	}{
		{find(t, "kudu-3266"), Options{Details: true}},
		{find(t, "kudu-3266"), Options{Variant: "check-quorum"}},
		{fromTestdata(t, "leader-crash"), Options{Variant: "etcd"}},
		{find(t, "raft-leader-election"), Options{Details: true}},
		{find(t, "kudu-tablets"), Options{}},
		{find(t, "one-to-three"), Options{}},
		{find(t, "etcd-slow-disk"), Options{Details: true}},
		{find(t, "paxos-promises"), Options{Details: true}},
		{find(t, "cassandra-echo-race"), Options{}},
	}
	alone := make([]string, len(cases))
	for i, c := range cases {
		r := run(t, c.scene, c.options)
		requireRan(t, r.Trace)
		alone[i] = r.Hash
	}

	const goroutines = 4
	var hashes [goroutines][]string
	var wait sync.WaitGroup
	for g := range goroutines {
		hashes[g] = make([]string, len(cases))
		wait.Go(func() {
			for k := range cases {
				i := (k + g/2*len(cases)/2) % len(cases) // Two goroutines run one scene while two others run another.
				if r, err := cases[i].scene.Run(cases[i].options); err != nil {
					hashes[g][i] = err.Error()
				} else {
					hashes[g][i] = r.Hash
				}
			}
		})
	}
	wait.Wait()
	for g := range goroutines {
		require.Equal(t, alone, hashes[g])
	}
}

func fromTestdata(t *testing.T, id string) *Scene {
	path := "testdata/" + id + ".scene"
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	s, err := Parse(path, text)
	require.NoError(t, err)
	return s
}
