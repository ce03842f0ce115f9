package pause

import (
	"cmp"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// held marks a pause of a member of etcd that a network which holds data back, as TCP does behind a lost packet, explains as well: the
// member finds the same calls at once when that ends. Only time tells the two apart. Whoever misses a leader has not heard it for an
// election timeout, less a tick of a tenth; a member that runs then stands, or steps down if it led, at the latest two timeouts after
// it last heard of the others. Where another still heard the leader only one link may be to blame: then it runs on, and who cannot
// reach it calls again within two timeouts.
func (p *detector) held(found *Pause, lo, hi, missed corrected.Time, still int64) {
	n := found.Node
	if found.Evidence != report.BySilence || !p.roster.Nodes[n].Profile.LeadersResign {
		return
	}
	timeout := p.timeout(n)
	found.Unread, found.Patience = max(still, hi.Sub(missed)), timeout*11/10
	if at, ok := p.led(n, lo, hi); ok {
		found.Unread, found.Patience = hi.Sub(at), timeout*21/10
	}
	for _, r := range p.lostBehind(n, hi, 2_000_000) {
		if s, ok := p.successor(r, lo, hi); ok && hi.Sub(s.From) >= timeout*11/10 {
			return
		}
	}
	found.Doubtful = found.Unread < found.Patience
}

// timeout returns for how long at least a member waits for its leader before it stands.
func (p *detector) timeout(n roster.NodeIndex) int64 {
	return cmp.Or(p.timeouts[p.roster.Nodes[n].Cluster], p.roster.Timeouts(n).Election)
}

// led returns when another still had a leader as it read a call that a silent node read late: the last such call.
func (p *detector) led(n roster.NodeIndex, lo, hi corrected.Time) (at corrected.Time, ok bool) {
	for _, r := range p.readBetween(n, hi-threshold.ReorderWindow, hi+threshold.WakeWindow) {
		if r.Led && lo < r.Sent && r.Sent < hi-threshold.PromptRead { // one who wakes as well ignores the last call as if it had just come
			at, ok = max(at, r.Sent), true
		}
	}
	return at, ok
}
