package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

var (
	memberFlags = manual.Section{
		Manual: manual.Etcd, Path: "op-guide/configuration/#member",
		Since: "3.5", Earlier: "op-guide/configuration/#member-flags",
	}
	majorityFailure  = manual.Section{Manual: manual.Etcd, Path: "op-guide/failures/#majority-failure"}
	networkPartition = manual.Section{Manual: manual.Etcd, Path: "op-guide/failures/#network-partition"}
	diskHardware     = manual.Section{Manual: manual.Etcd, Path: "op-guide/hardware/#disks"}
	snapshotBackup   = manual.Section{Manual: manual.Etcd, Path: "op-guide/maintenance/#snapshot-backup"}
)

var (
	corruptMember = procedure{needsVoters: true, Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Restoring a corrupted member", Page: "Data Corruption", Since: "3.4",
		OnlyFor: "a member that differs from such a majority",
	}}
	recoveryOfMajority = procedure{Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Disaster recovery",
		OnlyFor: "members that cannot return, and loses the writes that its snapshot lacks",
	}}
	recoveryOfData = procedure{Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Disaster recovery",
		OnlyFor: "a cluster that lacks your data, and loses the writes that its snapshot lacks",
	}}
	replaceMember = procedure{needsVoters: true, Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Replace a failed machine", Page: "Runtime reconfiguration",
		OnlyFor: "a member that cannot return",
	}}
	removeBeforeAdding = procedure{needsVoters: true, Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Should I add a member before removing an unhealthy member?", Page: "the FAQ",
		OnlyFor: "a member that cannot return",
	}}
	addMember = procedure{needsVoters: true, Procedure: manual.AddMember}
	// This section also shows how to defragment all members with one command, which can cost the majority.
	defragmentation = procedure{needsVoters: true, Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Defragmentation", Page: "Maintenance",
		OnlyFor: "one member at a time, while all members run, have caught up and have that room",
	}}
	// This section begins with a demonstration that fills the keyspace, and then compacts and defragments it.
	spaceQuota = procedure{needsVoters: true, Procedure: manual.Procedure{
		Manual: manual.Etcd, Title: "Space quota", Page: "Maintenance",
		OnlyFor: "members that all run, have caught up and have that room " +
			"(skip its first commands, which fill the database as a demonstration)",
	}}
)

const (
	endpointStatus = "Run `etcdctl endpoint status --endpoints=ENDPOINTS`"

	// lookForLastWrite asks for the newest write, because a member with outdated data has all the older ones.
	lookForLastWrite = "Run `etcdctl get KEY --consistency=s --endpoints=ENDPOINT` against each running member, " +
		"to see whether it has your last write from before the incident."

	sizeInUse = " Of that size, dbSizeInUse holds the keys and their history, and the rest is free pages."

	lookForDefragRoom = "Run `df DIRECTORY` on every member's data directory, to see whether each has room for a second " +
		"copy of the database. Defragmenting needs that much."

	copyEveryMember = " Keep a copy of every data directory."

	// etcd's procedures for changing members assume a majority with the latest writes, but do not check for one.
	noChangeWithoutMajority = " Change no members while the running ones lack a majority or your latest writes."
)

var afterNoSpace = step{
	look: "Run `etcdctl alarm list --endpoints=ENDPOINTS` to see whether the alarm still holds. " +
		"Run `etcdctl endpoint status --endpoints=ENDPOINTS -w json`, and compare dbSize with the quota." + sizeInUse +
		" A member with a much lower raftIndex is catching up. " + lookForDefragRoom,
	keep:   "Keep a snapshot, because compacting discards history. Delete nothing in the data directories.",
	hazard: defragHazard,
	link:   spaceQuota,
}

// A hash covers only the revisions up to the one that it was asked for. So the command asks for each member's latest,
// or a member that has lost its last writes would seem to agree.
var afterCorruption = step{
	look: "Run `etcdctl alarm list --endpoints=ENDPOINTS` to see whether the alarm still holds. " +
		"Run `etcdctl endpoint hashkv --endpoints=ENDPOINTS -w json`, and compare the members' revisions and hashes: " +
		"an alarm can name a healthy member.",
	keep: "Do not disarm the alarm while they differ, or one member may accept a write that the others refuse. " +
		"Do not restore from a member whose data differs, even if it leads: that copies its damage to all. " +
		"No member can be repaired without a running majority that agrees, so delete nothing." + copyEveryMember,
	link: corruptMember,
}

var etcdSteps = map[claim.Kind]step{
	claim.NeedsMemberPort: {
		look: lookForPort + " It may be an earlier etcd, which still serves.",
		keep: "Delete nothing.",
		link: memberFlags,
	},
	claim.LinkFailed: {
		look: endpointStatus + " to see whether all members follow one leader. " +
			"It does not test the paths between members, so also check the firewall rules and routes between {nodes}.",
		keep: "Stop no member meanwhile.",
		link: networkPartition,
	},
	claim.Crashed: {
		look: "Run `dmesg -T` on the host of each member that ended, and look for the OOM killer. " +
			"Also read its standard error and its service's journal.",
		keep: "Delete nothing.",
		link: majorityFailure,
	},
	claim.NoSpace:            afterNoSpace,
	claim.NoSpaceEndUnlogged: afterNoSpace,
	claim.Corrupt:            afterCorruption,
	claim.CorruptEndUnlogged: afterCorruption,
	claim.EndLeftOut: {
		look: endpointStatus + " to see which members answer, and check whether the forced cluster has your latest writes.",
		keep: "A start with --force-new-cluster left out {nodes}, which may have later writes, so delete nothing. " +
			"Do not start the members that were left out, which can go on as a second cluster. " +
			"Do not use that flag again." + copyEveryMember,
		link: recoveryOfData,
	},
	claim.EndFoundedWithout: {
		look: lookForLastWrite,
		keep: "Unless this cluster is new, its leader can overwrite the earlier data on {nodes}, which may be the only " +
			"copy. So start no member, and delete nothing." + copyEveryMember,
		link: recoveryOfData,
	},
	claim.EndOutvoted: {
		look: lookForLastWrite,
		keep: "Do not start {nodes}, and delete nothing: a start can overwrite what may be the only copy of some writes." +
			copyEveryMember,
		link: recoveryOfData,
	},
	claim.EndTwoClusters: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS -w json`, and compare the cluster ids and revisions. " +
			"Check which cluster has your data, and which one your clients reach.",
		keep: "Either cluster may have writes that the other lacks, and a leader may be empty, so delete nothing and " +
			"change no members." + copyEveryMember,
		link: snapshotBackup,
	},
	claim.Removed: {
		look: "Run `etcdctl member list --endpoints=ENDPOINTS` to see who the members are now. " +
			"A member that is not listed cannot come back with its old data.",
		keep: "Keep a copy of its data directory, and delete nothing." + noChangeWithoutMajority,
		link: addMember,
	},
	claim.ToldRemoved: {
		look: "Run `etcdctl member list --endpoints=ENDPOINTS` against the other members, to see whether they still list {nodes}. " +
			"If so, look for a proxy between the members, also in HTTP_PROXY and HTTPS_PROXY: etcd takes any HTTP 403 for its removal.",
		recovers: "A member that is still listed can return with its data.",
		keep:     "Delete nothing and replace no member, although its log says that its data directory must be removed.",
		link:     manual.Etcd,
	},
	claim.NeedsRaftLog: {
		look: endpointStatus + " to see whether the other members have a leader. " +
			"A member that has lost its data cannot come back under its old id.",
		keep: "Keep a copy of the data directory of {nodes}, and delete nothing." + noChangeWithoutMajority,
		link: replaceMember,
	},
	claim.MemberRunsAgain: {
		look: endpointStatus + " to see whether all members follow one leader.",
		keep: "The logs end with {nodes} running, so delete nothing.",
		link: snapshotBackup,
	},
	claim.LacksVoters: {
		look:     endpointStatus + " to see which members answer.",
		recovers: "If a majority of the members can return with intact data, the cluster recovers by itself.",
		keep: "A member that is down may have the only copy of some writes, so delete nothing. " +
			"Keep a copy of every data directory, and a snapshot from any member that still answers. " +
			"Start no member on an empty directory, because empty members can found a cluster without your data.",
		link: recoveryOfMajority,
	},
	claim.LacksSpareVoter: {
		look: endpointStatus + " to see whether the cluster has a leader, and whether you can reach {nodes}.",
		keep: "Stop no other member, and delete nothing. Keep a copy of each missing member's data directory." +
			noChangeWithoutMajority,
		link: replaceMember,
	},
	claim.MemberUnreached: {
		look: endpointStatus + " to see whether you can reach {nodes}. A member that does not answer may only hang. " +
			"One that answers may be cut off from the others, so check the paths between their peer ports.",
		keep: "Stop no other member, and delete nothing.",
		link: networkPartition,
	},
	claim.LeaderDidNotAnswer: {
		look: "Run `etcdctl endpoint health --endpoints=ENDPOINT` against that member, to see whether it reaches a leader. " +
			"From its host, check that the peer ports of the others can be reached, and from theirs that its own can.",
		link: networkPartition,
	},
	claim.SlowDisk: {
		look: runIostat + " where {nodes} ran, to see how busy the disk of the data directory is now. " +
			"Check whether other programs use that disk.",
		keep: "Delete nothing.",
		link: diskHardware,
	},
	claim.HandshakeFailed: {
		look: "Run `openssl x509 -noout -dates -issuer -in PATH` on the certificates of both sides, " +
			"to see when they are valid and who signed them. Compare those dates with the clocks of both hosts.",
		keep: "Keep the old certificates and keys, and delete nothing.",
		link: manual.Etcd,
	},
	claim.DefragFailed: {
		look:   lookForDefragRoom + " " + endpointStatus + " to see whether any member's Raft index is far behind.",
		keep:   "Delete nothing in those directories, and keep a snapshot on another disk.",
		hazard: defragHazard,
		link:   defragmentation,
	},
	claim.ChangeRefused: {
		look:     endpointStatus + " to see which member is down or behind.",
		recovers: "Adding a member is refused until one that is down has returned or been removed.",
		keep:     "etcd refuses a change that could cost the majority, so do not force it, and delete nothing.",
		link:     removeBeforeAdding,
	},
	claim.RemovalRefused: {
		look: endpointStatus + " to see which members are down.",
		recovers: "etcd refuses the removal of a running member until a majority of the remaining ones has been connected for 5 s. " +
			"So a refusal just after a member has started may end by itself.",
		keep: "This removal could have cost the majority, so do not force it. Stop no member, and delete nothing.",
		link: manual.Etcd,
	},
	claim.LearnerNotReady: {
		look: endpointStatus + ", with the learner among them, to see whether it runs, whether it is still a learner, " +
			"and how far its Raft index is behind the leader's.",
		recovers: "A learner that runs catches up by itself, and etcd accepts its promotion once it has 90% of the leader's log.",
		keep:     "It has no vote until then, so waiting does not put the majority at risk. Remove no member, and delete nothing.",
		link:     manual.Etcd,
	},
}
