package kudu

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/catalog"
)

// A script can say where a new table's replicas go, which Kudu's clients cannot. So it can repeat a recorded cluster.

// tablePlacement names the servers of each of a table's tablets, by bucket. The master chooses the replicas that it leaves open.
type tablePlacement [][]string

// placement takes the options on=SERVER,… of a create, one for each tablet. It is nil if there is none.
func (s *System) placement(a *arguments, table catalog.CreateTable) (tablePlacement, error) {
	var all tablePlacement
	for _, option := range a.options {
		if option[0] != "on" {
			continue
		}
		servers := strings.Split(option[1], ",")
		if len(servers) > table.Replicas {
			return nil, fmt.Errorf("on=%s: a tablet has only %d replicas", option[1], table.Replicas)
		}
		for i, server := range servers {
			if !slices.Contains(s.options.Servers, server) {
				return nil, fmt.Errorf("on=%s: %q is not a tablet server", option[1], server)
			}
			if slices.Contains(servers[:i], server) {
				return nil, fmt.Errorf("on=%s: a server has only one replica of a tablet", option[1])
			}
		}
		all = append(all, servers)
	}
	a.options = slices.DeleteFunc(a.options, func(option [2]string) bool { return option[0] == "on" })
	hasRanges := len(table.Ranges) > 0 || slices.ContainsFunc(a.options, func(option [2]string) bool { return option[0] == "range" })
	if all != nil && (len(all) != max(1, table.Hash) || hasRanges) {
		return nil, fmt.Errorf("want one on= for each of the %d tablets, and no range", max(1, table.Hash))
	}
	return all, nil
}

// place has the catalog choose servers for a tablet's replicas. It reports false when there are too few.
func (m *Master) place(t catalog.Table, tablet catalog.Tablet) ([]string, bool) {
	given := m.roster.placements[t.Name]
	if tablet.Bucket >= len(given) {
		return m.choose(t.Replicas, t, tablet)
	}
	servers := given[tablet.Bucket]
	if len(servers) >= t.Replicas {
		return slices.Clone(servers[:t.Replicas]), true
	}
	tablet.Consensus.Voters = servers
	others, ok := m.choose(t.Replicas-len(servers), t, tablet)
	return slices.Concat(servers, others), ok
}
