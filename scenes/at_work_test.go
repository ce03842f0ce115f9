package scenes_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

// recordedLogs returns the logs from which the lessons quote.
func recordedLogs(t *testing.T) (all [][]byte) {
	const operations = "../internal/testkit/capturetest/_recorded/trials/kudu-operations/"
	for _, pattern := range []string{"recorded/*/*.log", operations + "ddl-pause/m*/*", operations + "paused-for-good/t*/*", operations + "master-wiped-kill/m*/*"} {
		files, _ := filepath.Glob(pattern)
		require.NotEmpty(t, files, pattern)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			if unpacked, err := gzip.NewReader(bytes.NewReader(text)); err == nil {
				text, err = io.ReadAll(unpacked)
				require.NoError(t, err)
			}
			all = append(all, text)
		}
	}
	return all
}

func TestEachLessonOnAFailureSaysHowItLooksAtWork(t *testing.T) {
	const onlyReads = `^(etcdctl (endpoint (status|health)|member list)|` +
		`kudu (cluster ksck|master list|tserver list|table list|table describe)) [^;|&]*$` +
		`|^curl -s http://MEMBER:2379/metrics$`
	withoutFailure := []string{"kudu-tablets", "one-to-three"}
	logs := recordedLogs(t)
	for _, sc := range scenes.Catalogue() {
		isLesson := !sc.Sandbox && !sc.IsDrill() && sc.Kind != scenes.Recorded && len(sc.Happened) > 0
		isOfRealSystem := sc.System != "cassandra" && sc.Omitted()&query.OmitCatalog == 0 && !strings.HasPrefix(sc.ID, "raft-") && sc.ID != "keeping-copies"
		if !isLesson || !isOfRealSystem || slices.Contains(withoutFailure, sc.ID) {
			continue
		}
		w := sc.AtWork
		if !assert.NotNil(t, w, sc.ID) {
			continue
		}
		assert.NotEmpty(t, w.Symptom, sc.ID)
		assert.Regexp(t, onlyReads, w.Command, sc.ID)
		require.NotEmpty(t, w.Line, sc.ID)
		line := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(w.Line), "…", ".*"))
		assert.True(t, slices.ContainsFunc(logs, line.Match), "%s: no recording has %q", sc.ID, w.Line)
	}
}

func TestAnAtWorkLineNeedsItsParts(t *testing.T) {
	lesson, err := scenes.Find("etcd-rejoin")
	require.NoError(t, err)
	for _, line := range []string{"at-work log slow fdatasync", "at-work cure restart it", "at-work symptom"} {
		_, err := scenes.Parse("own.scene", []byte(strings.Replace(lesson.Text, "-- scene --\n", "-- scene --\n"+line+"\n", 1)))
		assert.ErrorContains(t, err, "want symptom TEXT", line)
	}
}
