package vocab

import "tabletop/engine/trace/fault"

// LinkVerb is a command that changes the network. Package fault defines what each does.
type LinkVerb string

// The verbs. Isolate takes one node, Split any number, Heal none, and the others the two ends of a link.
const (
	Isolate   LinkVerb = fault.Isolate
	Split     LinkVerb = fault.Split
	Partition LinkVerb = fault.Partition
	Cut       LinkVerb = fault.Cut // from the first node to the second only
	Delay     LinkVerb = fault.Delay
	Drop      LinkVerb = fault.Drop
	Duplicate LinkVerb = fault.Duplicate
	Clog      LinkVerb = fault.Clog
	Unclog    LinkVerb = fault.Unclog
	Filter    LinkVerb = fault.Filter // the second node discards some messages of the first
	HealLink  LinkVerb = fault.HealLink
	Heal      LinkVerb = fault.Heal
)

// LinkCommand is the text of a Command event that changes the network: "delay A B 200ms".
type LinkCommand struct {
	Verb  LinkVerb
	Nodes []string // ids
	Value string   // a duration, a percentage, or the messages of a Filter
}

func (c LinkCommand) String() string {
	return fault.LinkCommand{Verb: &fault.Verb{Name: string(c.Verb)}, Nodes: c.Nodes, Value: c.Value}.String()
}

// Zero reports whether the value is no delay or no share, which ends a fault.
func (c LinkCommand) Zero() bool { return fault.IsZero(c.Value) }

// ParseLinkCommand reads a LinkCommand. It fails on any other command.
func ParseLinkCommand(text string) (LinkCommand, bool) {
	c, ok := fault.ParseLinkCommand(text)
	if !ok {
		return LinkCommand{}, false
	}
	return LinkCommand{Verb: LinkVerb(c.Verb.Name), Nodes: c.Nodes, Value: c.Value}, true
}
