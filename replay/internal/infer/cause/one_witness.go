package cause

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// badPaths finds a Kudu server that was alone in getting no answer from the leading master. One node's complaint shows
// that its path is bad, and not that its peer is:
//
//	Failed to heartbeat to 192.0.2.3:7051 … TSHeartbeat RPC to 192.0.2.3:7051 timed out after 15.000s (SENT)
func (f *finder) badPaths() {
	absent := spansOf(f.absent)
	for n, p := range roster.ByNode(f.Roster.Nodes) {
		if p.Kind != trace.Master {
			continue
		}
		for _, c := range f.failedCallsIn(f.About(n), evidence.Dawn, absent) {
			witness, last := c.lines[0].Node, c.lines.Last().At
			explains := func(other Fault) bool {
				return other.Shares(claim.Nodes{n, witness}) && other.Span().Overlaps(c.begun, last)
			}
			lasted := last.Sub(c.begun) >= f.Timers(n).Negotiation
			if c.ended || !lasted || !f.othersReached(n, c) || slices.ContainsFunc(f.Faults, explains) {
				continue
			}
			// Kudu does not log that heartbeats get through again, so the fault may have lasted longer.
			span := claim.Span{
				From: claim.Moment{At: c.begun, Bound: claim.Noticed},
				To:   claim.Moment{At: last, Bound: claim.Lower},
			}
			says := claim.New(claim.OnlyOneComplained).Over(span).By(c.lines.Telling()...).Known(claim.Inferred).
				With("witness", claim.Nodes{witness}).
				With("unreached", claim.Nodes{n})
			link := pairOf(evidence.Link{From: n, To: witness})
			f.add(Fault{Claim: says, Cause: report.CauseLink, Links: []pair{link}}, witness, n)
		}
	}
}

// othersReached reports whether only one node got no answer from a master, while others that would have complained did
// not. Those are the masters that follow it, which campaign within seconds if their leader falls silent, and the
// other tablet servers, which send it a heartbeat every second.
func (f *finder) othersReached(master roster.NodeIndex, c *failedCalls) bool {
	witness := c.lines[0].Node
	severalWitnesses := c.lines.Find(func(l *timeline.Fact) bool { return l.Node != witness }) != nil
	during := corrected.Span{From: c.begun, To: c.lines.Last().At}
	if severalWitnesses || f.Node(master).Kind != trace.Master || !f.ledDuring(master, during) {
		return false
	}
	absent := spansOf(f.absent)
	quietServers := 0
	for _, n := range f.Members(master) {
		_, wasAway := absent[n].Open(during.To, during.From)
		lacking, _ := f.Uncovered(claim.Nodes{n}, during)
		campaigns := f.Stated(n, evidence.Campaigning).Within(during.From, during.To+threshold.CauseEstimate)
		switch {
		case n == master || n == witness || wasAway || len(lacking) > 0:
		case f.Node(n).Kind == trace.TabletServer:
			quietServers++
		case len(campaigns) == 0:
			return true
		}
	}
	// One quiet tablet server is not enough, because a server logs a failed heartbeat only once a minute.
	return quietServers > 1
}

// ledDuring reports whether a master was the last one to be elected before an interval ended, and already led when it
// began.
func (f *finder) ledDuring(master roster.NodeIndex, during corrected.Span) bool {
	elected := f.InCluster(master, elections).Until(during.To).Last()
	return elected != nil && elected.Node == master && elected.At <= during.From
}
