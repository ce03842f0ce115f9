package calls_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/check"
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
	s.call(0, 2, "Restore", object{"Term": 1, "LastIncludedIndex": 2, "LastIncludedTerm": 1, "Data": "AAAA"}, object{"Term": 1})
	s.send(0, 2, 1, 2, 1, 2, 1)
	r := judge(t, s.text())
	assert.Empty(t, r.Findings)
	assert.Equal(t, []string{
		"not checked: vote-for-older-log, commit-without-majority, commit-of-earlier-term, since Restore may carry entries (if so, say --field InstallSnapshot=Restore)",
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
