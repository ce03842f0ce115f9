// Package callfile reads a file of calls: the RPCs of some Raft, one JSON object a line. It matches the names of their fields to those of
// the paper's figure 2, and judges nothing.
package callfile

import (
	"cmp"
	"math"
	"slices"
	"sort"
)

// Never is the time of what did not happen. It is later than all others.
const Never int64 = math.MaxInt64

// File is a file of calls. Nodes are given by their place in Nodes.
type File struct {
	Nodes  []string
	Calls  []*Call // of Raft, by the time of sending
	Events []Event // by time
	Types  []*Type // by name
	Lines  int
	Test   *Test // nil if the file does not say how its test ended
	// CutLine is the number of a last line that was cut off, 0 for none.
	CutLine int
	// CompleteUntil is the time up to which no call is missing: Never unless the file is cut off or a call has no arguments.
	CompleteUntil int64
	// Shifted says that the logs count from 0, so that 1 was added to their indexes.
	Shifted bool
	// AtReceivers says that some call was recorded as handled before or without its return. In other files a call whose reply was
	// lost looks like one that never arrived.
	AtReceivers bool
	// Unused are the corrections that fit nothing in the file, as they were given.
	Unused []string

	processes [][]Event // the starts and crashes of each node
}

// Kind is what a call is for.
type Kind uint8

// The kinds. A Heartbeat is an RPC of its own that says nothing of logs; an AppendEntries without entries is an Append.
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

// Outcome is what a reply says.
type Outcome uint8

// The outcomes. Unknown is that of a call without a reply, or whose reply has no field for it.
const (
	Unknown Outcome = iota
	Accepted
	Refused
)

// EntryID names a log entry. A Term of 0 is unknown.
type EntryID struct{ Index, Term int64 }

// Known reports whether it names an entry.
func (e EntryID) Known() bool { return e.Index > 0 && e.Term > 0 }

// Behind reports whether a log that ends in e is less up to date than one that ends in other.
func (e EntryID) Behind(other EntryID) bool {
	return cmp.Or(cmp.Compare(e.Term, other.Term), cmp.Compare(e.Index, other.Index)) < 0
}

// Entry is an entry that a call carries.
type Entry struct {
	EntryID
	Command []byte // JSON, nil if there is none
	Digest  uint64 // of the command, 0 if there is none
}

// Call is one RPC.
type Call struct {
	Type                    *Type
	Kind                    Kind
	Outcome                 Outcome
	From, To                int
	Sent, Handled, Returned int64
	Line, ReplyLine         int // that hold its arguments and its reply
	Term, ReplyTerm         int64
	// Last is a candidate's last entry, the entry before those of an Append, or the last one that a snapshot includes.
	Last    EntryID
	Entries []Entry
	Commit  int64
	// Flagged says that an argument which the paper does not have is true, so that the call may not mean what it seems to.
	Flagged bool
	// Unplaced says that it may carry entries whose indexes are not known.
	Unplaced bool
	// Blocked says that it was sent over a link that was cut, and that nothing shows that it was handled.
	Blocked bool
	// Healed is when the link of a Blocked call was healed next.
	Healed int64

	args, reply []byte
	answered    bool // it has a reply, though perhaps no time for it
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

// Majority returns how many nodes make one.
func (f *File) Majority() int { return len(f.Nodes)/2 + 1 }

// Interrupted reports whether a node crashed, or was down, at some time between two others.
func (f *File) Interrupted(node int, from, to int64) bool {
	events := f.processes[node]
	i := sort.Search(len(events), func(i int) bool { return events[i].At >= from })
	// A start without a crash before it is a restart all the same, unless it is the first thing known of the node.
	return i > 0 && events[i-1].Kind == Crash && slices.ContainsFunc(events[i:], func(e Event) bool { return e.Kind == Start }) ||
		i < len(events) && events[i].At <= to && (events[i].Kind == Crash || i > 0 || events[i].At > from)
}

// FirstEvent returns a node's first start or crash within two times, whichever of some kinds comes first.
func (f *File) FirstEvent(node int, from, to int64, kinds ...EventKind) (Event, bool) {
	events := f.processes[node]
	for i := sort.Search(len(events), func(i int) bool { return events[i].At >= from }); i < len(events) && events[i].At <= to; i++ {
		if slices.Contains(kinds, events[i].Kind) {
			return events[i], true
		}
	}
	return Event{}, false
}

// Phase is one of the moments of a call.
type Phase uint8

// The phases, in the order that they have at one time.
const (
	Sent Phase = iota
	Handled
	Returned
)

// At returns when a call reached a phase.
func (c *Call) At(p Phase) int64 { return [...]int64{c.Sent, c.Handled, c.Returned}[p] }

// Moment is a phase of a call.
type Moment struct {
	At    int64
	Call  *Call
	Phase Phase
}

// Moments returns all that happened to the calls, by time. At one time a call's own phases keep their order, and the end of
// an earlier call comes before the sending of a later one, which it may have caused.
func (f *File) Moments() []Moment {
	type key struct {
		at    int64
		place int // the call's, and the phase
	}
	keys := make([]key, 0, 3*len(f.Calls))
	for i, c := range f.Calls {
		for p := Sent; p <= Returned && c.At(p) != Never; p++ {
			keys = append(keys, key{c.At(p), 3*i + int(p)})
		}
	}
	slices.SortFunc(keys, func(a, b key) int {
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
