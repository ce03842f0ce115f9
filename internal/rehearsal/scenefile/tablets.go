package scenefile

import (
	"fmt"
	"maps"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/query"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
)

// This file writes the lines of a script that concern Kudu's tablets.

// createTables creates the tables with their recorded placement.
func (s *script) createTables() {
	s.until(recorded.ServersRegistered)
	for _, table := range s.Placement.Tables {
		byFactor := map[int][]string{}
		for _, change := range s.offered {
			factor := remedy.ReplicasIn(change.ID, table)
			byFactor[factor] = append(byFactor[factor], change.ID)
		}
		for _, factor := range sorting.Sorted(maps.Keys(byFactor)) {
			variants := ""
			if len(byFactor) > 1 {
				variants = only(byFactor[factor]...)
			}
			s.line("%s%s", variants, createTable(s.Placement, table, factor))
		}
	}
}

// createTable returns the command that makes a table with its recorded placement. The master places any further replicas.
func createTable(p *recorded.Placement, table recorded.PlacedTable, replicas int) string {
	words := []string{"create-table", table.Name, fmt.Sprintf("replicas=%d", replicas)}
	if len(table.Tablets) > 1 {
		words = append(words, fmt.Sprintf("hash=%d", len(table.Tablets)))
	}
	for _, tablet := range table.Tablets {
		var names []string
		for _, i := range tablet.Servers {
			names = append(names, p.Servers[i].Name)
		}
		words = append(words, "on="+strings.Join(names, ","))
	}
	return strings.Join(words, " ")
}

// showPlacement writes the last stop before the first fault, which shows where the replicas are.
func (s *script) showPlacement() {
	s.until(s.Recording.From - 500_000)
	s.stop("tablets healthy within 0s", "This is a simulation. The replicas are where the logs show them.")
}

// tabletsWere returns the condition that some tablet has had the given health since the first fault.
func tabletsWere(in *recorded.Incident, health query.Health) string {
	if in.HasVerb("split", "isolate", "partition") {
		return "tablets " + health.String() + " across-cuts since start"
	}
	return "tablets " + health.String() + " since start"
}

// expectedHealth returns the tablets' worst recorded health, as a condition for the scene and as text.
func expectedHealth(in *recorded.Incident) (condition, text string) {
	unavailable, short := tabletsWere(in, query.Unavailable), tabletsWere(in, query.UnderReplicated)
	switch in.Recording.WorstHealth() {
	case query.Unavailable:
		return unavailable, "some tablets become unavailable"
	case query.UnderReplicated:
		return short + " and not " + unavailable, "some tablets become under-replicated"
	}
	return "not " + short, "no tablet loses a replica"
}
