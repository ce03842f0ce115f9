package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// reign is a time in which a node believed to lead a group.
type reign struct {
	node     int
	group    string
	term     uint64
	from, to int64 // to is the end of all if nobody says so
	ended    bool
	resigned bool // it ended because its node missed the others
	own      bool // its node says so itself
	crash    int  // 1 + the fact by which its process ended, 0 if that did not end it
}

// resigns reports whether a leader steps down because it has not heard from a majority for some time. It ran in that time.
func (f *fact) resigns() bool {
	return f.what == text.StepsDown && strings.Contains(f.st.Text, "quorum is not active")
}

// reigns finds who believed to lead, when, in facts that are in the order of time.
func reigns(facts []fact) (all []reign) {
	open := map[replica]int{}   // 1 + reign
	held := map[replica][]int{} // the reigns of a node in a group; without one those in all, since its process began
	for i := range facts {
		f := &facts[i]
		if f.infer == trace.Crash || f.ends {
			group := ""
			if f.ends {
				group = f.unstated.group
			}
			for _, k := range held[replica{f.node, group}] {
				if !all[k].ended {
					all[k].to, all[k].ended, all[k].crash = f.at, true, (i+1)*b2i(f.infer == trace.Crash)
					delete(open, replica{f.node, all[k].group})
				}
			}
			if group == "" {
				delete(held, replica{f.node, ""})
			}
		}
		if f.st == nil || f.what != text.RoleIs && f.what != text.StepsDown {
			continue
		}
		s := replica{f.node, f.st.Group}
		at := open[s] - 1
		leads := f.what == text.RoleIs && f.st.Role == trace.Leader
		switch {
		case leads && at >= 0 && (f.st.Term == 0 || all[at].term == 0 || f.st.Term == all[at].term):
			all[at].term, all[at].own = max(all[at].term, f.st.Term), all[at].own || f.prov != trace.Inferred
		case leads:
			held[replica{f.node, ""}] = append(held[replica{f.node, ""}], len(all))
			if s.group != "" {
				held[s] = append(held[s], len(all))
			}
			all = append(all, reign{node: f.node, group: f.st.Group, term: f.st.Term, from: f.at, to: 1<<62 - 1, own: f.prov != trace.Inferred})
			open[s] = len(all)
		case at >= 0 && (f.what == text.StepsDown || f.st.Term >= all[at].term):
			all[at].to, all[at].ended, all[at].resigned = f.at, true, f.resigns()
			all[at].own = all[at].own || f.what == text.StepsDown
			delete(open, s)
		}
	}
	return all
}

// endings finds leaders whose log ends while they lead, and whose place another took later: killed, cut off or collected
// too early. Their belief is told as far as their lines go, or those of others who heard of them later. Facts are in the order of time.
func endings(nodes *cast, clocks clockSource, facts []fact, heard map[claim]*testimony) (inferred []fact) {
	all := reigns(facts)
	heirs := map[throne][]int{} // the reigns of a group, in the order in which they began
	for i, r := range all {
		t := throne{nodes.players[r.node].cluster, r.group}
		heirs[t] = append(heirs[t], i)
	}
	for _, r := range all {
		p := &nodes.players[r.node]
		if r.ended {
			continue
		}
		last := r.from
		if p.spoken {
			last = max(last, clocks.corrected(r.node, p.last))
		}
		list := heirs[throne{p.cluster, r.group}]
		next, _ := slices.BinarySearchFunc(list, last+1, func(i int, at int64) int { return cmp.Compare(all[i].from, at) })
		heir := slices.IndexFunc(list[next:], func(i int) bool { return all[i].node != r.node })
		if heir < 0 {
			continue
		}
		if t := heard[claim{r.node, r.group, r.term}]; t != nil && t.until(nil) > last {
			inferred = append(inferred, t.ends(min(t.until(nil), all[list[next+heir]].from-1)))
		} else {
			inferred = append(inferred, fact{at: last + 1, raw: last + 1, node: r.node, peer: none, infer: trace.Note, ends: true,
				unstated: &unstated{group: r.group, words: "its log ends here"}, prov: trace.Inferred, ref: ref{-1, 0}})
		}
	}
	return inferred
}

// outlive finds leaders of whom others heard longer than their processes are known to have run: an idle one writes nothing.
func outlive(nodes *cast, clocks *clockSet, facts []fact, heard map[claim]*testimony, still []spans) []fact {
	var ends []fact
	order(facts, nodes)
	for _, r := range reigns(facts) {
		t := heard[claim{r.node, r.group, r.term}]
		if r.crash == 0 || t == nil {
			continue
		}
		f := &facts[r.crash-1]
		lives := nodes.players[r.node].lives
		next := slices.IndexFunc(lives, func(l life) bool { return l.from > f.raw })
		if next < 0 {
			continue
		}
		last := t.missed(still)
		if r.to <= last && last+2 < clocks.corrected(r.node, lives[next].from) {
			ends = append(ends, t.ends(last))
			f.at = max(f.at, last+2)
		}
	}
	return merge(nodes, facts, ends)
}

// rest notes when nodes may have been paused.
func rest(nodes *cast, pauses []pause) []spans {
	gaps := make([][]text.Gap, len(nodes.players))
	for _, p := range pauses {
		gaps[p.node] = append(gaps[p.node], text.Gap{From: p.from - p.fromBound, To: p.to})
	}
	still := make([]spans, len(gaps))
	for n := range gaps {
		still[n] = newSpans(gaps[n])
	}
	return still
}

// unheard takes back what those told of leaders who slept when they should have heard of them.
func unheard(nodes *cast, clocks *clockSet, facts []fact, still []spans) {
	for i := range facts {
		f := &facts[i]
		if f.unstated == nil || f.unstated.told == nil {
			continue
		}
		last := f.unstated.told.until(still)
		if p := &nodes.players[f.node]; p.spoken { // until there its own lines tell more exactly
			last = max(last, clocks.corrected(f.node, p.last))
		}
		f.at = min(f.at, last+1)
		f.raw = f.at
	}
}
