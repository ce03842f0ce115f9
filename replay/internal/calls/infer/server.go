package infer

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/calls/callfile"
)

// server is a node's state, as inferred from the calls so far.
type server struct {
	id, leader   trace.NodeID
	seen         bool
	process      trace.Process
	restarts     bool // restarts is true if the file records a start after the node's latest crash.
	role         trace.Role
	term, commit int64
	// campaignTerm and preVoteTerm are the last terms in which the node asked for votes and for pre-votes.
	campaignTerm, preVoteTerm int64
	// leaderTerm and followerTerm are the last terms in which the node led and in which it followed a leader.
	leaderTerm, followerTerm int64
	log                      []callfile.EntryID // log is sorted by index. It has gaps where no call shows an entry.
	// offered holds the entries that the node may have, but is not yet known to store. They come from requests that it
	// received, and from its own requests that were recorded late.
	offered map[callfile.EntryID]bool
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

func (b *builder) start(s *server, prov trace.Provenance) {
	kind, text := trace.Start, ""
	if !s.seen && prov == trace.Inferred {
		kind, text = trace.Note, "runs"
	}
	b.emit(trace.Event{Kind: kind, Node: s.id, Cause: trace.NoEvent, Prov: prov}, text)
	b.SetProcess(s.id, trace.Running)
	b.setRole(s, trace.Follower)
	s.seen, s.process = true, trace.Running
}

// runs reports whether a node is running, so that a call from or to it may be used to infer its state. A crashed node's
// calls are not used, because they may come from its old instance, which keeps running for a while.
//
// The method also adds the starts that the file does not record. It starts a node at its first call, and restarts a
// crashed node at its first call that gets through the network, as the argument through says.
func (b *builder) runs(s *server, through bool) bool {
	if !s.seen || s.process == trace.Crashed && !s.restarts && through {
		b.start(s, trace.Inferred)
	}
	return s.process == trace.Running
}

func (b *builder) infer(s *server, e trace.Event, text string) {
	e.Node, e.Group, e.Cause, e.Prov = s.id, b.group, b.cause, trace.Inferred
	b.emit(e, text)
}

func (b *builder) setRole(s *server, role trace.Role) {
	s.role = role
	b.SetField(s.id, b.group, trace.FieldRole, uint64(role))
}

func (b *builder) setTerm(s *server, term int64) {
	if term > s.term {
		s.term, s.leader = term, 0
		b.SetField(s.id, b.group, trace.FieldTerm, uint64(term))
		b.SetCell(s.id, b.group, trace.Disk, vocab.KeyTerm, itoa(term))
		b.ForgetField(s.id, b.group, trace.FieldVote)
		b.ForgetField(s.id, b.group, trace.FieldLeader)
		b.RemoveCell(s.id, b.group, trace.Disk, vocab.KeyVote)
	}
}

func (b *builder) setVote(s *server, candidate trace.NodeID) {
	b.SetField(s.id, b.group, trace.FieldVote, uint64(candidate))
	b.SetCell(s.id, b.group, trace.Disk, vocab.KeyVote, b.Info(candidate).Name)
}

// observeTerm makes a node a follower when it learns of a higher term. It does nothing if binds is false, which means
// that the message does not oblige the node to adopt the term.
func (b *builder) observeTerm(s *server, term int64, binds bool) {
	if term <= s.term || !binds || s.process != trace.Running {
		return
	}
	kind := trace.TermAdvanced
	if s.role == trace.Leader {
		kind = trace.StepDown
	}
	b.infer(s, trace.Event{Kind: kind, Term: uint32(term)}, "")
	b.setTerm(s, term)
	b.setRole(s, trace.Follower)
}

// forgetTerm resets a node's terms at the call which proves that the node has lost its term. The node can then adopt
// that call's lower term.
func (b *builder) forgetTerm(node int, c *callfile.Call) {
	if s := &b.servers[node]; c == b.losses.Term && node == b.losses.Node {
		s.term, s.campaignTerm, s.preVoteTerm, s.leaderTerm, s.followerTerm = 0, 0, 0, 0, 0
	}
}

// asSender infers the state of a request's sender. A request with an older term changes nothing, because it was merely
// sent late.
func (b *builder) asSender(s *server, c *callfile.Call) {
	switch {
	case c.Term < s.term || c.Term == 0:
		for _, e := range c.Entries { // The sender once had them, and a later call may show that it still has.
			if s.entry(e.Index) != e.EntryID {
				s.offered[e.EntryID] = true
			}
		}
	case c.Kind == callfile.PreVote && c.Term > s.preVoteTerm && c.Term > s.leaderTerm:
		s.preVoteTerm = c.Term
		b.infer(s, trace.Event{Kind: trace.PreCampaign, Term: uint32(c.Term)}, "")
		b.setRole(s, trace.PreCandidate)
	case c.Kind == callfile.Vote && c.Term > max(s.campaignTerm, s.leaderTerm) &&
		(c.Handled != callfile.Never || !b.fromCrashedInstance(c)):
		s.campaignTerm = c.Term
		b.infer(s, trace.Event{Kind: trace.Campaign, Term: uint32(c.Term)}, "")
		b.setTerm(s, c.Term)
		b.setRole(s, trace.Candidate)
		b.setVote(s, s.id)
		if c.Type.Has(callfile.LastLogIndex) {
			b.truncate(s, c.Last.Index+1)
			b.storeUpTo(s, c.Last, s.commit)
		}
	case c.Kind.FromLeader():
		if c.Term > s.leaderTerm {
			s.leaderTerm = c.Term
			b.infer(s, trace.Event{Kind: trace.Elected, Term: uint32(c.Term)}, "")
			b.setTerm(s, c.Term)
			b.setRole(s, trace.Leader)
			b.SetField(s.id, b.group, trace.FieldLeader, uint64(s.id))
		}
		if s.role == trace.Leader && !c.IndexesUnknown {
			b.fillFrom(s, c)
			b.commit(s, c.Commit)
		}
	}
}

// fromCrashedInstance reports whether a call may come from an instance that crashed within the last second.
func (b *builder) fromCrashedInstance(c *callfile.Call) bool {
	const momentUS = 1_000_000
	return b.file.Interrupted(c.From, max(b.origin+1, c.Sent-momentUS), c.Sent) && b.servers[c.From].restarts
}

// fillFrom adds the entries that a leader's call shows to the leader's log.
func (b *builder) fillFrom(s *server, c *callfile.Call) {
	b.storeUpTo(s, c.Last, s.commit)
	for _, e := range c.Entries {
		b.store(s, e)
	}
}

// asReceiver infers the state of a call's receiver from its reply.
func (b *builder) asReceiver(s *server, c *callfile.Call) {
	accepted, sender := c.Outcome == callfile.Accepted, b.servers[c.From].id
	if c.Kind == callfile.PreVote {
		b.observeTerm(s, c.ReplyTerm, c.Outcome == callfile.Refused && c.ReplyTerm != c.Term)
		return
	}
	// Adopt the reply's term first. The request's term is adopted only from a leader or with a granted vote, because a
	// node that still hears from a leader may refuse a vote without adopting the candidate's term.
	b.observeTerm(s, c.ReplyTerm, true)
	if accepted || c.Kind.FromLeader() {
		b.observeTerm(s, c.Term, true)
	}
	switch {
	case c.From == c.To:
	case c.Term != s.term:
		// The node accepted entries in a lower term than we have inferred for it. That is possible if it has not yet
		// processed the reply that told it of the higher term.
		if accepted && c.Kind == callfile.Append && c.Term >= max(s.followerTerm, s.campaignTerm, s.leaderTerm+1) {
			b.follow(s, c)
		}
	case c.Kind == callfile.Vote && accepted:
		b.infer(s, trace.Event{Kind: trace.Vote, Peer: sender, Term: uint32(c.Term)}, "")
		b.setVote(s, sender)
	case c.Kind.FromLeader():
		if s.leader != sender {
			s.leader = sender
			b.infer(s, trace.Event{Kind: trace.LeaderKnown, Peer: sender, Term: uint32(c.Term)}, "")
			b.SetField(s.id, b.group, trace.FieldLeader, uint64(sender))
			// If the receiver is a leader of the same term, it stays one in the picture, because no call shows that it
			// steps down.
			if s.role != trace.Leader {
				b.setRole(s, trace.Follower)
			}
		}
		b.follow(s, c)
	}
}

func (b *builder) follow(s *server, c *callfile.Call) {
	s.followerTerm = c.Term
	switch {
	case c.IndexesUnknown:
	case c == b.losses.Entry:
		b.truncate(s, c.Last.Index)
	case c.Kind == callfile.Heartbeat:
		if _, has := s.find(c.Commit); has && s.entry(c.Commit) == b.servers[c.From].entry(c.Commit) {
			b.commit(s, c.Commit)
		}
	case c.Kind == callfile.Snapshot && c.Last.Known() && c.Last.Index > s.commit:
		if s.entry(c.Last.Index) != c.Last {
			b.truncate(s, s.commit+1)
			b.store(s, callfile.Entry{EntryID: c.Last})
		}
		b.commit(s, c.Last.Index)
		b.infer(s, trace.Event{Kind: trace.Note}, vocab.CompactionNote(uint64(c.Last.Index)))
	case c.Kind == callfile.Append && c.Outcome == callfile.Accepted:
		// The node must have the previous entry. It got that entry in a call without a reply, or before the file begins.
		_, carried := b.chain[c.Last]
		mayHaveReceived := s.offered[c.Last] || !carried && s.last() < c.Last.Index
		// Some implementations accept a heartbeat without checking their log.
		checkedLog := len(c.Entries) > 0 || c.Last.Index <= c.Commit
		if mayHaveReceived && checkedLog {
			b.storeUpTo(s, c.Last, s.commit)
		}
		for _, e := range c.Entries {
			b.store(s, e)
		}
		if s.entry(c.End().Index) == c.End() {
			b.commit(s, min(c.Commit, c.End().Index))
		}
	}
}

func (s *server) find(index int64) (int, bool) {
	return slices.BinarySearchFunc(s.log, index,
		func(e callfile.EntryID, index int64) int { return cmp.Compare(e.Index, index) })
}

// entry returns the entry at an index, with the term 0 if it is not known.
func (s *server) entry(index int64) callfile.EntryID {
	if i, found := s.find(index); found {
		return s.log[i]
	}
	return callfile.EntryID{Index: index}
}

// last returns the index of the last entry, 0 for none.
func (s *server) last() int64 {
	if len(s.log) == 0 {
		return 0
	}
	return s.log[len(s.log)-1].Index
}

// chained is a log entry together with the id of its predecessor.
type chained struct {
	callfile.Entry
	before callfile.EntryID
}

// chainOf indexes the entries that any call carries. It reads the whole file in advance, because a leader may show the
// end of its log long before it sends the earlier entries.
func chainOf(f *callfile.File) map[callfile.EntryID]chained {
	chain := map[callfile.EntryID]chained{}
	for _, c := range f.Calls {
		before := c.Last
		for _, e := range c.Entries {
			if !chain[e.EntryID].before.Known() {
				chain[e.EntryID] = chained{e, before}
			}
			before = e.EntryID
		}
	}
	return chain
}

// storeUpTo adds the entry id to a node's log. It also adds the missing entries before it, as far back as the file's
// calls reveal them, but none at or below the index after.
func (b *builder) storeUpTo(s *server, id callfile.EntryID, after int64) {
	if i, found := s.find(id.Index); !found && len(s.log)-i > mostRepeated {
		return
	}
	var missing []callfile.Entry
	for ; id.Known() && s.entry(id.Index) != id && (missing == nil || id.Index > after); id = b.chain[id].before {
		missing = append(missing, callfile.Entry{EntryID: id, Command: b.chain[id].Command})
	}
	for _, e := range slices.Backward(missing) {
		b.store(s, e)
	}
}

// mostRepeated limits the cost of filling a gap in a node's inferred log. A trace can only append entries, so all
// entries after the gap must be appended again. If there are more than mostRepeated of them, the gap stays.
const mostRepeated = 8

// store adds an entry to a node's log, and removes the entries that conflict with it.
func (b *builder) store(s *server, e callfile.Entry) {
	i, found := s.find(e.Index)
	if !e.Known() || found && s.log[i] == e.EntryID {
		return
	}
	var later []callfile.EntryID
	if !found && i < len(s.log) && s.log[i].Term >= e.Term {
		if len(s.log)-i > mostRepeated {
			return
		}
		later, s.log = slices.Clone(s.log[i:]), s.log[:i]
	}
	b.truncate(s, e.Index)
	b.append(s, e.EntryID, CommandText(e.Command))
	for _, id := range later {
		b.append(s, id, "")
	}
}

func (b *builder) append(s *server, e callfile.EntryID, command string) {
	s.log = append(s.log, e)
	delete(s.offered, e)
	b.infer(s, trace.Event{Kind: trace.Append, Index: uint64(e.Index), Term: uint32(e.Term)}, command)
	b.SetCell(s.id, b.group, trace.Disk, vocab.KeyLastEntry, name(e))
}

// truncate removes the entries from an index on.
func (b *builder) truncate(s *server, index int64) {
	i, _ := s.find(index)
	if i == len(s.log) {
		return
	}
	b.infer(s, trace.Event{Kind: trace.Truncate, Index: uint64(s.log[i].Index), Term: uint32(s.log[i].Term)}, "")
	s.log = s.log[:i]
	b.SetCell(s.id, b.group, trace.Disk, vocab.KeyLastEntry, name(s.entry(index-1)))
}

func (b *builder) commit(s *server, index int64) {
	if index > s.commit {
		s.commit = index
		b.infer(s, trace.Event{Kind: trace.Commit, Index: uint64(index), Term: uint32(s.entry(index).Term)}, "")
		b.SetField(s.id, b.group, trace.FieldCommit, uint64(index))
	}
}

// CommandText returns a command for display: without its quotes, and cut to 20 characters.
func CommandText(command []byte) string {
	const most = 20
	if n := len(command); n >= 2 && command[0] == '"' {
		command = command[1 : n-1]
	}
	text := []rune(string(command[:min(len(command), 4*most+4)]))
	if len(text) > most {
		return string(text[:most-1]) + "…"
	}
	return string(text)
}
