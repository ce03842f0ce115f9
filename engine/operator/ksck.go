package operator

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// health is ksck's word for the state of a tablet or a table. A table has that of its worst tablet.
type health uint8

const (
	healthy health = iota
	recovering
	underReplicated
	consensusMismatch
	unavailable
)

var healthWords = [...]string{"HEALTHY", "RECOVERING", "UNDER_REPLICATED", "CONSENSUS_MISMATCH", "UNAVAILABLE"}

// report is ksck's output, as its checks add to it.
type report struct {
	cluster
	sections []Section
	errors   []Row
}

func (r *report) fail(format string, args ...any) {
	r.errors = append(r.errors, complaint(fmt.Sprintf(format, args...)))
}

// ksck returns the summaries of `kudu cluster ksck`, with its errors and its verdict. A long error is cut off at "…".
func (c cluster) ksck() Output {
	r, masters := &report{cluster: c}, c.members()
	if lost := r.checkServers("Master Summary", masters); lost > 0 {
		r.fail("Network error: error fetching info from masters: … %d of %d had errors", lost, len(masters))
	}
	r.checkConsensus(masters)
	leader := c.leadingMaster(masters)
	if leader == 0 {
		r.fail("Timed out: leader master liveness check error: … no leader found")
	} else {
		servers := c.serversKnownTo(leader)
		if lost := r.checkServers("Tablet Server Summary", servers); lost > 0 {
			r.fail("Network error: error fetching info from tablet servers: … %d of %d had errors", lost, len(servers))
		}
		r.checkTables(leader, servers)
	}
	verdict := Section{Lines: []Row{{Cells: []string{"OK"}}}}
	if r.errors != nil {
		verdict.Lines = append(r.errors, complaint("FAILED"))
	}
	return Output{
		Command: "kudu cluster ksck " + c.addresses(masters, ""), Sections: append(r.sections, verdict),
		Unseen: c.unseenByKsck(masters, leader, r.errors == nil),
	}
}

// checkServers adds a summary of some servers, and returns how many are unavailable.
func (r *report) checkServers(title string, servers []trace.NodeID) (lost int) {
	summary := Section{Title: title, Columns: []string{"Address", "Status"}}
	for _, n := range servers {
		status := healthy
		if !r.answers(n) {
			why := "Timed out"
			if r.refuses(n) {
				why = "… Connection refused"
			}
			status, summary.Lines = unavailable, append(summary.Lines, complaint("Error from "+r.name(n)+": "+why))
		}
		summary.Rows = append(summary.Rows, Row{Cells: []string{r.name(n), healthWords[status]}, Bad: status != healthy})
	}
	if len(servers) > 0 {
		r.sections = append(r.sections, summary)
	}
	return len(summary.Lines)
}

// placementAt returns whom a replica takes for the members and the leader of its group.
func (c cluster) placementAt(n trace.NodeID, g trace.GroupID) (p vocab.Placement) {
	config, _ := c.Config(n, g)
	_, term, _ := c.Role(n, g)
	leader, _ := c.BelievedLeader(n, g)
	// Kudu's replica forgets its leader only with its term. The raft library of the model does so when it asks for pre-votes.
	in := c.Node(n).In(g)
	if leader == 0 && in != nil && in.Leader.Source >= 0 && c.Trace().Events[in.Leader.Source].Kind == trace.PreCampaign {
		leader = c.ElectedIn(g, term)
	}
	for _, m := range config.Members() {
		id := c.Trace().Lookup(m.Node)
		if slices.Contains(config.Voters, m) {
			p.Voters = append(p.Voters, c.name(id))
		} else {
			p.NonVoters = append(p.NonVoters, c.name(id))
		}
		if id == leader {
			p.Leader = c.name(id)
		}
	}
	return p
}

// checkConsensus adds the masters' matrix. Like ksck, it does so only if they disagree, or one of them does not answer.
func (r *report) checkConsensus(masters []trace.NodeID) {
	matrix := Section{Title: "The consensus matrix is:", Columns: []string{"Config source", "Replicas", "Current term"}}
	type consensus struct{ replicas, term string }
	var said []consensus
	for _, n := range masters {
		own := consensus{replicas: "[config not available]"}
		if _, term, _ := r.Role(n, r.group); r.answers(n) {
			own = consensus{r.placementAt(n, r.group).String(), number(term)}
		}
		said = append(said, own)
		matrix.Rows = append(matrix.Rows, Row{Cells: []string{r.name(n), own.replicas, own.term}})
	}
	if len(slices.Compact(said)) > 1 {
		r.sections = append(r.sections, matrix)
		r.fail("Corruption: master consensus error: there are master consensus conflicts")
	}
}

// leadingMaster returns the master that ksck takes for the leader, or 0. That needs no majority. Of two, ksck takes the one
// that answers first, and this function the later one.
func (c cluster) leadingMaster(masters []trace.NodeID) (leader trace.NodeID) {
	highest := uint64(0)
	for _, n := range masters {
		if role, term, _ := c.Role(n, c.group); c.answers(n) && role == trace.Leader && term > highest {
			leader, highest = n, term
		}
	}
	return leader
}

// serversKnownTo returns the tablet servers that have registered with a master. ksck knows of no others.
func (c cluster) serversKnownTo(master trace.NodeID) (all []trace.NodeID) {
	for _, server := range c.KnownServers(master, c.group) {
		if server.Heard != trace.NoEvent {
			all = append(all, server.Node)
		}
	}
	return all
}
