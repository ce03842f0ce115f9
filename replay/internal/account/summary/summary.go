// Package summary is the last stage of an import. It chooses the few claims that answer what an engineer asks first: what went wrong,
// what that did to the cluster, and what clients suffered. It is a view of the incidents, and finds nothing of its own.
package summary

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// MaxLines is how long a summary is at most.
const MaxLines = 6

// Input is what is to be summed up: the incidents, findings, operations and warnings of the time that was asked for.
type Input struct {
	incidents.Input
	Window       corrected.Span
	Incidents    []*incidents.Incident
	Warnings     []*warning.Group // that no finding explains
	Incomplete   map[string]bool  // the kinds of findings of which there are more than are listed
	Fatal        []Line           // the fatal lines, for a cluster that has no incident to tell
	Clusters     int
	Linearizable *bool
	Lines        report.Lines
	// Fits reports whether a claim has few enough words to open a summary.
	Fits func(claim.Claim) bool
}

// Line is a sentence of the summary.
type Line struct {
	Says    claim.Claim
	At      *corrected.Time // the moment that it leads to, nil if it tells of none
	Lines   []logfile.Ref
	Cluster int
	Alarm   bool // a client was misled

	beside bool // it tells of other incidents than the main one
	minor  bool // it adds little to the account of an incident, or to another line
}

// Topic returns what a line adds to the incidents.
func (l Line) Topic() report.Topic {
	if l.minor {
		return ""
	}
	says := l.Says
	if says.Kind == claim.TabletsLeftOut {
		says, _ = says.Value("what").(claim.Claim)
	}
	switch says.Kind {
	case claim.NoIncident, claim.NoFaultSeen, claim.ExcerptOnly, claim.LedThroughout, claim.Healthy:
		return report.TopicQuiet
	case claim.RollingRestart:
		if l.beside {
			return report.TopicFinding
		}
		return report.TopicOverview
	case claim.NotLinearizable:
		return report.TopicOverview
	case claim.OneOf, claim.Also, claim.Changes, claim.AlsoPlanned:
		return report.TopicFinding
	case claim.WouldSettle:
		return report.TopicMissing
	case claim.NoFinding:
		return report.TopicNothing
	}
	return ""
}

// lineOf returns the line that leads to a claim's own time and lines.
func lineOf(says claim.Claim) Line {
	line := Line{Says: says, Lines: says.Lines}
	if len(says.Spans) > 0 {
		line.At = new(says.From())
	}
	return line
}

// cluster is the part of the input that is about one cluster.
type cluster struct {
	*Input
	number    int
	members   claim.Nodes
	incidents []*incidents.Incident // the worst first
	findings  []*analyze.Finding    // that are still to be told
	wrong     []*analyze.Finding
	planned   []*analyze.Finding // that are in no incident
	calls     []incidents.Call
	warnings  []*warning.Group // that are news
	templates []string         // of all its warnings that no finding explains
	groups    []*leadership.Group
}

// Of returns the summary of each cluster, that with the worst incident first.
func Of(in *Input) (all []Line) {
	if in.Clusters == 0 {
		return nil
	}
	clusters := split(in)
	slices.SortStableFunc(clusters, func(a, b *cluster) int {
		if len(a.incidents) == 0 || len(b.incidents) == 0 {
			return len(b.incidents) - len(a.incidents)
		}
		return cmp.Or(b.incidents[0].Wrong-a.incidents[0].Wrong, len(b.incidents[0].Failed)-len(a.incidents[0].Failed))
	})
	for _, c := range clusters {
		for _, line := range c.withShortOpening(c.summarize()) {
			line.Cluster = c.number
			all = append(all, line)
		}
	}
	return all
}

// withShortOpening puts the gist of the first line in front of it, if it is too long for a headline.
func (c *cluster) withShortOpening(lines []Line) []Line {
	if len(lines) == 0 {
		return nil
	}
	if len(c.members) > 0 && c.Nodes[c.members[0]].OfKudu() {
		lines[0].Says = c.WithLeftOut(lines[0].Says)
	}
	if lines[0].Says.Kind == claim.Fitted || c.Fits(lines[0].Says) {
		return lines
	}
	gist := lines[0]
	gist.Says, gist.minor = claim.New(claim.Fitted).With("choices", claim.Claims{gist.Says.Shortened()}), true
	return slices.Insert(lines, 0, gist)[:min(len(lines)+1, MaxLines)]
}

func (in *Input) shows(from, to corrected.Time) bool {
	return from <= in.Window.To && in.Window.From <= to
}

func split(in *Input) []*cluster {
	all := make([]*cluster, in.Clusters)
	for i := range all {
		all[i] = &cluster{Input: in, number: i}
	}
	for n, p := range roster.ByNode(in.Evidence.Roster.Nodes) {
		if p.Kind != trace.Client {
			all[p.Cluster].members = append(all[p.Cluster].members, n)
		}
	}
	for _, n := range slices.SortedStableFunc(slices.Values(in.Incidents), incidents.ByHarm) {
		all[n.Cluster].incidents = append(all[n.Cluster].incidents, n)
	}
	splitFindings(in, all)
	for _, call := range in.Calls {
		if in.shows(call.From, call.To) {
			all[call.Cluster].calls = append(all[call.Cluster].calls, call)
		}
	}
	for _, g := range in.Leadership.Groups {
		if g.Main() {
			all[g.Cluster].groups = append(all[g.Cluster].groups, g)
		}
	}
	for _, w := range in.Warnings {
		c := all[0]
		if w.Node != roster.None {
			c = all[in.Nodes[w.Node].Cluster]
		}
		c.templates = append(c.templates, w.Template)
		if c.isNews(w) {
			c.warnings = append(c.warnings, w)
		}
	}
	return all
}

// splitFindings gives each cluster the findings that its incidents do not tell.
func splitFindings(in *Input, clusters []*cluster) {
	told, tied := map[int]bool{}, map[int]bool{}
	for _, n := range in.Incidents {
		told[n.Told] = true
		for _, i := range n.Findings {
			tied[i] = true
			told[i] = told[i] || n.Repeats(&in.Findings[i]) || slices.Contains(consequences, in.Findings[i].Kind)
		}
	}
	for i := range in.Findings {
		f := &in.Findings[i]
		calmAtFirst := in.Causes.Calm(f.Cluster, f.Claim.From())
		calm := calmAtFirst && in.Causes.Calm(f.Cluster, f.Claim.To())
		switch c := clusters[f.Cluster]; {
		case !in.shows(f.Claim.From(), f.Claim.To()):
		case check.Contradicts(f.Kind):
			c.wrong = append(c.wrong, f)
		case f.Routine && (incidents.Planned(f) || f.Kind == check.JoinPhase) && !tied[i] && !calmAtFirst:
			c.planned = append(c.planned, f)
		case !told[i] && incidents.Matters(f) && !calm:
			c.findings = append(c.findings, f)
		}
	}
}

// consequences are the kinds of findings that any fault may lead to. Their incident tells them.
var consequences = []string{
	check.LostQuorum, check.ElectionStorm, check.DualLeader, check.StaleLeader, check.BurntTerm, check.LeaderDeposed,
	check.LeaderChurn, check.SlowRequests, check.SlowDisk, check.PeerView, check.NotJoined, check.RepeatedError,
}

// summarize tells the worst incident, and then what that leaves out, the more important first.
func (c *cluster) summarize() []Line {
	lines := c.notLinearizable()
	fatal := slices.IndexFunc(c.Fatal, func(l Line) bool { return l.Cluster == c.number })
	if fatal >= 0 && len(c.incidents) == 0 {
		lines = append(lines, c.Fatal[fatal])
	}
	left := rest{findings: byKind(c.findings), changes: c.looseChanges()}
	none := &incidents.Incident{}
	rolling, others := c.rollingRestart()
	isRolling := rolling.Says.Kind != claim.None
	switch {
	case isRolling && len(others) == 0:
		lines = slices.Concat(lines, []Line{rolling}, c.clients(none))
		lines = append(lines, c.tell(left, MaxLines-len(lines))...)
	case len(c.incidents) > 0:
		main := c.incidents[0]
		left.incidents = c.incidents[1:]
		lines = slices.Concat(lines, []Line{headline(main)}, c.inDetail(main), c.clients(main))
		lines = slices.Concat(lines, c.nextStep(main), c.explanation(main))
		if isRolling {
			left.incidents = slices.DeleteFunc(others, func(n *incidents.Incident) bool { return n == main })
			rolling.beside = true
			lines = append(lines[:min(len(lines), MaxLines-1-min(1, left.size()))], rolling)
		}
		lines = lines[:min(len(lines), MaxLines-min(1, left.size()))]
		lines = slices.Concat(lines, c.tell(left, MaxLines-len(lines)), c.consequence(main), linesOf(main.SoftState))
	case len(lines) == 0 && left.size() == 0 && c.quiet():
		lines = c.allWell()
	case len(lines) == 0 && left.size() == 1 && len(c.findings) > 0 && c.findings[0].Kind == check.SlowRequests && c.quiet():
		lines = append(c.allWell(), c.tell(left, 1)...) // grave slowness would be an incident
	default:
		return c.withoutIncident(append(lines, c.clients(none)...), left)
	}
	if len(c.members) > 0 && c.Nodes[c.members[0]].OfKudu() { // each start and each new table has its warnings
		c.warnings = slices.DeleteFunc(c.warnings, c.isPassing)
	}
	lines = slices.Concat(lines, c.plannedOperations(), c.unexplained(1))
	return lines[:min(len(lines), MaxLines)]
}

// withoutIncident ends the summary of a cluster that had no incident, though something is amiss.
func (c *cluster) withoutIncident(lines []Line, left rest) []Line {
	missing := c.missingLogs()
	room := MaxLines - len(missing)
	lines = append(lines, c.tell(left, room-len(lines))...)
	quoted := 1
	if len(lines) == 0 { // nothing is recognised, so the errors are all that there is to tell
		lines, quoted = []Line{c.noFinding()}, room
	}
	lines = append(lines, c.plannedOperations()...)
	lines = append(lines, c.unexplained(min(quoted, room-len(lines)))...)
	return append(lines[:min(len(lines), room)], missing...)
}

// Fit chooses the lines of several clusters that a summary has room for, and returns how many it leaves out. Those come first in which
// somebody was misled, and each cluster has its say before any has a second one.
func Fit(all []report.Headline) (shown []report.Headline, hidden int) {
	if len(all) <= MaxLines {
		return all, 0
	}
	order, turn := make([]int, len(all)), make([]int, len(all))
	for i, h := range all {
		order[i] = i
		if i > 0 && all[i-1].Cluster == h.Cluster {
			turn[i] = turn[i-1] + 1
		}
	}
	for i, h := range all {
		if h.Alarm && turn[i] == 0 {
			turn[i] = -1
		} else if h.At == "" {
			turn[i] += MaxLines // it tells of no incident
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return turn[a] - turn[b] })
	for _, i := range slices.Sorted(slices.Values(order[:MaxLines-1])) {
		shown = append(shown, all[i])
	}
	return shown, len(all) - len(shown)
}
