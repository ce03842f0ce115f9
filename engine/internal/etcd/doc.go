// Package etcd simulates a key-value store on raft, modelled on etcd 3.5 and later. Members forward writes to the
// leader, and confirm reads by ReadIndex. It adds and removes members, and cuts its log, as etcd 3.7
// does. Leases and watches are not modelled.
//
// A member syncs its disk for new entries, and for a new term or vote. During a sync it takes no tick, and the only
// messages it sends are timeouts and answers to serializable reads. A leader sends entries before it has synced them,
// whereas a follower answers only afterwards. An idle member never syncs.
//
// A member that knows no leader holds on to requests. When the leader changes, a pending get is retried, as etcd's
// client library does. The get of a workload that is not steady fails instead, as it does through etcd's HTTP gateway.
//
// # Smaller differences from etcd
//
// docs/models.md has the differences that matter most. These are the others that are known:
//
//   - A real member serves clients only after its leader has committed an entry that announces the member. The model
//     writes no such entry.
//   - A new member serves clients at once. A real one first waits 7 s for each peer that it asks in vain. "restart"
//     gives a member that was added an empty disk and the right flags, so a wrong address is simply a member that never
//     starts.
//   - A snapshot takes the time of "snapshot-transfer", whatever its size. It is lost if either process crashes
//     meanwhile, or if the link is cut when it arrives.
//   - The model refuses to remove the last voter even without "strict-reconfig-check". Real etcd then panics.
//   - The trace shows a new term only when its sync has ended. A real member logs the term at once.
package etcd
