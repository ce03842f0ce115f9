package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/roster"
)

// All returns every analyzer that reports findings. Of findings of one kind and time, that of the earlier analyzer comes first.
func All() []*Analyzer {
	return []*Analyzer{
		cutOff,
		{"storm", "Three rounds of campaigns or more without a winner, within 30 s.", kinds(check.ElectionStorm), []*Analyzer{groups, cutOff}, func(p *pass) any {
			explained := resultOf[partitions](p, cutOff)
			return eachGroup(func(p *pass, g *raftGroup) { p.storms(g, explained) })(p)
		}},
		ofGroups("quorum", "A group had no leader, as a majority did not answer or did not run.", (*pass).quorums, check.LostQuorum),
		ofGroups("leader-alone", "A leader could not reach a majority of its followers.", (*pass).leaderAlone, check.LostQuorum),
		ofGroups("late-decision", "A campaign was decided long after another had settled the term.", (*pass).lateDecisions, check.LateElection),
		ofGroups("late-line", "A node read or answered calls for votes long after they were sent.", (*pass).lateLines, check.LateLine),
		ofGroups("late-term", "A node learnt of a term long after the others.", (*pass).lateTerms, check.LateTerm),
		ofAll("doubtful-pause", "A silence that the network or a slow disk explains as well as a pause.", (*pass).doubtfulPauses, check.DoubtfulPause),
		peerViews,
		ofNodes("handover", "A leader that was not stopping handed its place to another member, or failed to.", (*pass).handovers, check.Handover),
		ofNodes("false-restart", "A node says that a peer has restarted, which ran on.", (*pass).falseRestarts, check.FalseRestart),
		ofNodes("stated-pause", "A failure detector states a pause that its node's own lines contradict or do not show.", (*pass).falsePauses, check.FalsePause, check.DoubtfulPause),
		ofNodes("ring-movement", "The phases in which a node joined or left a ring.", (*pass).joins, check.JoinPhase),
		ofNodes("electorate", "A Paxos promise told a coordinator of a replica that it did not know.", (*pass).electorates, check.ElectorateMismatch),
		ofNodes("slow-disk", "A node warns that its disk was slow.", (*pass).slowDisks, check.SlowDisk),
		ofNodes("late-heartbeats", "A leader was late with its heartbeats again and again.", (*pass).lateHeartbeats, check.SlowDisk),
		ofAll("slow-requests", "A node logged three slow, timed out or dropped requests or more, each line within 5 min of the one before, while no node was paused or down.", (*pass).slowRequests, check.SlowRequests),
		ofNodes("garbage-collection", "A garbage collection stopped a node for a second or more.", (*pass).garbageCollections, check.GCPause),
		ofGroups("deposed", "A leader that ran had to step down for a higher term that nobody won.", (*pass).deposedLeaders, check.LeaderDeposed),
		ofGroups("churn", "Five new leaders or more, each within 10 min of the one before, that no pause, restart or handover explains.", (*pass).leaderChurn, check.LeaderChurn),
		removedMembers, certificates, clockWarnings, clusterIDs,
		ofNodes("not-joined", "A member of etcd ran, but could not announce itself to its cluster.", (*pass).failedJoins, check.NotJoined),
		ofAll("peer-error", "A node states why it cannot reach a peer that is not known to be paused or down: for 10 s, or without ever having heard from it.", (*pass).peerErrors, check.PeerError),
		identities,
		ofNodes("fatal-error", "A process failed to start, or ended by an error. In an etcd journal also one that was killed, such as by the OOM killer.",
			(*pass).fatalErrors, check.FatalError),
		noSpace,
		ofAll("membership", "A member was added, promoted or removed, or forced to go on alone.", (*pass).memberships, check.JoinPhase),
		ofAll("late-view", "A node saw a peer come up long after that saw it.", (*pass).lateViews, check.LateView),
		ofAll("unreachable", "A node's log ends when others lose contact with it, and it never logs again.", (*pass).lostForGood, check.PeerView),
		ofAll("hard-state", "A node voted twice in a term, or its term went back.", (*pass).hardStates, check.DoubleVote, check.TermRegression),
		ofAll("clock-error", "Pairs of lines that no offset, drift or step of the clocks explains.", (*pass).clockDoubts, check.ClockUnrepairable),
		ofAll("clock-set-back", "A log's own stamps go back.", (*pass).backSteps, check.ClockStep),
		ofAll("cluster-recreated", "All members began again in term 1.", (*pass).clusterRecreated, check.ClusterRecreated),
		ofAll("clock-step", "Messages between nodes show that a clock was set.", (*pass).clockSteps, check.ClockStep),
		ofAll("undated-answer", "A line without a stamp says that a table which was created does not exist.", (*pass).undated, check.NotFoundAfterCreate),
		{"trace", "What the trace alone shows: wrong answers, two leaders, and terms without a leader.",
			kinds(check.NotFoundAfterCreate, check.StaleRead, check.Contradiction, check.DualLeader, check.StaleLeader, check.BurntTerm, check.ElectionSafety),
			[]*Analyzer{groups, identities}, func(p *pass) any {
				p.reportChecked(resultOf[[]*raftGroup](p, groups), resultOf[[]diskLoss](p, identities))
				return nil
			}},
		repeatedErrors,
	}
}

// The analyzers that others require.
var (
	groups = &Analyzer{Name: "groups", Doc: "Indexes the facts by raft group.", run: func(p *pass) any { return p.raftGroups() }}

	cutOff = &Analyzer{"cut-off", "Some nodes and the others lost each other while both sides ran.", kinds(check.CutOff), []*Analyzer{groups}, func(p *pass) any {
		return p.cutOff(resultOf[[]*raftGroup](p, groups))
	}}

	peerViews = &Analyzer{"peer-view", "A node held a peer to be down. A failure detector's views across a partition are told as that.",
		kinds(check.PeerView), []*Analyzer{cutOff}, func(p *pass) any {
			search := viewSearch{p, resultOf[partitions](p, cutOff)}
			for n := range roster.ByNode(p.roster.Nodes) {
				search.views(n)
			}
			return nil
		}}

	identities = &Analyzer{"identity", "A node came back with another identity, or at another address.", kinds(check.IdentityChanged, check.AddressChanged), nil,
		func(p *pass) any {
			search := identitySearch{pass: p}
			for n := range roster.ByNode(p.roster.Nodes) {
				search.identities(n)
			}
			return search.diskLosses
		}}
)

func kinds(all ...string) []string { return all }

func eachGroup(look func(*pass, *raftGroup)) func(*pass) any {
	return func(p *pass) any {
		for _, g := range resultOf[[]*raftGroup](p, groups) {
			look(p, g)
		}
		return nil
	}
}

// ofGroups returns an analyzer that looks at one raft group at a time.
func ofGroups(name, doc string, look func(*pass, *raftGroup), kinds ...string) *Analyzer {
	return &Analyzer{name, doc, kinds, []*Analyzer{groups}, eachGroup(look)}
}

// ofNodes returns an analyzer that looks at one node at a time.
func ofNodes(name, doc string, look func(*pass, roster.NodeIndex), kinds ...string) *Analyzer {
	return ofAll(name, doc, func(p *pass) {
		for n := range roster.ByNode(p.roster.Nodes) {
			look(p, n)
		}
	}, kinds...)
}

func ofAll(name, doc string, look func(*pass), kinds ...string) *Analyzer {
	return &Analyzer{name, doc, kinds, nil, func(p *pass) any {
		look(p)
		return nil
	}}
}

// These read warnings, and so have work even where no line made a statement.
var (
	removedMembers = ofAll("removed", "A member was told that it has been removed from its cluster.", (*pass).removedMembers, check.MemberRemoved)
	certificates   = ofAll("certificate", "A warning says that a TLS handshake failed.", (*pass).certificateFailures, check.TLSFailure)
	clockWarnings  = ofAll("clock-warning", "A warning says that a clock is off.", (*pass).clockDifferences, check.ClockDifference)
	clusterIDs     = ofAll("cluster-id", "A warning says that a peer belongs to another cluster.", (*pass).clusterMismatches, check.ClusterMismatch)
	noSpace        = ofAll("no-space", "A database reached its quota.", (*pass).noSpace, check.NoSpace)
	repeatedErrors = ofAll("repeated-error", "Most of a node's log is one error, and no analyzer above found anything in its cluster.", (*pass).repeatedErrors, check.RepeatedError)
	statedCauses   = []*Analyzer{removedMembers, certificates, clockWarnings, clusterIDs, noSpace, repeatedErrors}
)
