package words

import (
	"tabletop/replay/internal/claim"
	"tabletop/replay/report"
)

const (
	etcdDocs      = "https://etcd.io/docs/v3.5/op-guide/"
	kuduDocs      = "https://kudu.apache.org/docs/"
	cassandraDocs = "https://cassandra.apache.org/doc/latest/cassandra/"

	deadMasterDocs = kuduDocs + "administration.html#_recovering_from_a_dead_kudu_master_in_a_multi_master_deployment"
)

var (
	afterNoSpace = report.NextStep{
		Text: "Run `etcdctl alarm list` to see whether the alarm still holds. If so, keep a copy with " +
			"`etcdctl snapshot save`, because compacting discards history, and follow the procedure for the space quota.",
		Link: etcdDocs + "maintenance/#space-quota",
	}
	afterCorruption = report.NextStep{
		Text: "Run `etcdctl alarm list` and `etcdctl endpoint hashkv --cluster`, and compare the hashes at one revision: " +
			"an alarm can name a healthy member. Keep a copy of every member's data directory, " +
			"and follow the procedure only for a member that differs from a majority.",
		Link: etcdDocs + "data_corruption/",
	}
	afterCassandraDisk = report.NextStep{
		Text: "Run `nodetool status` on another node, and keep a copy of what can still be read before you remove any file. " +
			"A disk that was only full needs space and a restart. After a corrupt SSTable is " +
			"scrubbed or set aside, the node needs `nodetool repair --full`. " +
			"After a lost disk, or an absence longer than gc_grace_seconds, " +
			"do not restart the node: follow the procedure for replacing it.",
		Link: cassandraDocs + "managing/operating/topo_changes.html#replacing-a-dead-node",
	}
)

// nextSteps has advice for each kind of fault with a usual remedy. Following it must not lose data, even where the
// logs mislead. So it begins with a command that only looks, asks for a copy before anything is discarded, and leaves
// the steps of a procedure to the system's own page.
var nextSteps = map[claim.Kind]report.NextStep{
	claim.NoSpace:            afterNoSpace,
	claim.NoSpaceEndUnlogged: afterNoSpace,
	claim.Corrupt:            afterCorruption,
	claim.CorruptEndUnlogged: afterCorruption,
	claim.Removed: {
		Text: "Run `etcdctl member list` on another member. A removed member cannot come back with its old data. " +
			"Keep a copy of its data directory, and follow the procedure for adding a new member.",
		Link: etcdDocs + "runtime-configuration/",
	},
	claim.NeedsRaftLog: {
		Text: "Run `etcdctl member list` on another member. A member that has lost its data cannot come back under its old id. " +
			"Keep a copy of its data directory, and follow the procedure for replacing a failed machine: it is removed first.",
		Link: etcdDocs + "runtime-configuration/#replace-a-failed-machine",
	},
	claim.LacksVoters: {
		Text: "Run `etcdctl endpoint status` against each member, and bring back those that still have their data. " +
			"Only if a majority is lost for good, keep a copy of every data directory and follow the procedure for disaster recovery.",
		Link: etcdDocs + "recovery/",
	},
	claim.LacksSpareVoter: {
		Text: "Run `etcdctl endpoint status` against each member to see which is missing, and bring it back before any other is stopped. " +
			"If its data is lost, keep a copy with `etcdctl snapshot save` and follow the procedure for replacing it.",
		Link: etcdDocs + "runtime-configuration/#replace-a-failed-machine",
	},
	claim.LeaderDidNotAnswer: {
		Text: "Run `etcdctl endpoint health` against that member. From its host, check that the peer ports of the others " +
			"can be reached, and from theirs that its own can.",
		Link: etcdDocs + "failures/",
	},
	claim.DefragFailed: {
		Text: "Run `df` on that member's data directory: defragmenting needs room for a second copy of the database. " +
			"Keep a copy with `etcdctl snapshot save` before you try again.",
		Link: etcdDocs + "maintenance/#defragmentation",
	},
	claim.ChangeRefused: {
		Text: "Run `etcdctl endpoint status --cluster` to see which member is down or behind, and bring it back if you can. " +
			"Keep a copy with `etcdctl snapshot save` before you follow the procedure for changing members.",
		Link: etcdDocs + "runtime-configuration/",
	},

	claim.DirectoryFailed: {
		Text: "Run `kudu cluster ksck`. Until every tablet is healthy on other servers, leave this server's directories " +
			"as they are, or keep a copy. Then follow the procedure for a failed disk.",
		Link: kuduDocs + "administration.html#disk_failure_recovery",
	},
	claim.DirectoryFull: {
		Text: "Run `df` on that directory and `kudu cluster ksck`, and follow the procedure for a full disk. " +
			"Delete none of Kudu's data or WAL files by hand.",
		Link: kuduDocs + "administration.html#disk_full_recovery",
	},
	claim.CorruptSegment: {
		Text: "Run `kudu cluster ksck`. With a healthy majority, Kudu replaces the failed replica by itself. " +
			"Without one, keep a copy of every replica's files before you change anything.",
		Link: kuduDocs + "administration.html#ksck",
	},
	claim.MemoryLimit: {
		Text: "Run `free` on that host, and open /mem-trackers on the server's web page to see what holds the memory. " +
			"It may need more memory, more threads and disks to flush with, or slower writes.",
		Link: kuduDocs + "troubleshooting.html#memory_limits",
	},
	claim.QueueFull: {
		Text: "Run `iostat -x` on that host, and look for what slows the server's threads " +
			"before you raise --rpc_service_queue_length.",
		Link: kuduDocs + "troubleshooting.html",
	},
	claim.NotLeader: {
		Text: "Run `kudu cluster ksck` to see whether the masters have a leader, " +
			"and check that the tablet server is given the address of each of them.",
		Link: kuduDocs + "administration.html#ksck",
	},

	claim.NeedsClock: {
		Text: "Run `chronyc tracking` or `ntptime` on that host. Kudu runs only while its clock is synchronized.",
		Link: kuduDocs + "troubleshooting.html#ntp",
	},
	claim.NeedsHolePunching: {
		Text: "Run `df -T` on each data directory. Kudu needs a file system that can punch holes, such as ext4 or XFS.",
		Link: kuduDocs + "troubleshooting.html#req_hole_punching",
	},
	claim.NeedsSpace: {
		Text: "Run `df` on the path in the error, and make room there. Delete none of Kudu's data or WAL files by hand.",
		Link: kuduDocs + "administration.html#disk_full_recovery",
	},
	claim.NeedsTimeServers: {
		Text: "Run `ntpdate -q` on that host for each of --builtin_ntp_servers, to see whether it can reach them.",
		Link: kuduDocs + "troubleshooting.html#ntp",
	},
	claim.NeedsMasterRecovery: {
		Text: "Run `kudu cluster ksck` to see whether the other masters have a leader. " +
			"Keep a copy of their directories, and follow the procedure for a dead master: it is removed first, and then added again.",
		Link: deadMasterDocs,
	},
	claim.NeedsMasterNames: {
		Text: "Run `kudu cluster ksck`, and compare the masters with --master_addresses. " +
			"If their hosts have new names, keep a copy of their directories, and follow the section on changing the masters' host names.",
		Link: kuduDocs + "administration.html",
	},
	claim.NeedsPermission: {
		Text: "Run `namei -l` on the path in the error, and check that the user who runs Kudu has access to it.",
		Link: kuduDocs + "configuration.html#directory_configuration",
	},
	claim.NeedsMasterList: {
		Text: "Run `kudu cluster ksck`, and compare the masters with --master_addresses. " +
			"To change them, keep a copy of their directories, and follow the procedure.",
		Link: kuduDocs + "administration.html#migrate_to_multi_master",
	},
	claim.NeedsMetadata: {
		Text: "Run `ls` on each of the server's directories, to see which is missing, empty or not mounted. " +
			"Keep a copy of them all before you change anything.",
		Link: kuduDocs + "troubleshooting.html#disk_issues",
	},

	claim.EndUnreached: {
		Text: "Run `ps` on the host that does not answer: its process may only hang, or be cut off. " +
			"Then `kudu cluster ksck` shows what still needs it. Leave its directories as they are.",
		Link: kuduDocs + "administration.html#ksck",
	},
	claim.LacksMajority: {
		Text: "Run `kudu cluster ksck` to see which servers the unavailable tablets need, " +
			"and bring back those that still have their data. " +
			"A forced repair can lose writes, so keep a copy of the replicas that are left before you follow that procedure.",
		Link: kuduDocs + "administration.html#tablet_majority_down_recovery",
	},
	claim.LacksOnlyReplica: {
		Text: "Run `kudu cluster ksck` to see which tablets have a single replica. " +
			"Only their server with its disks, or a backup, can bring their rows back.",
		Link: kuduDocs + "administration.html#ksck",
	},
	claim.LacksSpareServer: {
		Text: "Run `kudu cluster ksck` to see which server is missing. Bring it back, or add a tablet server.",
		Link: kuduDocs + "administration.html#adding_tablet_servers",
	},
	claim.HeldInMaintenance: {
		Text: "Run `kudu cluster ksck` to see whether the server is still down and in maintenance mode. " +
			"Bring it back, or end that mode so that Kudu copies its replicas elsewhere.",
		Link: kuduDocs + "administration.html#minimizing_cluster_disruption_during_temporary_single_ts_downtime",
	},
	claim.AwaitsReplacement: {
		Text: "Run `kudu cluster ksck` to see how the tablets are now. " +
			"With a leading master and a spare server, Kudu usually copies a lost replica anew after five minutes.",
		Link: kuduDocs + "administration.html#ksck",
	},
	claim.LacksMasters: {
		Text: "Run `kudu cluster ksck` to see which masters answer, and bring back those that still have their data. " +
			"Keep a copy of every master's directories before you follow the procedure for a dead master.",
		Link: deadMasterDocs,
	},
	claim.LacksVote: {
		Text: "Run `kudu cluster ksck` to see the masters' UUIDs. Keep a copy of the other masters' directories, " +
			"and follow the procedure for a dead master: it is removed first, and then added again.",
		Link: deadMasterDocs,
	},
	claim.LacksServers: {
		Text: "Run `kudu cluster ksck` to see which servers the leader knows. " +
			"Check that the tablet servers run, and that their --tserver_master_addrs names every master.",
		Link: kuduDocs + "administration.html#migrate_to_multi_master",
	},
	claim.Sealed: {
		Text: "Run `vault status` against each server. If one is still sealed, and nobody meant it to be, unseal it. " +
			"With auto-unseal, look in its log for why the key could not be fetched.",
		Link: "https://developer.hashicorp.com/vault/docs/concepts/seal",
	},

	claim.DiskPolicy:   afterCassandraDisk,
	claim.CommitPolicy: afterCassandraDisk,
	claim.FailedToStart: {
		Text: "Run `nodetool status` on another node, and correct what the error names before the next start. " +
			"Keep a copy of any file that you remove for that.",
		Link: cassandraDocs + "troubleshooting/reading_logs.html",
	},
}

// NextStep writes some advice, nil if there is none.
func NextStep(a claim.Advice) *report.NextStep {
	if step, ok := nextSteps[claim.Kind(a)]; ok {
		return &step
	}
	return nil
}

// IsNextStep reports whether a text is advice that is still given.
func IsNextStep(text string) bool {
	for _, step := range nextSteps {
		if step.Text == text {
			return true
		}
	}
	return false
}
