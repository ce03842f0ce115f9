// Package vocab is the typed vocabulary of traces: the keys and values of cells, the kinds of messages, link faults, and the
// annotations of simulations. Producers write texts through it and readers parse them through it, so no wording is known in two
// places.
//
// The texts are part of trace format 1 (docs/trace-format.md) and of the trace hash. Add to them; never reword one.
//
//	b.SetCell(master, group, trace.Memory, vocab.Server.Key("ts-1"), "3 replicas")
//	server, ok := vocab.Server.Name(t.Text(cell.Key)) // "ts-1", true
package vocab

import "strings"

// The keys of cells that a node has at most once in a raft group.
const (
	KeyTerm          = "term"
	KeyVote          = "voted for"
	KeyLastEntry     = "log" // an EntryID
	KeyRole          = "role"
	KeyLeader        = "leader"
	KeyConfig        = "config" // a Config, from the first change on
	KeyPendingConfig = "pending config"
	KeyVoters        = "voters" // from logs: a VoterList
	KeyConfigIndex   = "config index"

	KeyClusterID  = "cluster id"
	KeyReady      = "ready"
	KeyRebuilt    = "rebuilt"        // a Rebuilt
	KeyMoreTables = "further tables" // from logs: there may be tables without a cell

	KeyPhase     = "phase"     // Cassandra's own words, see ParsePhase
	KeyPromised  = "promised"  // a Promise
	KeyAccepted  = "accepted"  // a Proposal
	KeyCommitted = "committed" // a Proposal
)

// Family is a set of cells whose keys name what each is about.
type Family string

// The families, each with what its keys name and what its cells hold.
const (
	Heard     Family = "heard "    // a leader: its term
	UUID      Family = "uuid/"     // another master: its uuid, or Unknown
	Table     Family = "table/"    // a table: a TableRow
	Tablet    Family = "tablet/"   // a tablet: a TabletRow
	Reported  Family = "reported/" // a tablet: the Version that reports gave, or Unknown
	Replicas  Family = "replicas/" // a tablet: the Placement that reports gave, or Unknown
	Server    Family = "server/"   // a registered tablet server
	Tasks     Family = "task/"     // what a master asks of a tablet server: an Attempt
	Replica   Family = "replica/"  // a tablet on a server's disk: a ReplicaData
	Master    Family = "master/"   // a master, to a tablet server: a MasterState
	Dirty     Family = "dirty/"    // a master: the TabletList that it has not acknowledged
	Locations Family = "tablets/"  // a table, in a client's cache
	Value     Family = "key/"      // a key of a store: its value
	Sees      Family = "sees "     // a Cassandra peer: a PeerState

	ServerState Family = "state/" // a tablet server, in the catalog: InMaintenance
)

// Key returns the key of the family's cell about a name.
func (f Family) Key(name string) string { return string(f) + name }

// Name returns what a key is about, and whether it is of the family.
func (f Family) Name(key string) (string, bool) { return strings.CutPrefix(key, string(f)) }

// dirtyForLeader is the key of a tablet server that reports to the leading master only.
const dirtyForLeader = "dirty"

// DirtyKey returns the key of the dirty set kept for a master; "" stands for whichever leads.
func DirtyKey(master string) string {
	if master == "" {
		return dirtyForLeader
	}
	return Dirty.Key(master)
}

// ParseDirtyKey is the inverse of DirtyKey.
func ParseDirtyKey(key string) (master string, ok bool) {
	if key == dirtyForLeader {
		return "", true
	}
	return Dirty.Name(key)
}

// Unknown is the text of a cell whose value nobody has told the node yet.
const Unknown = "unknown"

// InMaintenance is the text of a ServerState cell. A server in no special state has no such cell.
const InMaintenance = "maintenance"
