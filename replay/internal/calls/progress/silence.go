package progress

import (
	"slices"
	"sort"

	"tabletop/replay/internal/calls/callfile"
)

// This file looks for servers that fall silent: a server that does not answer, or a leader that stops sending.

// silentLeader finds a leader that stops sending to the connected servers before it learns of a later term. One long
// silence is a stall. So are the silences of several leaders, if each is long enough for a follower to campaign.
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
	decided := longest.Length >= stallThreshold || w.overdue && longest.Trigger != nil
	return longest, count > 0 && decided || count >= several
}

// recentLeaders returns the connected leaders that sent any call since shortly before progress stopped
// (w.waitingSince). A leader that fell silent earlier is left out, because it may have stepped down.
func (w *window) recentLeaders() (all []*leader) {
	from := w.waitingSince - max(2*w.heartbeat, promptDelay)
	met := map[*leader]bool{}
	for _, c := range w.Calls[sort.Search(len(w.Calls), func(i int) bool { return w.Calls[i].Sent >= from }):] {
		if l := w.leaders[leadershipOf(c)]; l != nil && c.Kind.FromLeader() && w.inGroup[c.From] && !met[l] {
			met[l], all = true, append(all, l)
		}
	}
	return all
}

// silenceOf returns the longest interval in which a leader sent nothing to the connected servers. It considers only the
// time since progress stopped (w.waitingSince).
func (w *window) silenceOf(l *leader) (longest Stall) {
	until := min(w.to, w.leftAt(l.leadership))
	since := max(w.waitingSince, l.calls[0].Sent)
	var last *call // last is the leader's latest call to any server, connected or not.
	contacted := false
	end := func(at int64) {
		if last == nil || at-since <= longest.Length || w.Interrupted(l.node, last.Sent, at) {
			return
		}
		s := Stall{Kind: LeaderSilent, Node: l.node, First: last, Last: last, Length: at - since}
		if waits := last.Returned >= at-promptDelay; waits && last.Sent <= since+max(2*w.heartbeat, promptDelay) {
			s.Trigger, s.Length = last, at-max(since, last.Sent)
		}
		if s.Trigger != nil || contacted {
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
	// A later campaign shows that the other servers noticed the silence.
	missed := func(c *call) bool { return c.Kind == callfile.Vote && c.Term > l.term && c.Sent > longest.Began() }
	if longest.First != nil && longest.Length >= stallThreshold {
		if i := slices.IndexFunc(w.calls, missed); i >= 0 {
			longest.Last = w.calls[i]
		}
	}
	return longest
}

// noAnswer finds the longest interval in which a connected server was sent requests and answered none.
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
		if silences[key] == nil && key.until-c.Sent >= stallThreshold {
			silences[key] = &Stall{Kind: NoAnswer, Node: c.To}
			all = append(all, silences[key])
		}
		if s := silences[key]; s != nil {
			s.add(c)
			s.Length, s.UntilEnd = key.until-s.First.Sent, key.until == w.to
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
	longest.Trigger = w.awaitedBy(longest.Node, longest.First.Sent, longest.First.Sent+longest.Length)
	return longest, true
}

// fewestUnanswered returns how many requests in a row must go unanswered before message loss is ruled out as the
// reason.
func (w *window) fewestUnanswered() int {
	const ifLossy = 8
	// If receivers record no calls, or the file records no crashes and cuts, then a lost reply or a cut link looks like
	// a server that does not answer. So assume that the network loses messages.
	if !w.AtReceivers || len(w.Events) == 0 {
		return ifLossy
	}
	lost := 0
	for _, c := range w.Calls {
		if c.Handled != callfile.Never || c.Blocked {
			continue
		}
		handled := w.servers[c.To].handled
		if i, _ := slices.BinarySearch(handled, c.Sent); i < len(handled) && handled[i]-c.Sent < stallThreshold {
			lost++
		}
	}
	// Even a reliable network loses the few calls that are in flight when a link is cut.
	if 50*lost > len(w.Calls) && lost > 2 {
		return ifLossy
	}
	return 1
}

// awaitedBy returns the RPC on which a node may have been blocked while it answered nobody, between from and until.
// That is the last call that it sent before this silence, provided that no reply came until the silence ended. It
// returns nil if there is no such call.
func (w *window) awaitedBy(node int, from, until int64) *call {
	for _, c := range slices.Backward(w.Calls) {
		if c.From != node || c.Sent >= until-promptDelay {
			continue
		}
		if c.Sent <= from+promptDelay && c.Returned >= until-promptDelay && !w.Interrupted(node, c.Sent, until) {
			return c
		}
		break
	}
	return nil
}
