package chapter

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// successors maps the id of each retired lesson to the lesson that teaches its subject now.
var successors = map[string]string{
	"why-replicate":            "keeping-copies",
	"raft-election":            "raft-leader-election",
	"raft-figure-8":            "raft-commit-rule",
	"kudu-basics":              "kudu-tablets",
	"kudu-422":                 "kudu-422-masters",
	"kudu-1353":                "kudu-1353-stuck-alter",
	"paxos-basics":             "paxos-promises",
	"cassandra-both-writes":    "cassandra-two-rings",
	"cassandra-17461":          "cassandra-echo-race",
	"cassandra-range-movement": "cassandra-two-rings",
	"paxos-late-proposal":      "paxos-promises",
	"kudu-3266-recovered":      "kudu-3266-test",
	"hard-soft":                "soft-state",
	"sandbox-kudu":             "kudu-live",
	"sandbox-cassandra":        "cassandra-live",
}

// tickets maps the name of a ticket, in lower case, to its first lesson. The other tickets' lessons have that name as
// their id.
var tickets = map[string]string{
	"kudu-422":        "kudu-422-masters",
	"kudu-1353":       "kudu-1353-stuck-alter",
	"kudu-1474":       "one-to-three",
	"kudu-3249":       "recover-dead-master",
	"cassandra-17461": "cassandra-two-rings",
}

// Successor returns the id of the lesson that takes the place of a retired one in stored courses, progress and results.
// It returns "" for any other id.
func Successor(id string) string { return successors[id] }

// Opens returns the id of the lesson that a ticket's name or a retired id opens, in any letter case. It returns "" for
// any other name.
func Opens(name string) string {
	name = strings.ToLower(name)
	return cmp.Or(tickets[name], successors[name])
}

// IsTicket reports whether Opens takes a name as that of a ticket.
func IsTicket(name string) bool { return tickets[strings.ToLower(name)] != "" }

// OtherNames returns all names that Opens knows, in lower case and sorted.
func OtherNames() []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(successors)), maps.Keys(tickets))
	sorting.Sort(names)
	return slices.Compact(names)
}

// Notice tells a user which lesson they get for a name that Opens knows.
func Notice(name string) string {
	notice := fmt.Sprintf("%s opens %s", name, Opens(name))
	if Successor(strings.ToLower(name)) != "" {
		notice += ". The retired lesson with that id had other stops and variants"
	}
	return notice
}
