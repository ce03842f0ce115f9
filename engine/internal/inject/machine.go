package inject

import (
	"fmt"
	"strings"

	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

var machineActions = map[string]func(*proc.Process, vocab.MachineCommand){
	fault.SlowDisk:  func(p *proc.Process, m vocab.MachineCommand) { p.SlowDisk(m.Duration) },
	fault.StallDisk: func(p *proc.Process, m vocab.MachineCommand) { p.StallDisk(m.Duration) },
	fault.ClockRate: func(p *proc.Process, m vocab.MachineCommand) { p.SetClockRate(m.Percent) },
}

// machineVerb returns a verb that sets the speed of a node's disk or clock.
func (c *Cluster) machineVerb(row *fault.Verb) sim.Verb {
	parse := func(args []string) (vocab.MachineCommand, bool) {
		return vocab.ParseMachineCommand(row.Name + " " + strings.Join(args, " "))
	}
	return sim.Verb{
		Check: func(args []string) error {
			if _, ok := parse(args); !ok && row.Target == fault.Clock {
				return fmt.Errorf("%q is not a rate: want a whole percentage from %d to %d, where 100 is normal",
					args[1], vocab.SlowestClock, vocab.FastestClock)
			}
			return nil
		},
		Do: func(args []string, _ trace.EventID) error {
			id, err := c.Resolve(args[0])
			if err != nil {
				return err
			}
			command, _ := parse(args) // The engine has checked the arguments.
			command.Node = c.Record.Info(id).ID
			c.recordCommand(command.String())
			machineActions[row.Name](c.Process(id), command)
			return nil
		},
		Done: func(args []string) string {
			if command, _ := parse(args); command.Duration > 0 {
				return row.Sentence(command.Node, trace.Duration(command.Duration))
			}
			return row.Sentence(args...)
		},
	}
}
