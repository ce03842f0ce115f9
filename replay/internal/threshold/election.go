// Package threshold has the durations and sizes that more than one stage of an import judges by, each with the measurement behind it.
// Durations are in microseconds.
package threshold

// PromptRead is within which time a call is read by a node that is awake, on a machine that is busy.
const PromptRead = 250_000

const (
	// StormRounds is how many rounds without a winner are a storm: one may fail because several stood at once, a second one
	// because they did so again; timeouts are drawn at random so that this does not go on.
	StormRounds = 3
	// StormWindow is the time within which they must lie, in microseconds: several times the longest election timeout,
	// Kudu's with its back-off included.
	StormWindow = 30_000_000
)

// TooLate is how long after its time a line, a term or a decision counts as late, in microseconds. It is the shortest
// election timeout of the systems that are read (etcd's; Kudu's followers wait 1.5 s): who waited longer would have
// stood again. Answers that nothing holds up take milliseconds.
const TooLate = 1_000_000

// CallLatency is how long a call is taken to be under way at most, in microseconds.
const CallLatency = 300
