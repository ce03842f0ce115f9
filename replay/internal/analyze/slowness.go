package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// episodeGap ends an episode of slowness, in microseconds: what comes later is told apart, so that a finding says when it was.
const episodeGap = 300_000_000

// episodes returns some of a node's facts, cut where none came for episodeGap.
func (j *pass) episodes(n roster.NodeIndex, wanted func(*timeline.Fact) bool) (all [][]*timeline.Fact) {
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if !wanted(f) {
			continue
		}
		if last := len(all) - 1; last >= 0 && f.At.Sub(all[last][len(all[last])-1].At) <= episodeGap {
			all[last] = append(all[last], f)
		} else {
			all = append(all, []*timeline.Fact{f})
		}
	}
	return all
}

// durations returns the times that facts state, sorted.
func durations(facts []*timeline.Fact) (all []int64) {
	for _, f := range facts {
		if f.Statement.Length > 0 {
			all = append(all, f.Statement.Length)
		}
	}
	slices.Sort(all)
	return all
}

func median(sorted []int64) int64 { return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2 }

// episodeDraft rests on the first line of each template, so that it accounts for all of them, and on the slowest.
func (j *pass) episodeDraft(kind string, episode []*timeline.Fact) draft {
	v := draft{kind: kind, from: episode[0].At, to: episode[len(episode)-1].At, nodes: []roster.NodeIndex{episode[0].Node}}
	worst := slices.MaxFunc(episode, func(a, b *timeline.Fact) int { return cmp.Compare(a.Statement.Length, b.Statement.Length) })
	v.refs = append(v.refs, worst.Ref)
	seen := map[uint16]bool{}
	for i, f := range episode {
		const first = 10
		if i < first || !seen[f.Statement.Warning] {
			seen[f.Statement.Warning], v.refs = true, append(v.refs, f.Ref)
		}
	}
	return v
}

// outages returns for each cluster when one of its nodes was paused or down.
func (j *pass) outages() map[int]timeline.Spans {
	spans, all := map[int][]corrected.Span{}, map[int]timeline.Spans{}
	for n, p := range j.indexes {
		cluster := j.roster.Nodes[n].Cluster
		spans[cluster] = append(spans[cluster], gapsOf(p.pauses)...)
		for i, from := range p.down.From {
			if p.down.Reach[i] != timeline.Forever {
				spans[cluster] = append(spans[cluster], corrected.Span{From: from, To: p.down.Reach[i]})
			}
		}
	}
	for cluster := range spans {
		all[cluster] = timeline.NewSpans(spans[cluster])
	}
	return all
}

// garbageCollections finds those that stopped a node for as long as a pause lasts at least.
func (j *pass) garbageCollections(n roster.NodeIndex) {
	long := func(f *timeline.Fact) bool {
		return f.Says(text.Paused) && f.Statement.Reason == text.ReasonGarbage && f.Statement.Length >= threshold.ShortestPause
	}
	for _, episode := range j.episodes(n, long) {
		v, took := j.episodeDraft(check.GCPause, episode), durations(episode)
		v.from = max(j.facts[0].At, v.from.Add(-episode[0].Statement.Length))
		if v.text = j.name(n) + " was paused for " + format.Duration(took[0]) + " by a garbage collection"; len(took) > 1 {
			v.text = j.name(n) + " was paused by " + trace.Counted(len(took), "garbage collection") + " within " + format.Duration(v.to.Sub(v.from)) +
				": up to " + format.Duration(took[len(took)-1]) + ", median " + format.Duration(median(took))
		}
		j.add(v)
	}
}
