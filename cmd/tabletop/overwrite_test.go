package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// writing is a call that writes a file or a folder, whose name comes last.
type writing struct {
	args   string   // IN stands for the folder of the inputs, and _ for a blank within an argument.
	inputs []string // The files in that folder that the call reads.
	folder string   // For a call that writes a folder, one of the files in it.
	level  func(testing.TB)
}

// writings has a call for each command that writes, and for each form of export.
func writings() map[string]writing {
	logs, scene := []string{"logs/m1.log"}, []string{"own.scene"}
	talk := []string{"t.course", "own.scene", "logs/m1.log", "graph.png"}
	full, long := func(t testing.TB) { testsize.NeedsFull(t) }, testsize.NeedsRelease
	return map[string]writing{
		"run":          {args: "run IN/own.scene --trace", inputs: scene},
		"replay":       {args: "replay IN/logs --trace", inputs: logs},
		"explore":      {args: "explore IN/own.scene --find role_B_leader --runs 200 --out", inputs: scene, level: full},
		"class":        {args: "class IN/chat.md --scenes IN --csv", inputs: append([]string{"chat.md"}, talk...)},
		"lab":          {args: "lab IN/lab --run Sound --times 1 --open=false --out", inputs: []string{"lab/src/raft/raft.go"}, level: full},
		"gif":          {args: "export IN/own.scene --to gif --out", inputs: scene, level: long},
		"handout":      {args: "export IN/own.scene --to handout --out", inputs: scene, level: full},
		"png":          {args: "export IN/own.scene --to png --out", inputs: scene},
		"svg":          {args: "export IN/logs --to svg --out", inputs: logs},
		"ndjson":       {args: "export IN/logs --to ndjson --out", inputs: logs},
		"shiviz":       {args: "export IN/own.scene --to shiviz --out", inputs: scene},
		"perfetto":     {args: "export IN/logs --to perfetto --out", inputs: logs},
		"scene":        {args: "export IN/logs --to scene --out", inputs: logs, level: long},
		"ticket":       {args: "export IN/logs --to ticket --out", inputs: logs, level: long},
		"post-mortem":  {args: "export IN/logs --to handout --out", inputs: logs, level: long},
		"talk handout": {args: "export IN/t.course --to handout --out", inputs: talk, level: full},
		"slides":       {args: "export IN/t.course --to slides --out", inputs: talk, folder: "notes.txt", level: long},
		"page":         {args: "export IN/t.course --to html --out", inputs: talk, level: long},
		"bundle":       {args: "bundle --scenes IN --out", inputs: talk, folder: "index.html", level: long},
	}
}

// in returns the call's arguments, for inputs in dir.
func (w writing) in(dir string, more ...string) []string {
	args := strings.Fields(w.args)
	for i := range args {
		args[i] = strings.NewReplacer("IN", dir, "_", " ").Replace(args[i])
	}
	return append(args, more...)
}

// eachWriting calls test for each writing, with a new folder of inputs.
func eachWriting(t *testing.T, test func(t *testing.T, w writing, inputs string)) {
	_, lesson, _ := call("scenes", "raft-partition", "--source")
	links, err := os.ReadFile("internal/e2e/testdata/results/7d67e866/result-link.txt")
	require.NoError(t, err)
	graph, err := os.ReadFile("internal/e2e/testdata/courses/5e0a983e/talk/graphs/latency.png")
	require.NoError(t, err)
	for name, w := range writings() {
		t.Run(name, func(t *testing.T) {
			if w.level != nil {
				w.level(t)
			}
			t.Parallel()
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(filepath.Join(dir, "logs"), os.DirFS("../../scenes/recorded/kudu-3266-recorded")))
			require.NoError(t, os.CopyFS(filepath.Join(dir, "lab"), os.DirFS(standIn(t, editions["2024"]))))
			for name, text := range map[string]string{
				"own.scene": strings.Replace(lesson, "raft-partition", "own", 1), "chat.md": string(links), "graph.png": string(graph),
				"t.course": "version 4\ncard One\n image graph.png : A graph\nlesson own stops=1\nlogs logs stops=1\n",
			} {
				require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
			}
			test(t, w, dir)
		})
	}
}

func TestACommandReplacesOnlyItsOwnUnchangedFileOfTheSameKind(t *testing.T) {
	eachWriting(t, func(t *testing.T, w writing, inputs string) {
		out := filepath.Join(t.TempDir(), "out")
		foreign := filepath.Join(out, w.folder)
		require.NoError(t, os.MkdirAll(filepath.Dir(foreign), 0o755))
		require.NoError(t, os.WriteFile(foreign, []byte("mine\n"), 0o644))
		assertRefused(t, "--force", out, w.in(inputs, out)...)

		for _, flags := range [][]string{{"--force"}, nil} {
			status, _, stderr := call(slices.Concat(w.in(inputs, out), flags)...)
			require.Zero(t, status, stderr)
			assert.NotEqual(t, "mine\n", contentsOf(t, out)[foreign])
		}
		appendTo(t, foreign, "mine\n")
		assertRefused(t, "(edited|changed)", out, w.in(inputs, out)...)

		other := "shiviz"
		if strings.Contains(w.args, other) {
			other = "perfetto"
		}
		status, _, stderr := call("export", "raft-partition", "--to", other, "--force", "--out", foreign)
		require.Zero(t, status, stderr)
		assertRefused(t, "(which is an export for|changed)", out, w.in(inputs, out)...)

		before := contentsOf(t, inputs)
		for _, input := range w.inputs {
			require.NoError(t, os.Remove(foreign))
			require.NoError(t, os.Link(filepath.Join(inputs, input), foreign))
			status, _, stderr = call(w.in(inputs, out, "--force")...)
			assert.Equal(t, exitUsage, status, input)
			assert.Contains(t, stderr, "is being read", input)
		}
		assert.Equal(t, before, contentsOf(t, inputs))
	})
}

// assertRefused expects a call to be refused for a reason, and to leave the old bytes at out.
func assertRefused(t *testing.T, reason, out string, args ...string) {
	t.Helper()
	before := contentsOf(t, out)
	status, _, stderr := call(args...)
	assert.Equal(t, exitUsage, status, stderr)
	assert.Regexp(t, reason, stderr)
	assert.Equal(t, before, contentsOf(t, out))
}

func appendTo(t *testing.T, file, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(file, []byte(readStored(t, file)+text), 0o644))
}

func TestAUsersFileOfTheSameFormatIsKept(t *testing.T) {
	t.Parallel()
	const links, logs = "internal/e2e/testdata/results/7d67e866/result-link.txt", "../../scenes/recorded/etcd-rejoin-recorded"
	_, ticket, _ := call("export", logs, "--to", "ticket", "--out", "-")
	require.NotEmpty(t, ticket)
	unsealedScene := readStored(t, "internal/e2e/testdata/scenes/e6fb5be/found.scene")
	for name, c := range map[string]struct{ content, command string }{
		"grades.csv":     {"student,exam,grade\nA,1,B\n", "class " + links + " --csv"},
		"latency.png":    {readStored(t, "../../docs/learn.png"), "export raft-partition --out"},
		"latency.svg":    {`<svg xmlns="http://www.w3.org/2000/svg"/>`, "export raft-partition --out"},
		"ticket.md":      {ticket + "Our conclusions\n", "export " + logs + " --to ticket --out"},
		"found.scene":    {unsealedScene, "export " + logs + " --out"},
		"found.ndjson":   {unsealedScene, "run raft-partition --trace"},
		"incident.html":  {readStored(t, "../../internal/export/postmortem/testdata/unedited-32ed9a21.html"), "export " + logs + " --to handout --out"},
		"earlier.ndjson": {readStored(t, "internal/e2e/testdata/traces/dfda7545/logs.trace"), "replay " + logs + " --trace"},
	} {
		out := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(out, []byte(c.content), 0o644))
		assertRefused(t, "seal", out, append(strings.Fields(c.command), out)...)
	}
}

func TestATraceIsReplacedOnlyByOneOfTheSameSceneOrLogs(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	logs, a, b := filepath.Join(dir, "logs"), filepath.Join(dir, "a.ndjson"), filepath.Join(dir, "b.ndjson")
	require.NoError(t, os.CopyFS(logs, os.DirFS("../../scenes/recorded/etcd-rejoin-recorded")))
	succeeds := func(args ...string) {
		status, _, stderr := call(args...)
		require.Zero(t, status, stderr)
	}
	succeeds("replay", logs, "--trace", a)
	succeeds("run", "raft-partition", "--trace", b)
	succeeds("export", "raft-partition", "--seed", "2", "--out", b)
	appendTo(t, filepath.Join(logs, "m1.log"), "\n")
	succeeds("export", logs, "--out", a)

	const other = "the trace of another scene or of other logs"
	assertRefused(t, other, dir, "replay", "--trace", a, b)
	assertRefused(t, other, dir, "run", b, "--trace", a)
	assertRefused(t, other, dir, "export", a, "--out", b)
	assertRefused(t, other, dir, "run", "soft-state", "--trace", b)
	assertRefused(t, other, dir, "replay", "../../scenes/recorded/kudu-3266-recorded", "--trace", a)
	assertRefused(t, "which is a trace and not a PNG picture", dir, "export", "raft-partition", "--to", "png", "--out", a)
	require.NoError(t, os.Remove(filepath.Join(logs, "m2.log")))
	assertRefused(t, other, dir, "replay", logs, "--trace", a)
}

func TestAPostMortemOrATicketIsReplacedOnlyFromTheSameLogs(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for _, form := range []string{"handout", "ticket"} {
		out := handOut(t, "export", "../../scenes/recorded/example-cassandra-node", "--to", form)
		assertRefused(t, "made from logs that this command is not given", out, "export", "../../scenes/recorded/etcd-rejoin-recorded", "--to", form, "--out", out)
	}
	copied := handOut(t, "export", stored("post-mortems")+"post-mortem.html", "--to", "handout")
	assertRefused(t, "has been edited", copied, "export", stored("post-mortems")+"post-mortem.html", "--to", "handout", "--out", copied)
}

func TestATalkWithLogsIsReplacedOnlyFromTheSameCourseFile(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	const withoutLogs = "version 4\ncard Hello\n"
	for _, form := range []string{"handout", "slides"} {
		course := talkWithLogs(t, "version 4\nlogs last week stops=1\n")
		out, other := handOut(t, "export", course, "--to", form), filepath.Join(t.TempDir(), filepath.Base(course))
		require.NoError(t, os.WriteFile(other, []byte(withoutLogs), 0o644))
		assertRefused(t, "another course with logs", out, "export", other, "--to", form, "--out", out)

		require.NoError(t, os.WriteFile(course, []byte(withoutLogs), 0o644))
		for _, file := range []string{course, other} {
			status, _, stderr := call("export", file, "--to", form, "--out", out)
			assert.Zero(t, status, stderr)
		}
	}
}

func TestAForgottenNameBeforeAPatternCostsNoLog(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../scenes/recorded/kudu-3266-recorded")))
	logs, err := filepath.Glob(filepath.Join(dir, "*.log"))
	require.NoError(t, err)
	before := contentsOf(t, dir)
	status, _, stderr := call(append([]string{"replay", "--trace"}, logs...)...)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, stderr, "m1.log, which Tabletop did not write")
	assert.Equal(t, before, contentsOf(t, dir))
}

func TestAFailureThatLabHasSavedNeedsForce(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	dir := standIn(t, editions["2024"])
	for _, failing := range []string{"Forgets", "Disagrees"} {
		out := filepath.Join(t.TempDir(), "calls.ndjson")
		lab := []string{"lab", dir, "--open=false", "--times", "1", "--out", out, "--run"}
		status, _, _ := call(append(lab, failing)...)
		require.Equal(t, exitFail, status)
		saved := contentsOf(t, out)
		status, _, stderr := call(append(lab, "Sound")...)
		assert.Equal(t, exitUsage, status)
		assert.Contains(t, stderr, "holds a failure")
		assert.Equal(t, saved, contentsOf(t, out))
		status, _, stderr = call(append(lab, "Sound", "--force")...)
		assert.Zero(t, status, stderr)
	}
}

func TestAnExportIntoTheFolderOfItsLogsCanBeRepeated(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../scenes/recorded/etcd-rejoin-recorded")))
	for _, command := range [][]string{{"export", dir, "--to", "svg", "--out"}, {"replay", dir, "--trace"}} {
		out := filepath.Join(dir, "earlier-output")
		for range 2 {
			status, stdout, stderr := call(append(command, out)...)
			require.Zero(t, status, stderr)
			assert.NotContains(t, stdout+stderr, "earlier-output")
		}
		require.NoError(t, os.Remove(out))
	}
}
