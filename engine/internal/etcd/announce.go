package etcd

import "slices"

// After a start, a real member serves no client until it has announced itself through raft (EtcdServer.publish). It
// proposes an entry, and waits until it has applied that entry. The model writes no such entry. Instead the member
// waits until it has applied the entry that was last in the leader's log.

// announcement tracks a member's progress in announcing itself after a start.
type announcement struct {
	after uint64 // the index that the member must apply; 0 while it knows no leader
	done  bool
}

// announceTo is called when the member learns of a leader. Unless the announcement is done, the member now has to apply
// that leader's log up to its current end.
func (m *member) announceTo(leader *member) {
	if m.announced.done {
		return
	}
	m.announced.after, _ = leader.disk.LastIndex() // Raft's memory storage never returns an error here.
	m.checkAnnounced(m.raft.Applied())
}

// checkAnnounced completes the announcement once enough entries are applied, and then answers the serializable reads
// that were waiting for it.
func (m *member) checkAnnounced(applied uint64) {
	if a := m.announced; a.done || a.after == 0 || applied < a.after {
		return
	}
	m.announced.done = true
	for _, r := range slices.Clone(m.requests) {
		if r.serializable {
			m.answerAlone(r, applied)
		}
	}
}
