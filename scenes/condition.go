package scenes

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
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

func (p *parser) conditions(text string) ([]condition.Condition, error) {
	return condition.ParseAll(text, p.scope())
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
		return fmt.Errorf("%s is a tablet server and has no role among the masters: want a master", node)
	}
	return nil
}

func (p *parser) known(node string) error {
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
