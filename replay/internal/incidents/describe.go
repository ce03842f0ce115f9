package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/analyze"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/leadership"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/tables"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// shown is how many causes an incident tells.
const shown = 3

// describe makes an incident's headline and the other claims about it.
func (c *cluster) describe(n *Incident) {
	slices.Sort(n.Findings)
	n.backdate()
	if n.Cause.Kind == claim.Unrecognised {
		c.standInForCause(n)
	}
	n.Missing = c.missingLogs(n)
	causes := c.causes(n)
	n.Headline = c.headline(n, causes)
	if c.ofKudu(n) {
		n.Headline = c.WithLeftOut(n.Headline)
	}
	n.Recovery = c.recovery(n)
	if parts := c.softState(n); len(parts) > 0 {
		n.SoftState = claim.New(claim.SoftState).With("parts", parts).During(parts[0].From(), parts[0].From()).By(parts[0].Lines...)
	}
	n.TabletEvents = c.tabletEvents(n)
	n.MasterEvents = said(c.waited(n), c.forced(n), c.withoutServers(n))
	n.Damage, n.Because = c.damage(n), c.because(n, causes)
}

// standInForCause chooses the finding and the lines that an incident of unknown cause opens with: the gravest.
func (c *cluster) standInForCause(n *Incident) {
	for _, i := range n.Findings {
		f := &c.Findings[i]
		if n.Wrong > 0 || !Alarming(f) || n.Harm != nil && OfOneTablet(f) || toldAsGap(n, f) {
			continue
		}
		if n.Told < 0 || Weight(f.Kind) < Weight(c.Findings[n.Told].Kind) {
			n.Told = i
		}
	}
	switch {
	case n.Told >= 0:
		n.Cause.Lines = c.Findings[n.Told].Claim.Lines
	case len(n.Gaps) > 0:
		n.Cause.Lines = n.Gaps[0].Lines
	case len(n.copies) > 0:
		n.Cause.Claim = n.Cause.By(n.copies[0].Line)
	case len(n.Changes) > 0:
		n.Cause.Lines = n.Changes[0].Lines
	}
}

// toldAsGap reports whether a finding is one of the incident's times without a leader.
func toldAsGap(n *Incident, f *analyze.Finding) bool {
	same := func(g *leadership.Gap) bool { return g.From() == f.Claim.From() }
	return f.Kind == check.LostQuorum && slices.ContainsFunc(n.Gaps, same)
}

// missingLogs says which logs would settle an unknown cause: those of the nodes that suffered, or else those of their
// peers. It has no kind if the cause is known, or if all are there.
func (c *cluster) missingLogs(n *Incident) claim.Claim {
	if n.Cause.Cause != report.CauseUnknown || len(n.Cause.Nodes) == 0 {
		return claim.Claim{}
	}
	during := corrected.Span{From: n.From, To: min(n.To, n.From+threshold.LateReport)}
	lacking, from := c.Evidence.Uncovered(n.Suffered(), during)
	haveLogs := !slices.ContainsFunc(lacking, func(m roster.NodeIndex) bool { return !c.Evidence.Node(m).HasLines })
	if haveLogs && n.Cause.Kind != claim.Stopped && n.Cause.Kind != claim.EndedAfterError {
		lacking, from = c.Evidence.Uncovered(c.Evidence.Peers(n.Cause.Nodes[0]), during)
	}
	if len(lacking) == 0 {
		return claim.Claim{}
	}
	if from == during.From { // a fault is noticed only after some time
		from -= threshold.LateReport
	}
	return WouldSettle(lacking, from)
}

// WouldSettle says that the logs of some nodes are wanted from a moment on.
func WouldSettle(lacking claim.Nodes, from corrected.Time) claim.Claim {
	return claim.New(claim.WouldSettle).Of(lacking...).With("since", claim.At(from))
}

// headline says in one sentence what went wrong, what became of the leader, and what clients suffered.
func (c *cluster) headline(n *Incident, causes claim.Claims) claim.Claim {
	when := claim.Value(n.Faults[0].Began())
	if n.From < n.Faults[0].Began().At {
		when = claim.Moment{At: n.From, Bound: claim.Upper}
	}
	if began, _ := when.(claim.Moment); len(n.Changes) > 0 && n.Changes[0].To() < began.At-threshold.TooLate/2 && n.beginningIsEstimated() {
		when = claim.Moment{At: n.Changes[0].To(), Bound: claim.Upper}
	}
	if causes[0].Kind == claim.AllStopped {
		when = causes[0].Span().From
	}
	harms := c.harms(n)
	leader := append(c.leadership(n), harms...)
	var last claim.Claims
	switch {
	case n.Cause.Kind == claim.Unrecognised:
		last, causes = causes, nil
		if n.Told >= 0 {
			causes = claim.Claims{Gist(&c.Findings[n.Told])}
		} else if len(leader) == 1 && tellsItsTime(leader[0]) {
			when = nil
		}
	case n.quorum == nil && len(causes) > 1 && n.hasStatedErrorBesideExits():
		when = n.Cause.Span().From
		causes = append(claim.Claims{n.Cause.Claim}, otherExits(n)...)
	case len(causes) > shown:
		causes = firstFew(causes)
	}

	if c.ofKudu(n) {
		causes = withLaterTimes(causes)
	}
	// A minority cannot know whether the others went on without it.
	if n.quorum == nil || n.quorum.Kind == claim.KnewNoLeader || len(n.Gaps) == 0 || slices.ContainsFunc(n.Faults, inWholeStop) {
		return claim.New(claim.Dated).With("when", when).With("what", slices.Concat(causes, leader, c.suffering(n), last))
	}
	longest := slices.MaxFunc(n.Gaps, byLength).Span()
	if c.ofKudu(n) && causes[0].From() < n.Gaps[0].From()-lead {
		causes = slices.Clone(causes)
		causes[0] = claim.New(claim.Dated).With("when", causes[0].Span().From).With("what", causes[0])
	}
	return claim.New(claim.LostQuorum).
		With("when", claim.If(!longest.Open, n.Gaps[0].Span().From)).
		With("leaderless", leaderless(n.Gaps)).
		With("causes", slices.Concat(causes, c.changes(n), harms, c.suffering(n)))
}

// harms says what an incident did to Kudu's tables, and what an operator risked to repair that.
func (c *cluster) harms(n *Incident) claim.Claims {
	all := claim.Claims{missingMasters(n), c.waited(n), c.withoutServers(n)}
	if n.Harm != nil {
		all = append(all, c.suffered(n))
	} else if len(n.copies) > 0 {
		all = append(all, tables.Copying(claim.CopiedUnexplained, n.copies))
	}
	return said(append(all, c.forced(n))...)
}

// said returns the claims that have a kind.
func said(all ...claim.Claim) claim.Claims {
	return slices.DeleteFunc(all, func(says claim.Claim) bool { return says.Kind == claim.None })
}

// withLaterTimes dates the causes that began well after the first. For Kudu the time between two faults decides.
func withLaterTimes(causes claim.Claims) claim.Claims {
	causes = slices.Clone(causes)
	for i, says := range causes {
		if i > 0 && len(says.Spans) > 0 && says.From() > causes[0].From()+lead {
			causes[i] = claim.New(claim.Dated).With("when", says.Span().From).With("what", says)
		}
	}
	return causes
}

// tellsItsTime reports whether the words for a change of leader, or for a time without one, say when that began.
func tellsItsTime(says claim.Claim) bool {
	switch says.Kind {
	case claim.Replaced, claim.ReplacedInUnknownTerm, claim.ElectedAgain:
		return says.From() == says.To()
	case claim.NoLeader, claim.NoLeaderSeen, claim.KnewNoLeader:
		return says.Span().Open
	}
	return false
}

// hasStatedErrorBesideExits reports whether an incident is of stated errors, and not only of processes that they ended.
func (n *Incident) hasStatedErrorBesideExits() bool {
	return errorRank(n.Cause) >= 0 && slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return !isExit(f) })
}

// otherExits counts the processes that ended in an incident whose cause is told alone.
func otherExits(n *Incident) claim.Claims {
	if len(n.Faults) == 2 && n.Faults[1] != n.Cause && n.Faults[1].Kind == claim.Exited {
		return claim.Claims{n.Faults[1].As(claim.ExitFollowed)}
	}
	var tally Tally
	for _, f := range n.Faults {
		if f != n.Cause {
			tally.addFault(f)
		}
	}
	if counts := tally.Claims(); len(counts) > 0 {
		return claim.Claims{claim.New(claim.Followed).With("counts", counts)}
	}
	return nil
}

// nearestCause returns the reason that a leader stated for stepping down, nil if none did.
func nearestCause(n *Incident) claim.Value {
	for _, gap := range n.Gaps {
		for _, why := range gap.Why {
			if why.Kind == claim.Resigned {
				return why
			}
		}
	}
	return nil
}

// causes says what went wrong, and which of the nodes led.
func (c *cluster) causes(n *Incident) claim.Claims {
	all := c.causeClaims(n)
	if n.Cause.Kind == claim.Unrecognised {
		all[0] = all[0].With("logsMissing", claim.Flag(n.Missing.Kind != claim.None)).With("nearest", nearestCause(n))
		all[0].Lines = nil // they are those of its effects
	}
	if errorRank(n.Cause) >= 0 {
		return all
	}
	for i := range all {
		if all[i].Kind == claim.SealedAfterStart || all[i].Kind == claim.AllStopped { // a new process does not lead
			continue
		}
		if i == 0 && len(n.Changes) > 0 && n.Changes[0].From() < all[i].From()+lead {
			all[i].Led = n.Changes[0].Nodes[:1]
		} else {
			all[i].Led = c.leaderBefore(all[i].From())
		}
	}
	return all
}

// leaderBefore returns who led until a fault began, nobody if that is not known.
func (c *cluster) leaderBefore(at corrected.Time) (leader claim.Nodes) {
	for _, g := range c.groups {
		l := g.Latest(at - 1)
		if l == nil {
			continue
		}
		ledUntilThen := !l.Ended || l.To >= at-lead
		notMissedYet := !l.SteppedDown && g.GapAt(at-lead) == nil
		if ledUntilThen || notMissedYet {
			leader = claim.Nodes{l.Node}
		}
	}
	return leader
}

// Gist returns a finding without the sentences that explain it. One that quotes an error stays whole, as the reason
// comes last.
func Gist(f *analyze.Finding) claim.Claim {
	if check.Quotes(f.Kind) {
		return f.Claim
	}
	return f.Claim.Wrapped(claim.Gist, "brief", claim.Brief{Claim: f.Claim}).Known(claim.Stated)
}

// leadership says what became of the leader.
func (c *cluster) leadership(n *Incident) claim.Claims {
	all := append(c.changes(n), c.lastStepDown(n)...)
	if len(n.Gaps) > 0 {
		return append(all, leaderless(n.Gaps))
	}
	onlyServers := !slices.ContainsFunc(n.Cause.Nodes, func(node roster.NodeIndex) bool {
		return c.Nodes[node].Kind != trace.TabletServer
	})
	if onlyServers && len(n.Cause.Nodes) > 0 { // they have no say in who leads the masters
		return all
	}
	if len(n.Changes) == 0 && n.Cause.Role != cause.Passive && n.Cause.Cause != report.CauseUnknown {
		return c.remained(n)
	}
	return all
}

// changes tells the changes of leader, unless the incident's cause does.
func (c *cluster) changes(n *Incident) claim.Claims {
	if len(n.Changes) == 0 || n.Told >= 0 && c.Findings[n.Told].Kind == check.LeaderChurn {
		return nil
	}
	first := n.Changes[0]
	if len(n.Changes) == 1 {
		ordered := n.Cause.Cause == report.CauseMaintenance && len(n.Cause.Findings) > 0 &&
			n.Cause.Findings[0].Kind == claim.HandoverOrdered
		if first.HandedOver && ordered {
			return nil
		}
		return claim.Claims{first.Claim}
	}
	says := claim.New(claim.ElectedAgainOften).Of(first.Nodes[0])
	if slices.ContainsFunc(n.Changes, func(k leadership.Change) bool { return k.Kind != claim.ElectedAgain }) {
		says = claim.New(claim.ChangedOften)
	}
	return claim.Claims{says.With("count", claim.Counted(len(n.Changes)))}
}

// remained says that the leader kept its place, if its own log shows that.
func (c *cluster) remained(n *Incident) (all claim.Claims) {
	for _, g := range c.groups {
		l := g.Latest(n.From)
		if l == nil || l != g.Latest(n.To) || g.Leading(n.From) != l.Node || l.To <= n.To || g.GapAt(n.To) != nil {
			continue
		}
		deposedSoon := l.SteppedDown && l.To <= n.To+tail && !c.Causes.Calm(c.number, l.To)
		if deposedSoon && n.Cause.Cause == report.CauseLink { // the other end brings a higher term as the link heals
			continue
		}
		leader := claim.Nodes{l.Node}
		hadFault := n.Cause.Cause != report.CauseLink && n.Cause.Shares(leader)
		if lacking, _ := c.Evidence.Uncovered(leader, n.Span); !hadFault && len(lacking) == 0 {
			all = append(all, claim.New(claim.RemainedLeader).Of(l.Node).In(g.Group).During(n.From, n.To))
		}
	}
	return all
}

// byLength orders gaps. One without an end is longer than any other.
func byLength(a, b *leadership.Gap) int {
	switch {
	case a.Span().Open && !b.Span().Open:
		return 1
	case b.Span().Open && !a.Span().Open:
		return -1
	}
	return cmp.Compare(a.To().Sub(a.From()), b.To().Sub(b.From()))
}

// leaderless tells the longest of some gaps, and counts them.
func leaderless(gaps []*leadership.Gap) claim.Claim {
	longest := slices.MaxFunc(gaps, byLength).Claim
	if len(gaps) == 1 {
		return longest
	}
	return claim.New(claim.LongestOfGaps).With("gap", longest).With("count", claim.Counted(len(gaps)))
}

// suffering says what clients suffered.
func (c *cluster) suffering(n *Incident) (all claim.Claims) {
	dropsTold := len(n.Drops) == 1 && n.Told >= 0 && c.Findings[n.Told].Claim.Kind == claim.ReportedDrops
	if len(n.Drops) > 0 && !dropsTold {
		all = append(all, Dropped(n.Drops))
	}
	if n.Wrong > 0 {
		all = append(all, claim.New(claim.WrongAnswers).With("count", claim.Counted(n.Wrong)))
	}
	if len(n.Failed) > 0 {
		says, server := failed(n.Failed), n.Failed[0].Server
		if server != roster.None && !slices.ContainsFunc(n.Failed, func(o Call) bool { return o.Server != server }) {
			says = says.Of(server)
		}
		return append(all, says)
	}
	first := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From >= n.From })
	end := sort.Search(len(c.calls), func(i int) bool { return c.calls[i].From > n.To })
	during := c.calls[first:end]
	if n.Wrong == 0 && len(during) > 0 && !slices.ContainsFunc(during, func(o Call) bool { return !o.Answered }) {
		all = append(all, claim.New(claim.NoneFailed))
	}
	return all
}

// Dropped sums up what nodes reported to have dropped.
func Dropped(reports claim.Claims) claim.Claim {
	var nodes claim.Nodes
	var writes, others int
	for _, r := range reports {
		all, _ := r.Value("count").(claim.Count)
		ofWrites, _ := r.Value("writes").(claim.Count)
		nodes = append(nodes, r.Nodes...)
		writes += ofWrites.N
		others += all.N - ofWrites.N
	}
	return claim.New(claim.Dropped).Of(nodes...).With("writes", claim.Counted(writes)).With("messages", claim.Counted(others))
}

func failed(calls []Call) claim.Claim {
	allTimedOut := !slices.ContainsFunc(calls, func(o Call) bool { return !o.TimedOut })
	return claim.New(claim.CallsFailed).With("count", claim.Counted(len(calls))).With("timedOut", claim.Flag(allTimedOut))
}
