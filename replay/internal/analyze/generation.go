package analyze

import (
	"math"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/format"
)

// clusterRecreated tells of clusters whose terms count from the beginning again.
func (j *pass) clusterRecreated() {
	for _, g := range j.generations {
		v := draft{kind: check.ClusterRecreated, from: math.MaxInt64}
		term := uint64(0)
		for _, c := range g.Members {
			v.from, v.to = min(v.from, j.Corrected(c.Node, c.From)), max(v.to, j.Corrected(c.Node, c.Now.Raw))
			v.nodes, v.refs, term = append(v.nodes, c.Node), append(v.refs, c.Last.Ref, c.Now.Ref), max(term, c.Last.Statement.Term)
		}
		slices.Sort(v.nodes)
		v.text = j.names(v.nodes) + " began again in term 1 after term " + format.Number(term) +
			": their data was restored from a snapshot or removed (inferred), so terms count from the beginning"
		j.add(v)
	}
}

// keyAt returns how facts of a moment know a raft group.
func (j *pass) keyAt(f check.Finding) string {
	key := f.Group
	for _, g := range j.generations {
		if f.Group == "" && g.Cluster == f.Cluster && j.Corrected(g.First, g.From) <= j.origin.Add(int64(f.From)) {
			key = g.Key
		}
	}
	return key
}
