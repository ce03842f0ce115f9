package query

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Health is nearly what Kudu's ksck would say of a tablet. But ksck calls one that is being copied recovering, and
// counts one whose replicas disagree about its configuration as unavailable.
type Health uint8

// The healths, the worst last. A tablet without a running majority is Unavailable. Otherwise it is UnderReplicated if a
// voter does not run, or if it has fewer voters than it was made with. The time that an election takes is not counted.
const (
	Healthy Health = iota
	UnderReplicated
	Unavailable
)

func (h Health) String() string {
	return [...]string{"healthy", "under-replicated", "unavailable"}[h]
}

// ReplicaStatus says whether a replica takes part in its tablet, and why not.
type ReplicaStatus uint8

// The statuses.
const (
	ReplicaRuns ReplicaStatus = iota
	ServerDown
	ServerPaused
	ServerUnreached // the other servers' logs say so; whether its process runs is not known
	ReplicaStarting
	ReplicaCopying
	ReplicaFailed
	ReplicaMissing // the configuration has it, and its server does not
	ServerUnknown  // no log tells whether it runs. It counts as running, so Health is a lower bound
)

// TabletReplica is a member of a tablet's raft group.
type TabletReplica struct {
	Server trace.NodeID
	Source trace.NodeID // of the copy that is under way; 0 without one, or if it is not known
	Status ReplicaStatus
	Voter  bool
	Leads  bool // it runs, and leads the latest term that any running replica leads
}

// TabletStatus is a tablet from one event on.
type TabletStatus struct {
	Since    trace.EventID
	Health   Health
	Wanted   int             // its replication factor
	Replicas []TabletReplica // by server; none once it is deleted
	// Partial says that its configuration is not known, so it may have more replicas. Those are taken to run.
	Partial bool
	// Unknown says that nothing is known to be wrong with it, but that no log would show that either.
	Unknown bool
}

// Voters returns how many of the tablet's voters run, and how many it has or should have.
func (s TabletStatus) Voters() (running, of int) {
	for _, r := range s.Replicas {
		if !r.Voter {
			continue
		}
		of++
		if r.Status == ReplicaRuns || r.Status == ServerUnknown {
			running++
		}
	}
	if s.Partial {
		running += max(0, s.Wanted-of)
	}
	return running, max(of, s.Wanted)
}

// Leader returns the server that leads the tablet, 0 if none is known to.
func (s TabletStatus) Leader() trace.NodeID {
	for _, r := range s.Replicas {
		if r.Leads {
			return r.Server
		}
	}
	return 0
}

// TabletHistory is a tablet through a whole trace.
type TabletHistory struct {
	vocab.TabletName // its last one. Number is 0 in a trace from logs
	Group            trace.GroupID
	Cluster          int
	Statuses         []TabletStatus
	Copies           []*TabletCopy

	tableSize  int  // as a cell declares it, 0 if none does
	incomplete bool // likewise
}

// At returns the tablet's status behind an event, and whether it existed then.
func (h *TabletHistory) At(e trace.EventID) (TabletStatus, bool) {
	i := sort.Search(len(h.Statuses), func(i int) bool { return h.Statuses[i].Since > e })
	if i == 0 {
		return TabletStatus{}, false
	}
	return h.Statuses[i-1], len(h.Statuses[i-1].Replicas) > 0
}

// TabletCopy is a server's fetching a replica from another.
type TabletCopy struct {
	Tablet         *TabletHistory
	Source, Target trace.NodeID // Source is 0 if it is not known
	Began          trace.EventID
	Completed      trace.EventID // NoEvent if it did not complete
}

// Tablets is the health of all tablets through a trace, of logs or of a simulation. It must not be changed.
type Tablets struct {
	All    []*TabletHistory // in the order in which they appear
	Copies []*TabletCopy    // by their beginnings

	changes history[struct{}] // the events at which any status begins
	tables  []*TableHistory   // made when they are asked for
}

// TabletReader reads the tablets of one run, and goes on where it was as that grows. The zero value is ready.
type TabletReader struct{ reader *tabletReader }

// Read returns the tablets of a trace, which extends any that was read before.
func (r *TabletReader) Read(t *trace.Trace) *Tablets {
	if r.reader == nil {
		r.reader = newTabletReader()
	}
	r.reader.readAll(t)
	return r.reader.Tablets
}

// AllTablets returns those of the whole trace, also behind the cursor.
func (s State) AllTablets() *Tablets { return s.index.tabletReader.Read(s.Trace()) }

// LastChange returns the last event up to one at which any tablet changed, NoEvent if none had.
func (t *Tablets) LastChange(e trace.EventID) trace.EventID {
	_, since := t.changes.at(e)
	return since
}
