package threshold

// MaxVoters is how many voters of a campaign are looked at: more than any raft group has.
const MaxVoters = 128

const (
	// MaxFindings is how many findings of one kind are told, the first ones: more than anybody reads. Logs of a cluster
	// that is ill for days have thousands.
	MaxFindings = 10_000
	// MaxRefs is how many lines a finding shows, and how many nodes; maxNames how many nodes its text names.
	MaxRefs  = 100
	MaxNames = 20
)
