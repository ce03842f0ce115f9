package course

// ShortLesson is the part of a lesson that the short path shows.
type ShortLesson struct {
	Scene string
	// Last is the number of its last stop. The named stops before that one are shown too.
	Last int
}

// ShortPath returns the way to a failover and a committed entry that a newcomer is offered first. It is meant to take less
// than five minutes.
func ShortPath() []ShortLesson {
	return []ShortLesson{{"keeping-copies", 7}, {"raft-leader-election", 10}, {"raft-replication", 3}}
}
