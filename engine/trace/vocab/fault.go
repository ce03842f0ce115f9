package vocab

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// LinkVerb is a command that changes the network.
type LinkVerb string

// The verbs. Isolate takes one node, Split any number, Heal none, and the others the two ends of a link.
const (
	Isolate   LinkVerb = "isolate"
	Split     LinkVerb = "split"
	Partition LinkVerb = "partition"
	Cut       LinkVerb = "cut" // from the first node to the second only
	Delay     LinkVerb = "delay"
	Drop      LinkVerb = "drop"
	Duplicate LinkVerb = "duplicate"
	Clog      LinkVerb = "clog"
	Unclog    LinkVerb = "unclog"
	Filter    LinkVerb = "filter" // the second node discards some messages of the first
	HealLink  LinkVerb = "heal-link"
	Heal      LinkVerb = "heal"
)

// LinkCommand is the text of a Command event that changes the network: "delay A B 200ms".
type LinkCommand struct {
	Verb  LinkVerb
	Nodes []string // ids
	Value string   // a duration, a percentage, or the messages of a Filter
}

func (c LinkCommand) String() string {
	return strings.TrimSuffix(strings.Join(slices.Concat([]string{string(c.Verb)}, c.Nodes, []string{c.Value}), " "), " ")
}

// Zero reports whether the value is no delay or no share, which ends a fault.
func (c LinkCommand) Zero() bool {
	d, err := trace.ParseDuration(c.Value)
	return c.Value == "0%" || err == nil && d == 0
}

// ParseLinkCommand reads a LinkCommand. It fails on any other command.
func ParseLinkCommand(text string) (LinkCommand, bool) {
	words := strings.Fields(text)
	if len(words) == 0 {
		return LinkCommand{}, false
	}
	c, n := LinkCommand{Verb: LinkVerb(words[0]), Nodes: words[1:]}, len(words)-1
	switch c.Verb {
	case Heal:
		return c, n == 0
	case Isolate:
		return c, n == 1
	case Split:
		return c, n > 0
	case Partition, Cut, Clog, Unclog, HealLink:
		return c, n == 2
	case Delay, Drop, Duplicate, Filter:
		if n == 3 {
			c.Nodes, c.Value = words[1:3], words[3]
		}
		return c, n == 3
	}
	return c, false
}
