package advice

import "tabletop/replay/internal/infer/claim"

const (
	cassandraDocs = "https://cassandra.apache.org/doc/latest/cassandra/"
	repair        = cassandraDocs + "managing/operating/repair.html"
	readingLogs   = cassandraDocs + "troubleshooting/reading_logs.html"
	usingNodetool = cassandraDocs + "troubleshooting/use_nodetool.html"
)

const noLateRejoin = "Do not let the node rejoin with a lost disk, or after more than gc_grace_seconds."

const missedWrites = "A replica may lack the writes of that time until a hint or a repair delivers them, so delete no hints."

// Replay does not know the replication factors, so any node may hold the only replica of a keyspace.
var afterCassandraDisk = step{
	look: "Run `nodetool status KEYSPACE` on another node, if there is one, to see whether other replicas are up.",
	keep: "These logs do not show that another copy exists, so delete nothing, and keep a copy of what can still " +
		"be read. Scrubbing a corrupt file or setting it aside loses rows. " + noLateRejoin,
	link: repair,
}

var cassandraSteps = map[claim.Kind]step{
	claim.DiskPolicy:   afterCassandraDisk,
	claim.CommitPolicy: afterCassandraDisk,
	claim.Dropped: {
		look: "Run `nodetool tpstats` on {nodes} to see whether writes are still being dropped. " +
			"Look for long garbage collections, a full heap or a slow disk at that time.",
		keep: "A replica lacks a write that it dropped until a hint or a repair delivers it, so delete no hints. " +
			"Hints can be lost, so check that your next full repair is due within gc_grace_seconds.",
		link: repair,
	},
	claim.RingLacksNodes: {
		look: "Run `nodetool status KEYSPACE` on a running node to see whether it still counts {nodes} as down (D). " +
			"A node that is listed as joining (J) enlarges the quorum of writes, even if it is dead.",
		keep: "Replicas that are away miss writes, so delete no hints and no data. " + noLateRejoin,
		link: usingNodetool,
	},
	claim.RingLinkFailed: {
		look: "Run `nodetool status` on {nodes}, and look for new timeouts in their logs. " +
			"Both can be listed as up while their link fails, because gossip passes through other nodes.",
		keep: missedWrites,
		link: repair,
	},
	claim.RingHadFault: {
		look: "Run `nodetool status` on several nodes to see whether each lists all members as up and normal (UN).",
		keep: missedWrites,
		link: repair,
	},
	claim.LoneStartFailed: {
		look: "Run `ps -e -o pid,stat,comm` on {nodes} to see whether a Java process runs there now. " +
			"If the error names a setting, an address or a file, compare that with the node's configuration and its machine.",
		keep: "These logs do not show that the node's data has another copy, so delete nothing.",
		link: readingLogs,
	},
	claim.FailedToStart: {
		look: "Run `nodetool status` on another node, if there is one, to see which nodes are up.",
		keep: "These logs do not show that the node's data has another copy, so delete nothing. " + noLateRejoin,
		link: readingLogs,
	},
}
