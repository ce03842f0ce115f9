package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/replay"
)

// masters returns an incident of three Kudu masters, of which A leads. Each fault is written as "TIME VERB NODE".
func masters(t *testing.T, faults ...string) *recorded.Incident {
	t.Helper()
	in := &recorded.Incident{Members: []recorded.Node{{Name: "A"}, {Name: "B"}, {Name: "C"}}, Heartbeat: 500_000}
	for _, fault := range faults {
		words := strings.Fields(fault)
		at, err := trace.ParseDuration(words[0])
		require.NoError(t, err)
		in.Causes = append(in.Causes, recorded.Cause{At: at, Recorded: at, Verb: words[1], Nodes: words[2:], Leads: "A"})
	}
	return in
}

func changeOf(t *testing.T, in *recorded.Incident, id string) remedy.Change {
	t.Helper()
	change, found := remedy.Find(remedy.Of(in), id)
	require.True(t, found, id)
	return change
}

func TestWhenAChangeOfMastersIsRelevant(t *testing.T) {
	for name, c := range map[string]struct {
		change string
		faults []string
		want   bool
	}{
		"the majority was never lost":   {remedy.MoreMasters, []string{"1s crash B", "2s restart B", "3s crash A"}, false},
		"five would keep a majority":    {remedy.MoreMasters, []string{"1s crash B", "2s crash A"}, true},
		"five would lose it too":        {remedy.MoreMasters, []string{"1s crash B", "2s crash A", "3s crash C"}, false},
		"there was time to replace":     {remedy.ReplaceMaster, []string{"1s crash B", "11s crash A"}, true},
		"there was no time to replace":  {remedy.ReplaceMaster, []string{"1s crash B", "10s crash A"}, false},
		"the first master came back":    {remedy.ReplaceMaster, []string{"1s crash B", "20s crash A", "30s restart B"}, false},
		"the crashes were not planned":  {remedy.OneAtATime, []string{"1s crash B", "2s crash A"}, false},
		"pre-vote against a cut":        {remedy.PreVote, []string{"1s split B"}, true},
		"pre-vote against a crash":      {remedy.PreVote, []string{"1s crash A"}, false},
		"check-quorum against a cut":    {remedy.CheckQuorum, []string{"1s split A"}, true},
		"check-quorum against a freeze": {remedy.CheckQuorum, []string{"1s pause A"}, false},
	} {
		change, _ := remedy.Find(remedy.Of(masters(t, c.faults...)), c.change)
		assert.Equal(t, c.want, change.Bears, name)
	}
}

func TestPlannedStopsAreMadeOneAfterTheOther(t *testing.T) {
	in := masters(t, "1s crash B", "2s crash A", "5s restart B", "6s restart A")
	for i := range in.Causes {
		in.Causes[i].Planned = true
	}
	in.Causes = changeOf(t, in, remedy.OneAtATime).Causes
	absences := in.Absences(in.Members)
	assert.Len(t, absences, 2)
	assert.Equal(t, 1, recorded.MostAbsent(absences))
}

func TestTheTimeToReplaceAMasterIsTheRecordedOneRoundedDown(t *testing.T) {
	in := masters(t, "0s crash B", "20s crash A", "35s restart A")
	in.Causes[1].Recorded = 95_700_000 // The scene has shortened the wait.
	assert.Equal(t, "replace the lost master within 95 s", changeOf(t, in, remedy.ReplaceMaster).Title)
}

func TestTheFlagForPreVoteDependsOnTheSystemAndItsVersion(t *testing.T) {
	in := masters(t)
	assert.Equal(t, "--unlock_experimental_flags --raft_enable_pre_election=true", changeOf(t, in, remedy.PreVote).Flag)
	in.KeyValue, in.Etcd = true, true
	for minor, want := range map[int]string{3: "", 4: "--pre-vote=true"} {
		in.Stated.Version = replay.Version{Major: 3, Minor: minor}
		assert.Equal(t, want, changeOf(t, in, remedy.PreVote).Flag)
	}
}

func TestOnlyATableThatLostATabletGetsMoreReplicas(t *testing.T) {
	for _, c := range []struct {
		variant      string
		worst        query.Health
		before, want int
	}{
		{remedy.MoreReplicas, query.Unavailable, 1, 3},
		{remedy.MoreReplicas, query.Unavailable, 3, 5},
		{remedy.MoreReplicas, query.Unavailable, 5, 5},
		{remedy.MoreReplicas, query.UnderReplicated, 3, 3},
		{remedy.NoSingleReplicas, query.Unavailable, 1, 3},
		{remedy.NoSingleReplicas, query.Unavailable, 3, 3},
		{remedy.AsRecorded, query.Unavailable, 1, 1},
	} {
		table := recorded.PlacedTable{Replicas: c.before, Tablets: []recorded.PlacedTablet{{Worst: c.worst}}}
		assert.Equal(t, c.want, remedy.ReplicasIn(c.variant, table), c)
	}
}

// singleReplica returns an incident of the tablet servers x and y, of which x has a tablet's only replica.
func singleReplica(t *testing.T, faults ...string) *recorded.Incident {
	in := masters(t, faults...)
	in.Servers, in.MastersRecovered = []recorded.Node{{Name: "x"}, {Name: "y"}}, true
	tablets := []recorded.PlacedTablet{{Servers: []int{0}, Worst: query.Unavailable}}
	in.Placement = &recorded.Placement{Tables: []recorded.PlacedTable{{Replicas: 1, Tablets: tablets}}}
	return in
}

func TestAFaultAfterAllServersWereDownGetsItsCure(t *testing.T) {
	for faults, want := range map[string]bool{
		"1s crash x y":                             false,
		"1s crash x y, 5s restart x y":             false,
		"1s crash x y, 5s restart y":               true,
		"1s crash x y, 5s restart x y, 9s pause x": true,
		"1s crash x y, 5s restart x y, 9s pause y": false,
	} {
		_, found := remedy.Find(remedy.Of(singleReplica(t, strings.Split(faults, ", ")...)), remedy.NoSingleReplicas)
		assert.Equal(t, want, found, faults)
	}
}

func TestOnlyARecoveredClusterIsToldHowToAddMembersOrReplicas(t *testing.T) {
	assert.Empty(t, changeOf(t, singleReplica(t, "1s crash x"), remedy.MoreReplicas).Flag)
	assert.NotEmpty(t, changeOf(t, singleReplica(t, "1s crash x", "5s restart x"), remedy.MoreReplicas).Flag)
	for _, recovered := range []bool{false, true} {
		in := masters(t, "1s crash B", "20s crash A")
		in.MastersRecovered = recovered
		assert.Empty(t, changeOf(t, in, remedy.ReplaceMaster).Link)
		in.KeyValue, in.Etcd = true, true
		assert.Equal(t, recovered, changeOf(t, in, remedy.MoreMembers).Link != "")
	}
}

func TestAClientMovesOnlyAfterItsOwnMemberFails(t *testing.T) {
	in := masters(t, "1s crash A", "9s crash B")
	in.KeyValue, in.Etcd, in.Patience = true, true, 2e6
	in.Clients, in.Workloads = []recorded.Node{{Name: "b"}}, []recorded.Workload{{At: "B"}}
	assert.Equal(t, trace.Time(11e6), changeOf(t, in, remedy.OtherMember).Causes[2].At)
}
