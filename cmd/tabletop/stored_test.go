package main

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/material"
	"tabletop/cmd/tabletop/internal/site"
	"tabletop/engine/trace"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/teaching/course"
	"tabletop/internal/testkit/testsize"
)

// stored returns the folder with the files of one format that users of release 32ed9a21 could have stored.
func stored(format string) string { return "internal/e2e/testdata/" + format + "/32ed9a21/" }

func readStored(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}

func readStoredJSON(t *testing.T, name string, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(readStored(t, name)), into))
}

// slideSentences returns the sentence of each slide that has a picture.
func slideSentences(t *testing.T, talk site.Own) (sentences []string) {
	t.Helper()
	if testsize.IsShort(t) { // Cures and the races that an audience decides need many runs.
		for i := range talk.Course.Parts {
			talk.Course.Parts[i].Cures, talk.Course.Parts[i].Asks = nil, nil
		}
	}
	slides, err := material.SlidesOf(talk.Course, talk.Scenes)
	require.NoError(t, err)
	for _, slide := range slides {
		if !slide.IsCard() {
			sentences = append(sentences, slide.Title)
		}
	}
	return sentences
}

// storedCaption is a caption of a course file, with the sentence that it replaced in the release.
type storedCaption struct{ Part, Place, Caption, Replaces string }

// assertKeepsCaptions compares a talk with what the release showed for a course file. It finds the sentence that a caption
// replaces in the same talk without captions, so it does not depend on how stops are numbered.
func assertKeepsCaptions(t *testing.T, courseFile string, talk, withoutCaptions site.Own) {
	t.Helper()
	var recorded map[string]struct {
		Captions []storedCaption
		Slides   []string
	}
	readStoredJSON(t, stored("courses")+"captions.json", &recorded)
	want := recorded[courseFile]
	require.NotEmpty(t, want.Captions)

	// The stops of logs have new numbers, so their captions are cards.
	ofLogs := func(c storedCaption) bool { return strings.HasPrefix(c.Part, "logs") }
	var wantCards, cards []string
	for _, c := range want.Captions {
		if ofLogs(c) {
			wantCards = append(wantCards, c.Caption)
		}
	}
	for _, p := range talk.Course.Parts {
		for _, card := range p.Leading {
			cards = append(cards, card.Heading)
		}
	}
	assert.Equal(t, wantCards, cards)
	firstOfLogs := want.Captions[slices.IndexFunc(want.Captions, ofLogs)].Caption
	want.Slides = want.Slides[:slices.IndexFunc(want.Slides, func(s string) bool {
		return s == firstOfLogs || strings.HasPrefix(s, "Before the incident")
	})]
	want.Captions = slices.DeleteFunc(want.Captions, ofLogs)
	for _, c := range []*course.Packed{talk.Course, withoutCaptions.Course} {
		c.Parts = slices.DeleteFunc(c.Parts, func(p course.Part) bool { return p.Logs != "" })
	}

	captioned, plain := slideSentences(t, talk), slideSentences(t, withoutCaptions)
	if testsize.IsShort(t) {
		want.Captions = slices.DeleteFunc(want.Captions, func(c storedCaption) bool { return c.Place == "serial" })
	} else {
		assert.Len(t, captioned, len(want.Slides))
	}
	require.Len(t, plain, len(captioned))
	for _, c := range want.Captions {
		require.Contains(t, captioned, c.Caption)
		assert.Equal(t, c.Replaces, plain[slices.Index(captioned, c.Caption)], "%s, caption %s", c.Part, c.Place)
	}
}

func readTalk(t *testing.T, file string) site.Own {
	t.Helper()
	talk, err := site.ReadTalk(file)
	require.NoError(t, err)
	require.Empty(t, talk.Problems)
	return talk
}

// readWithoutCaptions reads a copy of a stored course file whose captions are notes. Deleting them instead would change
// which stops a logs line plays.
func readWithoutCaptions(t *testing.T, release, courseFile string) site.Own {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(release)))
	file, text := filepath.Join(dir, courseFile), strings.ReplaceAll(readStored(t, release+courseFile), "\n  caption ", "\n  note ")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return readTalk(t, file)
}

func TestEachCaptionOfAStoredCourseReplacesTheSameSentence(t *testing.T) {
	for _, file := range []string{"talk/outages.course", "unversioned/workshop.course"} {
		t.Run(file, func(t *testing.T) {
			talk := readTalk(t, stored("courses")+file)
			assertKeepsNotesAndQuestions(t, stored("courses")+file, talk.Course)
			testsize.NeedsFull(t)
			assertKeepsCaptions(t, file, talk, readWithoutCaptions(t, stored("courses"), file))
		})
	}
}

func TestAStoredCourseOfVersion4KeepsItsCaptionsNotesAndQuestions(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	const release, file = "internal/e2e/testdata/courses/dfda7545/", "talk/outages.course"
	type storedSlide struct{ Sentence, Replaces, Note, Question string }
	var want, got []storedSlide
	readStoredJSON(t, release+"slides.json", &want)
	require.NotEmpty(t, want)
	talk, withoutCaptions := readTalk(t, release+file), readWithoutCaptions(t, release, file)
	assertKeepsNotesAndQuestions(t, release+file, talk.Course)

	captioned, err := material.SlidesOf(talk.Course, talk.Scenes)
	require.NoError(t, err)
	plain, err := material.SlidesOf(withoutCaptions.Course, withoutCaptions.Scenes)
	require.NoError(t, err)
	require.Len(t, plain, len(captioned))
	for i, slide := range captioned {
		shown := storedSlide{Sentence: slide.Title, Replaces: plain[i].Title, Note: slide.Note}
		if slide.Question != nil {
			shown.Question = slide.Question.Text
		}
		if shown.Sentence != shown.Replaces || shown.Note != "" {
			got = append(got, shown)
		}
	}
	assert.Equal(t, want, got)
}

// assertKeepsNotesAndQuestions checks that a course has each part, note and question of its file.
func assertKeepsNotesAndQuestions(t *testing.T, courseFile string, course *course.Packed) {
	t.Helper()
	text := readStored(t, courseFile)
	assert.Len(t, course.Parts, len(regexp.MustCompile(`(?m)^(card|lesson|logs) `).FindAllString(text, -1)))
	var want, notes []string
	for _, line := range regexp.MustCompile(`(?m)^  note .* : (.*)$`).FindAllStringSubmatch(text, -1) {
		want = append(want, line[1])
	}
	questions := 0
	for _, part := range course.Parts {
		texts := slices.Collect(maps.Values(part.Notes))
		for _, card := range part.Leading {
			texts = append(texts, card.Note)
		}
		for note := range strings.FieldsFuncSeq(strings.Join(texts, "\n"), func(r rune) bool { return r == '\n' }) {
			notes = append(notes, regexp.MustCompile(`^Stop \d+: `).ReplaceAllString(note, ""))
		}
		questions += len(part.Asks)
	}
	assert.ElementsMatch(t, want, notes)
	assert.Equal(t, strings.Count(text, "\n  ask "), questions)
}

func TestAStoredPostMortemIsSavedAgainWithItsStopsAndEdits(t *testing.T) {
	status, savedAgain, stderr := call("export", stored("post-mortems")+"post-mortem.html", "--to", "handout", "--out", "-")
	require.Equal(t, exitOK, status, stderr)
	ndjson, err := postmortem.Trace(savedAgain)
	require.NoError(t, err)
	saved, err := trace.Read(strings.NewReader(ndjson))
	require.NoError(t, err)

	var recorded map[string][]struct{ Caption string }
	readStoredJSON(t, stored("post-mortems")+"stops.json", &recorded)
	want, stops := recorded["post-mortem.html"], saved.Header.Lesson.Stops
	require.Len(t, stops, len(want))
	remarks := map[string]bool{}
	for i, stop := range stops {
		assert.Equal(t, want[i].Caption, stop.Caption)
		if stop.Remark != "" {
			remarks[stop.Remark] = stop.Reworded
		}
	}
	assert.Equal(t, map[string]bool{"We were paged here.\nZoë’s second line.": true, "Only a note.": false}, remarks)
	assert.Contains(t, savedAgain, "m3.log:195", "the line that the third stop quotes")
}

func TestAStoredResultLinkKeepsItsGrades(t *testing.T) {
	status, stdout, stderr := call("class", stored("results")+"result-link.txt", "--scenes", stored("courses")+"talk", "--json")
	require.Equal(t, exitOK, status, stderr)
	var want, got struct {
		Learners []struct {
			Name           string
			Lessons, Notes []string
			Guesses, Right int
		}
		Questions []struct {
			Text, Answer, Mistake string
			Guesses, Wrong        int
		}
	}
	readStoredJSON(t, stored("results")+"grades.json", &want)
	require.NoError(t, json.Unmarshal([]byte(stdout), &got))
	require.NotEmpty(t, want.Questions)
	assert.Equal(t, want, got)
}
