package tserver

import (
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// diskState is a tablet server's hard state, which survives a crash.
type diskState struct {
	tablets []*TabletDisk // in the order of creation
}

// TabletDisk is what a tablet server keeps of a replica through a crash.
type TabletDisk struct {
	Tablet    string
	group     trace.GroupID
	Table     catalog.Table // name, schema and version, as last altered
	Log       *raftnode.Disk
	Rows      map[int64]bool
	Tombstone bool // the data are gone; the term and the vote stay
	elections *sim.Stream
	phases    *sim.Stream
}

// processState is the soft state that lasts as long as the process. A pause keeps it. A crash drops the whole value, so
// a new field needs no code to clear it.
type processState struct {
	masters  []trace.NodeID // as the roster was at the start
	replicas []*Replica     // by slot; nil where one was deleted
	byTablet map[string]*Replica
	byGroup  map[trace.GroupID]*Replica
	beats    []*beat
	incoming []*incomingCopy
	deleted  map[string]bool // tablets that are not to be fetched any more
	cause    trace.EventID   // the event being handled
}

func newProcessState(masters []trace.NodeID, start trace.EventID) processState {
	return processState{
		masters:  slices.Clone(masters),
		byTablet: map[string]*Replica{},
		byGroup:  map[trace.GroupID]*Replica{},
		deleted:  map[string]bool{},
		cause:    start,
	}
}

// leaderState is the soft state of one leadership of a tablet. A replica drops the whole value when it is elected, and
// when it steps down.
type leaderState struct {
	failed  []string          // members that are silent for too long, to a leader
	unknown []string          // voters that have not failed, but did not answer its last call
	behind  []raftnode.Member // that need entries which this leader has collected
}
