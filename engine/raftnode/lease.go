package raftnode

import (
	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// leaseLength is 90% of the time for which voters withhold their votes. The rest is a margin for clock drift.
func (n *Node) leaseLength() trace.Time { return n.timeout() * 9 / 10 }

// leaseEnd returns the time, on the leader's own clock, until which no other leader can be elected. A voter that
// accepts an append or a heartbeat grants no vote for the minimum election timeout. So the lease lasts leaseLength from
// the latest time at which the leader sent messages that a majority has acknowledged.
//
// There is no lease with etcd's timing unless check-quorum is on, because voters then never withhold their votes. There
// is also none once the leader has begun a handover, because voters may then vote for its successor.
func (n *Node) leaseEnd() (end trace.Time, has bool) {
	if n.role != trace.Leader || n.offered || !n.timing.withholdsVotes() {
		return 0, false
	}
	acked := []trace.Time{n.Clock.Local()} // The leader counts as having acknowledged itself just now.
	for _, p := range n.peers {
		if p.votes && p.acked != -forever {
			acked = append(acked, p.acked)
		}
	}
	quorum := len(n.disk.members.Voters)/2 + 1
	if len(acked) < quorum {
		return 0, false
	}
	sorting.Sort(acked)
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
