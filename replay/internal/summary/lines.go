package summary

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// matters reports whether a finding is worth a line: it is no routine, and does not only explain a line of the log.
func matters(f report.Finding) bool {
	return !f.Routine && check.Rank(f.Kind, false) <= check.RankBeside
}

// summarize writes the headline of the worst incident, and then what it leaves out.
func (c *cluster) summarize(r *report.Report) {
	told := map[int]bool{} // findings
	for i, f := range c.Findings {
		told[i] = !matters(f) || check.Contradicts(f.Kind) || c.calm(f.From) && c.calm(f.To)
	}
	if len(c.incidents) == 0 && len(c.changes)+len(c.gaps) == 0 && !slices.Contains(slices.Collect(maps.Values(told)), false) && c.healthy(r) {
		return
	}
	main, others := &incident{}, c.incidents
	if len(others) > 0 {
		main, others = others[0], others[1:]
	}
	for _, n := range c.incidents {
		for _, i := range n.findings {
			told[i] = told[i] || repeats(n, c.Findings[i]) || c.Findings[i].Kind == check.BurntTerm
		}
	}
	c.notLinearizable()
	rolling := c.rollingRestart()
	if !rolling && main.Main {
		c.say(main.From, main.Headline, main.Cause.Refs).Alarm = main.WrongAnswers > 0
		told[main.told] = true
	}
	c.clients()
	if c.twoLeaders() {
		for i, f := range c.Findings {
			told[i] = told[i] || f.Kind == check.DualLeader || f.Kind == check.StaleLeader
		}
	}
	c.leaders(main)
	if !rolling {
		c.otherIncidents(others, told)
	}
	c.otherFindings(told, max(1, MaxLines-len(c.lines)-1))
	c.remainder(r, len(c.incidents) > 0 || slices.ContainsFunc(c.Findings, matters))
	c.lines = c.lines[:min(len(c.lines), MaxLines)]
}

// healthy says in one line that nothing went wrong, and reports whether the files show that.
func (c *cluster) healthy(r *report.Report) bool {
	failed := func(o report.Operation) bool { return o.Return == nil }
	if len(c.reigns) == 0 && r.Lines.Understood == 0 || c.Linearizable != nil && !*c.Linearizable || slices.ContainsFunc(c.Operations, failed) {
		return false
	}
	words := "No incident: the logs show no pause, crash, slow disk or cut"
	if c.atOdds() {
		return false
	}
	if len(c.reigns) > 0 {
		leader := c.reigns[0].Node
		for _, l := range c.reigns {
			if c.Teardown == "" || l.From < c.Teardown {
				leader = l.Node
			}
		}
		var missing []string
		for _, n := range c.Nodes {
			if n.Kind != trace.Client.String() && c.unlogged(n.ID) {
				missing = append(missing, n.ID)
			}
		}
		if words = "No incident: the cluster was healthy, and " + c.name(leader) + " led throughout"; len(missing) > 0 {
			words = "No incident in these logs: they show " + c.name(leader) + " as leader, but there is no log of " + c.list(missing)
		}
	}
	if len(c.Operations) > 0 {
		words += "; all " + trace.Counted(len(c.Operations), "client operation") + " got an answer"
		if c.Linearizable != nil {
			words += ", and the answers are linearizable"
		} else {
			words += ", but whether the answers are linearizable is unknown"
		}
	}
	if c.Teardown != "" {
		words += "; it was stopped at the end of the logs"
	}
	if i := slices.IndexFunc(c.Warnings, func(w report.Warning) bool { return w.Error && !c.calm(w.First) && !c.whileStarting(w) }); i >= 0 || len(c.reigns) == 0 && len(c.Warnings) > 0 {
		return false
	}
	c.say("", words+".", nil)
	return true
}

// whileStarting reports whether a warning ended within a second of a new cluster's first election. A majority elects before the last members are up.
func (c *cluster) whileStarting(w report.Warning) bool {
	return c.Began != "" && c.calm(c.Began) && len(c.Leaders) > 0 && between(c.Leaders[0].From, w.Last) < threshold.TooLate
}

// atOdds reports whether a member lost or disowned a leader, other than while the cluster began or was torn down.
func (c *cluster) atOdds() bool {
	at := c.unrest.Lost
	if len(c.reigns) == 0 {
		at = max(at, c.unrest.NewTerm)
	} else if at < c.reigns[0].From {
		return false
	}
	return at != "" && (c.Began == "" || between(c.Began, at) >= threshold.ClusterRestart)
}

// rollingRestart tells in one line of several nodes that were restarted in turn without harm, and reports whether that is all that happened.
func (c *cluster) rollingRestart() bool {
	all := slices.SortedFunc(slices.Values(c.incidents), func(a, b *incident) int { return cmp.Compare(a.From, b.From) })
	var nodes []string
	var refs []report.Ref
	failed := 0
	for i, n := range all {
		if n.Cause.Kind != report.CauseShutdown || n.WrongAnswers > 0 || n.Cause.Spans[0].Open || len(n.Cause.Nodes) > 1 || i > 0 && n.From < all[i-1].Cause.Spans[0].To {
			return false
		}
		nodes, refs, failed = c.union(nodes, n.Cause.Nodes), append(refs, n.Cause.Refs...), failed+len(n.failed)
	}
	if len(nodes) < 2 {
		return false
	}
	harm := "nothing failed"
	if failed > 0 {
		harm = trace.Counted(failed, "client operation") + " failed meanwhile"
	}
	c.say(all[0].From, c.list(nodes)+" were shut down in order and restarted, one after the other"+c.when("from", all[0].From)+"; "+harm+".", refs)
	return true
}

// otherIncidents lists the downtimes and the pauses by node, and gives the worst few of the other incidents a line each.
func (c *cluster) otherIncidents(all []*incident, told map[int]bool) {
	const most = 2
	listed := map[string]bool{} // by their ends
	for _, d := range c.Downtimes {
		listed[d.To] = true
	}
	if c.downtime(); slices.ContainsFunc(all, func(n *incident) bool { return n.Cause.Kind == report.CausePause }) || len(c.Pauses) > 1 {
		c.pauses()
		for _, p := range c.Pauses {
			listed[*cmp.Or(p.To, &p.From)] = !p.Doubtful
		}
	}
	all = slices.DeleteFunc(slices.Clone(all), func(n *incident) bool { return listed[n.Cause.Spans[0].To] && n.Cause.Reason == "" })
	for i, n := range all[:min(len(all), most)] {
		more := ""
		if i == most-1 && len(all) > most {
			more = " And " + trace.Counted(len(all)-most, "more incident") + "."
		}
		c.say(n.From, n.Headline+more, n.Cause.Refs)
		told[n.told] = true
	}
}

// otherFindings says in at most so many lines what the findings say that have not been told: one line for each kind.
func (c *cluster) otherFindings(told map[int]bool, room int) {
	byKind := map[string][]report.Finding{}
	var kinds []string
	for i, f := range c.Findings {
		if !told[i] {
			if byKind[f.Kind] = append(byKind[f.Kind], f); len(byKind[f.Kind]) == 1 {
				kinds = append(kinds, f.Kind)
			}
		}
	}
	slices.SortStableFunc(kinds, func(a, b string) int { return cmp.Compare(weight(a), weight(b)) })
	for i, kind := range kinds {
		if i == room-1 && len(kinds) > room {
			var titles []string
			for _, other := range kinds[i:] {
				titles = append(titles, fmt.Sprintf("%s (%d)", strings.ToLower(check.Title(other)), len(byKind[other])))
			}
			c.say("", "Also: "+strings.Join(titles, "; ")+".", nil)
			return
		}
		c.oneOf(check.Title(kind), byKind[kind])
	}
}

// weight orders kinds of findings: what a log states, no leader, what else happened, what went along with it.
func weight(kind string) int {
	if i := slices.Index(errorKinds, kind); i >= 0 {
		return i
	}
	if kind == check.LostQuorum {
		return len(errorKinds)
	}
	return len(errorKinds) + 1 + check.Rank(kind, false)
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
