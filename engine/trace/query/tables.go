package query

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// TableCounts counts a table's tablets by their health. The counts hold from the event Since on.
type TableCounts struct {
	Since                        trace.EventID
	Tablets                      int // Tablets counts only the tablets that the trace shows.
	UnderReplicated, Unavailable int
	Unknown                      int
}

// Health returns the health of the table's worst tablet.
func (c TableCounts) Health() Health {
	switch {
	case c.Unavailable > 0:
		return Unavailable
	case c.UnderReplicated > 0:
		return UnderReplicated
	}
	return Healthy
}

func (c *TableCounts) add(s TabletStatus, n int) {
	if len(s.Replicas) == 0 {
		return
	}
	c.Tablets += n
	if s.Unknown {
		c.Unknown += n
	}
	switch s.Health {
	case UnderReplicated:
		c.UnderReplicated += n
	case Unavailable:
		c.Unavailable += n
	}
}

// TableHistory is the history of one table over a whole trace.
type TableHistory struct {
	Name    string // Name is empty for the group of all tablets whose table is not known.
	Cluster int
	Tablets []*TabletHistory
	Counts  []TableCounts // Counts has an element for each change.
	// Size is the largest number of tablets that the table had. Unless SizeKnown is set, it may have had more that no
	// log mentions.
	Size      int
	SizeKnown bool
	// AtLeast is true if Counts gives only a lower bound on the unhealthy tablets, because the logs are incomplete.
	AtLeast bool

	unseen int // unseen is how many of the Size tablets never appear in the trace.
}

// At returns the table's counts just after an event.
func (h *TableHistory) At(e trace.EventID) TableCounts {
	i := sort.Search(len(h.Counts), func(i int) bool { return h.Counts[i].Since > e })
	if i == 0 {
		return TableCounts{Since: trace.NoEvent}
	}
	return h.Counts[i-1]
}

// SizeAt returns how many tablets the table had just after an event, including those that the trace never shows.
func (h *TableHistory) SizeAt(e trace.EventID) int {
	if seen := h.At(e).Tablets; seen > 0 {
		return seen + h.unseen
	}
	return 0
}

// Tables returns the tables sorted by cluster, and within a cluster from the largest to the smallest. The tablets whose
// table is not known come last.
func (t *Tablets) Tables() []*TableHistory {
	if t.tables != nil {
		return t.tables
	}
	type key struct {
		cluster int
		name    string
	}
	byName := map[key]*TableHistory{}
	for _, tablet := range t.All {
		k := key{tablet.Cluster, tablet.Table}
		if byName[k] == nil {
			byName[k] = &TableHistory{Name: k.name, Cluster: k.cluster}
			t.tables = append(t.tables, byName[k])
		}
		byName[k].Tablets = append(byName[k].Tablets, tablet)
	}
	for _, table := range t.tables {
		table.count()
		// A line can name a tablet without showing any of its replicas.
		table.Tablets = slices.DeleteFunc(table.Tablets, func(h *TabletHistory) bool { return len(h.Statuses) == 0 })
	}
	t.tables = slices.DeleteFunc(t.tables, func(h *TableHistory) bool { return h.Size == 0 })
	rank := func(h *TableHistory) int {
		if h.Name == "" {
			return 0
		}
		return -h.Size
	}
	sorting.SortFunc(t.tables, func(a, b *TableHistory) int {
		return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Name, b.Name))
	})
	return t.tables
}

// count computes the table's Counts and Size from the statuses of its tablets.
func (h *TableHistory) count() {
	var steps []TableCounts // steps holds the difference that each new status makes to the counts.
	for _, tablet := range h.Tablets {
		h.Size = max(h.Size, tablet.tableSize)
		h.SizeKnown = h.SizeKnown || tablet.tableSize > 0 || tablet.Number > 0
		h.AtLeast = h.AtLeast || tablet.incomplete
		var before TabletStatus
		for _, s := range tablet.Statuses {
			step := TableCounts{Since: s.Since}
			step.add(before, -1)
			step.add(s, 1)
			if step != (TableCounts{Since: s.Since}) {
				steps = append(steps, step)
			}
			before = s
		}
	}
	sorting.SortFunc(steps, func(a, b TableCounts) int { return cmp.Compare(a.Since, b.Since) })

	var now, last TableCounts
	for i, step := range steps {
		now.Tablets += step.Tablets
		now.UnderReplicated += step.UnderReplicated
		now.Unavailable += step.Unavailable
		now.Unknown += step.Unknown
		if i+1 < len(steps) && steps[i+1].Since == step.Since || now == last {
			continue
		}
		now.Since = step.Since
		h.Counts, last = append(h.Counts, now), now
		h.Size = max(h.Size, now.Tablets)
	}
	h.AtLeast = h.AtLeast || !h.SizeKnown
	h.unseen = max(0, h.Size-len(h.Tablets))
}
