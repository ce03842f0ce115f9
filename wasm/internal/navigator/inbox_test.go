package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// hands acts as the page does for a learner, and lets the wall clock run.
type hands struct {
	*Navigator
	t   *testing.T
	now int64
}

func playing(t *testing.T, scene string) *hands {
	h := &hands{Navigator: learning(t, scene), t: t}
	h.send(protocol.Intent{Type: "play"})
	return h
}

func (h *hands) send(x protocol.Intent) {
	h.t.Helper()
	x.Animate = true
	require.Empty(h.t, h.Do(x).Error)
}

// act gives each command, and watches for so many seconds behind it.
func (h *hands) act(seconds int, commands ...string) {
	h.t.Helper()
	for _, text := range commands {
		h.send(protocol.Intent{Type: "act", Text: text})
		h.watch(seconds)
	}
}

func (h *hands) watch(seconds int) {
	for range 5 * seconds {
		h.now += 200_000
		h.session.Tick(h.now)
	}
}

func (h *hands) order(lane int) { h.send(protocol.Intent{Type: "order", Option: &lane}) }

// askPaused has a client ask a paused node, by the strip's button.
func (h *hands) askPaused(seconds int) {
	h.send(protocol.Intent{Type: "hold"})
	h.act(seconds, h.View().Race.Ask)
}

func askedInPause(t *testing.T) *hands {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A", "create-table table-1")
	require.True(t, h.Place().Playing, "a request that others answer holds nothing")
	require.Nil(t, h.View().Race)
	h.askPaused(60)
	return h
}

func TestARequestWaitsWhileTheLearnerThinks(t *testing.T) {
	h := askedInPause(t)
	race := h.View().Race
	assert.Equal(t, "Client: does table-1 exist?", race.Lanes[0].Text)
	assert.Regexp(t, `^[BC]: I lead term 2$`, race.Lanes[1].Text)
	assert.Nil(t, race.Handle.First)
	assert.True(t, trace.Operations(h.session.Trace())[1].Open())
	assert.Equal(t, race, visit(t, desktop, h.Address().String()).View().Race)

	h.send(protocol.Intent{Type: "play"})
	h.watch(20)
	assert.Contains(t, h.Place().Challenge.Failure, "no answer", "who lets time run sees it time out")
	assert.Nil(t, h.View().Race)
}

func TestStepTakesAChallengeFromOutcomeToOutcomeAndStopsAtTheChoice(t *testing.T) {
	for lane, solves := range []bool{true, false} {
		h := &hands{Navigator: learning(t, "challenge-stale-answer"), t: t}
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "pause A"}, next)
		require.Contains(t, h.Place().News.Main.Text, "is elected")
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "create-table table-1"}, next)
		require.Contains(t, h.Place().News.Main.Text, "it is stored")
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "open-table table-1 masters=A"}, next, next, next)
		require.True(t, trace.Operations(h.session.Trace())[1].Call+10_000 > h.Place().AtUs)
		assert.False(t, h.View().Step)
		assert.Empty(t, h.Place().Challenge.Failure)

		h.order(lane)
		assert.True(t, h.View().Race.Lanes[lane].First)
		h.send(next)
		h.watch(15)
		assert.Equal(t, solves, h.Place().Challenge.Solved)
	}
}

func TestALostRaceIsExplainedAndTheOtherOrderWins(t *testing.T) {
	h := askedInPause(t)
	h.act(0, "resume A")
	seen := map[[2]bool]bool{}
	for h.Place().Moving {
		race := h.View().Race
		seen[[2]bool{race.Lanes[0].Happened, race.Lanes[1].Happened}] = true
		assert.True(t, race.Lanes[0].Happened || len(race.Outcomes) == 0, "the outcome is told only once it has happened")
		h.watch(1)
	}
	assert.Len(t, seen, 3, "nothing is read, then one, then both")
	assert.Regexp(t, `^First: .: I lead term 2\. [\d.]+ .s later: Client: .* The client is refused\.$`, h.View().Race.Sentence)
	assert.Contains(t, h.Place().Challenge.Failure, "refused")

	for i, wins := range []bool{true, false, true, false, true} {
		if i < 3 {
			h.send(protocol.Intent{Type: "reorder"})
		} else {
			h.order(i % 2)
		}
		h.watch(15)
		assert.Equal(t, wins, h.Place().Challenge.Solved)
		assert.Equal(t, wins, h.View().Race.Lanes[0].First)
		assert.Equal(t, wins, h.View().Race.Outcomes[0].Bad)
	}
	reopened := visit(t, phone, h.Address().String())
	assert.True(t, reopened.Place().Challenge.Solved)
	assert.Equal(t, h.View().Race, reopened.View().Race)
}

func TestARequestAfterTheResumeIsToldHowLateItWas(t *testing.T) {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A", "create-table table-1", "resume A")
	assert.True(t, h.Place().Playing, "there was no race to show")
	assert.False(t, h.session.GuideWorks())
	assert.Contains(t, h.Do(protocol.Intent{Type: "reorder"}).Error, "two senders")
	assert.Contains(t, h.Do(protocol.Intent{Type: "order", Option: new(0)}).Error, "no race")
	h.act(5, "open-table table-1 masters=A")
	assert.Regexp(t, `news of term 2 first, [\d.]+ s before the request`, h.Place().Challenge.Failure)
}

func TestEverySandboxHasTheStrip(t *testing.T) {
	for _, scene := range []string{"sandbox", "sandbox-kudu", "sandbox-etcd", "sandbox-cassandra"} {
		for node := range 3 {
			h := playing(t, scene)
			h.watch(15)
			id := h.Place().Nodes[node].ID
			h.act(15, "pause "+id)
			h.askPaused(30)
			require.NotNil(t, h.View().Race.Handle, "%s %s", scene, id)
			h.order(1)
			h.send(next)
			h.watch(30)
			assert.True(t, h.View().Race.Lanes[1].First, "%s %s: %+v", scene, id, h.View().Race)
			h.order(0)
			h.watch(30)
			request := h.View().Race.Lanes[0]
			assert.True(t, request.First && request.Happened, "%s %s: %+v", scene, id, h.View().Race)
		}
	}
}

func TestAClientThatAsksAllMastersOnlyAsksWhoLeads(t *testing.T) {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A")
	h.act(0, "create-table table-1")
	h.send(protocol.Intent{Type: "seek", AtUs: new(h.Place().AtUs + 500)})
	assert.Nil(t, h.View().Race, "the client does not wait for this node alone")
	h.send(protocol.Intent{Type: "hold"})
	assert.Equal(t, "Client: who leads?", h.View().Race.Lanes[0].Text)
}
