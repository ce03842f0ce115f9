package trace

import "slices"

// Traits is what a system declares of itself, so that readers of its traces need not know its name. They are stored in the
// header, outside the hash. Read them with vocab.TraitsOf, which also knows the files that have none.
type Traits struct {
	// Raft says that nodes have roles, terms and logs, and that messages labelled as in package vocab are raft's.
	Raft bool `json:"raft,omitempty"`
	// Ballots says that the term of a message is a Paxos ballot, and that a node's notes are its decisions.
	Ballots bool `json:"ballots,omitempty"`
	// Ring says that nodes have tokens on a ring.
	Ring bool `json:"ring,omitempty"`
	// Catalog says that masters keep tables, and that tablet servers report to them.
	Catalog bool `json:"catalog,omitempty"`
	// Disks says that a write is pending until it is synced. The system then takes slow-disk, stall-disk and power-off.
	Disks bool `json:"disks,omitempty"`
	// Clocks says that nodes time everything by clocks of their own. The system then takes clock-rate and suspend.
	Clocks bool `json:"clocks,omitempty"`
	// Operations tell the checker what clients' verbs do. One that is not listed is read as in a client history.
	Operations []OperationModel `json:"operations,omitempty"`
}

// OperationModel declares a client's verb as an operation on a register, whose key is the word behind the verb.
type OperationModel struct {
	Verb   string `json:"verb"`
	Effect Effect `json:"effect"`
	// Refusals are the results which say that the operation had no effect, such as "Aborted".
	Refusals []string `json:"refusals,omitempty"`
}

// Effect is what an operation does to its register. The results TimedOut and Unavailable leave open whether it did.
type Effect string

// The effects, each with the text of its Invoke and the results that are definite.
const (
	Reads   Effect = "read"   // VERB KEY: the value, or NotFound
	Writes  Effect = "write"  // VERB KEY = VALUE: OK
	Swaps   Effect = "cas"    // VERB KEY OLD NEW, where OLD may be NotFound: applied, or not applied
	Deletes Effect = "delete" // VERB KEY: OK, or NotFound
)

// model returns what is declared of a verb, nil for nothing.
func (t *Traits) model(verb string) *OperationModel {
	if t == nil {
		return nil
	}
	if i := slices.IndexFunc(t.Operations, func(m OperationModel) bool { return m.Verb == verb }); i >= 0 {
		return &t.Operations[i]
	}
	return nil
}

// SystemOfCalls is the system of a trace that is made from a file of calls: any Raft.
const SystemOfCalls = "raft"

// OfCalls reports whether the trace is made from a file of calls. Its time counts from the first of them, and is no time of the day.
func (h Header) OfCalls() bool { return h.Origin.Known && h.System == SystemOfCalls }
