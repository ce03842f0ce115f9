package drill

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// revealLesson returns the stops that reveal the fault. They show the fault in the picture of the lesson that teaches
// it, and the checks that identified it.
func (in Incident) revealLesson(t *trace.Trace, ev lessonEvidence) []Stop {
	const secondBefore trace.Time = 1_000_000
	fault, checks := in.faultStop(t.At(ev.request.Call-secondBefore)), ev.stops(t)
	for _, id := range serversOf(in.Node) {
		fault.Subjects = append(fault.Subjects, nodeSubject(t.Lookup(id), ""))
	}
	switch in.Cause {
	case NoMajority:
		fault.Diagram = query.TabletsDiagram
		checks[serversStop].Subjects = fault.Subjects
	case MissingReport:
		fault.Diagram = query.MapDiagram
		fault.Event = ev.request.End
		key := vocab.Replicas.Key(ev.tablet.Tablet)
		fault.Subjects = []query.Subject{{Kind: query.CellSubject, Node: ev.leader(), Shelf: trace.Memory, Name: key}}
		checks[leadersStop].Subjects = []query.Subject{nodeSubject(ev.leader(), "")}
		checks[knowledgeStop].Subjects = fault.Subjects
	default:
		fault.Diagram = query.BeliefsDiagram
		fault.Believer = t.Lookup(in.Node)
		// This fault has ended by the time of the checks, so show each check at the moment that it describes.
		silence := &checks[mastersStop+slices.Index(nodes(), in.Node)]
		silence.Event = ev.request.Invoke - 1
		silence.Subjects = fault.Subjects

		o := ev.request
		// Use the event that sent the answer, because the node may have stepped down by the time the answer arrives.
		answer := replyOf(t, fault.Believer, o.Client, o.Invoke, o.End).Send
		checks[requestStop].Event = answer
		message := query.Subject{Kind: query.MessageSubject, Node: fault.Believer, Peer: o.Client, Event: answer}
		checks[requestStop].Subjects = []query.Subject{message}
	}
	all := withClues(t, fault, checks, in.lessonClues())
	sorting.SortStableFunc(all, func(a, b Stop) int { return cmp.Compare(a.Event, b.Event) })
	return all
}

// lessonClues returns, for each diagnostic check that helps to identify the fault, the sentence that says what to
// conclude from it. The key is the check's index among the stops.
func (in Incident) lessonClues() map[int]string {
	n := in.Node
	switch in.Cause {
	case NoMajority:
		return map[int]string{
			serversStop: "Two of three replicas are silent. One alone can commit neither an alter nor a write.",
		}
	case MissingReport:
		return map[int]string{
			leadersStop: n + " had full reports in its first term, so it asked for none when it led again.",
			serversStop: "So all three run, and the tablet has its majority.",
			knowledgeStop: "Each election empties this part of the memory, and no report has refilled it. So " + n +
				" cannot send the alter.",
		}
	}
	silence := "So " + n + " stood still. A leader that is only cut off would go on sending."
	if in.Cause == CutOffLeader {
		silence = "So " + n + " ran, but no master heard it. A paused leader would send nothing."
	}
	return map[int]string{
		requestStop:                            "So " + n + " answered as the leader after another master had taken over.",
		mastersStop + slices.Index(nodes(), n): silence,
	}
}
