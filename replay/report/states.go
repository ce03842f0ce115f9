package report

import "slices"

// States is how a cluster and its nodes were, from the first line of its logs to the last. Its EndState is the last
// instant of this, and every chart is a drawing of it.
type States struct {
	Cluster int          `json:"cluster"`
	From    string       `json:"from"`
	To      string       `json:"to"`
	Nodes   []NodeStates `json:"nodes"`
	// Outages are by their beginnings, and may overlap. At any other time nothing shows that clients were not served.
	Outages []Outage `json:"outages"`
}

// NodeStates is how one node was.
type NodeStates struct {
	Node string `json:"node"` // its id
	Name string `json:"name"` // by which sentences call it
	// TabletServer says that it has no say in who leads the cluster.
	TabletServer bool `json:"tablet_server,omitempty"`
	// Intervals follow each other without a gap.
	Intervals []StateInterval `json:"intervals"`
}

// StateInterval is a time in which a node stayed as it was. The last one is open.
type StateInterval struct {
	Span
	State NodeState `json:"state"`
	Term  uint64    `json:"term,omitempty"` // that it led, if that is known
	// Trouble is a fault that it had while it took part: a slow disk, a bad link, an error, or one of unknown kind.
	Trouble  CauseKind `json:"trouble,omitempty"`
	Inferred bool      `json:"inferred,omitempty"` // no line states it
	Refs     []Ref     `json:"refs,omitempty"`
}

// NodeState says whether a node took part.
type NodeState string

// The states of a node.
const (
	StateUnknown NodeState = "unknown"
	StateServing NodeState = "serving" // its log covers the time, and shows no fault that would stop it
	StateLeading NodeState = "leading" // as it believed
	StateCutOff  NodeState = "cut-off"
	StateNoVote  NodeState = "no-vote" // it runs, and the others do not count it
	StateSealed  NodeState = "sealed"
	StateSilent  NodeState = "silent" // it does not answer, and nothing tells why
	StateHung    NodeState = "hung"   // its process stands still
	StateDown    NodeState = "down"
	StateRemoved NodeState = "removed"
)

// Outage is a time in which some clients could not be served, or tablets were short of replicas.
type Outage struct {
	Span
	Kind  OutageKind `json:"kind"`
	Nodes []string   `json:"nodes,omitempty"` // the members that served nobody, or knew no leader
	Table string     `json:"table,omitempty"`
	Count int        `json:"count,omitempty"` // of tablets or requests
	// Total is how many tablets the table has. It is 0 if the logs may not tell of all, and Count is a lower bound then.
	Total int   `json:"total,omitempty"`
	Refs  []Ref `json:"refs,omitempty"`
}

// OutageKind says why clients could not be served.
type OutageKind string

// The kinds of outages.
const (
	OutageNoLeader        OutageKind = "no-leader"
	OutageNoMajority      OutageKind = "no-majority"     // a node leads, and can commit nothing
	OutageNoLeaderKnown   OutageKind = "no-leader-known" // to some members; the others may have had one
	OutageWritesRefused   OutageKind = "writes-refused"
	OutageMember          OutageKind = "member" // it runs, and serves nobody
	OutageUnavailable     OutageKind = "unavailable"
	OutageUnderReplicated OutageKind = "under-replicated"
	OutageFailedRequests  OutageKind = "failed-requests"
	OutageWrongAnswers    OutageKind = "wrong-answers"
)

// StatesOf returns those of a cluster, nil if it has none.
func (r *Report) StatesOf(cluster int) *States {
	i := slices.IndexFunc(r.States, func(s States) bool { return s.Cluster == cluster })
	if i < 0 {
		return nil
	}
	return &r.States[i]
}

// within leaves what some of lies between two moments, nil for no bound.
func (s *States) within(since, until *int64) {
	if since != nil {
		s.From = min(max(s.From, Stamp(*since)), s.To)
	}
	if until != nil {
		s.To = max(min(s.To, Stamp(*until)), s.From)
	}
	outside := func(span Span) bool { return span.To < s.From && !span.Open || span.From > s.To }
	for i := range s.Nodes {
		s.Nodes[i].Intervals = slices.DeleteFunc(s.Nodes[i].Intervals, func(i StateInterval) bool { return outside(i.Span) })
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
