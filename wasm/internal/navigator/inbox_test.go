package navigator

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/drawtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// learner sends intents as the page does for a learner, and lets the wall clock run.
type learner struct {
	*Navigator
	t   *testing.T
	now int64
}

func playing(t *testing.T, scene string) *learner {
	h := &learner{Navigator: learning(t, scene), t: t}
	h.send(protocol.Intent{Type: "play"})
	return h
}

func (h *learner) send(x protocol.Intent) {
	h.t.Helper()
	x.Animate = true
	require.Empty(h.t, h.Do(x).Error)
}

// act gives each command, and then watches for some seconds.
func (h *learner) act(seconds int, commands ...string) {
	h.t.Helper()
	for _, text := range commands {
		h.send(protocol.Intent{Type: "act", Text: text})
		h.watch(seconds)
	}
}

func (h *learner) watch(seconds int) {
	for range 5 * seconds {
		h.now += 200_000
		h.session.Tick(h.now)
	}
}

func (h *learner) order(lane int) { h.send(protocol.Intent{Type: "order", Option: &lane}) }

// race returns the race at the node that has just resumed.
func (h *learner) race() query.Race {
	h.t.Helper()
	race, found := h.session.WakingRace()
	require.True(h.t, found)
	return race
}

// askPaused makes a client ask a paused node, as the button "Send it a read" does.
func (h *learner) askPaused(seconds int) {
	h.send(protocol.Intent{Type: "hold"})
	h.act(seconds, h.View().Waking.Ask)
}

func askedInPause(t *testing.T) *learner {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A", "create-table table-1")
	require.True(t, h.Place().Playing, "a request that others answer holds nothing")
	require.Nil(t, h.View().Waking)
	h.askPaused(60)
	return h
}

func TestARequestWaitsWhileTheLearnerThinks(t *testing.T) {
	h := askedInPause(t)
	race := h.View().Waking
	assert.Equal(t, "Client: does table-1 exist?", race.Racers[0])
	assert.Regexp(t, `^[BC]: I lead term 2$`, race.Racers[1])
	assert.Nil(t, race.First)
	assert.True(t, trace.Operations(h.session.Trace())[1].Open())
	assert.Equal(t, race, visit(t, desktop, h.Address().String()).View().Waking)

	h.send(protocol.Intent{Type: "play"})
	h.watch(20)
	assert.Contains(t, h.Place().Challenge.Failure, "no answer", "who lets time run sees it time out")
	assert.Nil(t, h.View().Waking)
}

func TestStepTakesAChallengeFromOutcomeToOutcomeAndStopsAtTheChoice(t *testing.T) {
	for lane, solves := range []bool{true, false} {
		h := &learner{Navigator: learning(t, "challenge-stale-answer"), t: t}
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "pause A"}, next)
		require.Contains(t, h.Place().News.Main.Text, "is elected")
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "create-table table-1"}, next)
		require.Contains(t, h.Place().News.Main.Text, "it is stored")
		do(t, h.Navigator, protocol.Intent{Type: "act", Text: "open-table table-1 masters=A"}, next, next, next)
		require.True(t, trace.Operations(h.session.Trace())[1].Call+10_000 > h.Place().AtUs)
		assert.False(t, h.View().Step)
		assert.Empty(t, h.Place().Challenge.Failure)

		h.order(lane)
		assert.Equal(t, &lane, h.View().Waking.First)
		h.send(next)
		h.watch(15)
		assert.Equal(t, solves, h.Place().Challenge.Solved)
	}
}

func TestALostRaceIsExplainedAndTheOtherOrderWins(t *testing.T) {
	h := askedInPause(t)
	h.act(0, "resume A")
	for h.Place().Moving {
		assert.Nil(t, h.View().Race, "the waking is played on the cluster")
		h.watch(1)
	}
	h.send(protocol.Intent{Type: "race", On: true})
	told := strings.Join(h.View().Race.Sentences, " ")
	assert.Regexp(t,
		`A hears of term 2. This comes first.*A is asked who leads. This comes second.*The client is refused.$`, told)
	assert.Contains(t, h.Place().Challenge.Failure, "refused")

	for i, wins := range []bool{true, false, true, false, true} {
		if i < 3 {
			h.send(protocol.Intent{Type: "reorder"})
		} else {
			h.order(i % 2)
		}
		h.watch(15)
		assert.Equal(t, wins, h.Place().Challenge.Solved)
		assert.Equal(t, wins, *h.View().Waking.First == 0)
		assert.Equal(t, wins, h.race().Outcomes[0].Bad)
		assert.NotNil(t, h.View().Race, "the diagram stays while the orders are compared")
	}
	reopened := visit(t, phone, h.Address().String())
	assert.True(t, reopened.Place().Challenge.Solved)
	assert.Equal(t, h.View().Waking, reopened.View().Waking)
	h.send(protocol.Intent{Type: "play"})
	assert.Nil(t, h.View().Race)
	assert.Contains(t, h.Do(protocol.Intent{Type: "race", On: true}).Error, "woken no node")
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

func TestEverySandboxDrawsTheRaceAtAPausedNode(t *testing.T) {
	testsize.NeedsFull(t)
	for _, scene := range []string{"sandbox", "kudu-live", "sandbox-etcd", "cassandra-live"} {
		for node := range 3 {
			h := playing(t, scene)
			if scene == "cassandra-live" { // Its workload asks every node, and would add its own requests to the race.
				h.click("", "Stop writing")
			}
			h.watch(15)
			id := h.Place().Nodes[node].ID
			h.act(15, "pause "+id)
			h.askPaused(30)
			require.Len(t, h.View().Waking.Racers, 2, "%s %s", scene, id)
			h.order(1)
			h.send(next)
			for _, first := range []int{1, 0} {
				h.watch(30)
				assert.Equal(t, &first, h.View().Waking.First, "%s %s", scene, id)
				h.send(protocol.Intent{Type: "race", On: true})
				for _, stage := range []draw.Point{{X: 390, Y: 390}, {X: 1024, Y: 380}} {
					var l draw.List
					h.session.Display.Arrange(stage, draw.Rect{})
					h.session.Display.Draw(&l)
					assert.Empty(t, drawtest.Unreadable(&l, stage), "%s %s", scene, id)
				}
				h.order(1 - first)
			}
		}
	}
}

func TestAClientThatAsksAllMastersOnlyAsksWhoLeads(t *testing.T) {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A")
	h.act(0, "create-table table-1")
	h.send(protocol.Intent{Type: "seek", AtUs: new(h.Place().AtUs + 500)})
	assert.Nil(t, h.View().Waking, "the client does not wait for this node alone")
	h.send(protocol.Intent{Type: "hold"})
	assert.Equal(t, "Client: who leads?", h.View().Waking.Racers[0])
}

func TestAWriteThatEndsAfterTheReadBeganIsNotHeldAgainstItsAnswer(t *testing.T) {
	const heard = "has told the client"
	for waits, binds := range map[int]bool{15: true, 0: false} {
		h := playing(t, "challenge-stale-answer")
		h.act(15, "pause A")
		h.act(waits, "create-table table-1")
		h.act(0, "open-table table-1 masters=A")
		h.send(protocol.Intent{Type: "seek", AtUs: new(h.Place().AtUs + 1_500_000)})
		h.act(30, "resume A first=client")
		h.send(protocol.Intent{Type: "race", On: true})
		assert.Equal(t, binds, h.race().Outcomes[0].Bad)
		assert.Equal(t, binds, strings.Contains(strings.Join(h.View().Race.Sentences, " "), heard))
	}
}
