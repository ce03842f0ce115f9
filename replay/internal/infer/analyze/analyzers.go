package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
)

// All returns every analyzer. The order matters only for findings with the same kind and time, which are listed in the
// order of their analyzers.
func All() []*Analyzer {
	return slices.Concat(protocolAnalyzers(), operationalAnalyzers(), consistencyAnalyzers())
}

// protocolAnalyzers returns the analyzers of elections, failure detection and ring membership.
func protocolAnalyzers() []*Analyzer {
	return []*Analyzer{
		ofAll("cut-off",
			"Some nodes lost contact with the others, while both sides kept running.",
			(*pass).cutOff, check.CutOff),
		ofGroups("storm",
			"Three rounds of campaigns or more without a winner, within 30 s.",
			(*pass).storms, check.ElectionStorm),
		ofGroups("quorum",
			"A group had no leader, as a majority did not answer or did not run; or its leader could not reach a "+
				"majority.",
			(*pass).quorums, check.LostQuorum),
		ofGroups("late-decision",
			"A campaign was decided long after another had settled the term.",
			(*pass).lateDecisions, check.LateElection),
		ofGroups("late-line",
			"A node read or answered vote requests long after they were sent.",
			(*pass).lateLines, check.LateLine),
		ofGroups("late-term", "A node learnt of a term long after the others.", (*pass).lateTerms, check.LateTerm),
		ofAll("doubtful-pause",
			"A node's log is silent, but a pause is not the only explanation.",
			(*pass).doubtfulPauses, check.DoubtfulPause),
		ofNodes("peer-view",
			"A node considered a peer down. If a partition explains that, the partition is reported instead.",
			(*pass).views, check.PeerView),
		ofNodes("handover",
			"A leader that was not shutting down transferred its leadership, or failed to.",
			(*pass).handovers, check.Handover),
		ofNodes("false-restart",
			"A node says that a peer has restarted, although that peer kept running.",
			(*pass).falseRestarts, check.FalseRestart),
		ofNodes("stated-pause",
			"A failure detector states a pause that its node's own lines contradict or do not show, or that is only the time "+
				"since its start.",
			(*pass).falsePauses, check.FalsePause, check.DoubtfulPause),
		ofNodes("ring-movement", "The phases in which a node joined or left a ring.", (*pass).joins, check.JoinPhase),
		ofNodes("peer-bootstrap",
			"A node whose log is missing asked another node for its data.",
			(*pass).peerBootstraps, check.JoinPhase),
		ofNodes("forced-config",
			"An operator forced a configuration on tablets of Kudu.",
			(*pass).forcedConfigs, check.JoinPhase),
		ofNodes("electorate",
			"A Paxos promise told a coordinator of a replica that it did not know.",
			(*pass).electorates, check.ElectorateMismatch),
	}
}

// operationalAnalyzers returns the analyzers of slowness, unstable leadership, logged errors and maintenance.
func operationalAnalyzers() []*Analyzer {
	return []*Analyzer{
		ofCauses("slow-disk",
			"A node warns that its disk was slow, or a leader was late with its heartbeats again and again.",
			check.SlowDisk),
		ofAll("slow-requests",
			"A node logged three slow, timed out or dropped requests or more, each line within 5 min of the one "+
				"before, while no node was paused or down.",
			(*pass).slowRequests, check.SlowRequests),
		ofCauses("garbage-collection", "A garbage collection took a second or more.", check.GCPause),
		ofGroups("deposed",
			"A running leader had to step down for a higher term that nobody won.",
			(*pass).deposedLeaders, check.LeaderDeposed),
		ofGroups("lost-leader",
			"A line says that a leader was lost, and the logs are too short to show a change of leader or a time "+
				"without one.",
			(*pass).lostLeaders, check.LeaderLost),
		ofGroups("churn",
			"Five new leaders or more, each within 10 min of the one before, that no pause, restart or handover "+
				"explains.",
			(*pass).leaderChurn, check.LeaderChurn),
		ofCauses("removed", "A member was told that it has been removed from its cluster.", check.MemberRemoved),
		ofCauses("certificate", "A warning says that a TLS handshake failed.", check.TLSFailure),
		ofCauses("clock-warning", "A warning says that a clock is off.", check.ClockDifference),
		ofCauses("cluster-id",
			"A warning says that a peer belongs to another cluster, or Kudu's masters log different cluster IDs "+
				"and so have two catalogs.",
			check.ClusterMismatch),
		ofNodes("not-joined",
			"A member of etcd ran, but could not announce itself to its cluster.",
			(*pass).failedJoins, check.NotJoined),
		ofCauses("peer-error",
			"A node states why it cannot reach a peer that is not known to be paused or down: for 10 s, or "+
				"without ever having heard from it.",
			check.PeerError),
		ofNodes("identity",
			"A node came back with another identity, or at another address.",
			(*pass).identities, check.IdentityChanged, check.AddressChanged),
		ofCauses("fatal-error",
			"A process failed to start, or ended by an error. In an etcd journal also one that was killed, such "+
				"as by the OOM killer.",
			check.FatalError),
		ofCauses("no-space", "A database reached its quota. That lasts until the alarm is disarmed.", check.NoSpace),
		ofCauses("corruption",
			"The data of etcd's members differ, or a log segment of Kudu is corrupt.",
			check.Corruption),
		ofCauses("disk-failure",
			"A data directory of Kudu failed or is full, Cassandra applied its disk or commit failure policy, or "+
				"hashicorp/raft could not write its log.",
			check.DiskFailure),
		ofCauses("failed-request",
			"etcd failed to defragment or refused a change of members; Kudu refused calls for its memory limit or "+
				"a full queue, or a master that does not lead did.",
			check.FailedRequest),
		ofCauses("maintenance", "A member of etcd defragmented its database, or sent a snapshot.", check.Maintenance),
		ofAll("tablet-operations",
			"A tablet server of Kudu was added, quiesced or in maintenance mode, or replicas of healthy tablets "+
				"were moved.",
			(*pass).tabletOperations, check.Maintenance),
		ofAll("membership",
			"A member was added, promoted or removed, or forced to go on alone.",
			(*pass).memberships, check.JoinPhase),
		ofNodes("late-view", "A node marked a peer as up long after that peer had marked it as up.", (*pass).lateViews, check.LateView),
		ofNodes("failed-connections",
			"A node of Cassandra kept failing to connect to a peer that it did not mark as down.",
			(*pass).failedConnections, check.PeerView),
		ofNodes("unreachable",
			"A node's log ends when others lose contact with it.",
			(*pass).unreached, check.PeerView),
	}
}

// consistencyAnalyzers returns the analyzers of contradictory terms, clocks and answers. It ends with a fallback for
// logs in which no other fault was found.
func consistencyAnalyzers() []*Analyzer {
	return []*Analyzer{
		ofAll("hard-state",
			"A node voted twice in a term, or its term went back.",
			(*pass).hardStates, check.DoubleVote, check.TermRegression),
		ofAll("clock-error",
			"A message seems to arrive before it was sent, and no offset, drift or step of a clock explains it.",
			(*pass).clockDoubts, check.ClockUnrepairable),
		ofAll("out-of-order", "The timestamps within one file go back.", (*pass).disorders, check.ClockStep),
		ofAll("clock-set-back", "A process seems to start before the one before it ended.", (*pass).backSteps, check.ClockStep),
		ofAll("cluster-recreated",
			"All members began again in term 1.",
			(*pass).clusterRecreated, check.ClusterRecreated),
		ofAll("clock-step", "Messages between nodes show that a clock was set.", (*pass).clockSteps, check.ClockStep),
		ofAll("undated-answer",
			"A line without a stamp says that a table which was created does not exist.",
			(*pass).undated, check.NotFoundAfterCreate),
		ofAll("trace",
			"What the trace alone shows: wrong answers, two leaders, and terms without a leader.",
			(*pass).reportChecked, check.NotFoundAfterCreate, check.StaleRead, check.Contradiction, check.DualLeader,
			check.StaleLeader, check.BurntTerm, check.ElectionSafety),
		ofCauses("repeated-error",
			"Most of a node's log is one error, and no other fault is known of its cluster.",
			check.RepeatedError),
	}
}

func ofAll(name, doc string, look func(*pass), kinds ...string) *Analyzer {
	return &Analyzer{name, doc, kinds, look}
}

// ofGroups returns an analyzer that calls the given function once for each Raft group.
func ofGroups(name, doc string, look func(*pass, *leadership.Group), kinds ...string) *Analyzer {
	return ofAll(name, doc, func(j *pass) {
		for _, g := range j.Leadership.Groups {
			look(j, g)
		}
	}, kinds...)
}

// ofNodes returns an analyzer that calls the given function once for each node.
func ofNodes(name, doc string, look func(*pass, roster.NodeIndex), kinds ...string) *Analyzer {
	return ofAll(name, doc, func(j *pass) {
		for n := range roster.ByNode(j.Roster.Nodes) {
			look(j, n)
		}
	}, kinds...)
}

// ofCauses returns an analyzer that passes on the findings of one kind that package cause attached to its faults.
func ofCauses(name, doc, kind string) *Analyzer {
	return ofAll(name, doc, func(j *pass) {
		for i := range j.Causes.Faults {
			for _, f := range j.Causes.Faults[i].Findings {
				if f.Name == kind {
					added := j.add(kind, f.Claim)
					added.Fault, added.Routine = &j.Causes.Faults[i], f.Routine
				}
			}
		}
	}, kind)
}
