package timeline

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// LeaderClaim says that Node acted as the leader of Group in Term, according to other nodes' logs. For example, they
// rejected a message that it sent as leader, or named it as the leader that had failed.
type LeaderClaim struct {
	Node  roster.NodeIndex
	Group string
	Term  uint64
}

// LeaderEvidence collects what other nodes logged about one node's leadership of one term.
type LeaderEvidence struct {
	LeaderClaim
	// First is the earliest fact that shows the leadership.
	First *Fact
	// Last is the latest time at which a line directly shows that the node still acted as leader.
	Last corrected.Time
	// Contacts has an entry for each follower that lost the leader, or that followed it until the follower's own
	// process ended.
	Contacts []LastContact
	// Timeout is the longest time, in microseconds, from a follower's last message from the leader until the follower
	// notices the loss.
	Timeout int64
}

// LastContact records that the follower Node was still hearing from its leader at the time At. This is inferred from
// the follower's election timeout, so it does not hold if the follower was paused then.
type LastContact struct {
	Node roster.NodeIndex
	At   corrected.Time
}

// Until returns the latest time at which the node is known to have acted as leader. The argument holds each node's
// known pauses, and may be nil.
func (t *LeaderEvidence) Until(pauses []Spans) corrected.Time { return max(t.Last, t.Missed(pauses)) }

// Missed returns the latest time at which any follower in Contacts still heard from the leader, or 0 if there are none.
// If a follower was paused at that time, the start of its pause counts instead, because the messages that it read on
// resuming may have been old.
func (t *LeaderEvidence) Missed(pauses []Spans) (last corrected.Time) {
	for _, l := range t.Contacts {
		if int(l.Node) < len(pauses) {
			if i, ok := pauses[l.Node].Open(l.At, l.At); ok {
				l.At = pauses[l.Node].From[i]
			}
		}
		last = max(last, l.At)
	}
	return last
}

// EndFact returns an inferred fact that ends the leadership just after last, which is the latest time for which there
// is evidence of it.
func (t *LeaderEvidence) EndFact(last corrected.Time) Fact {
	return Fact{
		At: last + 1, Raw: int64(last + 1), Node: t.Node, Peer: roster.None,
		InferredKind: trace.Note, Provenance: trace.Inferred, Ends: true,
		Ref:    logfile.NoLine,
		Detail: &InferredDetail{Group: t.Group, Words: "no longer reported as leader", Evidence: t},
	}
}

// AddLoss records that the node which logged f lost contact with the leader. It must still have heard from the leader
// one Timeout earlier.
func (t *LeaderEvidence) AddLoss(f *Fact) {
	t.Contacts = append(t.Contacts, LastContact{f.Node, f.At.Add(-t.Timeout)})
}

// When returns the time at which, according to f, the leader was still active. That is normally the time of f. If f
// starts an election, it is one Timeout earlier, because the candidate had not heard from the leader for that long.
func (t *LeaderEvidence) When(f *Fact) corrected.Time {
	if f.Kind == text.Stands {
		return f.At.Add(-t.Timeout)
	}
	return f.At
}

// VoteExchange is one vote request and its response, as far as the logs show them.
type VoteExchange struct {
	From, To roster.NodeIndex
	Group    string
	Term     uint64
	Pre      bool
	Granted  bool
	Refused  bool // The connection was refused at once, because the voter's process was not running.
	Unsent   bool // The request was never sent, because the candidate could not connect in time.
	// These are the indexes of the facts in which the request was sent, received and answered, and in which the
	// candidate logged the answer or the election's result. An index is -1 if there is no such line.
	Sent, Received, Answered, Heard int
	// Sure is true if the lines can belong to only one campaign. Only then may the exchange be used to compare the two
	// nodes' clocks.
	Sure bool
}
