package roster

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// join makes clusters: nodes joined by a shared configuration, a vote or any other mention, by whoever writes it. Clusters
// are numbered by the time of their first line, nodes are put into their final order.
func (c *resolver) join() {
	strays := make([][]NodeIndex, len(c.Logs)) // whom lines mention of which nothing tells who wrote them
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			by, known := c.Index[c.teller(i, st)]
			ofMaster := st.Group == trace.SysCatalog || st.Reason == text.ReasonMasterStartFailed || c.single[i] != "" && l.Sink.OfMaster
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
					if n := len(strays[i]); n == 0 || c.root(strays[i][n-1]) != c.root(other) {
						strays[i] = append(strays[i], other)
					}
					at, known = other, true
				}
				c.unite(at, other)
			}
		}
		if l.Profile().TabletServers {
			c.servers(l)
		}
	}
	for i, l := range c.Logs {
		c.joinMentioned(strays[i], l.IDs)
	}
	c.joinByAddress()
	c.joinMasterless()
	c.joinUnnamed()
	c.kindsOfUnnamed()
	c.number()
}

// joinByAddress puts tablet servers into the cluster of the masters that they call. They know those only by their
// addresses, so one that several nodes have tells nothing.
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

// joinMasterless puts tablet servers that name no master into the cluster of the only masters that there are. Once they
// have registered, neither side need log the other.
func (c *resolver) joinMasterless() {
	masters, addresses := None, map[string]bool{}
	for n, p := range ByNode(c.Nodes) {
		if !p.OfKudu() {
			continue
		}
		twoClusters := p.Address != "" && addresses[p.Address] || p.Kind == trace.Master && masters != None && masters != c.root(n)
		if twoClusters {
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
	ofOthers := map[NodeIndex]bool{} // by root
	for i, l := range c.Logs {
		if n, ok := c.Index[c.single[i]]; ok && masters != None && slices.ContainsFunc(l.Statements, namesMaster) {
			ofOthers[c.root(n)] = true
		}
	}
	for n, p := range ByNode(c.Nodes) {
		if p.Kind == trace.TabletServer && masters != None && !ofOthers[c.root(n)] {
			c.unite(n, masters)
		}
	}
}

// joinMentioned puts nodes into the cluster of those that wrote the log in which they are mentioned, if these are of one. Where
// nobody is known to have written it, it is taken for the log of one process.
func (c *resolver) joinMentioned(strays []NodeIndex, writers []string) {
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
	for _, n := range strays {
		if at == None {
			at = n
		}
		c.unite(at, n)
	}
}

// servers makes tablet servers of those in a Kudu log that are no masters.
func (c *resolver) servers(l *logfile.Log) {
	for k := range l.Statements {
		for _, id := range append(mentioned(&l.Statements[k]), l.Statements[k].Node) {
			if i, ok := c.Index[id]; ok && id != "" && c.Nodes[i].Kind == trace.Member {
				c.Nodes[i].Kind = trace.TabletServer
			}
		}
	}
}

func (c *Roster) root(i NodeIndex) NodeIndex {
	for c.parent[i] != i {
		c.parent[i] = c.parent[c.parent[i]]
		i = c.parent[i]
	}
	return i
}

func (c *Roster) unite(a, b NodeIndex) { c.parent[c.root(a)] = c.root(b) }

// number numbers the clusters by the first line of any of their nodes, and sorts the nodes: by cluster, masters before
// servers, then by address where all have one, else by id.
func (c *Roster) number() {
	first := map[NodeIndex]int64{}
	for i, p := range ByNode(c.Nodes) {
		if at, ok := first[c.root(i)]; p.HasLines && (!ok || p.First < at) {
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
	slices.SortStableFunc(roots, func(a, b NodeIndex) int {
		_, okA := first[a]
		_, okB := first[b]
		if okA != okB { // a cluster that nobody speaks of comes last
			return cmp.Compare(numeric.Bit(okB), numeric.Bit(okA))
		}
		return cmp.Or(cmp.Compare(first[a], first[b]), cmp.Compare(lowest[a], lowest[b]))
	})
	numbers := map[NodeIndex]int{}
	for number, root := range roots {
		numbers[root] = number
	}
	homeless := map[int]bool{} // clusters of which a node's address is not known
	for i := range ByNode(c.Nodes) {
		p := &c.Nodes[i]
		p.Cluster = numbers[c.root(i)]
		homeless[p.Cluster] = homeless[p.Cluster] || p.Address == "" && !p.Unnamed
	}
	order := make([]NodeIndex, len(c.Nodes))
	for i := range ByNode(order) {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b NodeIndex) int {
		p, q := &c.Nodes[a], &c.Nodes[b]
		byAddress := 0
		if !homeless[p.Cluster] {
			byAddress = cmp.Compare(p.Address, q.Address)
		}
		return cmp.Or(cmp.Compare(p.Cluster, q.Cluster), cmp.Compare(p.Kind, q.Kind), numeric.Bit(p.Unnamed)-numeric.Bit(q.Unnamed), byAddress, cmp.Compare(p.ID, q.ID))
	})
	c.reorder(order)
}

func (c *Roster) reorder(order []NodeIndex) {
	nodeIndexes := make([]Node, len(order))
	place := make([]NodeIndex, len(order))
	for to, from := range ByNode(order) {
		nodeIndexes[to], place[from] = c.Nodes[from], to
	}
	c.Nodes = nodeIndexes
	for id, i := range c.Index {
		c.Index[id] = place[i]
	}
}

// rank numbers the nodes by cluster and id.
func (c *Roster) rank() {
	byID := make([]NodeIndex, len(c.Nodes))
	for i := range ByNode(byID) {
		byID[i] = i
	}
	slices.SortFunc(byID, func(a, b NodeIndex) int {
		p, q := &c.Nodes[a], &c.Nodes[b]
		return cmp.Or(cmp.Compare(p.Cluster, q.Cluster), cmp.Compare(p.ID, q.ID))
	})
	for rank, i := range byID {
		c.Nodes[i].Rank = rank
	}
}

// shareTimeouts gives a node without a log the timeouts of its cluster's system.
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

// Timeouts returns those of a node's system.
func (c *Roster) Timeouts(n NodeIndex) *text.Timeouts { return &c.Nodes[n].Profile.Timeouts }
