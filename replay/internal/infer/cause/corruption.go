package cause

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

var corrupt = evidence.Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonCorrupt || f.Statement.Reason == text.ReasonDiffersFromMajority
})

// corruption finds etcd clusters whose members hold different data. If no line says which member differs, the fault
// names the members that log the alarm.
//
//	found hash mismatch
//	alarm CORRUPT raised by peer …
func (f *finder) corruption() {
	f.alarms(corrupt, text.ReasonCorrupt, func(says claim.Claim, lines []alarmLine) *Fault {
		difference, known := f.difference(lines)
		if known {
			says.Nodes = difference.Nodes
		}
		says.Kind = claim.Corrupt
		if says.Span().Open && !f.logsDisarming(lines[0]) {
			says.Kind = claim.CorruptEndUnlogged
		}
		says = says.With("difference", claim.If(known, difference))
		return f.stated(check.Corruption, says, "corrupt cluster")
	})
}

// difference decides which members hold the wrong data. The leader logs every follower whose hash differs from its own,
// so a corrupt leader accuses healthy members. If the accused are a majority and share a hash, the leader is at fault.
func (f *finder) difference(lines []alarmLine) (says claim.Claim, known bool) {
	var minority, followers, leaders claim.Nodes
	for _, l := range lines {
		switch {
		case l.peer == roster.None:
		case l.stated.Reason == text.ReasonDiffersFromMajority:
			minority = withNode(minority, l.peer)
		default:
			followers = withNode(followers, l.peer)
			leaders = withNode(leaders, l.node)
		}
	}
	if len(minority) > 0 {
		return claim.New(claim.DiffersFromMajority).Of(minority...), true
	}
	if len(followers) == 0 {
		return claim.Claim{}, false
	}

	majority := len(f.Members(leaders[0]))/2 + 1
	if leader, agreeing := largestAgreement(lines); len(agreeing) >= majority {
		return claim.New(claim.DiffersFromAgreeing).With("peers", agreeing).Of(leader), true
	}
	if len(followers) < majority && len(leaders) == 1 {
		return claim.New(claim.DiffersFromLeader).With("peers", leaders).Of(followers...), true
	}
	all := followers
	for _, leader := range leaders {
		all = withNode(all, leader)
	}
	return claim.New(claim.DiffersUndecided).Of(all...), true
}

// largestAgreement returns the largest set of followers that agree on a hash which differs from their leader's.
func largestAgreement(lines []alarmLine) (leader roster.NodeIndex, agreeing claim.Nodes) {
	type answer struct {
		leader roster.NodeIndex
		hash   uint64
	}
	gave := map[answer]claim.Nodes{}
	for _, l := range lines {
		if l.peer == roster.None || l.stated.Index == 0 {
			continue
		}
		a := answer{leader: l.node, hash: l.stated.Index}
		gave[a] = withNode(gave[a], l.peer)
		if len(gave[a]) > len(agreeing) {
			leader, agreeing = l.node, gave[a]
		}
	}
	return leader, agreeing
}

// withNode adds a node to a sorted set.
func withNode(set claim.Nodes, n roster.NodeIndex) claim.Nodes {
	i, found := slices.BinarySearch(set, n)
	if found {
		return set
	}
	return slices.Insert(set, i, n)
}
