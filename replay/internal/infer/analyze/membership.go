package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// change is that a node, by the identity that it had then, became part of its cluster, or is none any more.
type change struct {
	cluster int
	id      string
	what    claim.Kind
}

// membershipLog is the search for changes in who belongs to a cluster.
type membershipLog struct {
	*pass
	told      map[change]*claim.Claim
	announced map[change]bool // departures that the leaving node logged itself, which joins reports
	all       []*claim.Claim
	learners  []*timeline.Fact // by node: the last one that it saw admitted and that may have no vote yet
	ready     []int64          // by node: the beginning of its last process that has caught up
}

// memberships finds who was taken into a cluster and out of it, by those that belong to it. A node that starts goes once more through
// the changes before: these lines tell nothing of when they were.
func (j *pass) memberships() {
	r := &membershipLog{
		pass:      j,
		told:      map[change]*claim.Claim{},
		announced: map[change]bool{},
		learners:  make([]*timeline.Fact, len(j.Roster.Nodes)),
		ready:     make([]int64, len(j.Roster.Nodes)),
	}
	for i := range j.Facts {
		f := &j.Facts[i]
		if f.Statement == nil {
			continue
		}
		if f.Statement.Reason == text.ReasonForcedCluster {
			j.add(check.JoinPhase, claim.New(claim.ForcedAlone).Of(f.Node).During(f.At, f.At).By(f.Ref))
		}
		if timeline.CaughtUp(f) {
			l, _ := j.Process(f.Node, f.Raw)
			r.ready[f.Node] = l.From
		} else if id, what := r.changed(f); what != claim.None {
			r.says(f, id, what)
		}
	}
	for _, v := range r.all {
		if len(v.Lines) > 1 || v.Kind != claim.LeftRing { // gossip may have misled one node alone
			j.add(check.JoinPhase, *v).Routine = true
		}
	}
}

// changed returns who became a member or is none any more by a statement. Who leaves the ring tells that itself; see joins.
func (r *membershipLog) changed(f *timeline.Fact) (id string, what claim.Kind) {
	switch {
	case f.Statement.Reason == text.ReasonRoleUnstated:
	case f.Kind == text.Admits && f.Statement.Peer != "":
		if l := r.learners[f.Node]; l == nil || l.Statement.Role != trace.Learner || f.Statement.Role == trace.Learner {
			r.learners[f.Node] = f
		}
		if f.Statement.Role == trace.Learner {
			return f.Statement.Peer, claim.AddedAsLearner
		}
		return f.Statement.Peer, claim.Added
	case f.Kind == text.Admits && r.learners[f.Node] != nil: // the line does not name it, and there is but one at a time
		l := r.learners[f.Node]
		r.learners[f.Node] = nil
		return l.Statement.Peer, claim.Promoted
	case f.Statement.Reason == text.ReasonMemberRemoved:
		return f.Statement.Peer, claim.TakenOut
	case f.Kind != text.Phase:
	case f.Peer == roster.None || f.Peer == f.Node:
		if way, _, _ := stage(f); way == text.ReasonLeaving {
			r.announced[r.leaves(f.Node)] = true
			delete(r.told, r.leaves(f.Node))
		}
	case f.Statement.Reason == text.ReasonTokensRemoved:
		return r.Node(f.Peer).ID, claim.LeftRing
	case timeline.IsNewPeer(f), f.Statement.Reason == text.ReasonNormal:
		delete(r.announced, r.leaves(f.Peer))
		if v := r.told[r.leaves(f.Peer)]; v != nil {
			v.Lines = nil // it is back
			delete(r.told, r.leaves(f.Peer))
		}
	}
	return "", claim.None
}

func (r *membershipLog) leaves(n roster.NodeIndex) change {
	return change{r.Node(n).Cluster, r.Node(n).ID, claim.LeftRing}
}

func (r *membershipLog) says(f *timeline.Fact, id string, what claim.Kind) {
	n, ok := r.Roster.Index[id]
	l, _ := r.Process(f.Node, f.Raw)
	replays := l.Started && r.ready[f.Node] != l.From && !r.Node(f.Node).Profile.LogsChangesOnce
	if !ok || replays {
		return
	}
	c := change{r.Node(f.Node).Cluster, id, what}
	if r.announced[c] {
		return
	}
	v := r.told[c]
	if v == nil {
		v = new(claim.New(what).Of(n).During(f.At, f.At))
		r.told[c], r.all = v, append(r.all, v)
	}
	v.Spans[0].To.At, v.Lines = f.At, append(v.Lines, f.Ref)
}

// clusterRecreated tells of clusters whose terms count from the beginning again.
func (j *pass) clusterRecreated() {
	for _, g := range j.Generations {
		says, from, to, term := claim.New(claim.BeganAnew).Known(claim.Inferred), corrected.Time(timeline.Forever), evidence.Dawn, uint64(0)
		for _, c := range g.Members {
			from, to = min(from, j.Corrected(c.Node, c.From)), max(to, j.Corrected(c.Node, c.Now.Raw))
			says.Nodes, says.Lines, term = append(says.Nodes, c.Node), append(says.Lines, c.Last.Ref, c.Now.Ref), max(term, c.Last.Statement.Term)
		}
		slices.Sort(says.Nodes)
		j.add(check.ClusterRecreated, says.With("term", claim.Number(term)).During(from, to))
	}
}

var notJoined, published = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNotJoined }), evidence.OfKind(text.Named)

// endedBy reports whether a line is of a process's stop, or of a later process. A member also names itself then.
func (j *pass) endedBy(n roster.NodeIndex, from, at corrected.Time) bool {
	stops := j.Stated(n, evidence.Stopping).Within(from, at+threshold.TooLate)
	return len(stops) > 0 || j.Started(n, from, at+threshold.StartBanner)
}

// failedJoins finds members that run, and cannot get their cluster to take note of that. Until it has they serve no client.
func (j *pass) failedJoins(n roster.NodeIndex) {
	for _, tries := range j.Stated(n, notJoined).Split(func(before, next *timeline.Fact) bool {
		return next.At.Sub(before.At) > episodeGap || j.Started(n, before.At, next.At)
	}) {
		says := claim.New(claim.NotJoined).
			With("lasted", claim.AtLeast(tries.Last().At.Sub(tries[0].Began()))).
			Of(n).Over(claim.Unended(claim.At(tries[0].At), tries.Last().At)).By(tries.Telling()...)
		joined := j.Stated(n, published).After(says.To()).First()
		if joined != nil && !j.endedBy(n, says.From(), joined.At) {
			says = says.During(says.From(), joined.At).By(joined.Ref)
		}
		if says.Span().Open || len(tries) > 1 { // one attempt may time out while a cluster forms
			j.add(check.NotJoined, says)
		}
	}
}
