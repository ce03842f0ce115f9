package inject

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// processAction pauses, stops or starts a process. It does nothing and reports false if the process is in the wrong
// state.
type processAction func(p *proc.Process, cause trace.EventID) bool

var processActions = map[string]processAction{
	fault.Pause:    (*proc.Process).Pause,
	fault.Crash:    (*proc.Process).Crash,
	fault.Restart:  (*proc.Process).Restart,
	fault.PowerOff: (*proc.Process).PowerOff,
	fault.Suspend:  (*proc.Process).Suspend,
}

func (c *Cluster) processVerb(row *fault.Verb) sim.Verb {
	if row.Name == fault.Resume {
		return sim.Verb{
			Check: func(args []string) error { return c.checkResume(row, args) },
			Do:    func(args []string, cause trace.EventID) error { return c.resume(row, args, cause) },
		}
	}
	return sim.Verb{Do: func(args []string, cause trace.EventID) error {
		nodes, err := c.resolveAll(args)
		if err != nil {
			return err
		}
		return c.changeProcesses(row, nodes, processActions[row.Name], cause)
	}}
}

// changeProcesses acts on all the nodes, or on none if one of them is in the wrong state.
func (c *Cluster) changeProcesses(row *fault.Verb, nodes []trace.NodeID, act processAction, cause trace.EventID) error {
	for _, id := range nodes {
		if !slices.Contains(row.Needs, c.Process(id).State()) {
			return fmt.Errorf("%s %s", c.Record.Info(id).Name, row.Otherwise)
		}
	}
	var events []trace.EventID
	var names []string
	for _, id := range nodes {
		event := trace.EventID(c.Record.Len())
		// A command can name a node twice, by its id and by its role. The action then succeeds only the first time.
		hit := act(c.Process(id), cause)
		if hit {
			events, names = append(events, event), append(names, c.Record.Info(id).Name)
		}
	}
	if len(events) > 1 {
		// The trace has an event for each node and none for the command. So each event's explanation names all the
		// affected nodes.
		for _, event := range events {
			c.Record.Explain(event, nil, "%s", row.Sentence(names...))
		}
	}
	return nil
}

const firstOption = "first="

// cutFirst splits the arguments of "resume" into the nodes to resume and the SENDER of a final option first=SENDER. The
// sender is "" if that option is absent.
func cutFirst(args []string) (nodes []string, sender string) {
	last := len(args) - 1
	if sender, ok := strings.CutPrefix(args[last], firstOption); ok && sender != "" {
		return args[:last], sender
	}
	return args, ""
}

func (c *Cluster) checkResume(row *fault.Verb, args []string) error {
	nodes, sender := cutFirst(args)
	isOption := func(arg string) bool { return strings.HasPrefix(arg, firstOption) }
	switch {
	case len(nodes) == 0 || slices.ContainsFunc(nodes, isOption):
		return fmt.Errorf("want %s %s", row.Name, row.Args.Usage)
	case slices.Contains(nodes, sender):
		return errOwnSender(sender)
	case sender == "" || c.HasRole(sender):
		return nil
	}
	_, err := c.Resolve(sender)
	return err
}

func errOwnSender(name string) error {
	return fmt.Errorf("%s is the node that is resumed: want another one as the sender", name)
}

func (c *Cluster) resume(row *fault.Verb, args []string, cause trace.EventID) error {
	names, first := cutFirst(args)
	nodes, err := c.resolveAll(names)
	if err != nil {
		return err
	}
	if first == "" {
		return c.changeProcesses(row, nodes, (*proc.Process).Resume, cause)
	}
	sender, err := c.Resolve(first)
	if err != nil {
		return err
	}
	if slices.Contains(nodes, sender) {
		return errOwnSender(c.Record.Info(sender).Name)
	}
	resumeFirst := func(p *proc.Process, cause trace.EventID) bool { return p.ResumeFirst(sender, cause) }
	return c.changeProcesses(row, nodes, resumeFirst, cause)
}
