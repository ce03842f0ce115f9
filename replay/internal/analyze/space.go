package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/text"
)

// fullDatabase is what the nodes of one cluster say of their quota.
type fullDatabase struct {
	draft
	quota string
}

// noSpace finds clusters in which a database has reached its quota. etcd then refuses all writes until somebody has freed space and
// disarmed the alarm, of which no line tells.
func (j *pass) noSpace() {
	var all []*fullDatabase
	of := map[int]*fullDatabase{} // by cluster
	add := func(n roster.NodeIndex, when corrected.Span, ref logfile.Ref) *fullDatabase {
		cluster := j.roster.Nodes[n].Cluster
		if of[cluster] == nil {
			of[cluster] = &fullDatabase{draft: draft{kind: check.NoSpace, from: when.From, to: when.To}}
			all = append(all, of[cluster])
		}
		v := of[cluster]
		v.from, v.to, v.nodes, v.refs = min(v.from, when.From), max(v.to, when.To), append(v.nodes, n), append(v.refs, ref)
		return v
	}
	for i := range j.facts {
		if f := &j.facts[i]; f.Says(text.Full) {
			if v := add(f.Node, corrected.Span{From: f.At, To: f.At}, f.Ref); v.quota == "" && f.Statement.Text != "" {
				v.quota = " of " + f.Statement.Text
			}
		}
	}
	for _, g := range j.warnings.Groups { // the line that raised the alarm may be long gone
		if g.Reason == text.ReasonNoSpace && g.Node != roster.None {
			add(g.Node, g.Span(), g.Refs[0])
		}
	}
	for _, v := range all {
		v.text = "the database of " + j.names(v.nodes) + " reached its quota" + v.quota +
			": the cluster refuses writes until space is freed and the NOSPACE alarm is disarmed"
		if inVain := j.defragmentedInVain(v); len(inVain) > 0 {
			v.text, v.refs = v.text+"; defragmenting freed nothing", append(v.refs, inVain...)
		}
		j.add(v.draft)
	}
}

// defragmentedInVain returns the lines of the defragmentations since a database was full, unless one of them freed space.
func (j *pass) defragmentedInVain(v *fullDatabase) (refs []logfile.Ref) {
	for _, n := range slices.Compact(slices.Sorted(slices.Values(v.nodes))) {
		for _, i := range j.from(j.byNode[n], v.from) {
			if f := &j.facts[i]; f.Statement.Reason == text.ReasonDefragmented {
				if f.Statement.Index > 0 {
					return nil
				}
				refs = append(refs, f.Ref)
			}
		}
	}
	return refs
}
