package summary

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/unusual"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// The lines about the worst incident.

func headline(n *incidents.Incident) Line {
	return Line{Says: n.Headline, At: &n.From, Lines: n.Cause.Lines, Alarm: n.Wrong > 0}
}

// linesOf returns the line of a claim, none if it has no kind.
func linesOf(says claim.Claim) []Line {
	if says.Kind == claim.None {
		return nil
	}
	return []Line{lineOf(says)}
}

var starts = evidence.OfKind(text.Start)

// isOrderlyRestart reports whether an incident is one node that was stopped and started, and needs no attention.
func isOrderlyRestart(n *incidents.Incident) bool {
	stopped := n.Cause.Kind == claim.ShutDown || n.Cause.Kind == claim.StoppedAsPrepared
	restartOfOne := stopped && !n.Cause.Span().Open && len(n.Suffered()) <= 1
	return restartOfOne && n.Situation().Advice == 0 && n.Wrong == 0 && n.Harm.Count(query.Unavailable) == 0
}

// rollingRestart tells in one line of several nodes that were restarted in turn, and returns the other incidents. The
// line has no kind if there was none.
func (c *cluster) rollingRestart() (rolling Line, others []*incidents.Incident) {
	const hour = 3_600_000_000
	var all []*incidents.Incident
	for _, n := range c.incidents {
		if isOrderlyRestart(n) {
			all = append(all, n)
		} else {
			others = append(others, n)
		}
	}
	slices.SortFunc(all, func(a, b *incidents.Incident) int { return cmp.Compare(a.From, b.From) })
	says := claim.New(claim.RollingRestart)
	var tally incidents.Tally
	prepared, underReplicated := true, 0
	for i, n := range all {
		outOfTurn := i > 0 && (n.Cause.From() < all[i-1].Cause.To() || n.From.Sub(all[i-1].To) > hour)
		if outOfTurn {
			return Line{}, c.incidents
		}
		says.Nodes = append(says.Nodes, n.Cause.Nodes...)
		says.Lines = append(says.Lines, n.Cause.Lines...)
		says.Spans = append(says.Spans, claim.Between(n.From, n.To))
		tally.Add(n)
		prepared = prepared && n.Cause.Kind == claim.StoppedAsPrepared
		underReplicated = max(underReplicated, n.Harm.Count(query.UnderReplicated))
	}
	if !slices.ContainsFunc(says.Nodes, func(n roster.NodeIndex) bool { return n != says.Nodes[0] }) {
		return Line{}, c.incidents
	}

	own := c.Evidence.Stated(says.Nodes[0], starts)
	before, after := own.Before(all[0].Cause.From()).Last(), own.After(all[0].Cause.From()).First()
	if before != nil && after != nil {
		was, is := before.Statement.Version(), after.Statement.Version()
		if was != is && was != "" && is != "" {
			says = says.With("upgrade", claim.Flag(true)).With("oldVersion", claim.Quote(was)).With("newVersion", claim.Quote(is))
		}
	}
	says = says.With("prepared", claim.Flag(prepared)).With("underReplicated", claim.Counted(underReplicated))
	return lineOf(says.With("counts", tally.Claims()).With("noHistory", claim.Flag(len(c.calls) == 0))), others
}

// nextStep says what is usually done about the failure of an incident, or else which logs would tell its cause.
func (c *cluster) nextStep(n *incidents.Incident) (all []Line) {
	end := &c.States[c.number].End
	situation := end.Assess(n.Situation())
	if situation.Advice == 0 && c.showsEnd() {
		situation = end.Situation()
	}
	if situation.Advice != 0 {
		all = append(all, Line{Says: claim.New(claim.NextStep).With("advice", situation)})
	}
	if n.Missing.Kind != claim.None && (situation.Advice == 0 || len(n.Obstacles) > 0) {
		all = append(all, Line{Says: n.Missing})
	}
	return all
}

// inDetail says what the headline of an incident has no room for, how its tablets recovered, and how the cluster stands
// when its logs end.
func (c *cluster) inDetail(n *incidents.Incident) []Line {
	line := Line{At: &n.From}
	parts := n.BeyondHeadline(c.Fits)
	if n.TwoLeaders.Kind != claim.None && n.Wrong == 0 { // else see explanation
		parts = append(parts, n.TwoLeaders)
	}
	if n.Recovery.Kind != claim.None {
		line, parts = lineOf(n.Recovery), append(parts, n.Recovery)
	}
	if c.showsEnd() {
		parts = append(parts, c.States[c.number].End.Says)
	}
	if len(parts) == 0 {
		return nil
	}
	line.Says = claim.New(claim.InDetail).With("parts", parts)
	return []Line{line}
}

// showsEnd reports whether the time that was asked for has the end of the cluster's logs.
func (c *cluster) showsEnd() bool {
	return len(c.States[c.number].Nodes) > 0 && c.Evidence.End(c.members[0]) <= c.Window.To
}

// explanation says why an incident came about, where its headline cannot: by two leaders, or by the lines that are
// unusual.
func (c *cluster) explanation(n *incidents.Incident) (all []Line) {
	const most = 2 // a line of the summary cites no more
	if dual := c.twoLeaders(n); dual != nil && n.Wrong > 0 {
		says := dual.Claim.Wrapped(claim.LikelyCause, "what", incidents.Gist(dual))
		all = append(all, lineOf(says.With("masters", claim.Flag(dual.Group == trace.SysCatalog))))
	}
	line := Line{At: &n.From}
	var quotes claim.Claims
	for _, l := range n.Unusual {
		if len(quotes) < most && mayExplain(l, n) {
			quotes = append(quotes, claim.New(claim.Quoted).Of(l.Node).With("text", claim.Quote(l.Text)))
			line.Lines = append(line.Lines, l.Ref)
		}
	}
	if len(quotes) > 0 {
		line.Says = claim.New(claim.UnusualLines).With("quotes", quotes)
		all = append(all, line)
	}
	return all
}

// mayExplain reports whether an unusual line may be the reason for an incident. A known cause may have followed from an
// error.
func mayExplain(l unusual.Line, n *incidents.Incident) bool {
	switch kind := n.Cause.Cause; {
	case n.Cause.Holds && n.Cause.Kind == claim.LostContact, n.Cause.Kind == claim.StoppedAnswering, n.Cause.Wipe != nil:
		// What others write of a node that is gone is an effect.
	case kind == report.CauseUnknown && n.Cause.Reason == "":
		return l.Error || !l.Known
	case kind == report.CauseError, kind == report.CauseMaintenance:
		return false
	}
	return l.Error && !l.Known && l.At <= n.From
}

// twoLeaders returns the finding that two believed to lead the cluster while an answer was wrong.
func (c *cluster) twoLeaders(n *incidents.Incident) *analyze.Finding {
	for _, i := range n.Findings {
		f := &c.Findings[i]
		if f.Kind != check.DualLeader || check.OfGroup(f.Group) != "" || !incidents.Matters(f) {
			continue
		}
		beside := func(wrong *analyze.Finding) bool { return wrong.Beside && f.From <= wrong.To && wrong.From <= f.To }
		if slices.ContainsFunc(c.wrong, beside) {
			return f
		}
	}
	return nil
}

// consequence tells the one finding of an incident that shows best how its cause did harm.
func (c *cluster) consequence(n *incidents.Incident) []Line {
	if len(n.Changes) == 1 && n.Changes[0].HandedOver && len(n.Gaps) == 0 { // the old leader learns of it a moment later
		return nil
	}
	for _, kind := range []string{check.LeaderDeposed, check.DualLeader, check.ElectionStorm} {
		if kind == check.DualLeader && n.Wrong > 0 { // see explanation
			continue
		}
		var all []*analyze.Finding
		for _, i := range n.Findings {
			f := &c.Findings[i]
			toldByHarm := n.Harm != nil && incidents.OfOneTablet(f)
			if f.Kind == kind && incidents.Matters(f) && i != n.Told && !toldByHarm {
				all = append(all, f)
			}
		}
		if len(all) > 0 {
			line := c.oneOf(all)
			line.minor = true
			return []Line{line}
		}
	}
	return nil
}
