package cause

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// This file sums up the complaints about each node. It names no cause.

// Unreached is a time in which most of a node's peers failed to reach it, and no fault of a process explains that.
type Unreached struct {
	Node roster.NodeIndex
	// Span ends at a line that shows the node in contact again. Without such a line it is open, and its end is the last
	// complaint.
	Span claim.Span
	// Last is when a complaint last stood. The node may have been back from then on.
	Last      corrected.Time
	Witnesses claim.Nodes
	Lines     []logfile.Ref
	// OneSided means that the witnesses may be the ones that are cut off.
	OneSided bool
}

// missedPeer is the part of a link's failure in which one end missed the other.
type missedPeer struct {
	*linkFailure
	witness, node roster.NodeIndex
}

// holdsAt reports whether a complaint still stands. Nodes repeat theirs, so one that is not repeated expires.
func (m missedPeer) holdsAt(at corrected.Time) bool {
	if m.Open {
		return m.Begun <= at && at <= m.Until+threshold.LateReport
	}
	return m.Begun <= at && at < m.Until
}

type byNode map[roster.NodeIndex][]missedPeer

// findUnreached returns the times in which nodes were not reached. The failures must be in the order of their first lines.
func (f *finder) findUnreached(failures []linkFailure, absent []timeline.Spans) (all []Unreached) {
	var inOrder []missedPeer
	standing, later, times := byNode{}, byNode{}, map[evidence.Link][]corrected.Span{}
	for i := range failures {
		b := &failures[i]
		for _, witness := range b.witnesses {
			m := missedPeer{linkFailure: b, witness: witness, node: b.From + b.To - witness}
			inOrder, later[m.node] = append(inOrder, m), append(later[m.node], m)
			link := evidence.Link{From: m.node, To: witness}
			times[link] = append(times[link], corrected.Span{From: m.Begun, To: m.Until})
		}
	}
	missed := map[evidence.Link]timeline.Spans{}
	for link, spans := range times {
		missed[link] = timeline.NewSpans(spans)
	}
	latest := map[roster.NodeIndex]Unreached{}
	for _, m := range inOrder {
		n := m.node
		if len(later[n]) == 0 || later[n][0] != m { // This complaint is already part of an Unreached.
			continue
		}
		// A node that is away, or that nobody reaches, is no witness.
		isAway := func(peer roster.NodeIndex) bool {
			_, isAbsent := absent[peer].Open(m.First, m.First)
			u, found := latest[peer]
			return isAbsent || found && !u.OneSided && u.Span.Overlaps(m.First, m.First)
		}
		later[n] = later[n][1:]
		standing[n] = slices.DeleteFunc(append(standing[n], m), func(other missedPeer) bool {
			return !other.holdsAt(max(m.Begun, other.Begun)) || isAway(other.witness)
		})
		content, mostComplain := f.contentPeers(n, standing[n], m.First, isAway)
		if !mostComplain {
			continue
		}
		u, rest := f.unreachedFrom(standing[n], later[n], content)
		if f.weighWitnesses(&u, missed) {
			all, latest[n], standing[n], later[n] = append(all, u), u, nil, rest
		}
	}
	return all
}

// contentPeers returns the running peers that have a log and do not complain of a node, and whether they are fewer than
// those that do.
func (f *finder) contentPeers(n roster.NodeIndex, standing []missedPeer, at corrected.Time, isAway func(roster.NodeIndex) bool,
) (content claim.Nodes, areFewer bool) {
	complaining := 0
	for _, peer := range f.Peers(n) {
		wouldComplain := f.Coverage(peer).Has(coverage.Warnings, corrected.Span{From: at, To: at}) && !f.Unstarted(peer, at)
		switch {
		case slices.ContainsFunc(standing, func(m missedPeer) bool { return m.witness == peer }):
			complaining++
		case peer != n && wouldComplain && !isAway(peer):
			content = append(content, peer)
		}
	}
	return content, len(content) < complaining
}

// unreachedFrom follows the standing complaints about a node until it is in contact again. It takes in the later
// complaints of that time, and returns the rest. Contact with the content peers ends nothing, since they may be on the
// node's side of a cut.
func (f *finder) unreachedFrom(standing, later []missedPeer, content claim.Nodes) (u Unreached, rest []missedPeer) {
	u.Node = standing[0].node
	began, last, back := standing[len(standing)-1].Begun, corrected.Time(0), corrected.Time(timeline.Forever)
	take := func(m missedPeer) {
		if !slices.Contains(u.Witnesses, m.witness) {
			u.Witnesses, u.Lines = append(u.Witnesses, m.witness), append(u.Lines, m.Refs[0])
		}
		last, u.Last = max(last, m.Until), max(u.Last, m.Last, m.downUntil)
		if !m.Open {
			back = min(back, m.Until)
		}
	}
	for _, m := range standing {
		take(m)
	}
	for _, peer := range f.Peers(u.Node) {
		contact, heard := f.Heard(evidence.Link{From: u.Node, To: peer}, standing[len(standing)-1].First+1)
		if heard && !slices.Contains(content, peer) && !slices.Contains(u.Witnesses, peer) {
			back = min(back, contact.At)
		}
	}
	for len(later) > 0 && later[0].Begun < min(back, last+threshold.LateReport) {
		take(later[0])
		later = later[1:]
	}
	u.Span = claim.Unended(claim.Moment{At: began, Bound: claim.Noticed}, last)
	if back <= last+threshold.LateReport {
		u.Span.Open, u.Span.To = false, claim.Moment{At: max(began, back), Bound: claim.Upper}
	}
	return u, later
}

// weighWitnesses decides whether the witnesses may be the ones that are cut off. It returns false if a lone witness is
// contradicted: the node went on logging, and did not miss that witness in return.
func (f *finder) weighWitnesses(u *Unreached, missed map[evidence.Link]timeline.Spans) (isCredible bool) {
	misses := func(witness, n roster.NodeIndex) bool {
		_, meanwhile := missed[evidence.Link{From: n, To: witness}].Open(u.Span.To.At, u.Span.From.At-1)
		return meanwhile
	}
	peers := f.Peers(u.Node)
	missedByAll := slices.DeleteFunc(slices.Clone(peers), func(n roster.NodeIndex) bool {
		return slices.ContainsFunc(u.Witnesses, func(witness roster.NodeIndex) bool { return !misses(witness, n) })
	})
	u.OneSided = 2*len(missedByAll) >= len(peers)
	if len(u.Witnesses) > 1 {
		return true
	}
	// Only the silence of the node's own log can bear out a lone witness.
	during := corrected.Span{From: u.Span.From.At + threshold.TooLate, To: u.Span.To.At - threshold.TooLate}
	wrote := f.Wrote(u.Node, during)
	const shortestSilence = 3_000_000
	_, isWholeFile := f.Start(u.Node, during.From)
	isSilent := !wrote && isWholeFile && f.Covers(u.Node, during.From) && during.To.Sub(during.From) >= shortestSilence
	u.OneSided = u.OneSided || !isSilent
	return !wrote || misses(u.Node, u.Witnesses[0])
}

// withUnreached notes in a fault of unknown cause which nodes were not reached, and by whom. Its sentence then says no
// more than the complaints do.
func (c *cut) withUnreached(fault Fault, failures []*linkFailure) claim.Claim {
	var nodes, witnesses claim.Nodes
	for _, u := range c.out.unreached {
		isAboutIt := func(b *linkFailure) bool {
			return (b.From == u.Node || b.To == u.Node) && u.Span.Overlaps(b.Begun, b.Until)
		}
		if slices.Contains(nodes, u.Node) || !slices.ContainsFunc(failures, isAboutIt) {
			continue
		}
		if nodes == nil {
			witnesses = slices.Clone(u.Witnesses)
		}
		nodes = append(nodes, u.Node)
		witnesses = slices.DeleteFunc(witnesses, func(n roster.NodeIndex) bool { return !slices.Contains(u.Witnesses, n) })
	}
	if len(witnesses) == 0 {
		return fault.Claim
	}
	// The fault's duration and end need not be those of each node.
	return fault.With("unreached", nodes).With("witnesses", witnesses).With("lasted", claim.If(len(nodes) == 1, fault.Value("lasted")))
}
