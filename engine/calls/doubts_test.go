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
