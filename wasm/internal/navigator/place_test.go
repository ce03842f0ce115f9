package navigator

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// viewOf returns the view without what only remembers the way here: the stop to return to, and the praise for a press.
func viewOf(n *Navigator) protocol.View {
	view := n.View()
	view.LastStop, view.Solved = nil, ""
	return view
}

// pictureOf returns what is drawn, in a form whose differences can be read.
func pictureOf(n *Navigator) (all []string) {
	var l draw.List
	n.Draw(&l)
	for _, op := range l.Ops {
		points := l.Points[op.First : op.First+op.Count]
		op.First = 0
		all = append(all, fmt.Sprint(op, points))
	}
	return all
}

// wordsShown returns the screen and its sentences.
func wordsShown(n *Navigator) []any {
	s := n.ShortState()
	if s.Screen == screen.Card { // It covers whatever was open.
		return []any{s.Screen, s.Caption}
	}
	return []any{s.Screen, s.TraceHash, s.Event, s.Caption, s.News, s.Attempt, s.Turn, s.Knob, s.Cure, s.Drill, s.Challenge}
}

// pressesOffered returns what a user can do on the screen, and a few intents that must fail.
func pressesOffered(n *Navigator) []script {
	state, view := n.ShortState(), n.View()
	all := slices.Repeat([]script{next}, 5)
	all = append(all, previous, previous, script{Type: "learn", On: !view.Learn}, script{Type: "leave"}, script{Type: "undo"},
		script{Type: "act", Text: "crash nobody"}, script{Type: "repair", List: []string{"heal", "resume nobody"}})
	for _, kind := range view.Progress.After {
		all = append(all, script{Type: "screen", Screen: string(kind), Dragged: true})
	}
	if view.Decision != nil {
		for _, way := range view.Decision.Ways {
			all = append(all, slices.Repeat([]script{{Type: "decide", Variant: way.Variant, On: true}}, 2)...)
		}
	}
	if view.Prompt != nil && view.Prompt.Stop > 0 {
		all = append(all, script{Type: "guess", ID: n.Lesson().Stops[view.Prompt.Stop-1].Question, Option: new(1)})
	}
	if view.Race != nil && view.Race.Handle != nil {
		all = append(all, dragTo(view.Race.Handle.Values[1]), script{Type: "often", On: !view.Race.Often})
	}
	if view.Changes != nil {
		for _, change := range view.Changes.Offered {
			all = append(all, script{Type: "cure", Variant: change.Variant, Dragged: true}, script{Type: "try", Variant: change.Variant})
		}
	}
	if view.Question != nil {
		for _, option := range view.Question.Options {
			all = append(all, script{Type: "choose", Text: option.ID})
		}
	}
	for _, check := range view.Checks {
		all = append(all, script{Type: "check", Step: &check.Stop})
	}
	if state.Screen == screen.Incident {
		all = append(all, script{Type: "screen", Screen: "incident", Step: new(2)})
	}
	return append(all, faultsOffered(n, state)...)
}

func faultsOffered(n *Navigator, state protocol.State) (all []script) {
	x := script{Type: "act"}
	if state.Turn != nil || state.Attempt != nil {
		x = script{Type: "attempt", On: state.Attempt != nil}
	}
	for i, node := range state.Nodes[:min(2, len(state.Nodes))] {
		for k, entry := range n.Session().Menus().Common(node.ID) {
			if x.Text = entry.Command; x.Type == "attempt" || state.Live != nil || i+k == 0 {
				all = append(all, x)
			}
		}
	}
	return all
}

func TestAfterAnyPressThePlaceOpensTheSamePictureAndSentence(t *testing.T) {
	testsize.NeedsFull(t)
	const talk = "version 4\ncard Hello\nlesson kudu-3266 stops=6-9 cures=retry\n ask 7\n caption 8 : Ours.\nlesson sandbox-etcd\ncard Bye\n"
	for _, c := range []struct{ activity, address, course, layout string }{
		{activity: "a task", address: "#scene=kudu-3266&at=3"},
		{activity: "a task with a long sequel", address: "#scene=keeping-copies&at=1"},
		{activity: "a decision", address: "#scene=soft-state&at=4"},
		{activity: "cures", address: "#scene=kudu-3266&at=10"},
		{activity: "a played cure", address: "#scene=kudu-1374&at=7"},
		{activity: "a drill", address: "#scene=drill&at=5"},
		{activity: "a sandbox", address: "#scene=sandbox-etcd"},
		{activity: "a challenge", address: "#scene=challenge-stale-answer"},
		{activity: "an incident", address: "#file=my%20logs"},
		{activity: "a talk", address: "#part=2", course: talk, layout: "present"},
	} {
		t.Run(c.activity, func(t *testing.T) {
			t.Parallel()
			n, reloaded := withCourse(t, c.course, c.layout, ""), withCourse(t, c.course, c.layout, "")
			var logs *int
			if strings.HasPrefix(c.address, "#file") {
				logs = receive(t, "kudu-3266-recorded", n, reloaded)
			}
			for seed := range testsize.Seeds[uint64](3) {
				do(t, n, script{Type: "learn", On: true}, script{Type: "address", Text: c.address, Logs: logs})
				pressAtRandom(t, rand.New(rand.NewPCG(seed, 0)), n, reloaded, logs)
			}
		})
	}
}

func pressAtRandom(t *testing.T, random *rand.Rand, n, reloaded *Navigator, logs *int) {
	for range 20 {
		offered := pressesOffered(n)
		x, before, words := offered[random.IntN(len(offered))], n.Place().String(), wordsShown(n)
		where := fmt.Sprintf("%s %s%s%s at %s", x.Type, x.Screen, x.Variant, x.Text, before)
		if reply := n.Do(x); reply.Error != "" {
			require.NotContains(t, []string{"next", "previous"}, x.Type, "%s: %s", where, reply.Error)
			require.Equal(t, before, n.Place().String(), where)
			require.Equal(t, words, wordsShown(n), where)
			continue
		}
		n.Do(script{Type: "stop"}) // A link opens a sandbox stopped.
		address := n.Place().String()
		reloaded.Page.Layout = n.Page.Layout
		do(t, reloaded, script{Type: "address", Text: address, Logs: logs})
		require.Equal(t, address, reloaded.Place().String(), where)
		require.Equal(t, wordsShown(n), wordsShown(reloaded), where)
		if n.ShortState().Screen == screen.Card {
			continue
		}
		require.Equal(t, viewOf(n), viewOf(reloaded), where)
		// The lanes of Details also show how far the viewer has once been.
		if n.View().Learn {
			require.Equal(t, pictureOf(n), pictureOf(reloaded), where)
		}
	}
}

func TestALessonIsDoneOnlyOnceItsFailureHasBeenSeen(t *testing.T) {
	n := learning(t, "kudu-3266")
	assert.Nil(t, n.View().Reached, "opening a lesson keeps the earlier progress")
	do(t, n, script{Type: "seek", Step: new(7)}, script{Type: "decide", Variant: "news-first", On: true})
	for !n.View().Decision.Invites {
		do(t, n, next)
	}
	assert.False(t, n.View().Reached.Done)
	for do(t, n, next); n.ShortState().Step < n.ShortState().Steps; do(t, n, next) {
		assert.False(t, n.View().Reached.Done)
	}
	assert.Equal(t, &protocol.Reached{Stop: 11, Done: true}, n.View().Reached, "the race and the cures are left")
	do(t, n, script{Type: "screen", Screen: "remember"})
	assert.True(t, n.View().Reached.Ends)

	withoutFailure, cured := learning(t, "raft-replication"), learning(t, "kudu-3266&variant=read-index")
	for _, n := range []*Navigator{withoutFailure, cured} {
		do(t, n, script{Type: "seek", Step: new(n.ShortState().Steps)})
	}
	assert.True(t, withoutFailure.View().Reached.Done)
	assert.Nil(t, cured.View().Reached, "Continue must not lead into a run from which the lesson cannot be finished")
}

func TestACopiedLinkHasTheFaultAndTheDecisionButNoGuess(t *testing.T) {
	n := learning(t, "kudu-3266&at=3")
	do(t, n, script{Type: "attempt", Text: "split A"}, next, script{Type: "guess", Step: new(4), Option: new(1)})
	assert.Equal(t, "#scene=kudu-3266&variant=default&seed=4334&task=3&fault=split%20A&at=5", n.Place().ForOthers().String())
	assert.Contains(t, n.Place().String(), "guess=4:1")
	n.Do(script{Type: "seek", Step: new(7)})
	do(t, n, script{Type: "decide", Variant: "news-first", On: true})
	assert.Equal(t, "#scene=kudu-3266&variant=news-first&seed=4334&at=8", n.Place().ForOthers().String())
}

func TestThePresenterIsToldWhatAPressWillShow(t *testing.T) {
	n := withCourse(t, "version 4\nlesson kudu-3266 stops=7-9\n ask 7\ncard Bye\n", "present", "#part=1")
	do(t, n, script{Type: "decide", Variant: "news-first", On: true})
	var otherRuns []string
	for view := n.View(); view.Step; view = n.View() {
		run := n.ShortState().TraceHash
		do(t, n, script{Type: "next", Unit: "stop"})
		switch state := n.ShortState(); {
		case view.Ahead.Stop > 0:
			assert.Equal(t, []any{run, view.Ahead.Stop}, []any{state.TraceHash, state.Position})
		case view.Ahead.Text != "":
			assert.NotEqual(t, run, state.TraceHash)
			otherRuns = append(otherRuns, view.Ahead.Text)
		case view.Coming != nil:
			assert.Equal(t, view.Coming.Screen, state.Screen)
		default:
			assert.True(t, view.Talk.Crosses, "it would say that this is the end")
		}
	}
	require.Len(t, otherRuns, 1)
	assert.Contains(t, otherRuns[0], "The other order")
}

func TestASpeakerReturnsToTheStopAfterTheAudiencesChoice(t *testing.T) {
	n := withCourse(t, "version 4\nlesson kudu-3266 stops=7-9\n ask 7\n", "present", "#part=1")
	do(t, n, script{Type: "decide", Variant: "news-first", On: true})
	chosen := wordsShown(n)
	for _, improvisation := range [][]script{
		{{Type: "act", Text: "crash B"}, next},
		{{Type: "variant", Variant: "read-index"}, next},
		{{Type: "cure", Variant: "retry"}},
		{{Type: "open", Scene: "kudu-live", On: true}},
	} {
		do(t, n, improvisation...)
		follow(t, n, n.View().LastStop.Address, nil)
		assert.Equal(t, chosen, wordsShown(n), improvisation[0].Type)
	}
}

func TestTheFrontPageLeadsBackToASandboxThatWasLeft(t *testing.T) {
	n := learning(t, "kudu-live")
	do(t, n, script{Type: "act", Text: "crash M1"}, script{Type: "screen", Screen: "front"})
	follow(t, n, "#scene=kudu-live", nil)
	assert.Equal(t, "crashed", processOf(n, "M1"))
	follow(t, n, "#scene=kudu-live", nil)
	assert.Equal(t, "running", processOf(n, "M1"), "any other link opens what it names")
}
