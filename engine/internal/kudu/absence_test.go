package kudu

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/internal/kudu/client"
	"tabletop/engine/internal/kudu/tserver"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// absences is a run in which servers stay away for so long that a tablet can move twice before they return. A client keeps
// writing meanwhile.
type absences struct {
	rig
	random   *sim.Stream
	isolated map[trace.NodeID]bool
	written  map[uint64]writtenRow // keyed by the number of the operation
}

type writtenRow struct {
	tablet string
	key    int64
}

func absenceSeeds(t testing.TB) uint64 { return testsize.Seeds(testsize.Choose[uint64](t, 2, 8)) }

func startAbsences(t *testing.T, seed uint64, copiesFromAnyLeader bool) *absences {
	a := &absences{isolated: map[trace.NodeID]bool{}, written: map[uint64]writtenRow{}}
	a.rig = startRig(t, seed, func(o *Options) {
		servers(5, Version117())(o)
		o.Masters = []string{"A"}
		o.ConsideredFailed, o.PresumedDead = 3_000_000, 2_000_000
		o.CopyTime = trace.Time(seed%2) * 500_000
		o.copiesFromAnyLeader = copiesFromAnyLeader
	})
	a.random = a.k.Stream("absences")
	a.until(4_000_000)
	require.Equal(t, "OK", a.done("create-table", "t", "hash=6"))
	plan := workloadPlan{tables: []string{"t"}, rest: 3_000_000}
	require.NoError(t, a.startWorkload(a.clients[0], plan, client.Order{Within: 200_000}, trace.NoEvent))
	threads := a.clients[0].Workload().(*workload).threads[1:]
	a.step = func() {
		for _, thread := range threads {
			a.written[thread.operation] = writtenRow{tablet: thread.partition.Tablet, key: thread.lastKey}
		}
		a.k.Step()
	}
	return a
}

func comeBack(p *proc.Process) {
	p.Restart(trace.NoEvent)
	p.Resume(trace.NoEvent)
}

// play takes one server away for a long time, and meanwhile takes others away in turn. Most of the shorter absences are
// also long enough for the server's replicas to be replaced.
func (a *absences) play() {
	const longAbsences, shortAbsences = 3, 3
	master := a.masters[0].Process
	for range longAbsences {
		absent := a.serverOtherThan(nil)
		a.takeAway(absent)
		for range shortAbsences {
			a.pass(1_000_000, 12_000_000)
			other := a.serverOtherThan(absent)
			a.takeAway(other)
			if a.random.Below(6) == 0 {
				master.Crash(trace.NoEvent)
			}
			a.pass(3_000_000, 12_000_000)
			comeBack(master)
			comeBack(other.Process)
			a.cutOff(other, false)
		}
		a.pass(1_000_000, 12_000_000)

		// At first the server reaches only one other. Otherwise it would hear of a newer term before it could act.
		comeBack(absent.Process)
		a.cutOff(absent, true)
		other := a.serverOtherThan(absent)
		a.network.Link(absent.ID, other.ID).Cut = false
		a.network.Link(other.ID, absent.ID).Cut = false
		if a.random.Below(4) > 0 {
			master.Crash(trace.NoEvent)
		}
		a.pass(5_000_000, 12_000_000)
		a.cutOff(absent, false)
		comeBack(master)
		a.pass(0, 5_000_000)
	}
}

func (a *absences) pass(least, most trace.Time) {
	a.until(a.k.Now() + a.random.Between(least, most))
	a.collectSomeLogs()
}

func (a *absences) serverOtherThan(excluded *tserver.TabletServer) *tserver.TabletServer {
	for {
		s := a.servers[a.random.Below(int64(len(a.servers)))]
		if s != excluded {
			return s
		}
	}
}

func (a *absences) takeAway(s *tserver.TabletServer) {
	switch a.random.Below(4) {
	case 0:
		s.Process.Crash(trace.NoEvent)
	case 1:
		s.Process.Pause(trace.NoEvent)
	default:
		a.cutOff(s, true)
	}
}

func (a *absences) cutOff(s *tserver.TabletServer, cut bool) {
	a.isolated[s.ID] = cut
	for i := range trace.NodeID(len(a.masters) + len(a.servers)) {
		other := i + 1
		a.network.Link(s.ID, other).Cut = cut || a.isolated[other]
		a.network.Link(other, s.ID).Cut = cut || a.isolated[other]
	}
}

func (a *absences) collectSomeLogs() {
	for _, s := range a.servers {
		for _, d := range s.Disks() {
			r := s.Replica(d.Tablet)
			isOpen := r != nil && r.Raft() != nil && s.Process.State() == trace.Running
			if isOpen && a.random.Below(8) == 0 {
				r.CollectLog()
			}
		}
	}
}

// hasMajority reports whether most voters of a tablet's newest configuration run and have their data.
func (a *absences) hasMajority(tablet string) bool {
	var newest *tserver.TabletDisk
	var surviving []trace.NodeID
	for _, s := range a.servers {
		for _, d := range s.Disks() {
			if d.Tablet != tablet || d.Tombstone {
				continue
			}
			if newest == nil || d.Log.Members().Index > newest.Log.Members().Index {
				newest = d
			}
			if s.Process.State() == trace.Running {
				surviving = append(surviving, s.ID)
			}
		}
	}
	// A voter that needs entries which the leader has collected cannot store any further entry. The same is true in
	// Kudu.
	if leader := a.tabletLeader(tablet); leader != nil {
		isBehind := func(id trace.NodeID) bool { return slices.Contains(leader.Behind(), leader.MemberOn(id)) }
		surviving = slices.DeleteFunc(surviving, isBehind)
	}
	votes, voters := 0, newest.Log.Members().Voters
	for _, voter := range voters {
		if slices.Contains(surviving, voter.Node()) {
			votes++
		}
	}
	return votes > len(voters)/2
}

func (a *absences) describe(tablet string) (text string) {
	for _, s := range a.servers {
		for _, d := range s.Disks() {
			if d.Tablet == tablet {
				last, _ := d.Log.LastIndex()
				text += fmt.Sprintf("\n%s (%s): tombstone %t, log %d.%d, applied %d, members %v",
					s.Name, s.Process.State(), d.Tombstone, d.Log.LastTerm(), last, d.Log.Applied(), d.Log.Members())
			}
		}
		if r := s.Replica(tablet); r != nil && r.Leading() {
			text += fmt.Sprintf(", reports %+v", r.Report())
		}
	}
	return text
}

func (a *absences) requireRecovered(tablet string) {
	leader := a.tabletLeader(tablet)
	require.NotNil(a.t, leader, "no leader: %s", a.describe(tablet))
	report := leader.Report()
	require.Len(a.t, report.Consensus.Voters, 3, a.describe(tablet))
	for _, voter := range report.Consensus.Voters {
		r := a.serverNamed(voter).Replica(tablet)
		require.NotNil(a.t, r, a.describe(tablet))
		require.Equal(a.t, leader.Rows, r.Rows, a.describe(tablet))
	}
}

func TestLongAbsencesLoseNoRowAndEveryTabletWithAMajorityRecovers(t *testing.T) {
	for seed := range absenceSeeds(t) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			a := startAbsences(t, seed, false)
			a.play()
			a.do("stop-workload")

			// First one server stays dead, and then it comes back too.
			a.heal()
			a.serverOtherThan(nil).Process.Crash(trace.NoEvent)
			for _, allRun := range []bool{false, true} {
				a.until(a.k.Now() + 90_000_000)
				for _, tablet := range a.masters[0].Disk().Rows.Tablets {
					if allRun || a.hasMajority(tablet.ID) {
						a.requireRecovered(tablet.ID)
					}
				}
				a.heal()
			}

			recorded := a.b.Trace()
			require.Empty(t, check.Invariants(recorded))
			acknowledged := 0
			for _, op := range trace.Operations(recorded) {
				if op.Verb == "write" && op.Result == "OK" {
					acknowledged++
					row := a.written[recorded.Events[op.Invoke].Index]
					require.True(t, a.tabletLeader(row.tablet).Rows[row.key], "%+v is lost", row)
				}
			}
			require.Greater(t, acknowledged, 50)
		})
	}
}

func TestLongAbsencesFindTheRogueLeaderIfTombstonesAcceptAnyCopy(t *testing.T) {
	testsize.NeedsFull(t)
	caught := 0
	for seed := range absenceSeeds(t) {
		a := startAbsences(t, seed, true)
		playUntilRaftPanics(a)
		if len(check.Invariants(a.b.Trace())) > 0 {
			caught++
		}
	}
	t.Logf("%d of %d seeds violate Raft's safety", caught, absenceSeeds(t))
	require.NotZero(t, caught)
}

// playUntilRaftPanics plays the absences, and stops quietly if raft panics. Raft does so when a tablet has split into
// two groups and their logs meet.
func playUntilRaftPanics(a *absences) {
	defer func() {
		reason := recover()
		if reason != nil && !strings.HasPrefix(fmt.Sprint(reason), "raft: ") {
			panic(reason)
		}
	}()
	a.play()
}
