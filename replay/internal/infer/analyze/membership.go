package analyze

import (
	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// change identifies one membership change: which node ID was added to, promoted in or removed from which cluster.
type change struct {
	cluster int
	id      string
	what    claim.Kind
}

// membershipLog collects the membership changes of all clusters, in one pass over the facts.
type membershipLog struct {
	*pass
	claims map[change]*claim.Claim
	// announced holds the departures from Cassandra's ring that the leaving node logged itself. They are skipped here,
	// because the method pass.joins reports them.
	announced map[change]bool
	all       []*claim.Claim
	// learners holds, for each node, the line in which it last logged adding a possible learner. A later line about a
	// promotion names no member, and is taken to mean that learner.
	learners []*timeline.Fact
}

// memberships reports the members that were added, promoted or removed, according to lines such as:
//
//	removed member <peer> from cluster …
//	Removing tokens … for <peer>
//
// A starting node replays earlier changes and logs them again, so its lines count only once it has caught up.
func (j *pass) memberships() {
	r := &membershipLog{
		pass:      j,
		claims:    map[change]*claim.Claim{},
		announced: map[change]bool{},
		learners:  make([]*timeline.Fact, len(j.Roster.Nodes)),
	}
	for i := range j.Facts {
		f := &j.Facts[i]
		if f.Statement == nil {
			continue
		}
		if f.Statement.Reason == text.ReasonForcedCluster {
			j.add(check.JoinPhase, claim.New(claim.ForcedAlone).Of(f.Node).During(f.At, f.At).By(f.Ref))
		}
		if id, what := r.changed(f); what != claim.None {
			r.addChange(f, id, what)
		}
	}
	for _, v := range r.all {
		// A departure from the ring needs two lines, because stale gossip may have misled a single node.
		if len(v.Lines) > 1 || v.Kind != claim.LeftRing {
			j.add(check.JoinPhase, *v).Routine = true
		}
	}
}

// changed returns the ID of the member that a fact adds, promotes or removes, and the kind of change. For any other
// fact it returns claim.None.
//
// It also updates the receiver, so facts must be passed in order. It remembers learners until their promotion, and
// withdraws the claim that a Cassandra node left if the node returns. It notes when a node announces its own departure,
// because the method pass.joins reports those departures.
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
		if r.Node(f.Node).Profile.LogsChangesOnce { // hashicorp/raft logs AddVoter for old and new members alike.
			return f.Statement.Peer, claim.GivenVote
		}
		return f.Statement.Peer, claim.Added
	case f.Kind == text.Admits && r.learners[f.Node] != nil:
		// etcd's "promote member" line does not name the learner, but a cluster has only one at a time.
		l := r.learners[f.Node]
		r.learners[f.Node] = nil
		return l.Statement.Peer, claim.Promoted
	case f.Statement.Reason == text.ReasonMemberRemoved:
		return f.Statement.Peer, claim.TakenOut
	case f.Kind != text.Phase:
	case f.Peer == roster.None || f.Peer == f.Node:
		if way, _, _ := ringPhase(f); way == text.ReasonLeaving {
			r.announced[r.leaves(f.Node)] = true
			delete(r.claims, r.leaves(f.Node))
		}
	case f.Statement.Reason == text.ReasonTokensRemoved:
		return r.Node(f.Peer).ID, claim.LeftRing
	case timeline.IsNewPeer(f), f.Statement.Reason == text.ReasonNormal:
		delete(r.announced, r.leaves(f.Peer))
		if v := r.claims[r.leaves(f.Peer)]; v != nil {
			v.Lines = nil // The peer is back in the ring, so withdraw the claim that it left.
			delete(r.claims, r.leaves(f.Peer))
		}
	}
	return "", claim.None
}

func (r *membershipLog) leaves(n roster.NodeIndex) change {
	return change{r.Node(n).Cluster, r.Node(n).ID, claim.LeftRing}
}

func (r *membershipLog) addChange(f *timeline.Fact, id string, what claim.Kind) {
	n, ok := r.Roster.Index[id]
	if !ok || r.Replays(f) {
		return
	}
	c := change{r.Node(f.Node).Cluster, id, what}
	if r.announced[c] {
		return
	}
	v := r.claims[c]
	if v == nil {
		v = new(claim.New(what).Of(n).During(f.At, f.At))
		r.claims[c], r.all = v, append(r.all, v)
	}
	v.Spans[0].To.At, v.Lines = f.At, append(v.Lines, f.Ref)
}

// clusterRecreated reports the clusters that were set up again, so that their terms restarted at 1.
func (j *pass) clusterRecreated() {
	for _, g := range j.Generations {
		says := claim.New(claim.BeganAnew).Known(claim.Inferred)
		from, to, term := corrected.Time(timeline.Forever), evidence.Dawn, uint64(0)
		for _, c := range g.Members {
			from, to = min(from, j.Corrected(c.Node, c.From)), max(to, j.Corrected(c.Node, c.Now.Raw))
			says.Nodes = append(says.Nodes, c.Node)
			says.Lines = append(says.Lines, c.Last.Ref, c.Now.Ref)
			term = max(term, c.Last.Statement.Term)
		}
		sorting.Sort(says.Nodes)
		j.add(check.ClusterRecreated, says.With("term", claim.Number(term)).During(from, to))
	}
}

var (
	notJoined = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNotJoined })
	published = evidence.OfKind(text.Named)
)

// failedJoins reports etcd members that run but cannot announce themselves to their cluster. They serve no clients
// until they succeed.
//
//	failed to publish local member to cluster through raft
func (j *pass) failedJoins(n roster.NodeIndex) {
	for _, tries := range j.Stated(n, notJoined).Split(func(before, next *timeline.Fact) bool {
		return next.At.Sub(before.At) > episodeGap || j.Started(n, before.At, next.At)
	}) {
		says := claim.New(claim.NotJoined).
			With("lasted", claim.AtLeast(tries.Last().At.Sub(tries[0].Began()))).
			Of(n).Over(claim.Unended(claim.At(tries[0].At), tries.Last().At)).By(tries.Telling()...)
		joined := j.Stated(n, published).After(says.To()).First()
		if joined != nil && !j.EndedBy(n, says.From(), joined.At) {
			says = says.During(says.From(), joined.At).By(joined.Ref)
		}
		if says.Span().Open || len(tries) > 1 { // It is normal for one attempt to time out while a cluster forms.
			j.add(check.NotJoined, says)
		}
	}
}
