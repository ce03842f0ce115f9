package navigator

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
)

// ringAfter gives commands and waits for durations, and returns the headline and the description of the picture.
func ringAfter(t *testing.T, commands string) (headline, picture string) {
	s := inLearn(t, "cassandra-live")
	for line := range strings.SplitSeq(commands, "; ") {
		if wait, err := trace.ParseDuration(line); err == nil {
			mustDo(t, s, script{Type: "seek", AtUs: new(s.State().AtUs + wait)})
		} else {
			mustDo(t, s, script{Type: "act", Text: line})
		}
	}
	s.Arrange(draw.Point{X: 1280, Y: 340}, draw.Rect{}, 0)
	return s.ShortState().News.Main.Text, strings.Join(s.Session().Display.DiagramText(), "\n")
}

func TestTheHeadlineFollowsARequestToAnotherCoordinator(t *testing.T) {
	v := viewer{inLearn(t, "cassandra-live"), t}
	v.do(script{Type: "seek", AtUs: new(trace.Time(9_250_000))})
	v.do(script{Type: "act", Text: "crash node3", Animate: true})
	v.do(script{Type: "act", Text: "insert 0 red", Animate: true})
	assert.Contains(t, v.headline(), "asks node3")
	assert.Less(t, v.secondsUntil(t, "Client now asks node4"), 5.0)
}

func TestTheRingShowsTheRequestOfTheHeadline(t *testing.T) {
	for _, c := range []struct{ commands, headline, picture string }{
		{"crash node2; insert 0 red at=node1; 3s; crash node3; cas 0 red blue at=node1; 3s",
			"was told of a timeout", "key 0: node1 needs 2; got 1 promise: node4."},
		{"insert 0 red at=node1; 1s; split node4; 40s; cas 0 red blue at=node4; 2s",
			"asked node4", "key 0: node4 needs 2; sees too few up."},
		{"cut node2 node1; put 0 red at=node1; 2s", "it is stored", "got 2 confirmations: node"},
		{"pause node3; insert 0 red at=node3; 2s", "asks node3", "key 0: sent to node3; no replica asked."},
		{"crash node2; 2s", "node2 crashes", "needs 2; got 2 commits"},
	} {
		headline, picture := ringAfter(t, c.commands)
		assert.Contains(t, headline, c.headline, c.commands)
		assert.Contains(t, picture, c.picture, c.commands)
		assert.NotRegexp(t, "got .*node2", picture, c.commands)
	}
}

func TestAFaultEndsTheQuorumOfAnEarlierRequest(t *testing.T) {
	_, picture := ringAfter(t, "crash node2; 2s; crash node3")
	assert.NotContains(t, picture, "The request for")
}

func TestTheClientsCardSaysWhenItsRequestsDoNotSucceed(t *testing.T) {
	v := viewer{inLearn(t, "cassandra-live"), t}
	v.Arrange(draw.Point{X: 1280, Y: 340}, draw.Rect{}, 0)
	for _, step := range [][]string{
		{"keeps asking", "2s"},
		{"1 request stuck", "pause node2 node3", "1500ms"},
		{"requests fail", "5s"},
		{"keeps asking", "resume node2 node3", "5s"},
	} {
		v.script(step[1:]...)
		assert.Contains(t, drawnWords(v.Navigator), step[0])
	}
}

func TestChangesToARingShowWhatTheyCost(t *testing.T) {
	s := sandboxAfter(t, "cassandra-live", "10s crash node2")
	assert.Contains(t, triedChange(t, s, "replication-factor", "2").Sentence, "writes stopped for at least")
	assert.Contains(t, triedChange(t, s, "paxos", "v1").Sentence, "writes typically take")
	assert.Contains(t, triedChange(t, s, "contention-timeout", "200ms").Sentence, "no request has to wait, as before")
}

// Nodes that have not joined or have left are not drawn, but commands, faults and requests can still name them.
func TestAChangingRingCanAlwaysBeDrawn(t *testing.T) {
	testsize.NeedsFull(t)
	moves := []string{"join X", "decommission X", "learn X X LEFT", "forget X Y", "crash X", "restart X", "pause X", "split X",
		"cut X Y", "partition client X", "heal", "insert 0 red at=X", "put 7 purple", "read 3 at=X"}
	for seed := range testsize.Seeds[uint64](8) {
		s, random := inLearn(t, "cassandra-live"), rand.New(rand.NewPCG(seed, 0))
		node := func() string { return fmt.Sprint("node", 1+random.IntN(5)) }
		for range 25 {
			move := strings.NewReplacer("X", node(), "Y", node()).Replace(moves[random.IntN(len(moves))])
			if s.try(script{Type: "act", Text: move}) != nil {
				continue
			}
			mustDo(t, s, script{Type: "seek", AtUs: new(s.Session().Trace().End() + []trace.Time{10, 2000, 7e6}[random.IntN(3)])},
				script{Type: "select", Node: []string{"", node()}[random.IntN(2)]})
			for _, size := range []draw.Point{{X: 1280, Y: 340}, {X: 390, Y: 260}, {X: 390, Y: 480}} {
				var list draw.List
				s.Arrange(size, draw.Rect{}, 0)
				s.Draw(&list)
				assert.NotEmpty(t, list.Ops, "seed %d, %s", seed, move)
			}
			assert.NotEmpty(t, s.State().Nodes)
		}
	}
}
