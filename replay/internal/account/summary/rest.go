package summary

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// rest holds everything that the summary lines about the worst incident do not cover. Whatever gets no line of its own
// is at least counted.
type rest struct {
	incidents []*incidents.Incident // incidents is sorted with the worst first.
	findings  [][]*analyze.Finding  // findings is grouped by kind, with the most serious kind first.
	changes   claim.Claims          // changes holds the changes of leader that belong to no incident.
}

// size returns how many summary lines are needed for all remaining incidents, findings and changes of leader.
func (r *rest) size() int { return len(r.incidents) + len(r.findings) + min(1, len(r.changes)) }

// describeRest describes the remaining incidents, findings and changes of leader in at most maxLines summary lines. Even
// if maxLines is 0 it may return one line, so that nothing goes unmentioned.
func (c *cluster) describeRest(r rest, maxLines int) (all []Line) {
	const mostOnIncidents = 3
	forIncidents := min(mostOnIncidents, maxLines-min(1, len(r.findings)+len(r.changes)))
	if len(r.incidents) > forIncidents && forIncidents > 0 {
		for _, n := range r.incidents[:forIncidents-1] {
			all = append(all, headline(n))
		}
		all = append(all, counted(rest{incidents: r.incidents[forIncidents-1:]}))
		r.incidents = nil
	} else if forIncidents > 0 {
		for _, n := range r.incidents {
			all = append(all, headline(n))
		}
		r.incidents = nil
	}

	hasRoom := func() bool { return len(all) < maxLines-1 || r.size() == 1 }
	for len(r.findings) > 0 && hasRoom() {
		all = append(all, c.oneOf(r.findings[0]))
		r.findings = r.findings[1:]
	}
	switch {
	case r.size() == 1 && len(r.changes) > 0:
		all = append(all, changesLine(r.changes))
	case r.size() > 0:
		all = append(all, counted(r))
	}
	return all
}

// counted returns one summary line that gives only numbers: how many incidents there were of each cause, how many
// findings of each kind, and how many events such as process exits.
func counted(r rest) Line {
	tally := incidents.Tally{Changes: len(r.changes)}
	var causes, titles claim.Claims
	places := map[report.CauseKind]int{}
	for _, n := range r.incidents {
		tally.Add(n)
		i, ok := places[n.Cause.Cause]
		if !ok {
			i = len(causes)
			places[n.Cause.Cause] = i
			causes = append(causes, claim.New(claim.Tally).With("cause", claim.Causes{n.Cause.Cause}))
		}
		if n.Cause.IsUnexplainedStop() { // A stop may have been a crash, but need not have been.
			causes[i] = causes[i].With("unexplained", claim.Flag(true))
		}
		causes[i].Spans = append(causes[i].Spans, n.Cause.Span())
		if n.Cause.Cause != report.CauseUnknown {
			causes[i].Nodes = append(causes[i].Nodes, n.Suffered()...)
			causes[i].Basis = max(causes[i].Basis, n.Cause.Basis)
		}
	}
	for _, kind := range r.findings {
		title := claim.Quote(strings.ToLower(check.Title(kind[0].Kind)))
		titles = append(titles, claim.New(claim.Titled).With("title", title).With("count", claim.Counted(len(kind))))
	}
	if len(r.incidents) == 0 {
		return Line{Says: claim.New(claim.Also).With("titles", titles).With("counts", tally.Claims())}
	}
	says := claim.New(claim.MoreIncidents).
		With("count", claim.Counted(len(r.incidents))).
		With("tallies", causes).
		With("titles", titles).
		With("counts", tally.Claims())
	return Line{Says: says, At: &r.incidents[0].From}
}

// byKind groups findings by kind, with the most serious kind first.
func byKind(findings []*analyze.Finding) (kinds [][]*analyze.Finding) {
	sorting.SortStableFunc(findings, func(a, b *analyze.Finding) int {
		return cmp.Or(incidents.Weight(a.Kind)-incidents.Weight(b.Kind), strings.Compare(a.Kind, b.Kind))
	})
	for i, f := range findings {
		if i == 0 || f.Kind != findings[i-1].Kind {
			kinds = append(kinds, nil)
		}
		kinds[len(kinds)-1] = append(kinds[len(kinds)-1], f)
	}
	return kinds
}

// oneOf takes findings of one kind, and returns a line that describes the longest and counts the others.
func (c *cluster) oneOf(all []*analyze.Finding) Line {
	f := slices.MaxFunc(all, func(a, b *analyze.Finding) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
	more := claim.Counted(len(all) - 1)
	tabletsSkipped := c.TabletsLeftOut > 0 && check.OfGroup(f.Group) != ""
	if c.Incomplete[f.Kind] || tabletsSkipped {
		more.Bound = claim.Lower
	}
	likeTicket := f.Kind == check.DualLeader && f.Group == trace.SysCatalog && len(c.wrong) == 0
	titleAddsNothing := f.Claim.Kind == claim.FailedToConnect || f.Kind == check.BurntTerm
	line := lineOf(f.Claim.Wrapped(claim.OneOf, "what", incidents.Gist(f)).Known(claim.Stated).
		With("title", claim.If(!titleAddsNothing, claim.Quote(check.Title(f.Kind)))).
		With("more", more).
		With("likeTicket", claim.Flag(likeTicket)))
	notSlow := func(other *analyze.Finding) bool { return other.Claim.Kind != claim.SlowRequests }
	if len(all) > 1 && !slices.ContainsFunc(all, notSlow) {
		line = slowInBursts(all)
	}
	return line
}

// slowInBursts returns a line with the total of several findings of slow requests. It cites the worst of them.
func slowInBursts(all []*analyze.Finding) Line {
	worstFirst := sorting.SortedStableFunc(slices.Values(all), func(a, b *analyze.Finding) int {
		return cmp.Compare(incidents.SlowestOf(b), incidents.SlowestOf(a))
	})
	return lineOf(incidents.TotalOf(claim.SlowInBursts, worstFirst).With("bursts", claim.Counted(len(all))))
}

func changesLine(all claim.Claims) Line {
	const most = 3
	says := claim.New(claim.Changes).
		With("changes", all[:min(len(all), most)]).
		With("firstElection", claim.Flag(all[0].Kind == claim.Elected)).
		With("more", claim.Counted(len(all)-most))
	return Line{Says: says, At: new(all[0].From()), Lines: all[0].Lines}
}

// unreportedChanges returns the changes of leader that no incident or finding already describes.
func (c *cluster) unreportedChanges() (all claim.Claims) {
	inIncident := map[corrected.Time]bool{}
	for _, n := range c.incidents {
		for _, change := range n.Changes {
			inIncident[change.To()] = true
		}
	}
	for _, g := range c.groups {
		if first, ok := c.firstElection(g); ok {
			all = append(all, first)
		}
		for _, change := range g.Changes {
			ordered := func(f *analyze.Finding) bool {
				from, to := f.Claim.From()-2*threshold.TooLate, f.Claim.To()+threshold.TooLate
				return f.Kind == check.Handover && change.Span().Overlaps(from, to)
			}
			described := inIncident[change.To()] || slices.ContainsFunc(c.findings, ordered)
			if !described && c.inWindow(change.From(), change.To()) && !c.Causes.Calm(c.number, change.To()) {
				all = append(all, change.Claim)
			}
		}
	}
	return all
}

// firstElection describes the first election in a Raft group's logs, if the cluster was already running before it. Such
// an election is a change of leader, even though the logs do not show the earlier leadership.
func (c *cluster) firstElection(g *leadership.Group) (claim.Claim, bool) {
	const firstTerm = 2 // A new etcd or hashicorp/raft cluster elects its first leader in term 2.
	if len(g.Leaders) == 0 || g.Leaders[0].Term <= firstTerm {
		return claim.Claim{}, false
	}
	l := g.Leaders[0]
	within := func(n *incidents.Incident) bool { return n.From <= l.From && l.From <= n.To }
	if !c.inWindow(l.From, l.From) || c.Causes.Calm(c.number, l.From) {
		return claim.Claim{}, false
	}
	if old, ok := c.lostBefore(l); ok && !l.Elected {
		by := claim.Moment{At: l.From, Bound: claim.Upper}
		replaced := claim.New(claim.Replaced).Of(old, l.Node).In(g.Group)
		return replaced.Over(claim.Span{From: by, To: by}).By(l.First), true
	}
	if old, ok := c.lostBefore(l); ok && len(c.Evidence.Reported(l.Node, old, transfers).Until(l.From)) > 0 {
		return claim.New(claim.HandedOver).Of(old, l.Node).In(g.Group).During(l.From, l.From).By(l.First), true
	}
	started := c.Evidence.Started(l.Node, l.From-threshold.ClusterRestart, l.From)
	witnessed := l.Elected || c.gotVoteJustBefore(l)
	if !witnessed || started || slices.ContainsFunc(c.incidents, within) {
		return claim.Claim{}, false
	}
	return claim.New(claim.Elected).Of(l.Node).In(g.Group).During(l.From, l.From).By(l.First), true
}

var votes = evidence.OfKind(text.Votes)

// gotVoteJustBefore reports whether a voter's log shows the election with which a leadership began. That dates the
// election even if the winner's own log is missing.
func (c *cluster) gotVoteJustBefore(l election.Leadership) bool {
	elects := func(f *timeline.Fact) bool { return f.Statement.Won && !f.Statement.Pre && f.Statement.Term == l.Term }
	cast := c.Evidence.Reported(roster.None, l.Node, votes).Within(l.From-threshold.TooLate, l.From)
	return cast.Find(elects) != nil && !c.Evidence.Started(cast[0].Node, l.From-threshold.ClusterRestart, l.From)
}

var transfers = evidence.OfKind(text.Urged)

// lostBefore returns the node that led before the given leadership. It looks for a line like this shortly before the
// election, and returns false if no such line names another node:
//
//	raft.node: 8af4… lost leader 35f6… at term 2
func (c *cluster) lostBefore(l election.Leadership) (roster.NodeIndex, bool) {
	lost := c.Evidence.InCluster(l.Node, leaderLost).Within(l.From-threshold.StormWindow, l.From).Last()
	if lost == nil || len(lost.Statement.No) == 0 {
		return roster.None, false
	}
	old, ok := c.Evidence.Roster.Index[lost.Statement.No[0]]
	return old, ok && old != l.Node
}

// plannedOperations returns a line that lists the planned operations which did no known harm.
func (c *cluster) plannedOperations() []Line {
	const most = 3
	// Do not list a shutdown that was only a step in a larger operation, such as removing a member.
	c.planned = slices.DeleteFunc(c.planned, func(f *analyze.Finding) bool {
		isStep := f.Claim.Kind == claim.StoppedByTool || f.Claim.Kind == claim.StoppedAfterRemoval
		return isStep || incidents.MayBeAutomatic(f.Claim, c.incidents)
	})
	if len(c.planned) == 0 {
		return nil
	}
	var described claim.Claims
	for _, f := range c.planned[:min(len(c.planned), most)] {
		brief := f.Claim.With("phases", nil).With("morePhases", nil).With("seenUp", nil)
		described = append(described, claim.New(claim.Dated).With("when", f.Claim.Span().From).With("what", brief))
	}
	failedThen := func(o incidents.Call) bool {
		during := func(f *analyze.Finding) bool { return f.Claim.Span().Overlaps(o.From, o.To) }
		return !o.Answered && slices.ContainsFunc(c.planned, during)
	}
	says := claim.New(claim.AlsoPlanned).
		With("operations", described).
		With("more", claim.Counted(len(c.planned)-most)).
		With("harmless", claim.Flag(len(c.calls) > 0 && !slices.ContainsFunc(c.calls, failedThen)))
	first := c.planned[0].Claim
	return []Line{{Says: says, At: new(first.From()), Lines: first.Lines}}
}
