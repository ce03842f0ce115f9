package engine

import (
	"fmt"
	"slices"

	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// diskFaults returns the verbs of a system with the trait Disks.
func (c *Cluster) diskFaults() []sim.Verb {
	two := [2]int{2, 2}
	return []sim.Verb{
		{Name: string(vocab.SlowDisk), Usage: "MEMBER DURATION", Help: "every sync of the node's disk takes this long; 0s ends that", Args: two,
			Do: c.machine(vocab.SlowDisk, func(p *proc.Process, m vocab.MachineCommand) { p.SlowDisk(m.Duration) }),
			Done: func(args []string) string {
				if d, _ := trace.ParseDuration(args[1]); d > 0 {
					return "Every sync of the disk of " + args[0] + " now takes " + trace.Duration(d) + "."
				}
				return "The disk of " + args[0] + " is fast again."
			}},
		{Name: string(vocab.StallDisk), Usage: "MEMBER DURATION", Help: "the next sync of the node's disk takes this long", Args: two,
			Do: c.machine(vocab.StallDisk, func(p *proc.Process, m vocab.MachineCommand) { p.StallDisk(m.Duration) }),
			Done: func(args []string) string {
				if d, _ := trace.ParseDuration(args[1]); d > 0 {
					return "The next sync of the disk of " + args[0] + " will take " + trace.Duration(d) + "."
				}
				return "The disk of " + args[0] + " will not stall."
			}},
		{Name: "power-off", Usage: "MEMBER", Help: "a crash that also loses what the disk has not synced", Args: [2]int{1, 1},
			Do: c.process("has crashed already", (*proc.Process).PowerOff, trace.Running, trace.Paused)},
	}
}

// clockFaults returns the verbs of a system with the trait Clocks.
func (c *Cluster) clockFaults() []sim.Verb {
	return []sim.Verb{
		{Name: string(vocab.ClockRate), Usage: "NODE PERCENT", Help: "the node's clock runs at this share of true time; 100 is normal", Args: [2]int{2, 2},
			Check: func(args []string) error {
				if _, ok := vocab.ParseMachineCommand(Command{Verb: string(vocab.ClockRate), Args: args}.String()); !ok {
					return fmt.Errorf("%q is not a rate: want a whole percentage from %d to %d, where 100 is normal", args[1], vocab.SlowestClock, vocab.FastestClock)
				}
				return nil
			},
			Do: c.machine(vocab.ClockRate, func(p *proc.Process, m vocab.MachineCommand) { p.SetClockRate(m.Percent) }),
			Done: func(args []string) string {
				if args[1] == "100%" {
					return "The clock of " + args[0] + " runs at the normal rate."
				}
				return "The clock of " + args[0] + " now runs at " + args[1] + " of the normal rate."
			}},
		{Name: "suspend", Usage: "NODE", Help: "a pause in which the node's clock stands still, as of a frozen virtual machine; resume ends it", Args: [2]int{1, 1},
			Do: c.process("is not running", (*proc.Process).Suspend, trace.Running)},
	}
}

// machineFaults returns the verbs on disks and clocks that the system models.
func (c *Cluster) machineFaults() (verbs []sim.Verb) {
	if c.entry.Traits.Disks {
		verbs = c.diskFaults()
	}
	if c.entry.Traits.Clocks {
		verbs = append(verbs, c.clockFaults()...)
	}
	return verbs
}

// notModelled says why the system lacks a verb that others have, nil for any other word.
func (c *Cluster) notModelled(verb string) error {
	named := func(v sim.Verb) bool { return v.Name == verb }
	switch {
	case slices.ContainsFunc(c.diskFaults(), named):
		return fmt.Errorf("%s: system %s does not model a disk: its writes are safe at once; crash and pause work", verb, c.entry.Name)
	case slices.ContainsFunc(c.clockFaults(), named):
		return fmt.Errorf("%s: system %s does not model clocks: all its nodes have the true time; pause works", verb, c.entry.Name)
	}
	return nil
}

// machine returns a verb that is noted in the trace, and then changes a node's disk or clock.
func (c *Cluster) machine(verb vocab.MachineVerb, change func(*proc.Process, vocab.MachineCommand)) func([]string, trace.EventID) error {
	return func(args []string, _ trace.EventID) error {
		id, err := c.Resolve(args[0])
		if err != nil {
			return err
		}
		m, _ := vocab.ParseMachineCommand(Command{Verb: string(verb), Args: args}.String()) // the command was validated
		m.Node = c.record.Info(id).ID
		c.Note(trace.Command, m.String())
		change(c.system.Process(id), m)
		return nil
	}
}
