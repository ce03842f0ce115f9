package states

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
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
	"tabletop/replay/text"
)

// markLeaders marks the intervals in which each node believed that it led the cluster. It ignores the leaders of
// tablets.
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

	if last := c.lastLeader(); last != nil && c.stillLeads(last) {
		since := c.startOfLeading(last.Node, claim.At(last.From))
		c.add(last.Node, Interval{
			Span: claim.Unended(since, c.end), Condition: chronicle.Runs, Leads: true, Term: last.Term,
			Lines: []logfile.Ref{last.First},
		})
	} else if work := c.lastWorkOfLeader(); last == nil && work != nil {
		first := c.Evidence.Stated(work.Node, leadersWork).First()
		byOtherNode := func(f *timeline.Fact) bool { return f.Node != work.Node }
		if c.Evidence.InCluster(work.Node, leadersWork).Find(byOtherNode) != nil {
			first = work
		}
		since := claim.Moment{At: first.At, Bound: claim.Upper}
		c.add(work.Node, Interval{
			Span: claim.Unended(since, c.end), Condition: chronicle.Runs, Leads: true, Inferred: true,
			Lines: []logfile.Ref{work.Ref},
		})
	}
}

// startOfLeading returns when a node began to lead. If its timestamp has only whole seconds, and its predecessor stepped
// down within that second, nothing shows that the two overlapped.
func (c *cluster) startOfLeading(n roster.NodeIndex, logged claim.Moment) claim.Moment {
	latest := logged.At.Add(c.Evidence.Resolutions[timeline.Instant{Node: n, At: logged.At}])
	if before := c.group.Latest(logged.At - 1); before != nil && logged.At < before.To && before.To <= latest {
		return claim.Moment{At: before.To, Bound: claim.About}
	}
	return logged
}

// firstSignOfLeading moves the start of a leadership whose election is not logged back to the first line of the leader's
// log. That log must be whole until then, and show no change of role, and no other node may have led before.
func (c *cluster) firstSignOfLeading(n roster.NodeIndex, known claim.Moment) claim.Moment {
	before := corrected.Span{From: c.Evidence.First(n), To: known.At - 1}
	if known.Bound != claim.Upper || before.From > before.To || c.group.Latest(before.To) != nil {
		return known
	}
	isNoVote := func(f *timeline.Fact) bool { return !f.Says(text.Votes) } // A leader also logs the votes that it refuses.
	changedRole := c.Evidence.Stated(n, showsRole).Within(before.From, before.To).Find(isNoVote) != nil
	isWhole := c.Evidence.Covers(n, before.From) && !c.Evidence.Coverage(n).Omits(before)
	if changedRole || !isWhole || c.Evidence.Started(n, before.From, known.At) {
		return known
	}
	return claim.Moment{At: before.From, Bound: claim.Upper}
}

// markLeadership records the interval in which one node led. An idle leader logs nothing, so the node may have led for
// longer than the logs prove. That extra time is recorded as a second, inferred interval, which ends no later than
// nextElection.
func (c *cluster) markLeadership(l *claim.Claim, nextElection corrected.Time) {
	n := l.Nodes[0]
	term, _ := l.Value("term").(claim.Number)
	led := Interval{Span: l.Span(), Condition: chronicle.Runs, Leads: true, Term: uint64(term), Lines: l.Lines}
	led.From = c.startOfLeading(n, c.firstSignOfLeading(n, led.From))
	if heard, ok := l.Value("heard").(claim.Moment); ok {
		led.To = heard
	}
	if led.Open {
		led.Open, led.To = false, claim.Moment{At: c.lastSignOfLeading(l, nextElection), Bound: claim.Lower}
	}
	c.add(n, led)

	if led.To.Bound != claim.Lower {
		return
	}
	if until := c.presumedUntil(l, led.To.At, nextElection); until.At > led.To.At {
		led.Span, led.Inferred = claim.Span{From: led.To, To: until}, true
		c.add(n, led)
	}
}

// presumedUntil returns the time until which an idle leader presumably kept leading. If we have the leader's log, that
// is when a fault stopped the leader. Otherwise a follower's log must show that the leader was not missed. Without such
// evidence, it returns lastSeenLeading.
func (c *cluster) presumedUntil(l *claim.Claim, lastSeenLeading, nextElection corrected.Time) claim.Moment {
	n := l.Nodes[0]
	track, logged := c.Nodes[n], c.Evidence.Node(n).HasLines
	i := sort.Search(len(track), func(i int) bool { return track[i].To.At > lastSeenLeading })
	mayLead := func(state chronicle.Condition) bool {
		unknownWithoutLog := !logged && state == chronicle.Unknown
		return state == chronicle.Runs || unknownWithoutLog
	}
	for i < len(track) && mayLead(track[i].Condition) {
		i++
	}
	until := claim.At(nextElection)
	stopped := i < len(track) && track[i].Absent() && track[i].From.At <= nextElection
	if stopped {
		until = track[i].From
	}
	if logged && stopped {
		return until
	}
	if !logged && c.wasFollowed(l, corrected.Span{From: lastSeenLeading, To: until.At}) {
		return until
	}
	return claim.At(lastSeenLeading)
}

// wasFollowed reports whether some member followed this leader throughout the interval. A follower that kept running and
// never started an election must have kept receiving the leader's heartbeats.
func (c *cluster) wasFollowed(l *claim.Claim, during corrected.Span) bool {
	follows := c.Leadership.Group(c.number, l.Group).Follows
	for _, found := range follows.Within(l.From()-threshold.TooLate, during.From) {
		now := c.Nodes[found.Node].At(found.At)
		keptRunning := now.Condition == chronicle.Runs && now.Trouble == "" && !now.badLink && now.To.At >= during.To-threshold.TooLate
		campaigns := c.Evidence.Stated(found.Node, evidence.Campaigning).Within(found.At, during.To-threshold.TooLate)
		if found.Peer == l.Nodes[0] && c.Evidence.FullLog(found.Node) && keptRunning && len(campaigns) == 0 {
			return true
		}
	}
	return false
}

// lastSignOfLeading returns the time of the last evidence that a node was still the leader. It is used when no line
// shows the end of the leadership.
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
	hole, found := c.Evidence.Coverage(n).Hole(corrected.Span{From: l.From(), To: sign})
	if found && hole.Sign != coverage.NoWriter {
		sign = hole.From
	}
	return min(sign, next)
}

// leadersWork matches lines that only a leader writes, such as:
//
//	leader failed to send out heartbeat on time
//	Servicing CreateTable request from {username='root'} at 127.0.0.1:38564:
var leadersWork = evidence.Where(func(f *timeline.Fact) bool {
	callsFollower := evidence.CallFailed(f) && f.Statement.Group == trace.SysCatalog
	sendsHeartbeats := f.Kind == text.Late && f.Statement.Reason == text.ReasonHeartbeat
	notesConfig := f.Kind == text.Note && timeline.HasConfig(f)
	return callsFollower || sendsHeartbeats || f.Kind == text.Catalog || notesConfig
})

// lastWorkOfLeader returns the last line in which a node did work that only a leader does, or nil if that node may have
// stopped leading since. This identifies a leader that was elected before the logs begin.
func (c *cluster) lastWorkOfLeader() *timeline.Fact {
	f := c.Evidence.InCluster(c.Members[0], leadersWork).Last()
	if f == nil || c.isMissing(f.Node) || !c.holdsToEnd(f.Node, f.At) || c.Evidence.Started(f.Node, f.At, c.end) {
		return nil
	}
	stoppedLeading := func(later *timeline.Fact) bool {
		follows := later.Kind == text.RoleIs && later.Statement.Role != trace.Leader
		endsLeadership := later.Kind == text.StepsDown || later.Kind == text.HearsTerm || follows
		return later.Node == f.Node && endsLeadership
	}
	if c.group != nil && c.group.Raft.After(f.At).Find(stoppedLeading) != nil {
		return nil
	}
	return f
}

// holdsToEnd reports whether something that a node logged at the given time, such as who leads, can be assumed to hold
// until the logs end. Either the node's log must be complete enough to show any later change, or the logs must end right
// after that time.
func (c *cluster) holdsToEnd(n roster.NodeIndex, stated corrected.Time) bool {
	since := corrected.Span{From: max(stated, c.Evidence.Coverage(n).Lines.From), To: c.end}
	logs := c.Evidence.Coverage(n)
	// An idle master logs nothing for hours. Had it failed, the servers that send it heartbeats would have missed it.
	idleMaster := c.ofKudu() && c.wasOnlyIdle(n) && c.Evidence.About(n).After(logs.Lines.To).Find(timeline.MissesPeer) == nil
	reachesEnd := c.end <= logs.Reach.To || idleMaster
	wouldShow := c.Evidence.FullLog(n) && reachesEnd && !logs.Omits(since)
	return wouldShow || c.end.Sub(stated) < threshold.CauseEstimate
}

func (c *cluster) lastLeader() *election.Leadership {
	if c.group == nil {
		return nil
	}
	return c.group.Latest(timeline.Forever)
}

// openGap returns the leaderless interval that still continues when the logs end, or nil if there is none.
func (c *cluster) openGap() *leadership.Gap {
	if c.group == nil || len(c.group.Gaps) == 0 {
		return nil
	}
	if last := &c.group.Gaps[len(c.group.Gaps)-1]; last.Span().Open && !c.ofMinority(last) {
		return last
	}
	return nil
}

// ofMinority reports whether only nodes that were cut off reported a leaderless interval. The other nodes may then have
// had a leader.
func (c *cluster) ofMinority(gap *leadership.Gap) bool {
	reaches := func(n roster.NodeIndex) bool { return c.Nodes[n].At(gap.From()).Condition != chronicle.CutOff }
	return gap.Kind == claim.KnewNoLeader && len(gap.Nodes) > 0 && !slices.ContainsFunc(gap.Nodes, reaches)
}

// hasNamedSuccessor reports whether a leader has since named another node as its leader. Logs that begin late may show
// neither its step-down nor the election.
func (c *cluster) hasNamedSuccessor(l *election.Leadership) bool {
	return c.group.Follows.After(l.From+threshold.TooLate).Find(func(f *timeline.Fact) bool { return f.Node == l.Node }) != nil
}

// stillLeads reports whether a leader is known to still lead when the logs end. It is not enough that no line says
// otherwise: the log of the leader or of a follower must be complete enough to have shown a change.
func (c *cluster) stillLeads(l *election.Leadership) bool {
	if c.isMissing(l.Node) || c.last(l.Node).mayBeBack || c.openGap() != nil || l.SteppedDown {
		return false
	}
	witnesses := slices.DeleteFunc(slices.Clone(c.Evidence.Logged(l.Node)), c.isDown)
	if len(witnesses) == 0 {
		return false
	}
	// Some systems do not log their terms, so we derive the terms by counting. If lines are missing since the election,
	// we could have overlooked a later term, unless the leader itself logs to the very end.
	sinceElection := corrected.Span{From: l.From, To: c.end}
	logsToEnd := c.end.Sub(c.Evidence.Last(l.Node)) < threshold.CauseEstimate && c.holdsToEnd(l.Node, l.From)
	if !c.Evidence.Node(l.Node).Profile.LogsTerms && c.Evidence.AnyOmits(l.Node, sinceElection) && !logsToEnd {
		return false
	}
	laterTerm := func(f *timeline.Fact) bool { return l.Term > 0 && timeline.OwnTerm(f) > l.Term }
	if !c.Evidence.Covers(l.Node, c.end) && c.group.Raft.From(l.From).Find(laterTerm) != nil {
		return false
	}
	if c.hasNamedSuccessor(l) {
		return false
	}
	if c.holdsToEnd(l.Node, l.From) {
		endedWithinOwnLog := l.Ended && l.Own && l.To < c.Evidence.Last(l.Node)
		return !endedWithinOwnLog && !c.Evidence.Started(l.Node, l.From, c.end)
	}
	// The leader's own log is missing or incomplete, so rely on a follower's log. A follower that kept running would
	// have started an election if the leader had gone.
	for _, found := range slices.Backward(c.group.Follows.From(l.From - threshold.TooLate)) {
		covered := c.Evidence.Covers(found.Node, c.end) && c.holdsToEnd(found.Node, found.At)
		keptRunning := covered && !c.isMissing(found.Node) && !c.Evidence.Started(found.Node, found.At, c.end)
		if found.Peer == l.Node && keptRunning {
			return len(c.Evidence.Stated(found.Node, evidence.Campaigning).After(found.At)) == 0
		}
	}
	return false
}
