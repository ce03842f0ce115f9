package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// causeKinds are the findings that explain others, the most telling first. A cause that a log states comes before one that is inferred.
var causeKinds = []string{check.MemberRemoved, check.FatalError, check.NoSpace, check.TLSFailure, check.ClusterMismatch, check.PeerError, check.GCPause, check.IdentityChanged,
	check.ClusterRecreated, check.CutOff, check.LeaderDeposed, check.SlowDisk, check.ClockDifference}

// matters reports whether a finding is worth a line: it is no routine, and does not only explain a line of the log.
func matters(f report.Finding) bool {
	return !f.Routine && check.Rank(f.Kind, false) <= check.RankBeside
}

// causes says in at most so many lines what the findings say: one line for each kind.
func (c *cluster) causes(room int) {
	named := c.twoLeaders()
	if named {
		room--
	}
	byKind := map[string][]report.Finding{}
	var kinds []string
	for _, f := range c.Findings {
		if matters(f) && !check.Contradicts(f.Kind) && (!named || f.Kind != check.DualLeader && f.Kind != check.StaleLeader) {
			if byKind[f.Kind] = append(byKind[f.Kind], f); len(byKind[f.Kind]) == 1 {
				kinds = append(kinds, f.Kind)
			}
		}
	}
	slices.SortStableFunc(kinds, func(a, b string) int { return cmp.Compare(weight(a), weight(b)) })
	if !named && (len(kinds) == 0 || weight(kinds[0]) >= weight(check.SlowDisk)) && c.outageAsCause() {
		named, room = true, room-1
	}
	for i, kind := range kinds {
		if i == room-1 && len(kinds) > room {
			var titles []string
			for _, other := range kinds[i:] {
				titles = append(titles, fmt.Sprintf("%s (%d)", strings.ToLower(check.Title(other)), len(byKind[other])))
			}
			c.say("", "Also: "+strings.Join(titles, "; ")+".", nil)
			return
		}
		heading := check.Title(kind)
		if i == 0 && !named && slices.Contains(causeKinds, kind) {
			heading = "Likely cause"
		}
		c.oneOf(heading, byKind[kind])
	}
}

// weight orders kinds of findings: causes, what happened, what went along with it.
func weight(kind string) int {
	if i := slices.Index(causeKinds, kind); i >= 0 {
		return i
	}
	if kind == check.LostQuorum {
		return len(causeKinds)
	}
	return len(causeKinds) + 1 + check.Rank(kind, false)
}

// oneOf tells the longest of some findings of one kind, and counts the others.
func (c *cluster) oneOf(heading string, all []report.Finding) {
	f := longest(all)
	text := heading + c.when("at", f.From) + ": " + gist(f)
	if len(all) > 1 {
		text += fmt.Sprintf(" %d more like it%s.", len(all)-1, c.others(f, all))
	}
	if f.Kind == check.DualLeader && f.Group == trace.SysCatalog && !slices.ContainsFunc(c.lines, func(h report.Headline) bool { return h.Alarm }) {
		text += " KUDU-3266 begins like this, but these files show no wrong answer."
	}
	c.say(f.From, text, f.Refs)
}

// outageAsCause names the pause or downtime in which most operations failed, else the longest one that took a leader away, and
// reports whether there is one.
func (c *cluster) outageAsCause() bool {
	const longestFew = 100 // each is compared with every failure
	slices.SortStableFunc(c.outages, byLength)
	var best *outage
	most, led := 0, false
	for i := range c.outages[:min(len(c.outages), longestFew)] {
		o := &c.outages[i]
		failed := 0
		for _, op := range c.failed {
			if op.Return == nil && (o.to == "" || op.Call <= o.to) && (op.Call >= o.from || op.GaveUp != nil && between(op.Call, o.from) <= op.GaveUp.WaitedUS) {
				failed++
			}
		}
		leader := slices.ContainsFunc(c.gaps, func(g outage) bool { return g.node == o.node && o.from <= g.to && (o.to == "" || g.from < o.to) })
		if failed > most || best == nil && leader {
			best, most, led = o, failed, leader
		}
	}
	if best == nil {
		return false
	}
	who, meanwhile := c.names[best.node], ""
	if led {
		who = "the leader " + who
	}
	if most > 0 {
		meanwhile = ", and " + trace.Counted(most, "operation") + " got no answer in that time"
	}
	c.say(best.from, "Likely cause"+c.when("at", best.from)+": "+who+" was "+best.state+" for "+best.words+meanwhile+".", c.evidence[Moment{best.node, best.from}])
	return true
}

// others names the nodes of some findings beside that of one of them, if they are few.
func (c *cluster) others(told report.Finding, all []report.Finding) string {
	var names []string
	for _, f := range all {
		if len(f.Nodes) > 0 && len(told.Nodes) > 0 && f.Nodes[0] != told.Nodes[0] && !slices.Contains(names, c.names[f.Nodes[0]]) {
			if names = append(names, c.names[f.Nodes[0]]); len(names) > 4 {
				return ""
			}
		}
	}
	if len(names) == 0 {
		return ""
	}
	return ", also of " + strings.Join(names, ", ")
}

func longest(all []report.Finding) report.Finding {
	return slices.MaxFunc(all, func(a, b report.Finding) int { return cmp.Compare(between(a.From, a.To), between(b.From, b.To)) })
}

// twoLeaders explains wrong answers that were given while two nodes believed to lead, and reports whether there are any.
func (c *cluster) twoLeaders() bool {
	i := slices.IndexFunc(c.Findings, func(f report.Finding) bool { return check.Contradicts(f.Kind) && f.Scene != "" })
	if i < 0 {
		return false
	}
	wrong := c.Findings[i]
	both := c.findings(func(f report.Finding) bool {
		return f.Kind == check.DualLeader && check.OfGroup(f.Group) == "" && f.From <= wrong.To && wrong.From <= f.To
	})
	if len(both) == 0 {
		return false
	}
	f, ticket := both[0], " KUDU-3266 is like this."
	if f.Group == trace.SysCatalog {
		ticket = " This is KUDU-3266."
	}
	text := brief(f.Text)
	for _, p := range c.Pauses {
		if slices.Contains(f.Nodes, p.Node) && p.From <= f.From && p.To != nil && f.From < *p.To && !p.Doubtful {
			text = c.names[p.Node] + " was replaced as leader while it was paused for " + p.Length() + ": " + text
		}
	}
	c.say(f.From, "Likely cause"+c.when("at", f.From)+": "+text+ticket, f.Refs)
	return true
}

// remainder says what nothing explains, and with no finding how much was understood.
func (c *cluster) remainder(r *report.Report, found bool) {
	if !found && len(c.Operations) == 0 {
		text := fmt.Sprintf("No finding. %d of %s are log records, and %d of those tell something new of elections, processes, peers or slowness.",
			r.Lines.Matched, trace.Counted(r.Lines.Total, "line"), r.Lines.Understood)
		if r.Clusters > 1 || r.Lines.Understood == 0 && len(c.Leaders) > 0 { // the counts are of all files, and a trace has none
			text = "No finding."
		}
		c.say("", text, nil)
	}
	if len(c.Warnings) == 0 {
		return
	}
	lines := 0
	for _, w := range c.Warnings {
		lines += w.Count
	}
	top, which, one := c.Warnings[0], "The most frequent", "A warning"
	if i := slices.IndexFunc(c.Warnings, func(w report.Warning) bool { return w.Error }); i >= 0 {
		top, which, one = c.Warnings[i], "The most frequent error", "An error"
	}
	who := cmp.Or(c.names[top.Node], "an unknown node")
	text := fmt.Sprintf("%d warnings and errors are not explained by a finding. %s, %d of %s: %s", lines, which, top.Count, who, brief(top.Sample))
	if lines == 1 {
		text = one + " of " + who + " is not explained by a finding: " + brief(top.Sample)
	}
	c.say(top.First, text, top.Refs)
}
