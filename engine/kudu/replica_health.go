package kudu

import (
	"slices"

	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// A tablet's leader judges the health of the other replicas and reports it. The master decides what to do about it.

// noteWiped handles the error WRONG_SERVER_UUID, which shows that a peer's disk has been wiped. Like Kudu, it treats
// the replica as failed beyond recovery.
func (r *replica) noteWiped(server trace.NodeID) {
	member := r.memberOn(server)
	if member != r.server.member(server) && !slices.Contains(r.wiped, member) {
		r.wiped = append(r.wiped, member)
		r.dirty()
	}
}

// examine reassesses a peer's health, if this replica is the leader. When the peer has failed or recovered, it marks
// the tablet for the next report to the masters.
func (r *replica) examine(peer trace.NodeID) {
	if !r.leading {
		return
	}
	state := r.raft.HealthOf(r.memberOn(peer), r.server.silence())
	r.trackBehind(r.memberOn(peer), state == raftnode.FailedUnrecoverable)
	if slices.Contains(r.wiped, r.memberOn(peer)) {
		state = raftnode.FailedUnrecoverable
	}
	r.trackUnknown(peer, state)
	if state == raftnode.HealthUnknown {
		r.annotateSilence(peer)
	}
	silent := state >= raftnode.Failed
	name, health := r.server.uuid(peer), vocab.ConsideredHealthyNote
	i := slices.Index(r.failed, name)
	switch {
	case silent && i < 0:
		r.failed, health = append(r.failed, name), vocab.ConsideredFailedNote
	case !silent && i >= 0:
		r.failed = slices.Delete(r.failed, i, i+1)
	default:
		return
	}
	r.server.mark(r.tablet, r.server.record.EmitText(trace.Event{At: r.Now(), Kind: trace.Note, Node: r.server.id, Peer: peer,
		Group: r.group, Cause: r.raft.Cause()}, name+health))
}

// Abandoned is called when the leader stops sending calls to a peer. It examines the peer now, because no later call
// will trigger that.
func (r *replica) Abandoned(peer trace.NodeID) { r.examine(peer) }

// trackBehind maintains the list of members that need entries which the leader's log no longer has. The master evicts
// such members at once.
func (r *replica) trackBehind(member raftnode.Member, isBehind bool) {
	i := slices.Index(r.behind, member)
	switch {
	case isBehind && i < 0:
		r.behind = append(r.behind, member)
		r.server.note(r.group, r.server.uuid(member.Node())+" is behind the collected log", r.raft.Cause())
		r.dirty()
	case !isBehind && i >= 0:
		r.behind = slices.Delete(r.behind, i, i+1)
	}
}

// trackUnknown maintains the leader's list of voters whose health is unknown. Real Kudu tells the master of every
// change to that list at once. The model does so only when a voter turns out healthy and the tablet needs a replica
// added or evicted, because the master may be waiting for a healthy majority to do that.
func (r *replica) trackUnknown(peer trace.NodeID, health raftnode.Health) {
	name := r.server.uuid(peer)
	i := slices.Index(r.unknown, name)
	wasUnknown, isUnknown := i >= 0, health == raftnode.HealthUnknown
	if wasUnknown == isUnknown {
		return
	}
	members := r.raft.Members()
	if isUnknown {
		if members.Votes(r.memberOn(peer)) {
			r.unknown = append(r.unknown, name)
		}
		return
	}
	r.unknown = slices.Delete(r.unknown, i, i+1)
	needsChange := len(r.failed) > 0 || len(members.NonVoters) > 0 || len(members.Voters) != r.table.Replicas
	if health == raftnode.Healthy && needsChange {
		r.dirty()
	}
}
