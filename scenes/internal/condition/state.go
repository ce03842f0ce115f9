package condition

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// readiness is when a leader last became ready to serve.
type readiness struct {
	term uint64
	at   trace.EventID
}

// role returns a node's role in a group, empty if it has none or that is unknown.
func (j *Judge) role(node trace.NodeID, group trace.GroupID) string {
	if g := j.Run.Node(node).In(group); g != nil && g.Role.Known() {
		return trace.Role(g.Role.V).String()
	}
	return ""
}

// Leads reports whether a node believes that it leads the main group.
func (j *Judge) Leads(node trace.NodeID) bool {
	return j.role(node, j.Run.Group()) == trace.Leader.String()
}

func (j *Judge) hasRole(c *Condition, node trace.NodeID) bool {
	group, _ := j.groupOf(c)
	return j.role(node, group) == c.Want
}

func (j *Judge) roleBy(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil {
		return j.last()
	}
	group, _ := j.groupOf(c)
	if g := j.Run.Node(node).In(group); g != nil {
		return g.Role.Source
	}
	return j.last()
}

var elected = &Kind{is: inGroup(trace.Elected)}

func (j *Judge) isReady(c *Condition, node trace.NodeID) bool {
	if j.Recorded {
		return j.firstMatch(&Condition{Kind: elected, Node: c.Node, Mark: c.Mark}) != trace.NoEvent
	}
	if !j.Leads(node) {
		return false
	}
	j.scan()
	g := j.Run.Node(node).In(j.Run.Group())
	electedInTime := c.Mark == "" || j.Run.Events()[g.Role.Source].At >= j.Run.Mark(c.Mark)
	return j.ready[node].term == g.Term.V && electedInTime
}

func (j *Judge) readyBy(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil || c.Not {
		return j.roleBy(c)
	}
	return j.ready[node].at
}

func (j *Judge) hasProcess(c *Condition, node trace.NodeID) bool {
	process := j.Run.Node(node).Process
	return (process.Known() || !j.Recorded) && trace.Process(process.V).String() == c.Want
}

func (j *Judge) processBy(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil {
		return j.last()
	}
	return j.Run.Node(node).Process.Source
}

func (j *Judge) insteadOfState(c *Condition) string {
	node, _ := j.nodeOf(c)
	n := j.Run.Node(node)
	state := fmt.Sprintf("%s is %s", j.name(node), trace.Process(n.Process.V))
	group, isTablet := j.groupOf(c)
	replica, _ := vocab.ParseReplicaName(c.Node)
	role := j.role(node, group)
	switch {
	case isTablet && role == "":
		return fmt.Sprintf("%s, and has no role in %s", state, replica.Tablet)
	case isTablet:
		return fmt.Sprintf("%s, %s of %s in term %d", state, role, replica.Tablet, n.In(group).Term.V)
	case role != "":
		return fmt.Sprintf("%s, %s in term %d", state, role, n.In(group).Term.V)
	}
	return state
}

// Absent is the text with which a condition asks that a cell does not exist.
const Absent = "absent"

// Cells returns the node's cells whose keys match a pattern. The shelf is "disk", "memory", or "" for both.
func Cells(n *trace.NodeState, shelf, key string, text func(trace.StringID) string) (found []trace.Cell) {
	for _, cell := range n.Cells {
		if (shelf == "" || cell.Shelf.String() == shelf) && Matches(key, text(cell.Key)) {
			found = append(found, cell)
		}
	}
	return found
}

// cellsOf returns the cells that a condition names. If it names a replica, those are only the cells of that tablet.
func (j *Judge) cellsOf(c *Condition, node trace.NodeID) []trace.Cell {
	cells := Cells(j.Run.Node(node), c.Shelf, c.Key, j.Run.Text)
	group, isTablet := j.groupOf(c)
	if !isTablet {
		return cells
	}
	return slices.DeleteFunc(cells, func(cell trace.Cell) bool { return cell.Group != group })
}

// findCell reports whether a node has a cell with the condition's text, and returns the event that wrote the cell. For
// a condition that wants the cell to be absent, the event is NoEvent.
func (j *Judge) findCell(c *Condition, node trace.NodeID) (trace.EventID, bool) {
	cells := j.cellsOf(c, node)
	if c.Want == Absent {
		return trace.NoEvent, len(cells) == 0
	}
	i := slices.IndexFunc(cells, func(cell trace.Cell) bool { return Matches(c.Want, j.Run.Text(cell.Text)) })
	if i < 0 {
		return trace.NoEvent, false
	}
	return cells[i].Source, true
}

func (j *Judge) hasCell(c *Condition, node trace.NodeID) bool {
	_, found := j.findCell(c, node)
	return found
}

func (j *Judge) cellBy(c *Condition) trace.EventID {
	node, err := j.nodeOf(c)
	if err != nil {
		return j.last()
	}
	if at, _ := j.findCell(c, node); at != trace.NoEvent {
		return at
	}
	return j.last()
}

func (j *Judge) insteadOfCell(c *Condition) string {
	node, _ := j.nodeOf(c)
	cells := j.cellsOf(c, node)
	if len(cells) == 0 {
		return fmt.Sprintf("%s has no %s", j.name(node), c.Key)
	}
	return fmt.Sprintf("%s has %s: %s", j.name(node), j.Run.Text(cells[0].Key), j.Run.Text(cells[0].Text))
}
