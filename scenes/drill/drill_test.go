package drill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/drill"
)

func seeds() uint64 { return testsize.Seeds[uint64](40) }

func run(t *testing.T, seed uint64, variant string) *scenes.Run {
	t.Helper()
	return runOf(t, drill.ID, seed, variant)
}

func runOf(t *testing.T, id string, seed uint64, variant string) *scenes.Run {
	t.Helper()
	sc, err := scenes.Find(id)
	require.NoError(t, err)
	r, err := sc.Run(scenes.Options{Seed: seed, Variant: variant, Details: true})
	require.NoError(t, err)
	return r
}

// faultsIn reads the faults off the end of a trace, as the stage does.
func faultsIn(t *trace.Trace) (found []string) {
	last, cursor := trace.EventID(len(t.Events)-1), t.Cursor()
	cursor.Seek(last)
	links := query.LinkFaults(t, last)
	for _, id := range []string{"A", "B", "C"} {
		n := t.Lookup(id)
		causes := map[trace.Process]drill.Cause{trace.Paused: drill.Pause, trace.Crashed: drill.Crash}
		if cause, ok := causes[trace.Process(cursor.Node(n).Process.V)]; ok {
			found = append(found, fmt.Sprint(cause, " ", id))
		}
		if _, off := query.CutOff(t, links, n); off {
			found = append(found, fmt.Sprint(drill.Isolated, " ", id))
		}
		for e := range last {
			if _, slow := query.SlowSync(t, e); slow && t.Events[e].Node == n {
				found = append(found, fmt.Sprint(drill.SlowDisk, " ", id))
				break
			}
		}
	}
	if len(links) == 1 {
		found = append(found, fmt.Sprint(drill.Link, " ", t.Node(min(links[0].A, links[0].B)).ID, "-",
			t.Node(max(links[0].A, links[0].B)).ID))
	}
	return found
}

func TestTheDeclaredCauseIsTheOneInjectedAndTheHiddenRunHasNone(t *testing.T) {
	t.Parallel()
	for seed := uint64(1); seed <= seeds(); seed++ {
		in, hidden, revealed := drill.Of(seed), run(t, seed, ""), run(t, seed, drill.Revealed)
		var want []string
		if in.Cause != drill.Nothing {
			want = []string{fmt.Sprint(in.Cause, " ", in.Node)}
		}
		require.Equal(t, want, faultsIn(revealed.Trace), "seed %d", seed)
		require.Empty(t, faultsIn(hidden.Trace), "seed %d", seed)
		require.Empty(t, hidden.Trace.Commands(), "seed %d", seed)
		require.Empty(t, hidden.Journal, "seed %d", seed)
		require.True(t, hidden.AsDocumented && revealed.AsDocumented, "seed %d", seed)
		require.Equal(t, in.System, hidden.Trace.Header.System)
		require.Len(t, hidden.Stops, hidden.Scene.Steps())

		require.Equal(t, in.Sentence(), revealed.Stops[0].Caption)
		require.Greater(t, len(revealed.Stops), 1)
		for _, clue := range revealed.Stops[1:] {
			require.True(t, slices.ContainsFunc(hidden.Stops,
				func(s scenes.Stop) bool { return s.Caption == clue.Caption }), "seed %d: %s", seed, clue.Caption)
		}
		for _, stop := range hidden.Stops {
			require.LessOrEqual(t, len(stop.Caption), 90, stop.Caption)
		}
	}
}

// explanations returns every offered cause and node that fits the evidence, going by the descriptions of the choices.
func explanations(t *trace.Trace, ev drill.Evidence) (fits []string) {
	flow := func(from, to string) (f drill.Flow) {
		for _, f = range ev.Traffic[t.Lookup(from)-1].To {
			if f.Peer == t.Lookup(to) {
				break
			}
		}
		return f
	}
	ids := []string{"A", "B", "C"}
	// onlyLost reports whether exactly the faulty links lose messages: nothing is read over a faulty link, and
	// everything over the others.
	onlyLost := func(faulty func(a, b string) bool) bool {
		for _, a := range ids {
			for _, b := range ids {
				f := flow(a, b)
				readOverFaulty := faulty(a, b) && f.Read > 0
				lostOverHealthy := !faulty(a, b) && f.Read < f.Sent
				if a != b && (readOverFaulty || lostOverHealthy) {
					return false
				}
			}
		}
		return true
	}
	slow := func(o trace.Operation) bool { return o.Server == 0 || o.Return-o.Call > 250_000 }
	for _, cause := range drill.Causes(t.Header.System) {
		c := drill.Cause(cause.ID)
		for _, node := range drill.Nodes(c) {
			named := func(id string) bool { return strings.Contains(node.ID, id) }
			ok := onlyLost(func(a, b string) bool {
				if c == drill.Link {
					return named(a) && named(b)
				}
				return c != drill.SlowDisk && (named(a) || named(b))
			})
			for i, id := range ids {
				manner, stopped := map[drill.Cause]drill.Manner{drill.Pause: drill.Silent, drill.Crash: drill.Refuses}[c]
				if !stopped || !named(id) {
					manner = drill.Answers
				}
				ok = ok && ev.Replies[i].Manner == manner
				if c == drill.SlowDisk {
					ok = ok && slow(ev.After[i]) == (named(id) || named(t.Node(ev.Leader).ID))
				}
			}
			if c == drill.Link { // A link that no node has used explains nothing.
				a, b, _ := strings.Cut(node.ID, "-")
				ok = ok && flow(a, b).Sent+flow(b, a).Sent > 0
			}
			if ok && (c != drill.Nothing || !slices.ContainsFunc(ev.After, slow)) {
				fits = append(fits, cause.ID+" "+node.ID)
			}
		}
	}
	return fits
}

func TestTheEvidenceFitsOnlyTheTrueAnswer(t *testing.T) {
	t.Parallel()
	for seed := uint64(1); seed <= seeds(); seed++ {
		in, hidden := drill.Of(seed), run(t, seed, "").Trace
		ev, err := drill.Look(hidden)
		require.NoError(t, err)
		assert.Equal(t, []string{fmt.Sprint(in.Cause, " ", in.Node)}, explanations(hidden, ev), "seed %d", seed)
		assert.Equal(t, in.Leader, hidden.Node(ev.Leader).ID, "seed %d", seed)
	}
}

func TestAComplaintSaysOnlyWhatTheWritesShow(t *testing.T) {
	t.Parallel()
	for seed := uint64(1); seed <= seeds(); seed++ {
		hidden := run(t, seed, "")
		ev, err := drill.Look(hidden.Trace)
		require.NoError(t, err)
		want := "gives no details"
		if slices.ContainsFunc(ev.After, func(o trace.Operation) bool { return o.Server == 0 }) {
			want = "writes fail"
		} else if slices.ContainsFunc(ev.After, func(o trace.Operation) bool { return o.Return-o.Call > 250_000 }) {
			want = "writes are slow"
		}
		assert.Contains(t, hidden.Scene.Question, want, "seed %d", seed)
	}
}

// trials caches the result of each trial, because many seeds have the same trial.
type trials map[string]int

func (known trials) bad(t *testing.T, a drill.Answer, variant string, first uint64, runs int) int {
	if variant == drill.Unchanged {
		a.Change = drill.NoChange
	}
	text, err := drill.Trial(a)
	require.NoError(t, err)
	key := fmt.Sprint(text, variant, first)
	if _, ok := known[key]; !ok {
		sc, err := scenes.Parse("trial", []byte(text))
		require.NoError(t, err)
		counts, err := compare.Count(sc, scenes.Options{Variant: variant}, first, runs)
		require.NoError(t, err)
		known[key] = counts.Bad()
	}
	return known[key]
}

func TestAChangeCalledHelpfulHelpsWithOtherSeedsToo(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	runs, others, known := 10, 10, trials{}
	if testsize.IsRelease() {
		runs, others = drill.Runs, 25
	}
	for seed := uint64(1); seed <= seeds(); seed++ {
		in := drill.Of(seed)
		for _, change := range drill.Changes(in.System, in.Node) {
			a := drill.Answer{Seed: seed, Cause: string(in.Cause), Node: in.Node, Change: change.ID}
			effect := drill.Judge(known.bad(t, a, drill.Unchanged, 1, runs), known.bad(t, a, drill.Changed, 1, runs), runs)
			switch {
			case in.Cause == drill.Nothing:
				assert.Equal(t, drill.NotNeeded, effect, "%+v", a)
			case change.ID == a.Corrected().Change:
				assert.Equal(t, drill.Helps, effect, "%+v of %+v", a, in)
			case change.ID == drill.NoChange || change.ID == drill.Disk:
				assert.Equal(t, drill.NoEffect, effect, "%+v of %+v", a, in)
			}
			if effect == drill.Helps {
				assert.LessOrEqual(t, 5*known.bad(t, a, drill.Changed, 1001, others),
					known.bad(t, a, drill.Unchanged, 1001, others), "%+v", a)
			}
		}
	}
}

func TestARepairOfTheWrongNodeDoesNotHelp(t *testing.T) {
	require.Equal(t, drill.Incident{System: "etcd", Leader: "B", Cause: drill.Pause, Node: "C"}, drill.Of(1))
	a := drill.Answer{Seed: 1, Cause: "pause", Node: "A", Change: drill.Restart}
	assert.Equal(t, 10, trials{}.bad(t, a, drill.Changed, 1, 10))
}

func TestJudge(t *testing.T) {
	for bad, want := range map[[2]int]drill.Effect{{200, 0}: drill.Helps, {200, 20}: drill.Helps, {200, 21}: drill.Partly,
		{200, 170}: drill.NoEffect,
		{3, 0}:     drill.NoEffect, {0, 0}: drill.NotNeeded, {0, 40}: drill.Harms} {
		assert.Equal(t, want, drill.Judge(bad[0], bad[1], 200), bad)
	}
}

// Results and links name a drill by its seed alone.
func TestASeedKeepsItsIncident(t *testing.T) {
	for seed, want := range map[uint64]string{2: "The link between A and C was cut.",
		3: "C was cut off from the other two.", 4: "Nothing was wrong.", 12: "B had crashed."} {
		assert.Equal(t, want, drill.Of(seed).Sentence())
	}
}

func TestGrade(t *testing.T) {
	answer := func(seed uint64, cause, node, change string) drill.Answer {
		return drill.Answer{Seed: seed, Cause: cause, Node: node, Change: change}
	}
	for a, want := range map[drill.Answer][2]bool{
		answer(1, "pause", "C", "restart"): {true, true}, answer(1, "pause", "A", "none"): {true, false},
		answer(1, "crash", "C", "disk"):  {false, true},
		answer(1, "nothing", "", "none"): {false, false}, answer(4, "nothing", "", "none"): {true, true},
		answer(2, "link", "A-C", "hand-over"): {true, true},
	} {
		got, err := drill.Grade(a)
		require.NoError(t, err)
		assert.Equal(t, drill.Result{Cause: want[0], Node: want[1], Truth: drill.Of(a.Seed).Sentence()}, got, a)
	}
	for a, want := range map[drill.Answer]string{
		answer(0, "pause", "C", "restart"): "seed 0", answer(1, "flood", "C", "restart"): `unknown cause "flood"`,
		answer(2, "slow-disk", "C", "none"):      "unknown cause",
		answer(1, "pause", "A-B", "restart"):     `unknown node "A-B"`,
		answer(1, "pause", "C\nheal", "restart"): "unknown node", answer(1, "pause", "C", ""): "unknown change",
	} {
		_, err := drill.Grade(a)
		assert.ErrorContains(t, err, want)
		_, err = drill.Trial(a)
		assert.ErrorContains(t, err, want)
	}
}
