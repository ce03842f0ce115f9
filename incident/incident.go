// Package incident turns a part of a trace into a scene file, so that it can be run again with other settings.
//
// Find reads causes and effects off the trace. Rehearse writes them as a script, and measures how often the engine then does what was
// logged. No text of a trace reaches the file: nodes and tables get new names, and all else is a number or a word of this package.
//
//	in, err := incident.Find(t, findings, incident.Options{})
//	r, err := in.Rehearse(incident.Seeds, nil)
//	os.WriteFile("incident.scene", []byte(r.Text), 0o644)
package incident

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// Incident is what a scene is made from. Its times are those of the scene.
type Incident struct {
	Etcd        bool
	Simulated   bool       // the trace was
	Begins      trace.Time // the time of the trace at which the scene starts
	End         trace.Time
	Members     []Node
	Servers     []Node // tablet servers, if a fault touches one
	Leader      string // at the start; empty if the faults begin before the first election
	Causes      []Cause
	Elections   []Election
	Finding     Finding
	Heartbeat   trace.Time
	PreVote     bool
	Timing      Source // of the election timeout, which Heartbeat stands for
	CheckQuorum bool
	Read        string     // the engine's setting
	Patience    trace.Time // of a client
	Remarks     map[Source][]string
}

// Node is a node's name in the scene, and what the trace calls it. Only the former is written.
type Node struct{ Name, Was string }

// WhoIsWho says what the trace calls the scene's nodes.
func (in *Incident) WhoIsWho() string {
	var pairs []string
	for _, n := range slices.Concat(in.Members, in.Servers) {
		pairs = append(pairs, n.Name+" is "+n.Was)
	}
	return strings.Join(pairs, ", ") + "."
}

// Source says how something is known.
type Source string

// The sources, as the scene's notes head them.
const (
	Logged     Source = "Logged"
	Inferred   Source = "Inferred"
	Assumed    Source = "Assumed"
	Unmodelled Source = "Not modelled"
)

// Cause is a fault or an operation of a client.
type Cause struct {
	At     trace.Time
	Verb   string
	Nodes  []string // that a fault hits
	Value  string   // of a fault of a link, or the table of an operation
	Client string   // of an operation; empty for a fault
	Leads  string   // the member that was leader then
	Source Source
}

// Election is a new leader, which the scene expects and does not command.
type Election struct {
	At   trace.Time
	Node string
}

// Finding is what the scene should show. Without a Kind that is only its elections.
type Finding struct {
	Kind       string
	At, Length trace.Time
}

// Options choose the part of a trace. With neither a window nor a moment it is the gravest finding, or all of a simulated run.
type Options struct {
	Since, Until    *trace.Time
	Around          *trace.Time // when a finding began
	Patience        trace.Time  // how long clients waited, if their history tells
	ElectionTimeout trace.Time  // if the logs state it
}

// Why nothing can be rehearsed. Other errors of Find are about size.
var (
	ErrSystem  = errors.New("only logs of Kudu's masters and of etcd can be rehearsed, and these show neither")
	ErrNothing = errors.New("there is nothing to rehearse: the logs show no pause, crash or cut in that time")
)

// reader holds a trace of one cluster while it is read.
type reader struct {
	*Incident
	trace    *trace.Trace
	findings []check.Finding
	group    trace.GroupID
	members  []trace.NodeID
	reigns   []reign
	ops      []trace.Operation
	wrong    map[trace.EventID]bool // answers
	names    map[trace.NodeID]string
	window   span // of the trace
}

type span struct{ from, to trace.Time }

// Find reads an incident off the trace of one cluster.
func Find(t *trace.Trace, findings []check.Finding, o Options) (*Incident, error) {
	r := &reader{trace: t, findings: findings, group: t.MainGroup(), ops: trace.Operations(t), wrong: check.Illegal(t, findings),
		names: map[trace.NodeID]string{},
		Incident: &Incident{Patience: cmp.Or(min(o.Patience, longestPatience), longestPatience), Remarks: map[Source][]string{},
			Simulated: !slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov != trace.Simulated })}}
	if err := r.readSystem(o); err != nil {
		return nil, err
	}
	r.readReigns()
	all := r.faults()
	faults, finding := r.choose(all, o)
	if len(faults) == 0 {
		return nil, ErrNothing
	}
	if err := r.nameNodes(faults); err != nil {
		return nil, err
	}
	r.Causes = r.causesOf(faults)
	r.readEffects(finding, all)
	r.readOperations(faults)
	r.readRemarks()
	return r.Incident, r.retime()
}

// readSystem finds the raft group's members and how they are set up.
func (r *reader) readSystem(o Options) error {
	t := r.trace
	r.members = r.ofKind(trace.Master)
	if len(r.members) == 0 && r.group != 0 && t.Header.System != "cassandra" {
		r.members, r.Etcd = r.ofKind(trace.Member), true
	}
	if len(r.members) == 0 {
		return ErrSystem
	}
	header := engine.Settings(t.Header.Settings)
	r.Etcd = r.Etcd || slices.Contains(header, trace.Setting{Key: "profile", Value: "etcd"})
	r.Heartbeat = map[bool]trace.Time{false: 500_000, true: 100_000}[r.Etcd]
	r.Timing, r.Read, r.CheckQuorum = Assumed, "local", r.Etcd && !r.Simulated
	stated := o.ElectionTimeout / (r.electionTimeout() / r.Heartbeat)
	for _, set := range header {
		switch {
		case set.Key == "heartbeat-interval":
			stated, _ = trace.ParseDuration(set.Value) // 0 if it is none
		case set.Key == "read" && (set.Value == "read-index" || set.Value == "clock-lease"):
			r.Read = set.Value
		case set.Key == "check-quorum":
			r.CheckQuorum = set.Value == "true"
		}
	}
	if shortest, longest := trace.Time(10_000), trace.Time(10e6); stated >= shortest && stated <= longest {
		r.Heartbeat, r.Timing = stated, Logged
	}
	if r.Simulated {
		r.remark(Assumed, "the defaults for settings that the trace does not name, such as those of its variant")
	}
	campaigns := func(kind trace.Kind) bool {
		return slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Kind == kind && e.Group == r.group })
	}
	if r.PreVote = campaigns(trace.PreCampaign); r.PreVote {
		r.remark(Logged, "pre-votes")
	} else if r.PreVote = !campaigns(trace.Campaign) || !r.Etcd && !r.Simulated; r.PreVote {
		r.remark(Assumed, "that pre-vote was on, as it is by default")
	} else {
		r.remark(Inferred, "that pre-vote was off, as campaigns show none")
	}
	return nil
}

func (r *reader) ofKind(kind trace.NodeKind) (all []trace.NodeID) {
	for i, n := range r.trace.Nodes() {
		if n.Kind == kind {
			all = append(all, trace.NodeID(i+1))
		}
	}
	return all
}

// electionTimeout is after how long a follower campaigns at the earliest.
func (in *Incident) electionTimeout() trace.Time {
	if in.Etcd {
		return 10 * in.Heartbeat
	}
	return 3 * in.Heartbeat
}

// nameNodes gives new names to the members, and to the tablet servers if a fault touches one.
func (r *reader) nameNodes(faults []fault) error {
	system, _ := engine.FindSystem("kudu") // it is built in
	most := map[string]int{}
	for _, kind := range system.Kinds {
		most[kind.Name] = kind.Most
	}
	members, servers := slices.DeleteFunc(slices.Clone(r.members), r.joinsLater), r.ofKind(trace.TabletServer)
	if !slices.ContainsFunc(faults, func(f fault) bool { return f.touches(servers...) }) {
		if len(servers) > 0 {
			r.remark(Unmodelled, "the tablet servers, which no fault touched")
		}
		servers = nil
	}
	switch {
	case len(members) > most["masters"]:
		return fmt.Errorf("the cluster has too many nodes to rehearse: %d members, and the engine takes %d", len(members), most["masters"])
	case len(servers) > most["servers"]:
		return fmt.Errorf("the cluster has too many nodes to rehearse: %d tablet servers, and the engine takes %d", len(servers), most["servers"])
	}
	for i, n := range members {
		r.names[n] = string(rune('A' + i))
		r.Members = append(r.Members, Node{r.names[n], r.trace.Node(n).Name})
	}
	for i, n := range servers {
		r.names[n] = fmt.Sprintf("ts-%d", i+1)
		r.Servers = append(r.Servers, Node{r.names[n], r.trace.Node(n).Name})
	}
	for _, n := range r.ofKind(trace.Client) {
		r.names[n] = client
	}
	return nil
}

// joinsLater reports whether the first that is known of a member is its start, after the window.
func (r *reader) joinsLater(n trace.NodeID) bool {
	i := slices.IndexFunc(r.trace.Events, func(e trace.Event) bool { return e.Node == n || e.Peer == n })
	return i >= 0 && r.trace.Events[i].Kind == trace.Start && r.trace.Events[i].At > r.window.to
}

func (in *Incident) remark(s Source, text string) {
	if !slices.Contains(in.Remarks[s], text) {
		in.Remarks[s] = append(in.Remarks[s], text)
	}
}
