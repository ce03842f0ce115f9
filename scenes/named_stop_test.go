package scenes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

const withNamedStops = `lead A
stop ready A
  caption A leads.
named-stop again ready A
  caption A still leads term {A.term}.
mark crashed
your-turn crash A : Stop A.
named-stop campaign role last-candidate pre-candidate
  caption {last-candidate} asks for votes.
  point   last-candidate
wait 100ms
stop ready leader since crashed
  caption {leader} leads.
wait 1s
`

func sceneWith(t *testing.T, script string) *Scene {
	s, err := Parse("x.scene", []byte(preamble+script))
	require.NoError(t, err)
	return s
}

func namesOf(r *Run) (names []string) {
	for _, stop := range r.Stops {
		names = append(names, stop.Name)
	}
	return names
}

func linksOf(r *Run) (links []string) {
	for i := range r.Stops {
		links = append(links, r.StopLink(i+1))
	}
	return links
}

func TestANamedStopCountsLikeAnyOther(t *testing.T) {
	r := run(t, sceneWith(t, withNamedStops), Options{})
	assert.Equal(t, []string{"", "again", "campaign", ""}, namesOf(r))
	assert.Equal(t, []string{"1", "2", "3", "4"}, linksOf(r))
	assert.Equal(t, "A still leads term 1.", r.Stops[1].Caption)
	assert.IsIncreasing(t, r.StopEvents())
	assert.Equal(t, r.Stops[3].Event, r.StopEvents()[3])

	position, err := r.FindStop("campaign")
	require.NoError(t, err)
	assert.Equal(t, 3, position)
	_, err = r.FindStop("nothing")
	require.ErrorContains(t, err, "want a number, or a name: again, campaign")
}

func TestAnAwaitedStopCanHaveANameToo(t *testing.T) {
	r := run(t, sceneWith(t, strings.Replace(withNamedStops, "  caption {leader} leads.", "name elected\ncaption Led.", 1)), Options{})
	position, err := r.FindStop("elected")
	require.NoError(t, err)
	assert.Equal(t, 4, position)
}

func TestASkippedStopHasNoNumber(t *testing.T) {
	skipping := strings.NewReplacer("  caption A leads.", "  skip\n  caption A leads.", "  point ", "  skip\n  point ")
	sc := sceneWith(t, skipping.Replace(withNamedStops))
	r := run(t, sc, Options{})
	assert.Equal(t, []string{fmt.Sprint("e", r.StopEvents()[0]+1), "1", "campaign", "2"}, linksOf(r))
	assert.Equal(t, []int{0, 1, 1, 2}, []int{r.Reached(1), r.Reached(2), r.Reached(3), r.Reached(4)})
	assert.Equal(t, 2, sc.Steps())
	for i, stop := range r.Report().Stops {
		assert.Equal(t, []int{0, 1, 0, 2}[i], stop.Number)
		assert.Equal(t, stop.Number, sc.ListStops()[i].Number)
	}

	position, err := r.Position(2)
	require.NoError(t, err)
	assert.Equal(t, 4, position)
	_, err = r.Position(3)
	assert.EqualError(t, err, "there is no stop 3; valid: 0 to 2")
}

func TestAMissedStopIsReportedByItsNumber(t *testing.T) {
	sc := sceneWith(t, strings.Replace(withNamedStops, "ready leader since crashed", "process B paused within 5s", 1))
	assert.Contains(t, run(t, sc, Options{}).Deviations()[0], "expects stop 4,")
	sample, err := sc.Measure(Options{})
	require.NoError(t, err)
	assert.Equal(t, 4, sample.Deviation.Stop)
}

func TestATaskIsHandedToTheLastStopAboveIt(t *testing.T) {
	r := run(t, sceneWith(t, withNamedStops), Options{})
	assert.Nil(t, r.Stops[0].Turn)
	require.NotNil(t, r.Stops[1].Turn)
	assert.Equal(t, "Stop A.", r.Stops[1].Turn.Text)
}

func TestANamedStopDoesNotChangeTheRun(t *testing.T) {
	hashOf := func(script string) string { return run(t, sceneWith(t, script), Options{}).Hash }
	without := strings.NewReplacer("named-stop", "#", "  caption A still", "#", "  caption {last", "#", "  point", "#")
	assert.Equal(t, hashOf(without.Replace(withNamedStops)), hashOf(withNamedStops))

	// A line "stop" in the same place makes the script wait, which delays the following wait.
	holding := strings.NewReplacer("named-stop campaign", "stop", "wait 100ms", "wait 5s")
	longerWait := strings.Replace(withNamedStops, "wait 100ms", "wait 5s", 1)
	assert.NotEqual(t, hashOf(longerWait), hashOf(holding.Replace(withNamedStops)))
}

func TestARunThatMissesANamedStopLacksIt(t *testing.T) {
	script := strings.Replace(withNamedStops, "role last-candidate pre-candidate", "process B paused", 1)
	r := run(t, sceneWith(t, script), Options{})
	assert.True(t, r.AsDocumented)
	assert.Equal(t, []string{"", "again", ""}, namesOf(r))
	assert.Equal(t, 3, r.Scene.Contents(nil).Stops[3].Number, "a course has the numbers of the run")
	require.Len(t, r.Warnings, 1)
	assert.Contains(t, r.Warnings[0].Text, "this run lacks the stop campaign")
}

func TestMistakesInANamedStop(t *testing.T) {
	for script, want := range map[string]string{
		"named-stop e12 ready A":                                           "want a name in lower case and a condition",
		"named-stop first":                                                 "want a name in lower case and a condition",
		"named-stop first ready A within 2s":                               "it takes no `within`",
		"named-stop first ready A\nlead A":                                 "the stop has no caption",
		"named-stop first ready A\ncaption A.\nask Who leads?":             "a named stop takes only caption, note",
		"named-stop first ready A\ncaption A.\nnamed-stop first ready B\n": "the name first stands twice",
		"named-stop first ready A\ncaption A.\nstop ready B\nname first\n": "the name first stands twice",
		"stop ready A\nname 3\n":                                           "want a word in lower case",
		"stop ready A\nname first\nname second\n":                          "the stop has one",
	} {
		_, err := Parse("x.scene", []byte(preamble+script))
		assert.ErrorContains(t, err, want, script)
	}
}

func TestEveryLessonMeetsItsNamedStops(t *testing.T) {
	for _, s := range testsize.Sample(t, simulations(), 6) {
		for _, v := range s.Variants {
			for _, w := range run(t, s, Options{Variant: v.ID}).Warnings {
				assert.NotContains(t, w.Text, "lacks the stop", "%s %s", s.ID, v.ID)
			}
		}
	}
}
