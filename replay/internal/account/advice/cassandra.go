package advice

import "tabletop/replay/internal/infer/claim"

const cassandraDocs = "https://cassandra.apache.org/doc/latest/cassandra/"

var (
	repair      = page{address: cassandraDocs + "managing/operating/repair.html"}
	readingLogs = page{address: cassandraDocs + "troubleshooting/reading_logs.html"}
)

// afterCassandraDisk is the advice after a disk failure in Cassandra. It never suggests replacing the node, because
// replay does not know the replication factors, and the node may hold the only replica of a keyspace.
var afterCassandraDisk = &plan{
	look: "Run `nodetool status KEYSPACE` on another node, if there is one, to see whether other " +
		"replicas are up.",
	remedies: always(repair,
		"These logs do not show that another copy exists, so delete nothing, and keep a copy of "+
			"what can still be read. A disk that was only full needs space and a restart. Scrubbing a corrupt "+
			"file or setting it aside loses rows, which only a backup or `nodetool repair --full` with another "+
			"replica brings back. Do not let the node rejoin with a lost disk, or after more than "+
			"gc_grace_seconds."),
}

var cassandraPlans = map[claim.Kind]*plan{
	claim.DiskPolicy:   afterCassandraDisk,
	claim.CommitPolicy: afterCassandraDisk,
	claim.Dropped: {
		look: "Run `nodetool tpstats` on {nodes} to see whether writes are still being dropped.",
		remedies: always(repair,
			"Look for long garbage collections, a full heap or a slow disk at that time. A replica lacks a write "+
				"that it dropped until a hint or a repair delivers it. Hints can be lost, so check that a "+
				"`nodetool repair --full` is due within gc_grace_seconds."),
	},
	claim.FailedToStart: {
		look: "Run `nodetool status` on another node, if there is one.",
		remedies: always(readingLogs,
			"Correct what the error names before the next start. Delete nothing, since these logs do "+
				"not show that the node's data has another copy. Do not let the node rejoin with a lost disk, or after "+
				"more than gc_grace_seconds."),
	},
}
