// Package summary chooses the few claims that answer an engineer's first questions: what went wrong, how it affected the
// cluster, and how it affected clients. It only selects from the incidents and findings, and infers nothing itself.
//
// A summary does not mention two simultaneous leaders if they overlap by less than 10 ms or by less than the clock
// error.
package summary

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// MaxLines is the maximum number of lines in a summary.
const MaxLines = 6

// Input holds the incidents, findings, operations and warnings to summarize. Window is the time that the user asked
// about.
type Input struct {
	incidents.Input
	Window       corrected.Span
	Incidents    []*incidents.Incident
	Observations *observe.Set
	Incomplete   map[string]bool // Incomplete has the kinds of findings that were too many to list.
	Clusters     int
	Linearizable *bool
	// Repeats reports whether a headline already has the words of another claim.
	Repeats func(headline, other claim.Claim) bool
}

// Line is a sentence of the summary.
type Line struct {
	Says    claim.Claim
	At      *corrected.Time // At is the time that the sentence refers to, or nil if there is none.
	Lines   []logfile.Ref
	Cluster int
	Alarm   bool // Alarm is true if a client received a wrong answer.

	secondary bool // secondary is true if the line is about incidents other than the main one.
	minor     bool // minor is true if the line mostly repeats an incident or another line.
}

// Topic says what a summary line is about, such as missing logs or a finding outside any incident. It is empty for a
// line that adds nothing to the report's list of incidents.
func (l Line) Topic() report.Topic {
	if l.minor {
		return ""
	}
	says := l.Says
	if says.Kind == claim.TabletsLeftOut {
		says, _ = says.Value("what").(claim.Claim)
	}
	switch says.Kind {
	case claim.NoIncident, claim.Inconclusive, claim.LedThroughout, claim.Healthy:
		return report.TopicQuiet
	case claim.RollingRestart:
		if l.secondary {
			return report.TopicFinding
		}
		return report.TopicOverview
	case claim.NotLinearizable, claim.Repeated:
		return report.TopicOverview
	case claim.OneOf, claim.SlowInBursts, claim.HighTerms, claim.Also, claim.Changes, claim.AlsoPlanned:
		return report.TopicFinding
	case claim.OutOfOrder:
		return report.TopicOrder
	case claim.WouldSettle:
		return report.TopicMissing
	case claim.WroteLine:
		return report.TopicLogged
	case claim.NoFinding:
		return report.TopicNothing
	}
	return ""
}

// lineOf returns a summary line for a claim, which links to the claim's time and log lines.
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
	incidents []*incidents.Incident // incidents is sorted with the worst first.
	findings  []*analyze.Finding    // findings holds the findings that no incident describes.
	wrong     []*analyze.Finding
	planned   []*analyze.Finding // planned holds the planned operations that belong to no incident.
	calls     []incidents.Call
	observed  []*observe.Observation // observed has the observations that the brief shows.
	groups    []*leadership.Group
}

// Of returns the summary lines of all clusters, starting with the cluster whose main incident had the most wrong
// answers, or else the most failed operations.
func Of(in *Input) (all []Line) {
	if in.Clusters == 0 {
		return nil
	}
	clusters := split(in)
	sorting.SortStableFunc(clusters, func(a, b *cluster) int {
		if len(a.incidents) == 0 || len(b.incidents) == 0 {
			return len(b.incidents) - len(a.incidents)
		}
		return cmp.Or(b.incidents[0].Wrong-a.incidents[0].Wrong, len(b.incidents[0].Failed)-len(a.incidents[0].Failed))
	})
	for _, c := range clusters {
		for _, line := range c.withTabletsLeftOut(c.summarize()) {
			line.Cluster = c.number
			all = append(all, line)
		}
	}
	return all
}

// withTabletsLeftOut notes in the first line of a summary that Kudu's logs had too many tablets to read, if they had.
func (c *cluster) withTabletsLeftOut(lines []Line) []Line {
	if len(lines) > 0 && len(c.members) > 0 && c.Nodes[c.members[0]].OfKudu() {
		lines[0].Says = c.WithLeftOut(lines[0].Says)
	}
	return lines
}

func (in *Input) inWindow(from, to corrected.Time) bool {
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
	for _, n := range sorting.SortedStableFunc(slices.Values(in.Incidents), incidents.ByHarm) {
		all[n.Cluster].incidents = append(all[n.Cluster].incidents, n)
	}
	splitFindings(in, all)
	for _, call := range in.Calls {
		if in.inWindow(call.From, call.To) {
			all[call.Cluster].calls = append(all[call.Cluster].calls, call)
		}
	}
	for _, g := range in.Leadership.Groups {
		if g.Main() {
			all[g.Cluster].groups = append(all[g.Cluster].groups, g)
		}
	}
	for _, c := range all {
		if len(c.incidents) > 0 {
			c.observed = c.incidents[0].Observed
		} else if in.Observations.Lines != nil {
			c.observed = in.Observations.OfCluster(c.number)
		}
	}
	return all
}

// splitFindings distributes to the clusters the findings that no incident already describes.
func splitFindings(in *Input, clusters []*cluster) {
	described, inIncident := map[int]bool{}, map[int]bool{}
	for _, n := range in.Incidents {
		described[n.Told] = true
		for _, i := range n.Findings {
			inIncident[i] = true
			described[i] = described[i] || n.Repeats(&in.Findings[i]) || slices.Contains(consequences, in.Findings[i].Kind)
		}
	}
	for i := range in.Findings {
		f := &in.Findings[i]
		calmAtFirst := in.Causes.Calm(f.Cluster, f.Claim.From())
		calm := calmAtFirst && in.Causes.Calm(f.Cluster, f.Claim.To())
		planned := incidents.Planned(f) || f.Kind == check.JoinPhase
		switch c := clusters[f.Cluster]; {
		case !in.inWindow(f.Claim.From(), f.Claim.To()), f.Claim.Kind == claim.OutOfOrder:
		case check.Contradicts(f.Kind):
			c.wrong = append(c.wrong, f)
		case f.Routine && planned && !inIncident[i] && !calmAtFirst:
			c.planned = append(c.planned, f)
		case !described[i] && incidents.Matters(f) && !calm:
			c.findings = append(c.findings, f)
		}
	}
}

// consequences lists the kinds of findings that any fault can cause. If such a finding belongs to an incident, the
// summary does not list it separately.
var consequences = []string{
	check.LostQuorum, check.ElectionStorm, check.DualLeader, check.StaleLeader, check.BurntTerm, check.LeaderDeposed,
	check.LeaderLost, check.LeaderChurn, check.SlowRequests, check.SlowDisk, check.PeerView, check.NotJoined,
	check.RepeatedError,
}

// summarize returns one cluster's summary. It describes the worst incident, and then the rest in order of importance.
func (c *cluster) summarize() []Line {
	lines := c.notLinearizable()
	// Any sign of trouble contradicts "no incident", unless it is part of planned work.
	unplanned := slices.DeleteFunc(slices.Clone(c.observed), c.duringPlannedWork)
	if o := observe.Gravest(unplanned, observe.Symptom); o != nil && len(c.incidents) == 0 {
		lines = append(lines, c.lineOfObservation(o))
	}
	left := rest{findings: byKind(c.findings), changes: c.unreportedChanges()}
	none := &incidents.Incident{}
	rolling, others := c.rollingRestart()
	isRolling := rolling.Says.Kind != claim.None
	onlySlowRequests := left.size() == 1 && len(c.findings) > 0 && c.findings[0].Kind == check.SlowRequests
	switch {
	case isRolling && len(others) == 0:
		lines = slices.Concat(lines, []Line{rolling}, c.clients(none))
		lines = append(lines, c.describeRest(left, MaxLines-len(lines))...)
	case len(c.incidents) > 0:
		main := c.incidents[0]
		left.incidents = slices.DeleteFunc(slices.Clone(c.incidents[1:]), (*incidents.Incident).IsOnlyGuess)
		lines = slices.Concat(lines, []Line{headline(main)}, c.inDetail(main), c.clients(main), c.repeats(main))
		lines = slices.Concat(lines, c.nextStep(main), c.explanation(main))
		if isRolling {
			left.incidents = slices.DeleteFunc(others, func(n *incidents.Incident) bool { return n == main })
			rolling.secondary = true
			lines = append(lines[:min(len(lines), MaxLines-1-min(1, left.size()))], rolling)
		}
		lines = lines[:min(len(lines), MaxLines-min(1, left.size()))]
		lines = slices.Concat(lines, c.describeRest(left, MaxLines-len(lines)),
			c.consequence(main), linesOf(main.SoftState))
	case len(lines) == 0 && left.size() == 0 && c.quiet():
		lines = c.allWell()
	case len(lines) == 0 && onlySlowRequests && c.quiet():
		// The slowness must be mild, because serious slowness would have become an incident.
		lines = append(c.allWell(), c.describeRest(left, 1)...)
	default:
		return c.withoutIncident(append(lines, c.clients(none)...), left)
	}
	lines = slices.Concat(lines, c.plannedOperations(), c.pastElections(), c.logged(lines))
	for i := range lines {
		// The brief explains one incident, and has no notes on anything else but a rolling restart.
		isNote := lines[i].Topic() == report.TopicFinding && !lines[i].secondary
		lines[i].minor = lines[i].minor || isNote && len(c.incidents) > 0
	}
	caution := c.outOfOrder()
	return append(lines[:min(len(lines), MaxLines-len(caution))], caution...)
}

// withoutIncident completes the summary of a cluster that had no incident, but shows some sign of trouble.
func (c *cluster) withoutIncident(lines []Line, left rest) []Line {
	missing := append(c.missingLogs(), c.outOfOrder()...)
	room := MaxLines - len(missing)
	lines = append(lines, c.describeRest(left, room-len(lines))...)
	lines = append(lines, c.pastElections()...)
	if o := observe.Gravest(c.observed, observe.Routine); len(lines) == 0 && o != nil {
		lines = []Line{c.lineOfObservation(o)}
	} else if len(lines) == 0 {
		lines = []Line{{Says: claim.New(claim.NoFinding)}}
	}
	lines = slices.Concat(lines, c.plannedOperations(), c.logged(lines))
	return append(lines[:min(len(lines), room)], missing...)
}

func (c *cluster) duringPlannedWork(o *observe.Observation) bool {
	return o.Level != severity.Fatal && slices.ContainsFunc(c.planned, func(f *analyze.Finding) bool {
		return f.Claim.From()-threshold.TooLate <= o.From && o.To <= f.Claim.To()+threshold.ClusterRestart
	})
}

func (c *cluster) lineOfObservation(o *observe.Observation) Line {
	line := lineOf(c.Observations.Headline(o))
	if o.To != 0 {
		line.At = &o.From
	}
	return line
}

// logged returns a line for each failure in the brief that we have no words for, unless the given lines cite it.
func (c *cluster) logged(said []Line) (all []Line) {
	for _, o := range sorting.SortedStableFunc(slices.Values(c.observed), observe.ByGravity) {
		isCited := slices.ContainsFunc(said, func(l Line) bool { return slices.Contains(l.Lines, o.Quoted) })
		if o.Kind == claim.None && o.Gravity >= observe.Doubt && !isCited {
			all = append(all, c.lineOfObservation(o))
			all[len(all)-1].minor = true
		}
	}
	return all
}

// Fit shortens the combined summaries of several clusters to fit within MaxLines, and returns how many lines it dropped.
// It keeps every cluster's first line, then every cluster's second line, and so on. A first line that reports wrong
// answers has priority over all others.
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
			turn[i] += MaxLines // Drop lines without a timestamp first, since they are not about an incident.
		}
	}
	sorting.SortStableFunc(order, func(a, b int) int { return turn[a] - turn[b] })
	for _, i := range sorting.Sorted(slices.Values(order[:MaxLines-1])) {
		shown = append(shown, all[i])
	}
	return shown, len(all) - len(shown)
}
