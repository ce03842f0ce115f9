package text

// Profile describes how a system behaves and what it logs, which determines what may be inferred from its logs. A flag
// that is false disables every inference that depends on it.
//
// A dialect sets the profile on the Sink in Parse. If it sets none, it gets the profile of the built-in system whose
// name begins the dialect's ID, if there is one.
type Profile struct {
	// Title is the system's name for display, if that differs from System.
	Title string
	// System is the system's name in a trace, such as "etcd". One file may mix the formats of dialects that have the
	// same System.
	System string
	// Classify is called for each statement that Parse left without a Reason, and may set the Reason and related
	// fields. If it is nil or sets no Reason, CommonReason is used.
	Classify func(*Statement)
	// Complete is an optional second pass, for details that a line omits but other lines provide. It is called once
	// with all parsed logs of the system. It may change their Timeouts and rewrite their Statements, which must stay in
	// line order.
	Complete func([]*Sink)
	// Timeouts holds the system's default timers. A timer that is left at zero gets its value from the built-in
	// profiles, which are tried in the order Kudu, etcd, Cassandra.
	Timeouts Timeouts

	// ElectionsAtInfo means that starts, elections and recoveries are logged below warning level, so a log of only
	// warnings does not show them. A dialect that sets this must also set Sink.Info when it sees a line below warning
	// level.
	ElectionsAtInfo bool
	// OmitsStops means that the log has only the lines of a Raft library, so it would not show a shutdown.
	OmitsStops bool
	// TabletServers means that, as in Kudu, every node outside the masters' Raft group (trace.SysCatalog) is a tablet
	// server.
	TabletServers bool
	// AddressesInConfigs means that the Text of Members and AsksVotes statements lists the members as ID=ADDRESS.
	AddressesInConfigs bool
	// AddressIsIdentity means that a node's ID is its address, so the ID stays the same when the node loses its disk.
	AddressIsIdentity bool
	// IdentityFromCluster means that a member gets its ID when it joins the cluster. A member that fails to join has no
	// ID, and a member that is removed and added again gets a new one.
	IdentityFromCluster bool
	// BootstrapsInTermOne means that a member which returns to term 1 after a higher term must have a new or restored
	// disk.
	BootstrapsInTermOne bool
	// StartupChecks means that the system checks its setup as it starts, and says what to correct if a check fails. The
	// report's advice for a failed start can then simply link to the system's documentation.
	StartupChecks bool
	// PeerStreams means that, as in etcd, each member keeps a stream open to each peer, and logs when it breaks and
	// when it is restored. Those lines take the place of a failure detector. A starting process also contacts its peers
	// before it takes part in Raft.
	PeerStreams bool
	// VotersIgnoreCalls means that a voter which still has a leader ignores vote requests instead of rejecting them. A
	// candidate that gets no answers logs no defeat either, so its campaign may have no logged result.
	VotersIgnoreCalls bool
	// FollowersLogLeader means that a follower logs a new leader as soon as it hears from it. That line proves that the
	// leader was running at the time.
	FollowersLogLeader bool
	// RepeatsFailures means that a node keeps logging errors while a peer is unreachable, but logs nothing when the
	// peer is back.
	RepeatsFailures bool
	// LeadersResign means that a leader steps down when it has not heard from a majority for an election timeout.
	LeadersResign bool
	// NamesLostLeader means that a node which starts an election logs which leader it stopped hearing from. The line
	// tells us roughly when that leader failed, although the leader may have run until its next heartbeat was due.
	NamesLostLeader bool
	// MissesPeersInTime means that a running member always logs promptly that it is cut off. A leader does so within an
	// election timeout, and a follower starts an election within Timeouts.Campaign. So if an unreachable member logs
	// nothing for longer than that, its process was not running.
	MissesPeersInTime bool
	// LogsChangesOnce means that a membership change is logged only when it happens, and not again when a process
	// restarts.
	LogsChangesOnce bool
	// LogsTerms means that a node logs every change of its Raft term.
	LogsTerms bool
	// TimersNeedNoDisk means that the system's timers never wait for the disk, so a slow disk cannot explain a late
	// timer.
	TimersNeedNoDisk bool
}
