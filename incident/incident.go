// Package incident turns an incident into a scene file, says whether that fits the recording, and tries cures on it.
//
// OfLogs takes the causes that an import reports, and Find those of a bare trace. Assess compares the scene with the recording by what
// no script commands, and runs the cures. No text of a trace reaches the file: nodes and tables get new names, and all else is a number
// or a word of this package.
//
//	in, err := incident.OfLogs(logs, -1, incident.Options{})
//	a, err := in.Assess(in.Runs(), nil)
//	r, err := a.Rehearsal()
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
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/replay"
	"tabletop/replay/report"
)

// Incident is what a scene is made from. Its times are those of the scene.
type Incident struct {
	Number      int              // in its report, from 1; 0 for that of a bare trace
	Kind        report.CauseKind // as reported
	Etcd        bool             // the members have etcd's timers
	KeyValue    bool             // they are etcd's members, and not Kudu's masters
	Simulated   bool             // the trace was
	Begins      trace.Time       // the time of the trace at which the scene starts
	End         trace.Time
	Members     []Node
	Servers     []Node     // tablet servers, if a fault touches one
	Placement   *Placement // of Kudu's replicas; nil if the logs do not show it
	Clients     []Node
	Workloads   []Workload // of etcd's clients, in their order
	Leader      string     // at the start; empty if the faults begin before the first election
	Causes      []Cause
	Elections   []Election
	Finding     Finding
	Heartbeat   trace.Time
	Timeout     trace.Time // of an election, in etcd
	PreVote     bool
	Timing      Source               // of the election timeout, which Heartbeat stands for
	Stated      replay.Configuration // by the logs, or by the header of a trace
	CheckQuorum bool
	Read        string     // the engine's setting
	Patience    trace.Time // of a client
	Remarks     map[Source][]string
	Recording   Recording
	IDs         map[string]string // of the trace's nodes, by their names in the scene; an assumed client has none

	mastersRecovered bool // as the end of the logs shows
	named            bool // by the logs
	compared         span // when the recording was, in microseconds since 1970; zero for a bare trace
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
	// Planned says that an operator stopped the node, and InMaintenance that Kudu was told not to replace its replicas meanwhile.
	Planned, InMaintenance bool
	Silent                 bool // the node stopped answering for an unknown reason, which is played as a pause
	Aside                  bool // it is a master's fault in another incident, which is played only since tablets need a master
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

// Options choose the part of a trace. Without any it is the incident that hurt clients most, of a bare trace the gravest finding, and all of
// a simulated run.
type Options struct {
	Since, Until    *trace.Time
	Around          *trace.Time // when a finding began
	Patience        trace.Time  // how long clients waited, if their history tells
	ElectionTimeout trace.Time  // if the logs state it
	Incident        int         // of the report, from 1
	// Stated is what the logs say of the version and the timers. OfLogs fills it in.
	Stated replay.Configuration
}

// Why nothing can be rehearsed. Other errors of Find are about size.
var (
	ErrSystem        = errors.New("only logs of Kudu's masters and of etcd can be rehearsed, and these show neither")
	ErrNothing error = noFault{}
	// ErrUnknown is an ErrNothing too.
	ErrUnknown error = unplayable("an unknown cause")
	// errTiming is an ErrNothing too. A cure that works with etcd's timers would say nothing of these.
	errTiming error = unplayable("the timing of hashicorp/raft")
)

// reader holds a trace of one cluster while it is read.
type reader struct {
	*Incident
	trace          *trace.Trace
	findings       []check.Finding
	group          trace.GroupID
	members        []trace.NodeID
	reigns         []reign
	ops            []trace.Operation
	wrong          map[trace.EventID]bool // answers
	names          map[trace.NodeID]string
	window         span       // of the trace
	recorded       span       // the time of the trace in which the real cluster is observed
	end            trace.Time // of the logs, which may be after their last event
	partial        bool       // a member's log is missing
	assumedClients bool       // the clients are assumed

	tablets          query.TabletReader
	placed           []recordedTablet // those of the scene
	servers          []trace.NodeID   // of Placement
	consideredFailed trace.Time       // as logged
}

type span struct{ from, to trace.Time }

// Find reads an incident off the trace of one cluster. A trace of logs has the causes of its report; of any other it takes the faults
// that have events.
func Find(t *trace.Trace, findings []check.Finding, o Options) (*Incident, error) {
	if len(t.Header.Report) > 0 {
		logs, err := replay.OfTrace(t)
		if err != nil {
			return nil, err
		}
		return OfLogs(logs, 0, o)
	}
	r, err := newReader(t, findings, o)
	if err != nil {
		return nil, err
	}
	r.readReigns()
	all := paired(r.recordedFaults())
	r.chooseWindow(all, o)
	return r.read(all, o)
}

func newReader(t *trace.Trace, findings []check.Finding, o Options) (*reader, error) {
	r := &reader{trace: t, end: t.End(), findings: findings, group: t.MainGroup(), ops: trace.Operations(t), wrong: check.Illegal(t, findings),
		names: map[trace.NodeID]string{},
		Incident: &Incident{Patience: cmp.Or(min(o.Patience, longestPatience), longestPatience), Remarks: map[Source][]string{}, IDs: map[string]string{},
			Simulated: !slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov != trace.Simulated })}}
	return r, r.readSystem(o)
}

// read makes the incident of the window, given all faults of the trace.
func (r *reader) read(all []fault, o Options) (*Incident, error) {
	faults, finding := r.within(all, o)
	if len(faults) == 0 {
		return nil, ErrNothing
	}
	if err := r.nameNodes(faults); err != nil {
		return nil, err
	}
	r.Causes = r.causesOf(faults)
	r.readEffects(finding, all)
	if r.KeyValue {
		r.readWorkloads()
	} else {
		r.readOperations(faults)
	}
	if r.hasTablets() {
		r.readDrops()
		r.remarkPlacement()
	}
	r.readRecording(all)
	r.readRemarks()
	return r.Incident, r.retime()
}

// readSystem finds the raft group's members and how they are set up.
func (r *reader) readSystem(o Options) error {
	t := r.trace
	r.members, r.KeyValue = membersOf(t)
	if len(r.members) == 0 {
		return ErrSystem
	}
	header := engine.Settings(t.Header.Settings)
	r.Etcd = r.KeyValue || slices.Contains(header, trace.Setting{Key: "profile", Value: "etcd"})
	r.Read, r.CheckQuorum = "local", r.KeyValue || r.Etcd && !r.Simulated
	stated := o.Stated
	stated.ElectionTimeout = cmp.Or(o.ElectionTimeout, stated.ElectionTimeout)
	for _, set := range header {
		switch {
		case set.Key == "heartbeat-interval":
			stated.Heartbeat, _ = trace.ParseDuration(set.Value) // 0 if it is none
		case set.Key == "election-timeout":
			stated.ElectionTimeout, _ = trace.ParseDuration(set.Value)
		case set.Key == "read" && (set.Value == "read-index" || set.Value == "clock-lease"):
			r.Read = set.Value
		case set.Key == "check-quorum":
			r.CheckQuorum = set.Value == "true"
		}
	}
	r.readTimers(stated)
	if r.Simulated {
		r.remark(Assumed, "the defaults for settings that the trace does not name, such as those of its variant")
	}
	campaigns := func(kind trace.Kind) bool {
		return slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Kind == kind && e.Group == r.group })
	}
	if r.PreVote = campaigns(trace.PreCampaign); r.PreVote {
		r.remark(Logged, "pre-votes")
	} else if r.KeyValue && !campaigns(trace.Campaign) && stated.Version.Before(preVoteByDefault()) {
		r.remark(Assumed, "that pre-vote was off, as it is by default in this version")
	} else if r.PreVote = !campaigns(trace.Campaign) || !r.Etcd && !r.Simulated; r.PreVote {
		r.remark(Assumed, "that pre-vote was on, as it is by default")
	} else {
		r.remark(Inferred, "that pre-vote was off, as campaigns show none")
	}
	return nil
}

// membersOf returns the nodes that elect a leader: Kudu's masters, else the members of a key-value store on raft.
func membersOf(t *trace.Trace) (members []trace.NodeID, keyValue bool) {
	if members = ofKind(t, trace.Master); len(members) > 0 || t.MainGroup() == 0 || !vocab.TraitsOf(t).Raft {
		return members, false
	}
	return ofKind(t, trace.Member), true
}

func ofKind(t *trace.Trace, kind trace.NodeKind) (all []trace.NodeID) {
	for i, n := range t.Nodes() {
		if n.Kind == kind {
			all = append(all, trace.NodeID(i+1))
		}
	}
	return all
}

// electionTimeout is after how long a follower campaigns at the earliest.
func (in *Incident) electionTimeout() trace.Time {
	if in.Etcd {
		return cmp.Or(in.Timeout, 10*in.Heartbeat)
	}
	return 3 * in.Heartbeat
}

// system returns the one that the scene runs on.
func (in *Incident) system() engine.System {
	system, _ := engine.FindSystem(map[bool]string{false: "kudu", true: "etcd"}[in.KeyValue]) // both are built in
	return system
}

// hasLoggedTablets reports whether the trace is of logs that show tablets.
func (r *reader) hasLoggedTablets() bool {
	return r.trace.Header.Origin.Known && !r.Simulated && len(r.tablets.Read(r.trace).All) > 0
}

// chooseServers returns the tablet servers of the scene, which has none unless a fault touches one.
func (r *reader) chooseServers(faults []fault) ([]trace.NodeID, error) {
	all := ofKind(r.trace, trace.TabletServer)
	if r.hasLoggedTablets() {
		r.readPlacement(faults)
	}
	touchesMembers := slices.ContainsFunc(faults, func(f fault) bool { return f.touches(r.members...) })
	switch {
	case len(all) == 0:
		return nil, nil
	case !r.touchesServers(faults):
		r.remark(Unmodelled, "the tablet servers, which no fault touched")
		return nil, nil
	case r.Placement != nil && r.mayHideOutage():
		return nil, errSomeTablets
	case r.Placement != nil:
		return r.servers, nil
	case !r.Simulated && !touchesMembers:
		return nil, errNoPlacement
	}
	r.remark(Unmodelled, "the tablets, and so what the faults did to tables")
	return all, nil
}

// nameNodes gives new names to the members, and to the tablet servers if a fault touches one.
func (r *reader) nameNodes(faults []fault) error {
	system := r.system()
	most := map[string]int{}
	for _, kind := range system.Kinds {
		most[kind.Name] = kind.Most
	}
	members := slices.DeleteFunc(slices.Clone(r.members), r.joinsLater)
	servers, err := r.chooseServers(faults)
	if err != nil {
		return err
	}
	switch {
	case len(members) > system.Kinds[0].Most:
		return fmt.Errorf("the cluster has too many nodes to rehearse: %d members, and the engine takes %d", len(members), system.Kinds[0].Most)
	case len(servers) > most["servers"]:
		return fmt.Errorf("the cluster has too many nodes to rehearse: %d tablet servers, and the engine takes %d", len(servers), most["servers"])
	}
	for i, n := range members {
		r.names[n] = string(rune('A' + i))
		r.Members = append(r.Members, Node{r.names[n], r.trace.Node(n).Name})
	}
	for i, n := range servers {
		r.names[n] = serverName(i)
		r.Servers = append(r.Servers, Node{r.names[n], r.trace.Node(n).Name})
	}
	for n, name := range r.names {
		r.IDs[name] = r.trace.Node(n).ID
	}
	for _, n := range ofKind(r.trace, trace.Client) {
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
