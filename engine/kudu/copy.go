package kudu

import (
	"maps"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Tablet copy: how a server that was added to a tablet's group comes by its replica. The leader's update finds no replica
// there; so it has the server fetch one from itself. The copy is one message here, whatever it holds. It then takes
// Options.CopyTime, and fails if its source crashes meanwhile, or cannot be reached at the end.
type (
	startCopy struct { // to the new member, from the leader, which is the source
		tablet string
		term   uint64 // that the caller leads
	}
	fetchTablet struct{ tablet string } // to the source
	tabletCopy  struct{ disk *tabletDisk }
)

// incomingCopy is a copy that a server has begun and not finished.
type incomingCopy struct {
	tablet string
	source trace.NodeID
	call   uint64      // to the source
	disk   *tabletDisk // nil until the source has answered
}

// copyTimeout bounds the fetching.
const copyTimeout = 30_000_000

// offer tells a member without a replica to copy the tablet from this leader.
func (r *replica) offer(member trace.NodeID, at trace.EventID) {
	if !r.leading || !r.raft.Members().Has(r.server.member(member)) {
		return
	}
	s := r.server
	s.rpc.Call(&netsim.Message{To: member, Kind: trace.Request, Name: "copy " + s.tablets.of(r.tablet),
		Body: startCopy{tablet: r.tablet, term: r.raft.Term()}}, 0, copyTimeout, at)
}

func (s *TabletServer) isCopying(tablet string) bool {
	return slices.ContainsFunc(s.incoming, func(c *incomingCopy) bool { return c.tablet == tablet })
}

// fetch begins to copy a tablet, in place of a tombstone if there is one. It refuses a tablet that this process has
// deleted for good, because the tablet's leader is often the last to learn that its table was deleted.
func (s *TabletServer) fetch(in *netsim.Message, c startCopy, at trace.EventID) {
	old := s.byTablet[c.tablet]
	switch {
	case s.deleted[c.tablet]:
		s.refuse(in, catalog.NotFound, at)
	case old != nil && !old.tombstone, s.isCopying(c.tablet):
		s.refuse(in, catalog.AlreadyPresent, at)
	case old != nil && old.knowsLeaderAfter(c.term):
		s.refuse(in, catalog.InvalidConfig, at)
		s.explainReply(in.Sent, "%s refuses the copy. Its tombstone's last entry is of term %d, so the leader of term %d has been deposed.",
			s.name, old.tabletDisk.raft.LastTerm(), c.term)
	default:
		call := s.rpc.Call(&netsim.Message{To: in.From, Kind: trace.Request, Name: vocab.FetchLabel + s.tablets.of(c.tablet),
			Body: fetchTablet{c.tablet}}, 0, copyTimeout, at)
		s.incoming = append(s.incoming, &incomingCopy{tablet: c.tablet, source: in.From, call: call})
		s.done(in, "", at)
	}
}

// knowsLeaderAfter reports whether a tombstone has stored an entry of a later term. A copy from that earlier term would
// make it forget the entry, and two evicted replicas could then elect a leader of their own. The tombstone's current term
// does not count, because an election that nobody wins raises that too (CheckLeaderTermNotLower, KUDU-1023).
func (r *replica) knowsLeaderAfter(term uint64) bool {
	return term < r.tabletDisk.raft.LastTerm() && !r.server.options.copiesFromAnyLeader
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

// collectLog drops the applied part of a replica's log, except for the entries that a copy under way will need.
func (r *replica) collectLog() {
	s, last := r.server, r.raft.Applied()
	for _, target := range s.roster.servers {
		for _, c := range target.incoming {
			if c.source == s.id && c.tablet == r.tablet && c.disk != nil {
				last = min(last, c.disk.raft.Applied())
			}
		}
	}
	r.tabletDisk.raft.Collect(last + 1)
	s.note(r.group, vocab.CompactionNote(last), trace.NoEvent)
}

// takeCopy removes and returns the copy that began with a call, or nil if there is none.
func (s *TabletServer) takeCopy(call uint64) *incomingCopy {
	i := slices.IndexFunc(s.incoming, func(c *incomingCopy) bool { return c.call == call })
	if i < 0 {
		return nil
	}
	c := s.incoming[i]
	s.incoming = slices.Delete(s.incoming, i, i+1)
	return c
}

// receiveCopy handles the answer of a copy's source.
func (s *TabletServer) receiveCopy(c *incomingCopy, answer *netsim.Message, at trace.EventID) {
	old := s.byTablet[c.tablet]
	fetched, isFetched := answer.Body.(tabletCopy)
	switch {
	case old != nil && !old.tombstone:
		// A master's order has created the replica meanwhile, and it may have acknowledged entries since.
	case !isFetched:
		s.abortCopy(c, at)
	case s.options.CopyTime == 0:
		s.copied(fetched.disk)
	default:
		s.download(c, fetched.disk)
	}
}

// download begins the slow part of a copy. Until that ends, the disk has a tombstone, which is all that a crash leaves.
func (s *TabletServer) download(c *incomingCopy, d *tabletDisk) {
	c.disk = d
	s.incoming = append(s.incoming, c)
	s.process.Arm(proc.Timer{Kind: copyTimer, Arg: c.call}, s.process.Local()+s.options.CopyTime)
	if s.byTablet[d.tablet] == nil {
		s.keep(&tabletDisk{tablet: d.tablet, group: d.group, table: d.table, raft: d.raft.Placeholder(), tombstone: true})
	}
}

// endDownload completes a copy whose time has passed.
func (s *TabletServer) endDownload(c *incomingCopy) {
	sourceRuns := slices.ContainsFunc(s.roster.servers, func(source *TabletServer) bool {
		return source.id == c.source && source.process.State() == trace.Running
	})
	isCut := s.network.Link(s.id, c.source).Cut || s.network.Link(c.source, s.id).Cut
	if !sourceRuns || isCut {
		s.abortCopy(c, trace.NoEvent)
		return
	}
	s.note(c.disk.group, "tablet "+s.tablets.of(c.tablet)+" is copied", trace.NoEvent)
	s.copied(c.disk)
}

// abortDownloadsFrom gives up the copies from a server whose connection has broken.
func (s *TabletServer) abortDownloadsFrom(source trace.NodeID, cause trace.EventID) {
	for _, c := range slices.Clone(s.incoming) {
		if c.source == source && c.disk != nil {
			s.process.Disarm(proc.Timer{Kind: copyTimer, Arg: c.call})
			s.abortCopy(s.takeCopy(c.call), cause)
		}
	}
}

// abortCopy gives a copy up. The leader's next update finds no replica, so the leader offers another copy.
func (s *TabletServer) abortCopy(c *incomingCopy, cause trace.EventID) {
	s.note(s.record.Group(c.tablet), vocab.CopyFailedNote, cause)
	if r := s.byTablet[c.tablet]; r != nil {
		r.show()
	}
}

// copied puts a fetched replica on disk and opens it. What the member promised before it was evicted, the copy keeps.
func (s *TabletServer) copied(d *tabletDisk) {
	if old := s.byTablet[d.tablet]; old != nil {
		d.raft = d.raft.Copy(old.tabletDisk.raft)
		s.drop(old)
	}
	s.keep(d)
}
