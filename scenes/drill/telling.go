package drill

import "tabletop/engine/trace"

// Telling has the texts and stops that present an incident to the learner.
type Telling struct {
	Complaint, Story string
	Checks           []Stop
	Solution         []Stop // the stop that shows the fault, and the checks that identified it
}

// Tell performs the checks on a trace of the incident's Scene. The result's Solution needs the unfiltered trace. Its
// other fields need only the events that Observe keeps.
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
