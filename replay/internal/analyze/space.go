package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/text"
)

// noSpace finds clusters in which a database has reached its quota. etcd then refuses all writes until somebody has freed space and
// disarmed the alarm, of which no line tells.
func (j *pass) noSpace() {
	var all []*draft
	of := map[int]*draft{} // by cluster
	for i := range j.facts {
		f := &j.facts[i]
		if !f.Says(text.Full) {
			continue
		}
		cluster := j.roster.Nodes[f.Node].Cluster
		v := of[cluster]
		if v == nil {
			v = &draft{kind: check.NoSpace, from: f.At, text: f.Statement.Text}
			of[cluster] = v
			all = append(all, v)
		}
		v.to, v.nodes, v.refs = f.At, append(v.nodes, f.Node), append(v.refs, f.Ref)
	}
	for _, v := range all {
		quota := ""
		if v.text != "" {
			quota = " of " + v.text
		}
		v.text = "the database of " + j.names(v.nodes) + " reached its quota" + quota +
			": the cluster refuses writes until space is freed and the alarm is disarmed"
		j.add(*v)
	}
}
