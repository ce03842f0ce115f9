package engine

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/proc"
	"tabletop/engine/trace"
)

// process returns a verb that changes several processes, or none of them if one is in the wrong state.
func (c *Cluster) process(otherwise string, do func(*proc.Process, trace.EventID) bool, needs ...trace.Process) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		nodes, err := c.resolveAll(args)
		if err != nil {
			return err
		}
		for _, id := range nodes {
			if !slices.Contains(needs, c.system.Process(id).State()) {
				return fmt.Errorf("%s %s", c.record.Info(id).Name, otherwise)
			}
		}
		for _, id := range nodes {
			do(c.system.Process(id), cause) // It does nothing the second time, if a role stands for a node that is also named.
		}
		return nil
	}
}

// resolveAll finds all of a command's nodes before it takes effect, since its effect on one may give a role to another.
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

// beforeOptions counts the arguments before the first one that the usage lists as an option, such as first=B.
func beforeOptions(usage string, args []string) int {
	for i, arg := range args {
		key, _, hasValue := strings.Cut(arg, "=")
		if hasValue && strings.Contains(usage, "["+key+"=") {
			return i
		}
	}
	return len(args)
}
