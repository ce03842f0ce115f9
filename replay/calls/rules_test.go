package calls_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// broken gives, for each rule, the finding expected from the rule's sample file and the lines of its proof.
var broken = map[string]struct {
	text  string
	lines []int
}{
	check.DoubleVote:     {"s1 voted twice in term 1, for s0 and for s2", []int{2, 3, 5}},
	check.ElectionSafety: {"s0 and s2 both acted as the leader of term 1", []int{4, 5}},
	check.VoteForOlderLog: {"s1 had entry 2 of term 1, and voted for s2, whose last was entry 1 of term 1",
		[]int{3, 5, 5}},
	check.CommitWithoutMajority: {"s0 committed entry 1 of term 1 when it could count only 2 of 5 servers, " +
		"itself included", []int{4, 4, 6}},
	check.CommitOfEarlierTerm: {"s0 committed entry 1 of term 1 in term 2, " +
		"before an entry of term 2 was on a majority", []int{5, 5, 6}},
	check.LogMatching:        {"s0 sent entry 1 of term 1 with another command than before", []int{3, 4}},
	check.LeaderCompleteness: {"s2 led term 2 without entry 1 of term 1, which s0 had committed", []int{4, 5, 6}},
}

func TestEachRuleHasAFileThatBreaksIt(t *testing.T) {
	for kind, want := range broken {
		t.Run(kind, func(t *testing.T) {
			r := judge(t, []byte(sample(t, kind)))
			require.Equal(t, []string{kind}, kinds(r))
			f, lesson := r.Findings[0], r.Trace.Header.Lesson
			assert.Equal(t, want.text, f.Text)
			require.Len(t, lesson.Stops, len(want.lines))
			for i, step := range f.Steps() {
				assert.Equal(t, want.lines[i], step.Line)
				assert.EqualValues(t, step.Line, r.EventLines[step.Event])
				assert.Equal(t, step.Event, lesson.Stops[i].Event)
				assert.Contains(t, lesson.Stops[i].Note, f.Rule)
				_, err := scenes.Find(lesson.Stops[i].Scene)
				assert.NoError(t, err)
			}
			assert.Equal(t, want.text+".", lesson.Stops[len(lesson.Stops)-1].Caption)
		})
	}
}

func TestAHealthyFileHasItsElectionsForStopsAndMarksWhatIsInferred(t *testing.T) {
	r := judge(t, []byte(sample(t, "healthy")))
	assert.Empty(t, r.Findings)
	assert.Empty(t, r.Stalls)
	assert.Empty(t, r.Warnings())
	var captions []string
	for _, stop := range r.Trace.Header.Lesson.Stops {
		captions = append(captions, stop.Caption)
	}
	assert.Equal(t, []string{"s0 leads term 1.", "s1 leads term 3.", "No broken rule was found in 8 calls."}, captions)
	for _, e := range r.Trace.Events {
		assert.Equal(t, e.Kind.IsSend() || e.Kind == trace.Receive, e.Prov == trace.Logged, e.Kind)
	}
}

// Each case is written twice: as a correct Raft may behave, and with the one difference that makes it wrong.
func TestWhatOnlyLooksWrongIsNotAccused(t *testing.T) {
	for name, c := range map[string]struct {
		kind  string
		write func(s *script, wrong bool)
	}{
		"a vote that is given again": {check.DoubleVote, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)
			s.vote(pick(wrong, 2, 0), 1, 1, 0, 0, true)
		}},
		"pre-votes by their type": {check.DoubleVote, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)["type"] = pick(wrong, "RequestVote", "RequestPreVote")
			s.vote(2, 1, 1, 0, 0, true)
		}},
		"pre-votes by a field": {check.DoubleVote, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)["args"].(object)["is_pre_vote"] = !wrong
			s.vote(2, 1, 1, 0, 0, true)
		}},
		"pre-votes by a field of an unknown name": {check.DoubleVote, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)["args"].(object)["Trial"] = !wrong
			s.vote(2, 1, 1, 0, 0, true)
		}},
		"the vote of a crashed instance": {check.DoubleVote, func(s *script, wrong bool) {
			first := unreturned(s.vote(0, 1, 1, 0, 0, true))
			s.event("crash", 1)
			first["handled_us"] = s.now + pick(wrong, -1, 1)
			s.event("start", 1)
			s.vote(2, 1, 1, 0, 0, true)
		}},
		"a candidacy that was not on disk yet": {check.DoubleVote, func(s *script, wrong bool) {
			s.vote(1, 0, 1, 0, 0, false)
			if !wrong {
				s.event("crash", 1)
				s.event("start", 1)
			}
			s.vote(2, 1, 1, 0, 0, true)
		}},
		"a request of an old term that leaves late": {check.ElectionSafety, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0)
			s.send(2, 1, 2, 0, 0, 0)
			refused(s.send(0, 1, pick(wrong, 2, 1), 0, 0, 0))
		}},
		"a voter whose entry a later leader may have removed": {check.VoteForOlderLog, func(s *script, wrong bool) {
			s.nodes = 5
			s.send(0, 1, 1, 0, 0, 0, 1, 1)
			lost(s.send(2, pick(wrong, 4, 1), 2, 0, 0, 0, 2))
			s.vote(3, 1, 3, 1, 1, true)
		}},
		"an entry that came after the vote": {check.VoteForOlderLog, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0, 1)
			s.vote(2, 1, 2, pick(wrong, 0, 1), pick(wrong, 0, 1), true)["handled_us"] = s.now + 20
			s.send(2, 1, 2, 1, 1, 0, 2)
		}},
		"a follower that accepts less than it was sent": {check.VoteForOlderLog, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0, 1, 1)["reply"].(object)["MatchIndex"] = pick(wrong, 2, 1)
			s.vote(2, 1, 2, 1, 1, true)
		}},
		"an acknowledgement whose reply was lost": {check.CommitWithoutMajority, func(s *script, wrong bool) {
			pick(wrong, lost, unreturned)(s.send(0, 1, 1, 0, 0, 0, 1))
			refused(s.send(0, 2, 1, 1, 1, 1))
		}},
		"a file that begins in the middle": {check.CommitWithoutMajority, func(s *script, wrong bool) {
			if wrong {
				s.vote(0, 1, 4, 6, 3, true)
			}
			refused(s.send(0, 2, 4, 7, 4, 7))
		}},
		"a commit that an earlier term made and never told": {check.CommitOfEarlierTerm, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)
			pick(wrong, lost, unreturned)(s.send(0, 1, 1, 0, 0, 0, 1))
			s.vote(0, 1, 2, 1, 1, true)
			s.send(0, 1, 2, 0, 0, 0, 1)
			s.send(0, 1, 2, 1, 1, 1)
		}},
		"an old entry that is committed with a new one": {check.CommitOfEarlierTerm, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)
			lost(s.send(0, 1, 1, 0, 0, 0, 1))
			s.vote(0, 1, 2, 1, 1, true)
			s.send(0, 1, 2, 0, 0, 0, pick(wrong, []int{1}, []int{1, 2})...)
			s.send(0, 1, 2, 1, 1, 1)
		}},
		"an entry that came in a snapshot": {check.LogMatching, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0, 1, 1)
			s.call(0, 2, "InstallSnapshot", object{"Term": 1, "LastIncludedIndex": pick(wrong, 1, 2),
				"LastIncludedTerm": 1, "Data": "AAAA"}, object{"Term": 1})
			s.send(0, 2, 1, 2, 1, 2, 1)
		}},
		"an entry whose call was never answered": {check.LogMatching, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0, 1)
			s.lines = append(s.lines,
				object{"event": pick(wrong, "cut", "heal"), "from": "s0", "to": "s2", "at_us": s.now + 50})
			lost(s.send(0, 2, 1, 0, 0, 0, 1))
			s.send(1, 2, 2, 1, 1, 0, 2)
		}},
		"a request of an old term that is repeated": {check.TermRegression, func(s *script, wrong bool) {
			s.vote(1, 0, 2, 0, 0, false)
			s.vote(2, 1, 5, 0, 0, true)
			if wrong {
				s.event("crash", 1)
				s.event("start", 1)
			}
			s.vote(1, 0, 2, 0, 0, false)
		}},
		"a term that only a candidate had": {check.TermRegression, func(s *script, wrong bool) {
			s.vote(0, 1, 3, 0, 0, true)
			if wrong {
				s.send(0, 1, 3, 0, 0, 0)
			}
			s.event("crash", 0)
			s.event("start", 0)
			s.vote(0, 2, 2, 0, 0, false)
		}},
		"a reply with the term from before the call": {check.TermRegression, func(s *script, wrong bool) {
			s.send(0, 1, 3, 0, 0, 0)
			s.send(2, 1, pick(wrong, 2, 4), 0, 0, 0)["reply"].(object)["Term"] = 2
		}},
		"an entry that a later leader may have removed before the crash": {check.EntryLostInCrash,
			func(s *script, wrong bool) {
				s.send(0, 1, 1, 0, 0, 0, 1, 1)
				lost(s.send(2, pick(wrong, 0, 1), 2, 0, 0, 0, 2))
				s.event("crash", 1)
				s.event("start", 1)
				s.vote(1, 0, 3, 0, 0, false)
			}},
		"an entry that its leader had not written yet": {check.EntryLostInCrash, func(s *script, wrong bool) {
			s.send(pick(wrong, 0, 1), pick(wrong, 1, 0), 1, 0, 0, 0, 1)
			s.event("crash", 1)
			s.event("start", 1)
			s.vote(1, 2, 2, 0, 0, false)
		}},
		"an old entry that every server has": {check.CommitOfEarlierTerm, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)
			lost(s.send(0, 1, 1, 0, 0, 0, 1))
			s.vote(0, 1, 2, 1, 1, true)
			s.send(0, 1, 2, 0, 0, 0, 1)
			s.send(0, pick(wrong, 1, 2), 2, 0, 0, 0, 1)
			s.send(0, 1, 2, 1, 1, 1)
		}},
		"a commit after a handover": {check.CommitWithoutMajority, func(s *script, wrong bool) {
			s.vote(0, 1, 1, 0, 0, true)
			s.call(0, 1, "TimeoutNow", object{"Term": 1}, object{"Term": 1})
			lost(s.send(0, 2, 1, 0, 0, pick(wrong, 1, 0), 1))
		}},
		"a command whose keys are in another order": {check.LogMatching, func(s *script, wrong bool) {
			for to, command := range []string{`{"k":"a","v":1}`, pick(wrong, `{"v":2,"k":"a"}`, `{"v":1.0,"k":"\u0061"}`)} {
				s.send(0, to+1, 1, 0, 0, 0, 1)["args"].(object)["Entries"] = []object{{"Term": 1, "Command": raw(command)}}
			}
		}},
		"one entry after two others": {check.LogMatching, func(s *script, wrong bool) {
			refused(s.send(0, 1, 3, 1, 1, 0, 3))
			refused(s.send(2, 1, 4, 1, pick(wrong, 2, 1), 0, 3))
		}},
		"a leader that replaces an entry": {check.LogMatching, func(s *script, wrong bool) {
			s.send(0, 1, 2, 0, 0, 0, 1)
			s.send(0, 1, pick(wrong, 2, 3), 0, 0, 0, 2)
		}},
		"an entry that is lost before it is committed": {check.LeaderCompleteness, func(s *script, wrong bool) {
			s.send(0, 1, 1, 0, 0, 0, 1)
			s.send(2, 1, 2, 0, 0, 0, 2)
			refused(s.send(0, 2, 1, 1, 1, pick(wrong, 1, 0)))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var correct, wrong script
			c.write(&correct, false)
			c.write(&wrong, true)
			assert.Empty(t, judge(t, correct.text()).Findings)
			assert.Contains(t, kinds(judge(t, wrong.text())), c.kind)
		})
	}
}

type raw string

func (r raw) MarshalJSON() ([]byte, error) { return []byte(r), nil }

func pick[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}
