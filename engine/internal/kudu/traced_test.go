package kudu

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/internal/catalog"
	"tabletop/engine/internal/kudu/master"
	"tabletop/engine/internal/kudu/tserver"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
)

// The picture is drawn from the trace alone. This test runs random faults, and checks at random instants that the logs
// and the replica maps in the trace equal the engine's own disks and memory.
func TestTracedLogAndMapAreTheEngines(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	guessing := Version07()
	guessing.ComparesSchemas = false
	for name, b := range map[string]Behaviour{"0.7": guessing, "0.10": Version010(), "1.17": Version117()} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			seen := map[string]int{}
			for seed := uint64(1); seed <= 2+stressSeeds(t)/20; seed++ {
				s := &stress{seed: seed, rig: rig{t: t, k: sim.New(seed), b: trace.NewBuilder(trace.Header{Seed: seed})}}
				s.b.KeepDetails()
				s.Stream = s.k.Stream("stress")
				s.System = New(s.k, s.b, s.constants(b))
				w := &watcher{stress: s, random: rand.New(rand.NewPCG(seed, 0)), seen: seen}
				s.step = func() {
					s.k.Step()
					if w.random.IntN(600) == 0 {
						w.compare()
					}
				}
				s.Start()
				s.run()
			}
			for _, mark := range []string{"applied", "uncommitted", "L", "F"} {
				require.NotZero(t, seen[mark], "%s was never compared", mark)
			}
			t.Log(seen)
		})
	}
}

type watcher struct {
	*stress
	random *rand.Rand
	cursor *trace.Cursor
	index  query.Index
	state  query.State
	seen   map[string]int
}

func (w *watcher) compare() {
	t := w.b.Trace()
	if w.cursor == nil || w.cursor.Trace() != t {
		w.cursor = t.Cursor()
	}
	w.cursor.SeekTime(w.k.Now())
	w.state = w.index.At(w.cursor)

	logs := map[string]*raftnode.Disk{}
	for _, m := range w.masters {
		logs[m.Name] = m.Disk().Log
	}
	w.compareLogs("", logs)
	if server := w.servers[w.random.IntN(len(w.servers))]; len(server.Disks()) > 0 {
		tablet := server.Disks()[w.random.IntN(len(server.Disks()))].Tablet
		clear(logs)
		for _, s := range w.servers {
			if d := diskOf(s, tablet); d != nil {
				logs[s.Name] = d.Log
			}
		}
		if len(logs) > 0 {
			w.compareLogs(server.Env.Tablets.Of(tablet), logs)
		}
	}
	w.compareMap(w.masters[w.random.IntN(len(w.masters))])
}

func diskOf(s *tserver.TabletServer, tablet string) *tserver.TabletDisk {
	if i := slices.IndexFunc(s.Disks(), func(d *tserver.TabletDisk) bool { return d.Tablet == tablet && !d.Tombstone }); i >= 0 {
		return s.Disks()[i]
	}
	return nil
}

func (w *watcher) where() string { return fmt.Sprintf("seed %d at %d µs", w.seed, w.k.Now()) }

func (w *watcher) compareLogs(tablet string, disks map[string]*raftnode.Disk) {
	group, got := w.masters[0].Env.Catalog, map[string][]string{}
	for _, hosted := range w.state.HostedTablets() {
		if hosted.Tablet == tablet {
			group = hosted.Group
		}
	}
	for _, host := range w.state.Hosts(group) {
		name := w.state.Trace().Node(host).Name
		for _, e := range w.state.Log(host, group).Entries(0) {
			state := "uncommitted"
			if e.Applied {
				state = "applied"
			} else if e.Committed {
				state = "committed"
			}
			got[name] = append(got[name], fmt.Sprintf("%d t%d %s", e.Index, e.Term, state))
			w.seen[state]++
		}
	}
	want := map[string][]string{}
	for name, d := range disks {
		if d == nil {
			continue
		}
		first, _ := d.FirstIndex()
		last, _ := d.LastIndex()
		hard, _, _ := d.InitialState()
		entries, _ := d.Entries(first, last+1, math.MaxUint64)
		for _, e := range entries {
			state := "uncommitted"
			if e.GetIndex() <= d.Applied() {
				state = "applied"
			} else if e.GetIndex() <= hard.GetCommit() {
				state = "committed"
			}
			want[name] = append(want[name], fmt.Sprintf("%d t%d %s", e.GetIndex(), e.GetTerm(), state))
		}
	}
	require.Equal(w.t, want, got, "%s, log of %q", w.where(), tablet)
}

// symbol returns a letter for a server's role in a tablet: L for the leader, F for a follower, N for a non-voter, and
// "" for no member. Elsewhere S means a replica that is stored but has no known role.
func symbol(c catalog.Consensus, server string) string {
	switch {
	case slices.Contains(c.NonVoters, server):
		return "N"
	case !slices.Contains(c.Voters, server):
		return ""
	case c.Leader == server:
		return "L"
	}
	return "F"
}

func (w *watcher) compareMap(m *master.Master) {
	if len(w.state.NodesOf(trace.TabletServer)) < len(w.servers) {
		return
	}
	read := w.state.ReplicaMap(m.ID, m.Env.Catalog)
	ids := map[string]string{}
	for _, row := range m.Disk().Rows.Tablets {
		ids[m.Env.Tablets.Of(row.ID)] = row.ID
	}
	for _, s := range w.servers {
		for _, d := range s.Disks() {
			ids[m.Env.Tablets.Of(d.Tablet)] = d.Tablet
		}
	}
	var onDisk, onServers, inMemory string
	var traced [3]string
	symbols := map[query.ReplicaRole]string{query.Leading: "L", query.Following: "F", query.NonVoting: "N", query.Stored: "S"}
	for row, s := range w.servers {
		for column, tablet := range read.Tablets {
			id := ids[tablet.Tablet]
			add := func(to *string, symbol string) {
				if symbol != "" {
					*to += fmt.Sprint(row, symbol, " ")
				}
			}
			if i := slices.IndexFunc(m.Disk().Rows.Tablets, func(t catalog.Tablet) bool { return t.ID == id }); i >= 0 {
				add(&onDisk, symbol(placed(m.Disk().Rows.Tablets[i]), s.Name))
			}
			add(&onServers, actual(s, id))
			isThisSquare := func(q query.Square) bool { return q.Server == row && q.Tablet == column }
			if i := slices.IndexFunc(read.Squares, isThisSquare); i >= 0 {
				q := read.Squares[i]
				add(&inMemory, w.remembered(m, id, s, q))
				for shelf, role := range []query.ReplicaRole{q.Disk, q.Memory, q.Actual} {
					add(&traced[shelf], symbols[role])
					w.seen[symbols[role]]++
				}
			}
		}
	}
	require.Equal(w.t, [3]string{onDisk, inMemory, onServers}, traced, "%s, map of %s", w.where(), m.Name)
	if m.Image() == nil {
		return
	}
	for _, tablet := range read.Tablets {
		_, listed := m.Image().Tablet(ids[tablet.Tablet])
		if version, reported := m.Image().Reported(ids[tablet.Tablet]); listed && reported {
			require.EqualValues(w.t, version, tablet.Reported, "%s: %s in the memory of %s", w.where(), tablet, m.Name)
		}
	}
}

// placed returns the members in a tablet's catalog row. It returns none unless the tablet is running, because a trace
// records only those.
func placed(row catalog.Tablet) catalog.Consensus {
	if row.State != catalog.TabletRunning {
		return catalog.Consensus{}
	}
	return row.Consensus
}

func actual(s *tserver.TabletServer, tablet string) string {
	r := s.Replica(tablet)
	switch {
	case diskOf(s, tablet) == nil:
		return ""
	case r == nil || r.Raft() == nil:
		return "S"
	case r.Raft().Role() == trace.Leader:
		return "L"
	case r.Raft().Role() == trace.Learner:
		return "N"
	}
	return "F"
}

// remembered returns the symbol that a replica should have in a master's memory. The engine does not track which
// servers have reported a tablet, so that fact is taken from the trace. Whether the tablet was reported at all, and the
// server's role, come from the engine.
func (w *watcher) remembered(m *master.Master, tablet string, s *tserver.TabletServer, q query.Square) string {
	placement, byReports := m.ReplicaMap()[tablet], w.options.Behaviour.ReplicaMap
	if q.Report == trace.NoEvent {
		if byReports && placement.Leader == s.Name {
			return "L"
		}
		return ""
	}
	require.NotNil(w.t, m.Image(), "%s: %s has no memory", w.where(), m.Name)
	_, reported := m.Image().Reported(tablet)
	require.True(w.t, reported, "%s: %s has no report of %s", w.where(), m.Name, m.Env.Tablets.Of(tablet))
	if row, _ := m.Image().Tablet(tablet); !byReports {
		placement = placed(row)
	}
	return cmp.Or(symbol(placement, s.Name), "S")
}
