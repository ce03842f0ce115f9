// Package inject carries out the faults of package fault in a simulated cluster. It turns each row of that package's
// table into a sim.Verb.
package inject

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Cluster holds the parts of a simulation that faults act on.
type Cluster struct {
	Kernel  *sim.Kernel
	Record  *trace.Builder
	Traits  *trace.Traits
	Network *netsim.Network
	Process func(trace.NodeID) *proc.Process
	Resolve sim.Resolver
	HasRole func(name string) bool
}

// Verbs returns the fault verbs that act on the given kinds of target. It leaves out those that the system does not
// model.
func (c *Cluster) Verbs(targets ...fault.Target) []sim.Verb {
	verbs := make([]sim.Verb, 0, 16)
	for row := range fault.All() {
		if slices.Contains(targets, row.Target) && !row.OfOneSystem && Unmodelled(row, c.Traits) == "" {
			verbs = append(verbs, c.verb(row))
		}
	}
	return verbs
}

// Unmodelled returns what the system lacks for a fault, as the end of the sentence "the system does not model …". It
// returns "" if the system supports the fault.
func Unmodelled(row *fault.Verb, traits *trace.Traits) string {
	switch {
	case row.Target == fault.Disk && !traits.Disks:
		return "a disk: its writes are safe at once; crash and pause work"
	case row.Target == fault.Clock && !traits.Clocks:
		return "clocks: all its nodes have the true time; pause works"
	}
	return ""
}

func (c *Cluster) verb(row *fault.Verb) sim.Verb {
	var v sim.Verb
	switch {
	case row.Target == fault.Network:
		v = c.linkVerb(row)
	case row.Target == fault.Message:
		v = c.messageVerb(row)
	case row.Needs != nil:
		v = c.processVerb(row)
	default:
		v = c.machineVerb(row)
	}
	v.Name, v.Usage, v.Help = row.Name, row.Args.Usage, row.Help
	v.Args[0], v.Args[1] = row.Args.Count()
	if row.Target != fault.Message {
		v.Use = sim.Use{Args: row.Draw, Recovery: row.Recovery, Family: row.Family, Says: row.Says, Ended: row.Ended}
	}
	if row.Draw != "" {
		v.Use.Kind = sim.Fault
	}
	return v
}

// resolveAll resolves all the nodes of a command before the command takes effect. Otherwise its effect on one node
// could change the role of another.
func (c *Cluster) resolveAll(names []string) ([]trace.NodeID, error) {
	nodes := make([]trace.NodeID, len(names))
	for i, name := range names {
		id, err := c.Resolve(name)
		if err != nil {
			return nil, err
		}
		nodes[i] = id
	}
	return nodes, nil
}

// recordCommand writes a command into the trace.
func (c *Cluster) recordCommand(text string) trace.EventID {
	return c.Record.EmitText(trace.Event{At: c.Kernel.Now(), Kind: trace.Command, Cause: trace.NoEvent}, text)
}
