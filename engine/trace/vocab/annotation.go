package vocab

import (
	"strconv"

	"tabletop/engine/trace"
)

// A simulation annotates its events with the types below. It also annotates an event with a Config when a member
// applies that configuration. See trace.Annotation.

// DiskLog is a member's whole log. A simulation attaches it whenever the log changes outside raft: at a start, a copy
// or a compaction.
type DiskLog struct {
	Compacted       uint64   // Compacted is the last index that the log no longer holds.
	Terms           []uint32 // Terms has the term of each entry after Compacted.
	Commit, Applied uint64
}

// EntryName says what a log entry does: "create table-1".
type EntryName struct {
	EntryID
	Name string
}

// Match is the index up to which a leader knows that a follower's log agrees with its own.
type Match struct {
	Follower    trace.NodeID
	Term, Index uint64
}

// Identity holds a Kudu master's name as a raft member, and its uuid. Both change if the master gets an empty disk.
type Identity struct {
	Member
	UUID string
}

// TabletName gives a tablet's id, its table, and its number in that table. Numbers count from 1.
type TabletName struct {
	Tablet, Table string
	Number        int
}

// String returns "orders #1", or the tablet's id where its table is not known.
func (n TabletName) String() string {
	if n.Table == "" {
		return n.Tablet
	}
	return n.Table + " #" + strconv.Itoa(n.Number)
}

// CachedLeader says that a client has changed its cached leader of a tablet without asking a master. An empty Leader
// means that the client knows no leader.
type CachedLeader struct{ Tablet, Leader string }

// Workload marks an Invoke that a workload made, rather than a user's command.
type Workload struct {
	Since trace.Time // Since is when the workload was started.
	// ChecksExistence is set if the workload only asks whether tables exist, so that "not found" is an answer and no failure.
	ChecksExistence bool
	// Steady is set if the workload sends at a fixed rate, whether or not its earlier requests have been answered.
	Steady bool
}

// FullReportHad records that a master has had a full report of a tablet server's tablets, and so will not ask for
// another. It is used only under the setting with which a master never asks a server twice. A Term of 0 means that the
// master no longer counts the server as having reported.
type FullReportHad struct {
	Server trace.NodeID
	Term   uint64
}

// LoadedFromDisk says that a node has copied a cell from its disk into its memory, where it has the same key.
type LoadedFromDisk struct{ Key string }

// StoredServers is the list of tablet servers on a master's disk. Only some settings make masters keep that list.
type StoredServers struct{ Names []string }

// NoOp is the EntryName of the empty entry with which a leader begins its term.
const NoOp = "no-op"
