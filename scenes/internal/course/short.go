package course

// ShortLesson is the part of a lesson that "Raft in five minutes" sums up.
type ShortLesson struct {
	Scene string
	// Last is the number of its last stop. The named stops before that one belong to it too.
	Last int
}

// ShortPath returns the parts of the lessons that "Raft in five minutes" sums up.
func ShortPath() []ShortLesson {
	return []ShortLesson{{"keeping-copies", 7}, {"raft-leader-election", 10}, {"raft-replication", 3}}
}
