package master

import (
	"maps"

	"tabletop/engine/catalog"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
)

// Disk is a master's hard state, which survives a crash.
type Disk struct {
	Log  *raftnode.Disk // the sys catalog's log, with the term, the vote and the members
	Rows catalog.Rows   // the sys catalog, as far as the log has been applied
	Met  bool           // it has met the other masters, at the first start

	blank      bool   // that start ended before there was a configuration to write
	generation uint16 // how often the disk was wiped
}

// processState is the soft state that lasts as long as the process. A pause keeps it. A crash replaces the whole value,
// so a new field needs no code to clear it.
type processState struct {
	raft     *raftnode.Node // nil until the master has met or joined the others
	registry Registry
	leader   leaderState
	loading  uint64 // term being loaded for, 0 for none

	// Requests that wait for their answers. They can outlast a leadership: the next leader may commit a write.
	writes   catalogWriter
	reads    []pendingRead
	changes  []changing
	listings []*listing
	// storingStates is true while a write of the states of tablet servers is under way.
	storingStates bool

	unmet   []trace.NodeID // whose uuids a first start still waits for
	joining *joining       // by itself
	doomed  string         // why the process ends when it has done what it is at
	// failsTasks has every task fail for good (catalog_manager_fail_ts_rpcs, a flag for tests that is set at run time).
	failsTasks bool
}

func newProcessState(m *Master) processState {
	return processState{
		writes: catalogWriter{master: m},
		leader: leaderState{tasks: taskRunner{master: m}},
	}
}

// leaderState is the soft state of one leadership. Loading the catalog replaces the whole value. As in Kudu, stepping
// down does not clear it: a deposed master stops serving from it, but goes on with its tasks.
type leaderState struct {
	readyTerm uint64                       // the term for which the catalog was loaded, 0 if this process has never led
	image     *catalog.Image               // the loaded catalog, with the schema versions that tablets have reported since
	replicas  map[string]catalog.Consensus // by tablet, as reported: 0.7 finds tablets' leaders here alone
	tasks     taskRunner
}

// newLeaderState loads the catalog from disk. What only reports can tell starts empty, which is how the leader of
// KUDU-1353 comes to know a tablet but not its replicas.
func newLeaderState(m *Master, term uint64) leaderState {
	state := leaderState{
		readyTerm: term,
		image:     catalog.Load(m.disk.Rows),
		replicas:  map[string]catalog.Consensus{},
		tasks:     taskRunner{master: m},
	}
	if m.options.FollowersRead {
		// Under this proposal, the master has kept the map current while it was a follower.
		maps.Copy(state.replicas, m.memory.leader.replicas)
	}
	return state
}
