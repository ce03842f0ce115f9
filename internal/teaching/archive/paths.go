package archive

import (
	"slices"

	"tabletop/scenes/chapter"
)

// CorePaths returns the core paths of earlier releases. A learner who has done every lesson of one list has
// finished the course.
func CorePaths() [][]string {
	common := []string{"raft-election", "raft-replication", "raft-partition", "challenge-lost-entry",
		"kudu-basics", "kudu-3266", "challenge-stale-answer", "hard-soft", "kudu-1353", "challenge-stuck-alter",
		"paxos-basics", "challenge-both-writes"}
	return [][]string{
		slices.Concat(common, []string{"cassandra-17461"}),                // releases 564a4c5 and e6fb5be
		slices.Concat(common, []string{"cassandra-both-writes", "drill"}), // releases beda305 and 4c574812
		{ // releases 6955af67 and 5e0a983e
			"why-replicate", "raft-election", "raft-replication", "raft-partition", "kudu-basics", "kudu-server-dies",
			"kudu-3266", "challenge-stale-answer", "soft-state", "kudu-1353", "create-through-failover",
			"paxos-basics", "cassandra-both-writes", "cassandra-17461",
		},
		{ // releases 7d67e866 and 21adf1fe
			"keeping-copies", "raft-leader-election", "raft-replication", "raft-partition", "kudu-tablets", "kudu-server-dies",
			"kudu-1034", "kudu-422-masters", "kudu-3266", "challenge-stale-answer", "soft-state", "kudu-1353-stuck-alter",
			"create-through-failover", "paxos-promises", "cassandra-two-rings", "cassandra-echo-race",
		},
	}
}

// PathOf returns the ids of the lessons that make up the standard course for a learner who has done the given lessons.
// That is normally the core path. For a learner who finished an earlier release's course, it leaves out the lessons not yet
// done, so that the course stays finished.
func PathOf(done []string) []string {
	done = WithSuccessors(done)
	notDone := func(id string) bool { return !slices.Contains(done, id) }
	for _, earlier := range CorePaths() {
		if !slices.ContainsFunc(earlier, notDone) {
			return slices.DeleteFunc(chapter.CorePath(), notDone)
		}
	}
	return chapter.CorePath()
}
