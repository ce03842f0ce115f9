// Package evidence indexes what the logs prove: which times each node's logs cover, when the node was active, when its
// processes started and ended, who led, and which messages arrived. It does not decide on causes. Later stages query
// this index instead of building their own.
//
// # What counts as evidence
//
//   - A node was running if it wrote a line, answered a client, was heard by another node or appended to its Raft log.
//     A leader was also running for as long as a running follower did not campaign.
//   - A message arrived if a vote request was read, a follower found its leader, a connection was made, a peer was
//     marked as up or a tablet server registered.
//   - A message was lost if a vote request left no line in the voter's log, or a follower gave up on a leader that kept
//     leading. A broken connection, a failed RPC and a peer that is marked as down count too.
//
// Package coverage decides where a log is complete enough for the absence of a line to count as evidence.
//
// # Misleading lines
//
//   - etcd 3.1 logs "changed leader from X to Y" for the sender of any message with a higher term. Y was not the leader
//     if that message was a response, or if Y voted for another node.
//   - etcd's "failed to send out heartbeat on time" indicates a slow disk if the leader was active in the meantime. It
//     indicates a pause if the leader was silent and its followers lost it.
//   - etcd repeats old "added member" and "removed member" lines while a member starts. They count only after the
//     member has published its name.
//   - etcd repeats "prober detected unhealthy status" for up to 30 s after the fault has ended.
//   - In the old format of etcd 3.4, Raft's timestamps have whole seconds. A duration that begins or ends at such a
//     line can be off by up to a second.
//   - Cassandra's "Not marking nodes down due to local pause" indicates a pause only if the node was silent for that
//     time, because it is also logged after a start.
//   - Cassandra logs "Node X has restarted" for every peer when the writer itself has just restarted.
//   - A Kudu process that starts and exits at once, while another process of the node keeps logging, is not a restart.
//   - The role in the prefix of a Kudu line is the role before the change that the line reports.
//   - If several nodes write to one stream without a prefix, lines that name no node are left out. The report says so.
package evidence
