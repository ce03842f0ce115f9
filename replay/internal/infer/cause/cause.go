package cause

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
)

// Fault is something that went wrong, such as a crash, a slow disk or a cut link. Its claim describes it.
type Fault struct {
	claim.Claim
	Cause    report.CauseKind
	Role     Role
	Cluster  int
	Others   claim.Nodes // In a partition, f.Nodes is the side that was cut off and Others is the opposite side.
	Links    []pair
	Injected bool // Injected is true if Jepsen's nemesis caused the fault.
	// Unconfirmed is true if the fault fails the test of evidence. Only the full report and the JSON then tell of it.
	Unconfirmed bool
	// Withheld is true if the fault's incident does not name it. Package incidents decides that.
	Withheld bool
	// Holds is true for a state that lasts without being logged again, such as a process being down. If the logs show no
	// end of such a fault, it still held when they ended.
	Holds bool
	Wipe  *evidence.Wipe  // Wipe is set if the node came back with an empty disk.
	Whole *corrected.Span // Whole is the time in which all nodes with logs were down together, or nil.
	// Sync is the median duration of a slow disk's syncs, in microseconds. If the fault is described by late
	// heartbeats, it is the typical time between them.
	Sync   int64
	Notice int64 // Notice is the time from the first sign of a process's end to its exit, in microseconds.
	// LastComplaint is when a node last complained of a fault of the network. It is 0 for other faults. Nothing is known
	// of the time from then to the end of the fault's span.
	LastComplaint corrected.Time
	Reason        string
	Advice        claim.Advice    // Advice is zero if the report has no next step for this fault.
	Candidates    claim.Causes    // Candidates are the causes that would fit if Cause is unknown.
	Details       claim.Claims    // Details describe the evidence for a fault of the network.
	Findings      []claim.Finding // Findings are the entries that the fault adds to the report's list.
	Parts         []Fault         // Parts has each node's own fault if several nodes failed at once.

	diskLines    evidence.Series // These lines report the slow syncs and late heartbeats of a slow disk.
	ready        corrected.Time  // This is when the next process of a node of a ring had finished starting, or 0.
	verbatim     bool            // A line states this fault directly, so it is never merged and it outranks guesses.
	nodeSpecific bool            // The claim has details of this node, so it is not merged with other nodes' faults.
	stopsNode    bool            // The fault makes its node shut down, so that shutdown is not a second fault.
	// If the same fault recurs within recurWindow microseconds, both occurrences are reported as one fault.
	recurWindow int64
}

// IsUnexplainedStop reports whether a Kudu process ended without a line, which may have been a crash or a shutdown.
func (f *Fault) IsUnexplainedStop() bool { return f.Value("unexplained") == claim.Flag(true) }

// IsUnseenRestart reports whether a fault's claim has only a process's last line and the next start, as no peer saw either.
func IsUnseenRestart(c claim.Claim) bool {
	return c.Kind == claim.Restarted && c.Value("lastLine") != nil
}

// Role says whether a fault becomes an incident.
type Role uint8

const (
	Explains Role = iota // The fault is an incident, and may explain other things that happened.
	Passive              // The fault is an incident, but explains nothing else.
	Noted                // The fault is not an incident. Only its findings are listed.
)

// Result holds the faults of all clusters.
type Result struct {
	Faults []Fault // The faults are sorted by their start times.
	Stops  []Stop
	// Absences are the times in which Kudu servers were unreachable, according to the logs of other servers.
	Absences []Absence
	// Unreached are the times in which most peers failed to reach a node, where no fault of a process explains that.
	Unreached []Unreached
	// Outsiders are the nodes that appear only in the operations of Jepsen's nemesis. Their indexes continue after the
	// last node of the roster.
	Outsiders []roster.Node
	// Teardown is the time at which each cluster began to be shut down as a whole, if its logs end that way.
	Teardown map[int]corrected.Time
	// Founded is the time at which each cluster elected its first leader, if its logs show its start.
	Founded map[int]corrected.Time
	// Refounded holds the times in which each cluster waited for its first leader after it had been created anew.
	Refounded map[int][]corrected.Span
}

// Calm reports whether a moment is before a new cluster's first leader or during its final shutdown. Members are
// expected to miss each other at those times.
func (r *Result) Calm(cluster int, at corrected.Time) bool {
	teardown, hasTeardown := r.Teardown[cluster]
	firstLeader, hasStart := r.Founded[cluster]
	shuttingDown := hasTeardown && at >= teardown
	forming := hasStart && at <= firstLeader
	return shuttingDown || forming || r.FormingAnew(cluster, at)
}

// FormingAnew reports whether a cluster that had been created anew was waiting for its first leader at a moment.
func (r *Result) FormingAnew(cluster int, at corrected.Time) bool {
	return slices.ContainsFunc(r.Refounded[cluster], func(s corrected.Span) bool { return s.From <= at && at <= s.To })
}

// Verify checks each fault against the logs. A fault that fails the check gets an unknown cause, and its description is
// replaced with quotes of its lines.
func (r *Result) Verify(k *verify.Checker) {
	for i := range r.Faults {
		f := &r.Faults[i]
		f.Details = slices.DeleteFunc(f.Details, func(c claim.Claim) bool { return !k.Passes(c) })
		for _, part := range f.Each() {
			if checked, ok := k.Checked(part.Claim); !ok {
				checked.Nodes, checked.Spans = f.Nodes, f.Spans
				*f = Fault{Claim: checked, Cause: report.CauseUnknown, Role: f.Role, Cluster: f.Cluster}
				break
			}
		}
	}
}

// described copies a fault's possible causes, sides or links into its claim, so that the sentence can name them.
func described(f Fault) Fault {
	switch {
	case len(f.Candidates) > 0:
		// Mark the claim as stated, so that "(inferred)" is not appended to a sentence which already says that the
		// cause is unknown.
		f.Claim = f.Known(claim.Stated).With("candidates", f.Candidates)
	case len(f.Others) > 0:
		f.Claim = f.With("otherSide", f.Others)
		if len(f.Nodes) > 1 && !f.Injected {
			f.Kind = claim.Split
		}
	case len(f.Links) > 0:
		sorting.SortFunc(f.Links, func(a, b pair) int { return slices.Compare(a[:], b[:]) })
		f.Links = slices.Compact(f.Links)
		var links claim.List
		for _, l := range f.Links {
			links = append(links, claim.New(claim.Link).Of(l[:]...))
		}
		which := claim.New(claim.Links).With("links", links)
		if len(links) == 1 {
			which = claim.New(claim.OneLink).Of(f.Links[0][:]...)
		}
		f.Claim = f.With("links", which)
	}
	return f
}

// Began returns when the fault began. For a shutdown that is when the process announced it.
func (f *Fault) Began() claim.Moment {
	at := f.Span().From
	at.At = at.At.Add(-f.Notice)
	return at
}

// Situation returns what is known from the fault alone for choosing advice.
func (f *Fault) Situation() claim.Situation {
	return claim.Situation{Advice: f.Advice, Nodes: f.Nodes}
}

// Stated reports whether a line says what the cause was.
func (f *Fault) Stated() bool { return f.Basis == claim.Stated && f.Cause != report.CauseUnknown }

// EndsProcess reports whether the fault is that a process ended itself with an error.
func (f *Fault) EndsProcess() bool { return f.Kind == claim.Exited || f.Kind == claim.FailedToStart }

// IsOfNetwork reports whether the fault is that messages were lost.
func (f *Fault) IsOfNetwork() bool {
	return f.Cause == report.CauseLink || f.Cause == report.CausePartition ||
		f.Kind == claim.MessagesLost || f.Kind == claim.MessagesLostBetween
}

// Shares reports whether the fault involves any of the given nodes.
func (f *Fault) Shares(nodes claim.Nodes) bool {
	return slices.ContainsFunc(nodes, func(n roster.NodeIndex) bool { return slices.Contains(f.Nodes, n) })
}

func byBeginning(a, b Fault) int { return cmp.Compare(a.From(), b.From()) }

func spansOf(byNode [][]corrected.Span) []timeline.Spans {
	all := make([]timeline.Spans, len(byNode))
	for n := range all {
		all[n] = timeline.NewSpans(byNode[n])
	}
	return all
}

// Had returns the nodes that had the fault themselves. This can be fewer than f.Nodes, which may also list the peers
// that a node complained about, or the member that received a snapshot.
func (f *Fault) Had() claim.Nodes {
	aboutPeers := []claim.Kind{claim.Unreached, claim.RefusedByPeers, claim.UnreachedByTLS, claim.PeerClockOff}
	if f.Cause == report.CauseMaintenance && f.Kind != claim.MembersChanged || slices.Contains(aboutPeers, f.Kind) {
		return f.Nodes[:1]
	}
	return f.Nodes
}

// Silences returns, for each cluster, the times in which all its nodes with logs were down together.
func (r *Result) Silences() map[int][]corrected.Span {
	all := map[int][]corrected.Span{}
	for i := range r.Faults {
		if f := &r.Faults[i]; f.Whole != nil && !slices.Contains(all[f.Cluster], *f.Whole) {
			all[f.Cluster] = append(all[f.Cluster], *f.Whole)
		}
	}
	return all
}

// Unnoticed returns the times between two processes of a node of which only the node's last line dates the beginning.
func (r *Result) Unnoticed(n roster.NodeIndex) (all []corrected.Span) {
	for _, s := range r.Stops {
		if s.Node == n && s.Span.From.Bound == claim.Lower && !s.Span.Open {
			all = append(all, corrected.Span{From: s.Span.From.At, To: s.Span.To.At})
		}
	}
	return all
}
