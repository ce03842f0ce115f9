package report

import (
	"slices"

	"tabletop/engine/trace/chronicle"
)

// States is the JSON form of a cluster's chronicle: the state of the cluster and its nodes over the whole time of the logs.
type States struct {
	Cluster int          `json:"cluster"`
	From    string       `json:"from"`
	To      string       `json:"to"`
	Nodes   []NodeStates `json:"nodes"`
	// Outages are ordered by start time and may overlap. Outside them, the logs show no sign that clients were not
	// served.
	Outages []Outage `json:"outages"`
}

// NodeStates records the state of one node over time.
type NodeStates struct {
	Node string `json:"node"` // Node is the node's id.
	Name string `json:"name"` // Name is what the report's sentences call the node.
	// TabletServer is true for a Kudu tablet server, which does not vote for the cluster's leader.
	TabletServer bool `json:"tablet_server,omitempty"`
	// Intervals follow each other without a gap.
	Intervals []StateInterval `json:"intervals"`
}

// StateInterval is an interval in which a node's state did not change. A node's last interval has Open set.
type StateInterval struct {
	Span
	State NodeState `json:"state"`
	Term  uint64    `json:"term,omitempty"` // Term is the term in which the node led, if that is known.
	// Trouble is a fault that the node had while still taking part: a slow disk, a bad link, an error or an unknown
	// fault.
	Trouble  CauseKind `json:"trouble,omitempty"`
	Inferred bool      `json:"inferred,omitempty"` // Inferred is true if no log line states this directly.
	Refs     []Ref     `json:"refs,omitempty"`
}

// IsFault reports whether anything is known to be wrong with the node.
func (i StateInterval) IsFault() bool { return i.Trouble != "" || periodOf(i).Condition.IsFault() }

// NodeState says whether a node took part in its cluster, and if not, why.
type NodeState string

// These are the states that a node can be in.
const (
	StateUnknown NodeState = "unknown"
	StateServing NodeState = "serving" // The node's log covers the time, and shows no fault that stops it.
	StateLeading NodeState = "leading" // The node believed that it was the leader.
	StateCutOff  NodeState = "cut-off"
	StateNoVote  NodeState = "no-vote" // The node runs, but the others do not count it as a voter.
	StateSealed  NodeState = "sealed"
	StateSilent  NodeState = "silent" // The node does not answer, and the logs do not show why.
	StateHung    NodeState = "hung"   // The node's process is paused.
	StateDown    NodeState = "down"
	StateRemoved NodeState = "removed"

	// A member that is added while the logs run is first StateNotAdded, and then StateNotStarted until its process runs.
	StateNotAdded   NodeState = "not-added"
	StateNotStarted NodeState = "not-started"

	// Only the nodes of a Cassandra ring get these states, because their processes take long to start and to stop.
	StateStarting NodeState = "starting" // The process runs, but does not accept clients yet.
	StateStopping NodeState = "stopping" // The process runs, but has been drained or is shutting down.
)

// Outage is an interval in which some clients could not be served, or tablets had too few replicas.
type Outage struct {
	Span
	Kind  chronicle.OutageKind `json:"kind"`
	Nodes []string             `json:"nodes,omitempty"` // Nodes lists the members that served nobody, failed requests or knew no leader.
	Table string               `json:"table,omitempty"`
	Count int                  `json:"count,omitempty"` // Count is the number of affected tablets or requests.
	// Total is the number of tablets in the table. It is 0 if the logs may not show them all, and Count is then a lower
	// bound.
	Total int   `json:"total,omitempty"`
	Refs  []Ref `json:"refs,omitempty"`
}

// StatesOf returns the states of a cluster, or nil if the report has none for it.
func (r *Report) StatesOf(cluster int) *States {
	i := slices.IndexFunc(r.States, func(s States) bool { return s.Cluster == cluster })
	if i < 0 {
		return nil
	}
	return &r.States[i]
}

// ChronicleOf returns the chronicle of a cluster, or nil if none of its nodes has a log.
func (r *Report) ChronicleOf(cluster int) *chronicle.Chronicle {
	if i := slices.IndexFunc(r.Chronicles, func(c *chronicle.Chronicle) bool { return c.Cluster == cluster }); i >= 0 {
		return r.Chronicles[i]
	}
	return nil
}

// SetChronicles gives the report its clusters' chronicles, and the states that are their JSON form.
func (r *Report) SetChronicles(all []*chronicle.Chronicle) {
	r.Chronicles, r.States = all, []States{}
	for _, c := range all {
		r.States = append(r.States, StatesIn(c))
	}
}

// within narrows s.From and s.To to the given time range, and drops the node intervals and outages that lie entirely
// outside it. A nil bound means no limit.
func (s *States) within(since, until *int64) {
	if since != nil {
		s.From = min(max(s.From, Stamp(*since)), s.To)
	}
	if until != nil {
		s.To = max(min(s.To, Stamp(*until)), s.From)
	}
	outside := func(span Span) bool {
		endedBefore := span.To < s.From && !span.Open
		return endedBefore || span.From > s.To
	}
	for i := range s.Nodes {
		node := &s.Nodes[i]
		node.Intervals = slices.DeleteFunc(node.Intervals, func(i StateInterval) bool { return outside(i.Span) })
	}
	s.Outages = slices.DeleteFunc(s.Outages, func(o Outage) bool { return outside(o.Span) })
}

func (s *States) times() []*string {
	all := []*string{&s.From, &s.To}
	for _, n := range s.Nodes {
		for i := range n.Intervals {
			all = append(all, &n.Intervals[i].From, &n.Intervals[i].To)
		}
	}
	for i := range s.Outages {
		all = append(all, &s.Outages[i].From, &s.Outages[i].To)
	}
	return all
}
