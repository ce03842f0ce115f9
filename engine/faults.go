package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// faults returns the verbs that any cluster knows: what happens to processes and to the network between them.
func (c *Cluster) faults() []sim.Verb {
	node, nodes := [2]int{1, 1}, [2]int{1, -1}
	return withUses([]sim.Verb{
		{Name: "pause", Usage: "NODE…", Help: "stop the process where it stands (SIGSTOP)", Args: nodes,
			Do: c.process("is not running", (*proc.Process).Pause, trace.Running)},
		c.resumeVerb(),
		{Name: "crash", Usage: "NODE…", Help: "end the process; its disk stays (SIGKILL)", Args: nodes,
			Do: c.process("has crashed already", (*proc.Process).Crash, trace.Running, trace.Paused)},
		{Name: "restart", Usage: "NODE…", Help: "start a crashed process on its disk", Args: nodes,
			Do: c.process("has not crashed", (*proc.Process).Restart, trace.Crashed)},
		{Name: "isolate", Usage: "NODE", Help: "cut a node off from all others", Args: node, Do: c.isolate},
		{Name: "partition", Usage: "NODE NODE", Help: "cut the link between two nodes", Args: [2]int{2, 2},
			Do: c.links(vocab.Partition, 2, func(l *netsim.Link, _ string) error { l.Cut = true; return nil })},
		{Name: "cut", Usage: "NODE NODE", Help: "cut the link from the first node to the second; the way back stays", Args: [2]int{2, 2},
			Do: c.links(oneWay, 2, func(l *netsim.Link, _ string) error { l.Cut = true; return nil })},
		{Name: "split", Usage: "NODE…", Help: "cut off from the other servers; clients reach both sides", Args: [2]int{1, -1}, Do: c.split},
		{Name: "heal-link", Usage: "NODE NODE", Help: "make the link between two nodes healthy again", Args: [2]int{2, 2},
			Do: c.links(vocab.HealLink, 2, func(l *netsim.Link, _ string) error { *l = netsim.Link{}; return nil })},
		{Name: "heal", Help: "make every link healthy again", Do: c.heal},
		{Name: "delay", Usage: "NODE NODE DURATION", Help: "add to the latency between two nodes", Args: [2]int{3, 3},
			Do: c.links(vocab.Delay, 3, setDelay)},
		{Name: "drop", Usage: "NODE NODE PERCENT", Help: "lose messages between two nodes", Args: [2]int{3, 3},
			Do: c.links(vocab.Drop, 3, func(l *netsim.Link, p string) error { return setShare(&l.Lose, p) })},
		{Name: "duplicate", Usage: "NODE NODE PERCENT", Help: "send messages between two nodes twice", Args: [2]int{3, 3},
			Do: c.links(vocab.Duplicate, 3, func(l *netsim.Link, p string) error { return setShare(&l.Duplicate, p) })},
		{Name: "clog", Usage: "NODE NODE", Help: "keep messages between two nodes waiting; none is lost", Args: [2]int{2, 2},
			Do: c.links(vocab.Clog, 2, func(l *netsim.Link, _ string) error { l.Clogged = true; return nil })},
		{Name: "unclog", Usage: "NODE NODE", Help: "deliver what a clogged link has kept, in order", Args: [2]int{2, 2},
			Do: c.links(vocab.Unclog, 2, func(l *netsim.Link, _ string) error { l.Clogged = false; return nil })},
		{Name: "annotate", Usage: "TEXT", Help: "write a note into the trace", Args: [2]int{0, -1},
			Do: func(args []string, _ trace.EventID) error { c.Note(trace.Note, strings.Join(args, " ")); return nil }},
	})
}

// Note records something that happened to no process: a fault of the network, a command that was refused.
func (c *Cluster) Note(kind trace.Kind, text string) {
	c.record.EmitText(trace.Event{At: c.Now(), Kind: kind, Cause: trace.NoEvent}, text)
}

func (c *Cluster) isolate(args []string, _ trace.EventID) error {
	id, err := c.Resolve(args[0])
	if err != nil {
		return err
	}
	c.Note(trace.Command, vocab.LinkCommand{Verb: vocab.Isolate, Nodes: []string{c.record.Info(id).ID}}.String())
	for i := range c.record.Nodes() {
		if other := trace.NodeID(i + 1); other != id {
			c.sever(id, other)
		}
	}
	return nil
}

// oneWay is the link verb that changes one direction only.
const oneWay = vocab.Cut

func (c *Cluster) last() trace.EventID { return trace.EventID(c.record.Len() - 1) }

// sever cuts both directions because of the command just noted.
func (c *Cluster) sever(a, b trace.NodeID) {
	for _, l := range []*netsim.Link{c.system.Network().Link(a, b), c.system.Network().Link(b, a)} {
		l.Cut, l.Fault = true, c.last()
	}
}

func (c *Cluster) split(args []string, _ trace.EventID) error {
	var inside, outside []trace.NodeID
	done := vocab.LinkCommand{Verb: vocab.Split}
	for _, name := range args {
		id, err := c.Resolve(name)
		if err != nil {
			return err
		}
		inside, done.Nodes = append(inside, id), append(done.Nodes, c.record.Info(id).ID)
	}
	for i, n := range c.record.Nodes() {
		if id := trace.NodeID(i + 1); n.Kind != trace.Client && !slices.Contains(inside, id) {
			outside = append(outside, id)
		}
	}
	if len(outside) == 0 {
		return fmt.Errorf("%s: no server is left on the other side", done)
	}
	c.Note(trace.Command, done.String())
	for _, a := range inside {
		for _, b := range outside {
			c.sever(a, b)
		}
	}
	return nil
}

func (c *Cluster) heal(_ []string, _ trace.EventID) error {
	c.Note(trace.Command, string(vocab.Heal))
	c.system.Network().Heal()
	return nil
}

// links returns a verb on both directions between two nodes, with the last of its n arguments as its value if there are
// three.
func (c *Cluster) links(verb vocab.LinkVerb, n int, set func(*netsim.Link, string) error) func([]string, trace.EventID) error {
	return func(args []string, _ trace.EventID) error {
		a, err := c.Resolve(args[0])
		if err != nil {
			return err
		}
		b, err := c.Resolve(args[1])
		if err != nil {
			return err
		}
		if a == b {
			return fmt.Errorf("%s has no link to itself: want two nodes", args[0])
		}
		value := args[n-1]
		trial := *c.system.Network().Link(a, b)
		if err := set(&trial, value); err != nil {
			return err
		}
		done := vocab.LinkCommand{Verb: verb, Nodes: []string{c.record.Info(a).ID, c.record.Info(b).ID}, Value: strings.Join(args[2:], "")}
		c.Note(trace.Command, done.String())
		for _, l := range []*netsim.Link{c.system.Network().Link(a, b), c.system.Network().Link(b, a)} {
			before := *l
			if err := set(l, value); err != nil {
				return err
			}
			if !before.Cut && (l.Cut || l.Lose != before.Lose) {
				l.Fault = c.last()
			}
			if verb == oneWay {
				break
			}
		}
		c.system.Network().Release()
		return nil
	}
}

func setDelay(l *netsim.Link, value string) (err error) {
	l.Delay, err = trace.ParseDuration(value)
	return err
}

func setShare(ppm *int, value string) error {
	digits, ok := strings.CutSuffix(value, "%")
	percent, err := strconv.Atoi(digits)
	if !ok || err != nil || percent < 0 || percent > 100 {
		return fmt.Errorf("%q is not a share: want one such as 20%%", value)
	}
	*ppm = percent * 10_000
	return nil
}
