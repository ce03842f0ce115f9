package navigator

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/internal/teaching/curestory"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// drawnWords returns all text on the stage.
func drawnWords(n *Navigator) string {
	var l draw.List
	n.Draw(&l)
	var words []string
	for _, op := range l.Ops {
		if op.Kind == draw.TextOp {
			words = append(words, op.String)
		}
	}
	return strings.Join(words, " ")
}

// causedByChange has, for each cure of a listed lesson, the message or value that only the run with the change draws.
// A change that does not help may cause nothing at all, and the diagram must then say so.
var causedByChange = map[string]string{
	"etcd-add-member learner":                "learner, no vote",
	"keeping-copies ask-majority":            `Am I up to date`,
	"raft-partition check-quorum":            `A cut off .* term 1 follower`,
	"raft-commit-rule own-term":              `A holds x = 1`,
	"raft-livelock check-quorum":             `A term 1 follower`,
	"etcd-rejoin pre-vote":                   `pre-vote\?`,
	"etcd-flaky-link pre-vote":               `pre-vote\?`,
	"etcd-slow-disk long-timeout":            `silent for 3`,
	"lease-clock pause":                      `A paused leads`,
	"lease-clock slow-clock":                 `Clock at 10 %`,
	"lease-clock read-index":                 `Do I still lead`,
	"kudu-3266 retry":                        `second try`,
	"kudu-3266 read-index":                   `Do I still lead`,
	"kudu-3266 clock-lease":                  `ran out [\d.]+ s ago`,
	"kudu-3266 check-quorum":                 `Without the change: the same`,
	"kudu-3266 no-prevote":                   `A hears of term 3`,
	"kudu-3266-test retry":                   `open until found`,
	"failover today":                         `M2 term 1 .* live servers: 3 known`,
	"kudu-1353-stuck-alter full-report":      `M2 crashed .* ts-\d: full report`,
	"kudu-1353-stuck-alter hard-state":       `still right`,
	"kudu-1353-stuck-alter shipped":          `still right`,
	"kudu-1353-stuck-alter followers-read":   `M1 term 2 .* ts-1 leads M2 leads`,
	"kudu-1353-stuck-alter no-missed-report": `M1 leads term 3 .* led by ts-3`,
	"kudu-1353-stuck-alter persist-tservers": `servers ts-1 ts-2 ts-3 Memory`,
	"kudu-1374 after":                        `full report, v0`,
	"kudu-422-masters two-masters":           `I do not lead`,
	"create-through-failover default":        `Which columns`,
	"create-through-failover result-cache":   `created by id`,
	"cassandra-two-rings checked":            `promise: node4 exists`,
	"cassandra-echo-race wait":               `echo reply prepare prepare`,
	"cassandra-echo-race retry":              `second try`,
	"cassandra-echo-race longer-timeouts":    `bob times out \(at 5 s\)`,
	"cassandra-echo-race known-ring":         `nodes node4 is up node2 empty`,
}

func TestEveryCureFirstDrawsWhatItsChangeCausesAndEndsOnAnAnswer(t *testing.T) {
	for _, sc := range scenes.Catalogue() {
		if sc.Unlisted || sc.Sandbox || sc.IsDrill() || sc.Kind == scenes.Recorded {
			continue
		}
		for _, change := range sc.AsTaught().Changes() {
			t.Run(sc.ID+" "+change.ID, func(t *testing.T) {
				if sc.ID != "kudu-1374" {
					testsize.NeedsFull(t)
				}
				t.Parallel()
				checkCure(t, sc.AsTaught(), change.ID)
			})
		}
	}
}

func checkCure(t *testing.T, sc *scenes.Scene, change string) {
	caused, isKnown := causedByChange[sc.ID+" "+change]
	lesson := sc.ID + "&variant=" + sc.DefaultVariant
	n := learning(t, lesson+"&screen=race&cure="+change)
	require.True(t, isKnown, "add what this cure draws to causedByChange")
	require.Regexp(t, caused, drawnWords(n))

	if c := shownCure(n); curestory.IsRace(sc, change) {
		do(t, n, script{Type: "cure", Variant: change, On: true, Dragged: true})
		assert.NotRegexp(t, caused, drawnWords(n), "without the change")
		assert.True(t, c.Original.Run.Bad)
	} else {
		first, last := c.Run.Stops[c.Stops[0]-1], c.Run.Stops[slices.Max(c.Stops)-1]
		isAnswer := func(o trace.Operation) bool { return first.Event < o.End && o.End <= last.Event }
		assert.True(t, slices.ContainsFunc(trace.Operations(c.Run.Trace), isAnswer), "the client's answer comes later")
		assert.LessOrEqual(t, len(c.Stops), curestory.MostStops)
		checkOriginalLacks(t, learning(t, lesson), caused, c)
	}

	for range n.ShortState().Cure.Steps - 1 {
		do(t, n, next)
	}
	outcomes := n.ShortState().Cure
	assert.Equal(t, "both", outcomes.Shown)
	assert.NotEmpty(t, outcomes.Original.Answers)
	assert.NotEmpty(t, outcomes.Changed.Answers)
}

// checkOriginalLacks steps through the lesson from where the cure leaves it.
func checkOriginalLacks(t *testing.T, n *Navigator, caused string, c curestory.Story) {
	left := 0
	if before := c.Stops[0] - 1; before > 0 {
		left = c.Run.Stops[before-1].Line
	}
	for i, stop := range n.Session().Data().Run.Stops {
		if stop.Line > left {
			do(t, n, script{Type: "leave", Event: &n.Lesson().Stops[i].Event})
			assert.NotRegexp(t, caused, drawnWords(n), "without the change, at stop %d", i+1)
		}
	}
}

func TestACureIsPlayedFromTheStopBeforeItsFirst(t *testing.T) {
	n := learning(t, "kudu-1374&at=7")
	do(t, n, script{Type: "next", Animate: true})
	first := shownCure(n).Stops[0]
	state := n.ShortState()
	assert.Equal(t, []any{true, first - 1, first}, []any{state.Moving, state.Position, state.PositionInSight})
	assert.Equal(t, learning(t, "kudu-1374").Session().Data().Stops[first-2].Caption, n.Session().Data().Run.Stops[first-2].Caption)

	do(t, n, script{Type: "next", Animate: true})
	assert.Equal(t, []any{false, 1}, []any{n.ShortState().Moving, n.ShortState().Cure.Step}, "a press completes the step")
	run := n.Session().Data().Run

	do(t, n, script{Type: "scrub", Slider: new(0.5)})
	require.Equal(t, screen.Cure, n.ShortState().Screen)
	do(t, n, next)
	assert.Equal(t, []int{first, 1}, []int{n.ShortState().Position, n.ShortState().Cure.Step}, "and one that was rewound")

	assert.Equal(t, []string{"cure after 2", "cure after 3", "cure after outcomes", "remember"}, pressAll(t, n, "next"))
	do(t, n, previous)
	assert.Equal(t, "cure after outcomes", nameOf(n))
	assert.Equal(t, run.Hash, n.Session().Data().Run.Hash)
}

func TestTheCureThatStepOpensIsRunWhileTheLearnerReads(t *testing.T) {
	assert.False(t, learning(t, "kudu-1374&at=3").LookAhead(noTime))
	n := learning(t, "kudu-1374&at=7")
	for n.LookAhead(noTime) {
		continue
	}
	o := n.Session().Tree.Options
	o.Variant = "after"
	prepared, err := n.Page.Prepared["after"].RunScript(n.Session().Tree.Scene, o)
	require.NoError(t, err)
	do(t, n, next)
	assert.Same(t, prepared.Run, n.Session().Data().Run)
	assert.False(t, n.LookAhead(noTime))
	assert.Empty(t, n.Page.Prepared)
}

func TestAnOutcomesPictureFitsItsBox(t *testing.T) {
	n := learning(t, "failover&cure=today&step=outcomes")
	assert.False(t, n.ShortState().Cure.ByChance)
	for _, box := range []draw.Point{{X: 590, Y: 290}, {X: 900, Y: 700}, {X: 165, Y: 230}} {
		without, with := n.OutcomePicture(false, box, 2, assets.Light()), n.OutcomePicture(true, box, 2, assets.Light())
		assert.InEpsilon(t, 2*box.X, without.Rect.Dx(), 0.2, box)
		assert.False(t, slices.Equal(without.Pix, with.Pix), box)
	}
	assert.Nil(t, n.OutcomePicture(true, draw.Point{}, 2, assets.Light()))
	assert.Nil(t, learning(t, "failover").OutcomePicture(true, draw.Point{X: 590, Y: 290}, 2, assets.Light()))
}

func TestTheOutcomesSayWhatTheClientWasTold(t *testing.T) {
	for link, want := range map[string]string{
		"kudu-1374&cure=after":             `^alter timed out! \| orders altered, after [\d.]+ s$`,
		"keeping-copies&cure=ask-majority": `^Wrong answer: x is 4! \| No answer in time$`,
		"kudu-3266-test&cure=retry":        `^Wrong answer: [^!]+! \| Wrong answer: [^!]+!; table-1 found, after`,
		"etcd-rejoin&cure=pre-vote":        `^x = 3 is stored, after [\d.]+ s \| x = 3 is stored, after \d+ ms$`,
		// The handle is at a position where nothing goes wrong.
		"kudu-3266&screen=race&handle=38ms&cure=check-quorum": `^Wrong answer[^!]+! \| Wrong answer[^!]+!$`,
	} {
		cure := learning(t, link+"&step=outcomes").ShortState().Cure
		assert.Regexp(t, want, answersOf(cure.Original)+" | "+answersOf(cure.Changed), link)
	}
}

// answersOf writes a side's answers in one line, with "!" behind a bad one.
func answersOf(side protocol.Side) string {
	var all []string
	for _, answer := range side.Answers {
		if answer.Bad {
			answer.Text += "!"
		}
		all = append(all, answer.Text)
	}
	return strings.Join(all, "; ")
}

func TestAUsersLessonWithoutLinesForItsCureIsPlayed(t *testing.T) {
	const text = `-- scene --
id      own
title   Own
system  kudu
-- cluster --
masters A B C
clients client
-- variants --
default  anomaly  not-linearizable  A leader answers alone.
safe     clean    linearizable  read=read-index  A leader asks first.
-- script --
lead A
stop ready A
  caption  A leads.
wait 1s
mark cut
split A
stop ready leader since cut
  caption  Another master leads.
create-table t masters=B,C
stop answered create t OK
  caption  It creates t.
may-time-out open-table t masters=A within=2s
stop answered open t NotFound within 5s
  caption  A knows no t.
`
	n := newPage(t, desktop)
	do(t, n, script{Type: "open", Files: []protocol.File{{Name: "own.scene", Text: text}}})
	assert.Equal(t, []string{"stop", "cure safe", "cure safe outcomes", "remember"}, pressAll(t, n, "next"))
	do(t, n, previous)
	cure := n.ShortState().Cure
	assert.Equal(t, "Wrong answer: there is no t! | open timed out", answersOf(cure.Original)+" | "+answersOf(cure.Changed))
	do(t, n, previous)
	assert.Equal(t, n.Session().Data().Run.Stops[3].Instead, n.ShortState().Cure.Caption, "the caption that would be false is not used")
}

func TestACureOfARaceOpensWhereTheRunFails(t *testing.T) {
	for link, change := range map[string]string{
		"kudu-3266&screen=race&handle=38ms":          "check-quorum",
		"cassandra-echo-race&screen=race&handle=0ms": "longer-timeouts",
	} {
		n := learning(t, link)
		require.False(t, n.ShortState().Knob.Bad, link)
		do(t, n, next, script{Type: "cure", Variant: change, Dragged: true})
		assert.True(t, shownCure(n).Original.Run.Bad, link)
		assert.True(t, n.Session().Data().Run.Bad, "%s does not help", change)

		harmless := link[strings.LastIndex(link, "=")+1:]
		do(t, n, dragTo(harmless))
		assert.False(t, shownCure(n).Original.Run.Bad, "the learner may still drag it there")
		assert.Equal(t, placeOf(n), placeOf(visit(t, desktop, n.Place().String())))
		for do(t, n, next); n.ShortState().Cure != nil; do(t, n, next) {
			assert.True(t, shownCure(n).Original.Run.Bad, nameOf(n))
		}
	}
}

func TestTheOtherOrderLeadsBackToTheFailingRun(t *testing.T) {
	for _, seen := range []int{8, 10} {
		n := learning(t, fmt.Sprint("kudu-3266&at=", seen))
		failing, left := n.Session().Data().Run, n.ShortState().Position
		do(t, n, script{Type: "decide", Variant: "news-first", On: true})
		var stops []int
		for ; n.ShortState().Screen == screen.Stop; do(t, n, next) {
			if n.Session().Data().Run.Bad {
				stops = append(stops, n.ShortState().Position)
			}
		}
		isSeen := func(stop int) bool { return stop <= left }
		assert.Equal(t, slices.DeleteFunc(failing.Path(), isSeen), stops)
		pressAll(t, n, "next")
		assert.Equal(t, failing.Hash, n.ShortState().TraceHash)
	}

	for _, link := range []string{"kudu-3266&variant=news-first&at=8", "kudu-server-dies&variant=master-dies&at=7"} {
		n := learning(t, link)
		require.False(t, n.Session().Data().Run.Bad)
		do(t, n, script{Type: "screen", Screen: "remember"})
		assert.True(t, n.Session().Data().Run.Bad, "the closing card of %s", link)
	}
}
