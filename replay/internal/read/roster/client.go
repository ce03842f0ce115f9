package roster

import (
	"cmp"
	"iter"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/history"
	"tabletop/replay/internal/read/logfile"
)

// addServersFromHistories builds the list of servers from the client histories when the logs name no node. All these
// servers go into one cluster. A server's ID comes from members.json, and defaults to the server's name.
func (c *resolver) addServersFromHistories() {
	if len(c.Nodes) > 0 {
		return
	}
	ids := map[string]string{}
	for _, l := range c.Logs {
		for _, m := range l.Members {
			ids[m.Name] = m.ID
		}
	}
	var names []string
	for _, l := range c.Logs {
		if l.History == nil {
			continue
		}
		for _, o := range l.History.Operations {
			if _, ok := ids[o.Server]; !ok {
				ids[o.Server] = o.Server
			}
			if o.Server != "" {
				names = append(names, o.Server)
			}
		}
	}
	sorting.Sort(names)
	for _, name := range slices.Compact(names) {
		c.addNode(ids[name])
		if i, ok := c.Index[ids[name]]; ok {
			c.Nodes[i].Name = name
			c.unite(0, i)
		}
	}
}

// ClientKey identifies a client by its history and by the name that it has in that history.
type ClientKey struct {
	HistoryKey
	Name string
}

// node returns a roster entry for the client, which was first seen at the given time.
func (a ClientKey) node(at int64) Node {
	return Node{
		ID: clientID(a), Name: a.Name, Kind: trace.Client, Cluster: a.Cluster, History: a.history,
		HasLines: true, First: at, Last: at,
	}
}

// addClients adds the clients of all histories to the roster. A client belongs to the cluster of the server that it
// called, or to its history's cluster if the server is unknown. A client that calls several clusters gets an entry in
// each.
func (c *resolver) addClients() {
	c.indexNames()
	c.placeHistories()
	c.onceOnly()
	c.Clients = map[ClientKey]NodeIndex{}
	var all []Node
	seen := map[ClientKey]bool{}
	for a, o := range Invocations(c.Logs, c.Roster) {
		switch {
		case seen[a]:
			continue
		case len(all) >= MaxClients-1:
			c.BeyondClients[a] = true
			a.Name = OtherClients
			if seen[a] {
				continue
			}
		}
		seen[a] = true
		all = append(all, a.node(o.Call))
	}
	for _, u := range UnreadLines(c.Logs, c.Roster) {
		if !seen[u.ClientKey] {
			seen[u.ClientKey] = true
			all = append(all, u.node(u.At))
		}
	}
	sorting.SortStableFunc(all, func(a, b Node) int {
		return cmp.Or(
			cmp.Compare(len(a.Name), len(b.Name)), // Shorter names come first, so that c2 sorts before c10.
			cmp.Compare(a.Name, b.Name),
			cmp.Compare(a.Cluster, b.Cluster),
			cmp.Compare(a.History, b.History),
		)
	})
	for _, p := range all {
		c.Clients[ClientKey{HistoryKey{p.Cluster, p.History}, p.Name}] = NodeIndex(len(c.Nodes))
		c.parent = append(c.parent, NodeIndex(len(c.Nodes)))
		c.Nodes = append(c.Nodes, p)
	}
}

// Invocations yields every operation of every client history, together with the client that invoked it. An operation
// that names no client gets a client of its own, such as "#17".
func Invocations(logs []*logfile.Log, c *Roster) iter.Seq2[ClientKey, invocation] {
	return func(yield func(ClientKey, invocation) bool) {
		n := 0
		for i, l := range logs {
			if l.History == nil {
				continue
			}
			for k := range l.History.Operations {
				o := &l.History.Operations[k]
				n++
				h, server := c.Histories[i], None
				if s, ok := c.Named(o.Server, h.Cluster); ok {
					h.Cluster, server = c.Nodes[s].Cluster, s
				}
				if !yield(ClientKey{h, cmp.Or(o.Client, "#"+format.Number(uint64(n)))}, invocation{o, i, server}) {
					return
				}
			}
		}
	}
}

// invocation is a client operation, with the index of the file that records it and the server that it was sent to.
type invocation struct {
	*history.Operation
	Log        int
	ServerNode NodeIndex
}

// OtherClients is the name of the roster entry that represents all further clients once MaxClients is reached.
const OtherClients = "other clients"

// clientID returns a node ID for a client. The ID differs from that of every server and every other client in the same
// cluster.
func clientID(a ClientKey) string {
	id := "client " + a.Name
	if a.history > 0 {
		id += " of history " + format.Number(uint64(a.history+1))
	}
	return id
}

// NameKey is a server's name or address, qualified by its cluster because two clusters may use the same names.
type NameKey struct {
	Cluster int
	Name    string
}

// indexNames fills ByName with each server's name and address. It also enters them under NoCluster, for lookups across
// clusters. That entry is None if two clusters use the same name.
func (c *Roster) indexNames() {
	c.ByName = map[NameKey]NodeIndex{}
	for i, p := range ByNode(c.Nodes) {
		for _, name := range []string{p.Name, p.Address} {
			own, anywhere := NameKey{p.Cluster, name}, NameKey{NoCluster, name}
			if _, ok := c.ByName[own]; !ok {
				c.ByName[own] = i
			}
			if s, ok := c.ByName[anywhere]; !ok {
				c.ByName[anywhere] = i
			} else if s != None && c.Nodes[s].Cluster != p.Cluster {
				c.ByName[anywhere] = None
			}
		}
	}
}

// Named finds a server by its ID, name or address. For names and addresses it searches the given cluster first, and
// then the other clusters.
func (c *Roster) Named(server string, cluster int) (NodeIndex, bool) {
	if server == "" {
		return 0, false
	}
	if i, ok := c.Index[server]; ok {
		return i, true
	}
	if i, ok := c.ByName[NameKey{cluster, server}]; ok {
		return i, true
	}
	i, ok := c.ByName[NameKey{NoCluster, server}]
	return i, ok && i != None
}
