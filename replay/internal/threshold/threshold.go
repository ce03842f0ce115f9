// Package threshold holds the durations and sizes that several stages of an import use, each with the reason for its
// value. All durations are in microseconds.
package threshold

// These thresholds are used to interpret elections.
const (
	// PromptRead is the longest time that a running node takes to handle an incoming request, even on a busy machine.
	PromptRead = 250_000
	// StormRounds is the number of election rounds without a winner that count as an election storm. One or two split
	// votes can happen by chance, but randomized timeouts make a third unlikely.
	StormRounds = 3
	// StormWindow is the time within which failed election rounds must occur to count as one storm. It is several times
	// the longest election timeout, including Kudu's back-off.
	StormWindow = 30_000_000
	// TooLate is the delay after which a message, a new term or an election result counts as late. It is the shortest
	// election timeout of the supported systems (etcd's; Kudu's is 1.5 s), after which a candidate would campaign
	// again. Normal answers take milliseconds.
	TooLate = 1_000_000
	// CauseEstimate is the margin of error for the estimated start of a fault. A fault may seem to begin this long
	// after its first effect, and still count as the cause.
	CauseEstimate = 2_000_000
	// CallLatency is the longest time that we assume a request spends on the network.
	CallLatency = 300
)

// These thresholds are used to detect paused processes.
const (
	// ShortestPause is the shortest gap in a node's log that is examined as a possible pause.
	ShortestPause = 1_000_000
	// ShortestDelay is the shortest logged delay that proves a pause. We recorded a delay of 0.73 s in a process that
	// was never paused, while a pause of 1 s shows as a delay of about 0.85 s.
	ShortestDelay = 850_000
	// WakeWindow is the time within which a process that resumes from a pause writes the lines that reveal the pause.
	// We recorded 0.6 to 40 ms.
	WakeWindow = 100_000
	// ReorderWindow is how far out of order log lines can be when several threads resume at the same time.
	ReorderWindow = 10_000
	// MaxHeartbeatInterval caps the heartbeat interval that a log states, because a larger value is not plausible.
	MaxHeartbeatInterval = 60_000_000
	// StartupTime is the longest time that we assume a process takes to start. For example, a process that dies this
	// early without having joined its cluster counts as a failed start.
	StartupTime = 60_000_000
	// RetryTime is how long senders keep retrying to reach a node that does not answer.
	RetryTime = 30_000_000
)

// These thresholds are used to interpret the starts and stops of processes.
const (
	// ClusterRestart is the time within which all members start when a whole cluster is restarted. During that time it
	// is normal that the first members cannot reach the others.
	ClusterRestart = 10_000_000
	// RejoinTime is how long after a restart a node's peers may still mark it as down. They learn of the new process
	// only when it joins gossip, which took up to 21 s on a busy machine.
	RejoinTime = 30_000_000
	// StartBanner is how long a process may log before the line that announces its start. It may first warn about its
	// flags, for example.
	StartBanner = 5_000_000
	// BootTime is the longest time from a process's first text.Boot line to the line that announces its start.
	// Cassandra reads its configuration in between, which took up to 2.1 s on two busy cores.
	BootTime = 30_000_000
	// ShutdownTime is the longest time that an etcd member takes to shut down. It first transfers its leadership, and
	// then waits a second for its connections to close.
	ShutdownTime = 10_000_000
	// LinesAfterStop is how long a process may keep logging after the line that announces its shutdown.
	LinesAfterStop = 2_000_000
	// LateReport is how long after the end of a fault nodes may still log errors about it. etcd's prober repeats its
	// last error for half a minute, a Kudu RPC times out after 30 s, and Cassandra's failure detector takes about 20 s.
	LateReport = 35_000_000
)

// These limits bound the work of an import and the size of its report.
const (
	// MaxVoters is the maximum number of voters that are examined in one election. No real Raft group has that many.
	MaxVoters = 128
	// MaxFindings is the maximum number of findings of one kind in a report. Later ones are dropped. A cluster that is
	// unhealthy for days produces thousands.
	MaxFindings = 10_000
	// MaxRefs is the maximum number of log lines, and of nodes, that one finding refers to.
	MaxRefs = 100
	// MaxNames is the maximum number of nodes or files that one text in a report lists by name.
	MaxNames = 20
)

// ShortestReign is how long a leader must last to count as one. A winner that meets a higher term in the first answers
// to its heartbeat is deposed within milliseconds.
const ShortestReign = 100_000
