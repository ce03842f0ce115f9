// Package evidence is the one index of what the logs demonstrate: which time each node's logs cover, when it acted, when its processes
// began and ended, who led, and which messages got through. It names no cause. Every later stage asks it, and keeps no index of its own.
//
// # What counts as evidence
//
//   - Did a node run? It wrote a line, answered a client or was heard by another node. Its log grew. It was the leader,
//     and a running follower did not campaign.
//   - Did a message get through? A vote request was read, a follower found its leader, a connection was made, a peer
//     was marked as up, a tablet server registered.
//   - Was a message lost? A vote request left no line at the voter. A follower gave up a leader that went on leading. A
//     connection broke, a call failed, a peer was marked as down.
//
// Package coverage says where a missing line is evidence too.
//
// # Misleading lines
//
//   - etcd 3.1: "changed leader from X to Y": It is logged for the sender of any higher term. Y did not lead if it sent
//     an answer, or voted for another.
//   - etcd: "failed to send out heartbeat on time": A slow disk if the leader ran meanwhile. A pause if it was silent
//     and others lost it.
//   - etcd: "added member", "removed member": A starting member repeats old changes. They count only after it has
//     published its name.
//   - etcd: "prober detected unhealthy status": It is repeated for up to 30 s after the fault.
//   - etcd 3.4, old format: Raft's stamps are whole seconds, so a length that begins or ends at one can be off by up to
//     a second.
//   - Cassandra: "Not marking nodes down due to local pause": A pause only if the node was silent for that time. It is
//     also logged after a start.
//   - Cassandra: "Node X has restarted": A node that has just restarted logs this for all its peers.
//   - Kudu: a process starts and ends at once, while another keeps logging: It is no restart.
//   - Kudu: the role in a line: It is the role before the change that the line reports.
//   - several nodes in one stream, without a prefix: A line that names no node is left out, and the report says so.
package evidence
