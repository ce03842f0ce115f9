package text

// Profile is what a dialect knows of its system beyond single lines: how its logs may be read between the lines. A dialect sets it
// on the Sink in Parse. A switch that is off rules out every inference that would need it. A dialect that sets no
// profile at all gets that of the built-in system with which its ID begins, if any.
type Profile struct {
	// Title is what people call the system, if that is not System.
	Title string
	// System names the system in a trace, and tells which dialects may share a file.
	System string
	// Classify sets the Reason of a statement that Parse has left without one, with what belongs to it. Where it sets none, or is
	// nil, CommonReason is asked.
	Classify func(*Statement)
	// Complete gets all logs of the system once they are parsed, and may rewrite their Statements, in the order of their lines, and their
	// Timeouts. It is for what only other lines tell of a line.
	Complete func([]*Sink)
	// Timeouts that are left zero are taken from the first of Kudu, etcd and Cassandra that has such a timer.
	Timeouts Timeouts

	// ElectionsAtInfo: starts, elections and recoveries are logged below level warn, so a log of warnings has none of them. A dialect
	// that says so must set Sink.Info when it meets such a line.
	ElectionsAtInfo bool
	// OmitsStops: the log has only the lines of a raft library, so it would not show a shutdown.
	OmitsStops bool
	// TabletServers: nodes that are not in the raft group trace.SysCatalog are tablet servers.
	TabletServers bool
	// AddressesInConfigs: the Text of Members and AsksVotes lists members as ID=ADDRESS.
	AddressesInConfigs bool
	// AddressIsIdentity: a node is known by its address, which stays when its disk is lost.
	AddressIsIdentity bool
	// IdentityFromCluster: a member gets its identity by joining. One that fails to join has none, and one that is removed and
	// added again has a new one.
	IdentityFromCluster bool
	// BootstrapsInTermOne: a member in term 1 after a higher one has a new or restored disk.
	BootstrapsInTermOne bool
	// StartupChecks: a start that fails names what to correct, and the documentation that the next step links to says how.
	StartupChecks bool
	// PeerStreams: members keep a stream to each peer and log when it breaks and when it is back, in place of a failure detector's
	// verdicts. A process asks its peers before it takes part in raft.
	PeerStreams bool
	// VotersIgnoreCalls: a voter that has a leader does not answer a candidate, and no campaign ends for lack of answers.
	VotersIgnoreCalls bool
	// FollowersLogLeader: a follower logs a new leader as soon as it hears from it, which shows that the leader ran then.
	FollowersLogLeader bool
	// RepeatsFailures: a node logs again and again that it cannot reach a peer, and does not log when it can again.
	RepeatsFailures bool
	// LeadersResign: a leader steps down when a majority has not answered it for an election timeout.
	LeadersResign bool
	// NamesLostLeader: a candidate names the leader that it missed, which may have called it once more before it fell silent.
	NamesLostLeader bool
	// MissesPeersInTime: a leader that runs logs within an election timeout that a follower does not answer, and a follower campaigns
	// within Timeouts.Campaign. So a member that others miss, and that is silent for longer, did not run.
	MissesPeersInTime bool
	// LogsChangesOnce: a change of members is logged when it is made, and not again by a process that starts.
	LogsChangesOnce bool
	// LogsTerms: a node logs each change of its term.
	LogsTerms bool
	// TimersNeedNoDisk: a timer that is late cannot have waited for a slow disk.
	TimersNeedNoDisk bool
}
