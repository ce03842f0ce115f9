package trace

// Filter selects the events and changes that Filtered copies from a trace.
type Filter struct {
	// Event returns the event and the reason to put into the copy for an original event, or false to leave the event
	// out. Both must use the event ids and string ids of the original trace, and the event must keep its time.
	Event func(EventID) (Event, Reason, bool)
	// Change reports whether to keep one change of an event that is kept.
	Change func(Change) bool
}

// Filtered returns a copy of the trace that has a new header and only the events that the filter keeps. Those events
// keep their message fields and annotations. An event that is left out is also removed from the causes of other events.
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

// replace adds e to the copy in place of the original event id. It carries over that event's message fields, and those
// of its state changes for which keep returns true.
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
