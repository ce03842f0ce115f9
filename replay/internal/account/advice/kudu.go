package advice

import "tabletop/replay/internal/infer/claim"

const (
	kuduDocs            = "https://kudu.apache.org/docs/"
	kuduAdministration  = kuduDocs + "administration.html"
	kuduTroubleshooting = kuduDocs + "troubleshooting.html"
)

var (
	ksck            = page{address: kuduAdministration + "#ksck"}
	fullDisk        = page{address: kuduAdministration + "#disk_full_recovery"}
	directories     = page{address: kuduDocs + "configuration.html#directory_configuration"}
	troubleshooting = page{address: kuduTroubleshooting}
	memoryLimits    = page{address: kuduTroubleshooting + "#memory_limits"}
	clockSync       = page{address: kuduTroubleshooting + "#ntp"}
	holePunching    = page{address: kuduTroubleshooting + "#req_hole_punching"}
	layoutExists    = page{address: kuduTroubleshooting + "#disk_issues"}

	// This procedure begins by emptying the disk, so it is safe only if other servers have the tablets.
	failedDisk = page{
		address: kuduAdministration + "#disk_failure_recovery",
		safeIf:  []claim.Conditions{claim.TabletsElsewhere},
	}
	// This procedure forces a tablet to continue with a minority of its replicas. Kudu then deletes the other replicas,
	// which may have the latest writes. So it is safe only if those replicas are lost anyway.
	forcedRepair = page{
		address: kuduAdministration + "#tablet_majority_down_recovery",
		safeIf:  []claim.Conditions{claim.ReplicasGone},
	}
	addServer = page{
		address: kuduAdministration + "#adding_tablet_servers",
		safeIf:  []claim.Conditions{claim.TabletsAvailable},
	}
	endMaintenance = page{
		address: kuduAdministration + "#minimizing_cluster_disruption_during_temporary_single_ts_downtime",
		safeIf:  []claim.Conditions{claim.TabletsAvailable},
	}
)

// beforeStart says when a stopped server's data needs a copy. A tablet server can hold terabytes, so the copy is not
// asked for if the cluster has the same data elsewhere.
const beforeStart = " Unless `kudu cluster ksck MASTERS` lists all your tables, and none as unavailable, keep a copy of " +
	"the data and WAL directories before you start {nodes} again."

// copyReplicas returns the remedies for an absent tablet server. The main remedy is the given procedure, which lets Kudu
// copy the server's replicas elsewhere. If the masters or a tablet may lack a majority, the advice is to keep the
// server's data instead.
func copyReplicas(procedure page, text string) []remedy {
	return []remedy{{
		when: claim.MajorityLost,
		text: "Kudu repairs nothing while the masters lack a majority, so delete nothing." + keepMasters + beforeStart,
		page: ksck,
	}, {
		text: text,
		page: procedure,
	}, {
		text: "These logs do not show that every tablet has a majority, so delete nothing." + beforeStart,
		page: ksck,
	}}
}

var makeRoom = []remedy{{
	when: claim.StillDown,
	text: "Make room on that disk, but delete nothing among Kudu's data and WAL files." + beforeStart,
	page: fullDisk,
}, {
	text: "Make room on that disk, but delete nothing among Kudu's data and WAL files.",
	page: fullDisk,
}}

const checkNetwork = "It does not test the paths between servers, so also look for dropped packets to and from {nodes}: " +
	"check firewall rules, routes and the switches' logs for that time. "

// kuduPlans holds the advice for problems with tablets, and for problems that any Kudu server can have.
var kuduPlans = map[claim.Kind]*plan{
	claim.DirectoryFailed: {
		look: "Run `kudu cluster ksck MASTERS` to see which tablets need {nodes}.",
		remedies: []remedy{{
			text: "Wait until every tablet is healthy, and keep a copy of what can still be read. Then " +
				"follow the procedure for a failed disk, which empties it.",
			page: failedDisk,
		}, {
			text: "These logs do not show that all its data has a majority on other servers, so delete " +
				"nothing, and leave --fs_data_dirs as it is. Check the disk and its mount, and keep a copy of what " +
				"can still be read.",
			page: ksck,
		}},
	},
	claim.DirectoryFull: {
		look:     "Run `df DIRECTORY` on that directory, and `kudu cluster ksck MASTERS`.",
		remedies: makeRoom,
	},
	claim.CorruptSegment: {
		look: "Run `kudu cluster ksck MASTERS`.",
		remedies: always(ksck,
			"If the tablet has a healthy majority, Kudu copies the failed replica anew by itself. "+
				"Delete nothing, and without such a majority keep a copy of every replica's files."),
	},
	claim.MemoryLimit: {
		look: "Run `free` on that host, and open /mem-trackers on the server's web page to see what " +
			"holds the memory.",
		remedies: always(memoryLimits,
			"It may need more memory, more threads and disks to flush with, or slower writes."),
	},
	claim.QueueFull: {
		look: "Run `iostat -x` on that host.",
		remedies: always(troubleshooting,
			"Look for what slows the server's threads before you raise --rpc_service_queue_length."),
	},
	claim.NotLeader: {
		look: "Run `kudu cluster ksck MASTERS` to see whether the masters have a leader.",
		remedies: always(ksck,
			"Check that the tablet server is given the address of each of them."),
	},

	claim.NeedsClock: {
		look: "Run `chronyc tracking` or `ntptime` on that host.",
		remedies: always(clockSync,
			"Kudu runs only while its clock is synchronized."),
	},
	claim.NeedsTimeServers: {
		look: "Run `ntpdate -q SERVER` on that host for each of --builtin_ntp_servers.",
		remedies: always(clockSync,
			"Kudu runs only while it can get the time from them."),
	},
	claim.NeedsHolePunching: {
		look: "Run `df -T DIRECTORY` on each data directory.",
		remedies: always(holePunching,
			"Kudu needs a file system that can punch holes, such as ext4 or XFS."),
	},
	claim.NeedsSpace: {
		look:     "Run `df PATH` on the path in the error.",
		remedies: makeRoom,
	},
	claim.NeedsRoomForData: {
		look:     "Run `df DIRECTORY` on each of the server's data directories.",
		remedies: makeRoom,
	},
	claim.NeedsPermission: {
		look: "Run `namei -l PATH` on the path in the error.",
		remedies: always(directories,
			"Check that the user who runs Kudu has access to it."),
	},
	claim.NeedsPort: {
		look: "Run `ss -ltnp` on that host to see which process listens on the port in the error.",
		remedies: always(troubleshooting,
			"It may be this same server, which is running already. Delete nothing."),
	},
	claim.NeedsMetadata: {
		look: "Run `ls -la DIRECTORY` on each of the server's directories, to see which is missing, " +
			"empty or not mounted.",
		remedies: always(layoutExists,
			"They may hold the only copy of some data, so delete nothing, and drop none of them from "+
				"the server's flags. Keep a copy of them all."),
	},

	claim.TabletsRecovered: {
		look: "Run `kudu cluster ksck MASTERS` to see whether every server and tablet is healthy now.",
		remedies: always(ksck, "For each server that crashed or was killed, read its standard error, and look for the "+
			"OOM killer in `dmesg -T` on its host. Delete nothing."),
	},
	claim.CutOff: {
		look: "Run `kudu cluster ksck MASTERS` to see whether every server and tablet is healthy now.",
		remedies: []remedy{{
			when: claim.AlsoCrashed,
			text: checkNetwork + "For the server that crashed or was killed, read its standard error, and look for the " +
				"OOM killer in `dmesg -T` on its host. Delete nothing.",
			page: ksck,
		}, {
			text: checkNetwork + "Delete nothing.",
			page: ksck,
		}},
	},
	claim.EndUnreached: {
		look: "Run `ps -e -o pid,stat,comm` on the host that does not answer: its process may only " +
			"hang, or be cut off.",
		remedies: always(ksck,
			"Then `kudu cluster ksck MASTERS` shows what still needs it. Delete nothing."),
	},
	claim.LacksMajority: {
		look: "Run `kudu cluster ksck MASTERS` to see which servers the unavailable tablets need.",
		remedies: []remedy{{
			text: "Those came back with empty disks, so first check that the right disks are mounted. If " +
				"the data is gone, keep a copy of the replicas that are left, and follow the procedure for a forced " +
				"repair, which can lose writes.",
			page: forcedRepair,
		}, {
			text: "Delete nothing, because the missing replicas may have the latest writes. Keep a copy of those " +
				"servers' directories. Bring back those that still have their data. " +
				"A forced repair can lose writes, and is the last resort if " +
				"those disks are gone for good.",
			page: ksck,
		}},
	},
	claim.LacksOnlyReplica: {
		look: "Run `kudu cluster ksck MASTERS` to see which tablets have a single replica.",
		remedies: always(ksck,
			"Only their server with its disks, or a backup, can bring their rows back, so delete "+
				"nothing. Keep a copy of its directories before you start it again."),
	},
	claim.LacksSpareServer: {
		look:     "Run `kudu cluster ksck MASTERS` to see which server is missing.",
		remedies: copyReplicas(addServer, "Bring it back, or add a tablet server."),
	},
	claim.HeldInMaintenance: {
		look: "Run `kudu cluster ksck MASTERS` to see whether the server is still down and in " +
			"maintenance mode.",
		remedies: copyReplicas(endMaintenance,
			"Bring it back, or end that mode so that Kudu copies its replicas elsewhere."),
	},
	claim.AwaitsReplacement: {
		look: "Run `kudu cluster ksck MASTERS` to see how the tablets are now.",
		remedies: always(ksck,
			"With a leading master and a spare server, Kudu usually copies a lost replica anew after "+
				"five minutes. Delete nothing meanwhile."),
	},
}
