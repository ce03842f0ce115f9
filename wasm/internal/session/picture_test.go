package session

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/protocol"
)

const frameMicros = 20_000

func do(t *testing.T, s *Session, intents ...protocol.Intent) {
	t.Helper()
	for _, x := range intents {
		require.NoError(t, s.Do(x), x.Type)
	}
}

// seekPosition jumps to the stop at a position. An intent cannot do that for a skipped stop, which has no number.
func seekPosition(t *testing.T, s *Session, position int) {
	t.Helper()
	require.NoError(t, s.Apply(false, func() error { return s.SeekPosition(position) }))
}

// startStepTo begins to play the step into the stop at a position, even if that stop is skipped.
func startStepTo(t *testing.T, s *Session, position int) {
	t.Helper()
	seekPosition(t, s, position-1)
	require.NoError(t, s.Apply(true, func() error { return s.Step("stop", true) }))
}

func learning(t *testing.T, scene string) *Session {
	t.Helper()
	s := New()
	s.Display.Arrange(draw.Point{X: 1280, Y: 468}, draw.Rect{})
	do(t, s, protocol.Intent{Type: "learn", On: true}, opening(t, scene))
	return s
}

// opening returns the intent that opens a built-in scene, or the tests' own if the name is that of a file.
func opening(t *testing.T, name string) protocol.Intent {
	t.Helper()
	if !strings.HasSuffix(name, ".scene") {
		return protocol.Intent{Type: "open", Scene: name}
	}
	text, err := os.ReadFile("../testdata/" + name)
	require.NoError(t, err)
	return protocol.Intent{Type: "open", Files: []protocol.File{{Name: name, Text: string(text)}}}
}

// playUntil ticks until done, and fails after some minutes of wall time.
func playUntil(t *testing.T, s *Session, done func() bool) {
	t.Helper()
	for now := int64(frameMicros); !done(); now += frameMicros {
		require.Less(t, now, int64(300e6), "it goes on for ever")
		s.Tick(now)
	}
}

func press(t *testing.T, s *Session, node, label string) {
	t.Helper()
	for _, shortcut := range s.Menus().Common(node) {
		if shortcut.Label == label {
			do(t, s, protocol.Intent{Type: "act", Text: shortcut.Command})
			return
		}
	}
	require.Failf(t, "no such action", "%s of %q: %v", label, node, s.Menus().Common(node))
}

func TestALayoutChangesNothingInTheStateButPositionsAndPace(t *testing.T) {
	for _, id := range []string{"kudu-3266", "soft-state", "paxos-promises", "sandbox", "challenge-stuck-alter"} {
		learn, details := learning(t, id), learning(t, id)
		do(t, details, protocol.Intent{Type: "learn"})
		for range 8 {
			var states [2]protocol.State
			for i, s := range []*Session{learn, details} {
				do(t, s, protocol.Intent{Type: "step"})
				states[i] = s.State()
				states[i].SpeedWords = ""
				states[i].Revision = 0 // Details has the page fetch the lanes of a live run.
				for n := range states[i].Nodes {
					states[i].Nodes[n].X, states[i].Nodes[n].Y = 0, 0
				}
			}
			require.Equal(t, states[1], states[0], id)
		}
	}
}

func TestEachMessageOfAWriteIsSeenToTravel(t *testing.T) {
	s := learning(t, "sandbox")
	do(t, s, protocol.Intent{Type: "seek", AtUs: new(trace.Time(5e6))}, protocol.Intent{Type: "play"})
	press(t, s, "", "Create a table")
	onWire := map[trace.EventID]int64{}
	playUntil(t, s, func() bool {
		for _, f := range s.player.Cursor().Flights() {
			if f.Arrive == trace.NoEvent && query.ProminenceOf(s.Trace(), f.Send, trace.NoEvent) == query.Shown {
				onWire[f.Send] += frameMicros
			}
		}
		assert.Less(t, s.Trace().End()-s.player.At(), narration.Lookahead+100_000, "the engine is ahead only by what the sentences need")
		return strings.Contains(s.Place().Caption, "returns")
	})
	assert.GreaterOrEqual(t, len(onWire), 6, "a request, two appends, two acknowledgements and an answer")
	for send, micros := range onWire {
		if s.Trace().Arrival(send) != trace.NoEvent {
			assert.GreaterOrEqual(t, micros, int64(333_000), s.Trace().Text(s.Trace().Events[send].Text))
		}
	}
}

func TestStepTellsAWriteAsAppendAcknowledgementAndCommit(t *testing.T) {
	s := learning(t, "sandbox")
	do(t, s, protocol.Intent{Type: "seek", AtUs: new(trace.Time(5e6))})
	press(t, s, "", "Create a table")
	var told []string
	for range 8 {
		do(t, s, protocol.Intent{Type: "step", Unit: UnitChange})
		told = append(told, s.Place().Latest.Text)
	}
	assert.Regexp(t, `(?s)appends “create table-1”.*stores “create table-1”, and acknowledges.*commits it`,
		strings.Join(told, "\n"))
	do(t, s, protocol.Intent{Type: "back", Unit: UnitChange})
	assert.Equal(t, told[6], s.Place().Latest.Text)
}

func TestPlusAddsANode(t *testing.T) {
	kudu := learning(t, "sandbox")
	for i := range 2 {
		do(t, kudu, protocol.Intent{Type: "seek", AtUs: new(trace.Time(5e6 + i*10e6))}, protocol.Intent{Type: "add-node"})
	}
	do(t, kudu, protocol.Intent{Type: "seek", AtUs: new(trace.Time(30e6))})
	assert.Len(t, kudu.State().Nodes[0].Voters, 5)
	do(t, kudu, protocol.Intent{Type: "undo"})
	assert.Equal(t, "crashed", kudu.State().Nodes[4].Process, "one Undo takes back the start too")

	ring := learning(t, "cassandra-live")
	do(t, ring, protocol.Intent{Type: "add-node"}, protocol.Intent{Type: "add-node"},
		protocol.Intent{Type: "seek", AtUs: new(ring.State().AtUs + 2e6)})
	running := 0
	for _, n := range ring.State().Nodes {
		if n.Kind == "member" && n.Process == "running" {
			running++
		}
	}
	assert.Equal(t, 6, running)

	assert.ErrorContains(t, learning(t, "kudu-3266").Do(protocol.Intent{Type: "add-node"}), "in a sandbox")
	assert.ErrorContains(t, learning(t, "challenge-lost-entry").Do(protocol.Intent{Type: "add-node"}), "no node can be added")
}

func TestWriteAndReadWorkInEverySandbox(t *testing.T) {
	for _, sc := range scenes.Outlines() {
		if !sc.Sandbox || sc.Challenge != nil {
			continue
		}
		s := learning(t, sc.ID)
		if sc.ID == "kudu-live" || sc.ID == "cassandra-live" {
			press(t, s, "", "Stop writing")
		}
		begun, scripted := s.State().AtUs, len(s.State().Operations)
		labels := []string{"Write", "Write", "Read"}
		actions := 5
		switch {
		case sc.ID == "sandbox":
			labels = []string{"Create a table", "Create a table", "Open the table"}
		case sc.System == "kudu":
			labels, actions = []string{"Write a row", "Write a row", "Read the rows"}, 4
		case sc.System == "etcd":
			actions = 6
		}
		for i, label := range labels {
			do(t, s, protocol.Intent{Type: "seek", AtUs: new(begun + trace.Time(5e6*(i+1)))})
			press(t, s, "", label)
		}
		do(t, s, protocol.Intent{Type: "seek", AtUs: new(begun + 20e6)})
		require.Len(t, s.State().Operations, scripted+3, sc.ID)
		for _, op := range s.State().Operations {
			assert.NotNil(t, op.ReturnUS, sc.ID)
			assert.NotRegexp(t, `(?i)not |NotFound|time`, op.Result, sc.ID)
		}
		assert.Len(t, s.Menus().Common(s.State().Nodes[0].ID), actions, sc.ID)
	}
}

func TestATurnIsRecognizedInEachOfItsForms(t *testing.T) {
	s := learning(t, "raft-partition")
	assert.Nil(t, s.Place().Turn)
	do(t, s, protocol.Intent{Type: "step"})
	assert.Equal(t, &protocol.Turn{
		Text: "Leave the leader running, but without a majority.", Nodes: []string{"A"}, Drag: true,
		Command: "split A",
	}, s.Place().Turn)
	for command, is := range map[string]bool{
		"split A": true, "split C B": true, "isolate A": true, "split B": false, "pause A": false, "": false,
	} {
		assert.Equal(t, is, s.Display.IsTurn(command), command)
	}
	do(t, s, protocol.Intent{Type: "step"})
	assert.False(t, s.Display.IsTurn("split A"))
}

func TestTryingACurePlaysTheDecisiveMoment(t *testing.T) {
	s := learning(t, "kudu-3266")
	do(t, s, protocol.Intent{Type: "seek", Step: new(10)})
	require.NoError(t, s.Apply(false, func() error { return s.Try("check-quorum", false) }))
	assert.Contains(t, s.Place().Caption, "answers from its memory: no table-1")
	require.NoError(t, s.Apply(false, func() error { return s.Try("read-index", false) }))
	assert.Contains(t, s.Place().Caption, "says table-1 exists")
}

func TestAChallengeStopsAtTheMomentOfSuccess(t *testing.T) {
	s := learning(t, "challenge-lost-entry")
	do(t, s, protocol.Intent{Type: "act", Text: "split A"})
	press(t, s, "A", "Write here")
	do(t, s, protocol.Intent{Type: "seek", AtUs: new(trace.Time(20e6))}, protocol.Intent{Type: "play"})
	assert.NotContains(t, s.Place().Latest.Text, "sends", "what was sent and lost is over")
	press(t, s, "A", "Reconnect all nodes")
	playUntil(t, s, func() bool { return !s.player.Playing() })
	assert.True(t, s.Place().Challenge.Solved)
	assert.Contains(t, s.Place().Latest.Text, "A drops")
	assert.Equal(t, []trace.NodeID{s.Trace().Lookup("A")}, modelOf(&s.Display.Pane).Targets)
}

func TestNodesGlideWhenTheViewChanges(t *testing.T) {
	s := learning(t, "raft-leader-election")
	glides := 0
	for _, show := range []string{"log", "nodes"} {
		do(t, s, protocol.Intent{Type: "show", Text: show, Animate: true})
		playUntil(t, s, func() bool {
			if s.Display.Gliding() {
				glides++
			}
			return !s.Moving()
		})
	}
	assert.Positive(t, glides)
}

func modelOf(p *display.Pane) *view.Model {
	m, _, _ := p.OnStage()
	return m
}

func layoutOf(p *display.Pane) view.Layout {
	_, layout, _ := p.OnStage()
	return layout
}

func watch(s *Session, incident int) error {
	return s.Apply(false, func() error { return s.Watch(incident) })
}
