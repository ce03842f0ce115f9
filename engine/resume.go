package engine

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

const firstOption = "first="

func (c *Cluster) resumeVerb() sim.Verb {
	return sim.Verb{
		Name:  "resume",
		Usage: "NODE… [first=SENDER]",
		Help:  "let a paused process go on (SIGCONT); first= says whose messages it reads before all others",
		Args:  [2]int{1, -1},
		Check: c.checkResume,
		Do:    c.resume,
	}
}

func (c *Cluster) checkResume(args []string) error {
	n := beforeOptions("[first=SENDER]", args)
	if n == len(args) {
		return nil
	}
	sender, ok := strings.CutPrefix(args[n], firstOption)
	switch {
	case !ok || sender == "" || n == 0 || n < len(args)-1:
		return fmt.Errorf("want resume NODE… [first=SENDER]")
	case slices.Contains(args, sender):
		return errOwnSender(sender)
	case c.HasRole(sender):
		return nil
	}
	_, err := c.Resolve(sender)
	return err
}

func errOwnSender(name string) error {
	return fmt.Errorf("%s is the node that is resumed: want another one as the sender", name)
}

func (c *Cluster) resume(args []string, cause trace.EventID) error {
	resume := (*proc.Process).Resume
	n := beforeOptions("[first=SENDER]", args)
	if n < len(args) {
		sender, err := c.Resolve(strings.TrimPrefix(args[n], firstOption))
		if err != nil {
			return err
		}
		if nodes, _ := c.resolveAll(args[:n]); slices.Contains(nodes, sender) {
			return errOwnSender(c.record.Info(sender).Name)
		}
		resume = func(p *proc.Process, cause trace.EventID) bool { return p.ResumeFirst(sender, cause) }
	}
	return c.process("is not paused", resume, trace.Paused)(args[:n], cause)
}
