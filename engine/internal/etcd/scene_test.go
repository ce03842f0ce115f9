package etcd_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

// sceneText returns an etcd scene with the given members, and the three clients a, b and c.
func sceneText(members, settings, script string) string {
	return "-- scene --\nid test\ntitle Test\nsystem etcd\n-- cluster --\nmembers " + members + "\nclients a b c\n" +
		"-- variants --\ndefault clean linearizable " + settings + " Test.\n-- script --\n" + script + "\n"
}

func parse(t testing.TB, settings, script string) *scenes.Scene {
	t.Helper()
	s, err := scenes.Parse("test.scene", []byte(sceneText("A B C", settings, script)))
	require.NoError(t, err)
	return s
}

func run(t *testing.T, settings, script string) *scenes.Run {
	t.Helper()
	r, err := parse(t, settings, script).Run(scenes.Options{Details: true})
	require.NoError(t, err)
	require.Empty(t, r.Refused)
	return r
}

func hunt(t testing.TB, s *scenes.Scene, seeds int) (tally scenes.Tally) {
	t.Helper()
	for seed := range uint64(seeds) {
		sample, err := s.Measure(scenes.Options{Seed: seed + 1})
		require.NoError(t, err)
		tally.Add(sample)
	}
	return tally
}
