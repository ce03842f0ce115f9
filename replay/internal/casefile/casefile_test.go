package casefile

import (
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"tabletop/replay/report"
)

const (
	purpose = "# A purpose.\n"
	logs    = "-- a.log --\nI 10:00:01 one\nI 10:00:02 two\n-- b.log --\nI 10:00:03 three\n"
)

func parsed(t *testing.T, header string) *Case {
	t.Helper()
	c, err := Parse("x.txtar", []byte(purpose+header+"\n"+logs))
	require.NoError(t, err)
	return c
}

func TestAMistakeInACaseFileIsExplained(t *testing.T) {
	for text, want := range map[string]string{
		"nodes: 1\n" + logs:                 "x.txtar:1: a case begins with its purpose",
		purpose + logs:                      "expects nothing",
		purpose + "nodes: 1\n":              "has no input",
		purpose + "causes: none\n":          `x.txtar:2: unknown key "causes"`,
		purpose + "sumary says: x\n":        "after one of: account, advice",
		purpose + "\nnever says:\n":         `x.txtar:3: want "key: value"`,
		purpose + "--a.log--\n":             `"-- NAME --" to begin a log`,
		purpose + "import: fails\n":         `want "import: refused"`,
		purpose + "only lines: (\n":         "x.txtar:2: error parsing regexp",
		purpose + "replace: a\n":            "PATTERN => TEXT",
		purpose + "from: 9:30:00\n":         "a time of day such as 09:30:00",
		purpose + "never says: \"a b\"\n":   "without quotation marks",
		purpose + "never says: a # wrong\n": "a line of its own",
		purpose + logs + "-- c.log\n":       "begins with exactly",
		purpose + logs + "--c.log--\n":      "begins with exactly",
		byteOrderMark + purpose + logs:      "expects nothing",
		purpose + logs + logs:               `two sections named "a.log"`,
		purpose + "-- ../a.log --\n":        "needs a relative path",
		purpose + logs + "never says: x\n":  "move it above the first section",
	} {
		_, err := Parse("x.txtar", []byte(text))
		assert.ErrorContains(t, err, want, text)
	}
}

func TestEditsChangeACopyOfTheInput(t *testing.T) {
	for edits, want := range map[string]string{
		"only files: ^b":                             "-- b.log --\nI 10:00:03 three\n",
		"without files: ^b\nonly lines: two":         "-- a.log --\nI 10:00:02 two\n",
		"from: 10:00:02\nuntil: 10:00:03":            "-- a.log --\nI 10:00:02 two\n-- b.log --\n",
		"in files: ^a\nreplace: I \\S+ (.) => $1\\n": "-- a.log --\no\nne\nt\nwo\n-- b.log --\nI 10:00:03 three\n",
		"replace first: I.*\\n =>":                   "-- a.log --\nI 10:00:02 two\n-- b.log --\n",
	} {
		c := parsed(t, "nodes: 1\n"+edits)
		edited, err := c.Edit(c.Logs)
		require.NoError(t, err)
		assert.Equal(t, want, string(txtar.Format(&txtar.Archive{Files: edited})), edits)
		assert.Equal(t, logs, string(txtar.Format(&txtar.Archive{Files: c.Logs})), edits)
	}
}

func TestAnEditThatMissesIsAnError(t *testing.T) {
	for edit, want := range map[string]string{
		"without files: c.log": `x.txtar:2: "without files" changes nothing in a.log, b.log`,
		"replace: four => 4":   "changes nothing",
		"only files: c.log":    "leaves none of a.log, b.log",
	} {
		c := parsed(t, edit+"\nnodes: 1")
		_, err := c.Edit(c.Logs)
		assert.ErrorContains(t, err, want)
	}
}

func TestEachKindOfExpectationCanFail(t *testing.T) {
	r := &report.Report{
		Nodes:   []report.Node{{ID: "a1", Name: "m1"}},
		Summary: []string{"m1 crashed.", "m2 leads.", "No node is down."},
		Incidents: []report.Incident{{
			Main:  true,
			Cause: report.Cause{Kind: report.CauseCrash, Evidence: report.Inferred, Nodes: []string{"a1"}},
			Story: report.Story{Stops: []report.Stop{{Caption: "first"}, {Caption: "second"}}},
		}},
	}
	for _, c := range []struct{ holds, fails, message string }{
		{"cause: crash inferred m1", "cause: none", "but replay finds\n    cause: crash inferred m1"},
		{"summary never says: a node", "summary never says: no node", "No node is down."},
		{"pause: none", "pause: m1", "but replay finds\n    pause: none"},
		{"summary says: m2 leads", "headline says: m2 leads", `x.txtar:2: the headline does not say "m2 leads"`},
		{"summary never says: paused", "summary never says: crashed", "but says:\n    m1 crashed."},
		{"playback says: first\nplayback says: second", "playback says: second\nplayback says: first", `"first" too early`},
	} {
		assert.NoError(t, parsed(t, c.holds).Check(r))
		assert.ErrorContains(t, parsed(t, c.fails).Check(r), c.message)
	}
}

func TestTheManualListsEveryKey(t *testing.T) {
	manual, err := os.ReadFile("README.md")
	require.NoError(t, err)
	for _, key := range slices.AppendSeq(keys(), maps.Keys(parts)) {
		assert.Regexp(t, "`"+key+"[`:]", string(manual))
	}
}

// FuzzParse checks that any file is either refused by name, or keeps its header and logs when its wording is renewed.
func FuzzParse(f *testing.F) {
	f.Add(purpose + "cause: none\nreplace: one => 1\nsummary never says: x\n" + logs + "-- wording --\nold\n")
	f.Add(purpose + "recording: a/b\nfrom: 10:00:00\nsays: x")
	f.Fuzz(func(t *testing.T, text string) {
		c, err := Parse("x.txtar", []byte(text))
		if err != nil {
			require.ErrorContains(t, err, "x.txtar:")
			return
		}
		renewed, err := Parse("x.txtar", c.WithWording("new\n"))
		require.NoError(t, err)
		assert.Equal(t, new("new\n"), renewed.Wording)
		assert.Equal(t, string(c.WithWording("")), string(renewed.WithWording("")))
	})
}
