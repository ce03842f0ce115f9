package timeline

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/part"
	"tabletop/scenes"
)

var laptop = draw.Box(0, 0, 1044, usualHeight)

// sandbox is a running cluster whose timeline follows it after every move, as on the page.
type sandbox struct {
	*testing.T
	Timeline
	cluster *engine.Cluster
	shown   Run
}

func openSandbox(t *testing.T, id string) *sandbox {
	scene, err := scenes.Find(id)
	require.NoError(t, err)
	script, err := scene.Run(scenes.Options{})
	require.NoError(t, err)
	script.Config.Details = true
	s := &sandbox{T: t, shown: Run{SetUpUntil: script.End.At}}
	s.cluster, err = engine.New(script.Config)
	require.NoError(t, err)
	for _, action := range script.Journal {
		s.wait(action.At - s.cluster.Now())
		require.NoError(t, s.cluster.Do(action.Command))
	}
	s.wait(4 * second)
	return s
}

func (s *sandbox) wait(length trace.Time) {
	until := engine.Position{At: s.cluster.Now() + length}
	for s.cluster.StepTowards(until) {
	}
	s.shown.Trace = s.cluster.Record().Snapshot(s.cluster.Now())
	s.Show(s.shown)
}

// try gives a command, which the cluster may refuse, and then waits.
func (s *sandbox) try(text string, thenWait trace.Time) {
	command, err := engine.ParseCommand(text)
	require.NoError(s, err)
	refusal := s.cluster.Do(command)
	if refusal == nil {
		s.shown.Actions = append(s.shown.Actions, Action{At: s.cluster.Now(), Verb: command.Verb, Args: command.Args})
	}
	s.wait(thenWait)
}

func (s *sandbox) picture(area draw.Rect) *draw.List {
	var list draw.List
	mark := func(t vocab.TabletName) part.Replica { return part.Replica{Number: t.Number} }
	s.Draw(part.NewPen(&list, draw.Rect{}), area, s.cluster.Now(), mark)
	return &list
}

func (s *sandbox) labels() string {
	var all []string
	for _, op := range s.picture(laptop).Ops {
		if op.Kind == draw.TextOp {
			all = append(all, op.String)
		}
	}
	return strings.Join(all, " | ")
}

// disagreements compares the rows with the trace's own list of operations, and describes each mismatch.
func (s *sandbox) disagreements() (found []string) {
	run := s.shown.Trace
	failures, troubledCalls := make([]int, len(s.rows)), map[trace.Time]bool{}
	for _, o := range trace.Operations(run) {
		if o.Call < s.beginning() {
			continue
		}
		i := slices.IndexFunc(s.rows, func(r row) bool {
			return slices.ContainsFunc(r.requests, func(request service.Request) bool { return request.Invoke == o.Invoke })
		})
		if i < 0 || s.rows[i].Tablet != o.Tablet {
			found = append(found, fmt.Sprintf("%+v is not in its row", o))
			continue
		}
		end := o.Return
		if o.Open() {
			end = run.End()
		}
		// In these runs a read of etcd returns a number, or finds no key.
		readsValue := o.Verb == "get" && (o.Result == vocab.ResultNotFound || strings.Trim(o.Result, "0123456789") == "")
		failed := !o.Open() && o.Result != vocab.ResultOK && !readsValue
		if failed {
			failures[i]++
		}
		if !failed && end-o.Call < service.SlowFrom {
			continue
		}
		troubledCalls[o.Call] = true
		coversOperation := func(bar service.Disturbance) bool { return bar.From <= o.Call && end <= bar.To }
		if !slices.ContainsFunc(s.rows[i].troubles, coversOperation) {
			found = append(found, fmt.Sprintf("%+v has no bar", o))
		}
	}
	for i, r := range s.rows {
		for _, bar := range r.troubles {
			failures[i] -= bar.Failed
			coversSuccess := slices.ContainsFunc(r.requests, func(request service.Request) bool {
				return request.OutcomeAt(s.present) == service.Succeeded && bar.From < request.Call && request.Return < bar.To
			})
			if !troubledCalls[bar.From] || r.Routine && coversSuccess {
				found = append(found, fmt.Sprintf("the bar %+v claims more than happened", bar))
			}
		}
		if failures[i] != 0 {
			found = append(found, fmt.Sprintf("the row %+v is off by %d failures", r.Kind, failures[i]))
		}
	}
	return found
}

func TestAfterRandomMovesTheTimelineAgreesWithTheOperations(t *testing.T) {
	faults := []string{"crash", "restart", "restart", "pause", "resume", "resume", "isolate"}
	for id, c := range map[string]struct{ nodes, commands []string }{
		"kudu-live": {
			strings.Fields("M1 M2 M3 ts-1 ts-2 ts-3 ts-4"),
			[]string{"workload orders", "open-table orders", "heal", "stop-workload"},
		},
		"sandbox-etcd": {strings.Fields("A B C"), []string{"workload x", "put y 1", "heal", "stop-workload"}},
	} {
		bars := 0
		for seed := range uint64(6) {
			random, s := rand.New(rand.NewPCG(seed, 1)), openSandbox(t, id)
			pick := func(from []string) string { return from[random.IntN(len(from))] }
			s.try(c.commands[0], second)
			for range 20 {
				move := pick(faults) + " " + pick(c.nodes)
				if random.IntN(3) == 0 {
					move = pick(c.commands)
				}
				s.try(move, trace.Time(random.Int64N(int64(8*second))))
				require.Empty(t, s.disagreements(), "%s, seed %d, after %v", id, seed, s.shown.Actions)
			}
			for _, r := range s.rows {
				bars += len(r.troubles)
			}
			for _, area := range []draw.Rect{laptop, draw.Box(0, 400, 390, 120), draw.Box(0, 600, 1560, 264)} {
				assert.Equal(t, s.beginning(), s.TimeAt(area, area.Min.X))
				assert.Equal(t, s.cluster.Now(), s.TimeAt(area, area.Max.X))
				for _, op := range s.picture(area).Ops {
					require.True(t, op.Kind != draw.TextOp || area.Contains(op.At), "%q is outside", op.String)
				}
			}
		}
		assert.Greater(t, bars, 10, id)
	}
}

func TestTheComparisonCatchesAWrongTimeline(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.try("pause ts-2", 10*second)
	require.Empty(t, s.disagreements())
	s.rows[1].troubles, s.rows[2].troubles = s.rows[2].troubles, s.rows[1].troubles
	assert.NotEmpty(t, s.disagreements())
}

func TestEachOutcomeHasItsOwnWords(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	assert.NotRegexp(t, `wait|stopped|failed|wrong`, s.labels(), "a healthy cluster")
	s.try("crash M1", 6*second)
	assert.Contains(t, s.Sentences()[0], "open table: stopped for")
	assert.Equal(t, "write to tablet 2: none waited or failed.", s.Sentences()[2])
	s.try("pause ts-2", 4*second+second/2)
	assert.Contains(t, s.Sentences()[2], "write to tablet 2: stopped for")
	s.wait(4 * second)
	assert.Contains(t, s.labels(), "1 failed")

	opens := s.rows[0].requests
	s.shown.Wrong = map[trace.EventID]bool{opens[len(opens)-2].End: true}
	s.wait(0)
	assert.Contains(t, s.labels(), "wrong answer")
}

func TestAFailoverStaysReadableAfterFiveQuietMinutes(t *testing.T) {
	testsize.NeedsFull(t)
	s := openSandbox(t, "kudu-live")
	s.try("crash ts-2", 300*second)
	assert.Regexp(t, `4 min \d+ s.*crash ts-2`, s.labels())
	f, wait := s.frameIn(laptop), s.rows[2].troubles[0]
	assert.InEpsilon(t, pixelsPerSecond*float64(wait.Stopped)/float64(second), f.x(wait.To)-f.x(wait.From), 0.1)
	assert.InDelta(t, int64(wait.From), int64(s.TimeAt(laptop, f.x(wait.From))), 1000)
	assert.Less(t, len(s.picture(laptop).Ops), 400)
}

func TestTheStretchesCoverAnyRunWithinTheLimit(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		changes := []trace.Time{1}
		for range random.IntN(40) {
			changes = append(changes, changes[len(changes)-1]+trace.Time(random.Int64N(1<<random.IntN(28))))
		}
		all := shortenOldest(shortenQuiet(divide(0, changes), leastSpan), mostCrowding*leastSpan)
		require.LessOrEqual(t, displayedLength(all), mostCrowding*leastSpan)
		var reached trace.Time
		for _, s := range all {
			require.Equal(t, reached, s.from)
			require.Positive(t, s.displayed)
			require.GreaterOrEqual(t, s.length(), s.displayed)
			reached = s.to
		}
		require.Equal(t, changes[len(changes)-1], reached)
	}
}

func TestTheGapOfASteadyClientIsTheTimeWithoutALeader(t *testing.T) {
	const interval = 300_000
	lastElection := func(s *sandbox) trace.Event {
		events := slices.DeleteFunc(slices.Clone(s.shown.Trace.Events), func(e trace.Event) bool { return e.Kind != trace.Elected })
		return events[len(events)-1]
	}
	s := openSandbox(t, "sandbox-etcd")
	s.try("workload x steady within=5s", second)
	// Each round has another election, and crashes the leader at another point between two requests.
	for round := range 20 {
		leader, crashedAt := s.shown.Trace.Node(lastElection(s).Node).ID, s.cluster.Now()
		s.try("crash "+leader, 8*second)
		leaderless := lastElection(s).At - crashedAt
		require.Greater(t, leaderless, trace.Time(2*interval))
		require.Len(t, s.rows, 2, "writes and reads")
		for _, r := range s.rows {
			require.Len(t, r.troubles, round+1)
			gap := r.troubles[round].Outages[0]
			assert.True(t, gap.Over)
			assert.InDelta(t, int64(leaderless), int64(gap.Stopped), interval, "%s in round %d", r.Verb, round)
		}
		s.try("restart "+leader, 3*second+37_000)
	}
}

func TestANarrowBarOfFailuresHasItsLengthBesideIt(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.try("lead A", second)
	s.try("workload x steady within=5s", 10*second)
	s.try("crash A", 15*second)
	writes := s.rows[0].troubles[0]
	require.Positive(t, writes.Failed)
	assert.Contains(t, s.labels(), "✗ | "+service.Figure(writes.Stopped)+", "+writes.Failures())
	assert.Contains(t, s.labels(), "keep writing x |")
}

func TestRowsWithoutRoomAreThoseThatSufferedLeastAndTheirFailuresAreCounted(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.try("open-table orders", second)
	s.try("crash ts-2 ts-3 ts-4", 11*second)
	var words []string
	for _, op := range s.picture(draw.Box(0, 0, laptop.Dx(), actionsHeight+clockHeight+5+2*leastPitch)).Ops {
		words = append(words, op.String)
	}
	assert.NotContains(t, words, "your reads")
	assert.Contains(t, words, "3 more: 2 failed")
}

func TestALabelLeavesALongOutageAfterShortOnesInSight(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.try("lead A", second)
	s.try("workload x steady within=5s", 3*second)
	s.try("split B", 15*second)
	s.try("crash C", 12*second)
	assert.Regexp(t, `\d+ failed in all`, s.labels())
}

func TestAChangeOfMembersIsNoWrite(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.try("member-remove C", 2*second)
	require.Len(t, s.log.Series, 1)
	assert.Empty(t, s.rows)
}

func TestAFaultAndItsRepairNeverShareALabel(t *testing.T) {
	for _, apart := range []trace.Time{second / 10, second, 2 * second, 4 * second} {
		s := openSandbox(t, "kudu-live")
		s.try("crash ts-1", 6*second-apart)
		s.try("pause ts-2", apart)
		s.try("restart ts-1", 0)
		s.try("resume ts-2", second)
		assert.Contains(t, s.labels(), "restart ts-1, resume ts-2 | ", trace.Duration(apart))
		assert.Regexp(t, `pause ts-2 \| crash ts-1|\| crash ts-1, pause ts-2 \|`, s.labels())
	}
}

func TestACloseUpWritesEveryFigureOfATrouble(t *testing.T) {
	s := openSandbox(t, "sandbox-etcd")
	s.try("lead A", second)
	s.try("workload x steady within=5s", 3*second)
	s.try("crash A", 14*second)
	s.ShowWhole(s.shown.Trace, s.present, nil, true)
	area, trouble := draw.Box(0, 0, leastCloseUpWidth, 400), s.rows[0].troubles[0]
	ops := s.picture(area).Ops
	i := slices.IndexFunc(ops, func(op draw.Op) bool { return op.String == troubleWords(trouble.Cost)[0] })
	require.GreaterOrEqual(t, i, 0)
	assert.Contains(t, ops[i].String, "waited up to 5 s")
}

func TestWhatTheEngineHasRunAheadIsNotShown(t *testing.T) {
	s := openSandbox(t, "kudu-live")
	s.try("pause ts-2", 2*second)
	seen, before := s.present, s.Sentences()
	s.wait(second / 2)
	require.NotEqual(t, before, s.Sentences())
	s.shown.SeenUntil = seen
	s.Show(s.shown)
	assert.Equal(t, before, s.Sentences())
}
