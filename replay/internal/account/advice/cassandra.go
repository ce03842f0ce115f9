package advice

import (
	"strings"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

var (
	readingLogs = manual.Section{
		Manual: manual.Cassandra, Path: "cassandra/troubleshooting/reading_logs.html#common-log-files",
	}
	ringStatus = manual.Section{
		Manual: manual.Cassandra, Path: "cassandra/troubleshooting/use_nodetool.html#nodetool-status",
	}
)

var (
	deadNode = procedure{Procedure: manual.Procedure{
		Manual: manual.Cassandra, Title: "Replacing a dead node", Page: "Topology changes",
		OnlyFor: "a disk that is lost for good, while other replicas have its data",
	}}
	repair = procedure{Procedure: manual.Procedure{
		Manual: manual.Cassandra, Title: "Repair", OnlyFor: "a ring whose replicas are all up, and then as a full repair",
	}}
)

const noLateRejoin = "Do not let the node rejoin with a lost disk, or after more than gc_grace_seconds."

const missedWrites = "A replica may lack the writes of that time until a hint or a repair delivers them, so delete no hints."

const (
	lookForRoom     = "Run `df DIRECTORY` on the node's commit log and data directories to see how much room is left. "
	lookForReplicas = "Run `nodetool status KEYSPACE` on another node, if there is one, to see whether other replicas are up."
	lookForDrops    = "Run `nodetool tpstats` on {nodes} twice, a minute apart. It counts since the process began, " +
		"so writes are still being dropped only if that count rises. " +
		"Look for long garbage collections, a full heap or a slow disk at that time."

	keepCommitLog = "Delete nothing among the data files or in the commit log, which may have the only copy of recent writes."

	// Replay does not know the replication factors, so any node may hold the only replica of a keyspace.
	keepReadable = "These logs do not show that another copy exists, so delete nothing, and keep a copy of what can " +
		"still be read. Scrubbing a corrupt file or setting it aside loses rows. " + noLateRejoin
)

var cassandraSteps = map[claim.Kind]step{
	claim.DiskPolicy:      {look: lookForRoom + lookForReplicas, keep: keepReadable, link: deadNode},
	claim.RingFileCorrupt: {look: lookForReplicas, keep: keepReadable, hazard: repairHazard, link: repair},
	claim.RingDiskFull: {
		look: lookForRoom + lookForReplicas,
		keep: keepCommitLog + " " + noLateRejoin,
		link: manual.Cassandra,
	},
	claim.Dropped: {
		look: lookForDrops,
		keep: "A replica lacks a write that it dropped until a hint or a repair delivers it, so delete no hints. " +
			"Hints can be lost, so check that your next full repair is due within gc_grace_seconds.",
		hazard: repairHazard,
		link:   repair,
	},
	claim.RingLacksNodes: {
		look: "Run `nodetool status KEYSPACE` on a running node to see whether it still counts {nodes} as down (D). " +
			"A node that is listed as joining (J) enlarges the quorum of writes, even if it is dead.",
		keep: "Replicas that are away miss writes, so delete no hints and no data. " + noLateRejoin,
		link: ringStatus,
	},
	claim.RingLinkFailed: {
		look: "Run `nodetool status` on {nodes}, and look for new timeouts in their logs. " +
			"Both can be listed as up while their link fails, because gossip passes through other nodes.",
		keep:   missedWrites,
		hazard: repairHazard,
		link:   repair,
	},
	claim.RingHadFault: {
		look:   "Run `nodetool status` on several nodes to see whether each lists all members as up and normal (UN).",
		keep:   missedWrites,
		hazard: repairHazard,
		link:   repair,
	},
	claim.FailedToStart: {
		look: "Run `nodetool status` on another node, if there is one, to see which nodes are up.",
		keep: onlyCopy + " " + noLateRejoin,
		link: readingLogs,
	},
}

const onlyCopy = "These logs do not show that the node's data has another copy, so delete nothing."

var loneNodeDown = step{
	look: "Run `ps -e -o pid,stat,comm` on {nodes} to see whether a Java process runs there now. " +
		"If the error names a setting, an address or a file, compare that with the node's configuration and its machine.",
	keep: onlyCopy,
	link: readingLogs,
}

const keepOnlyReadable = onlyCopy + " Keep a copy of what can still be read. Scrubbing a corrupt file or setting it aside loses rows."

// loneSteps take the place of the steps that speak of replicas, hints or repairs, if the logs show only one node.
var loneSteps = map[claim.Kind]step{
	claim.FailedToStart:  loneNodeDown,
	claim.RingLacksNodes: loneNodeDown,
	claim.RingHadFault: {
		look: "Run `nodetool info` on the node to see whether it serves clients now, and for how long it has been up.",
		keep: onlyCopy,
		link: readingLogs,
	},
	claim.Dropped: {
		look: lookForDrops,
		keep: "These logs show no other node. If there are any, delete no hints there, which may have the dropped writes.",
		link: readingLogs,
	},
	claim.DiskPolicy: {look: strings.TrimSpace(lookForRoom), keep: keepOnlyReadable, link: readingLogs},
	claim.RingFileCorrupt: {
		look: "Run `dmesg -T` on the node's host, and look for errors of the disk that has the file.",
		keep: keepOnlyReadable,
		link: readingLogs,
	},
	claim.RingDiskFull: {look: strings.TrimSpace(lookForRoom), keep: keepCommitLog, link: manual.Cassandra},
}
