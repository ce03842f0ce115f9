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
	// Contacts says when the followers last heard from this leader. A follower gets an entry when it loses contact with
	// the leader, or when its own process ends while it is still following.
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

// Missed returns the latest time at which a follower still heard from the leader, or 0 if t.Contacts is empty. A paused
// follower hears nothing, and reads only old messages when it resumes. So a contact that falls within the follower's
// pause is moved back to the start of that pause.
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

// EndFact returns an inferred fact that marks the end of the leadership. The argument is the latest time at which the
// node is known to have led, and the fact is placed one microsecond later.
func (t *LeaderEvidence) EndFact(last corrected.Time) Fact {
	return Fact{
		At: last + 1, Raw: int64(last + 1), Node: t.Node, Peer: roster.None,
		InferredKind: trace.Note, Provenance: trace.Inferred, Ends: true,
		Ref:    logfile.NoLine,
		Detail: &InferredDetail{Group: t.Group, Words: "no longer reported as leader", Evidence: t},
	}
}

// AddLoss takes a fact in which a follower notices that it has lost the leader, and records their last contact.
// Noticing takes at most t.Timeout, so the contact is dated that long before the fact.
func (t *LeaderEvidence) AddLoss(f *Fact) {
	t.Contacts = append(t.Contacts, LastContact{f.Node, f.At.Add(-t.Timeout)})
}

// When takes a fact that mentions the leader, and returns the time at which it shows the leader to be active. That is
// normally the fact's own time. For the start of an election, t.Timeout is subtracted, because a candidate campaigns
// only after it has waited for the leader in vain.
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
	// These are indexes into the timeline's facts, or -1 if no line shows the step. The candidate sends the request
	// (Sent). The voter reads it (Received) and votes (Answered). Finally the candidate logs the vote or the election's
	// result (Heard).
	Sent, Received, Answered, Heard int
	// Sure is true if the candidate's and the voter's lines are certainly about the same request, and not about
	// different campaigns for the same term. Only then may their timestamps be used to compare the two nodes' clocks.
	Sure bool
}
