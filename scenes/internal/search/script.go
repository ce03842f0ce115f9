// Package search draws scripts of faults and requests for a running cluster, and shrinks those that fail.
//
// It knows a system only by what its verbs declare (sim.Use) and by its hints. All that it does is a function of a seed: it reads no
// clock and starts no goroutine.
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

// Script is what is done to a cluster behind the end of its scene's script. Times count from there.
type Script struct {
	Seed  uint64 // of the engine
	Steps []Step
	End   trace.Time
}

// Step is a command at its time. It is given when all that is due until then has happened.
type Step struct {
	At   trace.Time
	Verb string
	// Args is the pattern of the arguments with {1}, {2}… in place of the Values.
	Args         string
	Values       []string
	Nodes        []int    // which of them are nodes
	Placeholders []string // what each was drawn for
	// Unit is shared by a fault and its recovery.
	Unit int
	Kind StepKind
	// Names are given just before the command, and stay when it is left out.
	Names []Name
}

// StepKind says what a step is for.
type StepKind uint8

// The kinds. An Omitted step only gives its names.
const (
	Fault StepKind = iota
	Recovery
	Request
	Omitted
)

// Name stands for the node that has a role at some moment.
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

// ChoosesFirst reports whether the step is a resume whose second value is the sender that is served first.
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

// Renamed returns the step with other words for its nodes.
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

// Without returns the script as a file of it would be with one command's line deleted: all else keeps its time.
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

// withGaps returns the script with other times between its steps. The end keeps its distance from the last.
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

// Written returns a duration as a scene file has it.
func Written(t trace.Time) string {
	return strings.Replace((time.Duration(t) * time.Microsecond).String(), "µs", "us", 1)
}
