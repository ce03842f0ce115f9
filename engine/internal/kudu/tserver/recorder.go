package tserver

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/internal/kudu/node"
	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// recorder writes what the page shows of a tablet server: its events, cells, annotations and reasons. It reads the
// server's state and never changes it, so a reader of the protocol can skip every call to it.
type recorder struct {
	node.Recorder
	server *TabletServer
}

// annotateRows records the keys of a replica's rows, so that they can be drawn. It records nothing once the replica has
// more than vocab.MostStoredRows, because listing them after every write would slow the run.
func (rec *recorder) annotateRows(r *Replica) {
	if rec.Trace.Detailed() && len(r.Rows) <= vocab.MostStoredRows {
		rec.Trace.Annotate(rec.server.ID, r.group, vocab.StoredRows{Keys: sorting.Sorted(maps.Keys(r.Rows))})
	}
}

// annotateSilence records for the picture when a leader will consider a silent peer failed.
func (rec *recorder) annotateSilence(r *Replica, peer trace.NodeID) {
	s := rec.server
	silence := r.raft.SilenceOf(r.MemberOn(peer))
	if silence > 0 && rec.Trace.Detailed() {
		since := r.Now() - silence
		silent := vocab.SilentReplica{Server: peer, Since: since, Deadline: since + s.Silence()}
		rec.Trace.Annotate(s.ID, r.group, silent)
	}
}

func belief(leader bool) vocab.MasterState {
	if leader {
		return vocab.MasterLeads
	}
	return vocab.MasterFollows
}

func (rec *recorder) believe(master trace.NodeID, state vocab.MasterState) {
	rec.Trace.SetCell(rec.server.ID, 0, trace.Memory, vocab.Master.Key(rec.server.Env.NameOf(master)), string(state))
}

// showDirty records which tablets wait to be reported.
func (rec *recorder) showDirty(b *beat) {
	s := rec.server
	if rec.Trace.Outline() {
		return
	}
	key, text := vocab.DirtyKey(""), s.Env.Tablets.List(sorting.Sorted(maps.Keys(b.dirty)))
	if s.Options.HeartbeatAll {
		key = vocab.DirtyKey(s.Env.NameOf(b.master))
	}
	if !rec.Trace.HasCell(s.ID, 0, trace.Memory, key, text) {
		rec.Trace.SetCell(s.ID, 0, trace.Memory, key, text)
	}
}

// showReplica writes down what is on disk.
func (rec *recorder) showReplica(r *Replica) {
	s := rec.server
	awaitsCopy := r.Tombstone && s.isCopying(r.Tablet) // The picture shows the copy until it ends.
	if rec.Trace.Outline() || awaitsCopy {
		return
	}
	data := vocab.ReplicaData{Version: vocab.Version(r.Table.Version), Rows: len(r.Rows), Tombstone: r.Tombstone}
	rec.Trace.SetCell(s.ID, r.group, trace.Disk, vocab.Replica.Key(s.Env.Tablets.Of(r.Tablet)), data.String())
	rec.annotateRows(r)
}

// vanish removes what the trace shows of the replica's memory, and with the disk what it shows of that.
func (rec *recorder) vanish(r *Replica, disk bool) {
	record, id := rec.Trace, rec.server.ID
	for _, c := range slices.Clone(record.Node(id).Cells) {
		if c.Group == r.group && (disk || c.Shelf == trace.Memory) {
			record.RemoveCell(id, r.group, c.Shelf, record.Text(c.Key))
		}
	}
	fields := []trace.Field{trace.FieldRole, trace.FieldLeader, trace.FieldCommit, trace.FieldApplied, trace.FieldTimer}
	if disk {
		fields = append(fields, trace.FieldTerm, trace.FieldVote)
	}
	for _, f := range fields {
		record.ForgetField(id, r.group, f)
	}
}

// note records something that has happened to the server's replica of a tablet.
func (rec *recorder) note(tablet trace.GroupID, text string, cause trace.EventID) {
	s := rec.server
	rec.Trace.EmitText(trace.Event{At: s.Process.Now(), Kind: trace.Note, Node: s.ID, Group: tablet, Cause: cause}, text)
}

func (rec *recorder) started() {
	s := rec.server
	for _, m := range s.memory.masters {
		rec.Trace.SetCell(s.ID, 0, trace.Memory, vocab.Master.Key(s.Env.NameOf(m)), vocab.Unknown)
	}
}

func (rec *recorder) opened(r *Replica) trace.EventID {
	s := rec.server
	return rec.Trace.EmitText(trace.Event{At: s.Process.Now(), Kind: trace.Ready, Node: s.ID, Group: r.group,
		Cause: trace.NoEvent}, "tablet "+s.Env.Tablets.Of(r.Tablet)+" opened")
}

func (rec *recorder) deleted(r *Replica, leaveTombstone bool, at trace.EventID) {
	s := rec.server
	if !leaveTombstone { // whoever has a replica here later has another log
		rec.Trace.Emit(trace.Event{At: s.Process.Now(), Kind: trace.Wipe, Node: s.ID, Group: r.group, Cause: at})
	}
	rec.vanish(r, !leaveTombstone)
}

func (rec *recorder) timedOut(c rpc.Call) trace.EventID {
	s := rec.server
	return rec.Trace.EmitText(trace.Event{At: s.Process.Now(), Kind: trace.Timer, Node: s.ID, Peer: c.Request.To,
		Cause: c.Cause}, c.Request.Name+" timed out")
}

func (rec *recorder) explainRefusedCopy(in *netsim.Message, old *Replica, c startCopy) {
	rec.ExplainReply(in.Sent,
		"%s refuses the copy. Its tombstone's last entry is of term %d, so the leader of term %d has been deposed.",
		rec.server.Name, old.Log.LastTerm(), c.term)
}

// judged records that a leader now considers a peer failed, or healthy again.
func (rec *recorder) judged(r *Replica, peer trace.NodeID, verdict string) trace.EventID {
	return rec.Trace.EmitText(trace.Event{At: r.Now(), Kind: trace.Note, Node: rec.server.ID, Peer: peer,
		Group: r.group, Cause: r.raft.Cause()}, verdict)
}

func (rec *recorder) wiped(cause trace.EventID) {
	s := rec.server
	rec.Trace.Emit(trace.Event{At: s.Process.Now(), Kind: trace.Wipe, Node: s.ID, Cause: cause})
	rec.Trace.LoseDisk(s.ID)
}
