package threshold

const (
	// ShortestPause is what a silence must last to be looked at.
	ShortestPause = 1_000_000
	// ShortestDelay is the shortest delay that proves a pause: 0.73 s was recorded in a process that was never stopped, and
	// a pause of 1 s shows as 0.85 s or so.
	ShortestDelay = 850_000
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
)
