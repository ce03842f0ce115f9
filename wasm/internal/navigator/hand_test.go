package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/cure"
	"tabletop/wasm/internal/protocol"
)

func noTime() bool { return false }

// moveAndWait moves the hand, and works until the picture is that of its position. It returns the number of slices.
func moveAndWait(n *Navigator, position string) (slices int) {
	for hand := n.MoveHand(position); hand.Behind; hand = n.FollowHand(noTime) {
		slices++
	}
	return slices
}

// raceShown returns the picture of a race, and the words that go with it.
func raceShown(n *Navigator) []any {
	var picture draw.List
	n.Draw(&picture)
	for i, op := range picture.Ops { // An operation without points may have any First.
		if op.Count == 0 {
			picture.Ops[i].First = 0
		}
	}
	view, place := n.View(), n.ShortState()
	return []any{picture, view.Race, view.References, place.Knob, place.Cure}
}

func TestAPositionThatWasSeenIsShownWithoutARun(t *testing.T) {
	for _, link := range []string{"kudu-3266&screen=race", "raft-leader-election&screen=race", "kudu-3266&screen=race&cure=read-index"} {
		n, plain := learning(t, link), learning(t, link)
		values := n.View().Race.Handle.Values
		first, second := values[1], values[len(values)-1]
		assert.Positive(t, moveAndWait(n, first), link)
		assert.Positive(t, moveAndWait(n, second), link)
		staged := n.Session().Data().Run

		assert.Equal(t, protocol.Hand{Changed: true, Recalled: true}, n.MoveHand(first), link)
		assert.Same(t, staged, n.Session().Data().Run, link)
		do(t, plain, dragTo(first))
		assert.Equal(t, raceShown(plain), raceShown(n), link)

		for n.FollowHand(noTime).Recalled {
			assert.Same(t, staged, n.Session().Data().Run, link)
		}
		assert.Equal(t, raceShown(plain), raceShown(n), link)
		assert.Equal(t, plain.ShortState().TraceHash, n.ShortState().TraceHash, link)
		assert.Equal(t, plain.Place(), n.Place(), link)
	}
}

func TestTheNeighboursOfTheHandleAreReadyBeforeADrag(t *testing.T) {
	for _, link := range []string{"kudu-3266&screen=race", "kudu-3266&screen=race&cure=read-index"} {
		n, plain := learning(t, link), learning(t, link)
		handle := n.View().Race.Handle
		require.True(t, plain.MoveHand(handle.Values[handle.Position+1]).Behind, "without looking ahead")
		before, state, address := raceShown(n), n.ShortState(), n.Place()
		for n.LookAhead(noTime) {
			continue
		}
		assert.Equal(t, before, raceShown(n), link)
		assert.Equal(t, state, n.ShortState(), link)
		assert.Equal(t, address, n.Place(), link)

		for _, by := range []int{1, -1, -cure.PositionsAhead, 0, cure.PositionsAhead} {
			position := handle.Values[handle.Position+by]
			assert.False(t, n.MoveHand(position).Behind, "%s at %s", link, position)
			do(t, plain, dragTo(position))
			assert.Equal(t, raceShown(plain), raceShown(n), "%s at %s", link, position)
		}
		assert.True(t, n.LookAhead(noTime), "the next neighbours follow the hand")
	}
}

func TestPositionsThatTheHandHasLeftBehindAreNotRun(t *testing.T) {
	n := learning(t, "soft-state&screen=race")
	values := n.View().Race.Handle.Values
	n.MoveHand(values[1])
	require.True(t, n.FollowHand(noTime).Behind, "a run takes several slices")
	for _, value := range values[2:10] {
		assert.Equal(t, protocol.Hand{Behind: true}, n.MoveHand(value))
	}
	assert.Contains(t, n.Place().String(), "handle="+values[9], "a reload finds the handle where the hand is")
	assert.Equal(t, values[9], n.Place().ForOthers().Lesson.Handle)
	var shown []string
	for hand := (protocol.Hand{Behind: true}); hand.Behind; {
		if hand = n.FollowHand(noTime); hand.Changed {
			shown = append(shown, n.ShortState().Knob.Value)
		}
	}
	assert.Equal(t, []string{values[1], values[9]}, shown)
}

func TestAStageOfAnotherSizeIsNotGivenAnOldPicture(t *testing.T) {
	n := learning(t, "kudu-3266&screen=race")
	values := n.View().Race.Handle.Values
	moveAndWait(n, values[1])
	moveAndWait(n, values[2])
	n.Arrange(draw.Point{X: 700, Y: 500}, draw.Rect{}, 0)
	assert.True(t, n.MoveHand(values[1]).Behind)
}

func TestAWrongPositionIsReportedAndEndsTheDrag(t *testing.T) {
	n := learning(t, "kudu-3266&screen=race")
	before := n.ShortState().TraceHash
	n.MoveHand("1h")
	hand := n.FollowHand(noTime)
	assert.Contains(t, hand.Error, "want a time from 0s to")
	assert.False(t, hand.Behind)
	assert.Equal(t, before, n.ShortState().TraceHash)
}

func TestAnyIntentFindsTheRunAtWhichTheHandWasLast(t *testing.T) {
	const link = "kudu-3266&screen=race"
	n, plain := learning(t, link), learning(t, link)
	values := n.View().Race.Handle.Values[:4]
	testsize.Check(t, func(r *rapid.T) {
		var last string
		for range rapid.IntRange(1, 8).Draw(r, "moves") {
			last = rapid.SampledFrom(values).Draw(r, "position")
			n.MoveHand(last)
			for range rapid.IntRange(0, 12).Draw(r, "slices") {
				n.FollowHand(noTime)
				n.LookAhead(noTime)
			}
		}
		hideCurve := script{Type: "often"}
		do(t, n, hideCurve)
		do(t, plain, dragTo(last), hideCurve)
		require.Equal(r, plain.ShortState().TraceHash, n.ShortState().TraceHash)
		require.Equal(r, raceShown(plain), raceShown(n))
	})
}
