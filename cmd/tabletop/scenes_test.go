package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/teaching/course"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

func TestASceneListsOneNumberForEachStop(t *testing.T) {
	status, stdout, _ := call("scenes", "Raft-Replication", "kudu-3266")
	require.Zero(t, status)
	assert.Regexp(t, `\n +9  C campaigns`, stdout)
	assert.Regexp(t, `\n +3  .* \(named stored\)\n`, stdout)
	assert.Regexp(t, `\n {8}Why does .* \(skipped, named inbox\)\n +7  `, stdout)
}

func TestTheListHasEachSceneOnceAndNoRetiredOne(t *testing.T) {
	status, stdout, _ := call("scenes")
	require.Zero(t, status)
	for _, sc := range scenes.Outlines() {
		assert.Equal(t, 1, strings.Count(stdout, "\n  "+sc.ID+" "), sc.ID)
	}
	for _, name := range chapter.OtherNames() {
		assert.NotContains(t, stdout, " "+name+" ")
	}
}

func TestATicketsNameAndARetiredIDOpenACurrentLesson(t *testing.T) {
	for typed, want := range map[string]string{
		"KUDU-1353": "kudu-1353-stuck-alter", "kudu-422": "kudu-422-masters", "Cassandra-17461": "cassandra-two-rings",
		"KUDU-3266": "kudu-3266", "raft-election": "raft-leader-election", "HARD-SOFT": "soft-state",
	} {
		status, stdout, stderr := call("run", typed)
		require.Zero(t, status, stderr)
		assert.True(t, strings.HasPrefix(stdout, want+"  "), typed)
		assert.Equal(t, typed != "KUDU-3266", strings.Contains(stderr, typed+" opens "+want), typed)
	}
}

// The browser tests compare the page with the same list.
func TestAStopHasOneNumberInEveryCommand(t *testing.T) {
	for _, sc := range testsize.Sample(t, scenes.Catalogue(), 4) {
		if sc.Sandbox || sc.IsDrill() {
			continue
		}
		lesson, err := material.Play(sc.AsTaught(), scenes.Options{})
		require.NoError(t, err)
		_, listed, _ := call("scenes", sc.ID)
		for _, stop := range lesson.Run.Report().Stops {
			if stop.Number == 0 {
				continue
			}
			assert.Contains(t, listed, fmt.Sprintf("    %2d  %s", stop.Number, stop.Caption))

			at, err := lesson.Story.Place(strconv.Itoa(stop.Number)) // This reads --at.
			require.NoError(t, err)
			i := slices.IndexFunc(lesson.Story.Stops, func(s slide.Stop) bool { return s.Event == at.Event })
			assert.Equal(t, stop.Caption, lesson.Story.Stops[i].Caption, sc.ID)

			text := fmt.Sprintf("version 4\nlesson %s stops=%d\n", sc.ID, stop.Number)
			talk, err := course.Parse("one.course", []byte(text), []*scenes.Scene{sc}, nil)
			require.NoError(t, err)
			assert.Equal(t, []int{lesson.Run.Stops[i].Line}, talk.Parts[0].Stops, text)
		}
	}
}

func TestExportTakesItsFormFromTheExtension(t *testing.T) {
	out := filepath.Join(t.TempDir(), "stop.SVG")
	status, _, stderr := call("export", "Keeping-Copies", "--out", out)
	require.Zero(t, status, stderr)
	written, err := os.ReadFile(out)
	require.NoError(t, err)
	assert.Contains(t, string(written), "<svg")
}
