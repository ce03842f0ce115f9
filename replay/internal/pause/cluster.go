package pause

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// heartbeatsToElection is after how many times the two intervals that etcd allows between heartbeats all followers have stood: they wait for one to two
// election timeouts, and ten intervals are advised for one.
const heartbeatsToElection = 10

// wouldBeMissed reports whether a leader is so late with its heartbeats that others who ran would have stood.
func wouldBeMissed(f *timeline.Fact) bool {
	return f.Statement.Index > 0 && uint64(f.Statement.Length) >= heartbeatsToElection*f.Statement.Index
}

// loggedNodes returns the members that have logs, by cluster.
func loggedNodes(c *roster.Roster) [][]roster.NodeIndex {
	all := make([][]roster.NodeIndex, len(c.Nodes))
	for i := range roster.ByNode(c.Nodes) {
		if p := &c.Nodes[i]; p.HasLines && p.Kind != trace.Client {
			all[p.Cluster] = append(all[p.Cluster], i)
		}
	}
	return all
}

// allPatient reports whether all members of a cluster have logs and a vote, and none stood for the place of a leader whose heartbeats were late for
// longer than members that run wait.
func (p *detector) allPatient(n roster.NodeIndex, late *timeline.Fact) bool {
	cluster, members := p.roster.Nodes[n].Cluster, memberCount(p.roster, n)
	known := p.timeouts[cluster]
	return known > 0 && late.Statement.Length >= known*21/10 && members > 1 && len(p.logged[cluster]) == members && !p.learners[cluster] && !p.roster.PeerHasWarningsOnly(n) &&
		!slices.ContainsFunc(p.logged[cluster], func(member roster.NodeIndex) bool { return !p.hasRoles[member] })
}

// memberCount returns how many members the cluster of a node has.
func memberCount(c *roster.Roster, n roster.NodeIndex) (all int) {
	for i := range roster.ByNode(c.Nodes) {
		all += numeric.Bit(c.Nodes[i].Cluster == c.Nodes[n].Cluster && c.Nodes[i].Kind == c.Nodes[n].Kind && !c.Nodes[i].Unnamed)
	}
	return all
}

// frozen reports whether a whole cluster may have stood still with a node, as where its machine was suspended: no other one of its kind wrote
// anything in that time.
func (p *detector) frozen(n roster.NodeIndex, from, to corrected.Time) bool {
	silent, logged := 0, p.logged[p.roster.Nodes[n].Cluster]
	if len(logged) > threshold.MaxVoters {
		return false
	}
	for _, i := range logged {
		o := &p.roster.Nodes[i]
		if i == n || o.Kind != p.roster.Nodes[n].Kind || p.Corrected(i, o.First) > to-threshold.WakeWindow || p.Corrected(i, o.Last) < from {
			continue
		}
		k, _ := slices.BinarySearchFunc(o.Silences, to-threshold.WakeWindow, func(g text.Gap, at corrected.Time) int { return cmp.Compare(p.Corrected(i, g.To), at) })
		if silent++; k == len(o.Silences) || p.Corrected(i, o.Silences[k].From) > from+threshold.WakeWindow {
			return false
		}
	}
	return silent > 0
}

func streamTimedOut(f *timeline.Fact) bool {
	return f.Kind == text.Unreachable && f.Statement.Reason == text.ReasonReadTimeout
}

// clusterResumed returns the leader's late heartbeats where a node woke with its whole cluster. One that ran would have logged within the stream timeout
// that it had lost the others. That a stream timed out at that moment tells the pause from a slow disk of the leader. A log that begins with
// that moment does not show that its node was silent.
func (p *detector) clusterResumed(n roster.NodeIndex, lo, hi corrected.Time) *timeline.Fact {
	if p.Corrected(n, p.roster.Nodes[n].First) >= hi {
		return nil
	}
	cluster := p.roster.Nodes[n].Cluster
	late, lost := p.near(&p.late[cluster], hi), p.near(&p.cut[cluster], hi)
	if late == nil || lost == nil || !wouldBeMissed(late) {
		return nil
	}
	if due := late.At.Add(-late.Statement.Length); lo > due+threshold.WakeWindow || !p.frozen(n, due, hi) {
		return nil
	}
	return late
}

// resumedWithOthers looks at whether a node of Kudu woke with others. A call that lay with one of them shows that it slept, and so did those who miss a
// leader at the same moment. Where several leaders are missed at once, which write too, the network may also have held back everything. One
// leader alone may be to blame: it could hear and not be heard.
func (p *detector) resumedWithOthers(n roster.NodeIndex, lo, hi corrected.Time, found *Pause, start *window) {
	timers := p.roster.Timeouts(n)
	kind, cluster := p.roster.Nodes[n].Kind, p.roster.Nodes[n].Cluster
	missing, stuck := p.missing[cluster].waking(hi), p.stuck[cluster].waking(hi)
	if found.Evidence != "" || len(missing)+len(stuck) == 0 || !p.frozen(n, hi.Add(-timers.LeaderFailure), hi) {
		return
	}
	missed, by := map[roster.NodeIndex]int{}, map[roster.NodeIndex]bool{} // leaders by how many miss them, and who slept
	told := map[[2]roster.NodeIndex]bool{}                                // a server misses one in many tablets
	for _, i := range missing {
		if f := &p.facts[i]; p.writes(f.Peer, hi) {
			if miss := [2]roster.NodeIndex{f.Node, f.Peer}; !told[miss] {
				told[miss] = true
				missed[f.Peer]++
			}
			if f.Node == n {
				found.Refs = append(found.Refs, f.Ref)
			}
			by[f.Node] = true
		}
	}
	calls := 0
	for _, i := range stuck {
		if f := &p.facts[i]; p.roster.Nodes[f.Node].Kind == kind && f.Statement.Length >= 2*timers.LeaderFailure { // a machine short of time holds up calls as well
			by[f.Node] = true
			calls++
		}
	}
	all := !slices.ContainsFunc(p.logged[cluster], func(i roster.NodeIndex) bool { return p.roster.Nodes[i].Kind == kind && !by[i] && missed[i] < 2 })
	if calls == 0 && len(missed) < 2 || !by[n] && !all {
		return
	}
	switch found.Evidence = report.BySilence; {
	case !by[n]:
		found.Otherwise = "it ran and had nothing to log while the others were paused"
	case calls == 0:
		found.Otherwise = "its network held back everything"
	}
	start.hi = min(start.hi, hi.Add(-timers.LeaderFailure))
	if start.guess = start.hi; all {
		p.asleep(n, hi, start)
	}
}

// asleep narrows a window by what shows when others of a node's kind fell asleep, who did so with it: their last lines, and a call that lay
// with one of them.
func (p *detector) asleep(n roster.NodeIndex, hi corrected.Time, start *window) {
	kind, cluster := p.roster.Nodes[n].Kind, p.roster.Nodes[n].Cluster
	for _, i := range p.logged[cluster] {
		o := &p.roster.Nodes[i]
		last, _ := slices.BinarySearchFunc(o.Silences, hi-threshold.WakeWindow, func(g text.Gap, at corrected.Time) int { return cmp.Compare(p.Corrected(i, g.To), at) })
		if o.Kind == kind && last < len(o.Silences) {
			start.lo = max(start.lo, p.Corrected(i, o.Silences[last].From)-threshold.WakeWindow)
		}
	}
	for _, i := range p.stuck[cluster].waking(hi) {
		f := &p.facts[i]
		if began := f.At.Add(-f.Statement.Length); p.roster.Nodes[f.Node].Kind == kind && began >= start.lo {
			start.lo, start.hi = max(start.lo, began-threshold.WakeWindow), min(start.hi, began+threshold.WakeWindow)
			start.guess = began
		}
	}
}

// writes reports whether a node writes at a moment.
func (p *detector) writes(n roster.NodeIndex, at corrected.Time) bool {
	return len(p.byNode[n].waking(at)) > 0
}

// near returns the first of some facts that come as a node wakes, nil if none does.
func (p *detector) near(facts *series, woke corrected.Time) *timeline.Fact {
	if all := facts.waking(woke); len(all) > 0 {
		return &p.facts[all[0]]
	}
	return nil
}
