package raftnode

import (
	"encoding/json"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// This file cuts the log of a StreamHost's member, and handles the snapshots that take the place of the dropped entries.
// It follows etcd 3.7 (server/etcdserver/server.go).

// snapshot is the result of applying a log up to one entry.
type snapshot struct {
	Index, Term uint64
	Members     Membership
	State       []byte // what StreamHost.Snapshot returned
}

func (d *Disk) takeSnapshot(host StreamHost) snapshot {
	return snapshot{Index: d.applied, Term: d.termAt(d.applied), Members: d.members, State: host.Snapshot()}
}

func (s snapshot) metadata() *pb.SnapshotMetadata {
	return &pb.SnapshotMetadata{Index: new(s.Index), Term: new(s.Term), ConfState: s.Members.state()}
}

// liveStorage is the storage that raft reads. Like etcd, it gives a follower the state as it is now, and not the snapshot
// that was saved last.
type liveStorage struct {
	*Disk
	host StreamHost
}

func (s liveStorage) Snapshot() (*pb.Snapshot, error) {
	now := s.takeSnapshot(s.host)
	if now.Index == 0 { // Raft would panic. It asks so early only after a member has lost entries that it had acknowledged.
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	data, err := json.Marshal(now)
	return &pb.Snapshot{Metadata: now.metadata(), Data: data}, err
}

// savedState is what a member starts from. etcd cuts only the log in its memory, so a restart replays all entries since
// the saved snapshot.
type savedState struct {
	saved snapshot    // It has the founders and the index 0 until the first one is saved.
	cut   []*pb.Entry // the entries after saved that raft can no longer read
}

// reload returns the disk to its saved snapshot, with every later entry in the log.
func (d *Disk) reload() {
	if d.collected != d.saved.Index {
		hard, _, err := d.MemoryStorage.InitialState()
		must(err)
		d.rebuild(slices.Concat(d.cut, d.entriesFrom(max(d.collected, d.saved.Index)+1)), hard)
	}
	d.applied, d.members = d.saved.Index, d.saved.Members
}

// rebuild replaces the log with the given entries, which follow the saved snapshot.
func (d *Disk) rebuild(entries []*pb.Entry, hard *pb.HardState) {
	d.MemoryStorage, d.collected, d.cut = raft.NewMemoryStorage(), d.saved.Index, nil
	must(d.ApplySnapshot(&pb.Snapshot{Metadata: d.saved.metadata()}))
	must(d.Append(entries))
	must(d.SetHardState(hard))
}

const (
	// cutEvery is the number of entries after which the log is cut even if no snapshot is due (memorySnapshotCount).
	cutEvery = 100
	// keepAfterSnapshot is how long a leader keeps its log after it has sent a snapshot, so that the follower can fetch
	// the entries that came meanwhile (releaseDelayAfterSnapshot).
	keepAfterSnapshot = 30_000_000
)

// cutting is the part of a loop that decides when the log is cut.
type cutting struct {
	lastCut      uint64 // the applied index when a cut was last due
	snapshotsOut int    // the snapshots whose outcome the host has not reported yet
	keepUntil    trace.Time
}

// cutLog saves a snapshot and drops old entries, if that is due. It waits for any pending write, because a snapshot must
// not contain an entry that a power cut could still undo.
func (l *loop) cutLog() {
	n, d := l.n, l.n.disk
	isSaveDue := d.applied > d.saved.Index+n.SnapshotCount
	isCutDue := d.applied > max(l.lastCut, d.saved.Index)+cutEvery
	if !isSaveDue && !isCutDue || n.SnapshotCount == 0 || len(d.unsynced) > 0 {
		return
	}
	l.lastCut = d.applied
	if isSaveDue {
		d.saved, d.cut = d.takeSnapshot(l.host), nil
	}
	last := max(1, d.applied-min(d.applied, n.CatchUpEntries))
	if last <= d.collected || l.snapshotsOut > 0 || n.Clock.Local() < l.keepUntil {
		return
	}
	if last > d.saved.Index {
		entries, err := d.Entries(max(d.collected, d.saved.Index)+1, last+1, noLimit)
		must(err)
		d.cut = append(d.cut, entries...)
	}
	d.Collect(last + 1)
	// etcd always drops the first entry, however short the log is. That matters only to a new member, and is no news.
	if last > 1 {
		n.recordCut()
	}
}

func (n *Node) recordCut() {
	n.emit(trace.Event{Kind: trace.Note, Text: n.Record.Intern(vocab.CompactionNote(n.disk.collected))})
}

// SnapshotSent tells raft whether a snapshot has reached a member. Until then the leader sends that member no entries.
// After a failure, it sends a new snapshot when the member next answers a heartbeat.
func (n *Node) SnapshotSent(to Member, arrived bool) {
	l, status := n.loop, raft.SnapshotFailure
	l.snapshotsOut--
	if arrived {
		l.keepUntil, status = n.Clock.Local()+keepAfterSnapshot, raft.SnapshotFinish
	}
	l.take(input{do: func() { n.raft.ReportSnapshot(uint64(to), status) }})
}

// install replaces the log, the members and the state machine with a leader's snapshot. It needs no sync, because etcd
// stores a snapshot before raft hears of it.
func (l *loop) install(b *batch) {
	n, d := l.n, l.n.disk
	var received snapshot
	if err := json.Unmarshal(b.Snapshot.GetData(), &received); err != nil {
		panic("raftnode: snapshot: " + err.Error())
	}
	hard, _, err := d.MemoryStorage.InitialState()
	must(err)
	d.saved, d.applied, d.members = received, received.Index, received.Members
	d.rebuild(nil, hard)
	for i := range d.unsynced {
		d.unsynced[i].first, d.unsynced[i].replaced = 0, nil
	}

	n.cause = b.trigger.cause
	if i := slices.IndexFunc(l.requests, func(r input) bool { return r.message.GetType() == pb.MsgSnap }); i >= 0 {
		n.cause = l.requests[i].cause
	}
	n.cause = n.emit(trace.Event{Kind: trace.Note, Text: n.Record.Intern(vocab.RestoredNote(received.Index))})
	n.Record.Explain(n.cause, nil, "The snapshot has the result of all entries up to %d. %s's log ended at %d, "+
		"so it drops that log and its values, and takes the snapshot instead.", received.Index, n.name(n.me), n.last)
	if n.last > n.commit {
		n.emit(trace.Event{Kind: trace.Truncate, Index: n.commit + 1, Term: uint32(n.term)})
	}
	n.last, n.commit, n.pending = received.Index, received.Index, pendingChange{}
	n.emit(trace.Event{Kind: trace.Commit, Index: n.commit, Term: uint32(received.Term)})
	n.record(trace.FieldCommit, n.commit)
	n.record(trace.FieldApplied, d.applied)
	n.recordCut()
	d.Annotate(n.Record, n.ID, n.Group)
	n.recordDisk()
	n.adoptMembers()
	n.recordBelief()
	l.host.Restore(received.State, received.Index)
}
