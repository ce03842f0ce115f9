package infer

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine/calls/internal/callfile"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// server is what the calls so far imply of a node.
type server struct {
	id, leader     trace.NodeID
	seen           bool
	process        trace.Process
	restarts       bool // the file tells when it starts again
	role           trace.Role
	term, commit   int64
	stood, sounded int64                     // the last terms of its campaigns and pre-votes
	led, followed  int64                     // the last terms in which it did
	log            []callfile.EntryID        // by index, with gaps where no call tells
	offered        map[callfile.EntryID]bool // sent to it, and not yet known to be stored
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

// runs reports whether a node's call tells of the node, and not of a crashed instance that runs on. Where the file has no starts,
// a call that gets through shows one.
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

// hear makes a follower of a node that learns of a higher term, if that binds it.
func (b *builder) hear(s *server, term int64, binds bool) {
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

// forgetTerm lets a node take the term of a call which proves that it has lost a later one.
func (b *builder) forgetTerm(node int, c *callfile.Call) {
	if s := &b.servers[node]; c == b.losses.Term && node == b.losses.Node {
		s.term, s.stood, s.sounded, s.led, s.followed = 0, 0, 0, 0, 0
	}
}

// asSender infers what a request shows of its sender. One of an older term has only left late.
func (b *builder) asSender(s *server, c *callfile.Call) {
	switch {
	case c.Term < s.term || c.Term == 0:
	case c.Kind == callfile.PreVote && c.Term > s.sounded && c.Term > s.led:
		s.sounded = c.Term
		b.infer(s, trace.Event{Kind: trace.PreCampaign, Term: uint32(c.Term)}, "")
		b.setRole(s, trace.PreCandidate)
	case c.Kind == callfile.Vote && c.Term > max(s.stood, s.led) && (c.Handled != callfile.Never || !b.ranOn(c)):
		s.stood = c.Term
		b.infer(s, trace.Event{Kind: trace.Campaign, Term: uint32(c.Term)}, "")
		b.setTerm(s, c.Term)
		b.setRole(s, trace.Candidate)
		b.setVote(s, s.id)
		if c.Type.Has(callfile.LastLogIndex) {
			b.truncate(s, c.Last.Index+1)
			b.storeUpTo(s, c.Last, s.commit)
		}
	case c.Kind.FromLeader():
		if c.Term > s.led {
			s.led = c.Term
			b.infer(s, trace.Event{Kind: trace.Elected, Term: uint32(c.Term)}, "")
			b.setTerm(s, c.Term)
			b.setRole(s, trace.Leader)
			b.SetField(s.id, b.group, trace.FieldLeader, uint64(s.id))
		}
		if s.role == trace.Leader && !c.Unplaced {
			b.fillFrom(s, c)
			b.commit(s, c.Commit)
		}
	}
}

// ranOn reports whether a call may be of an instance that crashed a moment ago.
func (b *builder) ranOn(c *callfile.Call) bool {
	const momentUS = 1_000_000
	return b.file.Interrupted(c.From, max(b.origin+1, c.Sent-momentUS), c.Sent) && b.servers[c.From].restarts
}

// fillFrom gives a leader the entries that its call shows.
func (b *builder) fillFrom(s *server, c *callfile.Call) {
	b.storeUpTo(s, c.Last, s.commit)
	for _, e := range c.Entries {
		b.store(s, e)
	}
}

// asReceiver infers what a reply shows of the node that gave it.
func (b *builder) asReceiver(s *server, c *callfile.Call) {
	accepted, sender := c.Outcome == callfile.Accepted, b.servers[c.From].id
	if c.Kind == callfile.PreVote {
		b.hear(s, c.ReplyTerm, c.Outcome == callfile.Refused && c.ReplyTerm != c.Term)
		return
	}
	// A node may refuse a vote without taking the candidate's term, while it hears from a leader.
	if b.hear(s, c.ReplyTerm, true); accepted || c.Kind.FromLeader() {
		b.hear(s, c.Term, true)
	}
	switch {
	case c.From == c.To:
	case c.Term != s.term:
		// A reply of a higher term may have come back, and not been read yet.
		if accepted && c.Kind == callfile.Append && c.Term >= max(s.followed, s.stood, s.led+1) {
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
			if s.role != trace.Leader { // of two leaders of one term, nothing says that one gives way
				b.setRole(s, trace.Follower)
			}
		}
		b.follow(s, c)
	}
}

func (b *builder) follow(s *server, c *callfile.Call) {
	switch s.followed = c.Term; {
	case c.Unplaced:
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
		// It got those before the file begins, or in a call without a reply. A heartbeat may be accepted without a look at the log.
		_, carried := b.chain[c.Last]
		if (s.offered[c.Last] || !carried && s.last() < c.Last.Index) && (len(c.Entries) > 0 || c.Last.Index <= c.Commit) {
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
	return slices.BinarySearchFunc(s.log, index, func(e callfile.EntryID, index int64) int { return cmp.Compare(e.Index, index) })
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

// chained is an entry with the one before it.
type chained struct {
	callfile.Entry
	before callfile.EntryID
}

// chainOf returns the entries that any call carries. A leader may show the end of its log long before it sends what lies before that.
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

// storeUpTo stores an entry with those that come before it and behind an index, as far as any call tells them.
func (b *builder) storeUpTo(s *server, id callfile.EntryID, behind int64) {
	if i, found := s.find(id.Index); !found && len(s.log)-i > mostRepeated {
		return
	}
	var missing []callfile.Entry
	for ; id.Known() && s.entry(id.Index) != id && (missing == nil || id.Index > behind); id = b.chain[id].before {
		missing = append(missing, callfile.Entry{EntryID: id, Command: b.chain[id].Command})
	}
	for _, e := range slices.Backward(missing) {
		b.store(s, e)
	}
}

// mostRepeated bounds the entries that are appended again behind one that fills a gap, since a trace cannot insert. Beyond it the gap stays.
const mostRepeated = 8

// store puts an entry in place of those that conflict with it.
func (b *builder) store(s *server, e callfile.Entry) {
	i, found := s.find(e.Index)
	if !e.Known() || found && s.log[i] == e.EntryID {
		return
	}
	var behind []callfile.EntryID
	if !found && i < len(s.log) && s.log[i].Term >= e.Term {
		if len(s.log)-i > mostRepeated {
			return
		}
		behind, s.log = slices.Clone(s.log[i:]), s.log[:i]
	}
	b.truncate(s, e.Index)
	b.append(s, e.EntryID, CommandText(e.Command))
	for _, id := range behind {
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

// CommandText returns the beginning of a command, for people.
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
