package tracegen

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file records the state of each replica on the disks of Kudu's tablet servers. query.Tablets computes the health
// of tablets from those states.

// assumeReplicas gives a cluster's servers the replicas that they already had when the logs begin. It is called for
// every fact, but acts only on the first fact of each cluster.
func (n *emitter) assumeReplicas(first *timeline.Fact) {
	cluster := n.roster.Nodes[first.Node].Cluster
	old := n.tablets.older[cluster]
	if len(old) == 0 {
		return
	}
	delete(n.tablets.older, cluster)
	held := make([][]*tablet, len(n.roster.Nodes))
	for _, t := range old {
		for _, server := range t.holders {
			held[server] = append(held[server], t)
		}
	}
	for server, tablets := range roster.ByNode(held) {
		if len(tablets) == 0 {
			continue
		}
		f := timeline.Fact{At: first.At, Node: server, Provenance: trace.Inferred, Ref: logfile.NoLine}
		words := "has " + trace.Counted(len(tablets), "replica") + ", as later lines show"
		n.emit(&f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent}, words)
		for _, t := range tablets {
			t.members = t.holders
			n.setReplica(server, t, n.stored(server, "others"))
			// Replication factors are normally odd, so an even number of voters means that a replica is being added or
			// removed. Assuming that configuration from the start would make the tablet look under-replicated.
			if t.configured && len(t.holders)%2 == 1 {
				n.b.SetCell(n.ids[server], n.b.Group(t.id), trace.Disk, vocab.KeyVoters, n.voterList(t.holders))
			}
		}
	}
}

func (n *emitter) voterList(servers []roster.NodeIndex) string {
	var names vocab.VoterList
	for _, server := range servers {
		names = append(names, n.name(server))
	}
	sorting.Sort(names)
	return names.String()
}

// followReplica updates a replica's state for a fact about its tablet. hasEvent is true if the fact already has a trace
// event, to which the change can be attached.
func (n *emitter) followReplica(f *timeline.Fact, hasEvent bool) {
	t := n.tablets.byID[f.Statement.Group]
	if t == nil {
		return
	}
	server, state := n.replicaAfter(f, t)
	if server != roster.None && n.replica(server, t) != state {
		if !hasEvent {
			n.emit(f, trace.Event{Kind: trace.Note, Cause: trace.NoEvent, Group: n.group(f)}, "its replica runs")
		}
		n.setReplica(server, t, state)
	} else if hasEvent && f.Kind == text.Members {
		n.nameTable(f.Node, t)
	}
	if hasEvent && f.Kind == text.Members {
		n.followConfig(f)
	}
	if f.Statement.Reason == text.ReasonTableDropped && t.table != nil && !t.dropped {
		for _, sibling := range t.table.tablets {
			n.drop(sibling, f.At)
		}
	}
}

// drop marks a tablet as dropped. Without this mark, a replica left on a server that is down would make the tablet look
// unhealthy.
func (n *emitter) drop(t *tablet, at corrected.Time) {
	if t == nil || t.dropped || len(t.members) == 0 {
		return
	}
	t.dropped = true
	allReplicasRemoved := n.dropUnlogged(t)
	deletionIsLogged := t.deletedBy != 0 && t.deletedBy.Sub(at) < threshold.TooLate
	if allReplicasRemoved || deletionIsLogged {
		return
	}
	n.b.SetCell(n.ids[t.members[0]], n.b.Group(t.id), trace.Disk, vocab.KeyDropped, "by the masters")
}

// replicaAfter returns the server whose replica a fact changes, and the replica's new state. It returns roster.None if
// the fact changes no replica. A peer's report counts only for a server that has no full log of its own.
func (n *emitter) replicaAfter(f *timeline.Fact, t *tablet) (roster.NodeIndex, vocab.ReplicaState) {
	st := f.Statement
	is := func(phase vocab.ReplicaPhase) vocab.ReplicaState { return vocab.ReplicaState{Phase: phase} }
	peerUnlogged := f.Peer != roster.None && !n.hasFullLog(f.Peer)
	switch {
	case n.roster.Nodes[f.Node].Kind != trace.TabletServer, st.Told:
	case st.Reason == text.ReasonCreatesReplica, st.Reason == text.ReasonCopyComplete:
		return f.Node, is(vocab.ReplicaStored)
	case st.Reason == text.ReasonCopyBegins && f.Peer != roster.None:
		return f.Node, vocab.ReplicaState{Phase: vocab.ReplicaCopying, Source: n.name(f.Peer)}
	case st.Reason == text.ReasonCopyBegins:
		return f.Node, is(vocab.ReplicaCopying)
	case st.Reason == text.ReasonReplicaFailed, st.Reason == text.ReasonCorruptSegment:
		return f.Node, is(vocab.ReplicaFailed)
	case st.Reason == text.ReasonReplicaRemoved:
		return f.Node, is(vocab.ReplicaTombstone)
	case st.Reason == text.ReasonReplicaDeleted:
		return f.Node, is(vocab.ReplicaDeleted)

	case st.Reason == text.ReasonServesCopy && peerUnlogged:
		return f.Peer, vocab.ReplicaState{Phase: vocab.ReplicaCopying, Source: n.name(f.Node)}
	case st.Reason == text.ReasonServedCopy && peerUnlogged:
		return f.Peer, n.stored(f.Peer, n.name(f.Node))
	case st.Reason == text.ReasonPeerReplicaFailed && peerUnlogged && !n.lostIDs[st.Peer]:
		return f.Peer, is(vocab.ReplicaFailed)

	case f.Kind == text.Members:
		phase := n.replica(f.Node, t).Phase
		if phase == "" || phase == vocab.ReplicaStarting || phase == vocab.ReplicaAbsent {
			return f.Node, is(vocab.ReplicaStored)
		}
	}
	return roster.None, vocab.ReplicaState{}
}

func (n *emitter) hasFullLog(server roster.NodeIndex) bool {
	return n.tablets.fullLog[server]
}

// restartReplicas marks the replicas of a restarted server as starting. Each replica serves again only once it has been
// opened, which can take minutes. An unfinished tablet copy is lost.
func (n *emitter) restartReplicas(server roster.NodeIndex) {
	if !n.hasFullLog(server) {
		return
	}
	for _, c := range slices.Clone(n.b.Node(n.ids[server]).Cells) {
		key := n.b.Text(c.Key)
		if _, ok := vocab.Replica.Name(key); !ok {
			continue
		}
		switch vocab.ParseReplicaState(n.b.Text(c.Text)).Phase {
		case vocab.ReplicaStored, vocab.ReplicaFailed:
			n.b.SetCell(n.ids[server], c.Group, trace.Disk, key, string(vocab.ReplicaStarting))
		case vocab.ReplicaCopying:
			n.b.SetCell(n.ids[server], c.Group, trace.Disk, key, string(vocab.ReplicaTombstone))
		}
	}
	// The loop below marks replicas as never created. Skip it for a server that lost its disk at some point, because
	// the replicas may have existed on that disk.
	if len(n.roster.Nodes[server].FormerIDs) > 0 {
		return
	}
	// A member that has no replica of a new tablet was down when that tablet was created.
	for _, t := range n.tablets.all {
		if t.created && !t.dropped && slices.Contains(t.members, server) && n.replica(server, t).Phase == "" {
			n.setReplica(server, t, vocab.ReplicaState{Phase: vocab.ReplicaAbsent})
		}
	}
}

func replicaKey(t *tablet) string { return vocab.Replica.Key(format.TabletID(t.id)) }

// replica returns the current state of a server's replica of a tablet. Its Phase is empty if no such replica is known.
func (n *emitter) replica(server roster.NodeIndex, t *tablet) vocab.ReplicaState {
	text, known := n.b.Cell(n.ids[server], n.b.Group(t.id), trace.Disk, replicaKey(t))
	if !known {
		return vocab.ReplicaState{}
	}
	return vocab.ParseReplicaState(text)
}

func (n *emitter) setReplica(server roster.NodeIndex, t *tablet, state vocab.ReplicaState) {
	n.b.SetCell(n.ids[server], n.b.Group(t.id), trace.Disk, replicaKey(t), state.String())
	n.nameTable(server, t)
}

// nameTable records in the trace which table a tablet belongs to. It does so only once for each tablet.
func (n *emitter) nameTable(server roster.NodeIndex, t *tablet) {
	if t.table == nil || t.named || !n.tablets.healthKnown {
		return
	}
	t.named = true
	table := vocab.TableOf{Name: t.table.name, Tablets: t.table.size, Incomplete: t.table.incomplete}
	n.b.SetCell(n.ids[server], n.b.Group(t.id), trace.Disk, vocab.KeyTable, table.String())
}
