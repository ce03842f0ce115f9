package replay_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/report"
)

func withoutListOfMembers(files []captured) []captured {
	return slices.DeleteFunc(slices.Clone(files), func(c captured) bool { return c.name == "members.json" })
}

func withReportNames() replay.Options {
	o := options()
	o.StageNames, o.ReportNames = false, true
	return o
}

func TestNamesInTheTraceChangeNothingInTheReport(t *testing.T) {
	eachRecording(t, func(t *testing.T, logs []captured, _ report.Report) {
		logs = withoutListOfMembers(logs)
		asInTheTerminal := options()
		asInTheTerminal.StageNames = false
		want, got := read(t, logs, asInTheTerminal), read(t, logs, withReportNames())
		assert.Equal(t, want.Report, got.Report)

		saved := read(t, asTraceFile(t, got.Trace), asInTheTerminal).Report
		assert.Equal(t, want.Report.TraceHash, saved.TraceHash)
		assert.Equal(t, want.Report.Incidents, saved.Incidents)
	})
}

func TestFoldersNameTheTraceAsAListOfMembersDoes(t *testing.T) {
	t.Parallel()
	for _, prefix := range []string{"t", "server "} {
		files := recordedInput(t, "trials/kudu-cures/stop-while-one-hangs").logs()
		for i, c := range files {
			if c.name == "members.json" {
				for _, number := range []string{"1", "2", "3", "4"} {
					name := strings.ReplaceAll(prefix, " ", "-") + number
					files[i].data = bytes.ReplaceAll(files[i].data, []byte(`"t`+number+`"`), []byte(`"`+name+`"`))
				}
			} else if strings.HasPrefix(c.name, "t") {
				files[i].name = prefix + c.name[1:]
			}
		}
		o := withReportNames()
		o.Stops = true
		want, got := read(t, files, o), read(t, withoutListOfMembers(files), o)
		require.NotEmpty(t, want.Report.Incidents)
		assert.Equal(t, trace.Hash(want.Trace), trace.Hash(got.Trace), prefix)
		if !strings.Contains(prefix, " ") { // A story calls the nodes as the brief does, which keeps the space of a folder's name.
			assert.Equal(t, report.StoriesOf(want.Report.Incidents), report.StoriesOf(got.Report.Incidents), prefix)
		}
	}
}

func TestFoldersThatABrowserHasNumberedNameNoNode(t *testing.T) {
	t.Parallel()
	files := withoutListOfMembers(recordedInput(t, "trials/kudu-cures/stop-while-one-hangs").logs())
	for i, c := range files {
		if folder, file, _ := strings.Cut(c.name, "/"); len(folder) == 2 && folder[0] == 't' {
			files[i].name = "kudu (" + folder[1:] + ")/" + file
		}
	}
	var names []string
	for _, node := range read(t, files, withReportNames()).Report.Nodes {
		names = append(names, node.Name)
	}
	assert.Subset(t, names, []string{"m1", "127.0.0.21", "127.0.0.22"})
}
