package roster

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// formClusters groups the nodes into clusters. Two nodes are in the same cluster if one mentions the other, or if a
// line mentions both, as a Raft configuration does. It also tells Kudu's masters from its tablet servers, numbers the
// clusters, and sorts the nodes into their final order.
func (c *resolver) formClusters() {
	// For each log, collect the nodes that are mentioned in lines whose writer is unknown.
	unattributed := make([][]NodeIndex, len(c.Logs))
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			by, known := c.Index[c.writerOf(i, st)]
			inMastersLog := c.single[i] != "" && l.Sink.OfMaster
			ofMaster := st.Group == trace.SysCatalog || st.Reason == text.ReasonMasterStartFailed || inMastersLog
			if known && !st.Told && ofMaster {
				c.Nodes[by].Kind = trace.Master
			}
			at := by
			for _, id := range append(mentioned(st), st.Node) {
				other, ok := c.Index[id]
				if !ok {
					continue
				}
				if st.Group == trace.SysCatalog {
					c.Nodes[other].Kind = trace.Master
				}
				if !known {
					if n := len(unattributed[i]); n == 0 || c.root(unattributed[i][n-1]) != c.root(other) {
						unattributed[i] = append(unattributed[i], other)
					}
					at, known = other, true
				}
				c.unite(at, other)
			}
		}
		if l.Profile().TabletServers {
			c.markTabletServers(l)
		}
	}
	for i, l := range c.Logs {
		c.joinMentioned(unattributed[i], l.IDs)
	}
	c.joinByAddress()
	c.joinMasterless()
	c.joinUnnamed()
	c.kindsOfUnnamed()
	c.numberClusters()
}

// joinByAddress puts each Kudu tablet server into the cluster of the masters that it calls. A tablet server logs only
// the master's address:
//
//	Connected to a master server at 127.0.0.12:7051
//
// An address that belongs to several masters is ambiguous, and is ignored.
func (c *resolver) joinByAddress() {
	masters := map[string][]NodeIndex{}
	for n, p := range ByNode(c.Nodes) {
		if p.Kind == trace.Master && p.Address != "" {
			masters[p.Address] = append(masters[p.Address], n)
		}
	}
	for i, l := range c.Logs {
		for k := 0; k < len(l.Statements) && len(masters) > 0; k++ {
			st := &l.Statements[k]
			if st.Peer != "" || len(masters[st.PeerAddress]) != 1 {
				continue
			}
			if caller, ok := c.Index[c.owner(i, st)]; ok {
				c.unite(caller, masters[st.PeerAddress][0])
			}
		}
	}
}

// joinMasterless puts Kudu tablet servers that never mention a master into the masters' cluster, provided that the logs
// show only one Kudu cluster. This is needed because, after a tablet server has registered, it and the masters may
// never log each other again.
func (c *resolver) joinMasterless() {
	masters, addresses := None, map[string]bool{}
	for n, p := range ByNode(c.Nodes) {
		if !p.OfKudu() {
			continue
		}
		addressUsedTwice := p.Address != "" && addresses[p.Address]
		masterOfSecondCluster := p.Kind == trace.Master && masters != None && masters != c.root(n)
		if addressUsedTwice || masterOfSecondCluster {
			return
		}
		addresses[p.Address] = true
		if p.Kind == trace.Master {
			masters = c.root(n)
		}
	}
	namesMaster := func(st text.Statement) bool {
		return st.Reason == text.ReasonFindsMaster || st.Reason == text.ReasonReportRequested
	}
	// If a tablet server's log does mention a master, we need not guess, so that server's cluster is left alone. This
	// set holds the union-find roots of such clusters.
	knowsItsMaster := map[NodeIndex]bool{}
	for i, l := range c.Logs {
		if n, ok := c.Index[c.single[i]]; ok && masters != None && slices.ContainsFunc(l.Statements, namesMaster) {
			knowsItsMaster[c.root(n)] = true
		}
	}
	for n, p := range ByNode(c.Nodes) {
		if p.Kind == trace.TabletServer && masters != None && !knowsItsMaster[c.root(n)] {
			c.unite(n, masters)
		}
	}
}

// joinMentioned finds a cluster for the nodes in the list unattributed, which a log mentions in lines whose writer is
// unknown. A log normally describes one cluster, so these nodes join each other and the log's known writers. If the
// known writers belong to different clusters, nothing is joined.
func (c *resolver) joinMentioned(unattributed []NodeIndex, writers []string) {
	at := None
	for _, id := range writers {
		n, ok := c.Index[id]
		if ok && at != None && c.root(n) != c.root(at) {
			return
		}
		if ok {
			at = n
		}
	}
	for _, n := range unattributed {
		if at == None {
			at = n
		}
		c.unite(at, n)
	}
}

// markTabletServers sets the kind of the nodes that appear in a Kudu log. Any node that is not already known to be a
// master must be a tablet server.
func (c *resolver) markTabletServers(l *logfile.Log) {
	for k := range l.Statements {
		for _, id := range append(mentioned(&l.Statements[k]), l.Statements[k].Node) {
			if i, ok := c.Index[id]; ok && id != "" && c.Nodes[i].Kind == trace.Member {
				c.Nodes[i].Kind = trace.TabletServer
			}
		}
	}
}

// root returns the node that represents node i's cluster in the union-find structure.
func (c *Roster) root(i NodeIndex) NodeIndex {
	for c.parent[i] != i {
		c.parent[i] = c.parent[c.parent[i]]
		i = c.parent[i]
	}
	return i
}

// unite merges the clusters of two nodes.
func (c *Roster) unite(a, b NodeIndex) { c.parent[c.root(a)] = c.root(b) }

// numberClusters numbers the clusters in the order of their earliest log lines. It then sorts the nodes by cluster,
// with masters before tablet servers. Nodes of the same kind are sorted by address if all addresses in the cluster are
// known, and otherwise by ID.
func (c *Roster) numberClusters() {
	first := map[NodeIndex]int64{}
	for i, p := range ByNode(c.Nodes) {
		at, ok := first[c.root(i)]
		isEarliest := !ok || p.First < at
		if p.HasLines && isEarliest {
			first[c.root(i)] = p.First
		}
	}
	var roots []NodeIndex
	lowest := map[NodeIndex]string{}
	for i, p := range ByNode(c.Nodes) {
		if c.root(i) == i {
			roots = append(roots, i)
		}
		if low, ok := lowest[c.root(i)]; !ok || p.ID < low {
			lowest[c.root(i)] = p.ID
		}
	}
	sorting.SortStableFunc(roots, func(a, b NodeIndex) int {
		_, okA := first[a]
		_, okB := first[b]
		if okA != okB { // A cluster in which no node has a log comes last.
			return cmp.Compare(numeric.Bit(okB), numeric.Bit(okA))
		}
		return cmp.Or(cmp.Compare(first[a], first[b]), cmp.Compare(lowest[a], lowest[b]))
	})
	numbers := map[NodeIndex]int{}
	for number, root := range roots {
		numbers[root] = number
	}
	// Find the clusters whose nodes cannot be sorted by address, because an address is unknown. Nodes whose real ID is
	// also unknown are ignored here.
	lacksAddress := map[int]bool{}
	for i := range ByNode(c.Nodes) {
		p := &c.Nodes[i]
		p.Cluster = numbers[c.root(i)]
		if p.Address == "" && !p.Unnamed {
			lacksAddress[p.Cluster] = true
		}
	}
	order := make([]NodeIndex, len(c.Nodes))
	for i := range ByNode(order) {
		order[i] = i
	}
	sorting.SortFunc(order, func(a, b NodeIndex) int {
		p, q := &c.Nodes[a], &c.Nodes[b]
		byAddress := 0
		if !lacksAddress[p.Cluster] {
			byAddress = cmp.Compare(p.Address, q.Address)
		}
		return cmp.Or(
			cmp.Compare(p.Cluster, q.Cluster),
			cmp.Compare(p.Kind, q.Kind),
			numeric.Bit(p.Unnamed)-numeric.Bit(q.Unnamed),
			byAddress,
			cmp.Compare(p.ID, q.ID),
		)
	})
	c.reorder(order)
}

func (c *Roster) reorder(order []NodeIndex) {
	sorted := make([]Node, len(order))
	place := make([]NodeIndex, len(order))
	for to, from := range ByNode(order) {
		sorted[to], place[from] = c.Nodes[from], to
	}
	c.Nodes = sorted
	for id, i := range c.Index {
		c.Index[id] = place[i]
	}
}

// rank sets each node's Rank to its position when all nodes are sorted by cluster and then by ID.
func (c *Roster) rank() {
	byID := make([]NodeIndex, len(c.Nodes))
	for i := range ByNode(byID) {
		byID[i] = i
	}
	sorting.SortFunc(byID, func(a, b NodeIndex) int {
		p, q := &c.Nodes[a], &c.Nodes[b]
		return cmp.Or(cmp.Compare(p.Cluster, q.Cluster), cmp.Compare(p.ID, q.ID))
	})
	for rank, i := range byID {
		c.Nodes[i].Rank = rank
	}
}

// shareTimeouts fills in each node's missing timeouts from the other nodes of its cluster. A node without a log would
// otherwise have none.
func (c *resolver) shareTimeouts() {
	of := map[int]text.Timeouts{}
	for i := range c.Nodes {
		p := &c.Nodes[i]
		of[p.Cluster] = of[p.Cluster].Or(p.Profile.Timeouts)
	}
	for i := range c.Nodes {
		p := &c.Nodes[i]
		p.Profile.Timeouts = p.Profile.Timeouts.Or(of[p.Cluster])
	}
}

// Timeouts returns the timeouts, such as the election timeout, of the system that a node runs.
func (c *Roster) Timeouts(n NodeIndex) *text.Timeouts { return &c.Nodes[n].Profile.Timeouts }
