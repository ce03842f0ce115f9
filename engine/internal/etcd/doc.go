// Package etcd is a key-value store on raft, as etcd 3.5 and later: members that forward writes and confirm reads by ReadIndex,
// a Ready loop that waits for its disk, and clients. Leases, watches, snapshots and changes of members are not modelled.
//
// A member syncs new entries, and a new term or vote. Meanwhile it takes no tick and sends only answers to serializable
// reads and timeouts. A leader sends entries before it saves them, and others answer after. An idle member syncs
// nothing.
//
// A member without a leader holds requests. When the leader changes a get is asked again, but that of a workload fails,
// as over the HTTP gateway.
package etcd
