package trace

import "slices"

// Traits are the properties that a system declares, so that readers of its traces need not know its name. They are
// stored in the header, and are not hashed. Read them with vocab.TraitsOf, which also handles files that have none.
type Traits struct {
	// Raft says that nodes have roles, terms and logs, and that messages with package vocab's raft labels are raft's
	// messages.
	Raft bool `json:"raft,omitempty"`
	// Ballots says that the system runs Paxos. The Term of a message then holds a ballot, and a node's Note events
	// record what the node decided.
	Ballots bool `json:"ballots,omitempty"`
	// Ring says that nodes have tokens on a ring.
	Ring bool `json:"ring,omitempty"`
	// Catalog says that masters keep tables, and that tablet servers report to them.
	Catalog bool `json:"catalog,omitempty"`
	// Disks says that a write is pending until it is synced. Such a system accepts slow-disk, stall-disk and power-off.
	Disks bool `json:"disks,omitempty"`
	// Clocks says that each node measures time by its own clock. Such a system accepts clock-rate and suspend.
	Clocks bool `json:"clocks,omitempty"`
	// Operations tell the linearizability checker what each of the clients' verbs does. For a verb that is not listed,
	// the checker uses the same rules as for a history that was imported from real clients.
	Operations []OperationModel `json:"operations,omitempty"`
}

// OperationModel declares that a client's verb operates on a register. The register's key is the word after the verb.
type OperationModel struct {
	Verb   string `json:"verb"`
	Effect Effect `json:"effect"`
	// Refusals are the results which say that the operation had no effect, such as "Aborted".
	Refusals []string `json:"refusals,omitempty"`
}

// Effect is what an operation does to its register. After the result TimedOut or Unavailable, it is unknown whether the
// effect happened.
type Effect string

// These are the values of Effect. The comment on each shows how a client's request is written. After the colon it lists
// the results that leave no doubt about what happened.
const (
	Reads   Effect = "read"   // VERB KEY: the value, or NotFound
	Writes  Effect = "write"  // VERB KEY = VALUE: OK
	Swaps   Effect = "cas"    // VERB KEY OLD NEW, where OLD may be NotFound: applied, or not applied
	Deletes Effect = "delete" // VERB KEY: OK, or NotFound
)

// model returns the declared model of a verb, or nil if there is none.
func (t *Traits) model(verb string) *OperationModel {
	if t == nil {
		return nil
	}
	if i := slices.IndexFunc(t.Operations, func(m OperationModel) bool { return m.Verb == verb }); i >= 0 {
		return &t.Operations[i]
	}
	return nil
}

// SystemOfCalls is the system name of a trace that was made from a file of calls. Such a file records the RPCs between
// the nodes of any Raft implementation.
const SystemOfCalls = "raft"

// OfCalls reports whether the trace was made from a file of calls, which records the RPCs of some Raft implementation.
// The times in such a trace count from the start of the recording, and are not times of day.
func (h Header) OfCalls() bool { return h.Origin.Known && h.System == SystemOfCalls }
