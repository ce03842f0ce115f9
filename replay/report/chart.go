package report

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"tabletop/replay/internal/numeric"
)

// Chart is a timeline of a cluster's states around an incident, ready to be drawn.
type Chart struct {
	From  string `json:"from"`
	To    string `json:"to"`
	Lanes []Lane `json:"lanes"`
	// Axis holds the time labels for the chart's start, middle and end.
	Axis [3]string `json:"axis"`
}

// Lane is one row of a chart. It shows the cluster, its clients, a table or a node.
type Lane struct {
	Name string `json:"name"`
	// Bars are in order of time and do not overlap. A gap between bars means that nothing is known or nothing was
	// wrong.
	Bars []Bar `json:"bars"`
}

// Bar is an interval in a lane. From and To are positions between 0 and ChartWidth.
type Bar struct {
	From     int    `json:"from"`
	To       int    `json:"to"`
	Look     Look   `json:"look"`
	Tone     Tone   `json:"tone"`
	Label    string `json:"label,omitempty"`
	Inferred bool   `json:"inferred,omitempty"`
	// Leads is true if the node was the leader while it had the problem that Look shows.
	Leads bool `json:"leads,omitempty"`
}

// ChartWidth is the width of a whole chart, in the units of Bar.From and Bar.To.
const ChartWidth = 1000

// A chart has at most this many rows for nodes and for tables.
const maxNodeLanes, maxTableLanes = 7, 4

func timeOf(stamp string) time.Time {
	// The error is ignored, because the import has already written or validated every timestamp in a report.
	at, _ := time.Parse(time.RFC3339Nano, stamp)
	return at
}

// plot holds the time range and the states from which a chart is being built.
type plot struct {
	from, to time.Time
	states   *States // The leaders are taken from these states of the whole cluster.
	own      *States // The harm and the faults are taken from these.
	// writers has the IDs of the nodes that have a log. Others show only that a node led, and not for how long.
	writers map[string]bool
}

// chart builds the chart of the time around an incident: the logged leaders, the incident's harm and its faults. If the
// incident is nil, the chart covers the whole logs. It returns nil if there is nothing to draw.
func (r *Report) chart(cluster int, n *Incident) *Chart {
	p := r.plotOf(cluster)
	if p == nil {
		return nil
	}
	if n != nil {
		p.own = cmp.Or(n.States, p.states) // A trace of an earlier release does not say which states are the incident's.
		from, to := timeOf(n.From), timeOf(n.To)
		margin := max(10*time.Second, to.Sub(from)/4)
		p.from = slices.MaxFunc([]time.Time{p.from, from.Add(-margin)}, time.Time.Compare)
		p.to = slices.MinFunc([]time.Time{p.to, to.Add(margin)}, time.Time.Compare)
	}
	if p.to.Sub(p.from) < time.Second {
		return nil
	}
	return p.chart(r.Copies, n)
}

// ChartBetween returns the chart of a cluster's leaders, harm and faults between two times, whichever incidents they
// belong to. It returns nil if there is nothing to draw.
func (r *Report) ChartBetween(cluster int, from, to time.Time) *Chart {
	p := r.plotOf(cluster)
	if p == nil || !from.Before(to) {
		return nil
	}
	p.from, p.to, p.own = from, to, p.states
	return p.chart(r.Copies, nil)
}

// plotOf returns a plot of a cluster's whole logs, without harm and faults. It returns nil if the cluster has no states.
func (r *Report) plotOf(cluster int) *plot {
	states := r.StatesOf(cluster)
	if states == nil {
		return nil
	}
	p := &plot{from: timeOf(states.From), to: timeOf(states.To), states: states, own: &States{}, writers: map[string]bool{}}
	for _, f := range r.Files {
		for _, id := range f.Nodes {
			p.writers[id] = true
		}
	}
	return p
}

func (p *plot) chart(copies []Copy, n *Incident) *Chart {
	lanes := slices.Concat(p.serviceLanes(n), p.tableLanes(), []Lane{p.copyLane(copies, n)}, p.nodeLanes())
	lanes = slices.DeleteFunc(lanes, func(l Lane) bool { return len(l.Bars) == 0 })
	if len(lanes) == 0 {
		return nil
	}
	return &Chart{From: Stamp(p.from.UnixMicro()), To: Stamp(p.to.UnixMicro()), Lanes: lanes, Axis: p.axis()}
}

func (p *plot) axis() [3]string {
	layout := time.TimeOnly
	if p.to.Sub(p.from) > 12*time.Hour {
		layout = "01-02 15:04"
	}
	return [3]string{p.from.Format(layout), p.from.Add(p.to.Sub(p.from) / 2).Format(layout), p.to.Format(layout)}
}

// canvas records which bar is visible at each horizontal position of a lane.
type canvas [ChartWidth]*Bar

// paint draws a bar on the canvas, except where a more severe bar is already drawn. Even the shortest interval gets one
// position, so that it stays visible.
func (p *plot) paint(c *canvas, s Span, bar Bar) {
	from, to := timeOf(s.From), timeOf(s.To)
	if s.Open {
		to = p.to
	}
	endsAsChartBegins := to.Equal(p.from) && from.Before(to)
	if from.After(p.to) || to.Before(p.from) || endsAsChartBegins {
		return
	}
	place := func(at time.Time) int {
		return int(ChartWidth * max(0, min(1, at.Sub(p.from).Seconds()/p.to.Sub(p.from).Seconds())))
	}
	first := min(place(from), ChartWidth-1)
	for i := first; i < max(first+1, place(to)); i++ {
		if c[i] == nil || c[i].Look.severity() <= bar.Look.severity() {
			c[i] = &bar
		}
	}
}

func (c *canvas) lane(name string) Lane {
	lane := Lane{Name: name, Bars: []Bar{}}
	for i, bar := range c {
		switch {
		case bar == nil:
		case i > 0 && c[i-1] != nil && *c[i-1] == *bar:
			lane.Bars[len(lane.Bars)-1].To = i + 1
		default:
			placed := *bar
			placed.From, placed.To = i, i+1
			lane.Bars = append(lane.Bars, placed)
		}
	}
	return lane
}

var looksOfOutages = map[OutageKind]Look{
	OutageNoLeader:        LookNoLeader,
	OutageNoMajority:      LookNoMajority,
	OutageWritesRefused:   LookWritesRefused,
	OutageNoLeaderKnown:   LookKnowsNoLeader,
	OutageMember:          LookServesNobody,
	OutageUnavailable:     LookUnavailable,
	OutageUnderReplicated: LookUnderReplicated,
	OutageFailedRequests:  LookFailed,
	OutageWrongAnswers:    LookWrong,
}

func barOf(look Look) Bar { return Bar{Look: look, Tone: look.Tone(), Label: look.Meaning()} }

func (p *plot) serviceLanes(n *Incident) []Lane {
	var clients, cluster canvas
	for _, o := range cmp.Or(n, &Incident{}).Observations {
		if o.WaitedUS > 0 {
			began := Stamp(timeOf(o.From).UnixMicro() - int64(o.WaitedUS))
			p.paint(&clients, Span{From: began, To: o.To}, barOf(LookFailed))
		}
	}
	for _, o := range p.own.Outages {
		switch o.Kind {
		case OutageFailedRequests, OutageWrongAnswers, OutageMember:
			bar := barOf(looksOfOutages[o.Kind])
			if o.Kind == OutageMember && !o.Open && o.ToBound == OrLater {
				bar.Label += ", at least this long"
			}
			p.paint(&clients, o.Span, bar)
		case OutageNoLeader, OutageNoMajority, OutageWritesRefused:
			p.paint(&cluster, o.Span, barOf(looksOfOutages[o.Kind]))
		}
	}
	name := "cluster"
	if slices.ContainsFunc(p.states.Nodes, func(n NodeStates) bool { return n.TabletServer }) {
		name = "masters"
	}
	return []Lane{clients.lane("clients"), cluster.lane(name)}
}

// tableLanes returns one lane for each of the worst affected tables, and one shared lane for the remaining tables.
func (p *plot) tableLanes() (lanes []Lane) {
	byTable, unavailable := map[string][]Outage{}, map[string]int{}
	var names []string
	for _, o := range p.own.Outages {
		ofTablets := o.Kind == OutageUnavailable || o.Kind == OutageUnderReplicated
		if !ofTablets || timeOf(o.From).After(p.to) || timeOf(o.To).Before(p.from) {
			continue
		}
		if byTable[o.Table] == nil {
			names = append(names, o.Table)
		}
		byTable[o.Table] = append(byTable[o.Table], o)
		if o.Kind == OutageUnavailable {
			unavailable[o.Table] = max(unavailable[o.Table], o.Count)
		}
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(unavailable[b]-unavailable[a], cmp.Compare(a, b)) })
	var rest canvas
	for i, name := range names {
		own, c := i < maxTableLanes-1 || len(names) == maxTableLanes, &rest
		if own {
			c = &canvas{}
		}
		for _, o := range byTable[name] {
			bar := barOf(looksOfOutages[o.Kind])
			if own && o.Total >= o.Count {
				bar.Label = fmt.Sprintf("%d of %d %s", o.Count, o.Total, bar.Label)
			} else if own {
				bar.Label = fmt.Sprintf("at least %d %s", o.Count, bar.Label)
			}
			p.paint(c, o.Span, bar)
		}
		if own {
			lanes = append(lanes, c.lane(cmp.Or(name, "tablets")))
		}
	}
	return append(lanes, rest.lane(fmt.Sprintf("%d more tables", len(names)-len(lanes))))
}

// copyLane shows the replicas that were copied during an incident, or in the whole logs if it is nil.
func (p *plot) copyLane(copies []Copy, n *Incident) Lane {
	own := map[string]bool{}
	for _, n := range p.states.Nodes {
		own[n.Node] = true
	}
	var c canvas
	for _, copied := range copies {
		if own[copied.Target] && (n == nil || n.From <= copied.From && copied.From <= n.To) {
			p.paint(&c, Span{From: copied.From, To: *cmp.Or(copied.To, &copied.From)}, barOf(LookCopied))
		}
	}
	return c.lane("copies")
}

// nodeLanes returns at most maxNodeLanes lanes. The nodes that had the incident's faults come first, and the leaders fill
// the remaining room.
func (p *plot) nodeLanes() (lanes []Lane) {
	type nodeLane struct {
		NodeStates
		lane    Lane
		urgency int
	}
	var all []nodeLane
	for _, node := range p.states.Nodes {
		var faults []StateInterval
		if i := slices.IndexFunc(p.own.Nodes, func(own NodeStates) bool { return own.Node == node.Node }); i >= 0 {
			isHealthy := func(i StateInterval) bool { return lookOfFault(i) == "" }
			faults = slices.DeleteFunc(slices.Clone(p.own.Nodes[i].Intervals), isHealthy)
		}
		// If too many nodes had a fault, those that have not recovered come first.
		urgency := 0
		switch {
		case slices.ContainsFunc(faults, func(i StateInterval) bool { return i.Open }):
			urgency = 2
		case len(faults) > 0:
			urgency = 1
		}
		if lane := p.nodeLane(node, faults); len(lane.Bars) > 0 {
			all = append(all, nodeLane{NodeStates: node, lane: lane, urgency: urgency})
		}
	}
	slices.SortStableFunc(all, func(a, b nodeLane) int { return b.urgency - a.urgency })
	all = all[:min(len(all), maxNodeLanes)]
	slices.SortStableFunc(all, func(a, b nodeLane) int {
		mastersFirst := numeric.Bit(a.TabletServer) - numeric.Bit(b.TabletServer)
		return cmp.Or(mastersFirst, len(a.Name)-len(b.Name), cmp.Compare(a.Name, b.Name))
	})
	for _, node := range all {
		lanes = append(lanes, node.lane)
	}
	return lanes
}

func (p *plot) nodeLane(node NodeStates, faults []StateInterval) Lane {
	var c canvas
	if !p.writers[node.Node] {
		node.Intervals = nil
	}
	for k, i := range node.Intervals {
		// A leader that was replaced during a pause steps down as it wakes. That moment would look like another term.
		wakesToStepDown := k > 0 && node.Intervals[k-1].State == StateHung && timeOf(i.To).Sub(timeOf(i.From)) < time.Second
		if i.State == StateLeading && !wakesToStepDown {
			p.paint(&c, i.Span, barOfLeader(i))
		}
	}
	for _, span := range p.briefLeaderships(node) {
		p.paint(&c, span, barOf(LookLeadsAtTimes))
	}
	// A node that only believes that it leads would seem to contradict the lane above, unless its fault is drawn too.
	var leaderless canvas
	for _, o := range p.own.Outages {
		if o.Kind == OutageNoLeader && o.FromBound != OrLater {
			p.paint(&leaderless, o.Span, barOf(LookNoLeader))
		}
	}
	for i := range c {
		if leaderless[i] != nil {
			c[i] = nil
		}
	}
	for _, i := range faults {
		p.paint(&c, i.Span, barOfFault(i))
	}
	for _, o := range p.own.Outages {
		if o.Kind == OutageNoLeaderKnown && slices.Contains(o.Nodes, node.Node) {
			p.paint(&c, o.Span, barOf(LookKnowsNoLeader))
		}
	}
	return c.lane(node.Name)
}

// briefLeaderships returns the times in which a node gained and lost the leadership too often for the chart to show each
// change. Even the shortest bar is drawn, so nodes that took turns would otherwise all seem to lead at once.
func (p *plot) briefLeaderships(node NodeStates) (all []Span) {
	const minLeaderships = 3
	shortestVisibleTurn := p.to.Sub(p.from) / 25

	// Each turn lasts from when the node began to lead until it next began to lead, after a time as a follower.
	var starts []string
	followed := true
	for _, i := range node.Intervals {
		if i.State == StateLeading && followed {
			starts = append(starts, i.From)
		}
		followed = i.State != StateLeading
	}
	for len(starts) > 0 {
		n := 1
		for n < len(starts) && timeOf(starts[n]).Sub(timeOf(starts[n-1])) < shortestVisibleTurn {
			n++
		}
		if n >= minLeaderships {
			all = append(all, Span{From: starts[0], To: starts[n-1]})
		}
		starts = starts[n:]
	}
	return all
}

var looksOfStates = map[NodeState]Look{
	StateCutOff:   LookCutOff,
	StateNoVote:   LookNoVote,
	StateSealed:   LookSealed,
	StateStarting: LookStarting,
	StateStopping: LookStopping,
	StateSilent:   LookSilent,
	StateHung:     LookPaused,
	StateDown:     LookDown,
	StateRemoved:  LookRemoved,
}

var looksOfTroubles = map[CauseKind]Look{
	CauseSlowDisk: LookSlowDisk,
	CauseLink:     LookBadLink,
	CauseError:    LookError,
	CauseUnknown:  LookUnknownFault,
}

// lookOfFault returns how to draw an interval in which a node had a fault, or "" if it had none.
func lookOfFault(i StateInterval) Look {
	return cmp.Or(looksOfTroubles[i.Trouble], looksOfStates[i.State])
}

func barOfLeader(i StateInterval) Bar {
	bar := barOf(LookLeads)
	if i.Term > 0 {
		bar.Label = fmt.Sprintf("leads term %d", i.Term)
	}
	return bar
}

func barOfFault(i StateInterval) Bar {
	bar := barOf(lookOfFault(i))
	bar.Inferred, bar.Leads = i.Inferred && bar.Look != LookUnknownFault, i.State == StateLeading
	if bar.Leads {
		bar.Label = "leads, " + bar.Label
	}
	if bar.Inferred {
		bar.Label += " (inferred)"
	}
	return bar
}
