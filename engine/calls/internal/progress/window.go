package progress

import (
	"bytes"
	"slices"
	"sort"

	"tabletop/engine/calls/internal/callfile"
)

// window is the last time in which no server crashed or started, and no link changed.
type window struct {
	*history
	from, to int64
	// group is a majority of servers that run and can all reach each other. None else counts.
	group   []int
	inGroup []bool
	// leader is that of the highest term in the group which has sent anything within the window, nil for none.
	leader *leader
	// waitingSince is since when some server of the group has lacked a leader, or the commit of an entry.
	waitingSince int64
	calls        []*call // within the group, since then
	overdue      bool    // the tester has waited in vain
}

// lastWindow returns false if no majority is connected at the end.
func (h *history) lastWindow() (*window, bool) {
	if len(h.moments) == 0 && len(h.Events) == 0 || len(h.Nodes) == 1 {
		return nil, false
	}
	w := &window{history: h, from: callfile.Never, to: -callfile.Never}
	lastAnswered := -callfile.Never
	for _, c := range h.Calls { // a reply may still come back when the recording is over for everything else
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
	for end := w.to; len(events) > 0; events = events[:len(events)-1] { // a test ends by stopping its servers
		e := events[len(events)-1]
		if e.Kind != callfile.Crash && e.Kind != callfile.Cut || end-e.At >= patience || lastAnswered > e.At+promptly {
			break
		}
		w.to = e.At
	}
	if n := len(events); n > 0 {
		w.from = events[n-1].At
	}
	if w.findGroup(events); len(w.group) < h.Majority() || w.from > w.to {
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

// findGroup takes the largest group that it finds, and among those the one with the highest term.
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
	slices.SortStableFunc(running, func(a, b int) int { return int(w.servers[b].term.last() - w.servers[a].term.last()) })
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
	slices.Sort(w.group)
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

// waitOf returns since when a server has been waiting. Under load it is never settled, but what it waits for is recent.
func (w *window) waitOf(n int) int64 {
	s := &w.servers[n]
	since := max(w.from, s.settled)
	if w.leader == nil || s.heard.last() >= w.leader.wanted() || len(s.heard) == 0 {
		return since
	}
	next, lastHeard := s.heard.last()+1, s.heard[len(s.heard)-1].at
	due := min(w.leader.own.reaching(next).at, w.leader.commit.reaching(next).at)
	return max(since, min(due, lastHeard))
}

// waitFromLastCommit moves the wait back to when the group last learnt of a commit. The tester has waited for the next
// one, even where the calls show none that is due: a leader may never have sent it, or a later one has no entry of its own.
func (w *window) waitFromLastCommit() {
	since := w.from
	for _, n := range w.group {
		if heard := w.servers[n].heard; len(heard) > 0 {
			since = max(since, heard[len(heard)-1].at)
		}
	}
	w.waitingSince, w.overdue = min(w.waitingSince, since), true
	w.calls = w.callsFrom(w.waitingSince)
}

// toFollower returns the leader's calls to a follower that were answered in time, while somebody was waiting.
func (w *window) toFollower(follower int) (all []*call) {
	for _, c := range w.calls {
		if c.Kind.FromLeader() && leadershipOf(c) == w.leader.leadership && c.To == follower && answeredInTime(c) {
			all = append(all, c)
		}
	}
	return all
}

// followers returns the group without its leader, and none if it has no leader or the calls do not tell of commits.
func (w *window) followers() []int {
	if w.leader == nil || !w.knowsCommits {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.group), func(n int) bool { return n == w.leader.node })
}

func (w *window) agreement(command string) *Agreement {
	if w.followers() == nil || w.to-w.waitingSince >= patience {
		return nil
	}
	agreed := callfile.Never
	for _, n := range w.group {
		agreed = min(agreed, w.servers[n].heard.last())
	}
	if command == "" {
		return &Agreement{Entry: callfile.EntryID{Index: agreed}, Servers: w.group}
	}
	entry, found := w.entryWith(command)
	if !found {
		return nil
	}
	for _, n := range w.group { // news that came at the last moment may just have come too late
		if w.servers[n].heard.reaching(entry.Index).at > w.to-patience/2 {
			return nil
		}
	}
	return &Agreement{Entry: entry, Command: true, Servers: w.group}
}

// entryWith returns the last entry with a command that no later leader has replaced. An earlier one may be of another request.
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
	inTime := func(s sighting) bool { return w.leader.commit.reaching(s.Index).at <= w.to-patience/2 }
	for _, s := range latest {
		if s.wanted && inTime(s) && s.Index > entry.Index {
			entry = s.EntryID
		}
	}
	return entry, entry.Index > 0
}
