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

// callsTo is the key by which a node's failed calls are grouped.
type callsTo struct {
	peer    roster.NodeIndex
	address string // The address is set only if the peer is not a known node.
	reason  string
}

// peerErrors finds nodes that log why they cannot reach a peer. It accepts any error that says more than that the peer
// did not answer, such as:
//
//	dial tcp: lookup oak on 192.0.2.53:53: no such host
func (f *finder) peerErrors() {
	absent := spansOf(f.absent)
	for n := range roster.ByNode(f.Roster.Nodes) {
		var reasons []string
		byReason := map[string][]evidence.Series{}
		for _, calls := range f.lastingFailures(n, absent) {
			reason := f.StatedReason(calls[0])
			byReason[reason] = append(byReason[reason], calls)
			if len(byReason[reason]) == 1 {
				reasons = append(reasons, reason)
			}
		}
		for _, reason := range reasons {
			says := f.peerError(n, reason, byReason[reason])
			quoted, _ := says.Value("error").(claim.Quote)
			fault := f.stated(check.PeerError, says, string(quoted))
			injected := func(k Fault) bool {
				return k.Injected && k.Shares(fault.Nodes) && k.Span().Overlaps(fault.From(), fault.To()+sameMoment)
			}
			expected := f.Calm(fault.Cluster, fault.From()) && f.Calm(fault.Cluster, fault.To())
			if expected || slices.ContainsFunc(f.Faults, injected) {
				fault.Role = Noted
			}
		}
	}
}

var overloads = evidence.Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonQueueFull || f.Statement.Reason == text.ReasonMemoryLimit
})

// lastingFailures groups a node's failed calls by peer and reason. It drops a series shorter than ten seconds, because
// peers that start or stop together briefly refuse each other. A short series is kept only if it is at the end of the
// log and the peer was never heard from.
func (f *finder) lastingFailures(n roster.NodeIndex, absent []timeline.Spans) (all []evidence.Series) {
	const minDuration = 10_000_000
	open, heard := map[callsTo]int{}, map[roster.NodeIndex]corrected.Time{}
	for _, l := range f.Own(n) {
		if l.Peer != roster.None && timeline.ShowsPeerRan(l) {
			heard[l.Peer] = l.At
		}
		to := callsTo{peer: l.Peer, reason: f.StatedReason(l)}
		if to.reason == "" {
			continue
		} else if l.Peer == roster.None {
			to.address = l.Statement.PeerAddress
			if to.address == "" {
				continue
			}
		} else if evidence.Overloaded(l) && len(f.Stated(l.Peer, overloads).Within(l.At-sameFaultWindow, l.At+sameFaultWindow)) > 0 {
			continue // The peer's own log reports the overload.
		} else if evidence.AnsweredWithError(l) && f.Started(l.Peer, l.At-threshold.ClusterRestart, l.At) {
			continue // A starting server accepts connections before it can serve calls.
		} else if _, away := absent[l.Peer].Open(l.At, l.At-threshold.TooLate); away {
			continue // A peer that is paused or down can cause any error.
		}
		i, known := open[to]
		last, wasHeard := heard[l.Peer]
		recovered := known && wasHeard && last >= all[i].Last().At
		if !known || recovered || l.At.Sub(all[i].Last().At) > sameFaultWindow {
			i, open[to], all = len(all), len(all), append(all, nil)
		}
		all[i] = append(all[i], l)
	}
	return slices.DeleteFunc(all, func(calls evidence.Series) bool {
		if calls.Extent().US >= minDuration {
			return false
		}
		_, everHeard := heard[calls[0].Peer]
		mayBeStarting := evidence.AnsweredWithError(calls[0]) &&
			kudu.ParseCallError(f.Warnings.Quote(calls[0].Ref)).ServiceMissing
		return everHeard || mayBeStarting || f.Last(n).Sub(calls.Last().At) >= minDuration
	})
}

// peerError returns one claim about all calls of a node that failed for the same reason.
func (f *finder) peerError(n roster.NodeIndex, reason string, all []evidence.Series) claim.Claim {
	const shown = 3
	var peers claim.List
	says, last, longest := claim.Claim{Kind: claim.Unreached, Nodes: claim.Nodes{n}}, all[0][0].At, int64(0)
	for _, calls := range all {
		last, longest = max(last, calls.Last().At), max(longest, calls.Extent().US)
		says.Lines = append(says.Lines, calls[:min(len(calls), shown)].Lines()...)
		if address := claim.Quote(calls[0].Statement.PeerAddress); calls[0].Peer != roster.None {
			says.Nodes = append(says.Nodes, calls[0].Peer)
		} else if len(peers) < shown && !slices.Contains(peers, claim.Value(address)) {
			peers = append(peers, address)
		}
	}
	// The same error may appear in other warnings, because each layer of the program logs it. Cite those too.
	for _, g := range f.Warnings.Groups {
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
