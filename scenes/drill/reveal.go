package drill

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Reveal tells the fault on the whole trace, in which the evidence was found, and then the checks that gave it away.
func (in Incident) Reveal(t *trace.Trace, ev Evidence) []Stop {
	checks := ev.Stops(t)
	fault := Stop{Event: ev.After[0].Invoke - 1, Watch: "The same run again, with nothing hidden.", Caption: in.Sentence(), Note: "Step shows what gave it away."}
	if named := ends(in.Node); len(named) == 2 {
		fault.Subjects = []query.Subject{{Kind: query.LinkSubject, Node: t.Lookup(named[0]), Peer: t.Lookup(named[1])}}
	} else if len(named) == 1 {
		fault.Subjects = []query.Subject{mark(t.Lookup(in.Node), "")}
	}
	all := []Stop{fault}
	for i, note := range in.clues() {
		if check := checks[i]; note != "" {
			check.Note = note
			all = append(all, check)
		}
	}
	return all
}

// clues returns what follows from each check, and nothing for one that does not decide.
func (in Incident) clues() (notes [Checks]string) {
	from := func(node string) *string { return &notes[messagesStop+slices.Index(nodes(), node)] }
	switch n := in.Node; in.Cause {
	case Pause:
		notes[callsStop] = "A node that runs answers, and the machine of a crashed one refuses. So " + n + " is there, but frozen."
		*from(n) = "A node that is only cut off would go on sending."
	case Crash:
		notes[callsStop] = "The machine of " + n + " is there, but no process listens on it. A paused process would keep the client waiting."
	case Isolated:
		notes[callsStop] = "So " + n + " runs, and clients reach it."
		*from(n) = "Neither node hears " + n + ". With one bad link, one of them would."
	case Link:
		follower, third := others(in.Leader, successor(n))[0], successor(n)
		*from(in.Leader) = in.Leader + " reaches " + third + ", but not " + follower + "."
		*from(follower) = follower + " reaches " + third + ", so it is not isolated. Only its link to " + in.Leader + " fails."
	case SlowDisk:
		notes[writesStop] = "Only the write through " + n + " is slow. A slow leader would delay all three."
		if n == in.Leader {
			notes[writesStop] = "All three are slow, and the one node that all of them need is the leader, " + n + "."
		}
		*from(n) = "Its messages are all read, so the time is not lost in the network."
	case Nothing:
		notes[writesStop] = "That is about as quick as before the complaint."
		*from(in.Leader) = "Both followers read all that the leader sends, so no node and no link of the leader has failed."
	}
	return notes
}

// Remember returns how the cause is recognized.
func (in Incident) Remember() string {
	return map[Cause]string{
		Pause:    "A paused node sends nothing, and keeps its callers waiting.",
		Crash:    "A crashed node sends nothing, and its machine refuses connections.",
		Isolated: "An isolated node answers clients, but no other node hears it.",
		Link:     "With one bad link, two nodes miss each other, and both reach the third.",
		SlowDisk: "With a slow disk every message arrives, but writes that need the node wait.",
		Nothing:  "A complaint is no proof of a fault. Compare with the time before it.",
	}[in.Cause]
}
