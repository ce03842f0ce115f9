package trace

// Snapshot is Trace in constant time, for a run that grows with every frame. It ends at now, which may be after its last event.
// It shares memory with the builder, so both belong to one goroutine.
func (b *Builder) Snapshot(now Time) *Trace {
	t := *b.trace
	t.until = now
	return &t
}

// Extend returns the hash of a later snapshot of the same builder, reading only what is new.
func (h *Hasher) Extend(t *Trace) string {
	if h.change < len(t.changes) && t.changes[h.change].Event <= h.event { // an event that was hashed has gained a change
		*h = *t.Hasher()
	}
	grow := func(numbers []uint64, n int) []uint64 { return append(numbers, make([]uint64, n-len(numbers))...) }
	h.trace = t
	h.nodes, h.groups, h.strings = grow(h.nodes, len(t.nodes)+1), grow(h.groups, len(t.groups)+1), grow(h.strings, len(t.strings))
	for h.Next() {
		continue
	}
	return h.Sum()
}
