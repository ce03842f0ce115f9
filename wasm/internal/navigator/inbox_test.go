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
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/sandbox"
)

// learner sends intents as the page does for a learner, and lets the wall clock run.
type learner struct {
	*Navigator
	t   *testing.T
	now int64
}

func playing(t *testing.T, scene string) *learner {
	h := &learner{Navigator: learning(t, scene), t: t}
	h.send(script{Type: "play"})
	return h
}

func (h *learner) send(x script) {
	h.t.Helper()
	x.Animate = true
	require.Empty(h.t, h.Do(x).Error)
}

// act gives each command, and then watches for some seconds.
func (h *learner) act(seconds int, commands ...string) {
	h.t.Helper()
	for _, text := range commands {
		h.send(script{Type: "act", Text: text})
		h.watch(seconds)
	}
}

func (h *learner) watch(seconds int) {
	for range 5 * seconds {
		h.now += 200_000
		h.Tick(h.now)
	}
}

func (h *learner) order(lane int) { h.send(script{Type: "order", Option: &lane}) }

// race returns the race at the node that has just resumed.
func (h *learner) race() query.Race {
	h.t.Helper()
	return wakingRace(h.t, h.Navigator)
}

// wakingRace returns the race whose diagram the button would show, and leaves the screen as it is.
func wakingRace(t testing.TB, n *Navigator) query.Race {
	shown, err := n.current.Handle(intent.Of(intent.Race{Switch: intent.Switch{On: true}}))
	require.NoError(t, err)
	return shown.Stage().Race.Race
}

// askPaused makes a client ask a paused node, as the button "Send it a read" does.
func (h *learner) askPaused(seconds int) {
	h.send(script{Type: "hold"})
	h.act(seconds, h.View().Waking.Ask)
}

func askedInPause(t *testing.T) *learner {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A", "create-table table-1")
	require.True(t, h.ShortState().Playing, "a request that others answer holds nothing")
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
	assert.True(t, trace.Operations(h.Session().Trace())[1].Open())
	assert.Equal(t, race, visit(t, desktop, h.Place().String()).View().Waking)

	h.send(script{Type: "play"})
	h.watch(20)
	assert.Contains(t, h.ShortState().Challenge.Failure, "no answer", "who lets time run sees it time out")
	assert.Nil(t, h.View().Waking)
}

func TestStepTakesAChallengeFromOutcomeToOutcomeAndStopsAtTheChoice(t *testing.T) {
	for lane, solves := range []bool{true, false} {
		h := &learner{Navigator: learning(t, "challenge-stale-answer"), t: t}
		do(t, h.Navigator, script{Type: "act", Text: "pause A"}, next)
		require.Contains(t, h.ShortState().News.Main.Text, "is elected")
		do(t, h.Navigator, script{Type: "act", Text: "create-table table-1"}, next)
		require.Contains(t, h.ShortState().News.Main.Text, "it is stored")
		do(t, h.Navigator, script{Type: "act", Text: "open-table table-1 masters=A"}, next, next, next)
		require.True(t, trace.Operations(h.Session().Trace())[1].Call+10_000 > h.ShortState().AtUs)
		assert.False(t, h.View().Step)
		assert.Empty(t, h.ShortState().Challenge.Failure)

		h.order(lane)
		assert.Equal(t, &lane, h.View().Waking.First)
		h.send(next)
		h.watch(15)
		assert.Equal(t, solves, h.ShortState().Challenge.Solved)
	}
}

func TestALostRaceIsExplainedAndTheOtherOrderWins(t *testing.T) {
	h := askedInPause(t)
	h.act(0, "resume A")
	for h.ShortState().Moving {
		assert.Nil(t, h.View().Race, "the waking is played on the cluster")
		h.watch(1)
	}
	h.send(script{Type: "race", On: true})
	told := strings.Join(h.View().Race.Sentences, " ")
	assert.Regexp(t,
		`A hears of term 2. This comes first.*A is asked who leads. This comes second.*The client is refused.$`, told)
	assert.Contains(t, h.ShortState().Challenge.Failure, "refused")

	for i, wins := range []bool{true, false, true, false, true} {
		if i < 3 {
			h.send(script{Type: "reorder"})
		} else {
			h.order(i % 2)
		}
		h.watch(15)
		assert.Equal(t, wins, h.ShortState().Challenge.Solved)
		assert.Equal(t, wins, *h.View().Waking.First == 0)
		assert.Equal(t, wins, h.race().Outcomes[0].Bad)
		assert.NotNil(t, h.View().Race, "the diagram stays while the orders are compared")
	}
	reopened := visit(t, phone, h.Place().String())
	assert.True(t, reopened.ShortState().Challenge.Solved)
	assert.Equal(t, h.View().Waking, reopened.View().Waking)
	h.send(script{Type: "play"})
	assert.Nil(t, h.View().Race)
	assert.Contains(t, h.Do(script{Type: "race", On: true}).Error, "woken no node")
}

func TestARequestAfterTheResumeIsToldHowLateItWas(t *testing.T) {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A", "create-table table-1", "resume A")
	assert.True(t, h.ShortState().Playing, "there was no race to show")
	assert.False(t, sandbox.GuideWorks(h.Session()))
	assert.Contains(t, h.Do(script{Type: "reorder"}).Error, "two senders")
	assert.Contains(t, h.Do(script{Type: "order", Option: new(0)}).Error, "no race")
	h.act(5, "open-table table-1 masters=A")
	assert.Regexp(t, `news of term 2 first, [\d.]+ s before the request`, h.ShortState().Challenge.Failure)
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
			id := h.ShortState().Nodes[node].ID
			h.act(15, "pause "+id)
			h.askPaused(30)
			require.Len(t, h.View().Waking.Racers, 2, "%s %s", scene, id)
			h.order(1)
			h.send(next)
			for _, first := range []int{1, 0} {
				h.watch(30)
				assert.Equal(t, &first, h.View().Waking.First, "%s %s", scene, id)
				h.send(script{Type: "race", On: true})
				for _, stage := range []draw.Point{{X: 390, Y: 390}, {X: 1024, Y: 380}} {
					var l draw.List
					h.Arrange(stage, draw.Rect{}, 0)
					h.Draw(&l)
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
	h.send(script{Type: "seek", AtUs: new(h.ShortState().AtUs + 500)})
	assert.Nil(t, h.View().Waking, "the client does not wait for this node alone")
	h.send(script{Type: "hold"})
	assert.Equal(t, "Client: who leads?", h.View().Waking.Racers[0])
}

func TestAWriteThatEndsAfterTheReadBeganIsNotHeldAgainstItsAnswer(t *testing.T) {
	const heard = "has told the client"
	for waits, binds := range map[int]bool{15: true, 0: false} {
		h := playing(t, "challenge-stale-answer")
		h.act(15, "pause A")
		h.act(waits, "create-table table-1")
		h.act(0, "open-table table-1 masters=A")
		h.send(script{Type: "seek", AtUs: new(h.ShortState().AtUs + 1_500_000)})
		h.act(30, "resume A first=client")
		h.send(script{Type: "race", On: true})
		assert.Equal(t, binds, h.race().Outcomes[0].Bad)
		assert.Equal(t, binds, strings.Contains(strings.Join(h.View().Race.Sentences, " "), heard))
	}
}
