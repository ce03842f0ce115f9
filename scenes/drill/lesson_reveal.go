package drill

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// revealLesson shows the fault in the picture of the lesson that teaches it, and then the checks that gave it away.
func (in Incident) revealLesson(t *trace.Trace, ev lessonEvidence) []Stop {
	fault := in.faultStop(ev.request.Invoke - 1)
	for _, id := range ends(in.Node) {
		fault.Subjects = append(fault.Subjects, mark(t.Lookup(id), ""))
	}
	switch in.Cause {
	case NoMajority:
		fault.Diagram = query.TabletsDiagram
	case MissingReport:
		fault.Diagram = query.MapDiagram
		fault.Event = ev.request.End
		key := vocab.Replicas.Key(ev.tablet.Tablet)
		fault.Subjects = []query.Subject{{Kind: query.CellSubject, Node: ev.leader(), Shelf: trace.Memory, Name: key}}
	default:
		fault.Diagram = query.BeliefsDiagram
	}
	return withClues(fault, ev.stops(t), in.lessonClues())
}

// lessonClues returns what follows from each check that decides.
func (in Incident) lessonClues() map[int]string {
	n := in.Node
	switch in.Cause {
	case NoMajority:
		return map[int]string{serversStop: "Two of three replicas are silent. One alone can commit neither an alter nor a write."}
	case MissingReport:
		return map[int]string{
			leadersStop:   n + " had full reports in its first term, so it asked for none when it led again.",
			serversStop:   "So all three run, and the tablet has its majority.",
			knowledgeStop: "The tablet was reported while " + n + " did not lead. So " + n + " has nobody to send the alter to.",
		}
	}
	silence := "So " + n + " stood still. A leader that is only cut off would go on sending."
	if in.Cause == CutOffLeader {
		silence = "So " + n + " ran, but nobody heard it. A paused leader would send nothing."
	}
	return map[int]string{
		requestStop:                            "So " + n + " answered as the leader after another master had taken over.",
		mastersStop + slices.Index(nodes(), n): silence,
	}
}
