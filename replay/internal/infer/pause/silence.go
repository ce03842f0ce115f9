package pause

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// silence is an interval in which a node logged nothing, and which may therefore be a pause. Rules must not modify it.
type silence struct {
	*evidence.Record
	found  *Result // found holds the pauses that have been found so far.
	node   roster.NodeIndex
	gap    text.Gap // gap is the silence on the node's own clock.
	timers *text.Timeouts
	// These times bound the silence:
	//   - last is the time of the line before the silence.
	//   - lo is when the silence had certainly begun. It is later if that line's timestamp was rounded down.
	//   - hi is the time of the line after the silence.
	last, lo, hi corrected.Time

	delays    []delay
	witnesses evidence.Series // witnesses holds the first line in which each peer noticed that the node was not responding.
	campaign  *timeline.Fact  // campaign is the first campaign to replace the node as leader, or nil.
}

func newSilence(r *evidence.Record, found *Result, n roster.NodeIndex, g text.Gap) silence {
	span := r.Span(n, g)
	s := silence{Record: r, found: found, node: n, gap: g, timers: r.Timers(n), last: span.From, hi: span.To}
	s.lo = s.last.Add(r.Resolutions[timeline.Instant{Node: n, At: s.last}])
	return s
}

// observed returns a copy of the silence that also has the peers' complaints and the delays that the node logged
// afterwards. newSilence does not look these up, because most silences are never examined.
func (s silence) observed() *silence {
	s.witnesses, s.campaign = s.whoMissed()
	s.delays = s.findDelays()
	return &s
}

// waking returns the facts that the node logged right at the end of the silence.
func (s *silence) waking() evidence.Series {
	return s.Own(s.node).Within(s.hi, s.hi+threshold.WakeWindow)
}

// atWaking returns those of the given facts that were logged at about the time when the silence ended.
func (s *silence) atWaking(facts evidence.Series) evidence.Series {
	return facts.Within(s.hi-threshold.WakeWindow, s.hi+threshold.WakeWindow)
}

// meanwhile returns what peers logged about the node during the silence. It excludes the very end, because peers that
// were paused too would log outdated complaints then.
func (s *silence) meanwhile() evidence.Series {
	return s.About(s.node).After(s.lo).Until(s.hi - threshold.WakeWindow)
}

// candidates returns the silences of a node that are worth examining for a pause. The second result holds the uneventful
// silences, in which no rule could find a pause because neither the node nor its peers logged any reaction. Setting them
// aside saves time, since most silences in a long log are uneventful.
func candidates(r *evidence.Record, n roster.NodeIndex) (all, uneventful []text.Gap) {
	silences, opens := r.Node(n).Silences, laterProcesses(r, n)
	stated, delays := r.InCluster(n, events), r.Stated(n, delayed)
	if g, ok := beforeFirstLine(r, n); ok {
		silences = append([]text.Gap{g}, silences...)
	}
	uneventful = make([]text.Gap, 0, len(silences))
	for _, g := range silences {
		s := r.Span(n, g)
		if s.To.Sub(s.From) < threshold.ShortestPause || starting(r, n, s) || opens[g.To] || r.Sealed(n, s.From+1) {
			continue
		}
		next := stated.From(s.From).First()
		eventful := next != nil && next.At <= s.To+threshold.WakeWindow
		if eventful || len(delays.Within(s.To, s.To+pauseLoggedWithin)) > 0 {
			all = append(all, g)
		} else {
			uneventful = append(uneventful, g)
		}
	}
	return all, uneventful
}

// beforeFirstLine treats the time before a node's first line as a silence, because an excerpt may begin just as the node
// resumes from a pause. If the log begins by stating a pause, the silence has the stated length. If peers knew the node
// as their leader earlier, the silence begins when the node was last known to run. Otherwise the result is false.
func beforeFirstLine(r *evidence.Record, n roster.NodeIndex) (text.Gap, bool) {
	first, woke := r.Node(n).First, r.First(n)
	statesPause := func(f *timeline.Fact) bool { return f.Says(text.Paused) }
	if f := r.Own(n).Within(woke, woke+threshold.WakeWindow).Find(statesPause); f != nil {
		return text.Gap{From: first - f.Statement.Length, To: first}, true
	}
	led := r.Stated(n, leading).Before(woke).Last()
	if !r.Node(n).HasLines || led == nil {
		return text.Gap{}, false
	}
	awake := led.At.Add(-2 * r.Timers(n).LeaderFailure)
	for _, f := range r.About(n).After(awake).Before(woke - threshold.WakeWindow) {
		if showsPeerRan(r, f) {
			awake = f.At
		}
	}
	return text.Gap{From: first - woke.Sub(awake), To: first}, true
}

var leading = evidence.Where(func(f *timeline.Fact) bool { return f.Kind == text.RoleIs && f.Statement.Role == trace.Leader })

// showsPeerRan reports whether a line proves that the peer it mentions was running at that time. A node that has just
// resumed may be reading old messages, so a line right after a silence proves nothing. The exception is a line that
// rejects a message from an outdated leader, which we always take to mean that this leader is running again.
func showsPeerRan(r *evidence.Record, f *timeline.Fact) bool {
	at := r.Corrected(f.Node, f.Raw)
	silence, ok := r.Silence(f.Node, at-threshold.WakeWindow)
	if f.Kind == text.RefusesOld {
		return true
	}
	writerJustResumed := ok && silence.To <= at
	return timeline.ShowsPeerRan(f) && !writerJustResumed
}

// starting reports whether a node was silent only because its process was starting: the node was down, or had not yet
// joined its Raft group. A starting etcd member waits up to 7 s for its peers to report the cluster's version. etcd 3.6
// logs its term before that wait, so an etcd member counts as starting until it first hears from a peer or leads.
func starting(r *evidence.Record, n roster.NodeIndex, s corrected.Span) bool {
	start, ok := r.Start(n, s.To+threshold.WakeWindow)
	if !ok || start > s.From || s.To.Sub(start) >= threshold.StartupTime {
		return start > s.From
	}
	connected := func(f *timeline.Fact) bool {
		heardPeer := f.Peer != roster.None && timeline.ShowsPeerRan(f)
		return heardPeer || f.Statement.Role == trace.Leader
	}
	if notYetInGroup(r, n, "", s.To) && r.Own(n).Within(s.To, s.To+threshold.ShortestPause).Find(hasRoleIn("")) != nil {
		return true
	}
	return r.Node(n).Profile.PeerStreams && r.Own(n).From(start).Before(s.To).Find(connected) == nil
}

// notYetInGroup reports whether a node's process had started, but had not yet taken a role in a Raft group. Requests go
// unread until it does, for example while Kudu's masters wait for each other at their first start.
func notYetInGroup(r *evidence.Record, n roster.NodeIndex, group string, at corrected.Time) bool {
	start, ok := r.Start(n, at-1)
	return ok && r.Own(n).From(start).Before(at).Find(hasRoleIn(group)) == nil
}

func hasRoleIn(group string) func(*timeline.Fact) bool {
	return func(f *timeline.Fact) bool { return f.Kind == text.RoleIs && f.Statement.Group == group }
}

// laterProcesses returns the timestamps at which a node's second and later processes began to log. It uses the process
// IDs in the names of the log files, because a start is not always logged.
func laterProcesses(r *evidence.Record, n roster.NodeIndex) map[int64]bool {
	firsts, stamps := map[int]int64{}, map[int64]bool{}
	for log, at := range r.Node(n).FirstInLog {
		number := source.Process(r.Roster.Logs[log].Path)
		was, ok := firsts[number]
		isEarliest := !ok || at < was
		if number != 0 && isEarliest {
			firsts[number] = at
		}
	}
	for _, at := range firsts {
		stamps[at] = at > r.Node(n).First
	}
	return stamps
}

var events = evidence.Where(func(f *timeline.Fact) bool { return f.Kind != text.Slow })
var delayed = evidence.OfKind(text.Paused, text.Late, text.Stuck, text.SlowDisk)

func refusesOld(f *timeline.Fact) bool { return f.Kind == text.RefusesOld }
