package states

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// markLeaders marks who believed to lead the group that matters most.
func (c *cluster) markLeaders() {
	var all []*claim.Claim
	for i := range c.Leadership.Leaders {
		l := &c.Leadership.Leaders[i]
		if c.Evidence.Node(l.Nodes[0]).Cluster == c.number && c.Leadership.Group(c.number, l.Group).Main() {
			all = append(all, l)
		}
	}
	for i, l := range all {
		next := corrected.Time(timeline.Forever)
		if i+1 < len(all) {
			next = all[i+1].From()
		}
		c.markLeadership(l, next)
	}

	if last := c.lastLeader(); last != nil && c.leadsOn(last) {
		since := claim.At(last.From)
		c.add(last.Node, Interval{Span: claim.Unended(since, c.end), State: report.StateLeading, Term: last.Term, Lines: []logfile.Ref{last.First}})
	} else if work := c.lastWorkOfLeader(); last == nil && work != nil {
		first := c.Evidence.Stated(work.Node, leadersWork).First()
		if c.Evidence.InCluster(work.Node, leadersWork).Find(func(f *timeline.Fact) bool { return f.Node != work.Node }) != nil {
			first = work
		}
		since := claim.Moment{At: first.At, Bound: claim.Upper}
		c.add(work.Node, Interval{Span: claim.Unended(since, c.end), State: report.StateLeading, Inferred: true, Lines: []logfile.Ref{work.Ref}})
	}
}

// markLeadership marks one as far as lines show it. An idle leader writes nothing, so one whose process or log ended is
// taken to have led until a fault stopped it, unless the next one began before that.
func (c *cluster) markLeadership(l *claim.Claim, next corrected.Time) {
	n := l.Nodes[0]
	term, _ := l.Value("term").(claim.Number)
	led := Interval{Span: l.Span(), State: report.StateLeading, Term: uint64(term), Lines: l.Lines}
	if heard, ok := l.Value("heard").(claim.Moment); ok {
		led.To = heard
	}
	if led.Open {
		led.Open, led.To = false, claim.Moment{At: c.lastSignOfLeading(l, next), Bound: claim.Lower}
	}
	c.add(n, led)

	if led.To.Bound != claim.Lower {
		return
	}
	if until := c.presumedUntil(l, led.To.At, next); until.At > led.To.At {
		led.Span, led.Inferred = claim.Span{From: led.To, To: until}, true
		c.add(n, led)
	}
}

// presumedUntil returns until when a leader is taken to have led after the last sign of that.
func (c *cluster) presumedUntil(l *claim.Claim, sign, next corrected.Time) claim.Moment {
	n := l.Nodes[0]
	track, logged := c.Nodes[n], c.Evidence.Node(n).HasLines
	i := sort.Search(len(track), func(i int) bool { return track[i].To.At > sign })
	for i < len(track) && (track[i].State == report.StateServing || !logged && track[i].State == report.StateUnknown) {
		i++
	}
	until := claim.At(next)
	stopped := i < len(track) && track[i].Absent() && track[i].From.At <= next
	if stopped {
		until = track[i].From
	}
	if logged && stopped || !logged && c.wasFollowed(l, corrected.Span{From: sign, To: until.At}) {
		return until
	}
	return claim.At(sign)
}

// wasFollowed reports whether a member found a leader, ran throughout some time, and did not campaign before its end.
func (c *cluster) wasFollowed(l *claim.Claim, during corrected.Span) bool {
	for _, found := range c.Leadership.Group(c.number, l.Group).Follows.Within(l.From()-threshold.TooLate, during.From) {
		now := c.Nodes[found.Node].At(found.At)
		ranOn := now.State == report.StateServing && now.Trouble == "" && now.To.At >= during.To-threshold.TooLate
		campaigns := c.Evidence.Stated(found.Node, evidence.Campaigning).Within(found.At, during.To-threshold.TooLate)
		if found.Peer == l.Nodes[0] && c.Evidence.FullLog(found.Node) && ranOn && len(campaigns) == 0 {
			return true
		}
	}
	return false
}

// lastSignOfLeading returns until when a leadership is known to have lasted of which no line states an end.
func (c *cluster) lastSignOfLeading(l *claim.Claim, next corrected.Time) corrected.Time {
	n := l.Nodes[0]
	g := c.Leadership.Group(c.number, l.Group)
	sign := l.From()
	if c.Evidence.FullLog(n) {
		sign = max(sign, c.Evidence.Last(n))
	}
	for _, f := range g.Follows.Within(l.From(), next) {
		if f.Peer == n {
			sign = max(sign, f.At)
		}
	}
	if i := slices.IndexFunc(g.Gaps, func(gap leadership.Gap) bool { return gap.From() > l.From() }); i >= 0 {
		next = min(next, g.Gaps[i].From())
	}
	if hole, found := c.Evidence.Coverage(n).Hole(corrected.Span{From: l.From(), To: sign}); found && hole.Sign != coverage.NoWriter {
		sign = hole.From
	}
	return min(sign, next)
}

var leadersWork = evidence.Where(func(f *timeline.Fact) bool {
	callsFollower := evidence.CallFailed(f) && f.Statement.Group == trace.SysCatalog
	sendsHeartbeats := f.Kind == text.Late && f.Statement.Reason == text.ReasonHeartbeat
	return callsFollower || sendsHeartbeats || f.Kind == text.Catalog || f.Kind == text.Note && timeline.HasConfig(f)
})

// lastWorkOfLeader returns the last line in which a node did what only the leader does, if nothing has changed since.
// Its election may be older than the logs.
func (c *cluster) lastWorkOfLeader() *timeline.Fact {
	f := c.Evidence.InCluster(c.Members[0], leadersWork).Last()
	if f == nil || c.isMissing(f.Node) || !c.holdsToEnd(f.Node, f.At) || c.Evidence.Started(f.Node, f.At, c.end) {
		return nil
	}
	stoppedLeading := func(later *timeline.Fact) bool {
		follows := later.Kind == text.RoleIs && later.Statement.Role != trace.Leader
		return later.Node == f.Node && (later.Kind == text.StepsDown || later.Kind == text.HearsTerm || follows)
	}
	if c.group != nil && c.group.Raft.After(f.At).Find(stoppedLeading) != nil {
		return nil
	}
	return f
}

// holdsToEnd reports whether what a node's line stated at a moment is known to hold when the logs end: its log would
// show a change, or they end just then.
func (c *cluster) holdsToEnd(n roster.NodeIndex, stated corrected.Time) bool {
	since := corrected.Span{From: max(stated, c.Evidence.Coverage(n).Lines.From), To: c.end}
	logs := c.Evidence.Coverage(n)
	wouldShow := c.Evidence.FullLog(n) && c.end <= logs.Reach.To && !logs.Omits(since)
	return wouldShow || c.end.Sub(stated) < threshold.CauseEstimate
}

func (c *cluster) lastLeader() *election.Leadership {
	if c.group == nil {
		return nil
	}
	return c.group.Latest(timeline.Forever)
}

// openGap returns the time without a leader that the logs end in, nil if there is none.
func (c *cluster) openGap() *leadership.Gap {
	if c.group == nil || len(c.group.Gaps) == 0 {
		return nil
	}
	if last := &c.group.Gaps[len(c.group.Gaps)-1]; last.Span().Open && !c.ofMinority(last) {
		return last
	}
	return nil
}

// ofMinority reports whether a time without a leader is only that of nodes which were cut off. They tell nothing of the rest.
func (c *cluster) ofMinority(gap *leadership.Gap) bool {
	reaches := func(n roster.NodeIndex) bool { return c.Nodes[n].At(gap.From()).State != report.StateCutOff }
	return gap.Kind == claim.KnewNoLeader && len(gap.Nodes) > 0 && !slices.ContainsFunc(gap.Nodes, reaches)
}

// leadsOn reports whether nothing shows the end of a leadership, although some log would.
func (c *cluster) leadsOn(l *election.Leadership) bool {
	if c.isMissing(l.Node) || c.last(l.Node).missed || c.openGap() != nil || l.SteppedDown {
		return false
	}
	witnesses := slices.DeleteFunc(slices.Clone(c.Evidence.Logged(l.Node)), c.isDown)
	if len(witnesses) == 0 {
		return false
	}
	// A term that is worked out from the lines before it may be wrong after a hole.
	if !c.Evidence.Node(l.Node).Profile.LogsTerms && c.Evidence.AnyOmits(l.Node, corrected.Span{From: l.From, To: c.end}) {
		return false
	}
	laterTerm := func(f *timeline.Fact) bool { return l.Term > 0 && timeline.OwnTerm(f) > l.Term }
	if !c.Evidence.Covers(l.Node, c.end) && c.group.Raft.From(l.From).Find(laterTerm) != nil {
		return false
	}
	if c.holdsToEnd(l.Node, l.From) {
		return !c.Evidence.Started(l.Node, l.From, c.end) && (!l.Ended || !l.Own || l.To >= c.Evidence.Last(l.Node))
	}
	// Without its log, a follower must have run ever since it found that leader, and not have campaigned.
	for _, found := range slices.Backward(c.group.Follows.From(l.From - threshold.TooLate)) {
		covered := c.Evidence.Covers(found.Node, c.end) && c.holdsToEnd(found.Node, found.At)
		ranOn := covered && !c.isMissing(found.Node) && !c.Evidence.Started(found.Node, found.At, c.end)
		if found.Peer == l.Node && ranOn {
			return len(c.Evidence.Stated(found.Node, evidence.Campaigning).After(found.At)) == 0
		}
	}
	return false
}
