package material

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/drag"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
)

func played(t *testing.T, id string, o scenes.Options) *Lesson {
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	lesson, err := Play(sc, o)
	require.NoError(t, err)
	return lesson
}

func handoutOf(t *testing.T, id string, o scenes.Options) (*Lesson, string) {
	lesson := played(t, id, o)
	var page strings.Builder
	require.NoError(t, lesson.WriteHandout(&page))
	return lesson, page.String()
}

func TestAHandoutHasEachStopAndTheAnswersLast(t *testing.T) {
	testsize.NeedsFull(t)
	lesson, page := handoutOf(t, "raft-partition", scenes.Options{})
	assert.Equal(t, len(lesson.Run.Stops), strings.Count(page, `<img src="data:image/png;base64,`))
	assert.Contains(t, page, `<b class="reference" data-color="alarm">times out</b>`)
	assert.Contains(t, page, ".reference[data-color=alarm]{color:#")
	text := regexp.MustCompile(`</?b\b[^>]*>`).ReplaceAllString(page, "")
	stops, answers, _ := strings.Cut(html.UnescapeString(text), "Questions and answers")
	for _, stop := range lesson.Run.Stops {
		assert.Contains(t, stops, stop.Caption)
		if q := stop.Question; q != nil {
			assert.NotContains(t, stops, q.Because)
			assert.Contains(t, answers, q.Because)
		}
	}
}

func TestAHandoutAsksItsQuestionAndEndsOnWhatHappened(t *testing.T) {
	testsize.NeedsFull(t)
	lesson, page := handoutOf(t, "keeping-copies", scenes.Options{})
	_, body, _ := strings.Cut(html.UnescapeString(page), "<body>")
	sc := lesson.Run.Scene
	told, happened, _ := strings.Cut(body, "In the real system")
	assert.Contains(t, told, sc.Question)
	assert.Contains(t, told, sc.Next)
	assert.NotContains(t, told, sc.Source)
	assert.Contains(t, happened, sc.Happened[0])
	assert.Contains(t, happened, sc.Source)
}

func TestAHandoutStrikesWhatDidNotHappen(t *testing.T) {
	testsize.NeedsFull(t)
	_, page := handoutOf(t, "kudu-3266", scenes.Options{Seed: 1})
	assert.Regexp(t, `<s>. reads the question first, and answers from its memory: no table-1.</s>`, page)
}

func TestAHandoutOfAChallengeEndsWithItsHints(t *testing.T) {
	lesson, page := handoutOf(t, "challenge-lost-entry", scenes.Options{})
	task, hints, _ := strings.Cut(page, "<h2>Hints</h2>")
	assert.Contains(t, task, lesson.Run.Scene.Challenge.Goal)
	assert.Contains(t, hints, lesson.Run.Scene.Challenge.Hints[0])
}

func TestTheGlossaryOfAHandoutIsThatOfItsSystem(t *testing.T) {
	testsize.NeedsFull(t)
	lesson := played(t, "paxos-promises", scenes.Options{})
	lesson.Run.Stops[0].Note += " No late proposal can alter it."
	var out strings.Builder
	require.NoError(t, lesson.WriteHandout(&out))
	page := out.String()
	assert.Contains(t, page, "can alter")
	assert.NotContains(t, page, "<b>alter</b>")
	assert.Contains(t, page, "<b>proposal</b>")
}

func TestAHandoutHasBothOrdersOfTheRaceAndEachCure(t *testing.T) {
	testsize.NeedsFull(t)
	lesson, page := handoutOf(t, "etcd-slow-disk", scenes.Options{})
	assert.Equal(t, len(lesson.Run.Stops)+2+3, strings.Count(page, `src="data:image/png;base64,`))
	assert.Contains(t, page, "but this time the timeouts are longer")
	assert.Contains(t, page, "The sync stalls for 1.75 s")
	assert.Contains(t, page, "The sync stalls for 500 ms")
	assert.Contains(t, page, "The real figures are from etcd 3.7.3.")
	assert.Regexp(t, `outlasts the stall[^"]*The price: replacing a leader takes`, page)
}

func TestTheExportsOfAKnobAndACureDrawWhatWasCounted(t *testing.T) {
	testsize.NeedsFull(t)
	texts := func(l *draw.List) (all []string) {
		for _, op := range l.Ops {
			all = append(all, op.String)
		}
		return all
	}
	sc, err := scenes.Find("cassandra-echo-race")
	require.NoError(t, err)
	race, err := drag.New(sc)
	require.NoError(t, err)
	diagram, err := Race(race, 10_000)
	require.NoError(t, err)
	assert.Subset(t, texts(diagram.Frame()), []string{"Timeouts in 100 runs", "10 ms", "90", "29 of 30", "gossip thread"})
	cures, err := Cures(sc, scenes.Options{}, "wait", "known-ring")
	require.NoError(t, err)
	ofRace, played := cures[0].Slides(), cures[1].Slides()
	require.Len(t, ofRace, 2)
	assert.Subset(t, texts(ofRace[0].race.Frame()), []string{"With the change: Wait for the echo", "6 ms", "node1 chooses whom to ask"})
	assert.Subset(t, texts(ofRace[1].pair.Frame()), []string{"Wait for the echo", "Timeouts: none in 200 runs"})
	assert.NotNil(t, played[0].story, "it has no race")
	assert.Subset(t, texts(played[len(played)-1].pair.Frame()), []string{"Add node4 beforehand", "Timeouts: 68 of 200 runs",
		"Timeouts: none in 200 runs. Passes, and tests nothing"})
}
