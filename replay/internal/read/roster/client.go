package roster

import (
	"cmp"
	"iter"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/read/logfile"
)

// asked adds the servers that histories name where there is no log: all of one cluster, under the identities that a file
// with their names has for them.
func (c *resolver) asked() {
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
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		c.addNode(ids[name])
		if i, ok := c.Index[ids[name]]; ok {
			c.Nodes[i].Name = name
			c.unite(0, i)
		}
	}
}

// ClientKey is a client as its operations name it.
type ClientKey struct {
	HistoryKey
	Name string
}

// node returns the client as one of the roster, first seen at a time.
func (a ClientKey) node(at int64) Node {
	return Node{ID: clientID(a), Name: a.Name, Kind: trace.Client, Cluster: a.Cluster, History: a.history, HasLines: true, First: at, Last: at}
}

// clients adds the clients of the histories to the roster, in the cluster of the server they asked or in that of their
// history. One that asks in several is one in each.
func (c *resolver) clients() {
	c.call()
	c.placeHistories()
	c.onceOnly()
	c.Clients = map[ClientKey]NodeIndex{}
	var all []Node
	met := map[ClientKey]bool{}
	for a, o := range Invocations(c.Logs, c.Roster) {
		switch {
		case met[a]:
			continue
		case len(all) >= MaxClients-1:
			c.BeyondClients[a] = true
			if a.Name = OtherClients; met[a] {
				continue
			}
		}
		met[a] = true
		all = append(all, a.node(o.Call))
	}
	for _, u := range UnreadLines(c.Logs, c.Roster) {
		if !met[u.ClientKey] {
			met[u.ClientKey] = true
			all = append(all, u.node(u.At))
		}
	}
	slices.SortStableFunc(all, func(a, b Node) int { // c2 before c10
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.History, b.History))
	})
	for _, p := range all {
		c.Clients[ClientKey{HistoryKey{p.Cluster, p.History}, p.Name}] = NodeIndex(len(c.Nodes))
		c.parent = append(c.parent, NodeIndex(len(c.Nodes)))
		c.Nodes = append(c.Nodes, p)
	}
}

// Invocations yields the operations of all histories, each with whose it is.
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

// invocation is an operation, the log it stands in and whom it asks.
type invocation struct {
	*history.Operation
	Log        int
	ServerNode NodeIndex
}

// OtherClients is who calls for all clients beyond maxClients.
const OtherClients = "other clients"

// clientID returns the id of a client, which no server and no other client of its cluster has.
func clientID(a ClientKey) string {
	id := "client " + a.Name
	if a.history > 0 {
		id += " of history " + format.Number(uint64(a.history+1))
	}
	return id
}

// NameKey is how a server is called in a cluster.
type NameKey struct {
	Cluster int
	Name    string
}

// call takes down under which names and addresses servers are known, in their own cluster and, of those that no two
// clusters have, in all.
func (c *Roster) call() {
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

// Named finds a server by its id, its name or its address, in a cluster before the others.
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
