package progress

import (
	"slices"

	"tabletop/replay/internal/calls/callfile"
)

// This file looks for stalls in elections (the Step LeaderExists): the connected servers should elect a leader, and
// keep it.

// electionLimit is how long a cluster may be without a leader. The lab allows five seconds.
const electionLimit = 4 * second

// campaign holds the replies that a candidate received while it was still in the term of its request.
type campaign struct {
	first             *call
	answered, granted map[int]bool
	refusals          []*call
}

// noLeader looks for a stall in the elections since the connected servers last heard from a leader.
func (w *window) noLeader() (Stall, bool) {
	const several, many = 3, 5
	calls, since := w.calls, w.waitingSince
	for i, c := range w.calls {
		if c.Kind.FromLeader() && c.Term == w.leader.term && c.ReplyTerm <= c.Term {
			calls, since = w.calls[i+1:], c.Sent
		}
	}
	long := w.to-since >= electionLimit
	asks := func(c *call) bool {
		return !c.Kind.FromLeader() && w.inGroup[c.From] && c.Sent >= since && c.Sent <= w.to
	}
	if !slices.ContainsFunc(w.Calls, asks) {
		return Stall{Kind: NoCandidate, Length: w.to - since}, long
	}
	campaigns := w.answeredCampaigns(calls)
	failed, won := Stall{Kind: SplitVotes}, Stall{Kind: NeverLeads}
	for _, k := range campaigns {
		if failed.Last == nil || k.first.Term > failed.Last.Term {
			failed.add(k.first)
		}
		if len(k.granted) >= w.Majority() {
			won.add(k.first)
			won.Node = k.first.From
		}
	}
	if failed.Count < many && (failed.Count < several || !long) {
		late := w.asksLate(since)
		return late, long && late.Count >= several
	}
	if won.Count >= several {
		return won, true
	}
	if s := w.neverAsks(calls, campaigns); s.Count >= several {
		return s, true
	}
	contested := func(k *campaign) bool { return len(k.granted) > 1 || len(k.refusals) < w.Majority()-1 }
	if len(campaigns) == failed.Count && !slices.ContainsFunc(campaigns, contested) {
		failed.Kind = VotesRefused
	}
	return failed, true
}

// asksLate finds connected candidates that asked an unreachable server for its vote, and asked the reachable servers
// late or never.
func (w *window) asksLate(since int64) Stall {
	var firsts []*call
	asked := map[leadership]*call{} // asked holds each candidate's first request to a reachable server.
	met := map[leadership]bool{}
	for _, c := range w.Calls {
		if c.Kind != callfile.Vote || !w.inGroup[c.From] || c.Sent > w.to {
			continue
		}
		if !met[leadershipOf(c)] && c.Sent >= since && c.Sent < w.to-promptDelay {
			firsts = append(firsts, c)
		}
		met[leadershipOf(c)] = true
		if w.inGroup[c.To] && asked[leadershipOf(c)] == nil {
			asked[leadershipOf(c)] = c
		}
	}
	s := Stall{Kind: AsksLate}
	for _, first := range firsts {
		if within := asked[leadershipOf(first)]; within == nil || within.Sent > first.Sent+promptDelay {
			s.Node = first.From
			s.add(first)
		}
	}
	return s
}

// answeredCampaigns returns the campaigns that a majority answered in time, but whose terms got no leader.
func (w *window) answeredCampaigns(calls []*call) (all []*campaign) {
	led := map[int64]bool{}
	for l := range w.leaders {
		led[l.term] = true
	}
	campaigns := map[leadership]*campaign{}
	for _, c := range calls {
		inTime := c.Returned != callfile.Never && c.Returned < w.leftAt(leadershipOf(c))
		if c.Kind != callfile.Vote || !inTime || led[c.Term] {
			continue
		}
		k := campaigns[leadershipOf(c)]
		if k == nil {
			k = &campaign{first: c, answered: map[int]bool{c.From: true}, granted: map[int]bool{c.From: true}}
			campaigns[leadershipOf(c)], all = k, append(all, k)
		}
		k.answered[c.To] = true
		if c.Outcome == callfile.Accepted && answeredInTime(c) {
			k.granted[c.To] = true
		} else if c.Outcome == callfile.Refused {
			k.refusals = append(k.refusals, c)
		}
	}
	return slices.DeleteFunc(all, func(k *campaign) bool { return len(k.answered) < w.Majority() })
}

// neverAsks checks whether the server with the most up-to-date log refuses to vote for others, but never campaigns
// itself. The returned Stall counts those refusals, so its Count is 0 if this is not the problem.
func (w *window) neverAsks(calls []*call, campaigns []*campaign) Stall {
	best := w.group[0]
	for _, n := range w.group {
		if w.servers[best].log.Behind(w.servers[n].log) {
			best = n
		}
	}
	s := Stall{Kind: NeverAsks, Node: best, Entry: w.servers[best].log, VoteNeeded: len(w.group) == w.Majority()}
	if slices.ContainsFunc(calls, func(c *call) bool { return c.From == best && !c.Kind.FromLeader() }) {
		return s
	}
	for _, k := range campaigns {
		if i := slices.IndexFunc(k.refusals, func(c *call) bool { return c.To == best && c.Last.Behind(s.Entry) }); i >= 0 {
			s.add(k.refusals[i])
		}
	}
	return s
}

// contact is an interval in which a follower accepted a steady series of calls from one leader.
type contact struct {
	first, last *call
	calls       int
}

func (c contact) length() int64 { return c.last.Handled - c.first.Handled }

// timerNotReset finds followers that campaign although they keep receiving a leader's heartbeats. It reports no stall
// if some follower went much longer without campaigning, because that shows that heartbeats do reset the timer.
func (h *history) timerNotReset() (Stall, bool) {
	const (
		shortestTimeout = 140_000 // This is a little less than the paper's shortest timeout.
		longestTimeout  = 3 * second
		fewestCalls     = 3
	)
	if slices.ContainsFunc(h.Types, func(t *callfile.Type) bool { return t.Handover }) {
		return Stall{}, false
	}
	steady := max(shortestTimeout, h.heartbeat*4/3)
	s, contacts := Stall{Kind: TimerNotReset}, make([]contact, len(h.Nodes))
	var longestQuiet, longestWait int64
	for _, m := range h.moments {
		c := m.Call
		switch from, to := &contacts[c.From], &contacts[c.To]; {
		case m.Phase == callfile.Handled && c.Kind != callfile.Snapshot && accepted(c):
			if to.calls == 0 || leadershipOf(to.last) != leadershipOf(c) || c.Handled-to.last.Handled > steady {
				*to = contact{first: c}
			}
			to.last, to.calls = c, to.calls+1
			longestQuiet = max(longestQuiet, to.length())
		case m.Phase == callfile.Sent && c.Kind == callfile.Vote && from.calls > 0 && c.Term > from.last.Term:
			hearsLeader := from.calls >= fewestCalls && c.Sent-from.last.Handled <= steady &&
				from.length() >= shortestTimeout
			if hearsLeader && from.length() <= longestTimeout && !h.Interrupted(c.From, from.first.Handled, c.Sent) {
				s.add(c)
				if s.Count == 1 {
					s.Node, s.Peer, s.Trigger = c.From, from.last.From, from.last
				}
				longestWait = max(longestWait, from.length())
			}
			*from = contact{}
		}
	}
	once := s.Count == 1 && longestWait >= second/2 && longestQuiet <= longestWait+second/2
	return s, once || s.Count > 1 && longestQuiet <= 2*longestWait+second/2
}
