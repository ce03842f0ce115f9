package calls_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/calls"
)

func (s *script) bothWays(kind string, a, b int) {
	for _, ends := range [][2]int{{a, b}, {b, a}} {
		s.lines = append(s.lines, object{"event": kind, "from": node(ends[0]), "to": node(ends[1]), "at_us": s.now + 50})
	}
}

func (s *script) isolate(n int) {
	s.bothWays("cut", n, (n+1)%3)
	s.bothWays("cut", n, (n+2)%3)
}

// rounds has s0, the leader of term 1, make the same call to both followers, ten times a second.
func (s *script) rounds(count, prevIndex, commit int, terms ...int) {
	for range count {
		s.send(0, 1, 1, prevIndex, min(prevIndex, 1), commit, terms...)
		s.now -= 100_000 - 100
		s.send(0, 2, 1, prevIndex, min(prevIndex, 1), commit, terms...)
	}
}

// agreed begins a script with one entry that all servers have committed. The entry's command is 100.
func (s *script) agreed() {
	s.vote(0, 1, 1, 0, 0, true)
	s.rounds(1, 0, 0, 1)
	s.rounds(6, 1, 1)
}

func (s *script) fail(message string, after int) {
	s.test = object{"version": 1, "name": "TestAgree", "result": "failed", "message": message, "ended_us": s.now + after}
}

func late(call object) { call["returned_us"] = call["sent_us"].(int) + 2_000_000 }

// Each case is written twice: once as a stall, and once with a single difference that either removes the stall or lets
// the network explain it.
var stalls = map[string]struct {
	kind  calls.StallKind
	write func(s *script, stalls bool)
}{
	"6 elections in a row, from term 1 to term 6, gave no leader although a majority answered": {calls.FailedElections,
		func(s *script, stalls bool) {
			for term := 1; term <= 6; term++ {
				if c := s.vote(term%2, 2, term, 0, 0, false); !stalls {
					c["returned_us"] = s.now + 250_000 // The candidate is in its next term by then.
				}
			}
		}},
	"a majority was connected for 5 s without a leader, and none of them asked for votes": {calls.FailedElections,
		func(s *script, stalls bool) {
			s.event("start", 0)
			if !stalls {
				s.isolate(0)
				s.isolate(1)
			}
			s.fail("expected one leader, got none", 5_000_000)
		}},
	"5 times in 0.4 s a candidate got the votes of a majority, and sent nothing as the leader": {calls.FailedElections,
		func(s *script, stalls bool) {
			for term := 1; term <= 5; term++ {
				s.vote(0, 1, term, 0, 0, true)
			}
			if !stalls {
				s.send(0, 1, 5, 0, 0, 0)
			}
		}},
	"s1 refused 5 candidates in 0.4 s, whose logs were behind its own, and never asked for votes itself: only s1 can win": {
		calls.FailedElections, func(s *script, stalls bool) {
			s.send(0, 1, 1, 0, 0, 0, 1)
			s.isolate(0)
			for term := 2; term <= 6; term++ {
				s.vote(2, 1, term, 0, 0, false)
			}
			if !stalls {
				s.vote(1, 2, 7, 1, 1, true)
				s.send(1, 2, 7, 0, 0, 0, 1)
			}
		}},
	"s1 answered none of the last 12 requests, in 1.1 s, although no crash or cut is recorded for them": {calls.SilentServer,
		func(s *script, stalls bool) {
			s.send(0, 1, 1, 0, 0, 0)
			if !stalls {
				s.bothWays("cut", 0, 1)
			}
			for range 12 {
				lost(s.send(0, 1, 1, 0, 0, 0))
			}
		}},
	"s0, the leader of term 1, was silent for 2 s after its call to s2, which had no answer": {calls.SilentServer,
		func(s *script, stalls bool) {
			s.agreed()
			s.isolate(pick(stalls, 2, 0))
			lost(s.send(0, 2, 1, 1, 1, 1, 1))
			s.fail("one(101) failed to reach agreement", 2_000_000)
		}},
	"s0, the leader of term 1, sent nothing for 1.4 s to the servers that it could reach": {calls.SilentServer,
		func(s *script, stalls bool) {
			s.agreed()
			s.rounds(1, 1, 1, 1)
			s.now += pick(stalls, 1_300_000, 200_000)
			s.vote(1, 0, 2, 2, 1, true)
			s.send(1, 0, 2, 2, 1, 1)
			s.send(1, 2, 2, 2, 1, 1)
			s.fail("one(101) failed to reach agreement", 0)
		}},
	"s1 asked for votes 0.1 s after it had accepted a heartbeat of the leader s0": {calls.TimerNotReset,
		func(s *script, stalls bool) {
			s.agreed()
			s.now += pick(stalls, -90, 300_000)
			s.vote(1, 2, 2, 1, 1, true)
		}},
	"no call carries the command, " +
		"although followers accepted 40 calls of the leader s0 in the last 1.9 s": {calls.EntryNotSent,
		func(s *script, stalls bool) {
			s.agreed()
			s.rounds(20, 1, 1)
			s.fail(pick(stalls, "one(777)", "one(100)")+" failed to reach agreement", 50_000)
		}},
	"the leader s0 made 20 calls to s2 in 1.9 s, and none carried entry 2": {calls.EntryNotSent,
		func(s *script, stalls bool) {
			s.agreed()
			s.send(0, 1, 1, 1, 1, 1, 1)
			for range 20 {
				s.send(0, 2, 1, pick(stalls, 1, 2), 1, 2)
				s.now -= 100_000
				s.send(0, 1, 1, 2, 1, 2)
			}
			if !stalls {
				lost(s.send(0, 2, 1, 1, 1, 1, 1))["sent_us"] = 850_000
			}
		}},
	"s0 sent s1 its log from entry 1 on 12 more times in 1.1 s, after s1 had acknowledged that entry": {calls.LogResent,
		func(s *script, stalls bool) {
			for i := range 13 {
				if c := s.send(0, 1, 1, 0, 0, min(i, 1), 1); !stalls {
					late(c)
				}
			}
		}},
	"s2 answered the same snapshot, up to entry 1, 12 times in 1.1 s, and accepted no entry meanwhile": {calls.SnapshotLoop,
		func(s *script, stalls bool) {
			s.send(0, 1, 1, 0, 0, 0, 1)
			for range 12 {
				args := object{"Term": 1, "LastIncludedIndex": 1, "LastIncludedTerm": 1}
				if c := s.call(0, 2, "InstallSnapshot", args, object{"Term": 1}); !stalls {
					unreturned(c)
				}
			}
		}},
	"s1 refused what follows entry 50, and was sent the same again: 12 times in 1.1 s": {calls.RefusalLoop,
		func(s *script, stalls bool) {
			for range 12 {
				c := s.send(0, 1, 2, 50, 1, 0)
				refused(c)
				if !stalls {
					late(c)
				}
			}
		}},
	"s2 refused 6 calls in 5 s and accepted none, although it was connected": {calls.RefusalLoop,
		func(s *script, stalls bool) {
			for i := range 6 {
				c := s.send(0, 2, 2, 50-3*i, 1, 0)
				refused(c)
				if !stalls {
					late(c)
				}
				for range 9 {
					s.send(0, 1, 2, 50, 1, 0)
				}
			}
		}},
	"5 times in 4 s a candidate asked a server that it could not reach, " +
		"and the others late or never": {calls.FailedElections,
		func(s *script, stalls bool) {
			s.isolate(0)
			for term := 1; term <= 5; term++ {
				lost(s.vote(1, 0, term, 0, 0, false))
				if !stalls {
					s.now -= 100_000
					unreturned(s.vote(1, 2, term, 0, 0, true))
				}
				s.now += 900_000
			}
			s.fail("expected one leader, got none", 0)
		}},
	"s0 went back through the log of s1 one entry at a time, with 12 refusals in 1.1 s": {calls.SlowCatchUp,
		func(s *script, stalls bool) {
			for i := range 12 {
				refused(s.send(0, 1, 2, 50-i*pick(stalls, 1, 3), 1, 0))
			}
		}},
	"s0 caught s1 up one entry at a time, with 12 calls in 1.1 s": {calls.SlowCatchUp,
		func(s *script, stalls bool) {
			s.send(0, 2, 1, 0, 0, 0, make([]int, pick(stalls, 20, 1))...)
			for i := range 12 {
				s.send(0, 1, 1, i, min(i, 1), 0, 1)
			}
		}},
	"a majority had entry 2 of term 1, but 20 more calls of its leader s0 in 1.9 s did not commit it": {calls.NeverCommits,
		func(s *script, stalls bool) {
			s.agreed()
			s.isolate(2)
			s.send(0, 1, 1, 1, 1, 1, 1)
			for range 20 {
				if c := s.send(0, 1, 1, 2, 1, 1); !stalls {
					late(c)
				}
			}
		}},
	"s0 had committed entry 2, but 20 calls to s2 in 1.9 s did not say so": {calls.CommitNotTold,
		func(s *script, stalls bool) {
			s.agreed()
			s.rounds(1, 1, 1, 1)
			for range 20 {
				s.send(0, 1, 1, 2, 1, 2)
				s.now -= 100_000 - 100
				s.send(0, 2, 1, 2, 1, pick(stalls, 1, 2))
			}
		}},
}

func TestEachStepThatIsMissingIsNamedUnlessTheNetworkExplainsIt(t *testing.T) {
	for want, c := range stalls {
		t.Run(want, func(t *testing.T) {
			var sound, stalling script
			c.write(&sound, false)
			c.write(&stalling, true)
			assert.Empty(t, judge(t, sound.text()).Stalls)

			r := judge(t, stalling.text())
			assert.Empty(t, r.Findings)
			require.Len(t, r.Stalls, 1)
			assert.Equal(t, []any{c.kind, want}, []any{r.Stalls[0].Stall, r.Stalls[0].Text})
			stops := r.Trace.Header.Lesson.Stops
			assert.Equal(t, r.Stalls[0].Sentence(), stops[len(stops)-1].Caption)
			assert.Contains(t, stops[len(stops)-1].Note, r.Stalls[0].Advice)
			requireItCanBeSaved(t, r.Trace)

			stalling.test = object{"version": 1, "result": "passed"}
			assert.Equal(t, c.kind == calls.TimerNotReset, len(judge(t, stalling.text()).Stalls) > 0,
				"in a test that passed")
		})
	}
}

func requireItCanBeSaved(t *testing.T, played *trace.Trace) {
	t.Helper()
	var saved bytes.Buffer
	require.NoError(t, trace.Write(&saved, played))
	_, err := trace.Read(&saved)
	require.NoError(t, err)
}

func TestALessonOpensOnTheTestersMessage(t *testing.T) {
	for message, want := range map[string]string{
		"one(100) failed to reach agreement": "the command 100 is entry 1 of term 1, and s0, " +
			"s1 and s2 have it.*mistake is likely in applying",
		"one(7) failed to reach agreement":           "no agreement is not known",
		"apply error: server 2 apply out of order 5": "Replication looks sound.*from one goroutine",
		"cmd 101 missing in [104 1 100]":             "the index that Start returns",
		"too many RPCs (70) for 1 second of idleness": "a heartbeat every 0.1 s, which is 10 a second. " +
			"Of 19 calls in 0.901 s, 1 asked for votes",
		"something <b>new</b>": `know that it is committed.$`,
	} {
		var s script
		s.agreed()
		s.rounds(2, 1, 1)
		s.fail(message, 1000)
		r := judge(t, s.text())
		require.Len(t, r.Trace.Header.Lesson.Stops, 1)
		stop := r.Trace.Header.Lesson.Stops[0]
		assert.Equal(t, "TestAgree failed: “"+message+"”", stop.Caption)
		assert.Regexp(t, want, stop.Note)
		requireItCanBeSaved(t, r.Trace)
	}
}

func TestReplicationIsNotCalledSoundAgainstTheEvidence(t *testing.T) {
	for want, write := range map[string]func(s *script){
		"answers a request of term 1 with success, although its own term is 2": func(s *script) {
			s.send(0, 1, 1, 1, 1, 1)["reply"].(object)["Term"] = 2
		},
		"No command was recognised": func(s *script) {
			for _, line := range s.lines[1:3] {
				line["args"].(object)["Entries"] = []object{{"Term": 1}}
			}
		},
		"could not be followed": func(s *script) {
			for _, line := range s.lines[1:] {
				delete(line["reply"].(object), "Success")
			}
		},
	} {
		var s script
		s.agreed()
		write(&s)
		s.fail("apply error: commit index=1", 0)
		assert.Contains(t, judge(t, s.text()).Conclusion, want)
	}
}

func TestAFileThatIsCutOffHasNoSilenceAtItsEnd(t *testing.T) {
	var s script
	stalls["s0, the leader of term 1, was silent for 2 s after its call to s2, which had no answer"].write(&s, true)
	assert.Empty(t, judge(t, append(s.text(), `{"id":99,"fr`...)).Stalls)
}

func TestAWarningThatTheTermChangedIsExplained(t *testing.T) {
	s := script{test: object{"version": 1, "result": "passed",
		"warnings": []string{"term changed even though there were no failures"}}}
	s.agreed()
	s.now += 400_000
	s.vote(1, 2, 2, 1, 1, true)
	assert.Contains(t, judge(t, s.text()).Remarks[0], "0.5 s after it last heard from the leader s0")
}

func TestAStallIsNotHiddenByALaterFinding(t *testing.T) {
	var s script
	loop := stalls["s2 answered the same snapshot, up to entry 1, 12 times in 1.1 s, and accepted no entry meanwhile"]
	loop.write(&s, true)
	s.vote(0, 1, 2, 1, 1, true)
	s.vote(2, 1, 2, 1, 1, true)
	s.fail("one("+strings.Repeat("x", 5000)+") failed to reach agreement", 0)
	r := judge(t, s.text())
	require.Len(t, r.Findings, 1)
	require.Len(t, r.Stalls, 1)
	stops := r.Trace.Header.Lesson.Stops
	assert.Less(t, len(stops[0].Caption), 200)
	assert.Contains(t, stops[1].Caption, "the same snapshot")
	assert.Contains(t, stops[3].Caption, "voted twice")
	requireItCanBeSaved(t, r.Trace)
}

func TestATestThatCannotBeReadIsAnError(t *testing.T) {
	for want, test := range map[string]object{
		"expected version 1, found 2": {"version": 2, "result": "failed"},
		"expected the result passed":  {"version": 1, "result": "green"},
		"expected an object such as":  {"version": 1, "result": 3},
		"expected microseconds":       {"version": 1, "result": "failed", "ended_us": int64(1) << 62},
	} {
		_, err := calls.Read((&script{test: test}).text(), nil)
		assert.ErrorContains(t, err, want)
	}
}
