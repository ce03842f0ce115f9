package drill

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// Reveal returns a stop that shows the fault, followed by the checks that identified it. It needs the unfiltered trace
// in which the evidence was found.
func (in Incident) Reveal(t *trace.Trace, ev Evidence) []Stop {
	fault := in.faultStop(ev.After[0].Invoke - 1)
	if named := serversOf(in.Node); len(named) == 2 {
		fault.Subjects = []query.Subject{{Kind: query.LinkSubject, Node: t.Lookup(named[0]), Peer: t.Lookup(named[1])}}
	} else if len(named) == 1 {
		fault.Subjects = []query.Subject{nodeSubject(t.Lookup(in.Node), "")}
	}
	return withClues(t, fault, ev.Stops(t), in.clues())
}

func (in Incident) faultStop(at trace.EventID) Stop {
	return Stop{
		Event:   at,
		Watch:   "The same run again, with nothing hidden.",
		Caption: in.Sentence(),
		Note:    "Step shows what gave it away.",
		Diagram: query.LogDiagram,
	}
}

// withClues returns the stop that shows the fault, followed by those diagnostic checks that have an entry in clues. The
// entry becomes the check's note. The checks use the same diagram as the fault's stop, so that the learner sees the
// fault next to its effects.
func withClues(t *trace.Trace, fault Stop, checks []Stop, clues map[int]string) []Stop {
	all := []Stop{fault}
	for i, check := range checks {
		if clue, decides := clues[i]; decides {
			check.Note = clue
			check.Diagram = fault.Diagram
			check.Believer = fault.Believer
			check.Subjects = atNodes(t, check.Subjects)
			all = append(all, check)
		}
	}
	return all
}

// atNodes replaces each arrow among a stop's subjects by a label on a node, because the diagram that reveals the fault
// already draws messages and faults on its links. The label goes on the sender if that is a tablet server, and
// otherwise on the receiver.
func atNodes(t *trace.Trace, subjects []query.Subject) (all []query.Subject) {
	for _, s := range subjects {
		switch sender := t.Node(s.Node); {
		case s.Kind != query.FlowSubject:
			all = append(all, s)
		case sender.Kind == trace.TabletServer:
			all = append(all, nodeSubject(s.Node, s.Words))
		case sender.Kind == trace.Client:
			all = append(all, nodeSubject(s.Peer, s.Words))
		default:
			all = append(all, nodeSubject(s.Peer, "from "+sender.Name+": "+s.Words))
		}
	}
	return all
}

// clues returns, for each diagnostic check that helps to identify the fault, the sentence that says what to conclude
// from it. The key is the check's index among the stops.
func (in Incident) clues() map[int]string {
	notes := map[int]string{}
	from := func(node string) int { return messagesStop + slices.Index(nodes(), node) }
	switch n := in.Node; in.Cause {
	case Pause:
		notes[callsStop] = "A node that runs answers, and the machine of a crashed one refuses. " +
			"So " + n + " is there, but frozen."
		notes[from(n)] = "A node that is only cut off would go on sending."
	case Crash:
		notes[callsStop] = "The machine of " + n + " is there, but no process listens on it. " +
			"A paused process would keep the client waiting."
	case Isolated:
		notes[callsStop] = "So " + n + " runs, and clients reach it."
		notes[from(n)] = "Neither node hears " + n + ". With one bad link, one of them would."
	case Link:
		follower, third := others(in.Leader, successor(n))[0], successor(n)
		notes[from(in.Leader)] = in.Leader + " reaches " + third + ", but not " + follower + "."
		notes[from(follower)] = follower + " reaches " + third + ", so it is not isolated. " +
			"Only its link to " + in.Leader + " fails."
	case SlowDisk:
		notes[writesStop] = "Only the write through " + n + " is slow. A slow leader would delay all three."
		if n == in.Leader {
			notes[writesStop] = "All three are slow, and the one node that all of them need is the leader, " + n + "."
		}
		notes[from(n)] = "Its messages are all read, so the time is not lost in the network."
	case Nothing:
		notes[writesStop] = "That is about as quick as before the complaint."
		notes[from(in.Leader)] = "Both followers read all that the leader sends, so no node and no link of the leader has failed."
	}
	return notes
}

// Remember returns a sentence that says how to recognize the incident's cause.
func (in Incident) Remember() string {
	return map[Cause]string{
		Pause:    "A paused node sends nothing, and keeps its callers waiting.",
		Crash:    "A crashed node sends nothing, and its machine refuses connections.",
		Isolated: "An isolated node answers clients, but no other node hears it.",
		Link:     "With one bad link, two nodes miss each other, and both reach the third.",
		SlowDisk: "With a slow disk every message arrives, but writes that need the node wait.",
		Nothing:  "A complaint is no proof of a fault. Compare with the time before it.",

		PausedLeader:  "A paused leader sends nothing, and can wake to answer from its old memory.",
		CutOffLeader:  "A leader that is cut off goes on sending, and answers from its old memory.",
		MissingReport: "If an alter hangs while all servers run, look at the leading master's soft state.",
		NoMajority:    "A tablet with one replica of three takes no change, however well the masters work.",
	}[in.Cause]
}
