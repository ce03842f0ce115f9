package engine

import (
	"fmt"
	"strings"

	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

const firstOption = "first="

func (c *Cluster) resumeVerb() sim.Verb {
	return sim.Verb{
		Name:  "resume",
		Usage: "NODE [first=SENDER]",
		Help:  "let a paused process go on (SIGCONT); first= says whose messages it reads before all others",
		Args:  [2]int{1, 2},
		Check: c.checkResume,
		Do:    c.resume,
	}
}

func (c *Cluster) checkResume(args []string) error {
	if len(args) == 1 {
		return nil
	}
	sender, ok := strings.CutPrefix(args[1], firstOption)
	switch {
	case !ok || sender == "":
		return fmt.Errorf("want resume NODE [first=SENDER]")
	case sender == args[0]:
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
	if len(args) > 1 {
		sender, err := c.Resolve(strings.TrimPrefix(args[1], firstOption))
		if err != nil {
			return err
		}
		if node, err := c.Resolve(args[0]); err == nil && node == sender {
			return errOwnSender(c.record.Info(sender).Name)
		}
		resume = func(p *proc.Process, cause trace.EventID) bool { return p.ResumeFirst(sender, cause) }
	}
	return c.process("is not paused", resume)(args, cause)
}
