package scenes

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	recordings "tabletop/scenes/recorded"
)

// Links name stops and events by number, so a change of this file can move what a stored link shows.
func TestTheHashesOfEverySceneAndVariant(t *testing.T) {
	const path = "testdata/scenes.golden"
	var got strings.Builder
	for _, s := range Catalogue() {
		for _, v := range s.Variants {
			r := runOrPlay(t, s, v.ID)
			fmt.Fprintf(&got, "%s %s stops=%d %s\n", s.ID, v.ID, len(r.Stops), r.Hash)
		}
	}
	if rewriting() {
		require.NoError(t, os.WriteFile(path, []byte(got.String()), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, string(want), got.String(),
		"go test ./scenes -run Hashes -rewrite records a change; give its reason in the commit")
}

func runOrPlay(t *testing.T, s *Scene, variant string) *Run {
	if s.Kind != Recorded {
		return run(t, s, Options{Variant: variant})
	}
	var logs []source.File
	for _, f := range recordings.Files(s.ID) {
		logs = append(logs, source.File{Name: f.Name, Size: int64(len(f.Bytes)), ReaderAt: bytes.NewReader(f.Bytes)})
	}
	imported, err := replay.Read(logs, formats.All())
	require.NoError(t, err)
	r, err := s.Play(imported.Trace, variant)
	require.NoError(t, err)
	return r
}
