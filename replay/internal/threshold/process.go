package threshold

// ClusterRestart is within which time the members of a cluster start that was down as a whole: the first of them misses the others.
const ClusterRestart = 10_000_000

// RejoinTime is how long after the start of its process a node may be marked down for the one before: nobody knows of the
// new one until it takes part in gossip, up to 21 s later on a busy machine.
const RejoinTime = 30_000_000

const (
	// StartBanner is how long a process may write before the line that says it starts: a few warnings about its flags.
	StartBanner = 5_000_000
	// BootTime is the same for a process that says that it boots: Cassandra reads its configuration first, up to 2.1 s
	// before its banner on two busy cores.
	BootTime = 30_000_000
)

const (
	// ShutdownTime is how long a member of etcd takes to close: it waits a second for its connections, and before that hands on its
	// place as leader.
	ShutdownTime = 10_000_000
	// LinesAfterStop is how long behind the line that it stops a process may write others by which it is known.
	LinesAfterStop = 2_000_000
)

// LateReport is how long after a fault a line may still complain of it: etcd's prober repeats its last error for half a minute, a call
// of Kudu times out after 30 s, and Cassandra's failure detector takes about 20 s.
const LateReport = 35_000_000
