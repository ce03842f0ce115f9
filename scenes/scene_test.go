package scenes

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/chapter"
)

func find(t testing.TB, id string) *Scene {
	s, err := Find(id)
	require.NoError(t, err)
	return s
}

func run(t testing.TB, s *Scene, o Options) *Run {
	r, err := s.Run(o)
	require.NoError(t, err)
	return r
}

// stopSaying returns the first stop whose caption contains a phrase.
func stopSaying(t testing.TB, r *Run, phrase string) Stop {
	i := slices.IndexFunc(r.Stops, func(stop Stop) bool { return strings.Contains(stop.Caption, phrase) })
	require.GreaterOrEqual(t, i, 0, "no stop says %q", phrase)
	return r.Stops[i]
}

func set(pairs ...string) (all []trace.Setting) {
	for i := 0; i < len(pairs); i += 2 {
		all = append(all, trace.Setting{Key: pairs[i], Value: pairs[i+1]})
	}
	return all
}

// simulations are the scenes that run; the recorded ones need their logs to be read.
func simulations() []*Scene {
	return slices.DeleteFunc(Catalogue(), func(s *Scene) bool { return s.Kind == Recorded })
}

func TestEveryVariantOfEverySceneEndsAsItSays(t *testing.T) {
	for _, s := range simulations() {
		for _, v := range s.Variants {
			r := run(t, s, Options{Variant: v.ID})
			require.Truef(t, r.AsDocumented, "%s %s seed %d: %s", s.ID, v.ID, r.Seed, r.Outcome)
			require.Equal(t, v.Outcome, r.Outcome)
			require.Equal(t, v.Linearizable, *r.Linearizable)
			for _, stop := range r.Stops {
				require.Truef(t, stop.Occurred, "%s %s seed %d: %s: %s", s.ID, v.ID, r.Seed, stop.Caption, stop.Instead)
				require.NotContains(t, stop.Caption, "–", "every placeholder is filled")
				require.LessOrEqual(t, len(stop.Caption), 90, stop.Caption)
				require.NotContains(t, stop.Caption+stop.Note, "{")
			}
		}
	}
}

// A stop is about the node that it shows first, whoever else leads or believes to lead.
func TestAStopIsAboutTheNodeItJudges(t *testing.T) {
	for id, want := range map[string]string{
		"alter-delete-through-failover": "M1 M1 M1 M3 M3 M3 M2 M2 M3 M2",
		"kudu-1353-stuck-alter":         "M1 M1 M1",
		"kudu-3266":                     "A A A A A A A A A A A B",
	} {
		r := run(t, find(t, id), Options{})
		for i, name := range strings.Fields(want) {
			got := "-"
			if n := r.Stops[i].Node; n != 0 {
				got = r.Trace.Node(n).Name
			}
			require.Equalf(t, name, got, "%s, stop %d: %s", id, i+1, r.Stops[i].Caption)
		}
	}
}

func TestHeadingNamesTheTicket(t *testing.T) {
	require.Equal(t, "The stale leader · KUDU-3266", find(t, "kudu-3266").Heading())
	require.Equal(t, "A write on the wrong master · KUDU-422", find(t, "wrong-master-write").Heading())
	for _, source := range []string{"", "nowhere", "our-17", "https://example.com/A-1"} {
		require.Equal(t, "Mine", (&Scene{ID: "mine", Title: "Mine", Source: source}).Heading(), source)
	}
}

// The ticket's walk: A leads, B follows it; the answer is A's, and A believed to lead its old term when it gave it.
func TestKudu3266IsAnsweredByAStaleLeader(t *testing.T) {
	r := run(t, find(t, "kudu-3266"), Options{})
	elected := []string{}
	answers := 0
	cursor := r.Trace.Cursor()
	for i, e := range r.Trace.Events {
		if e.Kind == trace.Elected {
			elected = append(elected, r.Trace.Node(e.Node).ID)
		}
		if e.Kind != trace.Refusal || r.Trace.Text(e.Text) != "NotFound" {
			continue
		}
		answers++
		require.Equal(t, "A", r.Trace.Node(e.Node).ID)
		cursor.Seek(trace.EventID(i))
		a := cursor.Node(e.Node).Groups[0]
		b := cursor.Node(r.Trace.Lookup("B"))
		require.Equal(t, trace.Leader, trace.Role(a.Role.V))
		require.Equal(t, trace.Leader, trace.Role(b.Groups[0].Role.V))
		require.Equal(t, trace.Paused, trace.Process(b.Process.V))
		require.Less(t, a.Term.V, b.Groups[0].Term.V)
	}
	require.Equal(t, []string{"A", "B"}, elected)
	require.Equal(t, 1, answers)
	require.Equal(t, check.NotFoundAfterCreate, staleRead(r).Kind)
}

func staleRead(r *Run) check.Finding {
	for _, f := range r.Findings {
		if f.Kind == check.NotFoundAfterCreate {
			return f
		}
	}
	return check.Finding{}
}

func seeds(t *testing.T, s *Scene, o Options, n uint64) (anomalies int) {
	for seed := uint64(1); seed <= n; seed++ {
		o.Seed = seed
		r := run(t, s, o)
		if r.Outcome == check.Anomaly {
			anomalies++
		}
		require.Equalf(t, r.Outcome == check.Anomaly, !*r.Linearizable, "seed %d: outcome and checker disagree", seed)
		for _, f := range r.Findings {
			require.NotContains(t, []string{check.ElectionSafety, check.LogMatching, check.LeaderCompleteness,
				check.StateMachineSafety}, f.Kind, "seed %d: %s", seed, f.Text)
		}
	}
	return anomalies
}

func TestWithoutTheCauseThereIsNoAnomaly(t *testing.T) {
	testsize.NeedsFull(t)
	s := find(t, "kudu-3266")
	const n = 100
	share := seeds(t, s, Options{}, n)
	require.Greater(t, share, 2, "the anomaly is a race that is lost now and then")
	require.Less(t, share, n-2)
	require.Zero(t, seeds(t, s, Options{Settings: set("client-delay", "2s")}, n), "a client that comes later")
	require.Zero(t, seeds(t, s, Options{Variant: "read-index"}, n))

	source, err := files.ReadFile("lessons/kudu-3266.scene")
	require.NoError(t, err)
	const pause = "\nyour-turn pause first : Get the others to elect a new leader, but do not crash {first}.\n"
	require.Contains(t, string(source), pause)
	text := strings.Replace(string(source), pause, "\n", 1)
	text = strings.Replace(text, "\nresume first\n", "\n", 1)
	text = strings.Replace(text, "\nstop ready leader since paused within 20s", "\nstop ready leader within 20s", 1)
	calm, err := Parse("calm.scene", []byte(text))
	require.NoError(t, err)
	require.Zero(t, seeds(t, calm, Options{}, n), "no pause of the first leader, no anomaly")
}

func TestEveryForkSharesItsPrefix(t *testing.T) {
	testsize.NeedsFull(t)
	s := find(t, "kudu-3266")
	original := run(t, s, Options{})
	requireRan(t, original.Trace)
	every := 7
	if testsize.IsRelease() {
		every = 1
	}
	for i := 0; i < len(original.Trace.Events); i += every {
		at := trace.EventID(i)
		fork := run(t, s, Options{Acts: []engine.Act{{After: at, Command: engine.Command{Verb: "pause",
			Args: []string{"client"}}}}})
		require.Equalf(t, original.Trace.PrefixHash(at), fork.Trace.PrefixHash(at), "fork after event %d", i)
		require.NotEqual(t, original.Hash, fork.Hash)
	}
}

func TestAForkOfAForkAndABadCommand(t *testing.T) {
	s := find(t, "kudu-3266")
	pause := engine.Act{After: 100, Command: engine.Command{Verb: "pause", Args: []string{"C"}}}
	first := run(t, s, Options{Acts: []engine.Act{pause}})
	resume := engine.Act{After: 300, Command: engine.Command{Verb: "resume", Args: []string{"C"}}}
	second := run(t, s, Options{Acts: []engine.Act{pause, resume}})
	require.Equal(t, first.Trace.PrefixHash(300), second.Trace.PrefixHash(300))
	end := trace.EventID(len(first.Trace.Events) - 1)
	last := run(t, s, Options{Acts: []engine.Act{pause, {After: end, Command: resume.Command}}})
	require.Equal(t, first.Trace.PrefixHash(end), last.Trace.PrefixHash(end))
	require.Greater(t, last.Trace.End(), first.Trace.End()+4_000_000, "one sees what a late command does")
	var usage *UsageError
	_, err := s.Run(Options{Acts: []engine.Act{pause, {After: 200, Command: pause.Command}}})
	require.ErrorAs(t, err, &usage)
	require.EqualError(t, err, "C is not running")
}

func TestACommandToAMasterThatStillLearnsWhoTheOthersAre(t *testing.T) {
	first := engine.Act{After: 0, Command: engine.Command{Verb: "campaign", Args: []string{"M1"}}}
	_, err := find(t, "first-start").Run(Options{Acts: []engine.Act{first}})
	require.EqualError(t, err, "M1 has not joined the other masters yet")
}

func TestChoicesThatASceneDoesNotOffer(t *testing.T) {
	s := find(t, "kudu-3266")
	_, err := Find("kudu-1")
	require.ErrorContains(t, err, `unknown scene "kudu-1"; the nearest are kudu-1034, kudu-1374, kudu-`)
	for _, c := range []struct {
		o    Options
		want string
	}{
		{Options{Variant: "magic"}, `unknown variant "magic" of kudu-3266: want one of default, retry, read-index, clock-lease, check-quorum, no-prevote`},
		{Options{Settings: set("speed", "9")}, `unknown setting "speed" of kudu-3266: want one of machine, client,`},
		{Options{Settings: set("machine", "fast")}, `setting machine: unknown value "fast": want one of slow-build, idle, loaded`},
		{Options{Settings: set("pause", "long")}, `setting pause: "long" is not a duration`},
		{Options{Settings: set("heartbeat-interval", "1ms")}, "too short"},
		{Options{Settings: set("paxos", "v1")}, `unknown setting "paxos"`},
		{Options{Settings: set("master-count", "5")}, `kudu-3266 has fixed nodes`},
		{Options{Settings: set("read", "quick")}, `read-index`},
	} {
		_, err := s.Run(c.o)
		var usage *UsageError
		require.ErrorAs(t, err, &usage)
		require.ErrorContains(t, err, c.want)
	}
}

func TestBrokenSceneFilesAreOneLineWithFileAndLine(t *testing.T) {
	paths, err := filepath.Glob("testdata/broken/*.scene")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		source, err := os.ReadFile(path)
		require.NoError(t, err)
		want, body, ok := strings.Cut(string(source), "\n")
		require.True(t, ok)
		_, err = Parse("x.scene", []byte("\n"+body))
		require.EqualError(t, err, strings.TrimPrefix(want, "want: "), path)
	}
}

func TestScenesStandInTheOrderOfTeaching(t *testing.T) {
	var listed, got []string
	for _, c := range chapter.Chapters() {
		listed = append(listed, c.Scenes()...)
	}
	for _, s := range Catalogue() {
		require.NotEmpty(t, s.Chapter, "%s is in no chapter", s.ID)
		got = append(got, s.ID)
	}
	require.Equal(t, listed, got)
}

func FuzzParse(f *testing.F) {
	for _, s := range []string{"kudu-3266.scene", "kudu-3266-test.scene", "cassandra-echo-race.scene", "cassandra-live.scene",
		"challenge-lost-entry.scene", "raft-leader-election.scene"} {
		f.Add(read(s))
	}
	f.Add([]byte(preamble + conditionsScript))
	f.Add([]byte(preamble + strings.Replace(asking, "%s", "within 5s : Who?\nbecause So.\noption role A leader : A.\noption otherwise : B.", 1)))
	f.Fuzz(func(t *testing.T, source []byte) {
		s, err := Parse("x.scene", source)
		if err != nil {
			require.True(t, strings.HasPrefix(err.Error(), "x.scene:"), err.Error())
			require.NotContains(t, err.Error(), "\n")
			return
		}
		require.NotEmpty(t, s.Variants)
	})
}

// The tablets have elections of their own, and their leaders crash with the servers they are on.
func TestAFailoverIsThatOfTheMasters(t *testing.T) {
	for _, id := range []string{"failover", "alter-delete-through-failover", "kudu-1353-stuck-alter"} {
		for seed := uint64(1); seed <= 3; seed++ {
			sample, err := find(t, id).Measure(Options{Seed: seed})
			require.NoError(t, err)
			took := append(sample.Failovers, sample.BurntFailovers...)
			require.Lenf(t, took, 1, "%s seed %d", id, seed)
			require.Greater(t, took[0], trace.Time(500_000), "a follower misses a few heartbeats first")
		}
	}
}

// requireRan fails if no node received a message. Such a run would pass every test that something bad does not happen.
func requireRan(t *testing.T, tr *trace.Trace) {
	t.Helper()
	isReceipt := func(e trace.Event) bool { return e.Kind == trace.Receive }
	require.True(t, slices.ContainsFunc(tr.Events, isReceipt), "no node received a message")
}
