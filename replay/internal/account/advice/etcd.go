package advice

import "tabletop/replay/internal/infer/claim"

const etcdDocs = "https://etcd.io/docs/v3.5/op-guide/"

// These links point to specific sections of etcd's documentation. Other sections of the same pages are dangerous: they
// delete the data of all members, or copy data from a leader that may itself be corrupt.
var (
	spaceQuota       = page{address: etcdDocs + "maintenance/#space-quota"}
	defragmentation  = page{address: etcdDocs + "maintenance/#defragmentation"}
	snapshotBackup   = page{address: etcdDocs + "maintenance/#snapshot-backup"}
	majorityFailure  = page{address: etcdDocs + "failures/#majority-failure"}
	takingSnapshots  = page{address: etcdDocs + "recovery/#snapshotting-the-keyspace"}
	diskHardware     = page{address: etcdDocs + "hardware/#disks"}
	networkPartition = page{address: etcdDocs + "failures/#network-partition"}

	addMember = page{
		address: etcdDocs + "runtime-configuration/#add-a-new-member",
		safeIf:  []claim.Conditions{claim.MajorityRuns},
	}
	replaceMember = page{
		address: etcdDocs + "runtime-configuration/#replace-a-failed-machine",
		safeIf:  []claim.Conditions{claim.MajorityRuns},
	}
	// This procedure deletes the member's data directory early on. If the cluster had no majority, the operator would
	// find out only at a later step, when the data is already gone.
	replaceCorruptMember = page{
		address: etcdDocs + "data_corruption/#replace-member",
		safeIf:  []claim.Conditions{claim.MajorityRuns | claim.MajorityAgrees},
	}
)

// restoringKubernetes follows any advice to restore a snapshot. Without these flags the revision goes back, and
// Kubernetes' controllers keep their outdated caches.
const restoringKubernetes = " For Kubernetes, restore with --bump-revision and --mark-compacted."

// keepMembers holds the fallback remedies for when no member can safely be replaced or added.
var keepMembers = []remedy{{
	when: claim.SingleVoter | claim.FilesDamaged,
	text: "The only voting member cannot start with its damaged files, but they may hold the only copy of the " +
		"data, so delete nothing. Keep a copy of its data directory, and check the disk. The last resort is to " +
		"restore a snapshot into a new directory, which loses all later writes." + restoringKubernetes,
	page: takingSnapshots,
}, {
	when: claim.SingleVoter | claim.MajorityLost,
	text: "The cluster has a single voting member, so delete nothing. Keep a copy of its data " +
		"directory, and bring it back with that data. The last resort is to restore a snapshot into a new " +
		"directory, which loses all later writes." + restoringKubernetes,
	page: takingSnapshots,
}, {
	when: claim.MajorityLost,
	text: "No member can be removed or added without a majority, so delete nothing. Keep a copy of every data " +
		"directory. If a member still answers, also run `etcdctl snapshot save FILE --endpoints=ENDPOINT` before it " +
		"is stopped. Bring back a member only if its data is intact, because empty members can outvote the rest. " +
		"The last resort is to restore the newest snapshot into new directories for all members, which loses any " +
		"writes that it lacks." + restoringKubernetes,
	page: takingSnapshots,
}, {
	text: "These logs do not show that a majority runs with the cluster's data, so delete nothing " +
		"and change no members. Keep a copy of every data directory, check that the current members " +
		"run, and replay the logs of all of them.",
	page: snapshotBackup,
}}

// changeMembers returns the remedies for an absent member: the given procedure, and alternatives for when that is
// unnecessary or unsafe.
func changeMembers(procedure page, text string) []remedy {
	return append([]remedy{
		{when: claim.RunsAgain, text: "The logs end with {nodes} running, so delete nothing.", page: snapshotBackup},
		{text: text, page: procedure},
	}, keepMembers...)
}

var afterNoSpace = &plan{
	look: "Run `etcdctl alarm list --endpoints=ENDPOINTS` to see whether the alarm still holds.",
	remedies: always(spaceQuota,
		"If so, keep a copy with `etcdctl snapshot save FILE --endpoints=ENDPOINT`, because "+
			"compacting discards history. Then compact, defragment one member at a time, and disarm the alarm."),
}

const disarmCorruption = " Writes fail until you run `etcdctl alarm disarm --endpoints=ENDPOINTS`. " +
	"Do that only once all hashes agree."

var afterCorruption = &plan{
	look: "Run `etcdctl alarm list --endpoints=ENDPOINTS` and `etcdctl endpoint status --endpoints=ENDPOINTS -w json`. " +
		"With the lowest revision shown, compare the hashes of " +
		"`etcdctl endpoint hashkv --endpoints=ENDPOINTS --rev=REVISION`: an alarm can name a healthy member.",
	remedies: []remedy{{
		text: "Keep a copy of every member's data directory. If a majority still runs and agrees, " +
			"replace only the member that differs from it." + disarmCorruption,
		page: replaceCorruptMember,
	}, {
		text: "These logs do not show a running majority that agrees, and no member can be repaired " +
			"without one, so delete nothing. Keep a copy of every member's data directory." + disarmCorruption,
		page: snapshotBackup,
	}},
}

// lookForLastWrite asks for the newest write, because a member with outdated data has all the older ones.
const lookForLastWrite = "Run `etcdctl get KEY --consistency=s --endpoints=ENDPOINT` against each running member, " +
	"to see whether it has your last write from before the incident."

const restoreEarlierData = " If writes are missing, you can restore a stopped member's copied file member/snap/db " +
	"with --skip-hash-check, into new directories for all members. That loses the writes since it stopped, and any " +
	"that had not reached that file." + restoringKubernetes

var etcdPlans = map[claim.Kind]*plan{
	claim.NeedsMemberPort: {
		look: "Run `ss -ltnp` on that host to see which process listens on the port in the error.",
		remedies: always(page{address: "https://etcd.io/docs/v3.5/op-guide/configuration/#member"},
			"It may be an earlier etcd, which still serves. Delete nothing."),
	},
	claim.LinkFailed: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see whether all members follow one leader.",
		remedies: always(page{address: "https://etcd.io/docs/v3.5/op-guide/failures/#network-partition"},
			"It does not test the paths between members, so also check the firewall rules and routes between {nodes}. "+
				"Stop no member meanwhile."),
	},
	claim.Crashed: {
		look:     "Run `dmesg -T` on the host of each member that ended, and look for the OOM killer.",
		remedies: always(majorityFailure, "Also read its standard error and its service's journal. Delete nothing."),
	},
	claim.NoSpace:            afterNoSpace,
	claim.NoSpaceEndUnlogged: afterNoSpace,
	claim.Corrupt:            afterCorruption,
	claim.CorruptEndUnlogged: afterCorruption,
	claim.EndLeftOut: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see which members answer.",
		remedies: always(snapshotBackup,
			"A start with --force-new-cluster left out {nodes}, which may have later writes than the forced "+
				"member, so delete nothing and change no members yet. Keep a copy of every data directory, and check "+
				"whether the forced cluster has your latest writes. Do not start that member with the flag again."),
	},
	claim.EndFoundedWithout: {
		look: lookForLastWrite,
		remedies: []remedy{{
			when: claim.RunsAgain,
			text: "The new leader can overwrite the earlier data on {nodes}, or may have done so, so delete nothing " +
				"and start no member. Keep a copy of every data directory at once, and keep clients away until you " +
				"know which data is right.",
			page: takingSnapshots,
		}, {
			text: "Unless this cluster is new, keep {nodes} stopped and delete nothing: a start can overwrite what may " +
				"be the only copy of the earlier data. Keep a copy of every data directory." + restoreEarlierData,
			page: takingSnapshots,
		}},
	},
	claim.EndOutvoted: {
		look: lookForLastWrite,
		remedies: always(takingSnapshots,
			"Until you know, keep {nodes} stopped and delete nothing: a start can overwrite what may be the only copy of "+
				"some writes. Keep a copy of every data directory."+restoreEarlierData),
	},
	claim.EndTwoClusters: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS -w json`, and compare the cluster ids and revisions.",
		remedies: always(snapshotBackup,
			"Either cluster may have writes that the other lacks, and a leader may be empty, so delete nothing and "+
				"change no members yet. Keep a copy of every data directory, find out which cluster has your data, "+
				"and keep clients away from the other."),
	},
	claim.Removed: {
		look: "Run `etcdctl member list --endpoints=ENDPOINTS`. A removed member cannot come back with " +
			"its old data.",
		remedies: changeMembers(addMember,
			"If you want it back and a majority still runs, keep a copy of its data directory, and "+
				"follow the procedure for adding a new member. Add one at a time, as a learner if you have etcd 3.4 "+
				"or later."),
	},
	claim.NeedsRaftLog: {
		look: "Run `etcdctl member list --endpoints=ENDPOINTS`. A member that has lost its data cannot " +
			"come back under its old id.",
		remedies: changeMembers(replaceMember,
			"If a majority still runs and has your latest writes, keep a copy of the data directory of {nodes}, and "+
				"follow the procedure for replacing a failed machine: it is removed first."),
	},
	claim.LacksVoters: {
		look:     "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see which members answer.",
		remedies: keepMembers,
	},
	claim.LacksSpareVoter: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see which member is missing, and " +
			"stop no other.",
		remedies: changeMembers(replaceMember,
			"Keep a copy of each missing member's data directory. Bring back {nodes} only if the running members have "+
				"your last writes from before it stopped. If they do, but its data is lost or damaged, first run "+
				"`etcdctl snapshot save FILE --endpoints=ENDPOINT`, and then follow the procedure for replacing it."),
	},
	claim.LeaderDidNotAnswer: {
		look: "Run `etcdctl endpoint health --endpoints=ENDPOINT` against that member.",
		remedies: always(networkPartition,
			"From its host, check that the peer ports of the others can be reached, and from theirs "+
				"that its own can."),
	},
	claim.SlowDisk: {
		look: "Run `iostat -x` where {nodes} ran, to see how busy the disk of the data directory is.",
		remedies: always(diskHardware,
			"If other programs keep that disk busy, move them away. Otherwise etcd may need a faster disk. "+
				"Delete nothing."),
	},
	claim.DefragFailed: {
		look: "Run `df DIRECTORY` on that member's data directory: defragmenting needs room for a " +
			"second copy of the database.",
		remedies: always(defragmentation,
			"Delete nothing in that directory, and keep a copy on another disk with "+
				"`etcdctl snapshot save FILE --endpoints=ENDPOINT` before you try again."),
	},
	claim.ChangeRefused: {
		look: "Run `etcdctl endpoint status --endpoints=ENDPOINTS` to see which member is down or " +
			"behind.",
		remedies: always(majorityFailure,
			"etcd refuses a change that could cost the majority, so do not force it, and delete "+
				"nothing. Find out why that member is down or behind."),
	},
}
