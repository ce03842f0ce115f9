package viewmodel

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
)

// This file chooses the nodes that a picture has room for.

// NodesOf returns the cluster's nodes of some kinds, without those that the focus leaves out.
func (r *Request) NodesOf(kinds ...trace.NodeKind) []trace.NodeID {
	notShown := func(n trace.NodeID) bool { return r.Trace().Node(n).Cluster != r.Cluster || r.LeavesOut(n) }
	nodes := slices.DeleteFunc(r.State.NodesOf(kinds...), notShown)
	if r.Logs != nil {
		r.Logs.Sort(nodes)
	}
	return nodes
}

// Has reports whether the cluster has a node of a kind.
func (r *Request) Has(kind trace.NodeKind) bool {
	return slices.ContainsFunc(r.Trace().Nodes(), func(n trace.Node) bool { return n.Cluster == r.Cluster && n.Kind == kind })
}

// Rank returns a member's priority for when not all members fit on the stage. Members with lower ranks are kept first.
func (r *Request) Rank(n trace.NodeID) int {
	if r.Logs != nil && r.Logs.Ref(n) != 0 {
		return r.Logs.Rank(r.Logs.Ref(n))
	} else if r.Logs != nil {
		return chronicle.Bystander + 1
	}
	role, _, hasRole := r.State.Role(n, r.Group)
	process, started := r.State.Process(n)
	switch {
	case n == r.Selected || r.Names(n):
		return 0
	case hasRole && role == trace.Leader:
		return 1
	case started && process != trace.Running:
		return 2
	}
	return 3
}

// Names reports whether the focus lists a node, or points at something that involves it.
func (r *Request) Names(n trace.NodeID) bool {
	return slices.Contains(r.Focus.Nodes, n) || r.isAbout(n)
}

// ClientsOnStage returns the clients to draw. If there are more than most, it returns only the selected client or the
// one that acted last, and crowd is the total number of clients.
func (r *Request) ClientsOnStage(most int) (clients []trace.NodeID, crowd int) {
	clients = r.NodesOf(trace.Client)
	if r.Finding() { // Hiding the idle clients could give away the fault that the learner is to find.
		return clients, 0
	}
	clients = slices.DeleteFunc(clients, func(n trace.NodeID) bool { return r.ActiveClientsOnly && !r.State.EverCalls(n) })
	if len(clients) <= most {
		return clients, 0
	}
	for _, n := range []trace.NodeID{r.Selected, r.LastClient(clients)} {
		if slices.Contains(clients, n) {
			return []trace.NodeID{n}, len(clients)
		}
	}
	return clients[:1], len(clients)
}

// ClientOfChronicle returns the one client that stands for all clients of a chronicle, if it has anything to show. Room
// says whether the layout keeps a place for it in any case.
func (r *Request) ClientOfChronicle() (clients []trace.NodeID, room bool) {
	all := r.NodesOf(trace.Client)
	if len(all) == 0 {
		return nil, false
	}
	if i := slices.IndexFunc(r.Focus.Subjects, func(s query.Subject) bool { return slices.Contains(all, s.Node) }); i >= 0 {
		return []trace.NodeID{r.Focus.Subjects[i].Node}, true
	}
	if r.AllMessages {
		return []trace.NodeID{cmp.Or(r.LastClient(all), all[0])}, true
	}
	isOfClient := func(l Line) bool { return r.Logs.Events[l.Index].Kind.IsOfClient() }
	if slices.ContainsFunc(r.Lines(), isOfClient) || r.Moment().Contradicted() != nil {
		return all[:1], true
	}
	return nil, r.Logs.hasClient
}
