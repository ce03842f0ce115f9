// Package cassandra is a Cassandra ring with lightweight transactions: gossip, failure detection, and both versions of
// Paxos.
//
// Every node has its own view of the ring, and computes a key's replicas from that view. The bug CASSANDRA-17461 arises
// when those views differ. A row is one value under an integer key. Ballots are numbered in the order in which they are
// made, which is also their real order if all clocks agree. Not modelled: clock skew, Paxos repair, virtual nodes
// and data centres.
//
//	s := cassandra.New(kernel, recorder, cassandra.Options{
//		Nodes: []cassandra.Member{{ID: "node1"}}, Clients: []string{"client"}, ReplicationFactor: 1,
//		Paxos: cassandra.V2, Machine: cassandra.Idle(), WriteTimeout: 2e6, ContentionTimeout: 1e6,
//	})
//	s.Start()
//
// How each part is modelled:
//
//   - The ring uses Murmur3 and SimpleStrategy. Each node has one token, which is given as NAME=TOKEN or else evenly
//     spread.
//   - Gossip runs one round a second. A new or restarted node counts as down until its echo has been handled. A silent
//     node counts as down after about 18 s.
//   - Stages are FIFO executors with service times. A node's messages to itself go through the network, as in
//     Cassandra's tests.
//   - Paxos v1 has four steps: prepare, read, propose and commit. A ballot needs a majority of the known natural and
//     pending replicas. The quorums of the read and of the commit follow from the replication factor.
//   - Paxos v2 sends the read and the electorate with the prepare. A quorum is a majority of the known natural replicas,
//     plus one for each pending replica.
//   - A quorum read repairs the replicas that it has read before it answers. A coordinator keeps hints for replicas
//     that miss a write or a commit.
//   - A client chooses its coordinator by what it has seen on its own connections. It keeps a node until the
//     connection breaks, or a heartbeat on it fails.
//   - A joining node exits if a node whose range it takes over is down. A dead one stays pending for five minutes.
//   - A crash keeps Paxos state, rows, hints and peers. In real Cassandra a promise may not survive a power loss.
//
// # Smaller differences from Cassandra
//
// docs/models.md has the differences that matter most. These are the others that are known:
//
//   - A quorum read compares whole rows instead of digests, and waits for its repairs without asking a further replica.
//     The read within Paxos v1 repairs only rows that were written without Paxos.
//   - A client sends a heartbeat only after a request has timed out, so an idle client finds a frozen node later than a
//     real one.
//   - Only a workload takes the nodes in turn, and probes those that it has left. Real drivers also prefer a key's
//     replicas. A query goes to another node only after a refused connection, or during a workload once after
//     UnavailableException.
//   - A joining or leaving node streams with every member, and tries again after a failure. A real one needs only some
//     members, and after a failure it needs an operator.
//   - A new node refuses to join if its first gossip shows another node joining or leaving. Two that start at the same
//     instant do not see each other.
package cassandra
