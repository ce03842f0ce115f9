package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

var (
	ksck        = manual.Section{Manual: manual.Kudu, Path: "administration.html#ksck", Since: "1.3.1"}
	directories = manual.Section{Manual: manual.Kudu, Path: "configuration.html#directory_configuration", Since: "1.6"}
)

var (
	// This procedure runs "kudu fs check --repair", which deletes every block that no tablet's metadata refers to.
	fullDisk = procedure{Procedure: administration("Recovering from Full Disks", "1.8",
		"a server whose directories are all mounted and intact")}
	lostMajority = procedure{needsVoters: true, Procedure: administration(
		"Bringing a tablet that has lost a majority of replicas back online", "1.7", "replicas that cannot return")}
	addServer = procedure{needsVoters: true, Procedure: manual.AddServer}
	// Earlier editions have this section too, but without maintenance mode.
	maintenanceMode = procedure{needsVoters: true, Procedure: administration(
		"Minimizing cluster disruption during temporary planned downtime of a single tablet server", "1.12",
		"a server whose planned downtime is over, or that will not return")}

	memoryLimits = troubleshooting("Memory Limits", "1.6", "a host that has memory or disks to spare")
	clockSync    = troubleshooting("NTP Clock Synchronization", "", "a host whose clock is not synchronized")
	// This procedure offers the file block manager, and a server with data cannot change its block manager.
	holePunching = troubleshooting("Errors During Hole Punching Test", "",
		"a server that has no data yet, and its other block manager is not for production")
)

func administration(title, since, onlyFor string) manual.Procedure {
	return manual.Procedure{Manual: manual.Kudu, Title: title, Page: manual.KuduAdministration, Since: since, OnlyFor: onlyFor}
}

func troubleshooting(title, since, onlyFor string) procedure {
	return procedure{Procedure: manual.Procedure{
		Manual: manual.Kudu, Title: title, Page: "Troubleshooting Kudu", Since: since, OnlyFor: onlyFor,
	}}
}

// forcedRepairWarning is part of every step for a cluster whose logs show a forced repair. The replicas that were left
// out are still a majority of the old configuration. In Kudu 1.17.1, a server that meets one of their leaders can end
// with "Unexpected new leader in same term!".
const forcedRepairWarning = "A forced repair left out {left out}. Do not start a server that was left out: its old " +
	"replicas can elect leaders of their own, which can crash the other servers. If one runs already, check whether " +
	"that has happened."

// beforeForcedRepair gives the same warning in advance, where a step names that procedure.
const beforeForcedRepair = " After one, it is dangerous to start the servers that it left out."

const (
	runKsck       = "Run `kudu cluster ksck MASTERS`"
	lookForHealth = runKsck + " to see whether every server and tablet is healthy now."
	// Without an interval, iostat prints averages since the machine booted. The option -y leaves those out.
	runIostat   = "Run `iostat -xy 5 3`"
	lookForPort = "Run `ss -ltnp` on that host to see which process listens on the port in the error."

	checkNetwork = " It does not test the paths between servers, so also look for dropped packets to and from {nodes}: " +
		"check firewall rules, routes and the switches' logs for that time."
	checkCrash = " For each server that went down unplanned, read its standard error, and look for the OOM killer " +
		"in `dmesg -T` on its host."

	// Kudu's manual says that a copy of a running server is inconsistent. Stopping one for it can cost a majority.
	copyOnlyStopped = " Copy only servers that are stopped already, and preserve their sparse files."

	keepKuduFiles     = "Delete nothing among Kudu's data and WAL files."
	keepMissingServer = "Stop no other server, and delete nothing on those that are missing."
)

// kuduSteps holds the advice for problems with tablets, and for problems that are the same on any Kudu server.
var kuduSteps = map[claim.Kind]step{
	claim.DirectoryFull: {
		look: "Run `df DIRECTORY` on that directory to see how much room is left. " + lookForHealth,
		keep: keepKuduFiles,
		link: fullDisk,
	},
	claim.MemoryLimit: {
		look: "Run `free` on that host, and open /mem-trackers on the server's web page to see what holds the memory. " +
			"It may need more memory, more threads and disks to flush with, or slower writes.",
		link: memoryLimits,
	},
	claim.QueueFull: {
		look: runIostat + " on that host to see whether a busy disk slows the server's threads.",
		link: manual.Kudu,
	},
	claim.NotLeader: {
		look: runKsck + " to see whether the masters have a leader. " +
			"Check that the tablet server is given the address of each of them.",
		link: ksck,
	},

	claim.NeedsClock: {
		look: "Run `chronyc tracking` or `ntptime` on that host to see whether its clock is synchronized. " +
			"Kudu runs only while it is.",
		link: clockSync,
	},
	claim.NeedsTimeServers: {
		look: "Run `ntpdate -q SERVER` on that host for each of --builtin_ntp_servers, to see whether it answers. " +
			"Kudu runs only while it can get the time from them.",
		link: clockSync,
	},
	claim.NeedsHolePunching: {
		look: "Run `df -T DIRECTORY` on each data directory to see its file system. " +
			"Kudu needs one that can punch holes, such as ext4 or XFS.",
		link: holePunching,
	},
	claim.NeedsSpace: {
		look: "Run `df PATH` on the path in the error to see how much room is left.",
		keep: keepKuduFiles,
		link: fullDisk,
	},
	claim.NeedsRoomForData: {
		look: "Run `df DIRECTORY` on each of the server's data directories to see how much room is left.",
		keep: keepKuduFiles,
		link: fullDisk,
	},
	claim.NeedsPermission: {
		look: "Run `namei -l PATH` on the path in the error. Check that the user who runs Kudu has access to it.",
		link: directories,
	},
	claim.NeedsPort: {
		look: lookForPort + " It may be this same server, which is running already.",
		keep: "Delete nothing.",
		link: manual.Kudu,
	},

	claim.TabletsRecovered: {look: lookForHealth + checkCrash, keep: "Delete nothing.", link: ksck},
	claim.CutOff:           {look: lookForHealth + checkNetwork, keep: "Delete nothing.", link: ksck},
	claim.CutOffAndCrashed: {look: lookForHealth + checkNetwork + checkCrash, keep: "Delete nothing.", link: ksck},
	claim.ConfigForced:     {look: lookForHealth, keep: "Delete nothing.", link: ksck},
	claim.SomeTablets: {
		look: runKsck + " to see the state of each tablet, and which of its replicas run.",
		link: ksck,
	},
	claim.EndUnreached: {
		look: "Run `ps -e -o pid,stat,comm` on the host that does not answer: its process may only hang, or be cut off. " +
			"Then `kudu cluster ksck MASTERS` shows what still needs it.",
		keep: "Delete nothing.",
		link: ksck,
	},
	claim.LacksMajority: {
		look:     runKsck + " to see which servers the unavailable tablets need. Check that their disks are mounted.",
		recovers: "If a majority of a tablet's replicas can return with intact data, it recovers by itself.",
		keep: "The missing replicas may have the latest writes, so delete nothing, and keep a copy of those servers' " +
			"directories." + copyOnlyStopped + " A forced repair can lose writes." + beforeForcedRepair,
		link: lostMajority,
	},
	claim.LacksOnlyReplica: {
		look: runKsck + " to see which tablets have a single replica.",
		keep: "Only their server's disks or a backup have their rows, so delete nothing. Keep a copy of its directories." +
			copyOnlyStopped,
		link: ksck,
	},
	claim.LacksSpareServer: {
		look: runKsck + " to see which servers are missing, and whether every tablet still has a majority.",
		keep: keepMissingServer,
		link: addServer,
	},
	claim.HeldInMaintenance: {
		look: runKsck + " to see whether the server is still down and in maintenance mode. " +
			"In that mode, Kudu does not copy its replicas elsewhere.",
		keep: keepMissingServer,
		link: maintenanceMode,
	},
	claim.AwaitsReplacement: {
		look: runKsck + " to see how the tablets are now. " +
			"With a leading master and a spare server, Kudu usually copies a lost replica anew after five minutes.",
		keep: "Delete nothing meanwhile.",
		link: ksck,
	},
}
