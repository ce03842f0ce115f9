package playback_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/playback"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
)

const truthFile = "truth.ndjson"

func fileOf(name string, content []byte) source.File {
	return source.File{Name: name, Size: int64(len(content)), ReaderAt: bytes.NewReader(content)}
}

// filesBelow returns a recording's files, except for the list of injected faults, which a real operator would not have.
func filesBelow(t *testing.T, dir string) (files []source.File) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || entry.Name() == truthFile {
			return err
		}
		content, err := os.ReadFile(path)
		files = append(files, fileOf(path, content))
		return err
	}))
	return files
}

func read(t *testing.T, files ...source.File) *replay.Import {
	t.Helper()
	o := formats.All()
	o.Stops, o.StageNames = true, true
	m, err := replay.Read(files, o)
	require.NoError(t, err)
	require.NotEmpty(t, m.Trace.Nodes())
	require.Empty(t, m.Report.Withheld)
	return m
}

func sourceOf(m *replay.Import, cluster int) playback.Source {
	s := playback.Source{
		Trace: m.Trace, Cluster: cluster, Incidents: m.Report.Incidents,
		GaveUp: m.GaveUp(), Wrong: m.Illegal()[cluster],
	}
	if m.Trace.Clusters() > 1 {
		s.Trace, _ = m.Trace.OfCluster(cluster)
	}
	return s
}

func play(m *replay.Import, incident int) *trace.Trace {
	return sourceOf(m, m.Report.Incidents[incident].Cluster).Story(incident).Trace
}

func captionsOf(t *trace.Trace) (all []string) {
	for _, stop := range t.Header.Lesson.Stops {
		all = append(all, stop.Caption)
	}
	return all
}
