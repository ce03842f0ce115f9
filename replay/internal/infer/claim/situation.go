package claim

// Advice names the kind of problem for which there is a usual next step. It is zero for none.
type Advice Kind

// Situation is all that decides which next step is given.
type Situation struct {
	Advice Advice
	Nodes  Nodes // that have the problem, and whose data a repair might discard
	Shown  Conditions
}

func (Situation) value() {}

// Conditions is a set of facts about a cluster at the end of its logs. Each needs evidence, so the empty set stands for
// logs that do not tell, and a condition that is not in a set may still be true.
type Conditions uint16

// The conditions. "The nodes" are those of a Situation.
const (
	// MajorityRuns says that there is a leader, and that a majority of the voters run with the cluster's data, not
	// counting the nodes.
	MajorityRuns Conditions = 1 << iota
	// MajorityLost says that too many voters are absent for a majority.
	MajorityLost
	// SingleVoter says that the cluster has one voter.
	SingleVoter
	// RunsAgain says that the nodes take part, so that there is nobody to replace.
	RunsAgain
	// StillDown says that the processes of the nodes have ended.
	StillDown
	// FilesDamaged says that one of the nodes is down because etcd found its files damaged.
	FilesDamaged
	// MajorityAgrees says that a majority of etcd's members have the same hash, and that the nodes are not among them.
	MajorityAgrees
	// OnlyMasterIntact says that a master has read its metadata, which list no other master. It is a majority as soon
	// as it starts.
	OnlyMasterIntact
	// TwoCatalogs says that the masters have created a second catalog, so that their majority may lack the tables.
	TwoCatalogs
	// CatalogElsewhere says that a master other than the nodes has a catalog. If there are two catalogs, it says that
	// some master has the original one.
	CatalogElsewhere
	// TabletsAvailable says that the tablets in the logs all have a majority.
	TabletsAvailable
	// TabletsElsewhere says that the logs have all tablets, and that each has a running majority without the nodes.
	TabletsElsewhere
	// ReplicasGone says that each unavailable tablet has a running replica, and has lost its majority to emptied disks.
	ReplicasGone

	// AllConditions has every one of them.
	AllConditions Conditions = 1<<iota - 1
)

// Has reports whether the set has all of some conditions.
func (c Conditions) Has(all Conditions) bool { return c&all == all }

// If returns the conditions if they hold, and otherwise the empty set.
func (c Conditions) If(hold bool) Conditions {
	if hold {
		return c
	}
	return 0
}
