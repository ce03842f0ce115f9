package scenes

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/internal/condition"
)

// scope returns what a condition may name at the line that is being read.
func (p *parser) scope() condition.Scope {
	var operations []condition.Operation
	for _, o := range p.scene.system().Operations {
		operations = append(operations, condition.Operation{Verb: o.Verb, Targets: o.Targets, Phrase: o.Phrase})
	}
	return condition.Scope{
		Recorded:    p.recorded(),
		Operations:  operations,
		HasMark:     p.marked,
		CheckNode:   p.known,
		CheckMember: p.checkMember,
	}
}

// writtenCondition is a condition with its line in the file.
type writtenCondition struct {
	condition.Condition
	line int
}

func (p *parser) conditions(text string) ([]condition.Condition, error) {
	all, err := condition.ParseAll(text, p.scope())
	for _, c := range all {
		p.scene.conditions = append(p.scene.conditions, writtenCondition{Condition: c, line: p.reading})
	}
	return all, err
}

// checkMember reports a node that is not in the masters' raft group.
func (p *parser) checkMember(node string) error {
	system := p.scene.system()
	switch {
	case !system.Traits.Raft:
		return fmt.Errorf("the nodes of %s have no raft roles: want process, cell, answered, sent, received or noted", p.scene.System)
	case slices.Contains(p.scene.Clients, node):
		return fmt.Errorf("%s is a client and has no role: want a %s", node, strings.TrimSuffix(system.Kinds[0].Name, "s"))
	case slices.Contains(p.scene.Servers, node):
		return fmt.Errorf("%s is a tablet server and has no role among the masters: want a master, or %[1]s of TABLE #N", node)
	}
	return nil
}

// checkReplica reports a name that could never stand for a replica.
func (p *parser) checkReplica(name vocab.ReplicaName) error {
	if p.recorded() {
		return fmt.Errorf("%s: logs do not number the tablets of a table: want a node", name)
	}
	if p.named(name.Node) {
		name.Node = p.firstOfKind(trace.TabletServer)
	}
	return p.cluster.CheckReplica(name)
}

// firstOfKind returns the id of the cluster's first node of a kind, or of its first node if it has none of that kind.
func (p *parser) firstOfKind(kind trace.NodeKind) string {
	nodes := p.cluster.Record().Nodes()
	i := slices.IndexFunc(nodes, func(n trace.Node) bool { return n.Kind == kind })
	return nodes[max(i, 0)].ID
}

func (p *parser) known(node string) error {
	if replica, ok := vocab.ParseReplicaName(node); ok {
		return p.checkReplica(replica)
	}
	if node == "" || p.named(node) || p.recorded() || p.cluster.HasRole(node) { // only the logs tell who there is
		return nil
	}
	_, err := p.cluster.Resolve(node)
	return err
}

// about returns the node that a stop's conditions speak of most closely. That is no client, since the stage shows anyway
// what a client was told.
func (s *Scene) about(all []condition.Condition, resolve func(string) (trace.NodeID, error)) (found trace.NodeID) {
	closest := condition.OfNoNode
	for _, c := range all {
		if c.Concern <= closest || c.Node == "" || slices.Contains(s.Clients, c.Node) {
			continue
		}
		if id, err := resolve(c.Node); err == nil {
			found, closest = id, c.Concern
		}
	}
	return found
}
