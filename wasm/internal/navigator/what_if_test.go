package navigator

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/sandbox"
)

func sandboxAfter(t *testing.T, scene string, do ...string) *Navigator {
	t.Helper()
	s := emptyInDetails()
	mustDo(t, s, script{Type: "learn", On: true})
	require.NoError(t, s.try(script{Type: "open", Scene: scene, Do: do}))
	return s
}

func triedChange(t *testing.T, s *Navigator, key, value string) protocol.WhatIf {
	t.Helper()
	require.NoError(t, s.try(script{Type: "what-if", Key: key, Value: value}))
	for counting := true; counting; {
		counting = sandbox.CountChange(s.Session())
	}
	return *s.ShortState().Live.WhatIf
}

func TestAChangeIsComparedWithTheRunWithoutIt(t *testing.T) {
	testsize.NeedsFull(t)
	s := sandboxAfter(t, "kudu-live", "10s crash ts-1")
	first := sandbox.SettingChanges(s.Session())[0]
	result := triedChange(t, s, first.Key, first.Value)
	assert.Regexp(t, `^With heartbeats every 2 s, writes to tablet 1 stopped for [4-8]\S* s instead of 1`, result.Sentence)
	assert.Contains(t, result.Note, "5 of 5 other seeds agree")
	rows := s.Session().Display.TimelineText()
	require.Len(t, rows, 2)
	assert.Contains(t, rows[0], "as it was: stopped for")
	assert.Contains(t, rows[1], first.Label)
	assert.Empty(t, s.ShortState().Live.Changed, "the user's own run keeps its settings")

	result = triedChange(t, s, "heartbeat-interval", "500ms")
	assert.Contains(t, result.Sentence, "about the same", "that is the value which it has")
	assert.Equal(t, "5 of 5 other seeds agree.", result.Note)
	assert.Regexp(t, `lacks a replica for 1\d\S* s instead of at least 20 s`, triedChange(t, s, "considered-failed", "10s").Sentence)
	require.NoError(t, s.try(script{Type: "act", Text: "restart ts-1"}))
	assert.Nil(t, s.ShortState().Live.WhatIf)
}

func TestAFaultHitsTheSameRoleInEverySeed(t *testing.T) {
	ofLeader := sandboxAfter(t, "sandbox-etcd", "0s workload x", "15s crash A")
	result := triedChange(t, ofLeader, "election-timeout", "5s")
	assert.Contains(t, result.Sentence, "writes stopped for")
	assert.Contains(t, result.Note, "5 of 5 other seeds agree")
}

func TestTheChangedRunCanBeWatched(t *testing.T) {
	s := sandboxAfter(t, "sandbox-etcd", "0s workload x", "5s split C", "20s heal")
	result := triedChange(t, s, "prevote", "false")
	assert.Contains(t, result.Sentence+result.Note, "1 election instead of 0")
	own, changed := s.ShortState().TraceHash, trace.Hash(s.Session().Data().WhatIf.Trace)
	require.NoError(t, s.try(script{Type: "what-if", On: true}))
	assert.Equal(t, changed, s.ShortState().TraceHash)
	assert.Equal(t, []string{"prevote false"}, s.ShortState().Live.Changed)
	require.NoError(t, s.try(script{Type: "undo"}))
	assert.Equal(t, own, s.ShortState().TraceHash)
}

func TestEveryOfferedChangeCanBeTried(t *testing.T) {
	testsize.NeedsFull(t)
	for scene, do := range map[string][]string{
		"kudu-live":      {"10s pause ts-1"},
		"sandbox-etcd":   {"0s workload x", "4s split A", "9s heal"},
		"cassandra-live": {"10s split node2", "11s insert 0 red"},
	} {
		s := sandboxAfter(t, scene, do...)
		require.NotEmpty(t, sandbox.SettingChanges(s.Session()))
		for _, change := range sandbox.SettingChanges(s.Session()) {
			require.NoError(t, s.try(script{Type: "what-if", Key: change.Key, Value: change.Value}), change.Label)
			t.Log(s.ShortState().Live.WhatIf.Sentence)
		}
		assert.Error(t, s.try(script{Type: "what-if", Key: "no-such-setting", Value: "1"}))
	}
	untouched := sandboxAfter(t, "kudu-live")
	assert.ErrorContains(t, untouched.try(script{Type: "what-if", Key: "prevote", Value: "false"}), "break something first")
}

func TestANewClusterIsHealthyAndCanBeUndone(t *testing.T) {
	s := sandboxAfter(t, "kudu-live", "20s crash ts-1 ts-2")
	require.NoError(t, s.try(script{Type: "set", Key: "prevote", Value: "false"}))
	broken := s.ShortState()
	assert.Equal(t, []string{"prevote false"}, broken.Live.Changed)
	assert.Equal(t, "with prevote true", sandbox.SettingChanges(s.Session())[0].Label)

	require.NoError(t, s.try(script{Type: "new-cluster"}))
	assert.Equal(t, sandboxAfter(t, "kudu-live").ShortState().TraceHash, s.ShortState().TraceHash)
	assert.Empty(t, s.ShortState().Live.Troubles)
	require.NoError(t, s.try(script{Type: "undo"}))
	assert.Equal(t, broken.Live, s.ShortState().Live)
	assert.Equal(t, broken.TraceHash, s.ShortState().TraceHash)
}

func TestARepairOfSeveralCommandsIsUndoneAtOnce(t *testing.T) {
	s := sandboxAfter(t, "kudu-live", "10s crash M2", "11s wipe M2")
	troubles := s.ShortState().Live.Troubles
	require.Len(t, troubles, 1)
	require.NoError(t, s.try(script{Type: "repair", List: troubles[0].Commands}))
	assert.Empty(t, s.ShortState().Live.Troubles)
	require.NoError(t, s.try(script{Type: "undo"}))
	assert.Equal(t, troubles, s.ShortState().Live.Troubles)
}

func TestACureForAStaleAnswerIsNotCalledLuck(t *testing.T) {
	testsize.NeedsFull(t)
	v := sandboxOnStage(t, "kudu-live", nil)
	v.script("pause M1", "4s", "create-table sales", "3s", "ask-master M1 sales", "300ms")
	first := sandbox.SettingChanges(v.Session())[0]
	result := triedChange(t, v.Navigator, first.Key, first.Value)
	assert.Contains(t, result.Sentence, "0 wrong answers instead of 1")
	assert.NotContains(t, result.Note, "luck")
}

func TestTheButtonsClientShowsWhatAShorterElectionTimeoutGains(t *testing.T) {
	start := sandboxAfter(t, "sandbox-etcd").Session().Menus().Requests("", "")[0]
	require.Equal(t, "Keep writing", start.Label)
	s := sandboxAfter(t, "sandbox-etcd", "0s "+start.Command, "12s crash A")
	result := triedChange(t, s, "election-timeout", "500ms")
	assert.Regexp(t, `writes stopped for \d00 ms instead of 1\.\d s`, result.Sentence)
	assert.NotContains(t, result.Note, "luck")
}

func TestAFaultIsNotBlamedForTheFirstElection(t *testing.T) {
	testsize.NeedsFull(t)
	const workload = "0s workload x steady within=5s"
	s := sandboxAfter(t, "sandbox-etcd", workload, "4.7s crash A")
	result := triedChange(t, s, "election-timeout", "5s")
	assert.Contains(t, result.Sentence, "writes stopped for")
	assert.Contains(t, result.Note, "5 of 5 other seeds agree. The next leader is elected after")
	assert.Contains(t, result.Note, "was given one before your first fault")
	changed := trace.Hash(s.Session().Data().WhatIf.Trace)
	require.NoError(t, s.try(script{Type: "what-if", On: true}))
	assert.Equal(t, changed, s.ShortState().TraceHash)
	back := triedChange(t, s, "election-timeout", "1s")
	assert.Regexp(t, `writes stopped for 1\S* s instead of [5-9]\S* s`, back.Sentence)

	ofFollower := sandboxAfter(t, "sandbox-etcd", workload, "4.7s crash B")
	assert.Contains(t, triedChange(t, ofFollower, "election-timeout", "5s").Sentence, "no request has to wait")

	tooEarly := sandboxAfter(t, "sandbox-etcd", workload, "0.5s crash B")
	err := tooEarly.try(script{Type: "what-if", Key: "election-timeout", Value: "5s"})
	assert.ErrorContains(t, err, "once the cluster works")
}

func TestAChangeHasTheFiguresOfTheSentenceAndTheTimeline(t *testing.T) {
	s := sandboxAfter(t, "sandbox-etcd", "0s workload x steady within=5s", "6s split A", "30s heal")
	result := triedChange(t, s, "election-timeout", "500ms")
	figures := regexp.MustCompile(`writes stopped for (.*) instead of (.*)\.$`).FindStringSubmatch(result.Sentence)
	require.NotNil(t, figures, result.Sentence)
	rows := s.Session().Display.TimelineText()
	assert.Contains(t, rows[0], "stopped for "+figures[2])
	assert.Contains(t, rows[1], "stopped for "+figures[1])
	assert.Contains(t, s.ShortState().News.Main.Text, "stopped for up to "+figures[2])
}

func TestTheWorkloadThatASandboxOpensWithIsNotUndone(t *testing.T) {
	s := sandboxAfter(t, "sandbox-etcd", "2s workload x steady within=5s")
	assert.False(t, s.ShortState().Undoable)
	assert.ErrorContains(t, s.try(script{Type: "undo"}), "nothing to undo")
	mustDo(t, s, script{Type: "act", Text: "crash B"})
	assert.True(t, s.ShortState().Undoable)
	mustDo(t, s, script{Type: "undo"})
	assert.False(t, s.ShortState().Undoable)
	assert.Len(t, s.Session().Data().Journal, 1)
}
