package fault

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
)

// LinkCommand is a command that changes the network, as a trace records it: "delay A B 200ms".
type LinkCommand struct {
	Verb  *Verb
	Nodes []string // Nodes are node ids.
	Value string   // Value is a duration, a percentage, or the types of message that a filter discards.
}

// LinkCommand splits a verb's arguments into nodes and a value. It returns false if the number of arguments is wrong,
// or if the verb does not act on the network.
func (v *Verb) LinkCommand(args []string) (LinkCommand, bool) {
	least, most := v.Args.Count()
	tooMany := most >= 0 && len(args) > most
	if v.Target != Network || len(args) < least || tooMany {
		return LinkCommand{}, false
	}
	if v.Args.Value {
		last := len(args) - 1
		return LinkCommand{Verb: v, Nodes: args[:last], Value: args[last]}, true
	}
	return LinkCommand{Verb: v, Nodes: args}, true
}

// ParseLinkCommand reads the text of a Command event. It reports false for a command that does not change the network.
func ParseLinkCommand(text string) (LinkCommand, bool) {
	words := strings.Fields(text)
	if len(words) == 0 {
		return LinkCommand{}, false
	}
	v := Named(words[0])
	if v == nil {
		return LinkCommand{}, false
	}
	return v.LinkCommand(words[1:])
}

func (c LinkCommand) String() string {
	words := append([]string{c.Verb.Name}, c.Nodes...)
	if c.Value != "" {
		words = append(words, c.Value)
	}
	return strings.Join(words, " ")
}

// Change is what a command does to the network.
type Change struct {
	HealsAll bool // HealsAll is true if every link becomes healthy. The other fields are then unset.
	Links    []Link
	Effect   Effect
	Ends     bool   // Ends is true if the effect is removed from the links.
	Value    string // Value is the command's value.
}

// Change works out what the command does to the links between the given nodes. It ignores unknown node names, which a
// trace from another program may contain.
func (c LinkCommand) Change(all []trace.Node) Change {
	if c.Verb.Links == nil {
		return Change{HealsAll: true}
	}
	var named []trace.NodeID
	for _, name := range c.Nodes {
		id := trace.NodeID(1 + slices.IndexFunc(all, func(n trace.Node) bool { return n.ID == name }))
		if id != 0 && !slices.Contains(named, id) {
			named = append(named, id)
		}
	}
	change := Change{Effect: c.Verb.Effect, Ends: c.Verb.Ends || IsZero(c.Value), Value: c.Value}
	if len(named) >= c.Verb.Args.Nodes {
		change.Links = c.Verb.Links(named, all)
	}
	return change
}

// ParseShare reads a percentage such as "20%", and returns it in parts per million.
func ParseShare(value string) (int, error) {
	digits, ok := strings.CutSuffix(value, "%")
	percent, err := strconv.Atoi(digits)
	if !ok || err != nil || percent < 0 || percent > 100 {
		return 0, fmt.Errorf("%q is not a share: want one such as 20%%", value)
	}
	return percent * 10_000, nil
}

// IsZero reports whether a command's value is a duration or a share of zero, which ends a fault.
func IsZero(value string) bool {
	if value == "" {
		return false
	}
	if strings.HasSuffix(value, "%") {
		share, err := ParseShare(value)
		return err == nil && share == 0
	}
	duration, err := trace.ParseDuration(value)
	return err == nil && duration == 0
}
