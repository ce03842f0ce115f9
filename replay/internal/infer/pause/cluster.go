package pause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// heartbeatsToElection is after how many times the two intervals that etcd allows between heartbeats all followers have campaigned: they wait
// for one to two election timeouts, and ten intervals are advised for one.
const heartbeatsToElection = 10

// wouldBeMissed reports whether a leader is so late with its heartbeats that others who ran would have campaigned.
func wouldBeMissed(f *timeline.Fact) bool {
	return f.Statement.Index > 0 && uint64(f.Statement.Length) >= heartbeatsToElection*f.Statement.Index
}

var (
	roles    = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.RoleIs) })
	learners = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.Members && len(f.Statement.No) > 0 })
	late     = evidence.OfKind(text.Late)
	stuck    = evidence.OfKind(text.Stuck)
	timedOut = evidence.Where(streamTimedOut)
)

// allPatient reports whether all members have a vote and logs that would show a campaign, and none campaigned for the place of a leader
// whose heartbeats were late for longer than members that run wait.
func (s *silence) allPatient(late *timeline.Fact) bool {
	stated, _ := s.Configured(s.node)
	logged := s.Logged(s.node)
	return stated > 0 && late.Statement.Length >= s.Patience(s.node) && len(logged) > 1 && len(logged) == s.peers() && len(s.InCluster(s.node, learners)) == 0 &&
		!slices.ContainsFunc(logged, func(n roster.NodeIndex) bool { return len(s.Stated(n, roles)) == 0 || n != s.node && s.Filtered(n) })
}

func (s *silence) isPeer(n roster.NodeIndex) bool { return s.Node(n).Kind == s.Node(s.node).Kind }

// peers returns how many members of the node's kind its cluster has.
func (s *silence) peers() (all int) {
	for _, n := range s.Members(s.node) {
		all += numeric.Bit(s.isPeer(n) && !s.Node(n).Unnamed)
	}
	return all
}

// frozen reports whether the whole cluster may have stood still with the node since a moment, as where its machine was suspended: no other
// one of its kind wrote anything in that time.
func (s *silence) frozen(since corrected.Time) (some bool) {
	if len(s.Logged(s.node)) > threshold.MaxVoters {
		return false
	}
	for _, n := range s.Logged(s.node) {
		if n == s.node || !s.isPeer(n) || s.First(n) > s.hi-threshold.WakeWindow || s.Last(n) < since {
			continue
		}
		if own, ok := s.Silence(n, s.hi-threshold.WakeWindow); !ok || own.From > since+threshold.WakeWindow {
			return false
		}
		some = true
	}
	return some
}

// clusterResumed looks for the leader's late heartbeats where the node woke with its whole cluster. One that ran would have logged within the
// stream timeout that it had lost the others. That a stream timed out at that moment tells the pause from a slow disk of the leader. A log that
// begins with that moment does not show that its node was silent.
func (s *silence) clusterResumed() sign {
	f := s.atWaking(s.InCluster(s.node, late)).Find(func(f *timeline.Fact) bool { return f.Statement.Length > s.timers.Stream })
	if f == nil || !wouldBeMissed(f) || len(s.atWaking(s.InCluster(s.node, timedOut))) == 0 {
		return sign{}
	}
	due := f.At.Add(-f.Statement.Length)
	if s.lo > due+threshold.WakeWindow || !s.frozen(due) {
		return sign{}
	}
	start := whenDue(f, due) // they fell asleep as they woke: not all at once
	start = window{lo: start.lo - threshold.WakeWindow, hi: start.hi + threshold.WakeWindow, guess: due}
	return sign{proof: byLateness, whole: true, refs: []logfile.Ref{f.Ref}, start: start}
}

// resumedWithOthers looks at whether a node of Kudu woke with others. A call that lay with one of them shows that it slept, and so did those
// who miss a leader at the same moment. Where several leaders are missed at once, which write too, the network may also have held back
// everything. One leader alone may be to blame: it could hear and not be heard.
func (s *silence) resumedWithOthers() sign {
	missing, lay := s.atWaking(s.missingLeaders()), s.atWaking(s.InCluster(s.node, stuck))
	if len(missing)+len(lay) == 0 || !s.frozen(s.hi.Add(-s.timers.LeaderFailure)) {
		return sign{}
	}
	found := sign{proof: bySilence, start: window{hi: s.hi.Add(-s.timers.LeaderFailure), guess: latest}}
	missed, slept := map[roster.NodeIndex]int{}, map[roster.NodeIndex]bool{} // leaders by how many miss them
	told := map[evidence.Link]bool{}                                         // a server misses one in many tablets
	for _, f := range missing {
		if miss := (evidence.Link{From: f.Peer, To: f.Node}); len(s.atWaking(s.Own(f.Peer))) > 0 {
			missed[f.Peer] += numeric.Bit(!told[miss])
			if told[miss], slept[f.Node] = true, true; f.Node == s.node {
				found.refs = append(found.refs, f.Ref)
			}
		}
	}
	calls := 0
	for _, f := range lay {
		if s.isPeer(f.Node) && f.Statement.Length >= 2*s.timers.LeaderFailure { // a machine short of time holds up calls as well
			slept[f.Node] = true
			calls++
		}
	}
	all := !slices.ContainsFunc(s.Logged(s.node), func(n roster.NodeIndex) bool { return s.isPeer(n) && !slept[n] && missed[n] < 2 })
	if calls == 0 && len(missed) < 2 || !slept[s.node] && !all {
		return sign{}
	}
	switch {
	case !slept[s.node]:
		found.doubt = Bystander
	case calls == 0:
		found.doubt = AllHeldBack
	}
	if all {
		found.start = s.fellAsleepTogether(found.start, lay)
	}
	return found
}

// fellAsleepTogether narrows a window by the last lines of the node's peers, and by the calls that lay with them.
func (s *silence) fellAsleepTogether(w window, lay evidence.Series) window {
	w.lo = s.last
	for _, n := range s.Logged(s.node) {
		if own, ok := s.Silence(n, s.hi-threshold.WakeWindow); ok && s.isPeer(n) {
			w.lo = max(w.lo, own.From-threshold.WakeWindow)
		}
	}
	for _, f := range lay {
		if began := f.At.Add(-f.Statement.Length); s.isPeer(f.Node) && began >= w.lo {
			w = w.within(window{lo: began - threshold.WakeWindow, hi: began + threshold.WakeWindow, guess: began})
		}
	}
	return w
}

// shareWholePauses gives a pause of a whole cluster to the members that had nothing to log when they woke.
func (found *Result) shareWholePauses(r *evidence.Record) {
	for n := range roster.ByNode(found.of) {
		for _, whole := range found.of[n] {
			if !whole.Whole {
				continue
			}
			for _, other := range r.Logged(n) {
				overlaps := func(own Pause) bool { return own.From < whole.To && whole.From < own.To }
				if ranThrough(r, other, whole) && !slices.ContainsFunc(found.of[other], overlaps) {
					shared := whole
					shared.Node, shared.first, shared.last = other, int64(whole.From), int64(whole.To)
					shared.FromBound += threshold.WakeWindow
					found.of[other] = append(found.of[other], shared)
				}
			}
		}
	}
}

// ranThrough reports whether a node's process had begun before a pause and is not known to have ended before its end.
func ranThrough(r *evidence.Record, n roster.NodeIndex, pause Pause) bool {
	all := r.Node(n).Incarnations
	for i, l := range all {
		goesOn := i == len(all)-1 && !l.Stopped && l.Died == nil
		if r.Corrected(n, l.From) < pause.From && (goesOn || r.Corrected(n, l.To) >= pause.To-threshold.WakeWindow) {
			return !r.Node(n).Unnamed
		}
	}
	return false
}
