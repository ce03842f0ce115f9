package drill

import "tabletop/engine/trace"

// Telling is a run of an incident as the learner gets it.
type Telling struct {
	Complaint, Story string
	Checks           []Stop
	Solution         []Stop // the fault, and the checks that gave it away
}

// Tell makes the checks on a trace of the incident's Scene. The Solution needs the whole trace, the rest only what
// Observe keeps.
func (in Incident) Tell(t *trace.Trace) (Telling, error) {
	if in.set() == Lessons {
		ev, err := lookAtLesson(t)
		if err != nil {
			return Telling{}, err
		}
		return Telling{Complaint: ev.complaint(), Story: ev.story(), Checks: ev.stops(t), Solution: in.revealLesson(t, ev)}, nil
	}
	ev, err := Look(t)
	if err != nil {
		return Telling{}, err
	}
	return Telling{Complaint: ev.Complaint(), Story: Story(in.System), Checks: ev.Stops(t), Solution: in.Reveal(t, ev)}, nil
}
