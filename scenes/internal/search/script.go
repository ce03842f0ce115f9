// Package search draws scripts of faults and requests for a running cluster, and shrinks those that fail.
//
// It knows a system only by what its verbs declare (sim.Use) and by its hints. All that it does is a function of a
// seed: it reads no clock and starts no goroutine.
package search

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Script lists the commands that are given to a cluster after its scene's script has ended. Times count from that end.
type Script struct {
	Seed  uint64 // the engine's seed
	Steps []Step
	End   trace.Time
}

// Step is a command with its time. The command is given after all events that are due up to that time.
type Step struct {
	At   trace.Time
	Verb string
	// Args is the command's arguments, with {1}, {2}… standing for the elements of Values.
	Args         string
	Values       []string
	Nodes        []int    // the indexes of the Values that are nodes
	Placeholders []string // for each value, the placeholder of sim.Use for which it was drawn
	// Unit is a number that a fault shares with its recovery, so that they can be removed together.
	Unit int
	Kind StepKind
	// Names are bound to the nodes that have certain roles, such as the leader, just before the command is given. That
	// happens even if the command is omitted.
	Names []Name
}

// StepKind says what a step is for.
type StepKind uint8

// The kinds of step. An Omitted step gives no command, but still binds its Names to nodes.
const (
	Fault StepKind = iota
	Recovery
	Request
	Omitted
)

// Name is a name for the node that has a role at the time of a step.
type Name struct{ Name, Role string }

// Fill puts values in the places {1}, {2}… of a pattern.
func Fill(pattern string, values []string) string {
	pairs := make([]string, 0, 2*len(values))
	for i, v := range values {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", v)
	}
	return strings.NewReplacer(pairs...).Replace(pattern)
}

// Command returns the step's command.
func (s Step) Command() engine.Command {
	return engine.Command{Verb: s.Verb, Args: strings.Fields(Fill(s.Args, s.Values))}
}

const firstArgument = " first={2}"

// ChoosesFirst reports whether the step is "resume NODE first=SENDER", which makes the node read that sender's waiting
// messages before the others.
func (s Step) ChoosesFirst() bool {
	return s.Verb == fault.Resume && strings.HasSuffix(s.Args, firstArgument)
}

// Named returns the nodes that the step names.
func (s Step) Named() (nodes []string) {
	for _, i := range s.Nodes {
		nodes = append(nodes, s.Values[i])
	}
	return nodes
}

// Renamed returns a copy of the step in which each node is replaced by word(node).
func (s Step) Renamed(word func(node string) string) Step {
	s.Values = slices.Clone(s.Values)
	for _, i := range s.Nodes {
		s.Values[i] = word(s.Values[i])
	}
	return s
}

// Commands returns the texts of the commands.
func (s Script) Commands() []string {
	commands := []string{}
	for _, step := range s.Steps {
		if step.Kind != Omitted {
			commands = append(commands, step.Command().String())
		}
	}
	return commands
}

// Without returns a copy of the script with the command of step i omitted. All other steps keep their times, as they
// would if the command's line were deleted from a scene file.
func (s Script) Without(i int) Script {
	s.Steps = slices.Clone(s.Steps)
	s.Steps[i].Kind = Omitted
	return s
}

// keep returns the script with the steps that are wanted, at their times.
func (s Script) keep(wanted func(i int, step Step) bool) Script {
	all := s.Steps
	s.Steps = nil
	for i, step := range all {
		if wanted(i, step) {
			s.Steps = append(s.Steps, step)
		}
	}
	return s
}

// Last returns the time of the last step.
func (s Script) Last() trace.Time {
	if len(s.Steps) == 0 {
		return 0
	}
	return s.Steps[len(s.Steps)-1].At
}

// gap returns the time between a step and the one before it.
func (s Script) gap(i int) trace.Time {
	if i == 0 {
		return s.Steps[0].At
	}
	return s.Steps[i].At - s.Steps[i-1].At
}

// withGaps returns a copy of the script in which change has chosen the wait before each step. The time from the last
// step to the end stays the same.
func (s Script) withGaps(change func(i int, gap trace.Time) trace.Time) Script {
	t, at := s, trace.Time(0)
	t.Steps = slices.Clone(s.Steps)
	for i := range t.Steps {
		at += change(i, s.gap(i))
		t.Steps[i].At = at
	}
	t.End += at - s.Last()
	return t
}

func (s Script) withGap(i int, to trace.Time) Script {
	return s.withGaps(func(k int, gap trace.Time) trace.Time {
		if k == i {
			return to
		}
		return gap
	})
}

// FormatDuration formats a duration for a scene file.
func FormatDuration(t trace.Time) string {
	return strings.Replace((time.Duration(t) * time.Microsecond).String(), "µs", "us", 1)
}
