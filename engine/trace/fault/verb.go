package fault

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
)

// Verb defines a fault or a recovery.
type Verb struct {
	Name   string
	Target Target
	Args   Args
	Help   string
	// OfOneSystem marks a verb that only one system offers, and that this system implements itself. The verb is in the
	// table only so that code which reads traces knows what it means.
	OfOneSystem bool

	// Links chooses the links that a verb on the Network changes, given the nodes that the command names. It is nil
	// for the verb that heals the whole network.
	Links func(named []trace.NodeID, all []trace.Node) []Link
	// Effect is the effect that the verb puts on the chosen links, or removes from them if Ends is set.
	Effect Effect
	Ends   bool
	// Wall makes the picture draw one line between the two sides of a partition, instead of a mark on each link.
	Wall bool

	// Needs lists the states that a process must be in for this verb, such as Paused for resume. In any other state the
	// command fails, and the error is the node's name followed by Otherwise, as in "A is not paused".
	Needs     []trace.Process
	Otherwise string

	// Label is the verb's menu entry. A verb without one is listed under "More".
	Label string
	// Suggested are the values that a menu offers, with the default first.
	Suggested []string
	// OtherForms are verbs that have the same effect as this one, but on more or fewer links. An exercise that lets the
	// learner use this verb allows those too.
	OtherForms []string

	// Says is the sentence that narrates the command. {1} stands for the first argument, {2} for the second, and so on.
	Says string
	// SaysOfSeveral replaces Says if the command names several nodes. Its {1} is the list of their names.
	SaysOfSeveral string
	// Ended is the sentence that replaces Says if the command's value ends the fault, as a delay of 0s does.
	Ended string

	// Draw is the pattern from which a random search picks the arguments, as in sim.Use. A search never uses a verb
	// without one.
	Draw string
	// Recovery is the command with which a search ends the fault.
	Recovery string
	// Family labels a group of similar faults, which the viewer can switch on or off together in the page's search.
	Family string
}

// Target is what a verb acts on.
type Target uint8

// The targets. Verbs on a Disk or a Clock exist only in systems with the trait Disks or Clocks.
const (
	Network Target = iota
	Process
	Message
	Disk
	Clock
)

// Args describes a verb's arguments: first nodes, then perhaps a value, then perhaps options.
type Args struct {
	Usage     string // Usage is the synopsis of the arguments, as in sim.Verb.
	Nodes     int
	MoreNodes bool // MoreNodes is true if any number of further nodes may follow.
	Value     bool
	Options   bool
}

// Count returns the minimum and the maximum number of arguments. A maximum of -1 means that there is no limit.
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

// AroundNodes reports whether the verb cuts off whole nodes, as isolate and split do, rather than acting on the link
// between two named nodes.
func (v *Verb) AroundNodes() bool { return v.Target == Network && v.Args.Nodes == 1 }

// Sentence returns the sentence that narrates a command with this verb and the given arguments.
func (v *Verb) Sentence(args ...string) string {
	if v.Args.MoreNodes && len(args) > 1 {
		return fill(v.SaysOfSeveral, prose.And(args))
	}
	if !v.Args.Value || len(args) <= v.Args.Nodes {
		return fill(v.Says, args...)
	}
	value := args[v.Args.Nodes]
	if v.Ended != "" && v.isNormal(value) {
		return fill(v.Ended, args...)
	}
	// Remove the value's percent sign. Says has its own, because a search fills in the same sentence with a bare
	// number.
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
