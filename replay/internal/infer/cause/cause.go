package cause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
)

// Fault is one cause, and what is said of it.
type Fault struct {
	claim.Claim
	Cause      report.CauseKind
	Role       Role
	Cluster    int
	Others     claim.Nodes // the larger side of a partition
	Links      []pair
	Injected   bool
	Holds      bool            // it is a state that nothing repeats: if it is open, it held until the logs end
	Wipe       *evidence.Wipe  // its node came back with an empty disk
	Whole      *corrected.Span // see evidence.Stop
	Sync       int64           // the median of a slow disk
	Notice     int64           // for how long before it was down a node had said that it stops
	Reason     string
	Advice     claim.Advice     // zero where there is no usual next step
	Shows      claim.Conditions // the preconditions of advice that its own lines meet
	Candidates claim.Causes
	Details    claim.Claims    // what shows it
	Findings   []claim.Finding // that tell it in a report's list
	Parts      []Fault         // of each node, if several had it at once

	samples  evidence.Series // the lines of a slow disk
	verbatim bool            // a line states it as it is told: it is joined with no other, and outranks guesses
	alone    bool            // what is said of it does not hold for another node that failed with it
	stops    bool            // it makes its node stop, so that is no shutdown of its own
	recurs   int64           // the same fault within this time is one with several spans
}

// Role says what a fault is to an incident.
type Role uint8

// The roles.
const (
	Explains Role = iota // it is the cause of one
	Passive              // it is one, but explains nothing else
	Noted                // it is none: it only has findings
)

// Result is what went wrong.
type Result struct {
	Faults []Fault // by their beginnings
	Stops  []Stop
	// Absences are the times in which nodes of Kudu took no part, as far as only others tell of them.
	Absences []Absence
	// Outsiders are the nodes that only a nemesis names. Their indexes follow those of the roster.
	Outsiders []roster.Node
	// Teardown is when the members of a cluster began to end together, at the end of its logs.
	Teardown map[int]corrected.Time
	// Founded is when a cluster whose logs show its start had its first leader.
	Founded map[int]corrected.Time
}

// Calm reports whether a moment lies before a new cluster's first leader, or in its teardown. Members miss each other then.
func (r *Result) Calm(cluster int, at corrected.Time) bool {
	end, torn := r.Teardown[cluster]
	first, founded := r.Founded[cluster]
	return torn && at >= end || founded && at <= first
}

// Verify checks the faults. One that fails stays as a fault of unknown cause, and says only what its lines do.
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

// described gives a fault's claim the values that its fields have.
func described(f Fault) Fault {
	switch {
	case len(f.Candidates) > 0: // its words name the doubt
		f.Claim = f.Known(claim.Stated).With("candidates", f.Candidates)
	case len(f.Others) > 0:
		f.Claim = f.With("otherSide", f.Others)
		if len(f.Nodes) > 1 && !f.Injected {
			f.Kind = claim.Split
		}
	case len(f.Links) > 0:
		slices.SortFunc(f.Links, func(a, b pair) int { return slices.Compare(a[:], b[:]) })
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

// Began returns when it did, with its notice.
func (f *Fault) Began() claim.Moment {
	at := f.Span().From
	at.At = at.At.Add(-f.Notice)
	return at
}

// Situation returns what the fault itself tells about the next step.
func (f *Fault) Situation() claim.Situation {
	return claim.Situation{Advice: f.Advice, Nodes: f.Nodes, Shown: f.Shows}
}

// Stated reports whether a line says what the cause was.
func (f *Fault) Stated() bool { return f.Basis == claim.Stated && f.Cause != report.CauseUnknown }

// Shares reports whether a fault is of one of some nodes.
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

// Had returns the nodes that had a fault. An error names the peers that its node could not reach too, and a planned operation the
// member that it was for.
func (f *Fault) Had() claim.Nodes {
	aboutPeers := []claim.Kind{claim.Unreached, claim.RefusedByPeers, claim.UnreachedByTLS, claim.PeerClockOff}
	if f.Cause == report.CauseMaintenance || slices.Contains(aboutPeers, f.Kind) {
		return f.Nodes[:1]
	}
	return f.Nodes
}
