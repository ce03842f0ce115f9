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

func askedInPause(t *testing.T) *hands {
	h := playing(t, "challenge-stale-answer")
	assert.Nil(t, h.View().Inbox)
	h.act(15, "pause A", "create-table table-1")
	require.True(t, h.Place().Playing, "a request that others answer holds nothing")
	h.act(60, h.View().Inbox.Ask)
	return h
}

func TestARequestWaitsWhileTheLearnerThinks(t *testing.T) {
	h := askedInPause(t)
	in := h.View().Inbox
	assert.True(t, in.Blocks)
	assert.Regexp(t, `^[BC]: I lead term 2$`, in.Rows[0].Text)
	assert.Equal(t, "Client: does table-1 exist?", in.Rows[1].Text)
	assert.True(t, trace.Operations(h.session.Trace())[1].Open())
	assert.Equal(t, in, visit(t, desktop, h.Address().String()).View().Inbox)

	h.send(protocol.Intent{Type: "play"})
	h.watch(20)
	assert.Contains(t, h.Place().Challenge.Failure, "no answer", "who lets time run sees it time out")
	assert.False(t, h.View().Inbox.Blocks)
}

func TestALostRaceIsExplainedAndTheOtherOrderWins(t *testing.T) {
	h := askedInPause(t)
	h.act(0, "resume A")
	seen := map[[2]bool]bool{}
	for h.Place().Moving {
		racers := h.View().Race.Racers
		seen[[2]bool{racers[0].Happened, racers[len(racers)-1].Happened}] = true
		h.watch(1)
	}
	assert.Len(t, seen, 3, "nothing is read, then one, then both")
	assert.Regexp(t, `^A read the news of term 2 first, [\d.]+ .s before the request`, h.View().Race.Sentence)
	assert.Contains(t, h.Place().Challenge.Failure, "refused")

	for _, wins := range []bool{true, false, true} {
		h.send(protocol.Intent{Type: "reorder"})
		h.watch(15)
		assert.Equal(t, wins, h.Place().Challenge.Solved)
		assert.Equal(t, wins, h.View().Race.Racers[0].Risky)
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
	h.act(5, "open-table table-1 masters=A")
	assert.Regexp(t, `news of term 2 first, [\d.]+ s before the request`, h.Place().Challenge.Failure)
}

func TestEverySandboxHasAnInbox(t *testing.T) {
	for _, scene := range []string{"sandbox", "sandbox-kudu", "sandbox-etcd", "sandbox-cassandra"} {
		for node := range 3 {
			h := playing(t, scene)
			h.watch(15)
			id := h.Place().Nodes[node].ID
			h.act(15, "pause "+id)
			h.act(30, h.View().Inbox.Ask)
			require.True(t, h.View().Inbox.Blocks, "%s %s", scene, id)
			h.act(30, "resume "+id+" first=client")
			race := h.View().Race
			require.NotNil(t, race, "%s %s", scene, id)
			assert.True(t, race.Racers[0].Risky && race.Racers[0].Happened, "%s: %v", scene, race)
			assert.Contains(t, race.Sentence, id+" read the request")
		}
	}
}

func TestAClientThatAsksAllMastersOnlyAsksWhoLeads(t *testing.T) {
	h := playing(t, "challenge-stale-answer")
	h.act(15, "pause A")
	h.act(0, "create-table table-1")
	h.send(protocol.Intent{Type: "seek", AtUs: new(h.Place().AtUs + 500)})
	assert.Equal(t, "Client: who leads?", h.View().Inbox.Rows[1].Text)
	assert.False(t, h.View().Inbox.Blocks)
}
