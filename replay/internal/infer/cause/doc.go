// Package cause is the stage of an import that says what went wrong: which processes ended or were paused, which disks were slow, which
// links were cut, which errors were stated. Rules has the table, and only combine joins what they find.
// What a log states comes before what is inferred,
// and where the evidence fits several causes the fault is of the unknown kind.
//
// # Rules for all systems
//
// Faults of nodes are found first, because they explain what their links lost.
//
// The same fault on the same nodes is one cause if it returns within 30 s (links) or 5 min (disks, garbage collections,
// failed starts), or 5 s after a restart (crashes). Nodes that miss each other while they start, and members that are
// all shut down at the end of the logs, or killed within 2 s of it, are no fault.
//
// A leader that hands over and then closes its connections was "probably" stopped. It is back only when it starts or is
// marked as up.
//
// # Kudu
//
// Work is told as planned only if a line shows the plan: maintenance mode, quiescing, a new server, a replica that is
// marked to be moved, or a master that is added or removed. A forced configuration is told with its risk of lost
// writes.
//
// A server that comes back with a new UUID has lost its disk. Such a master has no vote, so its wipe belongs to any
// later loss of the majority.
//
// Kudu's memory limit, full queues and misdirected heartbeats are often only symptoms. If one is logged just once, or
// follows another fault, replay lists it as a finding and not as a cause.
//
// # Vault
//
// A sealed Vault runs, but takes no part in raft. Replay tells the time from sealing to unsealing as one incident, with
// the cause shutdown and the reason sealed. A wait for unsealing after a restart belongs to that restart's incident.
// Vault also seals when it is shut down, and only its standard output tells the two apart. Without that output, a seal
// after which the server writes nothing until its next start counts as a shutdown.
package cause
