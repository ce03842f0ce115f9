package progress

import (
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

// history holds what one pass through a file of calls shows about each server and each leader.
type history struct {
	*callfile.File
	moments   []callfile.Moment
	servers   []server
	leaders   map[leadership]*leader
	heartbeat int64
	// knowsCommits is true if the calls have all the fields that are needed to tell which entries are committed.
	knowsCommits bool
}

// leadership identifies a node and the term in which it leads or campaigns.
type leadership struct {
	node int
	term int64
}

func leadershipOf(c *call) leadership { return leadership{c.From, c.Term} }

// link identifies a leader and one of its followers.
type link struct {
	leadership
	follower int
}

func linkOf(c *call) link { return link{leadershipOf(c), c.To} }

// rises is the history of a number that only grows: each increase, with its time and the call that showed it.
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

// reaching returns the first increase to at least the given value. If there is none, the result's time is Never.
func (r rises) reaching(value int64) rise {
	if i := sort.Search(len(r), func(i int) bool { return r[i].to >= value }); i < len(r) {
		return r[i]
	}
	return rise{at: callfile.Never}
}

type server struct {
	term rises // term is the highest term that the server has seen or used.
	// knownCommit is the highest index that the server both has in its log and knows to be committed.
	knownCommit rises
	// lastInSync is the last time at which the server was not waiting for progress. At that time it sent or accepted a
	// leader's call after which the follower had nothing more to learn as committed.
	lastInSync int64
	log        callfile.EntryID // log is the most up-to-date entry that the server is known to have had.
	handled    []int64          // handled holds the times at which the server handled a call.
}

type leader struct {
	leadership
	calls  []*call
	own    rises   // own is the highest index of an entry of the leader's own term.
	commit rises   // commit is the commit index that the leader has announced.
	match  []rises // match gives, for each follower, the highest index that the follower has accepted.
}

// wanted returns the index up to which every follower should eventually know the log to be committed. That is the
// leader's commit index, or its last entry of its own term if that is higher.
func (l *leader) wanted() int64 { return max(l.own.last(), l.commit.last()) }

func readHistory(f *callfile.File, moments []callfile.Moment) *history {
	h := &history{File: f, moments: moments, servers: make([]server, len(f.Nodes)), leaders: map[leadership]*leader{}}
	h.knowsCommits = !slices.ContainsFunc(f.Types, func(t *callfile.Type) bool {
		lacks := func(field callfile.Field) bool { return !t.Has(field) }
		needed := []callfile.Field{callfile.PrevLogIndex, callfile.LeaderCommit, callfile.Success}
		lacksField := slices.ContainsFunc(needed, lacks) || t.HasEntries && lacks(callfile.EntryTerm)
		return t.MayCarryEntries() || t.Kind == callfile.Append && lacksField
	})
	for i := range h.servers {
		h.servers[i].lastInSync = -callfile.Never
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
	if c.Kind != callfile.Heartbeat && !c.IndexesUnknown && s.log.Behind(c.End()) {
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
	if end := c.End(); end.Term == c.Term && !c.IndexesUnknown {
		l.own.raise(c.Sent, end.Index, c)
	}
	l.commit.raise(c.Sent, h.commitOf(c), c)
	s.knownCommit.raise(c.Sent, l.commit.last(), c)
}

// commitOf returns the highest index that the receiver of a leader's call may regard as committed.
func (h *history) commitOf(c *call) int64 {
	switch {
	case c.Kind == callfile.Snapshot:
		return c.Last.Index
	case h.Shifted && c.Commit > 0:
		// The file counts entries from 0. The reader added 1 to their indexes, but perhaps not to the commit index.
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
	if c.Kind != callfile.Heartbeat && !c.IndexesUnknown {
		match.raise(c.Handled, c.End().Index, c)
		if s.log.Behind(c.End()) {
			s.log = c.End()
		}
	}
	knownCommit := min(h.commitOf(c), match.last())
	s.knownCommit.raise(c.Handled, knownCommit, c)
	if knownCommit >= l.wanted() || !h.knowsCommits || c.IndexesUnknown {
		s.lastInSync, h.servers[c.From].lastInSync = c.Handled, c.Handled
	}
}

// accepted reports whether a follower handled a leader's call, and its reply shows no refusal.
func accepted(c *call) bool {
	reachedFollower := c.Kind.FromLeader() && c.From != c.To && c.Handled != callfile.Never
	return reachedFollower && c.Outcome != callfile.Refused && c.ReplyTerm <= c.Term
}

// leftAt returns when a leader or candidate first learned of a later term than its own, or Never.
func (h *history) leftAt(l leadership) int64 { return h.servers[l.node].term.reaching(l.term + 1).at }

// usualHeartbeat returns the median time between two calls to a follower that carry nothing new. It returns 0 if there
// are too few such calls.
func usualHeartbeat(f *callfile.File) int64 {
	const fewest, slowest = 5, second / 2
	var gaps []int64
	last := map[link]*call{}
	// Calls before busyUntil are not taken as heartbeats, because many leaders send extra calls just after an election
	// or a new entry.
	busyUntil := -callfile.Never
	for _, c := range f.Calls {
		if len(c.Entries) > 0 || c.Kind == callfile.Vote && c.Handled != callfile.Never {
			busyUntil = c.Sent + promptDelay
		}
		if c.Kind != callfile.Append && c.Kind != callfile.Heartbeat {
			continue
		}
		before := last[linkOf(c)]
		retried := before != nil &&
			(before.Outcome == callfile.Refused || c.Kind == callfile.Append && !c.Type.Has(callfile.Success))
		same := before != nil && before.Last == c.Last && before.Commit == c.Commit
		if same && !retried && c.Sent > busyUntil && c.Sent-before.Sent <= slowest {
			gaps = append(gaps, c.Sent-before.Sent)
		}
		last[linkOf(c)] = c
	}
	if len(gaps) < fewest {
		return 0
	}
	// The median is weighted by time, so that a burst of calls after a commit is not mistaken for the heartbeat rate.
	sorting.Sort(gaps)
	var all, sum int64
	for _, gap := range gaps {
		all += gap
	}
	for _, gap := range gaps {
		sum += gap
		if 2*sum >= all {
			return gap
		}
	}
	return 0
}
