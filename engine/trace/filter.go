package trace

// Filter says what a copy of a trace has of it.
type Filter struct {
	// Event returns what stands in an event's place, with its reason, or false for nothing. Both use the original's ids and strings,
	// and the event keeps its time.
	Event func(EventID) (Event, Reason, bool)
	// Change reports whether a change of an event that stays is kept.
	Change func(Change) bool
}

// Filtered returns a copy of the trace under another header, with the events that a filter keeps. Their message fields and
// annotations stay. What is left out is no cause of anything.
func (t *Trace) Filtered(h Header, f Filter) *Trace {
	x := t.excerpt(func(Node) bool { return true })
	x.to.trace.Header = h
	if t.details.reasons != nil {
		x.to.KeepDetails()
	}
	annotations := t.annotations
	for i := range t.Events {
		id := EventID(i)
		e, reason, ok := f.Event(id)
		if ok {
			x.replace(id, e, reason, f.Change)
		}
		for ; len(annotations) > 0 && annotations[0].Event <= id; annotations = annotations[1:] {
			if a := annotations[0]; ok {
				x.to.Annotate(a.Node, a.Group, a.Value)
			}
		}
	}
	return x.to.Trace()
}

// replace writes an event in the place of one of the original, with its details and some of its changes.
func (x *excerpt) replace(id EventID, e Event, reason Reason, keep func(Change) bool) {
	if e.Cause != NoEvent {
		e.Cause = x.place[e.Cause]
	}
	x.place[id] = x.to.EmitText(e, x.of.Text(e.Text))
	for _, c := range x.of.Changes(id) {
		if keep(c) {
			x.change(c)
		}
	}
	if describe := x.of.details.messages[id]; describe != nil {
		x.to.Describe(x.place[id], describe)
	}
	var causes []EventID
	for _, cause := range reason.Causes {
		if cause >= 0 && x.place[cause] != NoEvent {
			causes = append(causes, x.place[cause])
		}
	}
	if reason.Rule != "" || causes != nil {
		x.to.Explain(x.place[id], causes, "%s", reason.Rule)
	}
}
