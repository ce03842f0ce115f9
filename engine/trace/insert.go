package trace

// Insertion is an event that a copy of a trace gains. It changes no node's state.
type Insertion struct {
	After EventID // of the original, NoEvent to stand first
	Event Event   // whose Cause is an event of the original
	Text  string
}

// Inserted returns a copy of the trace with more events, and where the original's events and the insertions stand in it.
// The insertions are in order, and the time of each lies between those of its neighbours.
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
