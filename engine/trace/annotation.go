package trace

// Annotation is extra state that a simulation attaches to an event, for drawing. Like reasons and message fields, it is
// neither hashed nor saved to a file, so readers must also work without it. Package vocab defines the types of Value.
type Annotation struct {
	Event EventID
	Node  NodeID
	Group GroupID
	Value any
}

// Annotate attaches a value to the last event. It does nothing unless KeepDetails was called.
func (b *Builder) Annotate(n NodeID, g GroupID, value any) {
	if b.Detailed() {
		b.trace.annotations = append(b.trace.annotations, Annotation{EventID(b.Len() - 1), n, g, value})
	}
}

// Annotations returns the annotations in the order of their events.
func (t *Trace) Annotations() []Annotation { return t.annotations }

// Extends reports whether t is the same run as earlier, and is at least as long. If so, anything that was derived from
// earlier is still valid.
func (t *Trace) Extends(earlier *Trace) bool {
	if t == earlier {
		return true
	}
	sameRun := earlier != nil && t.builder != nil && t.builder == earlier.builder
	return sameRun && len(t.Events) >= len(earlier.Events) && len(t.annotations) >= len(earlier.annotations)
}
