package cause

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/kudu"
	"tabletop/replay/text"
)

// callsTo are a node's calls to one peer that failed for one reason.
type callsTo struct {
	peer    roster.NodeIndex
	address string // of a peer that is no known node
	reason  string
}

// peerErrors finds nodes that state why they cannot reach a peer, in whatever words.
func (f *finder) peerErrors() {
	absent := spansOf(f.absent)
	for n := range roster.ByNode(f.Roster.Nodes) {
		var reasons []string
		byReason := map[string][]evidence.Series{}
		for _, calls := range f.lastingFailures(n, absent) {
			reason := f.StatedReason(calls[0])
			if byReason[reason] = append(byReason[reason], calls); len(byReason[reason]) == 1 {
				reasons = append(reasons, reason)
			}
		}
		for _, reason := range reasons {
			says := f.peerError(n, reason, byReason[reason])
			quoted, _ := says.Value("error").(claim.Quote)
			fault := f.stated(check.PeerError, says, string(quoted))
			injected := func(k Fault) bool {
				return k.Injected && k.Shares(fault.Nodes) && k.Span().Overlaps(fault.From(), fault.To()+together)
			}
			if f.Calm(fault.Cluster, fault.From()) && f.Calm(fault.Cluster, fault.To()) || slices.ContainsFunc(f.Faults, injected) {
				fault.Role = Noted
			}
		}
	}
}

var overloads = evidence.Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonQueueFull || f.Statement.Reason == text.ReasonMemoryLimit
})

// lastingFailures returns the calls of a node that failed for a while with no word from their peer, or to a peer of which it never
// heard. Peers that start or stop together refuse each other for a moment, and any error may follow from a peer that is paused or down.
func (f *finder) lastingFailures(n roster.NodeIndex, absent []timeline.Spans) (all []evidence.Series) {
	const while = 10_000_000
	open, heard := map[callsTo]int{}, map[roster.NodeIndex]corrected.Time{}
	for _, l := range f.Own(n) {
		if l.Peer != roster.None && timeline.ShowsPeerRan(l) {
			heard[l.Peer] = l.At
		}
		to := callsTo{peer: l.Peer, reason: f.StatedReason(l)}
		if to.reason == "" {
			continue
		} else if l.Peer == roster.None {
			if to.address = l.Statement.PeerAddress; to.address == "" {
				continue
			}
		} else if evidence.Overloaded(l) && len(f.Stated(l.Peer, overloads).Within(l.At-again, l.At+again)) > 0 {
			continue // its own lines tell that
		} else if evidence.AnsweredWithError(l) && f.Started(l.Peer, l.At-threshold.ClusterRestart, l.At) {
			continue // it listens before it serves
		} else if _, away := absent[l.Peer].Open(l.At, l.At-threshold.TooLate); away {
			continue
		}
		i, known := open[to]
		if last, ok := heard[l.Peer]; !known || l.At.Sub(all[i].Last().At) > again || ok && last >= all[i].Last().At {
			i, open[to], all = len(all), len(all), append(all, nil)
		}
		all[i] = append(all[i], l)
	}
	return slices.DeleteFunc(all, func(calls evidence.Series) bool {
		_, everHeard := heard[calls[0].Peer]
		mayBeStarting := evidence.AnsweredWithError(calls[0]) && kudu.ParseCallError(f.Warnings.Quote(calls[0].Ref)).ServiceMissing
		return calls.Extent().US < while && (everHeard || mayBeStarting || f.Last(n).Sub(calls.Last().At) >= while)
	})
}

// peerError tells the calls of one node that failed for the same reason.
func (f *finder) peerError(n roster.NodeIndex, reason string, all []evidence.Series) claim.Claim {
	const shown = 3
	var peers claim.List
	says, last, longest := claim.Claim{Kind: claim.Unreached, Nodes: claim.Nodes{n}}, all[0][0].At, int64(0)
	for _, calls := range all {
		last, longest, says.Lines = max(last, calls.Last().At), max(longest, calls.Extent().US), append(says.Lines, calls[:min(len(calls), shown)].Lines()...)
		if address := claim.Quote(calls[0].Statement.PeerAddress); calls[0].Peer != roster.None {
			says.Nodes = append(says.Nodes, calls[0].Peer)
		} else if len(peers) < shown && !slices.Contains(peers, claim.Value(address)) {
			peers = append(peers, address)
		}
	}
	for _, g := range f.Warnings.Groups { // each layer may log the error that it passes on
		if g.Node == n && strings.HasSuffix(f.Warnings.Quote(g.Refs[0]), reason) {
			says.Lines = append(says.Lines, g.Refs[0])
		}
	}
	if evidence.Overloaded(all[0][0]) {
		says.Kind = claim.PeerRefuses
	}
	if evidence.AnsweredWithError(all[0][0]) {
		says.Kind = claim.RefusedWithError
		reason = cmp.Or(kudu.ParseCallError(f.Warnings.Quote(all[0][0].Ref)).Remote, reason)
	}
	return says.During(all[0][0].At, last).
		With("error", claim.Quote(reason)).
		With("peers", append(peers, says.Nodes[1:])).
		With("lasted", claim.If(longest >= threshold.TooLate, claim.AtLeast(longest)))
}
