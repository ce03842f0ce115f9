package analyze

import (
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// change is that a node, by the identity that it had then, became part of its cluster, or is none any more.
type change struct {
	cluster  int
	id, what string
}

const leftRing = " is not in the ring any more"

// membershipLog is the search for changes in who belongs to a cluster.
type membershipLog struct {
	*pass
	told     map[change]*draft
	all      []*draft
	learners []*timeline.Fact // by node: the last one that it saw admitted and that may have no vote yet
	ready    []int64          // by node: the beginning of its last process that has caught up
}

// memberships finds who was taken into a cluster and out of it, by those that belong to it. A node that starts goes once more through
// the changes before: these lines tell nothing of when they were.
func (j *pass) memberships() {
	r := &membershipLog{pass: j, told: map[change]*draft{}, learners: make([]*timeline.Fact, len(j.roster.Nodes)), ready: make([]int64, len(j.roster.Nodes))}
	for i := range j.facts {
		f := &j.facts[i]
		if f.Statement == nil {
			continue
		}
		if f.Statement.Reason == text.ReasonForcedCluster {
			j.add(draft{kind: check.JoinPhase, from: f.At, to: f.At, nodes: []roster.NodeIndex{f.Node}, refs: []logfile.Ref{f.Ref}, text: j.name(f.Node) + " was " + text.Forced})
		}
		if caughtUp(f) {
			l, _ := j.lifeAt(f.Node, f.Raw)
			r.ready[f.Node] = l.From
		} else if id, what := r.changed(f); what != "" {
			r.says(f, id, what)
		}
	}
	for _, v := range r.all {
		if len(v.refs) > 1 || !strings.HasSuffix(v.text, leftRing) { // gossip may have misled one node alone
			j.add(*v)
		}
	}
}

// caughtUp reports whether a node says that it takes part: an etcd member publishes its name through raft, behind all that was before.
func caughtUp(f *timeline.Fact) bool {
	return f.Kind == text.Named && f.Statement.Node != "" && !strings.Contains(f.Statement.Text, ":") || f.Kind == text.Phase && f.Statement.Reason == text.ReasonStartupComplete
}

// changed returns who became a member or is none any more by a statement. Who leaves the ring tells that itself; see joins.
func (r *membershipLog) changed(f *timeline.Fact) (id, what string) {
	switch {
	case f.Kind == text.Admits && f.Statement.Peer != "":
		if l := r.learners[f.Node]; l == nil || l.Statement.Role != trace.Learner || f.Statement.Role == trace.Learner {
			r.learners[f.Node] = f
		}
		if f.Statement.Role == trace.Learner {
			return f.Statement.Peer, " was added to the cluster as a learner"
		}
		return f.Statement.Peer, " was added to the cluster"
	case f.Kind == text.Admits && r.learners[f.Node] != nil: // the line does not name it, and there is but one at a time
		l := r.learners[f.Node]
		r.learners[f.Node] = nil
		return l.Statement.Peer, " was a learner and has a vote now"
	case f.Statement.Reason == text.ReasonMemberRemoved:
		return f.Statement.Peer, " was removed from the cluster"
	case f.Kind != text.Phase:
	case f.Peer == roster.None || f.Peer == f.Node:
		if way, _, _ := stage(f); way == text.ReasonLeaving {
			r.told[r.leaves(f.Node)] = &draft{}
		}
	case f.Statement.Reason == text.ReasonTokensRemoved:
		return r.roster.Nodes[f.Peer].ID, leftRing
	case timeline.IsNewPeer(f), f.Statement.Reason == text.ReasonNormal:
		if v := r.told[r.leaves(f.Peer)]; v != nil {
			v.refs = nil // it is back
			delete(r.told, r.leaves(f.Peer))
		}
	}
	return "", ""
}

func (r *membershipLog) leaves(n roster.NodeIndex) change {
	return change{r.roster.Nodes[n].Cluster, r.roster.Nodes[n].ID, leftRing}
}

func (r *membershipLog) says(f *timeline.Fact, id, what string) {
	n, ok := r.roster.Index[id]
	if l, _ := r.lifeAt(f.Node, f.Raw); !ok || l.Started && r.ready[f.Node] != l.From {
		return
	}
	c := change{r.roster.Nodes[f.Node].Cluster, id, what}
	v := r.told[c]
	if v == nil {
		v = &draft{kind: check.JoinPhase, from: f.At, nodes: []roster.NodeIndex{n}, text: r.name(n) + what, routine: true}
		r.told[c], r.all = v, append(r.all, v)
	}
	v.to, v.refs = f.At, append(v.refs, f.Ref)
}
