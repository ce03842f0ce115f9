package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// elects is after how many times the two intervals that etcd allows between heartbeats all followers have stood: they wait for one to two
// election timeouts, and ten intervals are advised for one.
const elects = 10

// wouldBeMissed reports whether a leader is so late with its heartbeats that others who ran would have stood.
func (f *fact) wouldBeMissed() bool {
	return f.st.Index > 0 && uint64(f.st.Length) >= elects*f.st.Index
}

// logged returns the members that have logs, by cluster.
func (c *cast) logged() [][]int {
	all := make([][]int, len(c.players))
	for i := range c.players {
		if p := &c.players[i]; p.spoken && p.kind != trace.Client {
			all[p.cluster] = append(all[p.cluster], i)
		}
	}
	return all
}

// allPatient reports whether all members of a cluster have logs and a vote, and none stood for the place of a leader whose heartbeats were late for
// longer than members that run wait.
func (p *pausing) allPatient(n int, late *fact) bool {
	cluster, members := p.cast.players[n].cluster, p.cast.members(n)
	known := p.timeouts[cluster]
	return known > 0 && late.st.Length >= known*21/10 && members > 1 && len(p.logged[cluster]) == members && !p.learners[cluster] && !p.cast.curtBeside(n)
}

// members returns how many members the cluster of a node has.
func (c *cast) members(n int) (all int) {
	for i := range c.players {
		all += b2i(c.players[i].cluster == c.players[n].cluster && c.players[i].kind == trace.Member)
	}
	return all
}

// frozen reports whether a whole cluster may have stood still with a node, as where its machine was suspended: no other one of its kind wrote
// anything in that time.
func (p *pausing) frozen(n int, from, to int64) bool {
	silent, logged := 0, p.logged[p.cast.players[n].cluster]
	if len(logged) > maxVoters {
		return false
	}
	for _, i := range logged {
		o := &p.cast.players[i]
		if i == n || o.kind != p.cast.players[n].kind || p.corrected(i, o.first) > to-wakes || p.corrected(i, o.last) < from {
			continue
		}
		k, _ := slices.BinarySearchFunc(o.silences, to-wakes, func(g text.Gap, at int64) int { return cmp.Compare(p.corrected(i, g.To), at) })
		if silent++; k == len(o.silences) || p.corrected(i, o.silences[k].From) > from+wakes {
			return false
		}
	}
	return silent > 0
}

// streamTimeout is how long a member of etcd waits for something on a stream of a peer, which writes at least every streamBeats. It then logs
// "i/o timeout".
const streamTimeout, streamBeats = 5_000_000, 1_700_000

func (f *fact) timedOut() bool {
	return f.what == text.Unreachable && strings.HasPrefix(f.st.Text, "failed to read ") && strings.Contains(f.st.Text, "i/o timeout")
}

// thawed returns the leader's late heartbeats where a node woke with its whole cluster. One that ran would have logged within streamTimeout
// that it had lost the others. That a stream timed out at that moment tells the pause from a slow disk of the leader. A log that begins with
// that moment does not show that its node was silent.
func (p *pausing) thawed(n int, lo, hi int64) *fact {
	if p.corrected(n, p.cast.players[n].first) >= hi {
		return nil
	}
	cluster := p.cast.players[n].cluster
	late, lost := p.near(p.late[cluster], hi), p.near(p.cut[cluster], hi)
	if late == nil || lost == nil || !late.wouldBeMissed() {
		return nil
	}
	if due := late.at - late.st.Length; lo > due+wakes || !p.frozen(n, due, hi) {
		return nil
	}
	return late
}

// stirred looks at whether a node of Kudu woke with others. A call that lay with one of them shows that it slept, and so did those who miss a
// leader at the same moment. Where several leaders are missed at once, which write too, the network may also have held back everything. One
// leader alone may be to blame: it could hear and not be heard.
func (p *pausing) stirred(n int, lo, hi int64, found *pause, start *window) {
	if found.evidence != "" || !p.frozen(n, hi-detects, hi) {
		return
	}
	kind, cluster := p.cast.players[n].kind, p.cast.players[n].cluster
	missed, by := map[int]int{}, map[int]bool{} // leaders by how many miss them, and who slept
	told := map[[2]int]bool{}                   // a server misses one in many tablets
	for _, i := range p.waking(p.missing[cluster], hi) {
		if f := &p.facts[i]; p.writes(f.peer, hi) {
			if miss := [2]int{f.node, f.peer}; !told[miss] {
				told[miss] = true
				missed[f.peer]++
			}
			if f.node == n {
				found.refs = append(found.refs, f.ref)
			}
			by[f.node] = true
		}
	}
	calls := 0
	for _, i := range p.waking(p.stuck[cluster], hi) {
		if f := &p.facts[i]; p.cast.players[f.node].kind == kind && f.st.Length >= 2*detects { // a machine short of time holds up calls as well
			by[f.node] = true
			calls++
		}
	}
	all := !slices.ContainsFunc(p.logged[cluster], func(i int) bool { return p.cast.players[i].kind == kind && !by[i] && missed[i] < 2 })
	if calls == 0 && len(missed) < 2 || !by[n] && !all {
		return
	}
	switch found.evidence = report.BySilence; {
	case !by[n]:
		found.otherwise = "it ran and had nothing to log while the others were paused"
	case calls == 0:
		found.otherwise = "its network held back everything"
	}
	start.hi = min(start.hi, hi-detects)
	if start.guess = start.hi; all {
		p.asleep(n, hi, start)
	}
}

// asleep narrows a window by what shows when others of a node's kind fell asleep, who did so with it: their last lines, and a call that lay
// with one of them.
func (p *pausing) asleep(n int, hi int64, start *window) {
	kind, cluster := p.cast.players[n].kind, p.cast.players[n].cluster
	for _, i := range p.logged[cluster] {
		o := &p.cast.players[i]
		last, _ := slices.BinarySearchFunc(o.silences, hi-wakes, func(g text.Gap, at int64) int { return cmp.Compare(p.corrected(i, g.To), at) })
		if o.kind == kind && last < len(o.silences) {
			start.lo = max(start.lo, p.corrected(i, o.silences[last].From)-wakes)
		}
	}
	for _, i := range p.waking(p.stuck[cluster], hi) {
		f := &p.facts[i]
		if began := f.at - f.st.Length; p.cast.players[f.node].kind == kind && began >= start.lo {
			start.lo, start.hi = max(start.lo, began-wakes), min(start.hi, began+wakes)
			start.guess = began
		}
	}
}

// writes reports whether a node writes at a moment.
func (p *pausing) writes(n int, at int64) bool { return len(p.waking(p.byNode[n], at)) > 0 }

// near returns the first of some facts that come as a node wakes, nil if none does.
func (p *pausing) near(facts []int, woke int64) *fact {
	if all := p.waking(facts, woke); len(all) > 0 {
		return &p.facts[all[0]]
	}
	return nil
}

// waking returns those of some facts, in the order of time, that come as a node wakes.
func (p *pausing) waking(facts []int, woke int64) []int {
	all := p.since(facts, woke-wakes-1)
	return all[:len(all)-len(p.since(all, woke+wakes))]
}
