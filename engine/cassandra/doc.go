// Package cassandra is a Cassandra ring with lightweight transactions: gossip, failure detection, and both versions of Paxos.
//
// Every node has its own view of the ring and computes a key's replicas from that, which is what CASSANDRA-17461 turns on. A row is
// one value under an integer key. Ballots are numbered as they are made, which is their order where all clocks agree. Not modelled:
// clock skew, hints, Paxos repair, virtual nodes and data centres.
//
//	s := cassandra.New(kernel, recorder, cassandra.Options{Nodes: []cassandra.Member{{ID: "node1"}}, Clients: []string{"client"},
//		ReplicationFactor: 1, Paxos: cassandra.V2, Machine: cassandra.Idle(), WriteTimeout: 2e6, ContentionTimeout: 1e6})
//	s.Start()
//
// How each part is modelled:
//
//   - ring: one token a node (NAME=TOKEN, else evenly spread), Murmur3 and SimpleStrategy. Each node computes replicas
//     from its own ring
//   - gossip: a round a second. A new or restarted node counts as down until its echo is handled, and a silent one
//     after about 18 s
//   - stages: FIFO executors with service times; a node's messages to itself go through the network, as in Cassandra's
//     tests
//   - Paxos v1: prepare, read, propose, commit. Ballots need a majority of the known natural and pending replicas; the
//     read and the commit count by the replication factor
//   - Paxos v2: the read and the electorate ride in the prepare. A quorum is a majority of the known natural replicas,
//     and one more for each pending one
//   - a crash: keeps Paxos state, rows and peers. Real promises may not survive a power loss
package cassandra
