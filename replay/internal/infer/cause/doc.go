// Package cause finds the faults: which processes ended or were paused, which disks were slow, which links were cut,
// and which errors were logged. [Rules] lists the rules, and the method combine merges their results. What a log states
// outranks what is inferred. If the evidence fits several causes, the fault's cause is reported as unknown.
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
// # Vault
//
// A sealed Vault server runs, but takes no part in raft. The time from sealing to unsealing is one incident, with the
// cause "shutdown" and the reason "sealed". A wait for unsealing after a restart belongs to that restart's incident.
// Vault also seals when it is shut down, and only its standard output shows the difference. Without that output, a seal
// counts as a shutdown if the server writes nothing more until its next start.
package cause
