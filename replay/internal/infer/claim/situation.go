package claim

import "tabletop/replay/manual"

// Advice identifies a kind of problem for which the report can recommend a next step. Zero means that there is no
// advice.
type Advice Kind

// These problems have advice of their own. No claim is of these kinds, so they have no sentence.
const (
	// MemberRunsAgain means that a member of etcd was removed or had lost its log, but takes part when the logs end.
	MemberRunsAgain = Kinds + iota
	// MemberUnreached means that the others do not reach a member of etcd whose process is not known to have ended.
	MemberUnreached
	// MasterRunsAgain means that a Kudu master could not start, but takes part when the logs end.
	MasterRunsAgain
	// LacksSpareMaster means that some of Kudu's masters are missing, and that one more would cost the majority.
	LacksSpareMaster
	// CutOffAndCrashed means that a Kudu server crashed or was killed in the same incident as a fault of the network.
	CutOffAndCrashed
	// RingLacksNodes means that nodes of a Cassandra ring are away when the logs end.
	RingLacksNodes
	// RingLinkFailed means that two nodes of a ring did not reach each other, which gossip does not show.
	RingLinkFailed
	// RingHadFault means that a ring had a fault for which there is no other advice.
	RingHadFault
	// RingDiskFull means that a node of Cassandra stopped serving, or could not start, because a disk was full.
	RingDiskFull
	// RingFileCorrupt means the same for a corrupt SSTable.
	RingFileCorrupt
	// LearnerNotReady means that etcd refused to promote a learner which had not caught up.
	LearnerNotReady
	// RemovalRefused means that etcd refused to remove a member, because too few of the others were connected.
	RemovalRefused

	// Problems is greater than every Advice.
	Problems
)

// Role says which kind of Kudu server has a problem.
type Role uint8

// These are the roles. The nodes of other systems have RoleUnknown.
const (
	RoleUnknown Role = iota
	RoleMaster
	RoleTabletServer
)

// Situation holds everything that determines which next step the report recommends to an operator.
type Situation struct {
	Advice Advice
	Nodes  Nodes // Nodes lists the nodes that have the problem.
	Role   Role  // Role is RoleMaster if any of them is a master.
	// Alone is true if the logs show no other node, so that nothing is known of replicas.
	Alone bool
	// MayLackMajority is true if half or more of the known voters are absent when the logs end. In Kudu, those are the
	// masters.
	MayLackMajority bool
	// TabletsLackMajority is true if a tablet of Kudu has no majority of its replicas when the logs end.
	TabletsLackMajority bool
	// Version is the one that the cluster runs when its logs end. It is zero if they do not state it.
	Version manual.Version
	// AfterForcedRepair is true if an operator has forced a Raft configuration on some of Kudu's tablets.
	AfterForcedRepair bool
	LeftOut           Nodes // LeftOut lists the servers that those tablets had lost by then, as far as the logs show.
}

func (Situation) value() {}
