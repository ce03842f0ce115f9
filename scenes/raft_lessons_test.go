package scenes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
)

func TestHowManyServersOfAGroupMayFail(t *testing.T) {
	servers := []string{"A", "B", "C", "D", "E"}
	writes := func(size, failed int) Tally {
		script := "lead A\nwait 1s\n"
		for _, server := range servers[size-failed : size] {
			script += "crash " + server + "\n"
		}
		script += "may-time-out put x 1 at=A\nwait 10s\ncount answered put x OK : written\n"
		s, err := Parse("sizes.scene", fmt.Appendf(nil, "-- scene --\nid sizes\ntitle Sizes\nsystem etcd\n"+
			"-- cluster --\nmembers %s\nclients client\n-- variants --\ndefault clean linearizable Any.\n-- script --\n%s",
			strings.Join(servers[:size], " "), script))
		require.NoError(t, err)
		return hunt(t, s, Options{}, testsize.Seeds[uint64](3))
	}
	for size, mayFail := range map[int]int{2: 0, 3: 1, 4: 1, 5: 2} {
		enough, tooFew := writes(size, mayFail), writes(size, mayFail+1)
		assert.Equal(t, enough.Runs, enough.Counts[0].Runs, "%d servers", size)
		assert.Zero(t, tooFew.Counts[0].Runs, "%d servers", size)
	}
}

func TestOnlyTimeoutsStartTheElectionsOfTheElectionLesson(t *testing.T) {
	const shortestTimeout = 1_800_000 // nine heartbeats
	r := run(t, find(t, "raft-leader-election"), Options{})
	require.True(t, r.AsDocumented)
	lastRead, campaigns := map[trace.NodeID]trace.Time{}, map[uint32]int{}
	for _, e := range r.Trace.Events {
		switch {
		case e.Kind == trace.Receive && r.Trace.Events[e.Cause].Kind == trace.Heartbeat:
			lastRead[e.Node] = e.At
		case e.Kind == trace.Campaign:
			campaigns[e.Term]++
			assert.GreaterOrEqual(t, e.At-lastRead[e.Node], trace.Time(shortestTimeout), "term %d", e.Term)
		}
	}
	assert.Equal(t, map[uint32]int{1: 1, 2: 1, 3: 2, 4: 1}, campaigns, "only term 3 has a split vote")
}

func TestTheVoteThatIsDrawnIsTheOneThatWins(t *testing.T) {
	checked := 0
	r := run(t, find(t, "raft-leader-election"), Options{})
	for _, stop := range r.Stops {
		for _, s := range stop.Focus().Subjects {
			isVote := s.Kind == query.MessageSubject && r.Trace.Events[s.Event].Kind == trace.Answer
			if !isVote || !strings.Contains(stop.Caption, "two of three") && !strings.Contains(stop.Caption, "wins term") {
				continue
			}
			reads := func(e trace.Event) bool { return e.Kind == trace.Receive && e.Cause == s.Event }
			assert.True(t, slices.ContainsFunc(r.Trace.Events[:stop.Event+1], reads), stop.Caption)
			checked++
		}
	}
	assert.Equal(t, 2, checked)
}

// The lesson's split vote needs its seed, but its rules do not.
func TestALeaderStepsDownWhenItHearsOfAHigherTermAndNotBefore(t *testing.T) {
	stepDowns := func(heal string) Tally {
		script := "lead A\nwait 3s\nmark cut\nsplit A\nwait for elections 1 since cut within 60s\n" + heal + "\nwait 5s\n" +
			"count steps-down A since cut : steps down"
		return hunt(t, continued(t, "raft-leader-election", "-- script --", script), Options{}, testsize.Seeds[uint64](5))
	}
	healed := stepDowns("heal")
	assert.Equal(t, healed.Runs, healed.Counts[0].Runs)
	assert.Zero(t, stepDowns("wait 5s").Counts[0].Runs)
}

func TestALeaderCountsAMajorityForAnOldEntryAndStillWaits(t *testing.T) {
	for seed := uint64(1); seed <= testsize.Seeds[uint64](5); seed++ {
		for variant, commits := range map[string]bool{"default": false, "own-term": true} {
			r := run(t, find(t, "raft-commit-rule"), Options{Variant: variant, Seed: seed, Details: true})
			require.True(t, r.AsDocumented, "%s, seed %d", variant, seed)
			var index query.Index
			cursor, leader, group := r.Trace.Cursor(), r.Trace.Lookup("A"), r.Trace.MainGroup()
			cursor.Seek(r.Stops[4].Event)
			state, confirmed := index.At(cursor), 0
			for _, member := range state.Hosts(group) {
				if match, _ := state.Match(leader, member, group); match >= 2 {
					confirmed++
				}
			}
			assert.Equal(t, 3, confirmed, "%s, seed %d", variant, seed)
			assert.Equal(t, commits, state.Log(leader, group).Commit >= 2, "%s, seed %d", variant, seed)
		}
	}
}
