// Package callfile reads a file of calls, which has the RPCs of a Raft implementation as one JSON object a line. It
// matches the names of their fields to those in figure 2 of the Raft paper. It does not check any rule.
package callfile

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"tabletop/assets/sorting"
)

// Never is the time of something that did not happen. It is later than all other times.
const Never int64 = math.MaxInt64

// File is a parsed file of calls. Calls and events identify a node by its index in Nodes.
type File struct {
	Nodes  []string
	Calls  []*Call // Calls are the calls of Raft's own RPCs, sorted by the time of sending.
	Events []Event // Events are sorted by time.
	Types  []*Type // Types are sorted by name.
	Lines  int
	Test   *Test // Test is nil if the file does not say how its test ended.
	// CutLine is the number of the last line if that line is incomplete, and otherwise 0.
	CutLine int
	// CompleteUntil is the time up to which no call is missing. It is Never unless the file is cut off or a call has no
	// arguments.
	CompleteUntil int64
	// Shifted is true if the file numbers log entries from 0. The reader has then added 1 to their indexes.
	Shifted bool
	// AtReceivers is true if calls were recorded at their receivers as well as at their senders. The sign of that is a
	// call that was handled but never returned. If it is false, a call whose reply was lost looks like a call that
	// never arrived.
	AtReceivers bool
	// Unused lists the user's corrections of field names that match nothing in the file, as NAME=VALUE.
	Unused []string

	processes [][]Event // processes holds the starts and crashes of each node.
}

// Kind says which of Raft's RPCs a call is.
type Kind uint8

// The kinds of call. Heartbeat is a separate RPC that says nothing about logs. An AppendEntries without entries is an
// Append.
const (
	Other Kind = iota
	Vote
	PreVote
	Append
	Heartbeat
	Snapshot
)

// FromLeader reports whether only a leader sends such calls.
func (k Kind) FromLeader() bool { return k >= Append }

// Outcome says whether the receiver of a call accepted it.
type Outcome uint8

// The outcomes. The outcome is Unknown if the call has no reply, or if the reply does not say.
const (
	Unknown Outcome = iota
	Accepted
	Refused
)

// EntryID identifies a log entry. A Term of 0 means that the term is unknown.
type EntryID struct{ Index, Term int64 }

// Known reports whether both the index and the term are set.
func (e EntryID) Known() bool { return e.Index > 0 && e.Term > 0 }

// Behind reports whether a log that ends in e is less up to date than one that ends in other.
func (e EntryID) Behind(other EntryID) bool {
	return cmp.Or(cmp.Compare(e.Term, other.Term), cmp.Compare(e.Index, other.Index)) < 0
}

// Entry is an entry that a call carries.
type Entry struct {
	EntryID
	Command []byte // Command is JSON, or nil if the entry has no command.
	Digest  uint64 // Digest is a hash of Command, or 0 if the entry has no command.
}

// Call is one RPC.
type Call struct {
	Type                    *Type
	Kind                    Kind
	Outcome                 Outcome
	From, To                int
	Sent, Handled, Returned int64
	// Line and ReplyLine are the lines of the file that hold the call's arguments and its reply.
	Line, ReplyLine int
	Term, ReplyTerm int64
	// Last depends on the kind of call. It is the candidate's last entry in a vote request, the entry at prevLogIndex
	// in an Append, and the last included entry in a Snapshot.
	Last    EntryID
	Entries []Entry
	Commit  int64
	// HasUnknownFlag is true if an argument that the Raft paper does not have is set to true. Such a call may not have
	// its usual meaning.
	HasUnknownFlag bool
	// IndexesUnknown is true if the call may carry entries whose indexes are not known.
	IndexesUnknown bool
	// Blocked is true if the call was sent over a cut link, and nothing shows that it was handled.
	Blocked bool
	// Healed is set for a Blocked call: it is the time at which the link was next healed, or Never.
	Healed int64

	args, reply []byte
	answered    bool // answered is true if the file has a reply to the call, even one without a time.
}

// End returns the last entry that the receiver of an Append or a Snapshot has if it accepts.
func (c *Call) End() EntryID {
	if n := len(c.Entries); n > 0 {
		return c.Entries[n-1].EntryID
	}
	return c.Last
}

// EventKind is what happened to a process or a link.
type EventKind string

// The kinds of events.
const (
	Start EventKind = "start"
	Crash EventKind = "crash"
	Cut   EventKind = "cut"
	Heal  EventKind = "heal"
)

// Event is the start or crash of Node, or a change of the link from Node to Peer.
type Event struct {
	Kind       EventKind
	Node, Peer int
	At         int64
	Line       int
}

// Majority returns how many nodes make a majority.
func (f *File) Majority() int { return len(f.Nodes)/2 + 1 }

// Interrupted reports whether a node crashed or was down at any time between from and to.
func (f *File) Interrupted(node int, from, to int64) bool {
	events := f.processes[node]
	i := sort.Search(len(events), func(i int) bool { return events[i].At >= from })
	wasDown := i > 0 && events[i-1].Kind == Crash
	if wasDown && slices.ContainsFunc(events[i:], func(e Event) bool { return e.Kind == Start }) {
		return true
	}
	if i == len(events) || events[i].At > to {
		return false
	}
	// The node crashed or started within the interval. A start implies an earlier crash, even an unrecorded one. The
	// exception is the node's very first start, if it happens exactly at the time from.
	return events[i].Kind == Crash || i > 0 || events[i].At > from
}

// FirstEvent returns a node's first start or crash between from and to that has one of the given kinds.
func (f *File) FirstEvent(node int, from, to int64, kinds ...EventKind) (Event, bool) {
	events := f.processes[node]
	first := sort.Search(len(events), func(i int) bool { return events[i].At >= from })
	for i := first; i < len(events) && events[i].At <= to; i++ {
		if slices.Contains(kinds, events[i].Kind) {
			return events[i], true
		}
	}
	return Event{}, false
}

// Phase is one of the three stages that a call passes through.
type Phase uint8

// The phases, in the order in which a call passes through them.
const (
	Sent Phase = iota
	Handled
	Returned
)

// At returns when a call reached a phase.
func (c *Call) At(p Phase) int64 { return [...]int64{c.Sent, c.Handled, c.Returned}[p] }

// Moment is the time at which a call reached a phase.
type Moment struct {
	At    int64
	Call  *Call
	Phase Phase
}

// Moments returns the sending, the handling and the return of every call, as far as they happened, sorted by time. At
// equal times these three keep their order within a call. They also come before those of a call that was sent later,
// because the earlier call may have caused the later one.
func (f *File) Moments() []Moment {
	type key struct {
		at int64
		// place orders equal times. It is three times the call's index, plus 0, 1 or 2 for sent, handled or returned.
		place int
	}
	keys := make([]key, 0, 3*len(f.Calls))
	for i, c := range f.Calls {
		for p := Sent; p <= Returned && c.At(p) != Never; p++ {
			keys = append(keys, key{c.At(p), 3*i + int(p)})
		}
	}
	sorting.SortFunc(keys, func(a, b key) int {
		if a.at != b.at {
			return cmp.Compare(a.at, b.at)
		}
		return a.place - b.place
	})
	all := make([]Moment, len(keys))
	for i, k := range keys {
		all[i] = Moment{k.at, f.Calls[k.place/3], Phase(k.place % 3)}
	}
	return all
}
