package calls_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

func (s *script) link(kind string, from, to int) {
	s.now += 100_000
	s.lines = append(s.lines, object{"event": kind, "from": node(from), "to": node(to), "at_us": s.now})
}

func TestACallOverACutMayArriveAfterTheHealUnlessReceiversRecord(t *testing.T) {
	for _, atReceivers := range []bool{false, true} {
		var s script
		if first := s.send(0, 1, 1, 0, 0, 0, 1); atReceivers {
			unreturned(first)
		}
		s.link("cut", 0, 2)
		lost(s.send(0, 2, 1, 0, 0, 0, 1))
		s.link("heal", 0, 2)
		s.send(0, 2, 1, 1, 1, 0, 1)
		assert.Equal(t, pick(atReceivers, []string{check.LogMatching}, nil), kinds(judge(t, s.text())))
	}
}

func TestACallThatReturnedMayHaveBeenAcknowledged(t *testing.T) {
	var s script
	first := s.send(0, 1, 1, 0, 0, 0, 1)
	delete(first, "handled_us")
	delete(first, "reply")
	s.send(0, 1, 1, 1, 1, 1)
	assert.Empty(t, judge(t, s.text()).Findings)
}

func TestACallOfAnUnknownTypeMayHaveBroughtEntries(t *testing.T) {
	var s script
	s.send(0, 1, 1, 0, 0, 0, 1, 1)
	s.call(0, 2, "Restore", object{"Term": 1, "LastIncludedIndex": 2, "LastIncludedTerm": 1, "Data": "AAAA"},
		object{"Term": 1})
	s.send(0, 2, 1, 2, 1, 2, 1)
	r := judge(t, s.text())
	assert.Empty(t, r.Findings)
	assert.Equal(t, []string{
		"not checked: vote-for-older-log, commit-without-majority, commit-of-earlier-term, " +
			"since Restore may carry entries (if so, say --field InstallSnapshot=Restore)",
		"log-matching does not check what followers accept, since Restore may carry entries",
	}, r.Warnings())
}

func TestACallMayTakeEffectUntilItReturns(t *testing.T) {
	for kind, write := range map[string]func(s *script) (slow object){
		check.LogMatching: func(s *script) object {
			s.send(0, 1, 1, 0, 0, 0, 1)
			slow := s.send(0, 2, 1, 1, 1, 0, 1)
			s.send(0, 2, 1, 0, 0, 0, 1, 1)
			return slow
		},
		check.VoteForOlderLog: func(s *script) object {
			s.nodes = 5
			s.send(0, 1, 1, 0, 0, 0, 1, 1)
			slow := s.vote(3, 1, 3, 1, 1, true)
			lost(s.send(2, 1, 2, 0, 0, 0, 2))
			return slow
		},
	} {
		var s script
		slow := write(&s)
		assert.Equal(t, []string{kind}, kinds(judge(t, s.text())))
		slow["returned_us"] = s.now + 50
		assert.Empty(t, judge(t, s.text()).Findings, kind)
		unreturned(slow)
		assert.Empty(t, judge(t, s.text()).Findings, kind)
	}
}

func TestAFollowerThatLostAnEntryIsNotBlamedForItsVote(t *testing.T) {
	for _, refuses := range []bool{false, true} {
		var s script
		s.send(0, 1, 1, 0, 0, 0, 1, 1)
		s.send(0, 1, 1, 0, 0, 0, 1)
		if refuses {
			refused(s.send(0, 1, 1, 2, 1, 0))
		}
		s.vote(2, 1, 2, 1, 1, true)
		r := judge(t, s.text())
		require.Len(t, r.Findings, 1)
		assert.Equal(t,
			pick(refuses, "s1 acknowledged entry 2 of term 1, and later in term 1 refused a call that follows it",
				"s1 had entry 2 of term 1, and voted for s2, whose last was entry 1 of term 1: it had lost the entry, "+
					"or compared the logs wrongly"), r.Findings[0].Text)
		assert.Equal(t, refuses,
			slices.ContainsFunc(r.Trace.Events, func(e trace.Event) bool { return e.Kind == trace.Truncate }))
	}
}

func TestARefusalWithAnotherReasonShowsNoLoss(t *testing.T) {
	for reason, change := range map[string]func(s *script, ack, between, refusal object){
		"":               func(_ *script, _, _, _ object) {},
		"a later term":   func(_ *script, _, _, refusal object) { refusal["reply"].(object)["Term"] = 2 },
		"it came first":  func(s *script, ack, _, _ object) { ack["returned_us"] = s.now + 50 },
		"it may compact": func(_ *script, _, between, _ object) { between["args"].(object)["LeaderCommit"] = 2 },
		"it is outdated": func(s *script, _, _, refusal object) {
			s.send(0, 1, 1, 2, 1, 0, 1)
			refusal["returned_us"] = s.now + 50
		},
	} {
		var s script
		ack, between, refusal := s.send(0, 1, 1, 0, 0, 0, 1, 1), s.send(0, 1, 1, 2, 1, 0), s.send(0, 1, 1, 2, 1, 0)
		refused(refusal)
		change(&s, ack, between, refusal)
		assert.Equal(t, pick(reason == "", []string{check.LogMatching}, nil), kinds(judge(t, s.text())), reason)
	}
}

func TestALeaderKnowsOfAnotherLeadersCommitOnlyIfItIsTold(t *testing.T) {
	for how, tell := range map[string]func(s *script, vote object){
		"":               func(*script, object) {},
		"by a heartbeat": func(s *script, _ object) { lost(s.send(0, 1, 1, 1, 1, 1)) },
		"by a snapshot": func(s *script, _ object) {
			lost(s.call(0, 1, "InstallSnapshot", object{"Term": 1, "LastIncludedIndex": 1, "LastIncludedTerm": 1}, nil))
		},
		"with a vote": func(_ *script, vote object) { vote["reply"].(object)["CommitIndex"] = 1 },
	} {
		var s script
		s.send(0, 1, 1, 0, 0, 0, 1)
		tell(&s, s.vote(1, 0, 2, 1, 1, true))
		s.send(1, 0, 2, 1, 1, 0)
		s.send(1, 0, 2, 1, 1, 1)
		assert.Equal(t, pick(how == "", []string{check.CommitOfEarlierTerm}, nil), kinds(judge(t, s.text())), how)
	}
}

func TestAFileWithoutRepliesNamesTheChecksThatAreOff(t *testing.T) {
	var s script
	delete(s.vote(0, 1, 1, 0, 0, true), "reply")
	delete(s.send(0, 1, 1, 0, 0, 0, 1), "reply")
	delete(s.send(0, 1, 1, 1, 1, 1), "reply")
	r := judge(t, s.text())
	assert.Equal(t, "No broken rule was found in 3 calls, but some rules could not be checked.", r.Verdict())
	assert.Equal(t, []string{
		"not checked: commit-without-majority, commit-of-earlier-term, since no call of AppendEntries has a reply",
		"not checked: double-vote, vote-for-older-log, since no call of RequestVote has a reply",
		"log-matching does not check what followers accept, since no call of AppendEntries has a reply",
	}, r.Warnings())

	for _, call := range s.lines {
		lost(call)
	}
	assert.Empty(t, judge(t, s.text()).Findings)
}

func TestALeadersCallsComeAfterTheVoteThatElectedIt(t *testing.T) {
	for _, needed := range []bool{false, true} {
		var s script
		s.send(0, 1, 1, 0, 0, 0, 1, 1)
		s.vote(2, 0, 2, 1, 1, !needed)
		vote := s.vote(2, 1, 2, 1, 1, true)
		s.send(2, 1, 2, 1, 1, 0)["sent_us"] = vote["returned_us"]
		s.event("crash", 0) // After s0 crashes, its own vote proves nothing.
		s.lines[len(s.lines)-1]["at_us"] = 150_000
		assert.Equal(t, pick(needed, []string{check.VoteForOlderLog}, nil), kinds(judge(t, s.text())))
	}
}
