// Package engine is a cluster as scenes and people see it: commands in, events out.
//
// It adds the faults that every system shares (pause, crash, partition…) to the verbs of the system it runs. A run is a
// function of its configuration and commands alone, so that a fork is a re-execution. It never reads a clock, starts a
// goroutine or scripts an effect. example_test.go has a short run.
package engine

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/internal/inject"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

// Config says what to run.
type Config struct {
	System  string
	Custom  *System // in place of the built-in system of that name
	Masters []string
	Joining []string // masters that are no members yet, and do not run
	Servers []string // tablet servers
	Clients []string
	// Nodes has the nodes by the names of the system's kinds. The four fields above are shorthand for the kinds of their names.
	Nodes    map[string][]string
	Header   trace.Header
	Settings Settings
	Outline  bool // keep an outline of the run only
	Details  bool // keep message fields and reasons
}

// Cluster is a running simulation.
type Cluster struct {
	kernel    *sim.Kernel
	record    *trace.Builder
	entry     System
	system    Model
	group     trace.GroupID
	verbs     []sim.Verb
	elected   []trace.NodeID // in the order of their terms
	candidate trace.NodeID   // of the latest campaign
	top       uint32         // the last one's
	scanned   int            // events looked at for elections
	hand      *sim.Stream
}

// New returns a cluster whose processes have just been started.
func New(c Config) (*Cluster, error) {
	entry, err := c.FindSystem()
	if err != nil {
		return nil, err
	}
	if c.Settings, err = completeSettings(entry.Settings, c.Settings); err != nil {
		return nil, err
	}
	c.Header.Traits = &entry.Traits
	cluster := &Cluster{kernel: sim.New(c.Header.Seed), record: trace.NewBuilder(c.Header), entry: entry}
	if c.Settings.Get(DrawsKey) == SeparateDraws {
		cluster.kernel.SeparateDraws()
	}
	cluster.hand = cluster.kernel.Stream("hand")
	if c.Outline {
		cluster.record = trace.NewOutline(c.Header)
	} else if c.Details {
		cluster.record.KeepDetails()
	}
	if cluster.system, err = entry.New(cluster.kernel, cluster.record, c); err != nil {
		return nil, err
	}
	if entry.Traits.Raft {
		cluster.group = cluster.record.Group(entry.Group)
	}
	cluster.verbs = cluster.allVerbs()
	if err := cluster.checkOperations(); err != nil {
		return nil, err
	}
	cluster.system.Start()
	return cluster, nil
}

// allVerbs returns the general faults and the system's own verbs. Menus and searches depend on their order.
func (c *Cluster) allVerbs() []sim.Verb {
	faults := &inject.Cluster{
		Kernel: c.kernel, Record: c.record, Traits: &c.entry.Traits,
		Network: c.system.Network(), Process: c.system.Process, Resolve: c.Resolve, HasRole: c.HasRole,
	}
	annotate := sim.Verb{Name: "annotate", Usage: "TEXT", Help: "write a note into the trace", Args: [2]int{0, -1},
		Do: func(args []string, _ trace.EventID) error { c.Note(trace.Note, strings.Join(args, " ")); return nil }}
	return slices.Concat(
		faults.Verbs(fault.Process, fault.Network),
		[]sim.Verb{annotate},
		c.system.Verbs(c.Resolve),
		faults.Verbs(fault.Message, fault.Disk, fault.Clock),
	)
}

// checkOperations refuses an operation whose name two commands have: a scene would get the first, which may be a fault.
func (c *Cluster) checkOperations() error {
	for _, o := range c.entry.Traits.Operations {
		named := func(v sim.Verb) bool { return v.Name == o.Verb }
		if first := slices.IndexFunc(c.verbs, named); slices.ContainsFunc(c.verbs[first+1:], named) {
			return fmt.Errorf("system %s: operation %q has the name of another command: want a name of its own", c.entry.Name, o.Verb)
		}
	}
	return nil
}

// Now returns the virtual time.
func (c *Cluster) Now() trace.Time { return c.kernel.Now() }

// Record returns what has been recorded so far.
func (c *Cluster) Record() *trace.Builder { return c.record }

// Group returns the main raft group, 0 for a system without one.
func (c *Cluster) Group() trace.GroupID { return c.group }

// SentBySecond returns how many messages were sent in each whole second so far.
func (c *Cluster) SentBySecond() []int { return c.system.Network().SentBySecond() }

// Durations returns what the run has measured under the key of one of its system's Measures.
func (c *Cluster) Durations(key string) []trace.Time {
	if s, ok := c.system.(interface{ Durations(string) []trace.Time }); ok {
		return s.Durations(key)
	}
	return nil
}

// Step handles the next event. It returns false when there is none.
func (c *Cluster) Step() bool { return c.kernel.Step() }

// Next returns the time of the next event, false when there is none.
func (c *Cluster) Next() (trace.Time, bool) { return c.kernel.Next() }

// Advance moves the clock to a time before which nothing is due.
func (c *Cluster) Advance(to trace.Time) { c.kernel.Advance(to) }

// Between returns a duration in a range, drawn for whoever uses the cluster.
func (c *Cluster) Between(least, most trace.Time) trace.Time { return c.hand.Between(least, most) }

// Validate reports why a command could never be carried out: an unknown verb, a wrong number of arguments, an unknown
// node, a word that means nothing. Whether a role is taken and a process is in the right state is known only when the
// command is given.
func (c *Cluster) Validate(cmd Command) error {
	_, err := c.understand(cmd)
	return err
}

func (c *Cluster) understand(cmd Command) (sim.Verb, error) {
	v, err := c.verb(cmd)
	if err != nil {
		return v, err
	}
	if v.TakesReplica {
		namesReplica, err := c.checkReplicaForm(v, cmd)
		if namesReplica || err != nil {
			return v, err
		}
	}
	left := cmd.Args
	for what := range strings.FieldsSeq(v.Usage) {
		if len(left) == 0 {
			break
		}
		if what == "PERCENT" && v.Check != nil {
			what = "" // the verb has a range of its own
		}
		what, all := strings.CutSuffix(what, "…")
		n := 1
		if all {
			n = beforeOptions(v.Usage, left)
		}
		for _, arg := range left[:n] {
			if err := c.checkArgument(cmd, what, arg); err != nil {
				return v, err
			}
		}
		left = left[n:]
	}
	if v.Check != nil {
		if err := v.Check(cmd.Args); err != nil {
			return v, fmt.Errorf("%s: %w", cmd, err)
		}
	}
	return v, c.checkServer(v, cmd)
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

// checkServer checks the member that the option at= names.
func (c *Cluster) checkServer(v sim.Verb, cmd Command) error {
	for _, arg := range cmd.Args {
		if name, ok := strings.CutPrefix(arg, "at="); ok && strings.Contains(v.Usage, "[at=MEMBER]") {
			if err := c.checkArgument(cmd, "MEMBER", name); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkArgument checks an argument of which the usage says what it is.
func (c *Cluster) checkArgument(cmd Command, what, arg string) (err error) {
	switch what {
	case "DURATION":
		_, err = trace.ParseDuration(arg)
	case "PERCENT":
		_, err = fault.ParseShare(arg)
	case "NODE", "MASTER", "TSERVER", "MEMBER", "SENDER", "RECEIVER":
		if replica, ok := vocab.ParseReplicaName(arg); ok {
			return c.checkReplicaAsNode(cmd, what, replica)
		}
		if c.HasRole(arg) {
			return nil
		}
		id, err := c.Resolve(arg)
		if err == nil && what == "MASTER" && c.record.Info(id).Kind != trace.Master {
			return fmt.Errorf("%s: %s is not a master", cmd, arg)
		}
		if err == nil && what == "TSERVER" && c.record.Info(id).Kind != trace.TabletServer {
			return fmt.Errorf("%s: %s is not a tablet server", cmd, arg)
		}
		if err == nil && what == "MEMBER" && c.record.Info(id).Kind != trace.Member {
			return fmt.Errorf("%s: %s is not %s", cmd, arg, map[bool]string{false: "a member", true: "a node of the ring"}[c.entry.Traits.Ring])
		}
		return err
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", cmd, err)
	}
	return err
}

func (c *Cluster) verb(cmd Command) (sim.Verb, error) {
	i := slices.IndexFunc(c.verbs, func(v sim.Verb) bool { return v.Name == cmd.Verb })
	if i < 0 {
		if row := fault.Named(cmd.Verb); row != nil {
			if what := inject.Unmodelled(row, &c.entry.Traits); what != "" {
				return sim.Verb{}, fmt.Errorf("%s: system %s does not model %s", cmd.Verb, c.entry.Name, what)
			}
		}
		names := make([]string, 0, len(c.verbs))
		for _, v := range c.verbs {
			names = append(names, v.Name)
		}
		return sim.Verb{}, &UnknownVerbError{Verb: cmd.Verb, Known: names}
	}
	v := c.verbs[i]
	if v.TakesReplica {
		return v, nil // checkReplicaForm counts its arguments, and can name both of its forms.
	}
	if n := len(cmd.Args); n < v.Args[0] || v.Args[1] >= 0 && n > v.Args[1] {
		return sim.Verb{}, fmt.Errorf("%s: want %s", cmd, strings.TrimSpace(v.Name+" "+v.Usage))
	}
	return v, nil
}

// Do carries out a command now. A command that is refused leaves no trace.
func (c *Cluster) Do(cmd Command) error {
	v, err := c.understand(cmd)
	if err != nil {
		return err
	}
	if s, ok := c.system.(interface{ MayTimeOut(bool) }); ok {
		s.MayTimeOut(cmd.MayTimeOut)
	}
	first := c.last() + 1
	err = v.Do(cmd.Args, trace.NoEvent)
	if c.record.Detailed() && c.last() >= first && c.record.Events()[first].Kind == trace.Command {
		c.record.Explain(first, nil, "%s", c.whatHappened(v, first))
	}
	return err
}

// whatHappened narrates a command that a verb has written into the trace.
func (c *Cluster) whatHappened(v sim.Verb, command trace.EventID) string {
	noted := c.record.Text(c.record.Events()[command].Text)
	if v.Done == nil {
		return "“" + noted + "” is carried out."
	}
	return v.Done(strings.Fields(noted)[1:])
}

// Note records something that happened to no process: a fault of the network, a command that was refused.
func (c *Cluster) Note(kind trace.Kind, text string) {
	c.record.EmitText(trace.Event{At: c.Now(), Kind: kind, Cause: trace.NoEvent}, text)
}

func (c *Cluster) last() trace.EventID { return trace.EventID(c.record.Len() - 1) }

// HasVerb reports whether the cluster knows a verb.
func (c *Cluster) HasVerb(name string) bool {
	return slices.ContainsFunc(c.verbs, func(v sim.Verb) bool { return v.Name == name })
}
