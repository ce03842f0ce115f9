// Package chapter is the catalogue of the built-in lessons: their chapters, the path that a newcomer takes, and the other
// names by which a lesson is opened.
package chapter

import "slices"

// Chapter is a titled group of built-in scenes. Each list is in teaching order.
type Chapter struct {
	Title, Intro string
	Core         []string // the lessons that a newcomer takes, with each challenge after its lesson
	Further      []string // the other scenes that the front page lists
	Unlisted     []string // the scenes to which only another lesson or the manual leads
}

// Scenes returns the ids of all scenes of the chapter.
func (c Chapter) Scenes() []string { return slices.Concat(c.Core, c.Further, c.Unlisted) }

// Chapters returns the catalogue. The chapters of the core path come first.
func Chapters() []Chapter {
	return []Chapter{
		{
			Title: "Copies and a leader",
			Intro: "Why data is kept three times, and how Raft keeps the copies the same.",
			Core:  []string{"keeping-copies", "raft-leader-election", "raft-replication", "raft-partition"},
		},
		{
			Title:    "Kudu's tablets and masters",
			Intro:    "A real database that is built from many raft groups, and what stops when a part of it dies.",
			Core:     []string{"kudu-tablets", "kudu-server-dies", "kudu-1034", "kudu-422-masters"},
			Unlisted: []string{"first-start", "alter-delete-through-failover", "wrong-master-write", "recover-dead-master"},
		},
		{
			Title: "What several masters had to solve",
			Intro: "Another master can take over. These are the things that went wrong when one did.",
			Core: []string{"kudu-3266", "challenge-stale-answer", "soft-state", "failover", "kudu-1353-stuck-alter",
				"create-through-failover"},
			Further:  []string{"kudu-3266-test", "one-to-three"},
			Unlisted: []string{"kudu-3266-log", "kudu-3266-recorded", "kudu-1353-recorded"},
		},
		{
			Title:    "Agreeing without a leader",
			Intro:    "How Cassandra uses Paxos, and what happens when its nodes disagree on who takes part.",
			Core:     []string{"paxos-promises", "cassandra-two-rings", "cassandra-echo-race"},
			Unlisted: []string{"cassandra-17461-v1", "cassandra-17461-v2", "cassandra-17461-recorded"},
		},
		{
			Title: "More cases",
			Further: []string{"lease-clock", "raft-commit-rule", "etcd-rejoin", "etcd-flaky-link", "raft-livelock",
				"etcd-slow-disk", "etcd-add-member", "raft-snapshot", "kudu-1374"},
			Unlisted: []string{"etcd-rejoin-recorded", "etcd-flaky-link-recorded", "etcd-slow-disk-recorded",
				"etcd-add-member-recorded", "raft-snapshot-recorded"},
		},
		{
			Title: "Challenges and drills",
			Further: []string{"challenge-lost-entry", "challenge-stuck-alter", "challenge-lost-disk", "challenge-both-writes",
				"challenge-lose-leader", "challenge-stale-lease", "drill", "drill-kudu"},
		},
		{
			Title:    "Sandboxes",
			Further:  []string{"kudu-live", "sandbox-etcd", "cassandra-live"},
			Unlisted: []string{"sandbox"},
		},
	}
}

// IDs returns the ids of all built-in scenes, in the order of the catalogue.
func IDs() (ids []string) {
	for _, c := range Chapters() {
		ids = append(ids, c.Scenes()...)
	}
	return ids
}

// Of returns the chapter of a scene, or the zero value for a scene that is not built in.
func Of(id string) Chapter {
	for _, c := range Chapters() {
		if slices.Contains(c.Scenes(), id) {
			return c
		}
	}
	return Chapter{}
}

// CorePath returns the ids of the lessons that a newcomer takes, in order, with each challenge after its lesson.
func CorePath() (ids []string) {
	for _, c := range Chapters() {
		ids = append(ids, c.Core...)
	}
	return ids
}
