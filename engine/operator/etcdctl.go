package operator

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

const (
	clientPort    = ":2379"
	learnerColumn = "IS LEARNER"
)

// EndpointStatus returns what `etcdctl endpoint status` would print, given which members answer. A drill's trace hides its
// faults, so the drill takes that from its client's calls.
//
// RAFT TERM is the term of the entry that a member has applied last (EtcdServer.apply), so a campaign does not raise it.
//
// The command lists the endpoints, because with --cluster it first asks for the members, which needs a majority.
func EndpointStatus(s query.State, answers func(trace.NodeID) bool) Output {
	c := newCluster(s)
	members := c.members()
	var failures Section
	table := Section{Columns: []string{"ENDPOINT", "IS LEADER", learnerColumn, "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS"}}
	for _, n := range members {
		endpoint := c.name(n) + clientPort
		if !answers(n) {
			text := "Failed to get the status of endpoint " + endpoint + " (context deadline exceeded)"
			failures.Lines = append(failures.Lines, complaint(text))
			continue
		}
		role, _, _ := s.Role(n, c.group)
		log, problem := s.Log(n, c.group), ""
		// Raft forgets the leader as it begins a campaign, but the trace records that an event later.
		if leader, _ := s.BelievedLeader(n, c.group); leader == 0 || role == trace.PreCandidate || role == trace.Candidate {
			problem = "etcdserver: no leader"
		}
		cells := []string{endpoint, strconv.FormatBool(role == trace.Leader), strconv.FormatBool(c.isLearner(n)),
			number(log.AppliedTerm), number(log.Commit), number(log.Applied), problem}
		table.Rows = append(table.Rows, Row{Cells: cells, Bad: problem != ""})
	}
	if s.LatestConfig(c.group).Index == 0 { // The founders all vote, and the panel is narrow.
		table.dropColumn(learnerColumn)
	}
	command := "etcdctl endpoint status --endpoints=" + c.addresses(members, clientPort) + " -w table"
	v := Output{Command: command, Sections: []Section{table}}
	if failures.Lines != nil {
		v.Sections = []Section{failures, table}
	}
	v.Unseen = c.unseenByEtcdctl(members, answers)
	return v
}

// isLearner reports what a member says of itself. A new member's own configuration lists it only an event after it has applied its
// addition, so the cluster's decides until then.
func (c cluster) isLearner(n trace.NodeID) bool {
	isIt := func(m vocab.Member) bool { return m.Node == c.Trace().Node(n).ID }
	config, _ := c.Config(n, c.group)
	if !slices.ContainsFunc(config.Members(), isIt) {
		config = c.LatestConfig(c.group)
	}
	return slices.ContainsFunc(config.NonVoters, isIt)
}

func (s *Section) dropColumn(name string) {
	at := slices.Index(s.Columns, name)
	s.Columns = slices.Delete(s.Columns, at, at+1)
	for i, row := range s.Rows {
		s.Rows[i].Cells = slices.Delete(row.Cells, at, at+1)
	}
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }
