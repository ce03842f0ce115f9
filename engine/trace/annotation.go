package trace

// Annotation is state that a simulation adds to an event for the stage. Like reasons and message fields it is outside the hash
// and the file form, so readers must do without it. Package vocab has the types of Value.
type Annotation struct {
	Event EventID
	Node  NodeID
	Group GroupID
	Value any
}

// Annotate adds a value to the last event, if details are kept.
func (b *Builder) Annotate(n NodeID, g GroupID, value any) {
	if b.Detailed() {
		b.trace.annotations = append(b.trace.annotations, Annotation{EventID(b.Len() - 1), n, g, value})
	}
}

// Annotations returns the annotations in the order of their events.
func (t *Trace) Annotations() []Annotation { return t.annotations }

// Extends reports whether t is the same run as earlier, and no shorter: then what was read from earlier still holds.
func (t *Trace) Extends(earlier *Trace) bool {
	return t == earlier || earlier != nil && t.builder != nil && t.builder == earlier.builder &&
		len(t.Events) >= len(earlier.Events) && len(t.annotations) >= len(earlier.annotations)
}
