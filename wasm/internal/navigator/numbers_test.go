package navigator

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
)

// kudu-3266 has the skipped stop "inbox" after its stop 6, and the skipped stop "refused-vote" after its stop 8.

func TestAStopHasOneNumberEverywhere(t *testing.T) {
	testsize.NeedsFull(t)
	lacksScript := func(sc *scenes.Scene) bool { return sc.Kind == scenes.Recorded || sc.Sandbox || sc.IsDrill() }
	for _, outline := range slices.DeleteFunc(scenes.Catalogue(), lacksScript) {
		t.Run(outline.ID, func(t *testing.T) {
			t.Parallel()
			checkNumbers(t, outline)
		})
	}
}

// checkNumbers counts the stops that are not skipped, and expects that count wherever one of them is named.
func checkNumbers(t *testing.T, sc *scenes.Scene) {
	scene := sc.ID
	if sc.Opens != "" { // A course shows the lesson in this variant.
		scene += "&variant=" + sc.Opens
	}
	learn, details := learning(t, scene), inDetails(t, scene)
	var positions []int
	talk := "version 4\nlesson " + sc.ID + "\n"
	for i, stop := range learn.Session().Data().Run.Stops {
		if !stop.Skipped {
			positions = append(positions, i+1)
			talk += fmt.Sprintf(" caption %d : This is stop %[1]d.\n", len(positions))
		}
	}
	linked, captioned := newPage(t, desktop), withCourse(t, talk, "present", "#part=1")
	for i, position := range positions {
		number, stop := i+1, learn.Lesson().Stops[position-1]
		assert.Equal(t, number, stop.Number)
		do(t, learn, script{Type: "step", Unit: "stop"})
		do(t, details, script{Type: "seek", Event: &stop.Event})
		do(t, captioned, script{Type: "seek", Event: &stop.Event})
		follow(t, linked, fmt.Sprint("#scene=", scene, "&at=", number), nil)
		for name, n := range map[string]*Navigator{"Learn": learn, "Details": details, "link": linked, "talk": captioned} {
			state := n.State()
			assert.Equal(t, []int{number, number, len(positions), position},
				[]int{state.Step, state.InSight, state.Steps, state.Position}, name)
			assert.Equal(t, intent.StopNumber(number), lastStopOf(n).Seek, name)
			assert.Equal(t, number, n.View().PathStops[i].Number, name)
		}
		assert.Equal(t, fmt.Sprintf("This is stop %d.", number), captioned.ShortState().Caption)
	}
}

func TestANamedStopHasANumberAndBothLeadToIt(t *testing.T) {
	n := learning(t, "soft-state&at=1")
	do(t, n, next)
	assert.Equal(t, intent.StopNumber(2), n.Place().Seek)
	assert.Equal(t, placeOf(n), placeOf(learning(t, "soft-state&at=why-soft")))
}

func TestASkippedStopHasNoNumberAndIsReachedByItsNameItsEventOrInDetails(t *testing.T) {
	const position = 7
	named := learning(t, "kudu-3266&at=inbox")
	inbox := named.Lesson().Stops[position-1]
	require.Equal(t, "inbox", inbox.Name)
	assert.Zero(t, inbox.Number)

	details := inDetails(t, "kudu-3266&at=6")
	do(t, details, next)
	for how, n := range map[string]*Navigator{
		"name": named, "event": learning(t, fmt.Sprint("kudu-3266&at=e", inbox.Event)), "Details": details,
	} {
		state := n.State()
		assert.Contains(t, state.Caption, "inbox", how)
		assert.Equal(t, []int{position, position}, []int{state.Position, state.PositionInSight}, how)
		assert.Equal(t, []int{6, 6, 11}, []int{state.Step, state.InSight, state.Steps}, how)
		assert.Contains(t, n.Place().String(), "at=inbox", how)
		assert.Equal(t, state.Caption, visit(t, desktop, n.Place().String()).State().Caption, how)
	}
	assert.Len(t, learning(t, "kudu-3266&at=refused-vote").State().Lines, 2, "the other one quotes the ticket")

	for number := range 12 {
		do(t, details, script{Type: "seek", Step: &number})
		assert.NotEqual(t, position, details.State().Position)
	}
	assert.Contains(t, named.Do(script{Type: "seek", Step: new(12)}).Error, "valid: 0 to 11")
	assert.Contains(t, named.Do(script{Type: "address", Text: "#at=outbox"}).Notice, "want a number, or a name: inbox")
}

func TestTheLinkToASkippedStopWithoutANameHasItsEvent(t *testing.T) {
	n := inDetails(t, "failover")
	do(t, n, next)
	first := n.Lesson().Stops[0]
	require.Equal(t, []int{1, 0}, []int{n.State().Position, n.State().Step})
	assert.Equal(t, intent.Event(first.Event), lastStopOf(n).Seek)
	assert.Equal(t, first.Caption, visit(t, desktop, n.View().LastStop.Address).State().Caption)
}

func TestStepAndBackPassOverASkippedStop(t *testing.T) {
	step, back := script{Type: "step"}, script{Type: "back"}
	for _, c := range []struct {
		layout        string
		open          func(*testing.T, string) *Navigator
		forward, back script
	}{{"Learn", learning, next, previous}, {"Learn", learning, step, back}, {"Details", inDetails, step, back}} {
		for _, move := range []struct {
			from string
			by   script
			to   intent.StopNumber
		}{{"6", c.forward, 7}, {"7", c.back, 6}, {"inbox", c.forward, 7}, {"inbox", c.back, 6}} {
			n := c.open(t, "kudu-3266&at="+move.from)
			do(t, n, move.by)
			assert.Equal(t, move.to, n.Place().Seek, "%s from %s in %s", move.by.Type, move.from, c.layout)
		}
	}
	assert.NotNil(t, learning(t, "kudu-3266&at=6").ShortState().Turn, "a stop that is skipped takes no task away")

	n := learning(t, "failover") // Its first stop is skipped.
	do(t, n, step)
	assert.Equal(t, []int{1, 2}, []int{n.State().Step, n.State().Position})
	do(t, n, back)
	assert.Zero(t, n.State().Position)

	n = learning(t, "kudu-3266&variant=news-first") // Its last stop is skipped.
	do(t, n, script{Type: "seek", Step: new(n.State().Steps)}, step)
	assert.True(t, n.State().AtEnd)
	do(t, n, back)
	assert.Equal(t, slices.Max(n.View().Path), n.State().Position)
}

func TestAGuessAfterASkippedStopHasTheNumberOfItsStop(t *testing.T) {
	n := learning(t, "kudu-3266&guess=7:0&at=7")
	assert.Contains(t, n.State().Caption, "A wakes")
	assert.Contains(t, n.Place().String(), "guess=7:0&at=7")
	assert.Equal(t, 7, n.State().Questions[1].Stop)
	assert.Equal(t, map[int]int{n.State().Position: 0}, n.View().Guesses)
}

func TestChosenStopsKeepTheirNumbersAndLeaveOutTheSkippedOnes(t *testing.T) {
	for how, n := range map[string]*Navigator{
		"link": learning(t, "kudu-3266&stops=4-8"),
		"talk": withCourse(t, "version 4\nlesson kudu-3266 stops=4-8\n", "", "#part=1"),
	} {
		assert.Equal(t, []protocol.PathStop{{Number: 4}, {Number: 5}, {Number: 6}, {Number: 7}, {Number: 8}}, n.View().PathStops, how)
		assert.Equal(t, 11, n.View().Numbered, how)
		for number := 4; number <= 8; number++ {
			assert.Equal(t, number, n.State().Step, how)
			assert.True(t, strings.HasSuffix(n.Place().String(), fmt.Sprint("at=", number)), n.Place().String())
			if number == 6 {
				assert.NotNil(t, n.ShortState().Turn, "the task of a skipped stop stays with the stop before it")
			}
			require.Equal(t, number < 8, n.View().Step, how)
			do(t, n, next)
		}
	}
}

func lastStopOf(n *Navigator) place.Place {
	p, _ := place.Parse(n.View().LastStop.Address)
	return p
}
