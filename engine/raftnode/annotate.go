package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Annotate gives the stage a disk's log and configuration. A host calls it when it has changed the disk of a stopped member.
func (d *Disk) Annotate(record *trace.Builder, node trace.NodeID, group trace.GroupID) {
	if !record.Detailed() {
		return
	}
	log := vocab.DiskLog{Compacted: d.collected, Applied: d.applied}
	_, _, log.Commit = d.hard()
	last, _ := d.lastEntry()
	for index := d.collected + 1; index <= last; index++ {
		log.Terms = append(log.Terms, uint32(d.termAt(index)))
	}
	record.Annotate(node, group, log)
	record.Annotate(node, group, d.members.named(record))
}

func (m Member) named(record *trace.Builder) vocab.Member {
	return vocab.Member{Node: record.Info(m.Node()).ID, Generation: int(m.Generation())}
}

func (c Membership) named(record *trace.Builder) vocab.Config {
	out := vocab.Config{Index: c.Index}
	for _, m := range c.Voters {
		out.Voters = append(out.Voters, m.named(record))
	}
	for _, n := range c.NonVoters {
		out.NonVoters = append(out.NonVoters, n.Member.named(record))
	}
	return out
}

// entryName says what an entry does. The host names its data.
func (n *Node) entryName(e *pb.Entry) string {
	switch {
	case isChange(e):
		change, _ := changeOf(e)
		return [...]string{AddNonVoter: "add ", Promote: "promote ", Remove: "remove "}[change.Kind] + n.name(change.Member)
	case len(e.GetData()) == 0:
		return vocab.NoOp
	}
	if namer, ok := n.host.(EntryNamer); ok {
		return namer.NameEntry(e.GetData())
	}
	return ""
}

// EntryNamer is a Host that can say what the data of a new entry does, for the stage.
type EntryNamer interface{ NameEntry(data []byte) string }

// annotateEntry names an entry once, where it is made.
func (n *Node) annotateEntry(e *pb.Entry) {
	if n.Record.Detailed() && n.role == trace.Leader {
		n.Record.Annotate(n.ID, n.Group, vocab.EntryName{EntryID: vocab.EntryID{Term: e.GetTerm(), Index: e.GetIndex()}, Name: n.entryName(e)})
	}
}

// annotateMatch records raft's own match index for the sender of an acknowledgement that was just stepped.
func (n *Node) annotateMatch(m *pb.Message) {
	if m.GetType() != pb.MsgAppResp || n.role != trace.Leader {
		return
	}
	n.raft.WithProgress(func(id uint64, _ raft.ProgressType, p tracker.Progress) {
		if id == m.GetFrom() {
			n.Record.Annotate(n.ID, n.Group, vocab.Match{Follower: nodeOf(id), Term: n.term, Index: p.Match})
		}
	})
}
