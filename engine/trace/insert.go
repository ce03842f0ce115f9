package trace

// Insertion is an event to add to a copy of a trace. It changes no node's state.
type Insertion struct {
	After EventID // After is the event of the original trace to insert after, or NoEvent to insert at the beginning.
	Event Event   // Event is the new event. Its Cause refers to the original trace.
	Text  string
}

// Inserted returns a copy of the trace with the insertions added. It also returns the new ids of the original events
// and of the inserted ones. The insertions must be in order, and the time of each must be between the times of its
// neighbours.
func (t *Trace) Inserted(all []Insertion) (copied *Trace, originals, inserted []EventID) {
	x := t.excerpt(func(Node) bool { return true })
	x.pinned = true
	insertAfter := func(id EventID) {
		for ; len(all) > 0 && all[0].After <= id; all = all[1:] {
			e := all[0].Event
			if e.Cause != NoEvent {
				e.Cause = x.place[e.Cause]
			}
			inserted = append(inserted, x.to.EmitText(e, all[0].Text))
		}
	}
	insertAfter(NoEvent)
	for id := range EventID(len(t.Events)) {
		x.event(id)
		insertAfter(id)
	}
	return x.to.Trace(), x.place, inserted
}
