package progress

import (
	"slices"
	"sort"

	"tabletop/engine/calls/internal/callfile"
)

// history is what one pass through a file tells of each server.
type history struct {
	*callfile.File
	moments   []callfile.Moment
	servers   []server
	leaders   map[leadership]*leader
	heartbeat int64
	// knowsCommits says that the calls have the fields which tell what is committed.
	knowsCommits bool
}

// leadership is a node in the term that it leads, or wants to lead.
type leadership struct {
	node int
	term int64
}

func leadershipOf(c *call) leadership { return leadership{c.From, c.Term} }

// link is a leader with one follower.
type link struct {
	leadership
	follower int
}

func linkOf(c *call) link { return link{leadershipOf(c), c.To} }

// rises is a number that only grows, with the times at which it did.
type rises []rise

type rise struct {
	at, to int64
	call   *call
}

func (r rises) last() int64 {
	if len(r) == 0 {
		return 0
	}
	return r[len(r)-1].to
}

func (r *rises) raise(at, to int64, c *call) {
	if to > r.last() {
		*r = append(*r, rise{at, to, c})
	}
}

// reaching returns the rise with which it reached a value. That is at Never if it did not.
func (r rises) reaching(value int64) rise {
	if i := sort.Search(len(r), func(i int) bool { return r[i].to >= value }); i < len(r) {
		return r[i]
	}
	return rise{at: callfile.Never}
}

type server struct {
	term    rises            // the highest that it was told of, or has used
	heard   rises            // the index up to which it has the log, and was told that it is committed
	settled int64            // when it last was in touch with a leader, and had nothing to wait for
	log     callfile.EntryID // the latest entry that it is known to have had
	handled []int64          // when it answered
}

type leader struct {
	leadership
	calls  []*call
	own    rises   // the last index of its own term
	commit rises   // as it has announced it
	match  []rises // by follower, as they have accepted
}

// wanted returns the index that every follower should come to know as committed.
func (l *leader) wanted() int64 { return max(l.own.last(), l.commit.last()) }

func readHistory(f *callfile.File, moments []callfile.Moment) *history {
	h := &history{File: f, moments: moments, servers: make([]server, len(f.Nodes)), leaders: map[leadership]*leader{}}
	h.knowsCommits = !slices.ContainsFunc(f.Types, func(t *callfile.Type) bool {
		lacks := func(field callfile.Field) bool { return !t.Has(field) }
		needed := []callfile.Field{callfile.PrevLogIndex, callfile.LeaderCommit, callfile.Success}
		return t.MayCarry() || t.Kind == callfile.Append && (slices.ContainsFunc(needed, lacks) || t.Carried && lacks(callfile.EntryTerm))
	})
	for i := range h.servers {
		h.servers[i].settled = -callfile.Never
	}
	for _, m := range moments {
		switch c := m.Call; m.Phase {
		case callfile.Sent:
			h.send(c)
		case callfile.Handled:
			h.handle(c)
		case callfile.Returned:
			h.servers[c.From].term.raise(m.At, c.ReplyTerm, c)
		}
	}
	h.heartbeat = usualHeartbeat(f)
	return h
}

func (h *history) send(c *call) {
	s := &h.servers[c.From]
	if c.Kind != callfile.PreVote {
		s.term.raise(c.Sent, c.Term, c)
	}
	if c.Kind != callfile.Heartbeat && !c.Unplaced && s.log.Behind(c.End()) {
		s.log = c.End()
	}
	if !c.Kind.FromLeader() || c.From == c.To {
		return
	}
	l := h.leaders[leadershipOf(c)]
	if l == nil {
		l = &leader{leadership: leadershipOf(c), match: make([]rises, len(h.Nodes))}
		h.leaders[l.leadership] = l
	}
	l.calls = append(l.calls, c)
	if end := c.End(); end.Term == c.Term && !c.Unplaced {
		l.own.raise(c.Sent, end.Index, c)
	}
	l.commit.raise(c.Sent, h.commitOf(c), c)
	s.heard.raise(c.Sent, l.commit.last(), c)
}

// commitOf returns the highest index that the receiver of a leader's call may take for committed.
func (h *history) commitOf(c *call) int64 {
	switch {
	case c.Kind == callfile.Snapshot:
		return c.Last.Index
	case h.Shifted && c.Commit > 0: // it may not have been moved with the other indexes
		return c.Commit + 1
	}
	return c.Commit
}

func (h *history) handle(c *call) {
	s := &h.servers[c.To]
	s.handled = append(s.handled, c.Handled)
	if c.Kind != callfile.PreVote {
		s.term.raise(c.Handled, max(c.Term, c.ReplyTerm), c)
	}
	if !accepted(c) {
		return
	}
	l := h.leaders[leadershipOf(c)]
	match := &l.match[c.To]
	if c.Kind != callfile.Heartbeat && !c.Unplaced {
		match.raise(c.Handled, c.End().Index, c)
		if s.log.Behind(c.End()) {
			s.log = c.End()
		}
	}
	heard := min(h.commitOf(c), match.last())
	s.heard.raise(c.Handled, heard, c)
	if heard >= l.wanted() || !h.knowsCommits || c.Unplaced {
		s.settled, h.servers[c.From].settled = c.Handled, c.Handled
	}
}

// accepted reports whether a follower took a leader's call, as far as its reply tells.
func accepted(c *call) bool {
	return c.Kind.FromLeader() && c.From != c.To && c.Handled != callfile.Never && c.Outcome != callfile.Refused && c.ReplyTerm <= c.Term
}

// leftAt returns when a node learnt of a later term than one, Never if it did not.
func (h *history) leftAt(l leadership) int64 { return h.servers[l.node].term.reaching(l.term + 1).at }

// usualHeartbeat returns the median time between two calls to a follower that tell it nothing new.
func usualHeartbeat(f *callfile.File) int64 {
	const fewest, slowest = 5, second / 2
	var gaps []int64
	last := map[link]*call{}
	busyUntil := -callfile.Never // many leaders send at once whenever anything happens
	for _, c := range f.Calls {
		if len(c.Entries) > 0 || c.Kind == callfile.Vote && c.Handled != callfile.Never {
			busyUntil = c.Sent + promptly
		}
		if c.Kind != callfile.Append && c.Kind != callfile.Heartbeat {
			continue
		}
		before := last[linkOf(c)]
		retried := before != nil && (before.Outcome == callfile.Refused || c.Kind == callfile.Append && !c.Type.Has(callfile.Success))
		same := before != nil && before.Last == c.Last && before.Commit == c.Commit
		if same && !retried && c.Sent > busyUntil && c.Sent-before.Sent <= slowest {
			gaps = append(gaps, c.Sent-before.Sent)
		}
		last[linkOf(c)] = c
	}
	if len(gaps) < fewest {
		return 0
	}
	// Weighted by time, so that a burst after a commit does not pass for the rate.
	slices.Sort(gaps)
	var all, sum int64
	for _, gap := range gaps {
		all += gap
	}
	for _, gap := range gaps {
		if sum += gap; 2*sum >= all {
			return gap
		}
	}
	return 0
}
