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

const firstOption, lateOption = "first=", "late="

// cutFirst splits the arguments of "resume" into the nodes to resume and the SENDER of a final option first=SENDER. The
// sender is "" if that option is absent.
func cutFirst(args []string) (nodes []string, sender string) {
	last := len(args) - 1
	if sender, ok := strings.CutPrefix(args[last], firstOption); ok && sender != "" {
		return args[:last], sender
	}
	return args, ""
}

// cutLate takes a final option late=DURATION from the arguments of "resume". The delay is 0 if that option is absent.
func cutLate(args []string) (nodes []string, delay trace.Time, err error) {
	const longest = 600_000_000
	last := len(args) - 1
	text, isLate := strings.CutPrefix(args[last], lateOption)
	if !isLate || last == 0 {
		return args, 0, nil
	}
	if delay, err = trace.ParseDuration(text); err != nil || delay <= 0 || delay > longest {
		return nil, 0, fmt.Errorf("%s: want a duration of up to 10m, as in late=2s", args[last])
	}
	return args[:last], delay, nil
}

func (c *Cluster) checkResume(row *fault.Verb, args []string) error {
	args, delay, err := cutLate(args)
	if err != nil {
		return err
	}
	nodes, sender := cutFirst(args)
	isOption := func(arg string) bool {
		return strings.HasPrefix(arg, firstOption) || strings.HasPrefix(arg, lateOption)
	}
	switch {
	case len(nodes) == 0 || slices.ContainsFunc(nodes, isOption) || delay > 0 && sender != "":
		return fmt.Errorf("want %s %s", row.Name, row.Args.Usage)
	case slices.Contains(nodes, sender):
		return errOwnSender(sender)
	case sender == "" || c.HasRole(sender):
		return nil
	}
	_, err = c.Resolve(sender)
	return err
}

func errOwnSender(name string) error {
	return fmt.Errorf("%s is the node that is resumed: want another one as the sender", name)
}

func (c *Cluster) resume(row *fault.Verb, args []string, cause trace.EventID) error {
	args, delay, err := cutLate(args)
	if err != nil {
		return err
	}
	names, first := cutFirst(args)
	nodes, err := c.resolveAll(names)
	if err != nil {
		return err
	}
	if first == "" {
		resume := func(p *proc.Process, cause trace.EventID) bool { return p.ResumeLate(delay, cause) }
		return c.changeProcesses(row, nodes, resume, cause)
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
