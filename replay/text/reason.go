package text

import "strings"

// Reason distinguishes statements of the same Kind. It says why something happened, or which note a statement is.
//
// Inference goes mostly by Kind and Reason, but a dialect cannot reword Text freely. Text is copied into the trace, so
// it affects the trace's hash. It is also decoded again where it holds one of this package's constants, an address, a
// version, an error, an operation on a table, or a step of Paxos or of joining a ring.
type Reason uint8

// The reasons, by the kinds that have them.
const (
	NoReason Reason = iota

	// Unreachable.
	ReasonCallRefused     // its machine refused a call, for a process that was gone
	ReasonDialRefused     // the same of a connection that is dialled again and again
	ReasonNotConnected    // a connection failed at once in another way
	ReasonConnectTimeout  // no connection could be made in time
	ReasonReplyTimeout    // the call was sent, and not answered in time
	ReasonReadTimeout     // nothing came on a connection on which the peer writes regularly
	ReasonSilentProcess   // its machine accepts connections, and its process says nothing on them
	ReasonConnectionEnded // the peer or its machine closed or reset the connection

	// Votes that are denied, StepsDown, TermIs.
	ReasonHasLeader // the voter has a leader, and answers so
	ReasonLease     // the voter has a leader, and does not answer; see Statement.Ticks
	ReasonNoQuorum  // a majority did not answer the leader
	ReasonFromDisk  // the term that a process finds as it starts, once in its life

	// PeerDown, Paused, Late, Stuck.
	ReasonShutdown        // the peer announced that it stops; also a Phase
	ReasonConvicted       // said of a peer that was down before as well
	ReasonFailureDetector // the pause is the time for which the detector was not asked; any other is measured exactly
	ReasonHeartbeat       // a leader's heartbeat was late
	ReasonQueued          // a call lay from the moment in which it had arrived

	// Phase, of the node itself or of Peer. The first five have the step behind ": " in Text.
	ReasonJoining
	ReasonFinishesJoining // as every start does
	ReasonReplacing       // joins in the place of a node that is lost
	ReasonLeaving
	ReasonMoving
	ReasonSettled // the node says that it has joined, moved or left
	ReasonNormal  // gossip says that the node is a full member
	ReasonStartupComplete
	ReasonLeaveFailed
	ReasonDraining
	ReasonNewPeer
	ReasonLeft // gossip says that Peer has left
	ReasonTokensRemoved
	ReasonReplaced  // by Yes[0]
	ReasonForgotten // Peer is removed from gossip; also a PeerSilent
	ReasonGossipStopped
	ReasonGossipStarted

	// Note.
	ReasonForcedCluster // the member goes on as a cluster of its own
	ReasonMemberRemoved
	ReasonTransferEnded // leadership went to Peer, or without one the transfer failed
	ReasonForcedRemoval // of a node, which holds up gossip
	ReasonGossipBacklog
	ReasonStreamingFailed
	ReasonRegisters     // a tablet server, with a master
	ReasonFindsMaster   // the same, as the tablet server tells it
	ReasonRegistersWith // likewise
	ReasonFullReport
	ReasonUnknownServer
	ReasonLoadsCatalog
	ReasonLoadsTable
	ReasonTabletRuns
	ReasonTabletPlaced
	ReasonTabletDeleted
	ReasonChangeFailed

	// Causes that a Warning states, and statements of any kind.
	ReasonCertificate     // a TLS handshake failed
	ReasonClockDifference // a clock is off; that of Peer by Length, where a statement has them
	ReasonExpelled        // the node was removed from its cluster, and may not come back
	ReasonGarbage         // Paused: by a garbage collection

	ReasonAnswer // HearsTerm: the message was an answer, so its sender does not lead that term
	ReasonServes // Note: the node begins to listen for clients

	ReasonOtherCluster // Warning: a peer belongs to another cluster
	ReasonNoSpace      // Warning: the database has reached its quota
	ReasonDefragmented // Note: that freed Index bytes of the database
	ReasonNotJoined    // Note: a member has tried for Length to announce itself to its cluster, and serves no client until it has
	ReasonStartFailed  // Dies: before the start was complete
	ReasonTimedOut     // Slow: Count requests timed out
	ReasonDropped      // Slow: Count messages were dropped, of the type that Text begins with
	ReasonConfigured   // Note: the node's election timeout is Length, its heartbeats are Index apart, or Text is its version; it is no event. Kudu replaces a replica after Count seconds
	ReasonDisarmed     // Warning or Note: an alarm was disarmed
	ReasonReplicates   // PeerUp: the leader that writes has reached its follower

	// Notes of planned operations.
	ReasonDefragments   // the node begins to defragment its database, and serves nothing until it has
	ReasonDefragEnded   // where the line does not say what that freed
	ReasonSendsSnapshot // to Peer
	ReasonSentSnapshot

	// Notes of failures, which Text quotes.
	ReasonDefragFailed
	ReasonCorrupt       // the data of Peer differs from the writer's, and Index is its hash if stated; without a Peer, a corruption alarm is in force. Also a Warning
	ReasonChangeRefused // of the members
	ReasonDirectoryFailed
	ReasonDirectoryFull
	ReasonCorruptSegment // of a replica's log
	ReasonMemoryLimit
	ReasonQueueFull
	ReasonNotLeader    // a master refused a heartbeat
	ReasonDiskError    // an exception of the file system, which a policy may follow
	ReasonDiskPolicy   // the node stopped serving after an error of a data disk
	ReasonCommitPolicy // the same of its commit log

	ReasonDiffersFromMajority // the data of Peer, which may be the writer, is not that of a majority

	ReasonLogWriteFailed // Note: the node could not store raft entries; Text is the error

	// Notes of Vault's seal.
	ReasonSealed       // the node leaves raft, and its process runs on
	ReasonStartsSealed // its process has started, and takes no part until it is unsealed
	ReasonUnsealed

	// Notes.
	ReasonNewAddress     // the node meets Peer at PeerAddress, and had known it at another
	ReasonNoLeader       // the node could not do something, as it knows of no leader
	ReasonNameConflict   // another node has the same name; Text is the message
	ReasonAddedPeerAhead // a leader steps down, as a peer that it has just added has a newer term

	// Notes of a tablet server of Kudu about its replica of Group.
	ReasonCreatesReplica
	ReasonCopyBegins // from Peer
	ReasonCopyComplete
	ReasonServesCopy // to Peer
	ReasonServedCopy
	ReasonReplicaFailed
	ReasonPeerReplicaFailed // that of Peer
	ReasonReplicaAbsent     // of Unreachable: Peer answered that it has no replica, or none that runs
	ReasonReplicaRemoved    // a tombstone stays
	ReasonReplicaDeleted    // with its table or partition

	// Other notes of Kudu.
	ReasonQuiescing // the server gives up what it leads
	ReasonQuiescingEnds
	ReasonRefusesCalls    // of Unreachable: Peer answered that it is overloaded
	ReasonMaintenanceOn   // a master will not replace the replicas of Peer
	ReasonMaintenanceOff  // it will again
	ReasonReportRequested // the server sends a full report to the master Peer, which asked for it
	ReasonCatalogLoaded
	ReasonNoSpareServer // a master finds no server for a new replica of Group
	ReasonLoadsTablet   // of Called: a master loads its whole catalog

	ReasonPeerAnswers    // Note: Peer has answered, or has called
	ReasonLogCollected   // Note: the leader no longer has the entries that Peer needs
	ReasonMasterAdded    // Note: Peer was added to the masters
	ReasonMasterRemoved  // Note: Peer was removed from them
	ReasonTableDropped   // Note: the table of Group was dropped
	ReasonCallerGone     // Warning: a caller had given up by the time that its connection was served
	ReasonSignal         // Note: the process is ended by the signal Text
	ReasonStartedByTool  // of Start: `kudu master add` runs this process, and stops it when it has caught up
	ReasonAnswersAsOther // of Moved: a call to Yes was answered by Peer

	ReasonPeerBootstraps    // Note: Peer asks for its data, as it joins the ring
	ReasonUnknownCandidate  // Note: Peer asks for a vote, and is not in the configuration; it is no event
	ReasonRoleUnstated      // Admits: the line does not say whether Peer votes
	ReasonRemoteError       // of Unreachable: Peer answered with the error in Text
	ReasonWrongIdentity     // Warning: the node is called by a UUID that is not its own
	ReasonMasterStartFailed // ReasonStartFailed, of a master of Kudu

	// Named.
	ReasonPublished // through raft, so the member has caught up

	// Notes of a master of Kudu, whose Text names the cluster ID in its catalog. They are no events.
	ReasonClusterIDGenerated
	ReasonClusterIDLoaded
)

// CommonReason returns the reason that one of this package's texts stands for, or the wording of a socket's error.
func CommonReason(st *Statement) Reason {
	switch st.Kind {
	case Unreachable:
		return whyUnreachable(st.Text)
	case Note:
		return whichNote(st.Text)
	case Votes:
		return reasonIf(st.Text == Led, ReasonHasLeader)
	case Stuck, SlowDisk:
		return reasonIf(st.Text == Queued, ReasonQueued)
	case Phase:
		return reasonIf(st.Text == LeavesNot, ReasonLeaveFailed)
	}
	return NoReason
}

func reasonIf(holds bool, r Reason) Reason {
	if holds {
		return r
	}
	return NoReason
}

func whyUnreachable(why string) Reason {
	switch {
	case why == Refused:
		return ReasonCallRefused
	case why == Unconnected:
		return ReasonConnectTimeout
	case why == Unreplied:
		return ReasonReplyTimeout
	case why == Unanswered:
		return ReasonSilentProcess
	case strings.HasSuffix(why, "connection refused"):
		return ReasonDialRefused
	case strings.HasSuffix(strings.TrimSuffix(why, ")"), "EOF"), strings.HasSuffix(why, "connection reset by peer"),
		strings.HasSuffix(why, "broken pipe)"),
		strings.Contains(why, "failed to find local node"): // a member of etcd that stops has dropped its peers
		return ReasonConnectionEnded
	}
	return reasonIf(strings.Contains(why, "not connected"), ReasonNotConnected)
}

var notes = map[string]Reason{Forced: ReasonForcedCluster, Removed: ReasonMemberRemoved, FindsMaster: ReasonFindsMaster,
	RegistersWith: ReasonRegistersWith, ReportsAll: ReasonFullReport, UnknownServer: ReasonUnknownServer, LoadsCatalog: ReasonLoadsCatalog,
	Runs: ReasonTabletRuns, Placed: ReasonTabletPlaced}

func whichNote(note string) Reason {
	switch {
	case strings.HasPrefix(note, Registers):
		return ReasonRegisters
	case strings.HasPrefix(note, LoadsTable):
		return ReasonLoadsTable
	case strings.HasPrefix(note, DeletesTablet):
		return ReasonTabletDeleted
	case strings.Contains(note, FailedChange):
		return ReasonChangeFailed
	}
	return notes[note]
}
