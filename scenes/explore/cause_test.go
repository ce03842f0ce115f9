package explore_test

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/explore"
)

func TestAFindNamesItsCauseAndItsLesson(t *testing.T) {
	for name, c := range map[string]struct {
		scene string
		explore.Options
		cause, lesson, why string
	}{
		"stale leader": {"sandbox", options("", "split", ""), "a stale leader", "kudu-3266",
			"With local reads it asks nobody whether it still leads."},
		"lease": {"sandbox", options("", "suspend", "read=clock-lease"), "a lease that lasted too long",
			"lease-clock", "its clock has fallen behind"},
		"lost write": {"sandbox-etcd", options("", "power-off", "sync=after-ack"), "a lost write", "",
			"the earlier write is not in its log"},
		"stale ring": {idleRing, options("", "forget,partition", "paxos=v1"), "a stale ring",
			"cassandra-two-rings", "its ring lacked"},
		"no leader": {"sandbox-etcd", options(explore.NoLeader, "cut", "check-quorum=false"),
			"a leader that blocks the others", "raft-livelock",
			"starts no election"},
		// The client of 0.7 takes a table that exists for its own work. There is a stale leader too, but that one does
		// not answer.
		"unknown":   {"sandbox", options("", "", "read=read-index version=0.7"), "", "", "a majority first confirmed"},
		"condition": {"sandbox", options("elections 2 since start", "crash", ""), "", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "condition")
			t.Parallel()
			told := story(t, search(t, c.scene, c.Options), 1)
			scene, lesson := asTold(t, told), ""
			if told.Resembles != nil {
				lesson = told.Resembles.ID
			}
			assert.Equal(t, [2]string{c.cause, c.lesson}, [2]string{told.Cause, lesson})
			assert.Contains(t, told.Why, c.why)
			assert.Contains(t, scene.Title, c.cause)
			assert.Equal(t, name != "condition", len(scene.Remember) > 0)
			for _, command := range told.Commands {
				assert.NotContains(t, strings.Join(scene.Remember, " "), command)
			}
		})
	}
}

func TestTheRuleOfAWrongAnswerIsThatOfEachSeed(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	scene, rules := parse(t, story(t, search(t, "sandbox", options("", "split", "")), 1).Scene), map[string]bool{}
	for seed := uint64(1); seed <= 40; seed++ {
		run, err := scene.Run(scenes.Options{Seed: seed})
		require.NoError(t, err)
		last := run.Stops[len(run.Stops)-1]
		for wrong := range check.Illegal(run.Trace, run.Findings) {
			if rule := query.DecidingRule(run.Trace, wrong); last.Occurred {
				require.Contains(t, rule, run.Trace.Node(run.Trace.Events[wrong].Peer).Name+" answers from its own memory")
				assert.Contains(t, last.Note, rule)
				rules[rule] = true
			}
		}
	}
	assert.Greater(t, len(rules), 1, "the seeds have different leaders")
}

func TestAFindMarksTheClientsCutLink(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	told := story(t, search(t, "sandbox", explore.Options{}), 1)
	require.Equal(t, []string{"isolate leader-1", "create-table table-1", "heal", "open-table table-1"}, told.Commands)
	run, err := parse(t, told.Scene).Run(scenes.Options{Variant: "without-3"})
	require.NoError(t, err)
	last := run.Stops[len(run.Stops)-1]
	i := slices.IndexFunc(last.Focus().Subjects, func(s query.Subject) bool { return s.Kind == query.LinkSubject })
	require.NotEqual(t, -1, i)
	link := last.Focus().Subjects[i]
	assert.Equal(t, trace.Client, run.Trace.Node(link.Node).Kind)
	assert.True(t, slices.ContainsFunc(query.LinkFaults(run.Trace, last.Event), func(f query.LinkFault) bool {
		return f.Severed && f.Links(link.Node, link.Peer)
	}))
	assert.Contains(t, last.Note, "The client cannot reach "+run.Trace.Node(link.Peer).Name+".")
}

// The long test uses the number of runs that the manual states. The short test only checks that the offered settings
// find a failure quickly.
func TestWhatIsExpectedToHoldHoldsAndWhatIsOfferedDoesNot(t *testing.T) {
	testsize.NeedsFull(t)
	for _, c := range []struct{ scene, find, settings string }{
		{"sandbox-etcd", "", ""}, {"sandbox-etcd", explore.NoLeader, ""}, {idleRing, "", ""},
		{"sandbox", "", "read=read-index"}, {"sandbox", explore.NoLeader, "check-quorum=true"},
	} {
		t.Run(path.Base(c.scene)+" "+c.find, func(t *testing.T) {
			t.Parallel()
			o, runs := options(c.find, "", c.settings), uint64(50)
			if testsize.IsRelease() {
				runs = 3000
			}
			s := search(t, c.scene, o)
			require.NotNil(t, s.Guarantee())
			assert.Zero(t, firstFailure(t, s, 1, runs))
			require.NotEmpty(t, s.Guarantee().Weaker)
			for _, w := range s.Guarantee().Weaker {
				weaker := search(t, c.scene, explore.Options{Find: c.find, Faults: w.Faults, Settings: w.Settings})
				assert.Nil(t, weaker.Guarantee(), w.Text)
				assert.NotZero(t, firstFailure(t, weaker, 1, 300), w.Text)
			}
		})
	}
}

func TestNothingIsExpectedToHoldWhereItMayNot(t *testing.T) {
	for _, c := range []struct{ scene, find, faults, settings string }{
		{"sandbox", "", "", "read=read-index version=0.7"}, {"sandbox", "", "", "read=clock-lease"},
		{idleRing, "", "", "replication-factor=1"},
		{idleRing, "", "join", ""}, {"sandbox-etcd", "elections 2 since start", "", ""},
		{"etcd-slow-disk", explore.NoLeader, "", ""},
	} {
		assert.Nil(t, search(t, c.scene, options(c.find, c.faults, c.settings)).Guarantee(), c)
	}
	assert.NotNil(t, search(t, idleTablets, options("", "", "read=read-index")).Guarantee(), "its script only creates a table")
}
