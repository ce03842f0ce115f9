package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// settled returns when the matter of a campaign was settled: when, behind its start, it was first seen that somebody leads
// its term or a later one. False if that never was.
func (j *pass) settled(c *raftGroup, k *election.Campaign) (by timeline.Win, ok bool) {
	i := c.heights.first(c.behind(j.facts[k.Start].At), max(1, k.Term)-1, roster.None)
	if i < 0 {
		return timeline.Win{}, false
	}
	return c.wins[i], true
}

// lateDecisions finds decisions that come when the matter has long been settled: a Kudu candidate waits for the answer of
// a frozen peer until the call has timed out twice. They close their own election and start none.
func (j *pass) lateDecisions(c *raftGroup) {
	for _, k := range c.campaigns {
		by, ok := j.settled(c, k)
		if k.Decided < 0 || !ok || by.Node == k.Node && !k.Pre {
			continue
		}
		decided := &j.facts[k.Decided]
		if decided.At.Sub(j.facts[k.Start].At) < threshold.TooLate || decided.At.Sub(by.At) < threshold.TooLate {
			continue
		}
		what, result := "election", "lost"
		if k.Pre {
			what = "pre-election"
		}
		if k.Won {
			result = "won"
		}
		j.add(draft{kind: check.LateElection, group: c.group, from: j.facts[k.Start].At, to: decided.At, nodes: []roster.NodeIndex{k.Node, by.Node},
			refs: []logfile.Ref{decided.Ref, j.facts[k.Start].Ref, by.By},
			text: j.name(k.Node) + " did not learn until " + j.later(by.Node, by.At, k.Node, decided.At) + " after " + j.name(by.Node) + " became leader of term " +
				format.Number(by.Term) + check.OfGroup(c.group) + " that it had " + result + " its " + what + " for term " + format.Number(k.Term) +
				"; this ends the old election and starts no new one"})
	}
}

// late is a line that describes the past.
type late struct {
	fact int
	k    *election.Campaign
}

// lateLines finds lines that describe the past: a call for a vote read, or a vote given, when the election had been decided
// and seconds had gone since the call was sent. Lines of a node that come within a second are one finding.
func (j *pass) lateLines(c *raftGroup) {
	var all []late
	add := func(i int, k *election.Campaign) {
		if i < 0 {
			return
		}
		f := &j.facts[i]
		by, done := j.settled(c, k)
		if k.Decided >= 0 && (!done || j.facts[k.Decided].At < by.At) {
			by.At, done = j.facts[k.Decided].At, true
		}
		if done && f.At > by.At && f.At.Sub(j.facts[k.Start].At) >= threshold.TooLate && j.comparable(f, &j.facts[k.Start]) {
			all = append(all, late{i, k})
		}
	}
	for _, k := range c.campaigns {
		for v := range k.Voters {
			add(k.Voters[v].Received, k)
			if k.Voters[v].Answered != k.Voters[v].Received {
				add(k.Voters[v].Answered, k)
			}
		}
	}
	for _, together := range j.grouped(all) {
		first := slices.MinFunc(together, func(a, b late) int { return cmp.Compare(a.fact, b.fact) })
		from := &j.facts[first.fact]
		v := draft{kind: check.LateLine, group: c.group, from: from.At, to: from.At, nodes: []roster.NodeIndex{from.Node}}
		for _, l := range together {
			f := &j.facts[l.fact]
			v.to = max(v.to, f.At)
			v.refs = append(v.refs, f.Ref)
			v.nodes = append(v.nodes, l.k.Node)
		}
		j.lateText(c, &v, first.fact, first.k, len(together))
	}
}

// grouped puts late lines of a node that come within a second of the first of them into groups, in the order of the
// first ones. In a group they stay as they were.
func (j *pass) grouped(all []late) (groups [][]late) {
	order := make([]int, len(all))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(all[a].fact, all[b].fact) })
	type group struct {
		from   corrected.Time
		places []int
	}
	var met []*group
	open := map[roster.NodeIndex]*group{} // by node
	for _, i := range order {
		f := &j.facts[all[i].fact]
		g := open[f.Node]
		if g == nil || f.At.Sub(g.from) >= threshold.TooLate {
			g = &group{from: f.At}
			open[f.Node] = g
			met = append(met, g)
		}
		g.places = append(g.places, i)
	}
	for _, g := range met {
		slices.Sort(g.places)
		var lines []late
		for _, i := range g.places {
			lines = append(lines, all[i])
		}
		groups = append(groups, lines)
	}
	return groups
}

func (j *pass) lateText(c *raftGroup, v *draft, first int, k *election.Campaign, n int) {
	f := &j.facts[first]
	what := "a vote request"
	if f.Kind == text.Votes {
		what = "its answer to a vote request"
	}
	v.text = j.name(f.Node) + " logged " + what + " for term " + format.Number(k.Term) + check.OfGroup(c.group) + " late, " +
		j.later(k.Node, j.facts[k.Start].At, f.Node, f.At) + " after " + j.name(k.Node) + " had started that election" + j.because(f.Node, f.At) +
		". The election was already decided, so "
	if n > 1 {
		v.text += "these " + format.Number(uint64(n)) + " lines did not change it"
	} else {
		v.text += "this line did not change it"
	}
	j.add(*v)
}

// lateTerms finds nodes that learn of a term seconds after another knew it. One whose process did not run has missed
// nothing that it could have heard; nor has one whose replica was shut down, as a Kudu master has those deleted that their group
// has left ("Raft consensus is shut down!"), until it holds one again.
func (j *pass) lateTerms(c *raftGroup) {
	begun := map[uint64]bool{}
	var terms []*timeline.Fact // the first that anybody shows of each term
	for _, i := range c.facts {
		if f := &j.facts[i]; timeline.OwnTerm(f) > 0 && !begun[timeline.OwnTerm(f)] {
			begun[timeline.OwnTerm(f)] = true
			terms = append(terms, f)
		}
	}
	heights := newPeaks(len(terms), func(i int) (uint64, roster.NodeIndex) { return timeline.OwnTerm(terms[i]), terms[i].Node })
	own := map[roster.NodeIndex]uint64{} // by node, 0 when it is not known
	since, spoke := map[roster.NodeIndex]corrected.Time{}, map[roster.NodeIndex]corrected.Time{}
	shown := 0 // how many of terms so far
	for _, i := range c.facts {
		f := &j.facts[i]
		term := timeline.OwnTerm(f)
		if term == 0 {
			continue
		}
		if shown < len(terms) && terms[shown] == f {
			shown++
		}
		was := own[f.Node]
		if numeric.AnyBetween(c.stops[f.Node], spoke[f.Node], f.At) {
			was = 0
		}
		own[f.Node], spoke[f.Node] = max(was, term), f.At
		if term <= was {
			continue
		}
		began := since[f.Node]
		if since[f.Node] = f.At; was == 0 {
			continue
		}
		at := heights.first(0, was, f.Node)
		if at < 0 || at >= shown {
			continue
		}
		first := terms[at]
		missed := timeline.OwnTerm(first)
		if f.At.Sub(max(first.At, began)) < threshold.TooLate || !j.comparable(f, first) || j.restartedWithin(f.Node, first.At, f.At) {
			continue
		}
		how := " had moved on to term "
		if first.Kind == text.Stands || first.Kind == text.RoleIs && first.Statement.Role == trace.Leader {
			how = " had begun term "
		}
		words := j.name(f.Node) + " stayed in term " + format.Number(was) + check.OfGroup(c.group) + " for " + j.later(first.Node, first.At, f.Node, f.At) + " after " +
			j.name(first.Node) + how + format.Number(missed) + j.because(f.Node, f.At)
		j.add(draft{kind: check.LateTerm, group: c.group, from: first.At, to: f.At, nodes: []roster.NodeIndex{f.Node, first.Node},
			refs: []logfile.Ref{f.Ref, first.Ref}, text: words})
	}
}
