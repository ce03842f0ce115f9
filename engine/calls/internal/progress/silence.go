package progress

import (
	"slices"
	"sort"

	"tabletop/engine/calls/internal/callfile"
)

// The step before all others: the servers answer, and a leader goes on sending.

// silentLeader finds a leader that stops sending to the group before it knows of a later term: once for long, or as
// several in a row for long enough that a follower campaigns.
func (w *window) silentLeader() (Stall, bool) {
	const shortestTimeout, several = 150_000, 3
	var longest Stall
	count := 0
	for _, l := range w.recentLeaders() {
		s := w.silenceOf(l)
		if s.Length >= max(shortestTimeout, 3*w.heartbeat) {
			count++
		}
		if s.Length > longest.Length {
			longest = s
		}
	}
	longest.Count = count
	decided := longest.Length >= patience || w.overdue && longest.Ground != nil
	return longest, count > 0 && decided || count >= several
}

// recentLeaders returns those of the group that sent anything from just before the wait on. Any other may have resigned.
func (w *window) recentLeaders() (all []*leader) {
	from := w.waitingSince - max(2*w.heartbeat, promptly)
	met := map[*leader]bool{}
	for _, c := range w.Calls[sort.Search(len(w.Calls), func(i int) bool { return w.Calls[i].Sent >= from }):] {
		if l := w.leaders[leadershipOf(c)]; l != nil && c.Kind.FromLeader() && w.inGroup[c.From] && !met[l] {
			met[l], all = true, append(all, l)
		}
	}
	return all
}

// silenceOf returns the longest time within the wait in which a leader sent the group nothing.
func (w *window) silenceOf(l *leader) (longest Stall) {
	until := min(w.to, w.leftAt(l.leadership))
	since := max(w.waitingSince, l.calls[0].Sent)
	var last *call // to anybody
	contacted := false
	end := func(at int64) {
		if last == nil || at-since <= longest.Length || w.Interrupted(l.node, last.Sent, at) {
			return
		}
		s := Stall{Kind: LeaderSilent, Node: l.node, First: last, Last: last, Length: at - since}
		if waits := last.Returned >= at-promptly; waits && last.Sent <= since+max(2*w.heartbeat, promptly) {
			s.Ground, s.Length = last, at-max(since, last.Sent)
		}
		if s.Ground != nil || contacted {
			longest = s
		}
	}
	for _, c := range l.calls {
		if c.Sent > until {
			break
		}
		if w.inGroup[c.To] && c.Sent > since {
			end(c.Sent)
			since = c.Sent
		}
		last, contacted = c, contacted || w.inGroup[c.To]
	}
	end(until)
	// A campaign shows that the others missed it.
	missed := func(c *call) bool { return c.Kind == callfile.Vote && c.Term > l.term && c.Sent > longest.Began() }
	if longest.First != nil && longest.Length >= patience {
		if i := slices.IndexFunc(w.calls, missed); i >= 0 {
			longest.Last = w.calls[i]
		}
	}
	return longest
}

// noAnswer finds the longest time in which a server of the group answered nothing, although it was asked.
func (w *window) noAnswer() (Stall, bool) {
	type silence struct {
		node  int
		until int64
	}
	silences := map[silence]*Stall{}
	var all []*Stall
	for _, c := range w.calls {
		key := silence{c.To, w.to}
		handled := w.servers[c.To].handled
		if i, _ := slices.BinarySearch(handled, c.Sent); i < len(handled) {
			key.until = min(w.to, handled[i])
		}
		if silences[key] == nil && key.until-c.Sent >= patience {
			silences[key] = &Stall{Kind: NoAnswer, Node: c.To}
			all = append(all, silences[key])
		}
		if s := silences[key]; s != nil {
			s.add(c)
			s.Length, s.Lasts = key.until-s.First.Sent, key.until == w.to
		}
	}
	var longest Stall
	fewest := w.fewestUnanswered()
	for _, s := range all {
		if s.Count >= fewest && s.Length > longest.Length {
			longest = *s
		}
	}
	if longest.Count == 0 {
		return longest, false
	}
	longest.Ground = w.awaitedBy(longest.Node, longest.First.Sent, longest.First.Sent+longest.Length)
	return longest, true
}

// fewestUnanswered returns how many requests in a row the network cannot have lost.
func (w *window) fewestUnanswered() int {
	const ifLossy = 8
	if !w.AtReceivers || len(w.Events) == 0 { // a lost reply or a cut looks the same then
		return ifLossy
	}
	lost := 0
	for _, c := range w.Calls {
		if c.Handled != callfile.Never || c.Blocked {
			continue
		}
		handled := w.servers[c.To].handled
		if i, _ := slices.BinarySearch(handled, c.Sent); i < len(handled) && handled[i]-c.Sent < patience {
			lost++
		}
	}
	if 50*lost > len(w.Calls) && lost > 2 { // a few are in flight when a link is cut
		return ifLossy
	}
	return 1
}

// awaitedBy returns a node's last call before the end of its silence, if that was not answered meanwhile.
func (w *window) awaitedBy(node int, from, until int64) *call {
	for _, c := range slices.Backward(w.Calls) {
		if c.From != node || c.Sent >= until-promptly {
			continue
		}
		if c.Sent <= from+promptly && c.Returned >= until-promptly && !w.Interrupted(node, c.Sent, until) {
			return c
		}
		break
	}
	return nil
}
