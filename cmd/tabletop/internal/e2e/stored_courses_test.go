//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
	"tabletop/internal/teaching/course"
	"tabletop/scenes/chapter"
)

func TestAStoredTalkKeepsItsImageAndItsQuestions(t *testing.T) {
	t.Parallel()
	keepsTalk(t, "testdata/courses/5e0a983e/", 8, 10)
}

// shownToTheRoom is a script that reports whether the talk shows a question, and what its card has below the heading.
const shownToTheRoom = `(() => {
	const visible = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
	return {
		asks: visible("#ask .answer, #decision .way").length > 0,
		markup: visible("#closing .card-text :is(li, code, strong, a)").map((e) => e.localName + ": " + e.textContent),
		images: visible("#closing .card-body img").map((e) => ({description: e.alt, width: e.naturalWidth})),
	};
})()`

// A talk refers to incidents and stops by number, so its captions stay right only while those numbers keep their
// events.
func TestAStoredTalkKeepsItsStopsAndCaptions(t *testing.T) {
	t.Parallel()
	keepsTalk(t, "testdata/courses/6955af67/", 5, 17)
}

// keepsTalk exports a release's talk, and presents it. The places from first up to end were stops of logs, whose captions
// are now cards.
func keepsTalk(t *testing.T, release string, first, end int) {
	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	dir := t.TempDir()
	status, _, stderr := call(t, "export", release+"talk/outages.course", "--to", "html", "--notes", "--out", dir+"/today.html")
	require.Equal(t, exitOK, status, stderr)

	var places []struct {
		State   map[string]any
		Caption string         // The caption that the speaker wrote.
		Title   string         // The speaker's name for this part.
		Shown   map[string]any // The result of shownToTheRoom.
	}
	readJSON(t, release+"talk.json", &places)
	for i := end - 1; i >= first; i-- {
		if places[i].State, places[i].Shown = map[string]any{"screen": "card"}, nil; places[i].Caption == "" {
			places = slices.Delete(places, i, i+1)
		}
	}
	require.NotEmpty(t, places)
	for _, place := range places {
		// In the release, a race's handle stayed visible after the stop with the question. Today only that stop asks,
		// as the talk specifies.
		if place.Caption == "The table is gone." && place.Shown != nil {
			place.Shown["asks"] = false
		}
	}
	room := person{openTab(t, browser, "file://"+filepath.ToSlash(filepath.Join(dir, "today.html"))+"?present", "", 1280, 720), "mouse"}
	room.ready()
	for _, want := range places {
		atMicros, err := json.Marshal(want.State["at_us"])
		require.NoError(t, err)
		// A cure takes several presses today. One of its screens has the released stop, and the last the caption.
		room.stepInCureUntil(fmt.Sprintf(`tabletop.state().at_us === %s`, atMicros))
		var got any
		room.run(evaluate(`tabletop.state()`, &got))
		delete(want.State, "step") // The release had other numbers. The time tells the stop.
		keeps(t, "state", want.State, got)
		require.False(t, t.Failed(), "the talk has gone another way")
		room.stepInCureUntil(`false`)
		if want.State["screen"] == "card" {
			room.sees("#closing", want.Caption)
		} else {
			room.sees("#caption", want.Caption)
		}
		room.until(fmt.Sprintf(`document.body.innerText.includes(%q)`, want.Title))
		room.until(`[...document.querySelectorAll("#closing img")].every((image) => image.complete)`)
		var shown any
		room.run(evaluate(shownToTheRoom, &shown))
		keeps(t, "shown", want.Shown, shown)
		require.Empty(t, room.do(`{type: "next"}`))
	}
	room.alone()
}

// stepInCureUntil steps through a cure until a condition holds, or its outcomes are shown. It does nothing on other screens.
func (p person) stepInCureUntil(condition string) {
	for !p.is(`(({cure}) => !cure || cure.step === cure.steps)(tabletop.state()) || ` + condition) {
		require.Empty(p.t, p.do(`{type: "next"}`))
	}
}

func TestAStoredCourseKeepsItsLessons(t *testing.T) {
	t.Parallel()
	var want course.Course // The course as the release's front page listed it.
	readJSON(t, "testdata/courses/beda305/course.json", &want)
	require.Len(t, want.Lessons, 3)
	read, err := site.OwnScenes("testdata/courses/beda305/course")
	require.NoError(t, err)
	own, got := read.Scenes, read.Course
	assert.Equal(t, want.Title, got.Title)
	for i, id := range want.Lessons {
		want.Lessons[i] = cmp.Or(chapter.Successor(id), id)
	}
	assert.Equal(t, want.Lessons, got.Lessons)
	assert.False(t, got.Talk)
	require.Len(t, own, 1)
	assert.Equal(t, "my-stale-read", own[0].ID)
}
