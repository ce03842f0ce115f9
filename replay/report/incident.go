package report

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

// Incident is one cause together with its effects on the cluster and its clients.
type Incident struct {
	Cluster int `json:"cluster"`
	// From and To bound the cause and its effects.
	From string `json:"from"`
	To   string `json:"to"`
	// Headline gives the worst harm and its cause in one or two sentences.
	Headline string `json:"headline"`
	// Title names the incident in a list. It gives the harm and the cause, but not the time.
	Title string `json:"title,omitempty"`
	// Harm says who could not be served, and Because gives the reason. Harm is empty if the logs show no harm beyond
	// the fault itself. Both are empty in traces saved by earlier releases.
	Harm    string `json:"harm,omitempty"`
	Because string `json:"because,omitempty"`
	// WorstHarm stands for the incident in the account of another. It gives the harm, and the fault in a few words. Traces
	// saved by earlier releases have none.
	WorstHarm string `json:"worst_harm,omitempty"`
	// States is the part of the cluster's states that Harm and Because tell of. A node has only the intervals of its
	// faults. Traces saved by earlier releases have none.
	States *States `json:"states,omitempty"`
	// Losses gives the harm as numbers, for comparison with a simulation. Traces saved by earlier releases have none.
	Losses []Loss `json:"losses,omitempty"`
	// HurtRequests is true if Harm tells of requests that failed, were slow or were not served.
	HurtRequests bool `json:"hurt_requests,omitempty"`
	// ForcedAfterUS is how long after From an operator forced a Raft configuration on tablets, or 0 if nobody did.
	ForcedAfterUS trace.Time `json:"forced_after_us,omitempty"`
	// Quotes is true if Because quotes the first log line in Cause.Refs, or if Error is set.
	Quotes bool `json:"quotes,omitempty"`
	// Error is the whole error that a log gives as the cause. It is set if Because has only its innermost reason.
	Error     string `json:"error,omitempty"`
	ErrorRefs []Ref  `json:"error_refs,omitempty"`
	// Overview summarizes the whole cluster when its main incident alone would mislead, for example because the
	// incident is one step of a rolling restart.
	Overview string `json:"overview,omitempty"`
	// TwoLeaders is set if two nodes claimed to lead at once. It explains whether both could really act as leader.
	TwoLeaders string `json:"two_leaders,omitempty"`
	Rank       int    `json:"rank,omitempty"` // Rank orders incidents by harm. The worst has rank 1.
	Cause      Cause  `json:"cause"`
	Findings   []int  `json:"findings"` // Findings holds indexes into Report.Findings.
	// Main marks the incident of each cluster that hurt clients most. The summary opens with it.
	Main bool `json:"main"`
	// Steps are the stops of the incident's story, in order of time.
	Steps []Step `json:"steps"`
	// FailedOperations counts the operations that got an error or no answer. WrongAnswers counts the answers that
	// contradict an acknowledged operation.
	FailedOperations int `json:"failed_operations"`
	WrongAnswers     int `json:"wrong_answers"`
	// Observations are the few that best show the incident, in order of time.
	Observations []Observation `json:"observations,omitempty"`
	// Logged is the incident's gravest observation. It is set if the logs carry no diagnosis, and is then the headline.
	Logged string `json:"logged,omitempty"`
	// Guess is true if the logs do not confirm Cause, which Because then does not name, unless an earlier release wrote it.
	// OnlyGuess is true if they show no harm either, so that an account does not list this incident among the others.
	Guess     bool `json:"guess,omitempty"`
	OnlyGuess bool `json:"only_guess,omitempty"`
	// Unconfirmed describes the faults that the logs suggest but do not confirm. Only the full report shows them.
	Unconfirmed []string `json:"unconfirmed,omitempty"`
	// Unusual lists the observations from the time of the incident whose messages no dialect knows.
	Unusual []Unusual `json:"unusual"`
	// NextStep says what to look at after a failure, and what to keep safe. It changes nothing.
	NextStep *NextStep `json:"next_step,omitempty"`
	// Missing names the absent logs that could reveal an unknown cause.
	Missing *MissingLogs `json:"missing_logs,omitempty"`
	// KnownAs names the public bug report for the same failure, if there is one.
	KnownAs string `json:"known_as,omitempty"`
	// Scene names the lesson that teaches this kind of incident, if there is one.
	Scene string `json:"scene,omitempty"`
	// Story is what a playback needs besides Steps. An import keeps it only on request. It is left out of the incident's
	// JSON, because a saved trace has it in a separate list.
	Story `json:"-"`
}

// Loss measures the longest interval in which tablets were unavailable or under-replicated, or the cluster had no
// working leader.
type Loss struct {
	Kind    chronicle.OutageKind `json:"kind"`
	Count   int                  `json:"count"`              // Count is the number of tablets, or of leaderless intervals.
	AtLeast bool                 `json:"at_least,omitempty"` // AtLeast is true if the logs may not show all tablets.
	// LeastUS is roughly how long the loss lasted, and MostUS is an upper bound if the logs give one. Both are in
	// microseconds. The field Lasted gives the duration in words, as it appears in Incident.Harm.
	LeastUS trace.Time `json:"least_us"`
	MostUS  trace.Time `json:"most_us,omitempty"`
	Lasted  string     `json:"lasted"`
	Open    bool       `json:"open,omitempty"` // Open is true if the loss continues when the logs end.
}

// MissingLogs lists the nodes whose logs do not cover an incident, and the time from which their logs are needed.
type MissingLogs struct {
	Nodes []string `json:"nodes"`
	From  string   `json:"from"`
	Text  string   `json:"text"`
}

// NextStep is brief advice for an operator, with a link to the details in the system's own documentation.
type NextStep struct {
	Text string `json:"text"`
	Link string `json:"link"`
}

// Unusual is a log message from the time of an incident that no dialect knows.
type Unusual struct {
	Node string `json:"node"`
	At   string `json:"at"`
	Text string `json:"text"`
	Refs []Ref  `json:"refs"`
}

// CauseKind classifies what went wrong. It also determines the meaning of Cause.Nodes.
type CauseKind string

// These are the kinds of causes. Unless noted otherwise, Cause.Nodes lists the nodes that had the fault.
const (
	CauseLink      CauseKind = "link"      // Only some links failed. Cause.Nodes lists their endpoints.
	CausePartition CauseKind = "partition" // Cause.Nodes lists the smaller side of the partition.
	CausePause     CauseKind = "pause"
	CauseCrash     CauseKind = "crash"
	CauseShutdown  CauseKind = "shutdown"
	CauseSlowDisk  CauseKind = "slow-disk"
	CauseError     CauseKind = "error"   // A log states an error, such as a bad certificate or a full quota.
	CauseUnknown   CauseKind = "unknown" // Cause.Nodes lists the nodes that showed the effects.
	// CauseMaintenance is a planned operation other than a shutdown. Cause.Nodes lists the nodes that carried it out.
	CauseMaintenance CauseKind = "maintenance"
)

// These are the values of Cause.Evidence. Either a log line states the cause, or replay inferred it.
const (
	Stated   = "stated"
	Inferred = "inferred"
)

// Cause is why an incident happened. Nodes are given by id.
type Cause struct {
	Kind     CauseKind `json:"kind"`
	Nodes    []string  `json:"nodes"`
	Evidence string    `json:"evidence"` // Evidence is either Stated or Inferred.
	Refs     []Ref     `json:"refs"`
	// Spans are the intervals in which the fault was active, in order. There is at least one, and a flapping link has
	// several.
	Spans []Span `json:"spans"`
	// Others lists the nodes on the larger side of a partition. It is set only for CausePartition.
	Others []string `json:"others,omitempty"`
	// Links lists the pairs of nodes that could not reach each other. It is set only for CauseLink.
	Links [][2]string `json:"links,omitempty"`
	// SyncUS is the median duration of the slow disk syncs for CauseSlowDisk, or 0 if no line gives a duration.
	SyncUS trace.Time `json:"sync_us,omitempty"`
	// Reason is the logged error text, for CauseError and for a crash caused by an error. It can also be one of the
	// constants GarbageCollection and Sealed.
	Reason string `json:"reason,omitempty"`
	// Candidates lists causes that fit the evidence when Kind is CauseUnknown. The list may be incomplete.
	Candidates []CauseKind `json:"candidates,omitempty"`
	// Injected is true if the fault was caused on purpose by Jepsen's fault injector, the nemesis. If an affected node
	// appears in no log, its ID is unknown, so it is listed under Jepsen's name for it.
	Injected bool `json:"injected,omitempty"`
	Wiped    bool `json:"wiped,omitempty"` // Wiped is true if the node came back with an empty disk.
	// InMaintenance is true if the failed tablet server was in Kudu's maintenance mode.
	InMaintenance bool `json:"in_maintenance,omitempty"`
	// Parts lists the separate faults if the incident has several. The enclosing Cause then describes the main fault,
	// but its nodes and times include all faults of that kind. For example, after two crashes it lists both nodes.
	Parts []Cause `json:"parts,omitempty"`
}

// Each returns the separate faults of a cause.
func (k Cause) Each() []Cause {
	if len(k.Parts) == 0 {
		return []Cause{k}
	}
	return k.Parts
}

// GarbageCollection is the Cause.Reason of a pause that the node's log attributes to garbage collection.
const GarbageCollection = "garbage collection"

// Sealed is the Cause.Reason of a shutdown in which a Vault server was sealed. It left Raft, but its process kept
// running.
const Sealed = "sealed"

// Span is the interval in which a fault or a state lasted.
type Span struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Open is true if the logs do not show the end of the interval. To is then the last time known to be within it.
	Open bool `json:"open,omitempty"`
	// FromBoundUS is the possible error of From in microseconds, if that is known.
	FromBoundUS trace.Time `json:"from_bound_us,omitempty"`
	// FromBound and ToBound say whether the true times may be earlier or later. They are empty for an exact time taken
	// from a log line.
	FromBound chronicle.Bound `json:"from_bound,omitempty"`
	ToBound   chronicle.Bound `json:"to_bound,omitempty"`
}

// StepKind says whether a step describes the cause, an effect on the cluster, or an effect on clients.
type StepKind string

// These are the kinds of steps.
const (
	StepCause   StepKind = "cause"
	StepCluster StepKind = "cluster"
	StepClients StepKind = "clients"
)

// Step is one stop of an incident's story: a sentence, and the log lines that show it.
type Step struct {
	Stop  int         `json:"stop"` // Stop counts from 1, as the page and `export --at` do.
	Kind  StepKind    `json:"kind"`
	Phase trace.Phase `json:"phase"`
	At    string      `json:"at"`
	Text  string      `json:"text"`
	Nodes []string    `json:"nodes"` // Nodes holds the ids of the nodes that the step is about.
	Refs  []Ref       `json:"refs"`
	Quote *Quote      `json:"quote,omitempty"` // Quote is the log line that best shows the step.
}

// IsOfState reports whether the step only describes the cluster before or after the incident.
func (s Step) IsOfState() bool { return s.Phase == trace.PhaseBefore || s.Phase == trace.PhaseEnd }

// Quote is the message of a log line, without the line's prefix.
type Quote struct {
	Ref
	Stamp string `json:"stamp"` // Stamp is the time of day as logged, without clock correction.
	Text  string `json:"text"`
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
	all := append(timesOf(n.Observations), &n.From, &n.To)
	for _, k := range append([]Cause{n.Cause}, n.Cause.Parts...) {
		for i := range k.Spans {
			all = append(all, &k.Spans[i].From, &k.Spans[i].To)
		}
	}
	if n.States != nil {
		all = append(all, n.States.times()...)
	}
	if n.Missing != nil {
		all = append(all, &n.Missing.From)
	}
	for i := range n.Unusual {
		all = append(all, &n.Unusual[i].At)
	}
	for i := range n.Steps {
		all = append(all, &n.Steps[i].At)
	}
	return all
}
