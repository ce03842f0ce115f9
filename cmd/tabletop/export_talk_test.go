package main

import (
	"bytes"
	"fmt"
	"image/gif"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/testkit/testsize"
)

// talkWithLogs writes a course file beside a folder of logs.
func talkWithLogs(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "own.course")
	require.NoError(t, os.CopyFS(filepath.Join(filepath.Dir(file), "last week"),
		os.DirFS("../../scenes/recorded/kudu-3266-recorded")))
	require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	return file
}

func TestATalksHandoutHasItsWordsAndNotItsNotes(t *testing.T) {
	file := talkWithLogs(t, "version 4\ncard <b>Hello</b>\n note : secret\nlogs last week incident=1 stops=2-3\n"+
		" caption 3 : Ours.\n")
	status, page, stderr := call("export", file, "--to", "handout", "--out", "-")
	require.Zero(t, status, stderr)
	assert.Contains(t, stderr, "log lines")
	assert.Contains(t, page, "&lt;b&gt;Hello")
	assert.Contains(t, page, "m3 is paused")
	assert.Contains(t, page, "<h3>3. Ours.</h3>")
	assert.Equal(t, 2, strings.Count(page, "<img "))
	assert.NotContains(t, page, "secret")
	assert.NotContains(t, page, filepath.Dir(file))
}

func TestATalksHandoutHasItsPlanAndItsLessonsNumbersAndQuestions(t *testing.T) {
	file := talkWithLogs(t, "version 4\nchapter Logs\nlesson raft-partition stops=2,6\n caption 6 : Ours.\n ask 6\n minutes 9\n")
	status, page, stderr := call("export", file, "--to", "handout", "--out", "-")
	require.Zero(t, status, stderr)
	assert.Regexp(t, `(?s)about 9 minutes.*<h1>Logs</h1><h2>Part 1: A leader in the minority</h2><h3>2\. .*<h3>6\. Ours\.`, page)
	assert.Regexp(t, `(?s)What becomes of drafts\?.*Glossary.*<b>log</b>.*Part 1, stop 6: .*<b>[abc]\. It is removed`, page)
	assert.Equal(t, 2, strings.Count(page, `class="ask"`), "a reader also gets the question of stop 2, which the speaker does not ask")
}

func TestTheCountsOfACureSayAtWhichDelayTheyWereTaken(t *testing.T) {
	testsize.NeedsFull(t)
	for settings, want := range map[string]string{"": "0 ms", " set=client-delay=20ms": "20 ms"} {
		file := talkWithLogs(t, "version 4\nlesson kudu-3266 stops=8 cures=check-quorum"+settings+"\n")
		status, page, stderr := call("export", file, "--to", "handout", "--out", "-")
		require.Zero(t, status, stderr)
		assert.Contains(t, page, "In the counted runs, the client asks after "+want+".")
	}
	// This cure holds the reply back by a setting of its own.
	file := talkWithLogs(t, "version 4\nlesson cassandra-echo-race stops=1 cures=retry\n")
	status, page, stderr := call("export", file, "--to", "handout", "--out", "-")
	require.Zero(t, status, stderr)
	assert.NotContains(t, page, "In the counted runs")
}

func TestVersion4NamesTheStopsOfLogsAsThePageDoes(t *testing.T) {
	sentences := func(text string) []string { return slideSentences(t, readTalk(t, talkWithLogs(t, text))) }
	story := sentences("version 4\nlogs last week incident=2\n")
	require.Greater(t, len(story), 4)
	assert.Equal(t, []string{story[1], "Ours.", story[3]}, sentences("version 4\nlogs last week incident=2 stops=2-4\n caption 3 : Ours.\n"))
}

func TestATalksMistakesAreReportedTogether(t *testing.T) {
	lines := [][2]string{
		{"note 1 : early", "belongs to nothing"},
		{"lesson raft-partition stops=5-2", "want rising numbers"},
		{"lesson raft-partition stops=2-50", "there is no stop 50"},
		{"caption 40 : x", "shows no stop"},
		{"lesson kudu-3266 cures=read-indx", "unknown cure"},
		{"caption read-indx : x", `needs "version 3"`},
		{"lesson failover at=4", "unknown option"},
		{"note 1 : x", "passes over stop 1"},
		{"logs ../other", "outside the course's folder"},
		{"logs /var/log", "outside the course's folder"},
		{"logs link", "outside the course's folder"},
		{"logs last week incident=9", "no incident 9"},
	}
	text := ""
	for _, line := range lines {
		text += line[0] + "\n"
	}
	file := talkWithLogs(t, text+"version 2\n")
	require.NoError(t, os.Symlink(filepath.Dir(talkWithLogs(t, "")), filepath.Join(filepath.Dir(file), "link")))
	status, page, stderr := call("export", file, "--to", "handout", "--out", "-")
	assert.Equal(t, exitFail, status)
	assert.Empty(t, page)
	for i, line := range lines {
		assert.Regexp(t, fmt.Sprintf(`own.course:%d: .*%s`, i+1, line[1]), stderr)
	}
}

func TestSlidesHaveAPictureAndAClipOfEachStop(t *testing.T) {
	testsize.NeedsFull(t)
	file, out := talkWithLogs(t, "version 2\ncard One\nlesson raft-partition stops=2\n note 2 : Pause here.\n"), t.TempDir()
	status, _, stderr := call("export", file, "--to", "slides", "--no-captions", "--out", out)
	require.Zero(t, status, stderr)
	assert.FileExists(t, filepath.Join(out, "001-card.png"))
	assert.FileExists(t, filepath.Join(out, "002-stop-2.png"))
	notes, err := os.ReadFile(filepath.Join(out, "notes.txt"))
	require.NoError(t, err)
	assert.Contains(t, string(notes), "Pause here.")
	assert.Regexp(t, `Ask: .*\n  a\. .*\n  b\. (?s:.*)Answer: b\. `, string(notes))
	packed, err := os.ReadFile(filepath.Join(out, "002-stop-2.gif"))
	require.NoError(t, err)
	clip, err := gif.DecodeAll(bytes.NewReader(packed))
	require.NoError(t, err)
	assert.Greater(t, len(clip.Image), 5)
	assert.Equal(t, []int{1920, 840}, []int{clip.Config.Width, clip.Config.Height})
}

func TestALessonThatFailsIsShippedWithAWarning(t *testing.T) {
	_, source, _ := call("scenes", "raft-partition", "--source")
	file := talkWithLogs(t, "version 2\nlesson own stops=1\n")
	source = strings.Replace(source, "raft-partition", "own", 1)
	for text, warns := range map[string]bool{source: false, strings.Replace(source, "your-turn split", "your-turn pause", 1): true} {
		require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(file), "own.scene"), []byte(text), 0o644))
		status, _, stderr := call("export", file, "--to", "handout", "--out", "-")
		assert.Zero(t, status, stderr)
		assert.Equal(t, warns, strings.Contains(stderr, "is not as documented"), stderr)
	}
}

func TestTheRefusalOfALargeCourseNamesTheFileAndTheLimit(t *testing.T) {
	file := filepath.Join(t.TempDir(), "large.course")
	require.NoError(t, os.WriteFile(file, bytes.Repeat([]byte("#####\n"), 1e6), 0o644))
	status, _, stderr := call("export", file, "--to", "handout", "--out", "-")
	assert.Equal(t, exitFail, status)
	assert.Equal(t, "tabletop: "+file+": the file has 6000000 bytes: want at most 262144\n", stderr)
}

func TestAnEarlierTalkThatNamesStopsOfLogsShowsItsCaptionsAsCards(t *testing.T) {
	const story = "(the story)"
	for text, want := range map[string][]string{
		"":                             {story},
		" stops=2-3\n title : Our own": {"Our own"},
		"\n note 2 : Slowly.":          {story + " Stop 2: Slowly."},
		"\n caption 7 : Late.\n note 7 : Slowly.":                                                     {"Late. Slowly.", story},
		" stops=2,4,11\n caption 11 : Late.\n caption 2 : Early.\n note 4 : Slowly.\n note 11 : End.": {"Early. Stop 4: Slowly.", "Late. End."},
	} {
		talk, err := site.ReadTalk(talkWithLogs(t, "version 3\nlogs last week incident=2"+text+"\ncard Thanks\n"))
		require.NoError(t, err)
		require.Empty(t, talk.Problems)
		assert.Equal(t, text != "", strings.Contains(strings.Join(talk.Warnings, " "), "pick the stops again"), text)
		slides, err := material.SlidesOf(talk.Course, nil)
		require.NoError(t, err)
		var got []string
		for _, slide := range slides[:len(slides)-1] {
			if slide.IsCard() {
				got = append(got, strings.TrimSpace(slide.Title+" "+slide.Note))
			} else if slide.Number == 1 {
				got = append(got, strings.TrimSpace(story+" "+slide.Note))
			}
		}
		assert.Equal(t, want, got, text)
		assert.Equal(t, 2, slides[len(slides)-1].Part, "the later parts keep their numbers")
	}
}

func TestAnEarlierTalkIsHandedOutWithoutItsNotesAndTheStopsThatItLeftOut(t *testing.T) {
	file := markedTalk(t, "")
	require.NoError(t, os.WriteFile(file, []byte("version 3\nlogs last week incident=2 stops=2-3\n caption 2 : OUR-CAPTION\n note 2 : OUR-NOTE\n"), 0o644))
	for _, command := range waysToHandOut(t, file) {
		out := filepath.Join(t.TempDir(), "out")
		status, _, stderr := call(append(command, "--out", out)...)
		require.Zero(t, status, stderr)
		assert.Regexp(t, `own.course:2: .*captions as cards`, stderr)
		assert.NotEmpty(t, filesHolding(t, out, "OUR-CAPTION"), command)
		assert.Empty(t, filesHolding(t, out, marker), command)
		assert.Equal(t, slices.Contains(command, "slides"), len(filesHolding(t, out, "OUR-NOTE")) > 0, command)
	}
	assert.NotEmpty(t, filesHolding(t, handOut(t, "export", file, "--to", "handout", "--notes"), "OUR-NOTE"))
}

func TestAnExportListsTheSentenceOfEachStopThatItChoosesFromLogs(t *testing.T) {
	const first, heading = "    1  Before the incident", "check that these are the stops that you mean in "
	file := talkWithLogs(t, "version 4\nlogs last week incident=2\nlogs last week incident=2 stops=1,3\n caption 1 : Ours.\n")
	status, _, stderr := call("export", file, "--to", "handout", "--out", "-")
	require.Zero(t, status, stderr)
	assert.Regexp(t, heading+`part 2 \(last week\).*\n`+first+`.*\n    3  \S.*\ntabletop:`, stderr)
	assert.NotContains(t, stderr, "part 1 (")

	status, _, stderr = call("export", filepath.Join(filepath.Dir(file), "last week"), "--at", "1", "--to", "svg", "--out", "-")
	require.Zero(t, status, stderr)
	assert.Regexp(t, heading+`last week.*\n`+first, stderr)
}
