package kudu

import (
	"maps"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Tablet copy: how a server that was added to a tablet's group comes by its replica. The leader's update finds no replica
// there; so it has the server fetch one from itself. The copy is one message here, whatever it holds, and
// then takes Options.CopyTime.
type (
	startCopy   struct{ tablet string } // to the new member, from the leader, which is the source
	fetchTablet struct{ tablet string } // to the source
	tabletCopy  struct{ disk *tabletDisk }
)

// copyTimeout bounds the fetching.
const copyTimeout = 30_000_000

// offer has a member that has no replica fetch one.
func (r *replica) offer(member trace.NodeID, at trace.EventID) {
	if !r.leading || !r.raft.Members().Has(r.server.member(member)) {
		return
	}
	s := r.server
	s.rpc.Call(&netsim.Message{To: member, Kind: trace.Request, Name: "copy " + s.tablets.of(r.tablet),
		Body: startCopy{r.tablet}}, 0, copyTimeout, at)
}

// fetch begins to copy a tablet, in place of a tombstone if there is one. One that was deleted for good is not copied by
// this process: where a table is deleted, the tablet's leader is often the last to learn of it.
func (s *TabletServer) fetch(in *netsim.Message, c startCopy, at trace.EventID) {
	if s.deleted[c.tablet] {
		s.refuse(in, catalog.NotFound, at)
		return
	}
	if r := s.byTablet[c.tablet]; r != nil && !r.tombstone || s.copying[c.tablet] > 0 {
		s.refuse(in, catalog.AlreadyPresent, at)
		return
	}
	s.copying[c.tablet] = s.rpc.Call(&netsim.Message{To: in.From, Kind: trace.Request, Name: vocab.FetchLabel + s.tablets.of(c.tablet),
		Body: fetchTablet{c.tablet}}, 0, copyTimeout, at)
	s.done(in, "", at)
}

// copyOut answers with a copy of what is on disk. Who was evicted meanwhile gets none: its master would hold a replica that
// knows the latest configuration to be one that is being added.
func (s *TabletServer) copyOut(in *netsim.Message, f fetchTablet, at trace.EventID) {
	r := s.running(in, f.tablet, at)
	if r == nil {
		return
	}
	if !r.raft.Members().Has(s.member(in.From)) {
		s.refuse(in, catalog.NotFound, at)
		return
	}
	s.rpc.Reply(in, trace.Answer, "tablet "+s.tablets.of(r.tablet), 0, tabletCopy{&tabletDisk{tablet: r.tablet, group: r.group,
		table: r.table, raft: r.tabletDisk.raft.Copy(nil), rows: maps.Clone(r.rows)}}, at)
}

// fetched ends a fetch that was answered, be it with a refusal, or failed. The leader asks again where there is no replica.
func (s *TabletServer) fetched(call uint64) {
	maps.DeleteFunc(s.copying, func(_ string, of uint64) bool { return of == call })
}

// receiveCopy puts a fetched replica on disk when the time of a copy has passed.
func (s *TabletServer) receiveCopy(d *tabletDisk, call uint64) {
	if s.options.CopyTime == 0 {
		s.fetched(call)
		s.copied(d)
		return
	}
	s.arriving = append(s.arriving, d)
	s.process.Arm(proc.Timer{Kind: copyTimer, Arg: call}, s.process.Local()+s.options.CopyTime)
}

// endCopy completes the oldest copy, since all take equally long.
func (s *TabletServer) endCopy() {
	d := s.arriving[0]
	s.arriving = s.arriving[1:]
	delete(s.copying, d.tablet)
	s.record.EmitText(trace.Event{At: s.process.Now(), Kind: trace.Note, Node: s.id, Group: d.group, Cause: trace.NoEvent},
		"tablet "+s.tablets.of(d.tablet)+" is copied")
	s.copied(d)
}

// copied puts a fetched replica on disk and opens it. What the member promised before it was evicted, the copy keeps.
func (s *TabletServer) copied(d *tabletDisk) {
	if old := s.byTablet[d.tablet]; old != nil {
		d.raft = d.raft.Copy(old.tabletDisk.raft)
		s.drop(old)
	}
	s.keep(d)
}
