package fault

import (
	"slices"

	"tabletop/engine/trace"
)

// Effect is what a faulty link does to messages. A link can have several effects, which begin and end independently.
type Effect uint8

// The effects that a link can have.
const (
	// AnyEffect stands for all of the following effects. Verbs that heal a link completely use it.
	AnyEffect  Effect = iota
	Cuts              // Every message is lost.
	Clogs             // Messages wait until the effect ends.
	Delays            // Messages take longer.
	Loses             // A share of the messages is lost.
	Duplicates        // A share of the messages arrives twice.
	Filters           // The receiver discards some types of message.
)

// Link is the direction from one node to another. If BothWays is set, it includes the opposite direction too.
type Link struct {
	From, To trace.NodeID
	BothWays bool
}

// carries reports whether the link includes the direction from one node to another.
func (l Link) carries(from, to trace.NodeID) bool {
	forth := l.From == from && l.To == to
	back := l.From == to && l.To == from
	return forth || back && l.BothWays
}

// The functions below can be used as Verb.Links. Each returns the links that a command affects, given the nodes that it
// names.

func bothWays(named []trace.NodeID, _ []trace.Node) []Link {
	return []Link{{From: named[0], To: named[1], BothWays: true}}
}

func firstToSecond(named []trace.NodeID, _ []trace.Node) []Link {
	return []Link{{From: named[0], To: named[1]}}
}

func withEveryoneElse(named []trace.NodeID, all []trace.Node) (links []Link) {
	for _, node := range named {
		for i := range all {
			if other := trace.NodeID(i + 1); !slices.Contains(named, other) {
				links = append(links, Link{From: node, To: other, BothWays: true})
			}
		}
	}
	return links
}

func withOtherServers(named []trace.NodeID, all []trace.Node) []Link {
	toClient := func(l Link) bool { return all[l.To-1].Kind == trace.Client }
	return slices.DeleteFunc(withEveryoneElse(named, all), toClient)
}
