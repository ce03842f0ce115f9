package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/calls"
)

// editions convert the fake lab, which has the layout of the 2024 edition, into each edition.
var editions = map[string]*strings.Replacer{
	"2017": strings.NewReplacer("processReq", "ProcessReq"),
	"2024": strings.NewReplacer(),
	"2025": strings.NewReplacer("src/raft/", "src/raft1/", "src/main/raft1d.go", "src/main/other.go", "{ return i }",
		`{ return fmt.Sprint("server-0-", i) }`),
	"processes": strings.NewReplacer("src/raft/", "src/raft1/", "standin/raft", "standin/raft1", "{ return i }",
		`{ return fmt.Sprint("server-0-", i) }`,
		"dispatch(l letter) answer {", "dispatch(name interface{},\n\tl letter) (given answer) {", "dispatch(l)", "dispatch(nil, l)"),
}

func standIn(t *testing.T, change *strings.Replacer) string {
	text, err := os.ReadFile("testdata/standin.txtar")
	require.NoError(t, err)
	files, err := txtar.FS(txtar.Parse([]byte(change.Replace(strings.ReplaceAll(string(text), "\r", "")))))
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, files))
	return dir
}

func contentsOf(t *testing.T, dir string) map[string]string {
	all := map[string]string{}
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		text, _ := os.ReadFile(path) // A folder counts as empty text.
		all[path] = string(text)
		return err
	}))
	return all
}

// inLab runs "tabletop lab", and returns its status, its output and the saved file of calls.
func inLab(t *testing.T, dir string, args ...string) (status int, printed, saved string) {
	out := filepath.Join(t.TempDir(), "calls.ndjson")
	status, stdout, stderr := call(append([]string{"lab", dir, "--open=false", "--out", out}, args...)...)
	text, _ := os.ReadFile(out) // No file is saved after an error.
	return status, stdout + stderr, string(text)
}

func TestLabStopsAtABrokenRuleInEachEditionAndChangesNoFile(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for name, edition := range editions {
		dir := standIn(t, edition)
		before := contentsOf(t, dir)
		status, printed, saved := inLab(t, dir, "--run", "Sound|Forgets")
		assert.Equal(t, exitFail, status, name)
		assert.Contains(t, printed, "run 1 of 10  TestSound  passed, 3 calls", name)
		assert.Contains(t, printed, "run 1 of 10  TestForgets  passed, a rule is broken, 2 calls", name)
		assert.NotContains(t, printed, "run 2", name)
		assert.Contains(t, printed, "s1 voted twice in term 1, for s0 and for s2", name)
		assert.Contains(t, saved, `"event":"crash","node":"s1"`, name)
		assert.Equal(t, before, contentsOf(t, dir), name)
	}
}

func TestLabRepeatsWhatPasses(t *testing.T) {
	t.Parallel()
	status, printed, saved := inLab(t, filepath.Join(standIn(t, editions["2024"]), "src", "raft"), "--run", "Sound", "--times", "3")
	assert.Equal(t, exitOK, status, printed)
	assert.Contains(t, printed, "run 3 of 3")
	assert.Contains(t, printed, "No broken rule was found in 3 calls.")
	assert.Contains(t, printed, "VoteGranted=Grant")
	assert.Contains(t, saved, `"event":"cut","from":"s0","to":"s2"`)
	assert.Equal(t, []int{3, 2, 2}, []int{strings.Count(saved, "sent_us"), strings.Count(saved, "handled_us"),
		strings.Count(saved, "returned_us")})
}

func TestATestThatPanicsOrHangsLeavesItsCalls(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	dir := standIn(t, editions["2025"])
	for name, want := range map[string][2]string{"Panics": {"panic: the handler gives up", `"Term":88`},
		"Hangs": {"panic: test timed out", `"Term":77`}} {
		status, printed, saved := inLab(t, dir, "--run", name, "--timeout", "2s")
		assert.Equal(t, exitFail, status)
		assert.Contains(t, printed, "FAILED")
		assert.Contains(t, printed, want[0])
		assert.Contains(t, saved, want[1])
	}
}

func TestAHangNamesTheStudentsLinesAndTheFileWithTheOutput(t *testing.T) {
	testsize.NeedsFull(t)
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("STANDIN_NOTE", filepath.Join(t.TempDir(), "pids")) // This makes the fake lab start a server process.
	_, printed, saved := inLab(t, standIn(t, editions["processes"]), "--run", "Hangs", "--timeout", "4s")
	assert.Regexp(t, `(?s) 1  chan send +raft.go:\d+ in Apply\n.* 1  sleep +raft.go:\d+ in \(\*Raft\).RequestVote\n`, printed)
	assert.NotContains(t, printed, "testing.go")
	assert.Contains(t, saved, `"result":"hung"`)
	output, err := os.ReadFile(regexp.MustCompile(`The output of TestHangs is in (.+)`).FindStringSubmatch(printed)[1])
	require.NoError(t, err)
	assert.Contains(t, string(output), "testing.go")
}

func TestTheTestersWordsAreSavedWithTheCalls(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	dir := standIn(t, editions["2024"])
	status, printed, saved := inLab(t, dir, "--run", "Disagrees")
	assert.Equal(t, exitFail, status)
	assert.Contains(t, printed, "  | warning: term changed\n")
	assert.Contains(t, printed, "TestDisagrees failed: “one(102) failed to reach agreement”")
	assert.Contains(t, saved, `"message":"one(102) failed to reach agreement","warnings":["term changed"]`)

	status, printed, _ = inLab(t, dir, "--run", "Exits")
	assert.Equal(t, exitFail, status, "as under go test")
	assert.Contains(t, printed, "os.Exit(0)")
}

func TestAnInterruptedRunReplacesOnlyOneThatSaysLess(t *testing.T) {
	run := func(interrupted bool, made int, stalls ...calls.Finding) *labRun {
		return &labRun{interrupted: interrupted, text: []byte("{}"), judged: &calls.Result{Calls: made, Stalls: stalls}}
	}
	full := run(false, 100)
	assert.False(t, run(true, 0).replaces(full))
	assert.False(t, run(true, 7).replaces(full))
	assert.True(t, run(true, 7, calls.Finding{}).replaces(full), "its user saw that it hung")
	assert.True(t, run(false, 7).replaces(full))
}

func TestLabSaysWhatItCannotUse(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for want, dir := range map[string]string{
		"looked for a Go package that declares the type Raft": t.TempDir(),
		"looked for the method Network.Enable in labrpc":      standIn(t, strings.NewReplacer("Enable(", "Switch(")),
		"undefined: vote": standIn(t, strings.NewReplacer("!voted {", "!voted || vote {")),
	} {
		status, printed, saved := inLab(t, dir)
		assert.Equal(t, exitFail, status)
		assert.Contains(t, printed, want)
		assert.Equal(t, strings.HasPrefix(want, "looked"), strings.Contains(printed, "file of calls"))
		assert.Empty(t, saved)
	}
	dir := standIn(t, editions["2024"])
	for want, args := range map[string][]string{
		"valid: TestSound, TestForgets": {"--run", "Nothing"}, "--run: error parsing": {"--run", "("}, "more than 0": {"--times", "0"},
		"would overwrite": {"--out", filepath.Join(dir, "src", "raft", "raft.go")}, `unknown field "Foo"`: {"--field", "Foo=Bar"},
	} {
		status, printed, _ := inLab(t, dir, args...)
		assert.Equal(t, exitUsage, status, printed)
		assert.Contains(t, printed, want)
	}
}
