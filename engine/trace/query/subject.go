package query

import (
	"strings"

	"tabletop/engine/trace"
)

// SubjectKind says which part of the picture a Subject refers to.
type SubjectKind uint8

// The kinds of subject. Each comment names the fields of Subject that the kind uses.
const (
	NoSubject      SubjectKind = iota
	NodeSubject                // The node Node.
	MessageSubject             // The message that Event sends from Node to Peer.
	EntrySubject               // The entry with Index or Name that is in Node's log, or is missing from it.
	DroppedSubject             // The entries that Node last removed from its log.
	CellSubject                // The cell Name on Node's Shelf. Index is the log entry that set it, or 0.
	ShelfSubject               // Node's memory or disk, as Shelf says.
	InboxSubject               // The messages that Node has read since its last pause, and those still unread.
	// AnswerSubject: the last answer to the client Node. Event sends it, or is NoEvent if nobody answered.
	AnswerSubject
	LinkSubject        // The faulty link between Node and Peer.
	QuorumsSubject     // The quorums of the last two ballots.
	RaceSubject        // The race between two threads of the coordinator Node; see EchoRace.
	NoLeaderSubject    // The time without a leader before the last election.
	FlowSubject        // An arrow for all messages from Node to Peer, styled by Fate. It needs OmitState.
	FullReportsSubject // The master Node's list of the servers that have sent it a full report.
	TimeoutSubject     // Node's election timeout.
	LeaseSubject       // Node's lease.
	ClockSubject       // Node's clock.
	IndexSubject       // The position Index in all logs.
	HoldersSubject     // The members that have the entry Name of Node's log.
	VotersSubject      // Node, and the running members that it can ask for a vote.
	SizesSubject       // A chart of how many nodes make a majority in groups of two to five.
	// TabletSubject: the tablet with the number Index in the first table, or that whole table if Index is 0.
	TabletSubject
	CountdownSubject // The time left until the tablets' leaders give up on the silent server Node.
	OutageSubject    // A workload's first interval without a successful write, from Event on.
	// RacerSubject: an event of a race that has yet to happen at Node. Index is the racer's number, 1 or 2. Peer sends
	// the message that brings the event about, and is 0 if Node acts by itself.
	RacerSubject
)

// Fate says whether the messages that a FlowSubject stands for were delivered, failed, or were never sent.
type Fate uint8

// The fates that a flow of messages can have.
const (
	Delivered Fate = iota
	Failed
	NotSent
)

// Subject is a part of the picture that a stop is about. The picture always draws it, and highlights it.
type Subject struct {
	Kind       SubjectKind
	Node, Peer trace.NodeID
	Event      trace.EventID
	Index      uint64
	Shelf      trace.Shelf
	Fate       Fate
	// Name is the key of a cell. If it ends in "*", it matches all keys with that prefix. For an entry, Name is a
	// prefix of the entry's name.
	Name     string
	Words    string   // Words is a label to draw beside the subject, or "".
	Measured Measured // Measured applies only to an OutageSubject.
	// Phrase is the words with which the sentence beside the picture refers to the subject, or "". They get the
	// subject's colour and number. Several subjects may share a phrase.
	Phrase string
}

// Measured is how long an outage lasted on a real cluster. The zero value says that it was not measured.
type Measured struct{ Shortest, Longest trace.Time }

// Includes reports whether highlighting s also highlights thing, which is one item of the picture. A subject whose Name
// is a prefix can include several items.
func (s Subject) Includes(thing Subject) bool {
	if s.Kind != thing.Kind || s.Node != thing.Node && s.Kind != LinkSubject {
		return false
	}
	switch s.Kind {
	case MessageSubject, OutageSubject:
		return s.Event == thing.Event
	case TabletSubject, RacerSubject:
		return s.Index == thing.Index
	case EntrySubject:
		return s.Index == thing.Index || s.Index == 0 && strings.HasPrefix(thing.Name, s.Name)
	case CellSubject:
		prefix, several := strings.CutSuffix(s.Name, "*")
		return s.Shelf == thing.Shelf && (s.Name == thing.Name || several && strings.HasPrefix(thing.Name, prefix))
	case IndexSubject:
		return s.Index == thing.Index
	case FlowSubject:
		return s.Peer == thing.Peer
	case ShelfSubject:
		return s.Shelf == thing.Shelf
	case LinkSubject:
		return LinkFault{A: s.Node, B: s.Peer}.Links(thing.Node, thing.Peer)
	}
	return true
}

// Sends reports whether the subject is a message, or an answer to a client, that the event e sends.
func (s Subject) Sends(e trace.EventID) bool {
	return (s.Kind == MessageSubject || s.Kind == AnswerSubject) && s.Event == e
}

// Omitted is a set of elements that the picture leaves out, because a lesson does not need them.
type Omitted uint16

// The elements that can be left out.
const (
	OmitTimeouts    Omitted = 1 << iota // The arcs that show election timeouts.
	OmitVersions                        // Schema versions.
	OmitRing                            // The ring's line, its key, and the label that says whose ring it is.
	OmitState                           // Everything but the nodes' names and the subjects.
	OmitIdleServers                     // Tablet servers that have no logs, unless the focus is about them.
	OmitVotes                           // The messages of elections, unless a stop is about them.
	OmitServers                         // All tablet servers.
	OmitCatalog                         // Everything specific to Kudu. The masters are drawn as plain raft members.
	OmitUnread                          // The stack of unread messages beside a node, unless a stop points at its inbox.
)

// Started returns the last of the Start and Crash events at time 0, with which a simulation sets up its processes. It
// returns NoEvent if the trace has none, or is from logs.
func Started(t *trace.Trace) trace.EventID {
	last := trace.NoEvent
	for id := 0; id < len(t.Events) && t.Events[id].At == 0 && !t.Header.Origin.Known; id++ {
		if kind := t.Events[id].Kind; kind == trace.Start || kind == trace.Crash {
			last = trace.EventID(id)
		}
	}
	return last
}
