package report

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// Incident is one cause with what it did to the cluster and its clients.
type Incident struct {
	Cluster int `json:"cluster"`
	// From and To bound the cause and its effects.
	From     string `json:"from"`
	To       string `json:"to"`
	Headline string `json:"headline"` // one sentence of at most 30 words, beside an error that it quotes
	// Title names it in a list, by its harm and its cause and without its time.
	Title string `json:"title,omitempty"`
	// Harm says who could not be served, and Because why. Harm is empty if nothing is known to have suffered beyond the
	// fault, and both are in traces of earlier releases.
	Harm    string `json:"harm,omitempty"`
	Because string `json:"because,omitempty"`
	// Losses are the figures of Harm that a simulation can be compared with. Traces of earlier releases have none.
	Losses []Loss `json:"losses,omitempty"`
	// ForcedAfterUS is how long after From an operator forced a configuration on tablets, 0 if none did.
	ForcedAfterUS trace.Time `json:"forced_after_us,omitempty"`
	// Quotes says that Because has the words of the cause's first line.
	Quotes bool `json:"quotes,omitempty"`
	// Overview sums up the cluster better than this, its main incident, does: it is one step of a rolling restart, say.
	Overview string `json:"overview,omitempty"`
	// TwoLeaders says whether both could lead, where two nodes claimed to.
	TwoLeaders string `json:"two_leaders,omitempty"`
	Rank       int    `json:"rank,omitempty"` // by harm, from 1
	Cause      Cause  `json:"cause"`
	Findings   []int  `json:"findings"` // indexes into Report.Findings
	// Main marks the incident of each cluster that hurt clients most. The summary opens with it.
	Main bool `json:"main"`
	// Steps are its turning points by kind: the cause, then what it did to the cluster, then what clients suffered.
	Steps []Step `json:"steps"`
	// FailedOperations got an error or no answer, and WrongAnswers contradict an acknowledged operation.
	FailedOperations int `json:"failed_operations"`
	WrongAnswers     int `json:"wrong_answers"`
	// Unusual are the lines around it whose template is new there, or far more frequent than elsewhere in their log; the most telling first.
	Unusual []Unusual `json:"unusual"`
	// NextStep is what operators usually do about a failure that a log states.
	NextStep *NextStep `json:"next_step,omitempty"`
	// Missing says which logs would settle an unknown cause.
	Missing *MissingLogs `json:"missing_logs,omitempty"`
	// KnownAs is the public ticket of the same failure, empty for none.
	KnownAs string `json:"known_as,omitempty"`
	// Scene is the lesson on its kind, empty for none.
	Scene string `json:"scene,omitempty"`
	// Stops are its turning points, if the import was asked for them. A saved trace keeps them beside its incidents.
	Stops []Stop `json:"-"`
}

// Loss is the longest time in which tablets were unavailable or under-replicated, or the cluster had no working leader.
type Loss struct {
	Kind    OutageKind `json:"kind"`
	Count   int        `json:"count"`              // of tablets, or of the times without a leader
	AtLeast bool       `json:"at_least,omitempty"` // the logs may not show all tablets
	// It lasted for about LeastUS, or up to MostUS where the logs give that bound. Lasted says so as Harm does.
	LeastUS trace.Time `json:"least_us"`
	MostUS  trace.Time `json:"most_us,omitempty"`
	Lasted  string     `json:"lasted"`
	Open    bool       `json:"open,omitempty"` // until the logs end
}

// MissingLogs are the nodes that have no full log of an incident, and from when on one is wanted.
type MissingLogs struct {
	Nodes []string `json:"nodes"`
	From  string   `json:"from"`
	Text  string   `json:"text"`
}

// NextStep is one sentence of advice, and the page of the system's own documentation that has the rest.
type NextStep struct {
	Text string `json:"text"`
	Link string `json:"link"`
}

// Unusual is the message of a line that stands out.
type Unusual struct {
	Node string `json:"node"`
	At   string `json:"at"`
	Text string `json:"text"`
	Refs []Ref  `json:"refs"`
}

// CauseKind says what went wrong, and so what Cause.Nodes are.
type CauseKind string

// The kinds of causes. Unless noted, the nodes are those that had the fault.
const (
	CauseLink      CauseKind = "link"      // some links failed and the rest worked; the nodes are their ends
	CausePartition CauseKind = "partition" // the nodes are the smaller side
	CausePause     CauseKind = "pause"
	CauseCrash     CauseKind = "crash"
	CauseShutdown  CauseKind = "shutdown"
	CauseSlowDisk  CauseKind = "slow-disk"
	CauseError     CauseKind = "error"   // a log states it: configuration, certificate, quota
	CauseUnknown   CauseKind = "unknown" // the nodes are those that suffered
	// CauseMaintenance is a planned operation other than a stop. The nodes are those that did it.
	CauseMaintenance CauseKind = "maintenance"
)

// How a cause is known.
const (
	Stated   = "stated"
	Inferred = "inferred"
)

// Cause is why an incident happened. Nodes are given by id.
type Cause struct {
	Kind     CauseKind `json:"kind"`
	Nodes    []string  `json:"nodes"`
	Evidence string    `json:"evidence"` // Stated or Inferred
	Refs     []Ref     `json:"refs"`
	// Spans are the times in which the fault held, in order. There is at least one; a link that flaps has several.
	Spans []Span `json:"spans"`
	// Others are the larger side, for CausePartition.
	Others []string `json:"others,omitempty"`
	// Links are the pairs that could not talk, for CauseLink.
	Links [][2]string `json:"links,omitempty"`
	// SyncUS is the median duration of the slow syncs, for CauseSlowDisk; 0 if no line gives one.
	SyncUS trace.Time `json:"sync_us,omitempty"`
	// Reason is the error as the log has it, for CauseError and for a crash by an error; or GarbageCollection, or Sealed.
	Reason string `json:"reason,omitempty"`
	// Candidates are causes that fit the evidence, for CauseUnknown. Others may fit too.
	Candidates []CauseKind `json:"candidates,omitempty"`
	// Injected says that Jepsen's nemesis did it. A node that no log knows is given by the nemesis's name for it.
	Injected bool `json:"injected,omitempty"`
	Wiped    bool `json:"wiped,omitempty"` // its node came back with an empty disk
	// InMaintenance says that the masters had its tablet server in maintenance mode.
	InMaintenance bool `json:"in_maintenance,omitempty"`
	// Parts are the faults of an incident that has several, each with its own nodes and times. The fields above are then those of the one
	// that decided, with the nodes and times of all of its kind.
	Parts []Cause `json:"parts,omitempty"`
}

// GarbageCollection is the Reason of a pause that its node's log explains so.
const GarbageCollection = "garbage collection"

// Sealed is the Reason of a CauseShutdown in which a server of Vault left raft, while its process ran on.
const Sealed = "sealed"

// Span is a time in which a fault held.
type Span struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Open says that the logs do not show its end. To is then the last moment at which it is known to have held.
	Open bool `json:"open,omitempty"`
	// FromBoundUS is by how much From may be off, where that is known.
	FromBoundUS trace.Time `json:"from_bound_us,omitempty"`
	// FromBound and ToBound say how the two times relate to the truth. They are empty for the time of a line.
	FromBound Bound `json:"from_bound,omitempty"`
	ToBound   Bound `json:"to_bound,omitempty"`
}

// Bound says how a time relates to the truth.
type Bound string

// The bounds.
const (
	About     Bound = "about"
	OrEarlier Bound = "or-earlier"
	OrLater   Bound = "or-later"
)

// StepKind is the place of a step in the chain of evidence.
type StepKind string

// The kinds of steps, in their order.
const (
	StepCause   StepKind = "cause"
	StepCluster StepKind = "cluster"
	StepClients StepKind = "clients"
)

// Step is one sentence of an incident, with the lines that show it.
type Step struct {
	Kind  StepKind `json:"kind"`
	At    string   `json:"at"`
	Text  string   `json:"text"`
	Nodes []string `json:"nodes"` // ids of those that it is about
	Refs  []Ref    `json:"refs"`
	Quote *Quote   `json:"quote,omitempty"` // of the line that decides it
	// Stop is its number among the incident's stops, from 1. It is 0 for a cause that has no moment, and in earlier releases.
	Stop int  `json:"stop,omitempty"`
	Key  bool `json:"key,omitempty"` // it is one of the few that a brief tells
	// Excerpt is the part of the quote that decides, with the names of nodes in place of their ids.
	Excerpt string `json:"excerpt,omitempty"`
	// About says which picture shows it, where that is not the usual one.
	About StepSubject `json:"about,omitempty"`
	// ShownAt is the moment at which that picture shows it best, if that is later than At.
	ShownAt *string `json:"shown_at,omitempty"`
}

// Quote is what a line says, without its header.
type Quote struct {
	Ref
	Stamp string `json:"stamp"` // the time of day as the line has it, not corrected
	Text  string `json:"text"`
}

// Timeline returns the steps in the order of time. Earlier releases numbered none: that they knew no cause comes last.
func (n *Incident) Timeline() []Step {
	steps := slices.Clone(n.Steps)
	if slices.ContainsFunc(steps, func(s Step) bool { return s.Stop > 0 }) {
		steps = slices.DeleteFunc(steps, func(s Step) bool { return s.Stop == 0 })
		slices.SortFunc(steps, func(a, b Step) int { return a.Stop - b.Stop })
		return steps
	}
	unrecognised := len(steps) > 1 && n.Cause.Kind == CauseUnknown && len(steps[0].Refs) == 0 && len(n.Cause.Candidates) == 0
	if unrecognised {
		steps[0].At = n.To
		steps = append(steps[1:], steps[0])
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return strings.Compare(a.At, b.At) })
	return steps
}

// MainIncident returns the index of the incident of a cluster that hurt clients most, or -1 if the cluster has none.
func (r *Report) MainIncident(cluster int) int {
	for i := range r.Incidents {
		if r.Incidents[i].Main && r.Incidents[i].Cluster == cluster {
			return i
		}
	}
	return -1
}

func (n *Incident) times() []*string {
	all := []*string{&n.From, &n.To}
	for _, k := range append([]Cause{n.Cause}, n.Cause.Parts...) {
		for i := range k.Spans {
			all = append(all, &k.Spans[i].From, &k.Spans[i].To)
		}
	}
	if n.Missing != nil {
		all = append(all, &n.Missing.From)
	}
	for i := range n.Unusual {
		all = append(all, &n.Unusual[i].At)
	}
	for i := range n.Steps {
		all = append(all, &n.Steps[i].At, n.Steps[i].ShownAt)
	}
	return all
}

// StepSubject is what a step of an incident is about.
type StepSubject string

// The subjects.
const (
	AboutTablets   StepSubject = "tablets"
	AboutSoftState StepSubject = "soft-state" // of the master that the step names first
)
