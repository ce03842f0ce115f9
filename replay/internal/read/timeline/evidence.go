package timeline

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// LeaderClaim is what others state of a leader's belief: that they refused what it sent as leader of Term, that it was named as
// the one that led until it failed.
type LeaderClaim struct {
	Node  roster.NodeIndex
	Group string
	Term  uint64
}

// LeaderEvidence is all that others state of one claim.
type LeaderEvidence struct {
	LeaderClaim
	First    *Fact          // the one that shows it first
	Last     corrected.Time // until when it is known to have held
	Contacts []LastContact  // those who lost the leader, or followed it until their process ended
	Timeout  int64          // how long ago who misses it may have heard of it
}

// LastContact is who lost a leader of which it had heard at a moment, unless it slept then.
type LastContact struct {
	Node roster.NodeIndex
	At   corrected.Time
}

// Until returns until when a claim is known to have held, with the pauses of each node as far as they are known. Who slept found what
// the leader had sent before when it woke.
func (t *LeaderEvidence) Until(still []Spans) corrected.Time { return max(t.Last, t.Missed(still)) }

// Missed returns until when those heard of a leader who then lost it, 0 if nobody did.
func (t *LeaderEvidence) Missed(still []Spans) (last corrected.Time) {
	for _, l := range t.Contacts {
		if int(l.Node) < len(still) {
			if i, ok := still[l.Node].Open(l.At, l.At); ok {
				l.At = still[l.Node].From[i]
			}
		}
		last = max(last, l.At)
	}
	return last
}

// EndFact is where a leadership ends of which nothing more is known.
func (t *LeaderEvidence) EndFact(last corrected.Time) Fact {
	return Fact{At: last + 1, Raw: int64(last + 1), Node: t.Node, Peer: roster.None, InferredKind: trace.Note, Ends: true,
		Detail: &InferredDetail{Group: t.Group, Words: "no longer reported as leader", Evidence: t}, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}}
}

// AddLoss takes in that a node lost the leader.
func (t *LeaderEvidence) AddLoss(f *Fact) {
	t.Contacts = append(t.Contacts, LastContact{f.Node, f.At.Add(-t.Timeout)})
}

// When returns the moment of which a claim tells: who stands had last heard of the leader before it missed it, a heartbeat
// more to be sure.
func (t *LeaderEvidence) When(f *Fact) corrected.Time {
	if f.Kind == text.Stands {
		return f.At.Add(-t.Timeout)
	}
	return f.At
}

// VoteExchange is a call for a vote and its answer, as far as lines tell.
type VoteExchange struct {
	From, To roster.NodeIndex
	Group    string
	Term     uint64
	Pre      bool
	Granted  bool
	Refused  bool // at once, by the machine of a process that was gone
	Unsent   bool // its sender could not connect in time
	// The lines: sent, received and answered are facts, heard the decision or the line of the answer's arrival; -1 for
	// those that do not exist.
	Sent, Received, Answered, Heard int
	// Sure says that only one campaign can have been meant, so that clocks may be judged by it.
	Sure bool
}
