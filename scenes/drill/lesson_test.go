package drill_test

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/drill"
)

func runLesson(t *testing.T, seed uint64, variant string) *scenes.Run {
	t.Helper()
	return runOf(t, drill.LessonsID, seed, variant)
}

// diagnoses returns every cause and node that fits the pictures of the checks, going by the descriptions of the
// choices.
func diagnoses(r *scenes.Run) (fits []string) {
	drawn := func(title string) []query.Subject {
		return r.Stops[slices.Index(drill.Lessons.CheckTitles(), title)].Focus().Subjects
	}
	senders := func(title string, fate query.Fate) (ids []string) {
		for _, flow := range drawn(title) {
			if flow.Fate == fate {
				ids = append(ids, r.Trace.Node(flow.Node).ID)
			}
		}
		return ids
	}
	says := func(title, id, words string) bool {
		return slices.ContainsFunc(drawn(title), func(s query.Subject) bool {
			return s.Node == r.Trace.Lookup(id) && s.Words == words
		})
	}
	hangs := says("The failed request", "alice", "alter: not done in 5 s")
	if silent := senders("The tablet servers", query.NotSent); hangs && len(silent) > 0 {
		fits = append(fits, fmt.Sprint(drill.NoMajority, " ", strings.Join(silent, ",")))
	}
	allRun := len(senders("The tablet servers", query.Delivered)) == 3
	for _, id := range []string{"A", "B", "C"} {
		stale := says("The failed request", id, "to bob: no invoices")
		for cause, holds := range map[drill.Cause]bool{
			drill.PausedLeader:  stale && len(senders("Messages from "+id, query.NotSent)) == 2,
			drill.CutOffLeader:  stale && len(senders("Messages from "+id, query.Failed)) == 2,
			drill.MissingReport: hangs && allRun && says("The leader's memory", id, "memory: names no server"),
		} {
			if holds {
				fits = append(fits, fmt.Sprint(cause, " ", id))
			}
		}
	}
	return fits
}

func TestTheChecksOfALessonsIncidentFitOnlyItsCause(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	causesOf := map[string]map[drill.Cause]bool{}
	for seed := uint64(1); seed <= seeds(); seed++ {
		in, hidden, revealed := drill.Lessons.Of(seed), runLesson(t, seed, ""), runLesson(t, seed, drill.Revealed)
		require.Equal(t, []string{fmt.Sprint(in.Cause, " ", in.Node)}, diagnoses(hidden), "seed %d", seed)
		require.True(t, hidden.AsDocumented, "seed %d", seed)
		require.Empty(t, faultsIn(hidden.Trace), "seed %d", seed)
		require.Len(t, hidden.Stops, hidden.Scene.Steps())

		var captions []string
		for _, stop := range hidden.Stops {
			require.LessOrEqual(t, len(stop.Caption), 90, stop.Caption)
			require.Zero(t, stop.Focus().Moved, "seed %d", seed)
			captions = append(captions, stop.Caption)
		}
		for _, clue := range revealed.Stops[1:] {
			require.Contains(t, captions, clue.Caption, "seed %d", seed)
		}
		opening := hidden.Scene.Question + hidden.Scene.Story
		if causesOf[opening] == nil {
			causesOf[opening] = map[drill.Cause]bool{}
		}
		causesOf[opening][in.Cause] = true
	}
	for opening, causes := range causesOf {
		assert.Len(t, causes, 2, "the opening must not tell the cause: %s", opening)
	}
}

func (known trials) effect(t *testing.T, a drill.Answer, first uint64, runs int) drill.Effect {
	return drill.Judge(known.bad(t, a, drill.Unchanged, first, runs), known.bad(t, a, drill.Changed, first, runs), runs)
}

func TestTheUsefulChangeHelpsInEachIncidentOfTheLessons(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	runs, known := 10, trials{}
	if testsize.IsRelease() {
		runs = drill.Runs
	}
	for seed := uint64(1); seed <= seeds(); seed++ {
		a := drill.Answer{Set: drill.Lessons, Seed: seed}.Corrected()
		assert.Equal(t, drill.Helps, known.effect(t, a, 1, runs), "%+v", a)
	}
}

func TestNoOtherChangeHelpsWithoutAReason(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	const runs = 20
	known := trials{}
	others := map[string]drill.Effect{
		"cut-off-leader: Use check-quorum": drill.Helps,  // a cut-off leader's timer runs, unlike a paused leader's
		"missing-report: Restart B":        drill.Partly, // the next leader may have led before too
	}
	for seed := uint64(1); seed <= 4; seed++ {
		useful := drill.Answer{Set: drill.Lessons, Seed: seed}.Corrected()
		in := useful.Incident()
		for _, cause := range in.Causes() {
			for _, node := range drill.Nodes(drill.Cause(cause.ID)) {
				for _, change := range in.Changes(node.ID) {
					a := drill.Answer{Set: drill.Lessons, Seed: seed, Cause: cause.ID, Node: node.ID, Change: change.ID}
					name := useful.Cause + ": " + change.Title
					want := cmp.Or(others[name], drill.NoEffect)
					// Any two servers elect a leader and report it, and include one that was down.
					restartsServers := a.Change == drill.Restart && cause.ID == string(drill.NoMajority)
					alterHangs := in.Cause == drill.MissingReport || in.Cause == drill.NoMajority
					if change.Title == useful.ChangeTitle() || restartsServers && alterHangs {
						want = drill.Helps
					}
					assert.Equal(t, want, known.effect(t, a, 1001, runs), name)
				}
			}
		}
	}
}

func TestWithReadIndexBobIsToldThatTheTableExists(t *testing.T) {
	testsize.NeedsFull(t)
	for _, drillSeed := range []uint64{2, 4} {
		text, err := drill.Trial(drill.Answer{Set: drill.Lessons, Seed: drillSeed}.Corrected())
		require.NoError(t, err)
		sc, err := scenes.Parse("trial", []byte(text))
		require.NoError(t, err)
		for seed := uint64(1); seed <= min(seeds(), drill.Runs); seed++ {
			r, err := sc.Run(scenes.Options{Seed: seed, Variant: drill.Changed})
			require.NoError(t, err)
			ops := trace.Operations(r.Trace)
			require.Equal(t, "OK", ops[len(ops)-1].Result, "drill %d, seed %d", drillSeed, seed)
		}
	}
}

func TestASeedKeepsItsLessonsIncident(t *testing.T) {
	var lessons []string
	for seed := range drill.Lessons.CourseSeeds() {
		lessons = append(lessons, drill.Lessons.Of(seed+1).Lesson())
	}
	assert.Equal(t, []string{"kudu-1353-stuck-alter", "kudu-3266", "kudu-server-dies"}, lessons)

	digest := sha256.New()
	for seed := uint64(1); seed <= 1000; seed++ {
		in := drill.Lessons.Of(seed)
		fmt.Fprintln(digest, in.Leader, in.Cause, in.Node)
	}
	assert.Equal(t, "2437c3467a46f25e1856dbb72b0dd612382574bf8dacc22891857889e1600669", fmt.Sprintf("%x", digest.Sum(nil)))
}

func TestAnAnswerCountsOnlyInItsOwnSet(t *testing.T) {
	for seed := uint64(1); seed <= 4; seed++ {
		a := drill.Answer{Set: drill.Lessons, Seed: seed}.Corrected()
		result, err := drill.Grade(a)
		require.NoError(t, err)
		assert.True(t, result.Right())

		for set, want := range map[drill.Set]string{drill.Faults: "unknown cause", 3: "unknown set"} {
			a.Set = set
			_, err = drill.Grade(a)
			assert.ErrorContains(t, err, want)
		}
	}
}
