package operator

import (
	"slices"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/quorum"
	"tabletop/engine/trace/vocab"
)

// listedTablet is a tablet as the leading master's catalog has it.
type listedTablet struct {
	query.Tablet
	replicas []listedReplica
}

// listedReplica is a replica that the catalog lists. Its server may no longer have it.
type listedReplica struct {
	server         trace.NodeID
	listed, actual query.ReplicaRole
}

func (c cluster) tabletsListedBy(master trace.NodeID) (all []listedTablet) {
	catalog := c.ReplicaMap(master, c.group)
	for _, tablet := range catalog.Tablets {
		all = append(all, listedTablet{Tablet: tablet})
	}
	for _, q := range catalog.Squares {
		if tablet := &all[q.Tablet]; q.Disk != query.NoReplica {
			tablet.replicas = append(tablet.replicas, listedReplica{catalog.Servers[q.Server].Node, q.Disk, q.Actual})
		}
	}
	return slices.DeleteFunc(all, func(t listedTablet) bool { return t.replicas == nil })
}

// checkTables adds a row for each table of the leader's catalog that has running tablets.
func (r *report) checkTables(leader trace.NodeID, servers []trace.NodeID) {
	columns := []string{"Name", "Status", "Healthy", "Recovering", "Under-replicated", "Unavailable"}
	summary, unhealthy := Section{Title: "Summary by table", Columns: columns}, 0
	statuses := map[trace.GroupID]query.TabletStatus{}
	for _, tablet := range r.AllTablets().All {
		statuses[tablet.Group], _ = tablet.At(r.Event())
	}
	tablets := r.tabletsListedBy(leader)
	for _, table := range r.Tables(leader, trace.Disk) {
		var counts [unavailable + 1]int
		worst, exists := healthy, false
		for _, tablet := range tablets {
			if tablet.StoredTable == table {
				h := r.healthOf(tablet, statuses[tablet.Group], servers)
				counts[h]++
				worst, exists = max(worst, h), true
			}
		}
		if !exists {
			continue
		}
		cells := []string{table, healthWords[worst]}
		stopped := counts[consensusMismatch] + counts[unavailable]
		for _, count := range []int{counts[healthy], counts[recovering], counts[underReplicated], stopped} {
			cells = append(cells, strconv.Itoa(count))
		}
		if summary.Rows = append(summary.Rows, Row{Cells: cells, Bad: worst != healthy}); worst != healthy {
			unhealthy++
		}
	}
	if summary.Rows != nil {
		r.sections = append(r.sections, summary)
	}
	if unhealthy > 0 {
		r.fail("Corruption: table consistency check error: %d out of %d table(s) are not healthy", unhealthy, len(summary.Rows))
	}
}

// healthOf judges a tablet in the order of Ksck::VerifyTablet in Kudu's ksck.cc. It asks the replicas that the catalog lists, and counts
// those that ksck reaches, whether or not they reach each other. It compares each with the catalog, which keeps the last leader
// that was reported to it.
func (c cluster) healthOf(tablet listedTablet, status query.TabletStatus, servers []trace.NodeID) health {
	listed := vocab.Placement{Leader: tablet.Leader}
	var said []vocab.Placement
	running, isCopied := 0, false
	for _, replica := range tablet.replicas {
		votes := replica.listed != query.NonVoting
		if votes {
			listed.Voters = append(listed.Voters, c.name(replica.server))
		} else {
			listed.NonVoters = append(listed.NonVoters, c.name(replica.server))
		}
		if !slices.Contains(servers, replica.server) || !c.answers(replica.server) {
			continue
		}
		switch replica.statusIn(status) {
		case query.ReplicaCopying:
			isCopied = true
		case query.ReplicaRuns:
			said = append(said, c.placementAt(replica.server, tablet.Group))
			if votes {
				running++
			}
		}
	}
	switch voters := len(listed.Voters); {
	case isCopied:
		return recovering
	case running < quorum.Majority(voters):
		return unavailable
	case running < max(voters, status.Wanted):
		return underReplicated
	case listed.Leader == "":
		return unavailable
	case slices.ContainsFunc(said, func(own vocab.Placement) bool { return !agree(own, listed) }):
		return consensusMismatch
	}
	return healthy
}

// statusIn returns the state of a replica. A tablet's status lacks one that has been evicted, which runs until a master deletes it.
func (r listedReplica) statusIn(tablet query.TabletStatus) query.ReplicaStatus {
	if i := slices.IndexFunc(tablet.Replicas, func(member query.TabletReplica) bool { return member.Server == r.server }); i >= 0 {
		return tablet.Replicas[i].Status
	}
	if r.actual == query.NoReplica || r.actual == query.Stored {
		return query.ReplicaMissing
	}
	return query.ReplicaRuns
}

func agree(a, b vocab.Placement) bool {
	sorted := func(names []string) []string { return sorting.Sorted(slices.Values(names)) }
	return a.Leader == b.Leader &&
		slices.Equal(sorted(a.Voters), sorted(b.Voters)) && slices.Equal(sorted(a.NonVoters), sorted(b.NonVoters))
}
