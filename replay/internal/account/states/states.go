// Package states works out the condition of each node and each cluster over time, and writes the cluster's chronicle. It
// combines the results of earlier import stages, and infers no faults itself.
//
// Each piece of knowledge about a node is recorded as a mark, which is a condition with an interval. Where marks overlap,
// the more severe condition wins, in the order given by ranks. A cluster's end state is its state at the last instant of
// the logs.
package states

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/loglines"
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

// Cluster holds the states of a cluster and its nodes over the whole time of its logs.
type Cluster struct {
	Extent  corrected.Span
	Members claim.Nodes
	Nodes   map[roster.NodeIndex]Track
	Outages []Outage // Outages is ordered by start time.
	// Overlaps has the times in which several nodes of a ring were away, ordered by start time.
	Overlaps []Overlap
	// MemberChanges has the additions, promotions and removals of members, in order of time.
	MemberChanges claim.Claims
	End           End

	work *cluster
}

// Track is the sequence of one node's states. Its intervals follow each other without gaps, and the last one is open.
type Track []Interval

// Interval is a period in which a node's state did not change.
type Interval struct {
	claim.Span
	// Condition is Down for any process that has ended, and Runs for a node that only has some Trouble.
	Condition chronicle.Condition
	Trouble   chronicle.Condition // Trouble hinders a node without stopping it. It is empty if there is none.
	// Leads is true if the node believed that it led. A leader that is cut off does so until it steps down.
	Leads    bool
	Term     uint64
	Learner  bool
	Inferred bool
	Lines    []logfile.Ref
	// fault is the one that shows the condition or the trouble, or nil.
	fault *cause.Fault
	// badLink is true if one of the node's links failed.
	badLink bool
	// beforeRestart is true from the last line of a process whose end nothing dates, until the next start.
	beforeRestart bool

	// mayBeBack is true if the node went missing, but could have returned without any log showing it. The state is then
	// Unknown.
	mayBeBack bool
	// onlyMissed is true if the condition is Silent because peers complained, and no fault is known.
	onlyMissed bool
	// outOfOrder is true if the state is unknown because the lines cannot be put in order.
	outOfOrder bool
}

// At returns the interval that contains the given time. For a time outside the logs, it returns the first or last
// interval.
func (t Track) At(at corrected.Time) Interval {
	if len(t) == 0 {
		return Interval{Condition: chronicle.Unknown}
	}
	return t[max(0, sort.Search(len(t), func(i int) bool { return t[i].From.At > at })-1)]
}

// Within returns the intervals that overlap a span.
func (t Track) Within(span corrected.Span) Track {
	first := sort.Search(len(t), func(i int) bool { return t[i].To.At > span.From || t[i].Open })
	return t[first:max(first, sort.Search(len(t), func(i int) bool { return t[i].From.At > span.To }))]
}

// Shows reports whether the interval has a state into which a fault puts its nodes.
func (i Interval) Shows(f *cause.Fault) bool {
	switch state := conditionIn(f); {
	case f.Kind == claim.StoppedAnswering, f.IsOfNetwork() && f.Cause == report.CauseUnknown:
		return i.Condition == chronicle.Silent || i.Condition == chronicle.Down && f.Kind == claim.StoppedAnswering
	case state == chronicle.Down || f.Wipe != nil || f.Reason == report.Sealed:
		return i.Absent() && i.Condition != chronicle.CutOff && i.Condition != chronicle.Paused
	case state != "":
		return i.Condition == state
	}
	return i.Trouble != "" && i.Trouble == troubles[f.Cause] || i.Condition == chronicle.Removed && f.Kind == claim.Removed
}

// Absent reports whether the node is a member, but is known to be unable to take part.
func (i Interval) Absent() bool { return i.Condition.IsAway() }

// IsLeader reports whether the node led, and was in contact with its cluster.
func (i Interval) IsLeader() bool { return i.Leads && i.Condition == chronicle.Runs }

// Input holds the results of the earlier stages of an import.
type Input struct {
	Evidence   *evidence.Record
	Causes     *cause.Result
	Leadership *leadership.Timeline
	Tables     *tables.Result
	Findings   []analyze.Finding
	Failed     map[int][]corrected.Span // Failed holds the times of failed client operations, by cluster.
	Lines      *loglines.Reader         // Lines is nil if the input was a trace, which has no lines to quote.
}

// cluster holds the working data for one cluster while its states are computed.
type cluster struct {
	Input
	Cluster
	number int
	end    corrected.Time
	// groups holds the cluster's Raft groups, except for those of tablets. A cluster that was recreated has several.
	groups   []*leadership.Group
	group    *leadership.Group // This is the most recent of those Raft groups, or nil for a system without Raft.
	faults   []cause.Fault     // faults has a separate entry for each node of a shared fault.
	whole    []*cause.Fault    // whole has the fault of which each of those entries is a part.
	marks    map[roster.NodeIndex][]mark
	faultsOf map[roster.NodeIndex][]int // latestFaults fills this in on demand.
}

// Of returns the states of the clusters numbered 0 to count-1.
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
		c := &clusters[f.Cluster]
		for _, part := range f.Each() {
			c.faults, c.whole = append(c.faults, part), append(c.whole, f)
		}
	}
	all := make([]Cluster, count)
	for i := range clusters {
		c := &clusters[i]
		c.Input, c.number, c.marks = in, i, map[roster.NodeIndex][]mark{}
		c.find()
		c.End.version, c.work = c.lastVersion(), c
		all[i] = c.Cluster
	}
	return all
}

func (c *cluster) find() {
	unknown := claim.New(claim.AtEnd).With("state", claim.Claims{claim.New(claim.EndWithoutLogs)})
	c.End = End{Leader: roster.None, Says: unknown}
	if len(c.Members) == 0 || len(c.Evidence.Logged(c.Members[0])) == 0 {
		return
	}
	c.Extent = c.Evidence.Extent(c.Members[0])
	c.end = c.Extent.To

	// First find when each node took part in the cluster.
	c.findMemberChanges()
	c.markLogs()
	c.markFaults()
	c.markUnreached()
	c.markProcesses()
	c.markMembership()
	c.markAdditions()
	c.markRing()
	c.flatten()
	c.markUndetected()
	// Mark the leaders only now that we know when each node was absent. If no line shows the end of a leadership, the
	// leader's absence ends it.
	c.markLeaders()
	c.flatten()
	// The outages and the end state depend on the finished states of the nodes.
	c.findOutages()
	c.findOverlaps()
	c.readEnd()
}

func (c *cluster) ofKudu() bool { return c.Evidence.Node(c.Members[0]).OfKudu() }

// last returns a node's state when the logs end.
func (c *cluster) last(n roster.NodeIndex) Interval { return c.Nodes[n].At(c.end) }
