package inject

import (
	"fmt"
	"slices"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

func (c *Cluster) linkVerb(row *fault.Verb) sim.Verb {
	return sim.Verb{
		Do:   func(args []string, _ trace.EventID) error { return c.changeLinks(row, args) },
		Done: func(args []string) string { return row.Sentence(args...) },
	}
}

func (c *Cluster) changeLinks(row *fault.Verb, args []string) error {
	command, _ := row.LinkCommand(slices.Clone(args)) // The engine has checked the arguments.
	nodes, err := c.resolveAll(command.Nodes)
	if err != nil {
		return err
	}
	if row.Args.Nodes == 2 && nodes[0] == nodes[1] {
		return fmt.Errorf("%s has no link to itself: want two nodes", args[0])
	}
	for i, id := range nodes {
		// Record the node's id, because code that reads the trace cannot resolve a role such as "leader".
		command.Nodes[i] = c.Record.Info(id).ID
	}
	change := command.Change(c.Record.Nodes())
	if row.Wall && len(change.Links) == 0 {
		return fmt.Errorf("%s: no server is left on the other side", command)
	}
	c.Network.Apply(change, c.recordCommand(command.String()))

	// Release tries again to deliver the messages that wait on clogged links, so those on a link that is now cut are
	// lost. It is skipped when a command such as isolate cuts off a whole node, whose messages keep waiting. Stored
	// runs depend on this difference.
	if change.Ends || !row.AroundNodes() {
		c.Network.Release()
	}
	return nil
}
