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

// silence is a time in which a node wrote nothing. Rules read it, and do not change it.
type silence struct {
	*evidence.Record
	found  *Result // so far
	node   roster.NodeIndex
	gap    text.Gap // by its own clock
	timers *text.Timeouts
	// last is the line before it, and hi the one that ends it. From lo on the node surely wrote nothing, however the
	// stamp of its last line was rounded.
	last, lo, hi corrected.Time

	delays    []delay
	witnesses evidence.Series // the first line of each peer that missed the node
	campaign  *timeline.Fact  // the first for its place, nil if there was none
}

func newSilence(r *evidence.Record, found *Result, n roster.NodeIndex, g text.Gap) *silence {
	span := r.Span(n, g)
	s := &silence{Record: r, found: found, node: n, gap: g, timers: r.Timers(n), last: span.From, hi: span.To}
	s.lo = s.last.Add(r.Resolutions[timeline.Instant{Node: n, At: s.last}])
	return s
}

// observed returns the silence with what several rules read. Most silences are never judged, so that is found late.
func (s silence) observed() *silence {
	s.witnesses, s.campaign = s.whoMissed()
	s.delays = s.findDelays()
	return &s
}

// waking returns what the node wrote as it broke the silence.
func (s *silence) waking() evidence.Series {
	return s.Own(s.node).Within(s.hi, s.hi+threshold.WakeWindow)
}

// atWaking returns those of some facts of others that come as it does.
func (s *silence) atWaking(facts evidence.Series) evidence.Series {
	return facts.Within(s.hi-threshold.WakeWindow, s.hi+threshold.WakeWindow)
}

// meanwhile returns what others wrote of the node in the silence. What they write at its very end may have waited for them to wake too.
func (s *silence) meanwhile() evidence.Series {
	return s.About(s.node).After(s.lo).Until(s.hi - threshold.WakeWindow)
}

// candidates returns the silences of a node that may be pauses. In those that are uneventful no node of the cluster stated more than slow
// requests, nor the node a delay soon after. Nothing then shows a pause, and most silences of a long log are such.
func candidates(r *evidence.Record, n roster.NodeIndex) (all, uneventful []text.Gap) {
	silences, opens, stated, delays := r.Node(n).Silences, laterProcesses(r, n), r.InCluster(n, events), r.Stated(n, delayed)
	if g, ok := beforeFirstLine(r, n); ok {
		silences = append([]text.Gap{g}, silences...)
	}
	for _, g := range silences {
		if s := r.Span(n, g); s.To.Sub(s.From) < threshold.ShortestPause || starting(r, n, s) || opens[g.To] || r.Sealed(n, s.From+1) {
			continue
		} else if next := stated.From(s.From).First(); next != nil && next.At <= s.To+threshold.WakeWindow || len(delays.Within(s.To, s.To+statedWithin)) > 0 {
			all = append(all, g)
		} else {
			uneventful = append(uneventful, g)
		}
	}
	return all, uneventful
}

// beforeFirstLine returns the silence before the first line of a node that begins by stating a pause, or that others had known to lead:
// what came before is not in the log, as in a ticket that quotes a few lines. Who began to lead was awake, and so was whoever others heard of.
func beforeFirstLine(r *evidence.Record, n roster.NodeIndex) (text.Gap, bool) {
	first, woke := r.Node(n).First, r.First(n)
	if f := r.Own(n).Within(woke, woke+threshold.WakeWindow).Find(func(f *timeline.Fact) bool { return f.Says(text.Paused) }); f != nil {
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

// showsPeerRan reports whether a line shows that its peer ran when it was written. Who had just been silent may read what lay since
// before; but a leader that is refused is back.
func showsPeerRan(r *evidence.Record, f *timeline.Fact) bool {
	at := r.Corrected(f.Node, f.Raw)
	silence, ok := r.Silence(f.Node, at-threshold.WakeWindow)
	return f.Kind == text.RefusesOld || timeline.ShowsPeerRan(f) && (!ok || silence.To > at)
}

// starting reports whether a silence ends because a process starts, or lies between that and its first part in raft: a member of etcd asks
// the others for the cluster's version before, and waits for up to 7 s. Since 3.6 it says before that which term it found.
func starting(r *evidence.Record, n roster.NodeIndex, s corrected.Span) bool {
	start, ok := r.Start(n, s.To+threshold.WakeWindow)
	if !ok || start > s.From || s.To.Sub(start) >= threshold.StartupTime {
		return start > s.From
	}
	connected := func(f *timeline.Fact) bool {
		return f.Peer != roster.None && timeline.ShowsPeerRan(f) || f.Statement.Role == trace.Leader
	}
	return outside(r, n, "", s.To) && r.Own(n).Within(s.To, s.To+threshold.ShortestPause).Find(hasRoleIn("")) != nil ||
		r.Node(n).Profile.PeerStreams && r.Own(n).From(start).Before(s.To).Find(connected) == nil
}

// outside reports whether a process had not yet begun to take part in a group at a moment: calls lie until it does. At their first start
// Kudu's masters wait for each other before.
func outside(r *evidence.Record, n roster.NodeIndex, group string, at corrected.Time) bool {
	start, ok := r.Start(n, at-1)
	return ok && r.Own(n).From(start).Before(at).Find(hasRoleIn(group)) == nil
}

func hasRoleIn(group string) func(*timeline.Fact) bool {
	return func(f *timeline.Fact) bool { return f.Kind == text.RoleIs && f.Statement.Group == group }
}

// laterProcesses returns the first stamps of a node's processes but the first, as far as the names of its files tell. No line need say that
// they start.
func laterProcesses(r *evidence.Record, n roster.NodeIndex) map[int64]bool {
	firsts, stamps := map[int]int64{}, map[int64]bool{}
	for log, at := range r.Node(n).FirstInLog {
		number := source.Process(r.Roster.Logs[log].Path)
		if was, ok := firsts[number]; number != 0 && (!ok || at < was) {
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
