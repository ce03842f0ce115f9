package session

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// ringAfter gives commands and waits for durations, and returns the headline and the description of the picture.
func ringAfter(t *testing.T, script string) (headline, picture string) {
	s := learning(t, "cassandra-live")
	for line := range strings.SplitSeq(script, "; ") {
		if wait, err := trace.ParseDuration(line); err == nil {
			do(t, s, protocol.Intent{Type: "seek", AtUs: new(s.State().AtUs + wait)})
		} else {
			do(t, s, protocol.Intent{Type: "act", Text: line})
		}
	}
	s.Display.Arrange(draw.Point{X: 1280, Y: 340}, draw.Rect{})
	return s.Place().News.Main.Text, strings.Join(s.Display.DiagramText(), "\n")
}

func TestTheRingShowsTheRequestOfTheHeadline(t *testing.T) {
	for _, c := range []struct{ script, headline, picture string }{
		{"crash node2; insert 0 red at=node1; 3s; crash node3; cas 0 red blue at=node1; 3s",
			"was told of a timeout", "node1 coordinates; key 0 needs 2; got 1 promise: node4."},
		{"insert 0 red at=node1; 1s; split node4; 40s; cas 0 red blue at=node4; 2s",
			"asked node4", "node4 coordinates; key 0 needs 2; too few count as up."},
		{"cut node2 node1; put 0 red at=node1; 2s", "it is stored", "got 2 confirmations: node"},
		{"pause node3; insert 0 red at=node3; 2s", "asks node3", "node3 coordinates; key 0; no replica asked."},
		{"crash node2; 2s", "node2 crashes", "key 1 needs 2; got 2 commits"},
	} {
		headline, picture := ringAfter(t, c.script)
		assert.Contains(t, headline, c.headline, c.script)
		assert.Contains(t, picture, c.picture, c.script)
		assert.NotRegexp(t, "got .*node2", picture, c.script)
	}
}

func TestAFaultEndsTheQuorumOfAnEarlierRequest(t *testing.T) {
	_, picture := ringAfter(t, "crash node2; 2s; crash node3")
	assert.NotContains(t, picture, "coordinates")
}

func TestChangesToARingShowWhatTheyCost(t *testing.T) {
	s := sandboxAfter(t, "cassandra-live", "10s crash node2")
	assert.Contains(t, triedChange(t, s, "replication-factor", "2").Sentence, "stop writes for at least")
	assert.Contains(t, triedChange(t, s, "paxos", "v1").Sentence, "writes typically take")
	assert.Contains(t, triedChange(t, s, "contention-timeout", "200ms").Sentence, "no request has to wait, as before")
}
