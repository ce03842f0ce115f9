package navigator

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
	"tabletop/wasm/internal/session"
)

const frameMicros = 20_000

func mustDo(t *testing.T, s *Navigator, intents ...script) {
	t.Helper()
	for _, x := range intents {
		require.NoError(t, s.try(x), x.Type)
	}
}

// seekPosition jumps to the stop at a position. An intent cannot do that for a skipped stop, which has no number.
func seekPosition(t *testing.T, s *Navigator, position int) {
	t.Helper()
	require.NoError(t, s.Session().Transport.SeekPosition(position))
	s.show(s.current, false)
}

// startStepTo begins to play the step into the stop at a position, even if that stop is skipped.
func startStepTo(t *testing.T, s *Navigator, position int) {
	t.Helper()
	seekPosition(t, s, position-1)
	require.NoError(t, s.Session().Transport.Step("stop", true))
	s.show(s.current, true)
}

func inLearn(t *testing.T, scene string) *Navigator {
	t.Helper()
	s := emptyInDetails()
	s.Arrange(draw.Point{X: 1280, Y: 468}, draw.Rect{}, 0)
	mustDo(t, s, script{Type: "learn", On: true}, opening(t, scene))
	return s
}

// opening returns the intent that opens a built-in scene, or the tests' own if the name is that of a file.
func opening(t *testing.T, name string) script {
	t.Helper()
	if !strings.HasSuffix(name, ".scene") {
		return script{Type: "open", Scene: name}
	}
	text, err := os.ReadFile("../testdata/" + name)
	require.NoError(t, err)
	return script{Type: "open", Files: []protocol.File{{Name: name, Text: string(text)}}}
}

// playUntil ticks until done, and fails after some minutes of wall time.
func playUntil(t *testing.T, s *Navigator, done func() bool) {
	t.Helper()
	for now := int64(frameMicros); !done(); now += frameMicros {
		require.Less(t, now, int64(300e6), "it goes on for ever")
		s.Tick(now)
	}
}

func press(t *testing.T, s *Navigator, node, label string) {
	t.Helper()
	for _, shortcut := range s.Session().Menus().Common(node) {
		if shortcut.Label == label {
			mustDo(t, s, script{Type: "act", Text: shortcut.Command})
			return
		}
	}
	require.Failf(t, "no such action", "%s of %q: %v", label, node, s.Session().Menus().Common(node))
}

func TestALayoutChangesNothingInTheStateButPositionsAndPace(t *testing.T) {
	for _, id := range []string{"kudu-3266", "soft-state", "paxos-promises", "sandbox", "challenge-stuck-alter"} {
		learn, details := inLearn(t, id), inLearn(t, id)
		mustDo(t, details, script{Type: "learn"})
		for range 8 {
			var states [2]protocol.State
			for i, s := range []*Navigator{learn, details} {
				mustDo(t, s, script{Type: "step"})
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
	s := inLearn(t, "sandbox")
	mustDo(t, s, script{Type: "seek", AtUs: new(trace.Time(5e6))}, script{Type: "play"})
	press(t, s, "", "Create a table")
	onWire := map[trace.EventID]int64{}
	playUntil(t, s, func() bool {
		for _, f := range s.Session().Player.Cursor().Flights() {
			if f.Arrive == trace.NoEvent && query.ProminenceOf(s.Session().Trace(), f.Send, trace.NoEvent) == query.Shown {
				onWire[f.Send] += frameMicros
			}
		}
		assert.Less(t, s.Session().Trace().End()-s.Session().Player.At(), narration.Lookahead+100_000, "the engine is ahead only by what the sentences need")
		return strings.Contains(s.ShortState().Caption, "returns")
	})
	assert.GreaterOrEqual(t, len(onWire), 6, "a request, two appends, two acknowledgements and an answer")
	for send, micros := range onWire {
		if s.Session().Trace().Arrival(send) != trace.NoEvent {
			assert.GreaterOrEqual(t, micros, int64(333_000), s.Session().Trace().Text(s.Session().Trace().Events[send].Text))
		}
	}
}

func TestStepTellsAWriteAsAppendAcknowledgementAndCommit(t *testing.T) {
	s := inLearn(t, "sandbox")
	mustDo(t, s, script{Type: "seek", AtUs: new(trace.Time(5e6))})
	press(t, s, "", "Create a table")
	var told []string
	for range 8 {
		mustDo(t, s, script{Type: "step", Unit: session.UnitChange})
		told = append(told, s.ShortState().Latest.Text)
	}
	assert.Regexp(t, `(?s)appends “create table-1”.*stores “create table-1”, and acknowledges.*commits it`,
		strings.Join(told, "\n"))
	mustDo(t, s, script{Type: "back", Unit: session.UnitChange})
	assert.Equal(t, told[6], s.ShortState().Latest.Text)
}

func TestPlusAddsANode(t *testing.T) {
	kudu := inLearn(t, "sandbox")
	for i := range 2 {
		mustDo(t, kudu, script{Type: "seek", AtUs: new(trace.Time(5e6 + i*10e6))}, script{Type: "add-node"})
	}
	mustDo(t, kudu, script{Type: "seek", AtUs: new(trace.Time(30e6))})
	assert.Len(t, kudu.State().Nodes[0].Voters, 5)
	mustDo(t, kudu, script{Type: "undo"})
	assert.Equal(t, "crashed", kudu.State().Nodes[4].Process, "one Undo takes back the start too")

	ring := inLearn(t, "cassandra-live")
	mustDo(t, ring, script{Type: "add-node"}, script{Type: "add-node"},
		script{Type: "seek", AtUs: new(ring.State().AtUs + 2e6)})
	running := 0
	for _, n := range ring.State().Nodes {
		if n.Kind == "member" && n.Process == "running" {
			running++
		}
	}
	assert.Equal(t, 6, running)

	assert.ErrorContains(t, inLearn(t, "kudu-3266").try(script{Type: "add-node"}), "only in a run that you control")
	assert.ErrorContains(t, inLearn(t, "challenge-lost-entry").try(script{Type: "add-node"}), "no node can be added")
}

func TestWriteAndReadWorkInEverySandbox(t *testing.T) {
	for _, sc := range scenes.Outlines() {
		if !sc.Sandbox || sc.Challenge != nil {
			continue
		}
		s := inLearn(t, sc.ID)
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
			mustDo(t, s, script{Type: "seek", AtUs: new(begun + trace.Time(5e6*(i+1)))})
			press(t, s, "", label)
		}
		mustDo(t, s, script{Type: "seek", AtUs: new(begun + 20e6)})
		require.Len(t, s.State().Operations, scripted+3, sc.ID)
		for _, op := range s.State().Operations {
			assert.NotNil(t, op.ReturnUS, sc.ID)
			assert.NotRegexp(t, `(?i)not |NotFound|time`, op.Result, sc.ID)
		}
		assert.Len(t, s.Session().Menus().Common(s.State().Nodes[0].ID), actions, sc.ID)
	}
}

func TestATurnIsRecognizedInEachOfItsForms(t *testing.T) {
	s := inLearn(t, "raft-partition")
	assert.Nil(t, s.ShortState().Turn)
	mustDo(t, s, script{Type: "step"})
	assert.Equal(t, &protocol.Turn{
		Text: "Leave the leader running, but without a majority.", Nodes: []string{"A"}, Drag: true,
		Command: "split A",
	}, s.ShortState().Turn)
	for command, is := range map[string]bool{
		"split A": true, "split C B": true, "isolate A": true, "split B": false, "pause A": false, "": false,
	} {
		assert.Equal(t, is, s.Session().Display.IsTurn(command), command)
	}
	mustDo(t, s, script{Type: "step"})
	assert.False(t, s.Session().Display.IsTurn("split A"))
}

func TestTryingACurePlaysTheDecisiveMoment(t *testing.T) {
	s := inLearn(t, "kudu-3266")
	mustDo(t, s, script{Type: "seek", Step: new(10)})
	require.NoError(t, s.try(script{Type: "try", Variant: "check-quorum"}))
	assert.Contains(t, s.ShortState().Caption, "answers from its memory: no table-1")
	require.NoError(t, s.try(script{Type: "try", Variant: "read-index"}))
	assert.Contains(t, s.ShortState().Caption, "says table-1 exists")
}

func TestAChallengeStopsAtTheMomentOfSuccess(t *testing.T) {
	s := inLearn(t, "challenge-lost-entry")
	mustDo(t, s, script{Type: "act", Text: "split A"})
	press(t, s, "A", "Write here")
	mustDo(t, s, script{Type: "seek", AtUs: new(trace.Time(20e6))}, script{Type: "play"})
	assert.NotContains(t, s.ShortState().Latest.Text, "sends", "what was sent and lost is over")
	press(t, s, "A", "Reconnect all nodes")
	playUntil(t, s, func() bool { return !s.Session().Player.Playing() })
	assert.True(t, s.ShortState().Challenge.Solved)
	assert.Contains(t, s.ShortState().Latest.Text, "A drops")
	assert.Equal(t, []trace.NodeID{s.Session().Trace().Lookup("A")}, modelOf(&s.Session().Display.Pane).Targets)
}

func TestNodesGlideWhenTheViewChanges(t *testing.T) {
	s := inLearn(t, "raft-leader-election")
	glides := 0
	for _, show := range []string{"log", "nodes"} {
		mustDo(t, s, script{Type: "show", Text: show, Animate: true})
		playUntil(t, s, func() bool {
			if s.Session().Display.Gliding() {
				glides++
			}
			return !s.isMoving()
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

func watch(s *Navigator, incident int) error {
	return s.try(script{Type: "watch", Step: &incident})
}

func TestAddingASpareKeepsAnEarlierReplacement(t *testing.T) {
	n := inLearn(t, "sandbox-etcd")
	mustDo(t, n, script{Type: "seek", AtUs: new(trace.Time(10e6))}, script{Type: "act", Text: "crash C"},
		script{Type: "seek", AtUs: new(trace.Time(13e6))}, script{Type: "act", Text: "member-replace C"},
		script{Type: "seek", AtUs: new(trace.Time(40e6))}, script{Type: "add-node"})
	processes := map[string]string{}
	for _, node := range n.State().Nodes {
		processes[node.Name] = node.Process
	}
	assert.Equal(t, "running", processes["C"])
	assert.NotEqual(t, "running", processes["D"])
}
