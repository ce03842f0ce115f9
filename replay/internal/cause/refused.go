package cause

import (
	"regexp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

var refusedCalls = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Unreachable) && f.Peer != roster.None && (f.Statement.Reason == text.ReasonDialRefused || evidence.Refused(f))
})

// refusedByPeers finds a node whose log ends in vain campaigns while peers refuse its connections. That is the nearest
// cause, even if no line tells why they refuse.
func (f *finder) refusedByPeers(n roster.NodeIndex) {
	campaign := f.Stated(n, evidence.Campaigning).Last()
	if campaign == nil || f.Node(n).Kind == trace.TabletServer {
		return
	}
	since := campaign.At - threshold.LateReport
	if len(f.Led(n, campaign.Statement.Group, since, timeline.Forever)) > 0 || f.Calm(f.Node(n).Cluster, campaign.At) {
		return
	}
	var first evidence.Series // of each peer
	says := claim.Claim{Kind: claim.RefusedByPeers, Nodes: claim.Nodes{n}}
	for _, l := range f.Stated(n, refusedCalls).From(since) {
		explains := func(k Fault) bool { return k.Role != Noted && k.Shares(claim.Nodes{l.Peer}) }
		back := len(f.Reported(roster.None, l.Peer, signsOfLife).After(l.At)) > 0
		if !back && !slices.Contains(says.Nodes, l.Peer) && !slices.ContainsFunc(f.Faults, explains) {
			first, says.Nodes = append(first, l), append(says.Nodes, l.Peer)
		}
	}
	if len(first) == 0 {
		return
	}
	var addresses claim.List
	for _, l := range first {
		if address := dialled(l); address != "" {
			addresses = append(addresses, claim.Quote(address))
		}
	}
	says = says.During(first[0].At, f.Stated(n, refusedCalls).Last().At).By(first.Lines()...).
		With("peers", says.Nodes[1:]).
		With("addresses", claim.If(len(addresses) == len(first), addresses))
	f.stated(check.PeerError, says, "connection refused")
}

var dialledAddress = regexp.MustCompile(`dial tcp (\S+:\d+): `)

// dialled returns the address of a call that failed, empty if its line has none.
func dialled(l *timeline.Fact) string {
	if match := dialledAddress.FindStringSubmatch(l.Statement.Text); match != nil {
		return match[1]
	}
	return l.Statement.PeerAddress
}
