package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"tabletop/internal/teaching/class"
)

func TestClass(t *testing.T) {
	dir := t.TempDir()
	links, csv := filepath.Join(dir, "chat.txt"), filepath.Join(dir, "class.csv")
	ada := class.Result{Name: "=Ada\x1b[2J", Done: []string{"kudu-3266"},
		Guesses: []class.Guess{{Scene: "kudu-3266", Stop: 7, Option: 1}}}
	require.NoError(t, os.WriteFile(links, []byte("mine: http://localhost/"+ada.Fragment()+"\r\n#result=1.e\r\n"), 0o600))

	status, stdout, stderr := call("class", links, "--csv", csv)
	require.Equal(t, exitOK, status, stderr)
	assert.Equal(t, "tabletop: "+links+":2: the link is cut off or damaged: ask for it again\n", stderr)
	assert.Regexp(t, `(?m)^=Ada \[2J +1 +The stale leader +0 of 1 +0`, stdout)
	assert.Contains(t, stdout, "1 of 1  The stale leader, stop 7")
	assert.Contains(t, stdout, "missed by: =Ada [2J\n")
	assert.Contains(t, stdout, "self-reported")
	written, err := os.ReadFile(csv)
	require.NoError(t, err)
	assert.Contains(t, string(written), "\n'=Ada")
	assert.Equal(t, "\ufeffname,", string(written[:8]))

	_, stdout, _ = call("class", "--json", links)
	var report class.Report
	require.NoError(t, json.Unmarshal([]byte(stdout), &report))
	assert.Equal(t, []int{1, 1, 1}, []int{len(report.Learners), len(report.Questions), len(report.Refused)})

	for want, args := range map[string][]string{"no result link can be read": {csv}, "is expected": {},
		"no such file": {links + "x"}, "--csv": {links, "--csv", links}} {
		status, stdout, stderr = call(append([]string{"class"}, args...)...)
		assert.NotEqual(t, exitOK, status)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, want)
	}
}

func TestAClassHasOneRowForEachLearnerAcrossFiles(t *testing.T) {
	monday, tuesday := filepath.Join(t.TempDir(), "monday.txt"), filepath.Join(t.TempDir(), "tuesday.txt")
	link := func(name string, done ...string) string {
		return class.Result{Name: name, Done: done}.Fragment() + "\n"
	}
	require.NoError(t, os.WriteFile(monday, []byte(link("Ana")+link("Ben", "kudu-3266")), 0o600))
	require.NoError(t, os.WriteFile(tuesday, []byte(link("Ana", "keeping-copies")+link("Ben", "keeping-copies")), 0o600))

	status, stdout, stderr := call("class", tuesday, monday)
	require.Equal(t, exitOK, status, stderr)
	assert.Regexp(t, `\nAna +1 .*\nBen +1 .*\nBen +1 .*\n  Ben: 2 rows have the same name, .* line 2 of tuesday.txt\n`, stdout)
	assert.Contains(t, stdout, "3 learners. Replaced by a later link of the same learner: 1 link.")

	_, stdout, _ = call("class", tuesday, monday, "--json")
	var report class.Report
	require.NoError(t, json.Unmarshal([]byte(stdout), &report))
	require.Equal(t, []int{3, 1}, []int{len(report.Learners), report.Replaced})
	assert.Contains(t, report.Learners[2].Notes[0], "line 2 of monday.txt")
}

func TestFilesThatWindowsSavedAsUTF16AreRead(t *testing.T) {
	dir := t.TempDir()
	_, lesson, _ := call("scenes", "raft-partition", "--source")
	for name, text := range map[string]string{
		"chat.md":    "http://localhost/" + class.Result{Name: "Ada", Done: []string{"own"}}.Fragment() + "\r\n",
		"own.scene":  strings.Replace(lesson, "raft-partition", "own", 1),
		"own.course": "version 3\r\nlesson own\r\n",
	} {
		wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(wide), 0o600))
	}
	status, stdout, stderr := call("class", filepath.Join(dir, "chat.md"), "--scenes", dir)
	require.Zero(t, status, stderr)
	assert.Regexp(t, `(?m)^Ada +1 `, stdout)
	status, _, stderr = call("run", filepath.Join(dir, "own.scene"))
	assert.Zero(t, status, stderr)
}
