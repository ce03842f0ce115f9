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

// heartbeatsToElection is the ratio of election timeout to heartbeat interval that etcd advises. etcd's warning about a
// late heartbeat states a limit of two heartbeat intervals. Multiplying that limit by this ratio gives two election
// timeouts, within which every running follower campaigns.
const heartbeatsToElection = 10

// wouldBeMissed reports whether a leader's heartbeats were so late that any running follower would have campaigned.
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

// allWouldHaveCampaigned reports whether every follower, had it been running, would have logged a campaign while the
// leader's heartbeats were late. That requires a known election timeout, no learners, and unfiltered logs of all
// followers.
func (s *silence) allWouldHaveCampaigned(late *timeline.Fact) bool {
	stated, _ := s.Configured(s.node)
	logged := s.Logged(s.node)
	if stated <= 0 || late.Statement.Length < s.Patience(s.node) {
		return false
	}
	hidesCampaigns := func(n roster.NodeIndex) bool {
		filteredFollower := n != s.node && s.Filtered(n)
		return len(s.Stated(n, roles)) == 0 || filteredFollower
	}
	allLogged := len(logged) > 1 && len(logged) == s.peers()
	return allLogged && len(s.InCluster(s.node, learners)) == 0 && !slices.ContainsFunc(logged, hidesCampaigns)
}

func (s *silence) isPeer(n roster.NodeIndex) bool { return s.Node(n).Kind == s.Node(s.node).Kind }

// peers counts the cluster's members that have the same kind as the silent node, including that node.
func (s *silence) peers() (all int) {
	for _, n := range s.Members(s.node) {
		if s.isPeer(n) && !s.Node(n).Unnamed {
			all++
		}
	}
	return all
}

// peersSilentSince reports whether all of the node's peers were silent too, from the given time until the node resumed.
// The whole cluster may then have been paused, for example because it runs on one machine that was suspended.
func (s *silence) peersSilentSince(since corrected.Time) (some bool) {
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

// clusterResumed finds a pause of a whole etcd cluster. All members are silent, and then these lines appear together:
//
//	leader failed to send out heartbeat on time …
//	lost TCP streaming connection with remote peer … i/o timeout
//
// A member that was running would have logged the lost stream earlier. The stream's timeout also rules out that only
// the leader's disk was slow.
func (s *silence) clusterResumed() sign {
	exceedsStreamTimeout := func(f *timeline.Fact) bool { return f.Statement.Length > s.timers.Stream }
	f := s.atWaking(s.InCluster(s.node, late)).Find(exceedsStreamTimeout)
	if f == nil || !wouldBeMissed(f) || len(s.atWaking(s.InCluster(s.node, timedOut))) == 0 {
		return sign{}
	}
	due := f.At.Add(-f.Statement.Length)
	if s.lo > due+threshold.WakeWindow || !s.peersSilentSince(due) {
		return sign{}
	}
	start := whenDue(f, due)
	// Widen the range of possible start times, because the members were not all paused at exactly the same instant.
	start = window{lo: start.lo - threshold.WakeWindow, hi: start.hi + threshold.WakeWindow, guess: due}
	return sign{proof: byLateness, whole: true, refs: []logfile.Ref{f.Ref}, start: start}
}

// resumedWithOthers finds a pause that several Kudu servers shared. All are silent, and then log such lines together:
//
//	Starting pre-election (detected failure of leader <peer>)
//	Thread … stuck at … for <length>
//
// A stuck thread shows that its server was paused. Servers that campaign at the same instant are taken to have resumed
// with that server. Without a stuck thread, the campaigns must be against at least two running leaders, because a single
// leader may just have been unable to send. Even then the pause is doubtful: the network may have delayed all messages.
func (s *silence) resumedWithOthers() sign {
	missing, stuckCalls := s.atWaking(s.missingLeaders()), s.atWaking(s.InCluster(s.node, stuck))
	if len(missing)+len(stuckCalls) == 0 || !s.peersSilentSince(s.hi.Add(-s.timers.LeaderFailure)) {
		return sign{}
	}
	found := sign{proof: bySilence, start: window{hi: s.hi.Add(-s.timers.LeaderFailure), guess: latest}}
	paused := map[roster.NodeIndex]bool{}
	// missed counts, for each leader, the servers that campaigned to replace that leader.
	missed := map[roster.NodeIndex]int{}
	counted := map[evidence.Link]bool{} // A server may miss the same leader in many tablets, but counts only once.
	for _, f := range missing {
		if miss := (evidence.Link{From: f.Peer, To: f.Node}); len(s.atWaking(s.Own(f.Peer))) > 0 {
			missed[f.Peer] += numeric.Bit(!counted[miss])
			counted[miss], paused[f.Node] = true, true
			if f.Node == s.node {
				found.refs = append(found.refs, f.Ref)
			}
		}
	}
	calls := 0
	for _, f := range stuckCalls {
		// Count only long delays, because an overloaded machine also delays calls.
		if s.isPeer(f.Node) && f.Statement.Length >= 2*s.timers.LeaderFailure {
			paused[f.Node] = true
			calls++
		}
	}
	uninvolved := func(n roster.NodeIndex) bool { return s.isPeer(n) && !paused[n] && missed[n] < 2 }
	all := !slices.ContainsFunc(s.Logged(s.node), uninvolved)
	enoughEvidence := calls > 0 || len(missed) >= 2
	includesNode := paused[s.node] || all
	if !enoughEvidence || !includesNode {
		return sign{}
	}
	switch {
	case !paused[s.node]:
		found.doubt = Bystander
	case calls == 0:
		found.doubt = AllHeldBack
	}
	if all {
		found.start = s.narrowByPeers(found.start, stuckCalls)
	}
	return found
}

// narrowByPeers narrows the range of times in which a pause of the whole cluster may have begun. The pause began after
// every peer's last line. If a peer reports a stuck thread, the pause began at about the time when the thread got stuck.
func (s *silence) narrowByPeers(w window, stuckCalls evidence.Series) window {
	w.lo = s.last
	for _, n := range s.Logged(s.node) {
		if own, ok := s.Silence(n, s.hi-threshold.WakeWindow); ok && s.isPeer(n) {
			w.lo = max(w.lo, own.From-threshold.WakeWindow)
		}
	}
	for _, f := range stuckCalls {
		if began := f.At.Add(-f.Statement.Length); s.isPeer(f.Node) && began >= w.lo {
			w = w.intersect(window{lo: began - threshold.WakeWindow, hi: began + threshold.WakeWindow, guess: began})
		}
	}
	return w
}

// shareWholePauses copies each pause of a whole cluster to the members that logged nothing when they resumed, and for
// which no rule could therefore find it.
func (found *Result) shareWholePauses(r *evidence.Record) {
	for n := range roster.ByNode(found.of) {
		for _, whole := range found.of[n] {
			if !whole.Whole {
				continue
			}
			for _, other := range r.Logged(n) {
				overlaps := func(own Pause) bool { return own.From < whole.To && whole.From < own.To }
				if existedThroughout(r, other, whole) && !slices.ContainsFunc(found.of[other], overlaps) {
					shared := whole
					shared.Node, shared.first, shared.last = other, int64(whole.From), int64(whole.To)
					shared.FromBound += threshold.WakeWindow
					found.of[other] = append(found.of[other], shared)
				}
			}
		}
	}
}

// existedThroughout reports whether one process of a node existed for the whole of the given pause. The node's last
// process is assumed to live on, unless it logged a shutdown or a fatal error.
func existedThroughout(r *evidence.Record, n roster.NodeIndex, pause Pause) bool {
	all := r.Node(n).Incarnations
	for i, l := range all {
		goesOn := i == len(all)-1 && !l.Stopped && l.Died == nil
		survived := goesOn || r.Corrected(n, l.To) >= pause.To-threshold.WakeWindow
		if r.Corrected(n, l.From) < pause.From && survived {
			return !r.Node(n).Unnamed
		}
	}
	return false
}
