package progress

import (
	"bytes"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/calls/callfile"
)

// window is the last interval of a file in which no server crashed or started, and no link changed.
type window struct {
	*history
	from, to int64
	// group is a majority of running servers that can all reach each other. All other servers are ignored.
	group   []int
	inGroup []bool
	// leader is the group's leader with the highest term among those that sent a call within the window, or nil.
	leader *leader
	// waitingSince is when progress stopped: the earliest time since which some server of the group has been waiting
	// for a leader, or for an entry to be committed.
	waitingSince int64
	calls        []*call // calls are the calls within the group from waitingSince on.
	overdue      bool    // overdue is true if the tester waited for a command that was never agreed on.
}

// lastWindow returns the file's window. It returns false if no majority is connected at the end.
func (h *history) lastWindow() (*window, bool) {
	if len(h.moments) == 0 && len(h.Events) == 0 || len(h.Nodes) == 1 {
		return nil, false
	}
	w := &window{history: h, from: callfile.Never, to: -callfile.Never}
	lastAnswered := -callfile.Never
	// Return times do not extend the window, because a reply may come back after all other recording has stopped.
	for _, c := range h.Calls {
		w.from, w.to = min(w.from, c.Sent), max(w.to, c.Sent)
		if c.Handled != callfile.Never {
			lastAnswered = c.Sent
		}
		if c.Handled != callfile.Never && c.Handled != c.Returned {
			w.to = max(w.to, c.Handled)
		}
	}
	events := h.Events
	if n := len(events); n > 0 {
		w.to = max(w.to, events[n-1].At)
	}
	if h.Test != nil && h.Test.EndedUS != 0 && h.CompleteUntil == callfile.Never {
		w.to = max(w.to, h.Test.EndedUS)
	}
	// A test ends by stopping its servers, so the window ends before the final crashes and cuts.
	for end := w.to; len(events) > 0; events = events[:len(events)-1] {
		e := events[len(events)-1]
		stopsServer := e.Kind == callfile.Crash || e.Kind == callfile.Cut
		if !stopsServer || end-e.At >= stallThreshold || lastAnswered > e.At+promptDelay {
			break
		}
		w.to = e.At
	}
	if n := len(events); n > 0 {
		w.from = events[n-1].At
	}
	w.findGroup(events)
	if len(w.group) < h.Majority() || w.from > w.to {
		return nil, false
	}
	for _, c := range w.callsFrom(w.from) {
		if c.Kind.FromLeader() && (w.leader == nil || c.Term > w.leader.term) {
			w.leader = h.leaders[leadershipOf(c)]
		}
	}
	w.waitingSince = w.to
	for _, n := range w.group {
		w.waitingSince = min(w.waitingSince, w.waitOf(n))
	}
	w.calls = w.callsFrom(w.waitingSince)
	return w, true
}

// findGroup sets w.group to the largest fully connected group that a greedy search finds. Among groups of equal size,
// it prefers the one with the highest term.
func (w *window) findGroup(events []callfile.Event) {
	down, cut := make([]bool, len(w.Nodes)), map[[2]int]bool{}
	for _, e := range events {
		if e.Kind == callfile.Crash || e.Kind == callfile.Start {
			down[e.Node] = e.Kind == callfile.Crash
		} else {
			cut[[2]int{e.Node, e.Peer}] = e.Kind == callfile.Cut
		}
	}
	var running []int
	for n := range w.Nodes {
		if !down[n] {
			running = append(running, n)
		}
	}
	sorting.SortStableFunc(running, func(a, b int) int { return int(w.servers[b].term.last() - w.servers[a].term.last()) })
	for _, first := range running {
		group := []int{first}
		for _, n := range running {
			apart := func(member int) bool { return member == n || cut[[2]int{n, member}] || cut[[2]int{member, n}] }
			if !slices.ContainsFunc(group, apart) {
				group = append(group, n)
			}
		}
		if len(group) > len(w.group) {
			w.group = group
		}
	}
	sorting.Sort(w.group)
	w.inGroup = make([]bool, len(w.Nodes))
	for _, n := range w.group {
		w.inGroup[n] = true
	}
}

// callsFrom returns the calls within the group from a time until the window ends.
func (w *window) callsFrom(at int64) (all []*call) {
	first := sort.Search(len(w.Calls), func(i int) bool { return w.Calls[i].Sent >= at })
	for _, c := range w.Calls[first:] {
		if c.Sent <= w.to && w.inGroup[c.From] && w.inGroup[c.To] && c.From != c.To {
			all = append(all, c)
		}
	}
	return all
}

// waitOf returns the time since which server n has been waiting for a leader or a commit. Normally that is when it last
// had nothing to wait for. Under load some entry is always uncommitted, so a later time is used if there is one: the
// earlier of when the server last learned of a commit, and when the next entry appeared at the leader.
func (w *window) waitOf(n int) int64 {
	s := &w.servers[n]
	since := max(w.from, s.lastInSync)
	if w.leader == nil || s.knownCommit.last() >= w.leader.wanted() || len(s.knownCommit) == 0 {
		return since
	}
	next, lastCommitAt := s.knownCommit.last()+1, s.knownCommit[len(s.knownCommit)-1].at
	due := min(w.leader.own.reaching(next).at, w.leader.commit.reaching(next).at)
	return max(since, min(due, lastCommitAt))
}

// waitFromLastCommit is used when the tester waited in vain for a command to be committed. It moves w.waitingSince back
// to when the connected servers last learned of a commit. That is needed because the calls may show no pending entry: a
// leader may never have sent the entry, or a later leader may have no entry of its own term.
func (w *window) waitFromLastCommit() {
	since := w.from
	for _, n := range w.group {
		if knownCommit := w.servers[n].knownCommit; len(knownCommit) > 0 {
			since = max(since, knownCommit[len(knownCommit)-1].at)
		}
	}
	w.waitingSince, w.overdue = min(w.waitingSince, since), true
	w.calls = w.callsFrom(w.waitingSince)
}

// toFollower returns the leader's calls to a follower that were sent since progress stopped (w.waitingSince), and were
// answered in time.
func (w *window) toFollower(follower int) (all []*call) {
	for _, c := range w.calls {
		if c.Kind.FromLeader() && leadershipOf(c) == w.leader.leadership && c.To == follower && answeredInTime(c) {
			all = append(all, c)
		}
	}
	return all
}

// followers returns the servers of the group other than its leader. It returns nil if there is no leader, or if the
// calls do not show which entries are committed.
func (w *window) followers() []int {
	if w.leader == nil || !w.knowsCommits {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.group), func(n int) bool { return n == w.leader.node })
}

func (w *window) agreement(command string) *Agreement {
	if w.followers() == nil || w.to-w.waitingSince >= stallThreshold {
		return nil
	}
	agreed := callfile.Never
	for _, n := range w.group {
		agreed = min(agreed, w.servers[n].knownCommit.last())
	}
	if command == "" {
		return &Agreement{Entry: callfile.EntryID{Index: agreed}, Servers: w.group}
	}
	entry, found := w.entryWith(command)
	if !found {
		return nil
	}
	// Report no agreement if some server learned of the commit only just before the end, because the tester may have
	// given up by then.
	for _, n := range w.group {
		if w.servers[n].knownCommit.reaching(entry.Index).at > w.to-stallThreshold/2 {
			return nil
		}
	}
	return &Agreement{Entry: entry, Command: true, Servers: w.group}
}

// entryWith returns the last committed entry that holds the given command. It ignores entries that a later leader has
// replaced, or that were committed only just before the end. It takes the last one, because an earlier entry with the
// same command may belong to another request.
func (w *window) entryWith(command string) (entry callfile.EntryID, found bool) {
	type sighting struct {
		callfile.EntryID
		byLeaderOf int64
		wanted     bool
	}
	latest := map[int64]sighting{}
	for _, c := range w.Calls {
		for _, e := range c.Entries {
			if c.Term > latest[e.Index].byLeaderOf {
				latest[e.Index] = sighting{e.EntryID, c.Term, string(bytes.Trim(e.Command, `"`)) == command}
			}
		}
	}
	inTime := func(s sighting) bool { return w.leader.commit.reaching(s.Index).at <= w.to-stallThreshold/2 }
	for _, s := range latest {
		if s.wanted && inTime(s) && s.Index > entry.Index {
			entry = s.EntryID
		}
	}
	return entry, entry.Index > 0
}
