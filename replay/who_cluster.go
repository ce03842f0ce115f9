package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
)

// join makes clusters: nodes joined by a shared configuration, a vote or any other mention, by whoever writes it. Clusters
// are numbered by the time of their first line, nodes are put into their final order.
func (c *casting) join() {
	strays := make([][]int, len(c.logs)) // whom lines mention of which nothing tells who wrote them
	for i, l := range c.logs {
		for k := range l.statements {
			st := &l.statements[k]
			by, known := c.index[c.teller(i, st)]
			if known && !st.Told && st.Group == trace.SysCatalog {
				c.players[by].kind = trace.Master
			}
			at := by
			for _, id := range append(mentioned(st), st.Node) {
				other, ok := c.index[id]
				if !ok {
					continue
				}
				if st.Group == trace.SysCatalog {
					c.players[other].kind = trace.Master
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
		if l.profile().TabletServers {
			c.servers(l)
		}
	}
	for i, l := range c.logs {
		c.shelter(strays[i], l.ids)
	}
	c.number()
}

// shelter puts nodes into the cluster of those that wrote the log in which they are mentioned, if these are of one. Where
// nobody is known to have written it, it is taken for the log of one process.
func (c *casting) shelter(strays []int, writers []string) {
	at := none
	for _, id := range writers {
		n, ok := c.index[id]
		if ok && at != none && c.root(n) != c.root(at) {
			return
		}
		if ok {
			at = n
		}
	}
	for _, n := range strays {
		if at == none {
			at = n
		}
		c.unite(at, n)
	}
}

// servers makes tablet servers of those in a Kudu log that are no masters.
func (c *casting) servers(l *log) {
	for k := range l.statements {
		for _, id := range append(mentioned(&l.statements[k]), l.statements[k].Node) {
			if i, ok := c.index[id]; ok && id != "" && c.players[i].kind == trace.Member {
				c.players[i].kind = trace.TabletServer
			}
		}
	}
}

func (c *cast) root(i int) int {
	for c.parent[i] != i {
		c.parent[i] = c.parent[c.parent[i]]
		i = c.parent[i]
	}
	return i
}

func (c *cast) unite(a, b int) { c.parent[c.root(a)] = c.root(b) }

// number numbers the clusters by the first line of any of their nodes, and sorts the players: by cluster, masters before
// servers, then by address where all have one, else by id.
func (c *cast) number() {
	first := map[int]int64{}
	for i, p := range c.players {
		if at, ok := first[c.root(i)]; p.spoken && (!ok || p.first < at) {
			first[c.root(i)] = p.first
		}
	}
	var roots []int
	lowest := map[int]string{}
	for i, p := range c.players {
		if c.root(i) == i {
			roots = append(roots, i)
		}
		if low, ok := lowest[c.root(i)]; !ok || p.id < low {
			lowest[c.root(i)] = p.id
		}
	}
	slices.SortStableFunc(roots, func(a, b int) int {
		_, okA := first[a]
		_, okB := first[b]
		if okA != okB { // a cluster that nobody speaks of comes last
			return cmp.Compare(b2i(okB), b2i(okA))
		}
		return cmp.Or(cmp.Compare(first[a], first[b]), cmp.Compare(lowest[a], lowest[b]))
	})
	numbers := map[int]int{}
	for number, root := range roots {
		numbers[root] = number
	}
	homeless := map[int]bool{} // clusters of which a node's address is not known
	for i := range c.players {
		p := &c.players[i]
		p.cluster = numbers[c.root(i)]
		homeless[p.cluster] = homeless[p.cluster] || p.address == ""
	}
	order := make([]int, len(c.players))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int {
		p, q := &c.players[a], &c.players[b]
		byAddress := 0
		if !homeless[p.cluster] {
			byAddress = cmp.Compare(p.address, q.address)
		}
		return cmp.Or(cmp.Compare(p.cluster, q.cluster), cmp.Compare(p.kind, q.kind), byAddress, cmp.Compare(p.id, q.id))
	})
	c.reorder(order)
}

func (c *cast) reorder(order []int) {
	players := make([]player, len(order))
	place := make([]int, len(order))
	for to, from := range order {
		players[to], place[from] = c.players[from], to
	}
	c.players = players
	for id, i := range c.index {
		c.index[id] = place[i]
	}
}

// rank numbers the players by cluster and id.
func (c *cast) rank() {
	byID := make([]int, len(c.players))
	for i := range byID {
		byID[i] = i
	}
	slices.SortFunc(byID, func(a, b int) int {
		p, q := &c.players[a], &c.players[b]
		return cmp.Or(cmp.Compare(p.cluster, q.cluster), cmp.Compare(p.id, q.id))
	})
	for rank, i := range byID {
		c.players[i].rank = rank
	}
}
