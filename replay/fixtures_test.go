package replay_test

import (
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// input holds the files of a recording or a case. It is read and imported once per test run.
// All tests share it, so they must change neither its files nor its reports.
type input struct {
	files []captured
	// whole imports all files with userOptions.
	whole func() (*replay.Import, error)
	// ofServers imports the files without their client history, and with letters as the names of nodes.
	// It is the baseline of the property tests. Those rename files, which would change any node names taken from them.
	ofServers func() (*replay.Import, error)
}

// userOptions are the options with which the page imports a user's logs. Nodes get the same names as in the terminal.
func userOptions() replay.Options {
	o := formats.All()
	o.ReportNames, o.Stops = true, true
	return o
}

type inputSlot struct {
	sync.Mutex
	input *input
}

// inputSlots maps the name of each input to its *inputSlot.
var inputSlots sync.Map

// cachedInput calls load only for the first test that asks for an input. If loading fails or skips that test,
// the next test loads again.
func cachedInput(name string, load func() []captured) *input {
	entry, _ := inputSlots.LoadOrStore(name, &inputSlot{})
	slot := entry.(*inputSlot)
	slot.Lock()
	defer slot.Unlock()
	if slot.input == nil {
		files := load()
		slot.input = &input{
			files:     files,
			whole:     importOnce(files, userOptions()),
			ofServers: importOnce(withoutHistory(files), options()),
		}
	}
	return slot.input
}

func importOnce(files []captured, o replay.Options) func() (*replay.Import, error) {
	return sync.OnceValues(func() (*replay.Import, error) { return replay.Read(sources(files), o) })
}

// logs returns a copy of the list of files, in which a test may rename, replace and delete entries.
func (in *input) logs() []captured { return slices.Clone(in.files) }

func (in *input) report(t *testing.T) report.Report {
	t.Helper()
	imported, err := in.whole()
	require.NoError(t, err)
	require.Empty(t, imported.Report.Withheld)
	return imported.Report
}

// recordedInput returns a recording by its path below capturetest/_recorded.
// A name that begins with "replay/" or "scenes/" is a path from the root of the repository.
func recordedInput(t *testing.T, name string) *input {
	t.Helper()
	return cachedInput(name, func() []captured {
		if strings.HasPrefix(name, "replay/") || strings.HasPrefix(name, "scenes/") {
			return readRecording(t, "../"+name)
		}
		return readRecording(t, capturetest.Path(t, name))
	})
}

// readRecording reads a file, or the files in a folder. It leaves out the ground truth, which replay must not see.
func readRecording(t *testing.T, location string) (all []captured) {
	t.Helper()
	info, err := os.Stat(location)
	require.NoError(t, err)
	if !info.IsDir() {
		data, err := os.ReadFile(location)
		require.NoError(t, err)
		return []captured{{info.Name(), data}}
	}
	for _, file := range capturedBelow(t, location) {
		if file.name != "truth.ndjson" {
			all = append(all, decompressed(t, file))
		}
	}
	return all
}

func decompressed(t *testing.T, c captured) captured {
	t.Helper()
	name := strings.TrimSuffix(strings.TrimSuffix(c.name, ".xz"), ".gz")
	if name == c.name {
		return c
	}
	entries, skipped := source.Open([]source.File{c.file()}, options().Source)
	require.Empty(t, skipped)
	data, err := io.ReadAll(io.NewSectionReader(&entries[0], 0, 1<<30))
	require.NoError(t, err)
	return captured{name, data}
}

// caseInput returns the input of a case, after its edits.
func caseInput(t *testing.T, name string) *input {
	t.Helper()
	c := parseCase(t, name)
	hasOneRecording := len(c.Recordings) == 1 && len(c.Logs)+len(c.LogsOf) == 0
	if hasOneRecording && !c.HasEdits() {
		return recordedInput(t, c.Recordings[0].Value)
	}
	return cachedInput(c.Path, func() (all []captured) {
		files := c.Logs
		for _, line := range c.Recordings {
			for _, file := range recordedInput(t, line.Value).files {
				files = append(files, txtar.File{Name: file.name, Data: file.data})
			}
		}
		for _, line := range c.LogsOf {
			other := parseCase(t, line.Value)
			if len(other.Logs) == 0 {
				stopAt(t, line.Errorf("the case %s has no logs of its own", line.Value))
			}
			files = append(files, other.Logs...)
		}
		files, err := c.Edit(files)
		stopAt(t, err)
		for _, file := range files {
			all = append(all, captured{file.Name, slices.Clip(file.Data)})
		}
		return all
	})
}

// sweptInput is one of the inputs that the audit and the property tests go through.
type sweptInput struct {
	name string
	load func(t *testing.T, name string) *input
}

func (s sweptInput) input(t *testing.T) *input { return s.load(t, s.name) }

// sweptInputs returns the recordings, and the cases that have logs of their own.
func sweptInputs(t *testing.T) (all []sweptInput) {
	for _, name := range testsize.Choose(t, alwaysVaried[:1], sweptRecordings(t)) {
		all = append(all, sweptInput{name, recordedInput})
	}
	for _, name := range testsize.Sample(t, capturetest.CasesWithLogs(t), 60) {
		all = append(all, sweptInput{name, caseInput})
	}
	return all
}

func sweptRecordings(t *testing.T) (names []string) {
	const recorded = "internal/testkit/capturetest/_recorded/"
	patterns := []string{
		"replay/testdata/*", "replay/testdata/incidents/*", "replay/testdata/kudu-pauses/*", "scenes/recorded/*",
		recorded + "captures/*/*", recorded + "cases/*/*", recorded + "random-faults/*", recorded + "recovery/*/*",
		recorded + "trials/kudu/*", recorded + "trials/kudu-operations/*", recorded + "trials/kudu-1.18/*",
		recorded + "trials/kudu-cuts/*", recorded + "trials/kudu-cures/*", recorded + "trials/judged/*",
		recorded + "trials/cassandra/*",
	}
	glob := func(pattern string) []string {
		found, err := fs.Glob(os.DirFS(".."), pattern)
		require.NoError(t, err)
		return found
	}
	for _, pattern := range patterns {
		found := glob(pattern)
		require.NotEmpty(t, found, pattern)
		for _, dir := range found {
			dir, isZipped := strings.CutSuffix(dir, ".zip")
			hasLogs := isZipped || len(glob(dir+"/*.log*"))+len(glob(dir+"/*/*.log*")) > 0
			holdsOtherRecordings := slices.Contains(patterns, dir+"/*")
			if hasLogs && !holdsOtherRecordings {
				names = append(names, strings.TrimPrefix(dir, recorded))
			}
		}
	}
	return names
}

// recordingFolder returns the folder of one of the sweptRecordings.
func recordingFolder(name string) string {
	if strings.HasPrefix(name, "replay/") {
		return "../" + name
	}
	return "../internal/testkit/capturetest/_recorded/" + name
}

// hasServerLogs reports whether an import has nodes. Only an input that consists of client histories may have none.
func hasServerLogs(t *testing.T, r report.Report) bool {
	t.Helper()
	if len(r.Nodes) == 0 {
		require.NotEmpty(t, r.Operations, "the import found neither a node nor a client operation")
		for _, file := range r.Files {
			require.Contains(t, []string{"", "history", "jepsen"}, file.Dialect, "%s yields no node", file.Path)
		}
	}
	return len(r.Nodes) > 0
}

func withoutHistory(all []captured) []captured {
	return slices.DeleteFunc(slices.Clone(all), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
}
