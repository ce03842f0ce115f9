package trace

// Snapshot is like Trace, but takes constant time, which suits a run that grows with every frame. The snapshot ends at
// now, which may be after its last event. It shares memory with the builder, so only one goroutine may use the two.
func (b *Builder) Snapshot(now Time) *Trace {
	t := *b.trace
	t.until = now
	return &t
}

// Extend returns the hash of a later snapshot of the same builder, reading only what is new.
func (h *Hasher) Extend(t *Trace) string {
	// Start over if an event that was already hashed has gained a change since.
	if h.change < len(t.changes) && t.changes[h.change].Event <= h.event {
		*h = *t.Hasher()
	}
	grow := func(numbers []uint64, n int) []uint64 { return append(numbers, make([]uint64, n-len(numbers))...) }
	h.trace = t
	h.nodes = grow(h.nodes, len(t.nodes)+1)
	h.groups = grow(h.groups, len(t.groups)+1)
	h.strings = grow(h.strings, len(t.strings))
	for h.Next() {
		continue
	}
	return h.Sum()
}
