package replay

import (
	"cmp"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// ending is when and how a node's last process ended.
type ending struct {
	at               int64
	stopped, drained bool // as it had said
	died             *death
}

// endedBy says how a process ended, for the trace.
func endedBy(stopped bool) *unstated {
	if stopped {
		return &unstated{words: trace.ShutDown}
	}
	return &unstated{}
}

// findEnd finds the end of a node's last process, if the logs tell: it said so and nobody heard of another, or others found it dead. Its log
// may have been collected before that, or be missing.
func (p *pausing) findEnd(n int) {
	o := &p.cast.players[n]
	var last life
	if len(o.lives) > 0 {
		last = o.lives[len(o.lives)-1]
	}
	from := int64(math.MinInt64)
	if o.spoken {
		from = p.corrected(n, last.to)
	}
	switch ended, back := p.aftermath(n, from, o.spoken); {
	case ended == 0 && back:
	case !back && o.spoken && (last.stopped || last.died != nil):
		o.end = &ending{from + 1, last.stopped, last.drained, last.died}
	case ended > 0:
		o.end = &ending{at: max(ended, from+1)}
	}
}

// aftermath returns when others found a node dead behind a moment: a connection to it ended or was refused, they missed it from then on,
// and did not hear of it again. Back says that they did hear of it behind that moment. Who was not known to run cannot be missed. A Cassandra node
// that announces its shutdown may only be drained: then it refuses connections, and runs on.
func (p *pausing) aftermath(n int, from int64, runs bool) (ended int64, back bool) {
	var missed *fact
	announced := false
	for _, i := range p.since(p.about[n], from) {
		f := &p.facts[i]
		announced = announced || f.what == text.PeerDown && f.st.Text == "shutdown" || f.what == text.Phase && f.st.Text == "state jump to shutdown"
		switch {
		case p.cast.curt(f.node): // it would not say that the node is back
		case cameFrom(f), registers(f.st):
			ended, missed, runs, back = 0, nil, true, back || f.at-text.MinGap > from
		case !runs:
		case ended > 0:
			if missedBy(f) {
				missed = f
			}
		case f.what == text.HangsUp, f.hangsUp(), f.what == text.Unreachable && f.st.Text == text.Refused && !announced:
			ended = f.at
		}
	}
	if missed == nil {
		return 0, back
	}
	if by := &p.cast.players[missed.node]; by.profile.RepeatsFailures && p.corrected(missed.node, by.last)-missed.at >= 3*repeats { // it does not say that the node is back
		return 0, back
	}
	return ended, back
}

// addEnds tells of the nodes' last processes that ended. One that was drained runs on, and serves nobody.
func addEnds(nodes *cast) (facts []fact) {
	for n := range nodes.players {
		if e := nodes.players[n].end; e != nil && !e.drained {
			facts = append(facts, fact{at: e.at, raw: e.at, node: n, peer: none, infer: trace.Crash, unstated: endedBy(e.stopped), ends: true,
				ref: ref{-1, 0}, prov: trace.Inferred})
		}
	}
	return facts
}

// ends lists the nodes without which their clusters went on. That all end together is the end of a test, not an accident.
func (m *inference) ends() []report.End {
	all, last := []report.End{}, map[int]int64{}
	for n, p := range m.cast.players {
		if p.spoken {
			last[p.cluster] = max(last[p.cluster], m.corrected(n, p.last))
		}
	}
	for _, p := range m.cast.players {
		if p.end == nil || last[p.cluster]-p.end.at < restartsWithin {
			continue
		}
		e := report.End{Node: p.id, At: report.Stamp(p.end.at), Abrupt: !p.end.stopped, Drained: p.end.drained}
		if p.end.died != nil {
			e.LastWords = p.end.died.words
		}
		all = append(all, e)
	}
	slices.SortStableFunc(all, func(a, b report.End) int { return cmp.Compare(a.At, b.At) })
	return all
}

// addCrashes finds each node's processes, and adds the ends that no line states. It moves starts to where their processes began to
// write, so it comes before all that looks at who ran when. The facts are left unsorted for the matching of campaigns that follows.
func addCrashes(nodes *cast, clocks *clockSet, facts []fact) []fact {
	return append(facts, crashes(nodes, clocks, facts)...)
}

// addLosses marks the crashes in which a disk was lost, and adds what ended with a log or with a cluster. It needs all crashes and
// leaders.
func addLosses(nodes *cast, clocks *clockSet, facts []fact, anew []generation, heard map[claim]*testimony) []fact {
	wipes(nodes, facts)
	otherDisks(nodes, facts, anew)
	return merge(nodes, facts, endings(nodes, clocks, facts, heard), forgotten(nodes, clocks, anew))
}

// settleEnds corrects when processes and leaderships ended, now that pauses are known: killed has when a process was killed by its
// last line, and still when each node may have been paused. The facts are left unsorted.
func settleEnds(nodes *cast, clocks *clockSet, facts []fact, heard map[claim]*testimony, killed map[instant]int64, still []spans) []fact {
	dieAt(facts, killed)
	facts = append(outlive(nodes, clocks, facts, heard, still), addEnds(nodes)...)
	unheard(nodes, clocks, facts, still)
	return facts
}
