package threshold

const (
	// ShortestPause is what a silence must last to be looked at.
	ShortestPause = 1_000_000
	// ShortestDelay is the shortest delay that proves a pause: 0.73 s was recorded in a process that was never stopped, and
	// a pause of 1 s shows as 0.85 s or so.
	ShortestDelay = 850_000
	// GossipInterval is how long a round of gossip takes, at most.
	GossipInterval = 1_100_000
	// GcReportDelay is how long after a collection of garbage Cassandra writes of it, at most: 0.33 s was recorded.
	GcReportDelay = 400_000
	// PauseOverstatement is how much too long a stated pause may be: by the round in which nobody was looked at before it, and by one
	// more where that round was skipped because the node was busy.
	PauseOverstatement = 2 * GossipInterval
	// WakeWindow is how long after a resume the lines come that tell of it: 0.6 to 40 ms were recorded.
	WakeWindow = 100_000
	// ReorderWindow is how far out of order the lines of threads are that wake together.
	ReorderWindow = 10_000
	// MaxHeartbeatInterval is the longest time between two heartbeats that is believed.
	MaxHeartbeatInterval = 60_000_000
	// StartupTime is how long a process takes to start, at most: until then it is no wonder that its failure detector was not asked.
	StartupTime = 60_000_000
	// RetryTime is how long senders go on trying to reach a node.
	RetryTime = 30_000_000
	// ElectionTimeout is when Kudu's followers notice that their leader is gone: 1.5 s after its last update, by default.
	ElectionTimeout = 1_500_000
	// HeartbeatInterval is how often Kudu's leaders call their followers at least.
	HeartbeatInterval = 500_000
)
