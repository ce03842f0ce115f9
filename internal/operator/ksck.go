package operator

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/quorum"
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

// consensus is what a replica says of its group: the members with a star on the leader, and the term.
type consensus struct{ replicas, term string }

func (c cluster) consensusOf(n trace.NodeID, g trace.GroupID) consensus {
	config, _ := c.Config(n, g)
	_, term, _ := c.Role(n, g)
	leader, _ := c.BelievedLeader(n, g)
	// Kudu's replica forgets its leader only with its term. The raft library of the model does so when it asks for pre-votes.
	in := c.Node(n).In(g)
	if leader == 0 && in != nil && in.Leader.Source >= 0 && c.Trace().Events[in.Leader.Source].Kind == trace.PreCampaign {
		leader = c.ElectedIn(g, term)
	}
	var names []string
	for _, m := range config.Members() {
		id := c.Trace().Lookup(m.Node)
		name := c.name(id)
		if id == leader {
			name += "*"
		}
		names = append(names, name)
	}
	return consensus{replicas: strings.Join(names, " "), term: number(term)}
}

// checkConsensus adds the masters' matrix. Like ksck, it does so only if they disagree, or one of them does not answer.
func (r *report) checkConsensus(masters []trace.NodeID) {
	matrix := Section{Title: "The consensus matrix is:", Columns: []string{"Config source", "Replicas", "Current term"}}
	var said []consensus
	for _, n := range masters {
		own := consensus{replicas: "[config not available]"}
		if r.answers(n) {
			own = r.consensusOf(n, r.group)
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

// checkTables adds a row for each table of the leader's catalog that has tablets.
func (r *report) checkTables(leader trace.NodeID, servers []trace.NodeID) {
	columns := []string{"Name", "Status", "Healthy", "Recovering", "Under-replicated", "Unavailable"}
	summary, unhealthy := Section{Title: "Summary by table", Columns: columns}, 0
	for _, table := range r.Tables(leader, trace.Disk) {
		var counts [unavailable + 1]int
		worst, exists := healthy, false
		for _, tablet := range r.AllTablets().All {
			if status, isThere := tablet.At(r.Event()); isThere && r.TabletName(tablet.Tablet).Table == table {
				h := r.healthOf(tablet.Group, status, servers)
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

// healthOf judges a tablet in the order of Ksck::VerifyTablet in Kudu's ksck.cc. It counts the replicas that ksck reaches, whether or
// not they reach each other.
func (c cluster) healthOf(g trace.GroupID, status query.TabletStatus, servers []trace.NodeID) health {
	voters, running, isCopied := 0, 0, false
	var said []consensus
	for _, replica := range status.Replicas {
		answers := slices.Contains(servers, replica.Server) && c.answers(replica.Server)
		isCopied = isCopied || answers && replica.Status == query.ReplicaCopying
		if !replica.Voter {
			continue
		}
		if voters++; answers && replica.Status == query.ReplicaRuns {
			running, said = running+1, append(said, c.consensusOf(replica.Server, g))
		}
	}
	switch {
	case isCopied:
		return recovering
	case running < quorum.Majority(voters):
		return unavailable
	case running < max(voters, status.Wanted):
		return underReplicated
	case len(slices.Compact(said)) > 1:
		return consensusMismatch
	case !strings.Contains(said[0].replicas, "*"):
		return unavailable
	}
	return healthy
}
