package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// defaultElection is etcd's election timeout where no line gives it.
const defaultElection = 1_000_000

// held marks a pause of a member of etcd that a network which holds data back, as TCP does behind a lost packet, explains as well: the
// member finds the same calls at once when that ends. Only time tells the two apart. Whoever misses a leader has not heard it for an
// election timeout, less a tick of a tenth; a member that runs then stands, or steps down if it led, at the latest two timeouts after
// it last heard of the others. Where another still heard the leader only one link may be to blame: then it runs on, and who cannot
// reach it calls again within two timeouts.
func (p *pausing) held(found *pause, lo, hi, missed, still int64) {
	n := found.node
	if found.evidence != report.BySilence || p.cast.players[n].kind != trace.Member {
		return
	}
	timeout := p.timeout(n)
	found.unread, found.patience = max(still, hi-missed), timeout*11/10
	if at, ok := p.led(n, lo, hi); ok {
		found.unread, found.patience = hi-at, timeout*21/10
	}
	for _, r := range p.lostBehind(n, hi, 2_000_000) {
		if s, ok := p.successor(r, lo, hi); ok && hi-s.from >= timeout*11/10 {
			return
		}
	}
	found.doubtful = found.unread < found.patience
}

// timeout returns for how long at least a member waits for its leader before it stands.
func (p *pausing) timeout(n int) int64 {
	return cmp.Or(p.timeouts[p.cast.players[n].cluster], defaultElection)
}

// led returns when another still had a leader as it read a call that a silent node read late: the last such call.
func (p *pausing) led(n int, lo, hi int64) (at int64, ok bool) {
	for _, r := range readFrom(p.calls[n], hi-jumble, hi+wakes) {
		if r.led && lo < r.sent && r.sent < hi-atOnce { // one who wakes as well ignores the last call as if it had just come
			at, ok = max(at, r.sent), true
		}
	}
	return at, ok
}

// heldBack tells what else than a pause explains a silence.
func (j *judging) heldBack(n int) {
	for _, p := range j.pasts[n].pauses {
		if !p.doubtful || p.evidence != report.BySilence || p.otherwise != "" {
			continue
		}
		v := verdict{kind: check.DoubtfulPause, from: p.from, to: p.to, nodes: []int{n}, refs: slices.Clone(p.refs),
			text: j.name(n) + " was silent and then read at once what others had sent it in the last " + span(0, p.unread) +
				": either it was paused, or its network held that back; only after " + span(0, p.patience) + " would it have logged that it missed the others"}
		if own := j.from(j.byNode[n], p.to); len(own) > 0 {
			v.refs = append(v.refs, j.facts[own[0]].ref)
		}
		j.add(v)
	}
}

// orElse tells what else explains silences of Kudu's servers. Those of several that woke together are one accident.
func (j *judging) orElse() {
	var all []*verdict
	latest := map[string]*verdict{} // by the other explanation
	for _, p := range j.pauses {
		if p.otherwise == "" {
			continue
		}
		v := latest[p.otherwise]
		if v == nil || max(v.to-p.to, p.to-v.to) > wakes {
			v = &verdict{kind: check.DoubtfulPause, from: p.from, to: p.to, text: p.otherwise}
			all, latest[p.otherwise] = append(all, v), v
		}
		v.nodes, v.refs = append(v.nodes, p.node), append(v.refs, p.refs...)
	}
	for _, v := range all {
		slices.Sort(v.nodes)
		was, or := " was silent for at least ", ": either it was paused, or "
		if len(v.nodes) > 1 {
			was, or, v.text = " were silent for at least ", ": either they were paused, or ", strings.NewReplacer("its ", "their ", "it ran", "they ran").Replace(v.text)
		}
		v.text = j.names(v.nodes) + was + span(v.from, v.to) + or + v.text
		j.add(*v)
	}
}

// perhapsAwake says for how long a leader that had a successor may have been awake before it is known to have been.
func (j *judging) perhapsAwake(f check.Finding) string {
	if f.Kind != check.StaleLeader {
		return ""
	}
	n, from := f.Nodes[0], j.origin+int64(f.From)
	if p, ok := j.woke(int(n)-1, from+2); !ok || !p.doubtful || p.evidence != report.BySilence || from < p.to-1 || from > p.to {
		return ""
	}
	for _, dual := range j.judged {
		if dual.Kind == check.DualLeader && dual.Group == f.Group && dual.To == f.To && dual.From < f.From && slices.Contains(dual.Nodes, n) {
			return "; it may have been awake for the " + span(int64(dual.From), int64(f.From)) + " before that too, as it may not have been paused"
		}
	}
	return ""
}

// freezes tells why nothing but a leader's late heartbeats is known of a pause.
func (j *judging) freezes(n int) {
	for _, p := range j.pasts[n].pauses {
		if p.doubtful && p.evidence == report.ByLateness {
			why := ", but no other node had noticed: either the whole cluster was paused, as when its machine is suspended, or the others wait longer than that for a leader"
			if slow := ": either it was paused, or its disk was slow; whether other nodes noticed "; p.alone {
				why = slow + "would be in their logs, which are missing"
			} else if j.cast.curtBeside(n) {
				why = slow + "is not in their logs, which have warnings only"
			}
			j.add(verdict{kind: check.DoubtfulPause, from: p.from, to: p.to, nodes: []int{n}, refs: p.refs,
				text: j.name(n) + " was leader, was silent for " + span(p.from, p.to) + " and then logged that its heartbeats were late" + why})
		}
	}
}
