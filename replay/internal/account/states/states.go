// Package states is the stage of an import that says how each node and each cluster was at any time. It is a view of the
// stages before it, and finds no fault of its own.
//
// What is known of a node is laid down as marks, which may overlap. Where they do, the graver one counts: see ranks.
// How a cluster stands when its logs end is read from the last instant.
package states

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// Cluster is one over all the time of its logs.
type Cluster struct {
	Extent  corrected.Span
	Members claim.Nodes
	Nodes   map[roster.NodeIndex]Track
	Outages []Outage // by their beginnings
	End     End
}

// Track is the intervals of a node. They follow each other without a gap, and the last one is open.
type Track []Interval

// Interval is a time in which a node stayed as it was.
type Interval struct {
	claim.Span
	State    report.NodeState
	Term     uint64
	Trouble  report.CauseKind
	Inferred bool
	Lines    []logfile.Ref

	missed bool // it is unknown as others missed the node, and no log would show it back
}

// At returns the interval that holds a moment. Outside of the logs that is the first or the last one.
func (t Track) At(at corrected.Time) Interval {
	if len(t) == 0 {
		return Interval{State: report.StateUnknown}
	}
	return t[max(0, sort.Search(len(t), func(i int) bool { return t[i].From.At > at })-1)]
}

// Absent reports whether the node is known to take no part, though it is a member.
func (i Interval) Absent() bool {
	switch i.State {
	case report.StateCutOff, report.StateNoVote, report.StateSealed, report.StateSilent, report.StateHung, report.StateDown:
		return true
	}
	return false
}

// Input is what the stages before have made.
type Input struct {
	Evidence   *evidence.Record
	Causes     *cause.Result
	Leadership *leadership.Timeline
	Tables     *tables.Result
	Findings   []analyze.Finding
	Failed     map[int][]corrected.Span // by cluster: the operations that clients gave up
}

// cluster is one whose states are being found.
type cluster struct {
	Input
	Cluster
	number int
	end    corrected.Time
	groups []*leadership.Group // that matter most; a cluster that began anew has several
	group  *leadership.Group   // the last of them, nil without raft
	faults []cause.Fault       // each of one time
	marks  map[roster.NodeIndex][]mark
}

// Of returns the states of each of so many clusters.
func Of(in Input, count int) []Cluster {
	clusters := make([]cluster, count)
	for n, p := range roster.ByNode(in.Evidence.Roster.Nodes) {
		if p.Kind != trace.Client {
			clusters[p.Cluster].Members = append(clusters[p.Cluster].Members, n)
		}
	}
	for _, g := range in.Leadership.Groups {
		if c := &clusters[g.Cluster]; g.Main() {
			c.groups, c.group = append(c.groups, g), g
		}
	}
	for i := range in.Causes.Faults {
		f := &in.Causes.Faults[i]
		clusters[f.Cluster].faults = append(clusters[f.Cluster].faults, f.Each()...)
	}
	all := make([]Cluster, count)
	for i := range clusters {
		c := &clusters[i]
		c.Input, c.number, c.marks = in, i, map[roster.NodeIndex][]mark{}
		c.find()
		all[i] = c.Cluster
	}
	return all
}

func (c *cluster) find() {
	c.End = End{Leader: roster.None, Says: claim.New(claim.AtEnd).With("state", claim.Claims{claim.New(claim.EndNoneDown)})}
	if len(c.Members) == 0 || len(c.Evidence.Logged(c.Members[0])) == 0 {
		return
	}
	c.Extent = c.Evidence.Extent(c.Members[0])
	c.end = c.Extent.To

	// 1. Who took part.
	c.markLogs()
	c.markFaults()
	c.markProcesses()
	c.markMembership()
	c.flatten()
	// 2. Who led. A leadership without a stated end lasts only while its node takes part.
	c.markLeaders()
	c.flatten()
	// 3. Who could not be served.
	c.findOutages()
	c.readEnd()
}

func (c *cluster) ofKudu() bool { return c.Evidence.Node(c.Members[0]).OfKudu() }

// last returns how a node is when the logs end.
func (c *cluster) last(n roster.NodeIndex) Interval { return c.Nodes[n].At(c.end) }
