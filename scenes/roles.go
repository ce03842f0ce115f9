package scenes

import (
	"slices"

	"tabletop/engine/trace"
)

// Role is a name that a line "let" has given to a node. With another seed, elections may give the name to another node.
type Role struct {
	Name  string       `json:"name"`
	Node  trace.NodeID `json:"node"`
	Stops int          `json:"stops"` // how many stops came before the line "let"
}

// Roles lists the roles of a run, in the order of the script.
type Roles []Role

// Swapped compares a run's roles with those in the lesson's own run. It returns the first role that a different node
// has, and the node that has it in the lesson. Only each node's first role is compared. For example, in a run without
// an election the old leader is also "the next leader", which is no swap.
func (all Roles) Swapped(lesson Roles) (role Role, inLesson trace.NodeID, swapped bool) {
	for i, role := range all {
		k := slices.IndexFunc(lesson, func(other Role) bool { return other.Name == role.Name })
		namedBefore := slices.ContainsFunc(all[:i], func(other Role) bool { return other.Node == role.Node })
		if k >= 0 && !namedBefore && lesson[k].Node != role.Node {
			return role, lesson[k].Node, true
		}
	}
	return Role{}, 0, false
}

// Match reports whether the nodes have the roles that they have in the lesson's run.
func (all Roles) Match(lesson Roles) bool {
	_, _, swapped := all.Swapped(lesson)
	return !swapped
}

func (r *runner) giveRole(l *let) {
	node := r.find(l)
	r.names[l.name] = node
	if node != 0 {
		r.roles = append(r.roles, Role{Name: l.name, Node: node, Stops: len(r.stops) + len(r.added)})
	}
}
