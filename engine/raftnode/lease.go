package raftnode

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// leaseLength leaves a tenth of the voters' promise as a margin for the clocks.
func (n *Node) leaseLength() trace.Time { return n.timeout() * 9 / 10 }

// leaseEnd returns until when, by its own clock, no member of a quorum can have voted for another: every voter
// withholds its vote for E after an update, counted from no earlier than its sending. An etcd voter does so under
// check-quorum only. A leader that has offered its place to another has given the promises away.
func (n *Node) leaseEnd() (end trace.Time, has bool) {
	if n.role != trace.Leader || n.offered || !n.timing.withholdsVotes() {
		return 0, false
	}
	acked := []trace.Time{n.Clock.Local()} // its own
	for _, p := range n.peers {
		if p.votes && p.acked != -forever {
			acked = append(acked, p.acked)
		}
	}
	quorum := len(n.disk.members.Voters)/2 + 1
	if len(acked) < quorum {
		return 0, false
	}
	slices.Sort(acked)
	return acked[len(acked)-quorum] + n.leaseLength(), true
}

func (n *Node) leased() bool {
	end, has := n.leaseEnd()
	return has && n.Clock.Local() < end
}

func (n *Node) annotateLease() {
	if n.Reads != ReadClockLease || n.role != trace.Leader || !n.Record.Detailed() {
		return
	}
	lease := vocab.Lease{Term: n.term}
	if end, has := n.leaseEnd(); has {
		lease.Ends, lease.Length = end, n.leaseLength()
	}
	n.Record.Annotate(n.ID, n.Group, lease)
}
