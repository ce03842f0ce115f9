package narration

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
)

// untoldReturns returns the recoveries after which a node stepped down or got entries that it had missed, although no line
// said so. It leaves out those that the user's next move follows too soon for that, and a member that still reaches no
// majority, because it only reads what was in its inbox.
func untoldReturns(s sandbox, lines func(at trace.Time) string) (untold []string, checked int) {
	const effectTime, tellingTime = second, 12 * second
	j := newJudge(s)
	for i, a := range s.run.Journal {
		end := s.trace.End()
		if i+1 < len(s.run.Journal) {
			end = s.run.Journal[i+1].At
		}
		if !slices.Contains([]string{"resume", "restart", "heal"}, a.Command.Verb) || end < a.At+tellingTime {
			continue
		}
		j.moveTo(a.At + effectTime)
		told := ""
		for at := a.At; at < a.At+tellingTime; at += second / 4 {
			told += lines(at) + "\n"
		}
		for _, e := range s.trace.Events[a.After:] {
			if e.At > a.At+effectTime {
				break
			}
			isMissed := func(old trace.Event) bool {
				isSameEntry := old.Group == e.Group && old.Index == e.Index && old.Term == e.Term
				return old.Kind == trace.Append && isSameEntry && old.At < a.At-effectTime
			}
			words := "steps down|stops leading|is elected|now leads?|a majority again"
			switch {
			case e.Kind == trace.StepDown:
			case e.Kind == trace.Append && slices.ContainsFunc(s.trace.Events[:a.Before], isMissed):
				words += "|catches up|has caught up|cop(y|ies)"
			default:
				continue
			}
			if !j.hasQuorum(s.trace.Node(e.Node).ID, e.Group) {
				continue
			}
			if checked++; !regexp.MustCompile(words).MatchString(told) {
				name := s.trace.Node(e.Node).Name
				untold = appendNew(untold, fmt.Sprintf("%s at %s: %s of %s", a.Command, trace.Duration(a.At), e.Kind, name))
			}
		}
	}
	return untold, checked
}

func (s sandbox) linesAt(at trace.Time) string {
	return told{news: s.NewsAt(s.trace.At(at), nil)}.text()
}

func TestEveryReturnThatChangesARoleOrALogIsTold(t *testing.T) {
	testsize.NeedsFull(t)
	total := 0
	for _, p := range playgrounds {
		for seed := range testsize.Seeds[uint64](6) {
			s, script := p.improvise(t, seed)
			untold, checked := untoldReturns(s, s.linesAt)
			assert.Empty(t, untold, "%s, seed %d: %q", p.scene, seed, script)
			total += checked
		}
	}
	assert.Positive(t, total)
}

func TestTheCheckOfReturnsCatchesASilentOne(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.play("3s", "workload x", "split C", "8s", "heal", "15s")
	untold, _ := untoldReturns(s, s.linesAt)
	assert.Empty(t, untold)
	untold, _ = untoldReturns(s, func(trace.Time) string { return "Every link works again." })
	assert.NotEmpty(t, untold)
}

func TestALastingStateHasItsReason(t *testing.T) {
	for _, c := range []struct {
		scene  string
		script []string
		reason string
	}{
		{"sandbox-etcd", []string{"3s", "partition A C", "17s"}, "the others still hear from A"},
		{"sandbox-etcd", []string{"3s", "workload x steady within=5s", "pause C", "40s"}, "1 in 3 requests hangs at C"},
		{"kudu-live", []string{"500ms", "split M1", "7806927us", "create-table t replicas=3 by=client", "3s"}, "It waits at M1"},
		{"kudu-live", []string{"crash M2 M3", "1s", "create-table t replicas=3 by=client", "35s", "restart M2 M3", "5s"}, "taken effect"},
		{"kudu-live", []string{"crash ts-1", "310s", "restart ts-1", "10s", "crash ts-2", "8s",
			"create-table t replicas=3 by=client", "1s"},
			"on ts-2, because it presumes a server dead only after 60 s"},
	} {
		s := openSandbox(t, c.scene)
		s.play(c.script...)
		assert.Contains(t, s.linesAt(s.trace.End()), c.reason)
	}
}

func TestAClientThatReachesNoMemberInItsTurnsHasAnOutage(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.play("3s", "workload x steady within=5s", "cut client A", "10s", "cut client B", "cut client C", "10s")
	assert.Regexp(t, `Writes are failing.* Reads are failing`, s.linesAt(s.trace.End()))
}

func TestACatchingUpThatIsToldLateIsInThePastAndHasNoArrow(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.play("lead A", "3s", "workload x steady within=5s", "3s", "crash A", "8s", "pause B", "2s", "put y 1", "1s")
	s.play("restart A", "resume B", "25s")
	require.Contains(t, s.transcript(), "A has caught up")
	for at := s.trace.End() - 18*second; at < s.trace.End(); at += second / 2 {
		assert.NotContains(t, s.linesAt(at), catchesUp)
		for _, subject := range s.SubjectsAt(s.trace.At(at), false) {
			assert.NotEqual(t, query.MessageSubject, subject.Kind)
		}
	}
	assert.Contains(t, s.captions(), "A catches up", "a saved scene stops when it happens")
}

func TestARequestThatWaitsForAnElectionSaysSo(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.play("crash ts-1", "6s", "restart ts-1", "10ms", "split M1", "create-table t replicas=3", "1s")
	assert.Regexp(t, `(?s)Client asks.*The masters need a new leader`, s.linesAt(s.trace.End()))
}
