package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/export/redact"
	"tabletop/internal/testkit/testsize"
)

// These tests plant a marker in what an author leaves out, and look for it in the files that they hand out.
const marker = "PAYROLL-OF-ACME"

func isNotBase64(r rune) bool {
	return !('A' <= r && r <= 'Z' || 'a' <= r && r <= 'z' || '0' <= r && r <= '9' || r == '+' || r == '/')
}

// holdsUnpacked reports whether data has a word in plain text, or inside base64 or gzip at any depth.
func holdsUnpacked(t *testing.T, data []byte, word string) bool {
	const program = "\x00asm" // A program has the built-in lessons, and nothing of its user's.
	switch {
	case bytes.Contains(data, []byte(word)):
		return true
	case bytes.HasPrefix(data, []byte(program)):
		return false
	case bytes.HasPrefix(data, []byte("\x1f\x8b\x08")):
		packed, err := gzip.NewReader(bytes.NewReader(data))
		require.NoError(t, err)
		unpacked := bufio.NewReader(packed)
		if head, _ := unpacked.Peek(len(program)); string(head) == program {
			return false
		}
		inner, err := io.ReadAll(unpacked)
		require.NoError(t, err)
		return holdsUnpacked(t, inner, word)
	}
	for run := range bytes.FieldsFuncSeq(data, isNotBase64) {
		if len(run) < 60 {
			continue
		}
		inner, _ := base64.RawStdEncoding.AppendDecode(nil, run) // A run that is no base64 still yields its beginning.
		if holdsUnpacked(t, inner, word) {
			return true
		}
	}
	return false
}

// filesHolding returns the files at or below a path that have a word, whether it is packed or not.
func filesHolding(t *testing.T, path, word string) (files []string) {
	require.NoError(t, filepath.WalkDir(path, func(file string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(file)
		if holdsUnpacked(t, data, word) {
			files = append(files, file)
		}
		return err
	}))
	return files
}

// handOut runs a command that writes a file or a folder, and returns its path.
func handOut(t *testing.T, args ...string) string {
	out := filepath.Join(t.TempDir(), "out")
	status, _, stderr := call(append(args, "--out", out)...)
	require.Zero(t, status, stderr)
	return out
}

// waysToHandOut returns the commands that make something of a course file for others. All but the first take long.
// A site has the same page as the export to html, and a test's first site takes a minute for its articles.
func waysToHandOut(t *testing.T, course string) [][]string {
	all := [][]string{
		{"export", course, "--to", "handout"},
		{"export", course, "--to", "slides"},
		{"export", course, "--to", "html"},
		{"bundle", "--scenes", filepath.Dir(course)},
	}
	if !testsize.IsRelease() {
		all = all[:3]
	}
	return testsize.Choose(t, all[:1], all)
}

// markedTalk is like talkWithLogs, with the marker as the name of the table that the clients get wrong answers about.
func markedTalk(t *testing.T, text string) string {
	course := talkWithLogs(t, "version 4\n"+text+"\n")
	logs, err := filepath.Glob(filepath.Join(filepath.Dir(course), "last week", "*"))
	require.NoError(t, err)
	for _, file := range logs {
		lines, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, bytes.ReplaceAll(lines, []byte("table-3"), []byte(marker)), 0o644))
	}
	return course
}

func TestATalkHoldsNothingOfTheStopsThatItOmits(t *testing.T) {
	const omitting = "logs last week incident=2 stops=1-2\n title : One\nlogs last week incident=1 stops=2\n title : Two"
	for _, command := range waysToHandOut(t, markedTalk(t, omitting)) {
		out := handOut(t, command...)
		assert.Empty(t, filesHolding(t, out, marker), command)
		assert.Empty(t, filesHolding(t, out, "last week"), command)
	}
	for _, command := range waysToHandOut(t, markedTalk(t, "logs last week incident=2 stops=4-7")) {
		assert.NotEmpty(t, filesHolding(t, handOut(t, command...), marker), command)
	}
}

func TestOnlyThePresentersCopyAndTheNotesOfSlidesHoldANote(t *testing.T) {
	course := talkWithLogs(t, "version 3\ncard Hello\n note : "+marker+"\nlesson own stops=1\n note 1 : "+marker+"\n")
	_, lesson, _ := call("scenes", "raft-partition", "--source")
	lesson = strings.Replace(lesson, "raft-partition", "own\n# "+marker, 1)
	require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(course), "own.scene"), []byte(lesson), 0o644))
	for _, command := range waysToHandOut(t, course) {
		out := filepath.Join(t.TempDir(), "out")
		status, _, stderr := call(append(command, "--notes", "--out", out)...)
		require.Zero(t, status, stderr)
		assert.NotEmpty(t, filesHolding(t, out, marker), command)
		assert.NotContains(t, stderr, "left out")

		status, _, stderr = call(append(command, "--out", out)...)
		require.Zero(t, status, stderr)
		if slices.Contains(command, "slides") {
			assert.Equal(t, []string{filepath.Join(out, "notes.txt")}, filesHolding(t, out, marker))
			continue
		}
		assert.Empty(t, filesHolding(t, out, marker), command)
		assert.Contains(t, stderr, "your notes were left out")
		assert.Equal(t, !slices.Contains(command, "handout"), strings.Contains(stderr, "own is included without the words of the stops"))
	}
}

func TestAPageHoldsNoWordsOfTheOmittedStopsOfAnOwnLesson(t *testing.T) {
	testsize.NeedsFull(t)
	course := talkWithLogs(t, "version 4\nlesson own stops=1\n")
	_, lesson, _ := call("scenes", "raft-partition", "--source")
	lesson = strings.NewReplacer("raft-partition", "own", "split brain", marker, "The nodes elect", "SHOWN-WORDS").Replace(lesson)
	require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(course), "own.scene"), []byte(lesson), 0o644))
	for _, command := range waysToHandOut(t, course)[2:] {
		out := handOut(t, command...)
		assert.Empty(t, filesHolding(t, out, marker), command)
		if command[0] == "bundle" {
			article := readStored(t, filepath.Join(out, "lessons", "own", "index.html"))
			assert.Equal(t, 1, strings.Count(article, "<h3>"))
			out = filepath.Join(out, "extra")
		}
		assert.NotEmpty(t, filesHolding(t, out, "SHOWN-WORDS"), command)
	}
}

// Package site has a test of the same without the articles.
func TestABundleHoldsOnlyTheScenesThatItsCourseNames(t *testing.T) {
	testsize.NeedsRelease(t)
	course, out := talkWithLogs(t, "version 3\nlesson exam\n"), t.TempDir()
	_, lesson, _ := call("scenes", "raft-partition", "--source")
	lesson = strings.Replace(lesson, "raft-partition", "exam", 1) + "\n" + marker + "\n"
	require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(course), "exam.scene"), []byte(lesson), 0o644))
	status, _, stderr := call("bundle", "--scenes", filepath.Dir(course), "--out", out)
	require.Zero(t, status, stderr)
	require.NotEmpty(t, filesHolding(t, out, marker))

	require.NoError(t, os.WriteFile(course, []byte("version 3\nlesson soft-state\n"), 0o644))
	status, _, stderr = call("bundle", "--scenes", filepath.Dir(course), "--out", out)
	require.Zero(t, status, stderr)
	assert.Contains(t, stderr, "does not name them: exam.scene")
	assert.Empty(t, filesHolding(t, out, marker))
	assert.NoDirExists(t, filepath.Join(out, "lessons", "exam"))
}

func TestAnEditedPostMortemIsReplacedOnlyWithForce(t *testing.T) {
	edited, err := os.ReadFile(stored("post-mortems") + "post-mortem.html")
	require.NoError(t, err)
	out := filepath.Join(t.TempDir(), "incident.html")
	require.NoError(t, os.WriteFile(out, edited, 0o644))
	export := []string{"export", "raft-partition", "--to", "shiviz", "--out", out}
	status, _, stderr := call(export...)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, stderr, "a post-mortem that has been edited")
	assert.Equal(t, string(edited), contentsOf(t, out)[out])
	assert.Zero(t, first(call(append(export, "--force")...)))
}

func TestAPostMortemHoldsNothingOfTheStopsThatWereDropped(t *testing.T) {
	testsize.NeedsFull(t)
	course := markedTalk(t, "logs saved.html")
	logs, saved := filepath.Join(filepath.Dir(course), "last week"), filepath.Join(filepath.Dir(course), "saved.html")
	whole := handOut(t, "export", logs, "--to", "handout")
	assert.NotEmpty(t, filesHolding(t, handOut(t, "export", whole, "--to", "ndjson"), marker))

	// This is what the page does when its user drops the stops with the marker, and saves.
	story, err := savedPostMortem(whole)
	require.NoError(t, err)
	lesson, isMarked := story.Header.Lesson, func(stop trace.Stop) bool { return strings.Contains(stop.Caption, marker) }
	dropped := slices.DeleteFunc(slices.Clone(lesson.Stops), func(stop trace.Stop) bool { return !isMarked(stop) })
	lesson.Stops = slices.DeleteFunc(lesson.Stops, isMarked)
	var page bytes.Buffer
	require.NoError(t, postmortem.Write(&page, "logs", redact.AfterDropping(story, dropped)))
	require.NoError(t, os.WriteFile(saved, page.Bytes(), 0o644))

	assert.Empty(t, filesHolding(t, saved, marker))
	commands := waysToHandOut(t, course)
	for _, form := range []string{"ndjson", "handout", "svg", "html"} {
		commands = append(commands, []string{"export", saved, "--to", form})
	}
	for _, command := range commands {
		assert.Empty(t, filesHolding(t, handOut(t, command...), marker), command)
	}
}
