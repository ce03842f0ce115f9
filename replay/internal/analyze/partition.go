package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/tracegen"
)

// partitions is when each node was on the smaller side of a partition.
type partitions map[roster.NodeIndex]timeline.Spans

// covers reports whether a node was cut off at a moment.
func (p partitions) covers(n roster.NodeIndex, at corrected.Time) bool {
	_, ok := p[n].Open(at, at-1)
	return ok
}

// cutOff tells of the partitions that package cause has inferred.
func (j *pass) cutOff(groups []*raftGroup) partitions {
	spans, all := map[roster.NodeIndex][]corrected.Span{}, partitions{}
	for _, f := range j.faults {
		if len(f.Others) == 0 || f.Injected {
			continue
		}
		side := j.indexesOf(f.Nodes)
		for _, s := range f.Spans {
			j.reportCutOff(f, side, s.Span, groups)
			for _, n := range side {
				spans[n] = append(spans[n], s.Span)
			}
		}
	}
	for n := range spans {
		all[n] = timeline.NewSpans(spans[n])
	}
	return all
}

func (j *pass) indexesOf(ids []string) (all []roster.NodeIndex) {
	for _, id := range ids {
		all = append(all, j.roster.Index[id])
	}
	return all
}

// reportCutOff gives the time for which lines show the cut: from the first campaign of the smaller side to its last, if it had any.
func (j *pass) reportCutOff(f cause.Fault, side []roster.NodeIndex, during corrected.Span, groups []*raftGroup) {
	v := draft{kind: check.CutOff, from: during.From, to: during.To, nodes: side, refs: f.Refs}
	was, it, them := " was", "it", "it"
	if len(side) > 1 {
		was, it, them = " were", "they", "them"
	}
	long, how := " for about ", it+" and "+j.names(j.indexesOf(f.Others))+" did not hear each other, although both sides ran"
	if c, run := j.campaignsOf(side, during, groups); len(run) > 0 {
		first, last := &j.facts[run[0].Start], run[len(run)-1]
		if v.group, v.from, v.refs, long = c.group, first.At, nil, " for at least "; len(run) > 1 {
			v.to = j.facts[last.Start].At
		} else if last.Decided >= 0 {
			v.to = min(v.to, j.facts[last.Decided].At)
		}
		var leaders []roster.NodeIndex
		for _, k := range run {
			if l, ok := j.leading(c, j.facts[k.Start].At, side); ok {
				leaders = append(leaders, l)
			}
			v.refs = append(v.refs, j.facts[k.Start].Ref)
		}
		if how = it + " campaigned " + tracegen.Times(len(run)) + ", and nobody answered"; len(side) > 1 {
			how += " from the other side"
		}
		if len(leaders) > 0 {
			how += "; " + j.names(leaders) + " led meanwhile"
		}
	} else if f.Failures[0].Sign == evidence.MarkedDown {
		for _, b := range f.Failures {
			if b.Last <= during.To {
				v.from = max(v.from, b.Last)
			}
		}
		long, how = " for at least ", it+" saw "+j.names(j.indexesOf(f.Others))+" as down, and they saw "+them+" as down"
	}
	v.text = j.names(side) + was + " cut off from the others" + check.OfGroup(v.group) + long + format.Duration(v.to.Sub(v.from)) + ": " + how
	j.add(v)
}

// campaignsOf returns the campaigns of some nodes within a time, in the first group that has any. One just before its end was answered.
func (j *pass) campaignsOf(nodes []roster.NodeIndex, during corrected.Span, groups []*raftGroup) (*raftGroup, []*election.Campaign) {
	for _, c := range groups {
		var run []*election.Campaign
		first, _ := slices.BinarySearchFunc(c.campaigns, during.From, func(k *election.Campaign, at corrected.Time) int { return cmp.Compare(j.facts[k.Start].At, at) })
		for _, k := range c.campaigns[first:] {
			if j.facts[k.Start].At > during.To || j.facts[k.Start].At < during.To && j.facts[k.Start].At > during.To-threshold.ReorderWindow {
				break
			}
			if slices.Contains(nodes, k.Node) && c.attempt(k) {
				run = append(run, k)
			}
		}
		if len(run) > 0 {
			return c, run
		}
	}
	return nil, nil
}
