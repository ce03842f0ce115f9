// Package raftnode runs one member of one raft group: go.etcd.io/raft's RawNode with its storage, its Ready loop, Kudu's or
// etcd's timing, Kudu's rules for changes of the configuration, and the read modes.
//
// It never sends a byte, sets a timer or reads a clock by itself: all of that is its Host's. It is the only package that
// imports raft. It touches no global, so nodes of different simulations may run in different goroutines.
//
//	disk := raftnode.NewDisk([]trace.NodeID{a, b, c})
//	n := raftnode.Start(disk, raftnode.Options{ID: a, Heartbeat: 500_000, PreVote: true}, host, trace.NoEvent)
//	answer, ok := n.Handle(b, request) // an RPC of a peer
//	n.Fire(raftnode.Timer{Kind: raftnode.ElectionTimer})
//
// # The two profiles
//
//   - With Kudu's, a node campaigns three heartbeat intervals after the last update, with Kudu's back-off. Each peer
//     has its own heartbeat timer. A vote request is refused while a leader is heard. A vote call that is refused, or
//     times out twice, counts as a rejection. An update from an old term is answered with the new term.
//   - With etcd's, a node campaigns after one to two election timeouts, counted in ticks. Heartbeats are raft's. Under
//     check-quorum, a vote request is ignored while a leader is heard. A failed vote call has no effect. An update from
//     an old term is answered only under pre-vote or check-quorum.
//
// # Clock leases
//
// A clock lease needs clocks that run at about the same rate, and voters that do not vote for three heartbeat intervals
// after an update. So a restarted voter grants no vote for that long, a voter does not campaign in that time even if
// asked to, and a leader that has begun a handover gives up its lease.
package raftnode
