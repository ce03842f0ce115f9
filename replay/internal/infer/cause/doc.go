// Package cause finds the faults: which processes ended or were paused, which disks were slow, which links were cut,
// and which errors were logged. [Rules] lists the rules, and the method combine merges their results.
// docs/reference/findings.md defines each cause, and says which evidence outranks which. This comment has the special cases.
//
// # Adding a rule
//
// If a single line states the fault, follow the recipe in read/message/doc.go instead. Otherwise write a method of
// finder that queries the evidence and calls add, as seal.go does. List it in [Rules] after the rules whose faults
// would explain the same lines. Its claim needs a claim.Kind, and a pattern in account/words/causes.go.
//
// # Rules for all systems
//
// Faults of nodes are found before faults of the network, because a node that is down explains the messages it lost.
//
// A fault that recurs on the same nodes is reported once. Occurrences are merged if they come
// within 30 s for a link, within 5 s of the restart for a crash, and within 5 min for a slow disk, a garbage
// collection or a failed start. It is not a fault if nodes miss each other while they start, or if all members are
// shut down or killed just as the logs end.
//
// A leader that transfers its leadership and then closes its connections is inferred to have been stopped. It counts
// as down until it starts again or a peer marks it as up.
//
// # Kudu
//
// Work is reported as planned only if a line shows the plan: maintenance mode, quiescing, a new server, a replica that
// is marked to be moved, or a master that is added or removed. A forced configuration is reported with its risk of lost
// writes.
//
// A server that comes back with a new UUID has lost its disk. If that server is a master, it can no longer vote, so
// the lost disk is one of the causes of any later loss of the majority.
//
// Kudu's memory limit, full queues and misdirected heartbeats are often only symptoms. If one is logged just once, or
// follows another fault, replay lists it as a finding and not as a cause.
//
// # Cassandra
//
// A node is out of service from its drain or its fatal error until it accepts clients again. A shutdown that follows a
// fatal error is that error's effect. Only "is now UP" ends the time for which a node was marked as down.
//
// A node without a log was not running if it refused connections, or came back as a new process. Timeouts show no
// such thing. If two nodes log them of each other, and neither is marked as down, their link has failed.
//
// # Vault
//
// A sealed Vault server runs, but takes no part in raft. The time from sealing to unsealing is one incident, with the
// cause "shutdown" and the reason "sealed". A wait for unsealing after a restart belongs to that restart's incident.
// Vault also seals when it is shut down, and only its standard output shows the difference. Without that output, a seal
// counts as a shutdown if the server writes nothing more until its next start.
//
// # What a cause must explain
//
// A cause must be enough for its harm, and must fit all witnesses. One lost voter of three does not explain a lost
// majority, so the report then says that something else is missing. If only one node cannot reach a peer that others
// hear, the path between the two is blamed, and not the peer. A lasting fault, such as a member's removal, also
// explains its later harm. The timeouts of a Kudu server that was itself cut off say nothing about its peers. A fault
// cannot explain harm that began before it.
//
// A refused connection counts towards a cut only if the log of the refusing node has its start, because that node may
// otherwise have been down.
//
// A member of etcd serves no clients once it is told to stop, however long it then takes to exit. If it leads and
// fails to hand over, the cluster has no leader from that failure on.
//
// A member of etcd restarted if a peer's lost stream comes back just as the member logs "initialized peer connection".
// Only a new process logs that, so the lines of its start are not needed.
//
// A cut ends when a message gets through, which may be seconds after the network healed, when TCP next retries. Its
// duration is therefore given only as a lower bound, which allows for that, and a chart draws it only up to the last
// complaint. If vote requests still crossed it in one direction, the report says so. What Jepsen's nemesis did replaces
// what was inferred for that time.
//
// Planned work, such as a handover, a change of members, a snapshot or a defragmentation, is named as the cause if
// harm follows closely and no fault explains it. Without harm it is no incident. A member serves nobody while it
// defragments, which counts as harm.
//
// If only a reconnection shows that a server of Kudu was back, a duration given as "at least" ends at the last failed
// call to it. That holds for the harm to its tablets too.
//
// A killed leader counts as lost when another node first missed it. In the report's field "leaders", its leadership
// ends at its last line, and "heard_until" is until when another node is inferred to have followed it.
package cause
