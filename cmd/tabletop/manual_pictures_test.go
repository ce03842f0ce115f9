package main

import (
	"flag"
	"image/png"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/storedpicture"
)

var _ = flag.Bool("rewrite", false, "draw the manual's pictures anew")

// manualPictures has, for each picture below docs, the arguments with which tabletop export draws it.
var manualPictures = map[string]string{
	"soft-state.png":        "soft-state --at 7 --to png --theme light",
	"learn.png":             "kudu-3266 --at 8 --to png --theme light",
	"own-raft.png":          "replay/calls/testdata/vote-for-older-log.ndjson --to png --theme light",
	"cure.png":              "kudu-3266 --variant read-index --to cure --theme light",
	"talk.png":              "raft-partition --at 6 --to png --theme light",
	"talk/stale-answer.png": "kudu-3266 --at 8 --to png",
	"incident.png":          "scenes/recorded/example-lost-tablets --to png --theme light",
}

func TestTheManualsPicturesAreWhatIsDrawn(t *testing.T) {
	t.Parallel()
	for name, arguments := range manualPictures {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, stdout, stderr := call(argumentsAtTheRoot("export " + arguments + " --out -")...)
			require.Equal(t, exitOK, status, stderr)
			picture, err := png.Decode(strings.NewReader(stdout))
			require.NoError(t, err)
			storedpicture.Require(t, filepath.Join("../../docs", name), picture)
		})
	}
}

func TestTheManualHasNoPictureThatCouldGoStale(t *testing.T) {
	var stored []string
	for path := range sourceTexts(t, `^\.\./\.\./(docs/.*|[^/]*)\.(png|gif|jpe?g|svg|webp)$`) {
		stored = append(stored, strings.TrimPrefix(filepath.ToSlash(path), "../../docs/"))
	}
	assert.ElementsMatch(t, slices.Collect(maps.Keys(manualPictures)), stored)
}
