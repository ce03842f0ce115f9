package query

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Health is nearly what Kudu's ksck would report for a tablet. The differences are that ksck reports a tablet that is
// being copied as recovering, and a tablet whose replicas disagree about its configuration as unavailable.
type Health uint8

// The states of health, from best to worst. A tablet without a running majority is Unavailable. Otherwise it is
// UnderReplicated if a voter is not running, or if it has fewer voters than it was created with. A tablet that is
// merely electing a leader stays healthy.
const (
	Healthy Health = iota
	UnderReplicated
	Unavailable
)

func (h Health) String() string {
	return [...]string{"healthy", "under-replicated", "unavailable"}[h]
}

// ReplicaStatus says whether a replica takes part in its tablet and, if not, why.
type ReplicaStatus uint8

// The statuses of a replica.
const (
	ReplicaRuns ReplicaStatus = iota
	ServerDown
	ServerPaused
	ServerUnreached // Other servers log that they cannot reach the server. Whether it runs is not known.
	ReplicaStarting
	ReplicaCopying
	ReplicaFailed
	ReplicaMissing // The configuration lists the replica, but its server does not have it.
	ServerUnknown  // No log shows whether the server runs. It counts as running, so the real Health may be worse.
)

// TabletReplica is a member of a tablet's raft group.
type TabletReplica struct {
	Server trace.NodeID
	// Source is the server from which the replica is being copied. It is 0 if there is no copy, or if its source is not
	// known.
	Source trace.NodeID
	Status ReplicaStatus
	Voter  bool
	// Leads is true if the replica runs and is the leader. If several claim to be, only the one in the highest term
	// leads.
	Leads bool
}

// TabletStatus is the state of a tablet from the event Since on.
type TabletStatus struct {
	Since    trace.EventID
	Health   Health
	Wanted   int             // Wanted is the replication factor.
	Replicas []TabletReplica // Replicas are sorted by server. A deleted tablet has none.
	// Partial is true if the tablet's configuration is not known, so that it may have more replicas. Those are assumed
	// to run.
	Partial bool
	// Unknown is true if the tablet may look healthy only because the logs that would show a fault are missing.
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

// Leader returns the server that leads the tablet, or 0 if no leader is known.
func (s TabletStatus) Leader() trace.NodeID {
	for _, r := range s.Replicas {
		if r.Leads {
			return r.Server
		}
	}
	return 0
}

// TabletHistory is the history of one tablet over a whole trace.
type TabletHistory struct {
	vocab.TabletName // TabletName is the tablet's latest name. Its Number is 0 in a trace from logs.
	Group            trace.GroupID
	Cluster          int
	Statuses         []TabletStatus
	Copies           []*TabletCopy

	tableSize  int  // tableSize is the table's number of tablets according to a KeyTable cell, or 0.
	incomplete bool // incomplete is true if a tablet of this table could have been unhealthy without the logs showing it.
}

// At returns the tablet's status just after an event, and whether the tablet existed then.
func (h *TabletHistory) At(e trace.EventID) (TabletStatus, bool) {
	i := sort.Search(len(h.Statuses), func(i int) bool { return h.Statuses[i].Since > e })
	if i == 0 {
		return TabletStatus{}, false
	}
	return h.Statuses[i-1], len(h.Statuses[i-1].Replicas) > 0
}

// TabletCopy is the copying of a replica from one server to another.
type TabletCopy struct {
	Tablet         *TabletHistory
	Source, Target trace.NodeID // Source is 0 if it is not known.
	Began          trace.EventID
	Completed      trace.EventID // Completed is NoEvent if the copy did not complete.
}

// Tablets is the health of all tablets over a whole trace, from logs or from a simulation. Callers must not change it.
type Tablets struct {
	All    []*TabletHistory // All is in the order in which the tablets first appear.
	Copies []*TabletCopy    // Copies are in the order in which they began.

	changes history[struct{}] // changes holds the events at which any tablet's status changes.
	tables  []*TableHistory   // tables caches the result of Tables.
}

// TabletReader reads the tablets of one run. As the run grows, it reads only the new events. The zero value is ready to
// use.
type TabletReader struct{ reader *tabletReader }

// Read returns the tablets of a trace. The trace must extend any trace that was read before.
func (r *TabletReader) Read(t *trace.Trace) *Tablets {
	if r.reader == nil {
		r.reader = newTabletReader()
	}
	r.reader.readAll(t)
	return r.reader.Tablets
}

// AllTablets returns the tablets of the whole trace, including what happens after the cursor.
func (s State) AllTablets() *Tablets { return s.index.tabletReader.Read(s.Trace()) }

// LastChange returns the last event at or before e at which any tablet changed, or NoEvent.
func (t *Tablets) LastChange(e trace.EventID) trace.EventID {
	_, since := versionAt(t.changes, e)
	return since
}
