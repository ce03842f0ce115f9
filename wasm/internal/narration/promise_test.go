package narration

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
)

// These tests read the words of each prediction, and run on for as long as it takes to see whether they come true.

// future is a copy of a run, in which one prediction is tested.
type future struct {
	sandbox
	said trace.Time
	due  trace.Time // when the timer runs out
}

// promise is a pattern for a prediction, with a check that runs on.
type promise struct {
	pattern *regexp.Regexp
	isKept  func(f future, words []string) bool
}

// timerMark comes before the text of a timer, so that a pattern can tell it from a sentence about the present.
const timerMark = "Then "

var promises = []promise{
	{pattern(`Writes to GROUPS go on while the client remembers who leads, which is at most 5 min`),
		func(f future, w []string) bool { return !f.writesAfter(f.said+300*second, w[1]) }},
	{pattern(`Writes to GROUPS go on, and NODES still answers`),
		func(f future, w []string) bool { return f.writesAfter(f.said+300*second, w[1]) }},
	{pattern(`Then the client forgets who leads`), func(f future, _ []string) bool {
		return f.writesAfter(f.due-2*second, "1 2 3") && !f.writesAfter(f.due, "1 2 3")
	}},
	{pattern(`Then Kudu replaces NODES's replica(?:s| of tablet (\d))`), func(f future, w []string) bool {
		isUnnamed := func(g *group) bool {
			return !g.hasVoter(f.trace.Lookup(w[1])) || w[2] != "" && w[2] != strconv.Itoa(g.name.number)
		}
		named := slices.DeleteFunc(slices.Clone(f.cluster.groups), isUnnamed)
		return every(named, func(g *group) bool { return f.happensOnTime(vocab.FetchLabel + g.name.tablet) })
	}},
	{pattern(`NODES (?:is|are) [a-z ]+, so the masters lack a voter, and GROUPS lacks? a replica\. This lasts`),
		func(f future, _ []string) bool {
			return !f.comesTrue(func() bool { return f.firstEvent(f.said, "is copied") < never })
		}},
	{pattern(`Then Kudu replaces the first of NODES's replicas`), func(f future, w []string) bool {
		named := slices.DeleteFunc(slices.Clone(f.cluster.groups), func(g *group) bool { return !g.hasVoter(f.trace.Lookup(w[1])) })
		return len(named) > 1 && slices.ContainsFunc(named, func(g *group) bool { return f.happensOnTime(vocab.FetchLabel + g.name.tablet) })
	}},
	{pattern(`Then Kudu gives up on (?:the first of )?NODES`),
		func(f future, w []string) bool { return f.happensOnTime(w[1] + vocab.ConsideredFailedNote) }},
	{pattern(`Then NODES finishes copying`), func(f future, _ []string) bool { return f.happensOnTime("is copied") }},
	{pattern(`Then NODES presumes (?:NODES|\d servers) dead`), func(f future, w []string) bool {
		f.runTo(f.due + second)
		j := newJudge(f.sandbox)
		isSilent := w[2] == "" || j.lastHeartbeat(w[1], w[2])+vocab.UnresponsiveIn(f.trace.Header.Settings) <= j.now().At
		return j.leads(w[1], j.main) && isSilent
	}},
	{pattern(`Then NODES notices that NODES is silent`),
		func(f future, w []string) bool { return f.happensOnTime(w[2] + markedDown) }},
	{pattern(`Then NODES gets (?:its|more) hints`), func(f future, w []string) bool {
		f.runTo(f.due + second)
		return f.hintsDelivered(w[1], f.due) > 0
	}},
	{pattern(`Then the client stops asking NODES`), func(f future, w []string) bool { return !f.asksAfter(f.due, w[1]) }},
}

// writesAfter reports whether a write to one of some tablets succeeds that is made soon after a time.
func (f future) writesAfter(at trace.Time, tablets string) bool {
	f.runTo(at + 8*second)
	succeeds := func(r service.Request) bool {
		return r.Call > at && r.EndedBy(f.now()) && r.OutcomeAt(f.now()) != service.Failed
	}
	return slices.ContainsFunc(f.clients.log.Series, func(s *service.Series) bool {
		isNamed := s.Tablet != 0 && strings.Contains(tablets, strconv.Itoa(s.Tablet))
		return isNamed && slices.ContainsFunc(s.Requests, succeeds)
	})
}

func (f future) happensOnTime(text string) bool {
	f.runTo(f.due + timerSlack)
	return f.firstEvent(f.due-second, text) < never
}

// asksAfter reports whether the first client sends a request to a node soon after a time.
func (f future) asksAfter(at trace.Time, node string) bool {
	f.runTo(at + 20*second)
	return slices.ContainsFunc(f.trace.Events[f.trace.At(at)+1:], func(e trace.Event) bool {
		return e.Kind == trace.Request && e.Node == f.cluster.firstClient() && e.Peer == f.trace.Lookup(node)
	})
}

// hintsDelivered counts the hints that a replica has acknowledged since a time.
func (s sandbox) hintsDelivered(replica string, since trace.Time) (count int) {
	for _, a := range s.trace.Annotations() {
		hints, areHints := a.Value.(coordination.HintsDelivered)
		if areHints && hints.Replica == s.trace.Lookup(replica) && s.trace.TimeOf(a.Event) >= since {
			count += hints.Count
		}
	}
	return count
}

// brokenPromises returns the predictions of a run's present that do not come true, and a timer that no check knows.
func (p playground) brokenPromises(s sandbox) (broken []string) {
	text, f := s.newsAtTime(s.trace.End()).text(), future{said: s.trace.End()}
	if timer := s.presentTimer(); timer != nil {
		text, f.due = text+" "+timerMark+timer.Text, timer.AtUs
		if !slices.ContainsFunc(promises, func(p promise) bool { return p.pattern.MatchString(timerMark + timer.Text) }) {
			broken = append(broken, "no check: "+timer.Text)
		}
	}
	for _, promise := range promises {
		if words := promise.pattern.FindStringSubmatch(text); words != nil {
			if f.sandbox = p.copied(s); !promise.isKept(f, words) {
				broken = append(broken, fmt.Sprintf("%s (said at %s)", words[0], trace.Duration(f.said)))
			}
		}
	}
	return broken
}

// Short scripts are used too, because after ten faults little is left to predict.
func TestPredictionsComeTrue(t *testing.T) {
	testsize.NeedsFull(t)
	weak := []string{"delay NODE ANY 500ms", "delay NODE ANY 2s", "drop NODE ANY 50%", "clock-rate NODE 50%"}
	ofMasters := slices.Repeat([]string{"crash M2 M3", "crash M1 M2", "pause M2 M3", "split M1", "split M2", "crash M1"}, 3)
	kudu := []string{"considered-failed=40s", "presumed-dead=20s", "tablet-copy-time=10s"}
	for i, p := range []playground{
		{scene: "kudu-live", settings: kudu, moves: slices.Concat(weak, weak)},
		{scene: "kudu-live", settings: kudu, moves: ofMasters},
		{scene: "kudu-live", settings: []string{"read=read-index"}, moves: ofMasters},
		{scene: "kudu-live", settings: []string{"check-quorum=true"}, moves: ofMasters},
		{scene: "cassandra-live", moves: slices.Concat(weak, []string{"join node5", "decommission NODE"})},
		{scene: "cassandra-live", opening: []string{"crash node2", "8s"}, moves: slices.Repeat([]string{"restart node2"}, 8)},
	} {
		for seed := range testsize.Seeds[uint64](4) {
			t.Run(fmt.Sprint(i, "/", seed), func(t *testing.T) {
				p.length = 1 + int(seed%4)
				s, script := p.improvise(t, seed+uint64(1000*i))
				assert.Empty(t, p.brokenPromises(s), strings.Join(script, ", "))
			})
		}
	}
}

func TestNothingIsPredictedThatAnotherFaultPrevents(t *testing.T) {
	testsize.NeedsFull(t)
	kudu := playground{scene: "kudu-live", settings: []string{"considered-failed=20s"}}
	ring := playground{scene: "cassandra-live"}
	for script, p := range map[string]playground{
		"crash ts-2, drop ts-1 ts-3 70%, 5s":                       kudu,
		"crash ts-2, drop ts-4 M1 100%, 5s":                        kudu,
		"crash ts-2, delay ts-1 ts-3 2s, 1s":                       kudu,
		"partition ts-1 ts-4, crash ts-2, 5s":                      kudu,
		"partition ts-3 ts-4, 2s, split ts-1, 4s, crash M1, 300ms": kudu,
		"split ts-1 M3, 5s":                                        kudu,
		"crash M1 M2 M3, 1s, stop-workload, 5s":                    kudu,
		"crash M1 M2 M3, 5s, pause client, 1s":                     kudu,
		"crash node2, 23s, restart node2, decommission node2":      ring,
		"pause node1 node2 node3 node4, 8s":                        ring,
	} {
		s := openSandbox(t, p.scene, p.settings...)
		s.play(strings.Split(script, ", ")...)
		assert.Empty(t, p.brokenPromises(s), script)
	}
}

func TestTheEndOfWritesIsPredictedOnlyIfNoMasterAnswers(t *testing.T) {
	testsize.NeedsFull(t)
	const ends, forgets = "at most 5 min", "the client forgets who leads the tablets of orders"
	for _, c := range []struct{ script, settings, says, timer string }{
		{script: "crash M2 M3", says: "M1 still answers"},
		{script: "crash M1 M2", says: ends, timer: forgets},
		{script: "crash M2 M3", settings: "read=read-index", says: ends, timer: forgets},
		{script: "crash M2 M3, partition M1 client", says: ends, timer: forgets},
		{script: "crash M2 M3, 320s, crash M1", says: ends, timer: forgets},
	} {
		t.Run(c.script+c.settings, func(t *testing.T) {
			p := playground{scene: "kudu-live", settings: strings.Fields(c.settings)}
			s := openSandbox(t, p.scene, p.settings...)
			s.play(strings.Split(c.script+", 5s", ", ")...)
			assert.Contains(t, s.newsAtTime(s.trace.End()).text(), c.says)
			if timer := s.presentTimer(); c.timer != "" || timer != nil {
				require.NotNil(t, timer)
				assert.Equal(t, c.timer, timer.Text)
			}
			assert.Empty(t, p.brokenPromises(s))
		})
	}
}

func TestASlowRequestIsExplainedByItsLinksInWordsThatStay(t *testing.T) {
	for _, c := range []struct{ scene, script, says string }{
		{"kudu-live", "delay ts-1 ts-2 500ms, delay ts-1 ts-3 500ms", "ts-1 reaches a majority only over a slow link"},
		{"kudu-live", "delay client ts-2 400ms", "the client's link to ts-2 is slow"},
		{"kudu-live", "delay client ts-1 400ms, delay client M1 400ms", "the client's link to M1 is slow"},
		{"sandbox-etcd", "lead A, 1s, workload x, delay A B 400ms, delay A C 400ms", "A reaches a majority only"},
	} {
		s := openSandbox(t, c.scene)
		s.play(strings.Split(c.script+", 8s", ", ")...)
		before := s.transcript()
		assert.Contains(t, before, c.says)
		assert.NotContains(t, before, "try")
		assert.Contains(t, s.headline().Text, "because of a slow link")
		s.play("10s")
		assert.NotContains(t, strings.TrimPrefix(s.transcript(), before), "are waiting", c.script)
		assert.Empty(t, faultsOf(s, s.newsAtTime), c.script)
	}
}

func TestASlowLinkIsNotBlamedForAFailover(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.play("delay ts-2 ts-3 5ms", "delay client ts-2 5ms", "delay client ts-3 5ms", "pause ts-1", "15s")
	assert.NotRegexp(t, `because[^.]* slow`, s.transcript())
}

func TestHintsOfALaterDispatchAreToldAsMore(t *testing.T) {
	s := openSandbox(t, "cassandra-live")
	s.play("500ms", "crash node2", "9068ms", "restart node2", "4s")
	require.Contains(t, s.headline().Text, fmt.Sprintf("node2 gets %d writes", s.hintsDelivered("node2", 0)))
	timer := s.presentTimer()
	require.NotNil(t, timer)
	assert.Equal(t, "node2 gets more hints", timer.Text)
	s.runTo(timer.AtUs + second)
	assert.Contains(t, s.headline().Text, fmt.Sprintf("node2 gets %d more writes", s.hintsDelivered("node2", timer.AtUs)))
}
