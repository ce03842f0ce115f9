// Package fault defines the faults that all simulated systems share, and the commands that end them.
//
// Each verb is one row in table.go. The simulator, the menus, searches, the picture and the count of time without a
// leader all read that row, so they cannot disagree about what a command does. docs/extending.md shows how to add one.
package fault

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
)

// Verb defines a fault or a recovery.
type Verb struct {
	Name   string
	Target Target
	Args   Args
	Help   string
	// OfOneSystem marks a verb that a system offers and carries out itself. Its row only explains it to readers of traces.
	OfOneSystem bool

	// Links chooses the links that a verb on the Network changes, given the nodes that the command names. It is nil
	// for the verb that heals the whole network.
	Links func(named []trace.NodeID, all []trace.Node) []Link
	// Effect is what the verb begins on those links, or what it removes from them if Ends is set.
	Effect Effect
	Ends   bool
	// Wall has the picture draw one line between the two sides, in place of a mark on each link.
	Wall bool

	// Needs lists the states in which a process accepts a verb that stops or starts it. Otherwise follows the name of
	// a node in any other state, as in "A is not paused".
	Needs     []trace.Process
	Otherwise string

	// Label is the verb's menu entry. A verb without one is listed under "More".
	Label string
	// Suggested are the values that a menu offers, with the default first.
	Suggested []string
	// OtherForms are verbs that do the same to more or fewer links. A challenge that allows this verb allows them too.
	OtherForms []string

	// Says is the sentence that narrates the command. {1} stands for the first argument, {2} for the second, and so on.
	Says string
	// SaysOfSeveral takes its place for several nodes. There {1} is the list of their names.
	SaysOfSeveral string
	// Ended takes its place when the value is the normal one, such as a delay of 0s.
	Ended string

	// Draw is the pattern from which a search draws the arguments, as in sim.Use. Without one the verb is not drawn.
	Draw string
	// Recovery is the command with which a search ends the fault.
	Recovery string
	// Family is the label under which the page's search lets the viewer switch this fault on or off, with similar ones.
	Family string
}

// Target is what a verb acts on.
type Target uint8

// The targets. Only systems with the traits Disks and Clocks have verbs on those.
const (
	Network Target = iota
	Process
	Message
	Disk
	Clock
)

// Args describes a verb's arguments: first nodes, then perhaps a value, then perhaps options.
type Args struct {
	Usage     string // as in sim.Verb
	Nodes     int
	MoreNodes bool // whether any number of nodes may follow those
	Value     bool
	Options   bool
}

// Count returns the least and the most arguments. A most of -1 is no limit.
func (a Args) Count() (least, most int) {
	least = a.Nodes
	if a.Value {
		least++
	}
	if a.MoreNodes || a.Options {
		return least, -1
	}
	return least, least
}

// All yields the rows of the table in order. Callers must not change them.
func All() iter.Seq[*Verb] { return slices.Values(table) }

// Named returns the row of a verb, or nil if the verb is not a general fault or recovery.
func Named(name string) *Verb {
	for _, v := range table {
		if v.Name == name {
			return v
		}
	}
	return nil
}

// AroundNodes reports whether the verb acts on the links between the nodes that it names and others that it does not.
func (v *Verb) AroundNodes() bool { return v.Target == Network && v.Args.Nodes == 1 }

// Sentence narrates the verb with some arguments.
func (v *Verb) Sentence(args ...string) string {
	if last := len(args) - 1; v.Args.MoreNodes && last > 0 {
		return fill(v.SaysOfSeveral, strings.Join(args[:last], ", ")+" and "+args[last])
	}
	if !v.Args.Value || len(args) <= v.Args.Nodes {
		return fill(v.Says, args...)
	}
	value := args[v.Args.Nodes]
	if v.Ended != "" && v.isNormal(value) {
		return fill(v.Ended, args...)
	}
	// The sentence has its own percent sign, because a search fills in the bare number.
	args = slices.Clone(args)
	args[v.Args.Nodes] = strings.TrimSuffix(value, "%")
	return fill(v.Says, args...)
}

func (v *Verb) isNormal(value string) bool {
	if v.Target == Clock {
		return value == "100%"
	}
	return IsZero(value)
}

func fill(sentence string, args ...string) string {
	var pairs []string
	for i, arg := range args {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", arg)
	}
	return strings.NewReplacer(pairs...).Replace(sentence)
}
