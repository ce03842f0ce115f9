package pause

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// silence is a time in which a node wrote nothing, while it is judged.
type silence struct {
	*evidence.Record
	found  *Result // so far
	node   roster.NodeIndex
	gap    text.Gap // by its own clock
	lo, hi corrected.Time
	timers *text.Timeouts

	pause Pause  // what is known of it, should it be one
	start window // where that began
}

// window is where a pause began: from lo to hi, most likely at guess.
type window struct{ lo, hi, guess corrected.Time }

func newSilence(r *evidence.Record, found *Result, n roster.NodeIndex, g text.Gap) silence {
	span := r.Span(n, g)
	return silence{Record: r, found: found, node: n, gap: g, lo: span.From, hi: span.To, timers: r.Timers(n),
		pause: Pause{Node: n, first: g.From, last: g.To, To: span.To, ToBound: threshold.WakeWindow},
		start: window{span.From, span.To, span.From.Add(span.To.Sub(span.From) / 2)}}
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
		} else if r.HoleAt(n, s.From+1) && len(delays.Within(s.To, s.To+statedWithin)) == 0 { // only a line can tell of a pause there
			uneventful = append(uneventful, g)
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

// judge reports whether a silence was a pause: the node itself explains it afterwards, or others noticed it and it shows that it did not run.
func (s *silence) judge() bool {
	p := &s.pause
	if f := s.About(s.node).After(max(s.lo, s.hi-threshold.TooLate)).Before(s.hi).Find(refusesOld); f != nil {
		p.To = f.At // others saw it awake before its own next line
	}
	s.readOwnLines()
	s.lo = s.surelySilent()
	missed := s.witnesses()
	still := max(s.slept(missed), s.abandoned(), s.leased())
	s.clusterResumed()
	s.resumedWithOthers()
	if (p.Evidence == "" || p.Doubtful()) && s.didNotCampaign() {
		p.Evidence, p.Doubt = cmp.Or(p.Evidence, report.BySilence), Certain
	}
	if p.Evidence == "" && !s.proved(missed, still) {
		return false
	}
	if ran := s.lastRan(); ran > s.start.lo {
		if s.start.lo, s.start.hi = ran, max(s.start.hi, ran); s.hi.Sub(ran) < threshold.ShortestPause {
			return false
		}
	}
	if !p.Doubtful() && s.mayBeStartup() {
		p.Doubt = Starting
	}
	for _, r := range s.Reads(s.node, s.hi-threshold.ReorderWindow, s.hi+threshold.WakeWindow) {
		if s.lo < r.Sent && r.Sent < s.hi-threshold.WakeWindow { // it lay unread since
			s.start.hi = min(s.start.hi, r.Sent)
		}
	}
	p.begins(s.start)
	return true
}

func refusesOld(f *timeline.Fact) bool { return f.Kind == text.RefusesOld }

// surelySilent returns from when on the node wrote nothing, however the stamp of its last line was rounded.
func (s *silence) surelySilent() corrected.Time {
	return s.lo.Add(s.Resolutions[timeline.Instant{Node: s.node, At: s.lo}])
}

// lastRan returns until when the node demonstrably ran within the silence. A pause that its own log states is not judged by others, and one
// that its own lateness shows only by its clients. Their clock is not aligned, so it counts only where it contradicts the estimate.
func (s *silence) lastRan() corrected.Time {
	if s.pause.Evidence == report.ByStatement {
		return evidence.Dawn
	}
	estimate := max(s.start.lo, min(s.start.guess, s.start.hi))
	ran := cmp.Or(s.LastAnswer(s.node, corrected.Span{From: estimate + threshold.PromptRead, To: s.hi - threshold.PromptRead}), evidence.Dawn)
	switch {
	case s.pause.Evidence != report.BySilence:
		return ran
	case s.Grew(s.node, s.hi):
		return s.hi
	}
	return max(ran, s.followed())
}

// proved reports whether what the node did not do in the silence, and what it read after it, shows that it did not run.
func (s *silence) proved(missed corrected.Time, still int64) bool {
	if s.Filtered(s.node) { // who writes warnings only is silent for no reason
		return false
	}
	s.pause.Evidence = report.BySilence
	logged := s.gap.From >= s.Node(s.node).First // else it may have missed others before, and its log begins later
	if logged && (s.hung() || s.missedButInactive() || s.missedDeadline()) {
		return true
	}
	asked := s.Asked(s.node, s.lo, s.hi)
	unreached := slices.ContainsFunc(asked, func(r election.VoteRead) bool { return r.Unsent })
	called := slices.ContainsFunc(asked, func(r election.VoteRead) bool { return !r.Unsent }) // what became of that tells more than a lost place
	switch {
	case still >= threshold.ShortestDelay, still > 0 && missed < s.hi, logged && missed <= s.hi.Add(-s.timers.LeaderFailure) && s.overdue(),
		logged && missed <= s.hi.Add(-s.timers.Call) && s.wasReplaced():
		if still < 2*s.timers.LeaderFailure && s.troubled() {
			s.pause.Doubt = Lossy
		}
	case s.pause.Witnesses == 0 || called && !s.ignoresWinner() || !s.wasReplaced() || unreached && !s.calledAtOnce():
		return logged && s.acceptedLate()
	case unreached, s.missedByOther(s.node, s.lo-threshold.StormWindow, s.lo): // it wrote since: it heard others and was not heard
		s.pause.Doubt = CutOff
	}
	s.held(missed, still)
	return true
}

// begins has a pause begin within a window.
func (p *Pause) begins(start window) {
	start.hi = max(start.lo, start.hi)
	p.From = max(start.lo, min(start.guess, start.hi))
	p.FromBound = max(p.From.Sub(start.lo), start.hi.Sub(p.From))
	p.Least = p.From == start.hi && p.FromBound >= threshold.TooLate
}
