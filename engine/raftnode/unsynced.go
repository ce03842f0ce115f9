package raftnode

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// pageCache is what a disk has been given and has not synced. A crash of the process leaves it to the kernel; a power cut loses it.
type pageCache struct {
	unsynced  []undo // oldest first
	syncBegan trace.EventID
	syncTakes trace.Time
	syncEnds  trace.Time
}

// undo is what one write has replaced.
type undo struct {
	term, vote uint64
	first      uint64      // of the entries that it wrote, 0 for none
	replaced   []*pb.Entry // from there on
}

// keepUndo is called before a write of entries and of the hard state.
func (d *Disk) keepUndo(entries []*pb.Entry) {
	var u undo
	u.term, u.vote, _ = d.hard()
	if len(entries) > 0 {
		u.first = entries[0].GetIndex()
		u.replaced = d.entriesFrom(u.first)
	}
	d.unsynced = append(d.unsynced, u)
}

func (d *Disk) entriesFrom(first uint64) []*pb.Entry {
	last, _ := d.lastEntry()
	if first > last {
		return nil
	}
	entries, err := d.Entries(first, last+1, noLimit)
	must(err)
	return entries
}

func (d *Disk) pendingWrite() vocab.PendingWrite {
	w := vocab.PendingWrite{Takes: d.syncTakes}
	for _, u := range d.unsynced {
		if u.first > 0 && (w.First == 0 || u.first < w.First) {
			w.First = u.first
			w.Last, _ = d.lastEntry()
		}
	}
	return w
}

// LoseUnsynced takes back the writes whose sync had not ended when the power of a StreamHost went off, and records that. The event
// cause is the power cut.
func (d *Disk) LoseUnsynced(record *trace.Builder, node trace.NodeID, group trace.GroupID, cause trace.EventID) {
	now := record.Events()[cause].At
	if len(d.unsynced) == 0 || now >= d.syncEnds { // a disk goes on while its process is paused
		return
	}
	lost, before := d.pendingWrite(), d.unsynced[0]
	_, _, commit := d.hard()
	entries := d.entriesFrom(1)
	for _, u := range slices.Backward(d.unsynced) {
		if u.first > 0 {
			entries, commit = slices.Concat(entries[:u.first-1], u.replaced), min(commit, u.first-1)
		}
	}
	d.MemoryStorage, d.unsynced, d.applied = raft.NewMemoryStorage(), nil, min(d.applied, commit)
	must(d.Append(entries))
	must(d.SetHardState(&pb.HardState{Term: new(before.term), Vote: new(before.vote), Commit: new(commit)}))

	n := &Node{Options: Options{ID: node, Group: group, Record: record}, disk: d, term: before.term, vote: before.vote}
	emit := func(e trace.Event) {
		e.At, e.Node, e.Group, e.Cause = now, node, group, cause
		record.Emit(e)
	}
	emit(trace.Event{Kind: trace.Note, Text: record.Intern(vocab.SyncLost.Of(lost))})
	if lost.First > 0 {
		emit(trace.Event{Kind: trace.Truncate, Index: lost.First, Term: uint32(before.term)})
		for _, e := range entries[lost.First-1:] {
			emit(trace.Event{Kind: trace.Append, Index: e.GetIndex(), Term: uint32(e.GetTerm()), Digest: digest(e)})
		}
	}
	n.record(trace.FieldTerm, n.term)
	n.record(trace.FieldVote, uint64(nodeOf(n.vote)))
	n.recordDisk()
	d.Annotate(record, node, group)
}

// must is for errors of raft's memory storage, which only a wrong index causes.
func must(err error) {
	if err != nil {
		panic("raftnode: memory storage: " + err.Error())
	}
}
