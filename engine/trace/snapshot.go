package trace

// Snapshot returns the trace built so far. Unlike Builder.Trace it takes constant time, which suits a run that grows
// with every frame. The snapshot ends at the time now, which may be after its last event. It shares memory with the
// builder, so both must be used from the same goroutine.
func (b *Builder) Snapshot(now Time) *Trace {
	t := *b.trace
	t.until = now
	return &t
}

// Extent says how much a trace had at some moment. It holds none of the trace's memory.
type Extent struct {
	events, nodes, groups, changes, keys, orders, invokes, annotations int

	until Time
}

// Extent returns how much the trace has.
func (t *Trace) Extent() Extent {
	return Extent{
		events: len(t.Events), nodes: len(t.nodes), groups: len(t.groups), changes: len(t.changes), keys: len(t.keys),
		orders: len(t.orders), invokes: len(t.invokes), annotations: len(t.annotations), until: t.until,
	}
}

// UpTo returns an earlier snapshot of the same run, in constant time.
func (t *Trace) UpTo(x Extent) *Trace {
	earlier := *t
	earlier.Events, earlier.starts, earlier.ends = t.Events[:x.events], t.starts[:x.events], t.ends[:x.events]
	earlier.nodes, earlier.groups = t.nodes[:x.nodes], t.groups[:x.groups]
	earlier.changes, earlier.keys = t.changes[:x.changes], t.keys[:x.keys]
	earlier.orders, earlier.invokes = t.orders[:x.orders], t.invokes[:x.invokes]
	earlier.annotations, earlier.until = t.annotations[:x.annotations], x.until
	return &earlier
}

// Extend returns the hash of a later snapshot of the same builder, reading only what is new.
func (h *Hasher) Extend(t *Trace) string {
	// Hash the trace again from its start if a state change has been added to an event that was already hashed.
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
