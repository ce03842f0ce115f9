package explore_test

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/explore"
)

// options builds Options from faults and settings in the syntax of the command line.
func options(find, faults, settings string) explore.Options {
	o := explore.Options{Find: find, Faults: strings.FieldsFunc(faults, func(r rune) bool { return r == ',' })}
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		o.Settings = append(o.Settings, trace.Setting{Key: key, Value: value})
	}
	return o
}

// The built-in sandboxes with these clusters run a workload, after which a search promises nothing and keeps one seed.
const (
	idleRing    = "../testdata/cassandra/idle-ring.scene"
	idleTablets = "../testdata/three-tablets.scene"
)

// search prepares a search in a built-in scene, or in a scene file.
func search(t *testing.T, id string, o explore.Options) *explore.Search {
	t.Helper()
	s, err := explore.New(sceneNamed(t, id), o)
	require.NoError(t, err)
	return s
}

func sceneNamed(t *testing.T, id string) *scenes.Scene {
	t.Helper()
	if strings.HasSuffix(id, ".scene") {
		text, err := os.ReadFile(id)
		require.NoError(t, err)
		return parse(t, string(text))
	}
	scene, err := scenes.Find(id)
	require.NoError(t, err)
	return scene
}

// firstFailure returns the first seed that fails, 0 for none.
func firstFailure(t *testing.T, s *explore.Search, from, runs uint64) uint64 {
	t.Helper()
	for seed := from; seed < from+runs; seed++ {
		result, err := s.Try(seed)
		require.NoError(t, err)
		if result == explore.Failed {
			return seed
		}
	}
	return 0
}

func story(t *testing.T, s *explore.Search, from uint64) *explore.Story {
	t.Helper()
	seed := firstFailure(t, s, from, 20_000)
	require.NotZero(t, seed, "nothing is found")
	told, err := s.Tell(seed, nil)
	require.NoError(t, err)
	return told
}

func parse(t *testing.T, text string) *scenes.Scene {
	t.Helper()
	scene, err := scenes.Parse("found.scene", []byte(text))
	require.NoError(t, err, text)
	return scene
}

// fails reports whether a run of a story fails. It uses the outcome or, for a story about a missing leader, the line
// "count".
func fails(t *testing.T, scene *scenes.Scene, o scenes.Options) bool {
	t.Helper()
	sample, err := scene.Measure(o)
	require.NoError(t, err)
	if len(sample.Counts) > 0 {
		return sample.Counts[0].Runs == 1
	}
	return sample.Outcome == check.Anomaly
}

// asTold checks that every variant of a story runs as its file documents.
func asTold(t *testing.T, told *explore.Story) *scenes.Scene {
	t.Helper()
	scene := parse(t, told.Scene)
	for _, v := range scene.Variants {
		run, err := scene.Run(scenes.Options{Variant: v.ID})
		require.NoError(t, err)
		require.True(t, run.AsDocumented, "%s of\n%s", v.ID, told.Scene)
		require.Empty(t, run.Refused, v.ID)
		for _, stop := range run.Stops {
			require.NotRegexp(t, "[{}–]", stop.Caption+stop.Note)
		}
	}
	return scene
}

var variantsOfLine = regexp.MustCompile(`^\[\S+\] `)

// minimal checks that a story fails, and passes without any one of its commands. It tries both deleting the command's
// line and running the variant that omits it.
func minimal(t *testing.T, told *explore.Story) {
	t.Helper()
	scene := asTold(t, told)
	require.True(t, fails(t, scene, scenes.Options{}), told.Scene)
	lines, next := strings.Split(told.Scene, "\n"), 0
	for i, line := range lines {
		if next < len(told.Commands) && variantsOfLine.ReplaceAllString(line, "") == told.Commands[next] {
			less := parse(t, strings.Join(slices.Delete(slices.Clone(lines), i, i+1), "\n"))
			require.False(t, fails(t, less, scenes.Options{}), "line %d can be removed from\n%s", i+1, told.Scene)
			next++
		}
	}
	require.Len(t, told.Commands, next, "the file has each command")
	without := slices.DeleteFunc(slices.Clone(scene.Variants), func(v scenes.Variant) bool {
		return !strings.HasPrefix(v.ID, "without-")
	})
	require.Len(t, without, len(told.Commands))
	for _, v := range without {
		require.False(t, fails(t, scene, scenes.Options{Variant: v.ID}), v.ID)
	}
}

func TestKnownFailuresAreFound(t *testing.T) {
	for name, c := range map[string]struct {
		scene string
		explore.Options
		most  int
		needs string // what the story's commands must contain
		cure  string
	}{
		"stale answer by pauses": {"sandbox", options("", "pause", "machine=loaded"), 6, "pause .*resume ", "read-index"},
		"lease with wrong clocks": {"sandbox", options("", "suspend,clock-rate", "read=clock-lease"), 6,
			"suspend |clock-rate ", "read-index"},
		"stale ring": {idleRing, options("", "forget,partition", "paxos=v1"), 8, "forget ", "paxos-v2"},
		"livelock of five": {"sandbox", options(explore.NoLeader, "crash,partition", "master-count=5"), 4,
			"partition .*partition ", "check-quorum"},
		"ack before the sync": {"sandbox-etcd", options("", "power-off", "sync=after-ack"), 8,
			"power-off .*restart .*get ", "before-ack"},
	} {
		t.Run(name, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "stale_ring")
			t.Parallel()
			s, from := search(t, c.scene, c.Options), []uint64{1}
			if testsize.IsRelease() {
				from = append(from, 1_000_000)
			}
			for _, from := range from {
				told := story(t, s, from)
				t.Log(told.Commands, told.Failing)
				assert.LessOrEqual(t, len(told.Commands), c.most)
				assert.Regexp(t, c.needs, strings.Join(told.Commands, "; "))
				minimal(t, told)
				require.True(t, slices.ContainsFunc(told.Cures, func(cure explore.Cure) bool { return cure.Variant == c.cure }))
				assert.False(t, fails(t, parse(t, told.Scene), scenes.Options{Variant: c.cure}))
			}
		})
	}
}

func TestASearchCountsAMajorityAmongThePresentVoters(t *testing.T) {
	t.Parallel()
	const faults, spare = "member-add,member-remove", "spare-members=1"
	assert.NotZero(t, firstFailure(t, search(t, "sandbox-etcd", options("leaderless 5s since start", faults+",crash", spare)), 1, 100))
	assert.NotZero(t, firstFailure(t, search(t, "sandbox-etcd", options("answered member-add D OK", faults, spare)), 1, 100))
	assert.Zero(t, firstFailure(t, search(t, "sandbox-etcd", options(explore.NoLeader, faults, spare)), 1, 100))
}

// A stale ring gives stale reads too, so this looks at several finds.
func TestBothInsertsAreAppliedUnderPaxosV1(t *testing.T) {
	t.Parallel()
	s, seed := search(t, idleRing, options("", "forget,partition", "paxos=v1")), uint64(0)
	for range 10 {
		seed = firstFailure(t, s, seed+1, 20_000)
		told, err := s.Tell(seed, nil)
		require.NoError(t, err)
		if strings.Contains(told.Scene, "answers: applied. That is wrong.") {
			minimal(t, told)
			return
		}
	}
	t.Fatal("no second insert was applied")
}

// Finding nothing is evidence only if the same number of runs finds a failure in a twin scene that differs in one
// setting.
func TestNothingIsFoundWhereItIsSafe(t *testing.T) {
	testsize.NeedsFull(t)
	for name, c := range map[string]struct {
		scene, find, faults, safe, unsafe string
		runs, longRuns                    uint64 // runs is 0 if the case needs too many runs for a short test
	}{
		"read-index, pauses": {"sandbox", "", "pause", "machine=loaded read=read-index", "machine=loaded", 100, 1000},
		"read-index":         {"sandbox", "", "", "read=read-index", "", 100, 1000},
		"check-quorum": {"sandbox", explore.NoLeader, "crash,partition", "master-count=5 check-quorum=true",
			"master-count=5", 100, 1000},
		"paxos v2, stale rings": {idleRing, "", "forget,partition", "", "paxos=v1", 300, 2000},
		"paxos v2":              {idleRing, "", "", "", "paxos=v1", 0, 4000},
		"etcd":                  {"sandbox-etcd", "", "", "", "sync=after-ack", 500, 1000},
		"etcd, changes of members": {"sandbox-etcd", "", "member-add,member-promote,member-remove,power-off",
			"spare-members=1 snapshot-count=2 snapshot-catchup-entries=1", "spare-members=1 sync=after-ack", 1000, 3000},
		"etcd with check-quorum": {"sandbox-etcd", explore.NoLeader, "partition,crash,cut", "", "check-quorum=false", 0, 300},
	} {
		if testsize.IsRelease() { // Some twins fail only within the long test's number of runs.
			c.runs = c.longRuns
		}
		if c.runs > 0 {
			assert.NotZero(t, firstFailure(t, search(t, c.scene, options(c.find, c.faults, c.unsafe)), 1, c.runs),
				"%s: the negative control", name)
			assert.Zero(t, firstFailure(t, search(t, c.scene, options(c.find, c.faults, c.safe)), 1, c.runs), name)
		}
	}
}

// With the seed that this search finds first, check-quorum gives no wrong answer, by luck.
func TestASettingThatCuresNothingDoesNotPass(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	told := story(t, search(t, "sandbox", options("", "suspend,clock-rate", "read=clock-lease")), 1)
	minimal(t, told)
	require.Len(t, told.Trials, 2)
	scene := parse(t, told.Scene)
	for i, want := range []struct {
		variant string
		cures   bool
	}{{"check-quorum", false}, {"read-index", true}} {
		trial, failing := told.Trials[i], 0
		for seed := uint64(1); seed <= uint64(trial.Seeds+1); seed++ {
			if seed != min(scene.Seed, uint64(trial.Seeds+1)) &&
				fails(t, scene, scenes.Options{Variant: want.variant, Seed: seed}) {
				failing++
			}
		}
		assert.Equal(t, failing, trial.Failing, want.variant)
		assert.Equal(t, want.cures, trial.Cures(), trial)
		assert.Equal(t, !want.cures, fails(t, scene, scenes.Options{Variant: want.variant}), want.variant)
		assert.Contains(t, told.Scene, trial.String())
	}
	assert.Contains(t, explore.Trial{Seeds: 1000, FailingWithout: 9}.String(), "too rare to tell")
}

func TestASearchForWrongAnswersNeedsRequests(t *testing.T) {
	_, err := explore.New(parse(t, "-- scene --\nid x\ntitle x\nsystem etcd\n-- cluster --\nmembers A B C\n-- variants --\n"+
		"default clean linearizable x\n-- script --\nwait 1s\n"), explore.Options{})
	assert.ErrorContains(t, err, "has no client")
}

func TestTheCountOfOtherSeedsIsThatOfTheFile(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	s := search(t, "sandbox", options("", "split", ""))
	told := story(t, s, 1)
	require.Equal(t, told, story(t, s, 1), "a story is a function of its seed")
	scene, failing, seeds := parse(t, told.Scene), 0, 0
	for seed := uint64(1); seeds < 100; seed++ {
		if seed == scene.Seed {
			continue
		}
		seeds++
		if fails(t, scene, scenes.Options{Seed: seed}) {
			failing++
		}
	}
	assert.Equal(t, [2]int{seeds, failing}, [2]int{told.Seeds, told.Failing})
	assert.NotContains(t, told.Scene, "shortest")
}

func TestAConditionIsFoundBehindTheScenesOwnScript(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, c := range []struct{ scene, find, faults string }{
		{"challenge-stale-answer", "two-leaders since start", "pause"},
		{"challenge-lost-entry", "truncated A since start", "split"},
		{"raft-partition", "elections 2 since start", "crash"},
		{"sandbox-etcd", "leaderless 5s since start", "power-off"},
	} {
		told := story(t, search(t, c.scene, options(c.find, c.faults, "")), 1)
		require.NotEmpty(t, told.Commands, c.scene)
		run, err := asTold(t, told).Run(scenes.Options{})
		require.NoError(t, err)
		assert.Contains(t, run.Stops[len(run.Stops)-1].Caption, c.find)
	}
}

func TestAScriptThatFailsByItselfNeedsNoCommand(t *testing.T) {
	testsize.NeedsFull(t)
	told := story(t, search(t, "kudu-3266", explore.Options{}), 1)
	assert.Empty(t, told.Commands)
	asTold(t, told)
}

func TestAStoryIsTheSameOnAnyNumberOfCores(t *testing.T) {
	testsize.NeedsFull(t)
	o := options("", "pause", "")
	want, batches := story(t, search(t, "sandbox", o), 1), 0
	o.Cores = explore.Cores{N: 3, Each: func(n int, job func(int)) {
		batches++
		for i := n - 1; i >= 0; i-- {
			job(i)
		}
	}}
	assert.Equal(t, want, story(t, search(t, "sandbox", o), 1))
	assert.NotZero(t, batches)
}

func TestTellingCanBeStopped(t *testing.T) {
	s, enough := search(t, "sandbox", options("", "split", "")), errors.New("enough")
	seed, calls := firstFailure(t, s, 1, 1000), 0
	_, err := s.Tell(seed, func() error {
		calls++
		if calls == 10 {
			return enough
		}
		return nil
	})
	assert.ErrorIs(t, err, enough)
	assert.Equal(t, 10, calls)
	_, err = search(t, "sandbox", options("", "", "read=read-index")).Tell(1, nil)
	assert.ErrorContains(t, err, "does not fail")
}

func TestBadOptionsAreExplained(t *testing.T) {
	for _, c := range []struct {
		scene string
		explore.Options
		want string
	}{
		{"sandbox", options("", "pause,power-off", ""), `unknown fault "power-off": want some of pause, crash`},
		{"sandbox", options("", "resume", ""), `unknown fault "resume"`},
		{"sandbox", options("", "create-table", ""), `unknown fault "create-table"`},
		{"sandbox", options("trouble", "", ""), "want wrong-answer, no-leader or a condition"},
		{"sandbox", options("elections 1 since noon", "", ""), `there is no mark "noon"`},
		{"sandbox", options("", "", "read=fast"), `unknown value "fast"`},
		{"cassandra-live", options(explore.NoLeader, "", ""), "cassandra has no leader"},
		{"kudu-3266-log", explore.Options{}, "is recorded"},
	} {
		scene, err := scenes.Find(c.scene)
		require.NoError(t, err)
		_, err = explore.New(scene, c.Options)
		assert.ErrorContains(t, err, c.want)
	}
	assert.Len(t, search(t, "sandbox", options("", "pause,resume", "")).Faults(), 1)
}

// lastStop runs a story with a seed, and returns its last stop and the caption of the first that says something.
func lastStop(t *testing.T, scene *scenes.Scene, seed uint64, says string) (last scenes.Stop, caption string) {
	t.Helper()
	run, err := scene.Run(scenes.Options{Seed: seed})
	require.NoError(t, err)
	i := slices.IndexFunc(run.Stops, func(s scenes.Stop) bool { return strings.Contains(s.Caption, says) })
	require.NotEqual(t, -1, i, says)
	return run.Stops[len(run.Stops)-1], run.Stops[i].Caption
}

func TestTheMajorityWithoutALeaderIsThatOfEachSeed(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	scene := asTold(t, story(t, search(t, "sandbox", options(explore.NoLeader, "", "master-count=5")), 395))
	for seed := uint64(1); seed <= 8; seed++ {
		last, isolated := lastStop(t, scene, seed, "is cut off from everyone")
		require.True(t, last.Occurred, seed)
		majority, leader, ok := strings.Cut(last.Note, " run and reach each other, and they are a majority. ")
		require.True(t, ok, last.Note)
		assert.NotContains(t, majority, isolated[:1], "seed %d: %s", seed, isolated)
		assert.NotContains(t, majority, leader[:1], "seed %d: %s", seed, leader)
	}
}

func TestALeaderThatIsHeardIsNotSaidToReachNobody(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	scene := asTold(t, story(t,
		search(t, "sandbox-etcd", options(explore.NoLeader, "partition,crash,cut", "check-quorum=false")), 136))
	last, _ := lastStop(t, scene, scene.Seed, "The way back still works")
	assert.Contains(t, last.Note, "no majority both hears it and can answer")
}

func TestTheNoteOnIdleConnectionsFitsAStoryWithoutAPause(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	told := story(t, search(t, "sandbox", options("", "isolate,crash,split", "machine=loaded")), 214)
	require.Contains(t, told.Scene, "Over a minute has passed")
	assert.NotContains(t, told.Scene, "paused")
}

func TestAResumeNamesItsFirstSenderOnlyWhereThatIsAskedFor(t *testing.T) {
	testsize.NeedsFull(t)
	for faults, chooses := range map[string]bool{"pause": false, "resume-first": true} {
		s := search(t, "sandbox", options("", faults, ""))
		seed := firstFailure(t, s, 1, 5000)
		require.NotZero(t, seed, faults)
		find, err := s.Tell(seed, nil)
		require.NoError(t, err)
		assert.Equal(t, chooses, strings.Contains(strings.Join(find.Commands, "\n"), " first=client"), faults)
	}
}
