package trace

import "slices"

// SysCatalog is the id of the tablet in which Kudu's masters keep the catalog, and so of their raft group.
const SysCatalog = "00000000000000000000000000000000"

// MainGroup returns the group whose roles a lesson speaks of: that of Kudu's masters, else the first. The trace of one cluster
// of several names the groups of all: those of which it has no event are not its own.
func (t *Trace) MainGroup() GroupID {
	preferred := GroupID(max(1, slices.Index(t.Groups(), SysCatalog)+1))
	own := make([]bool, len(t.Groups())+1)
	for i := range t.Events {
		if t.Events[i].Group == preferred {
			return preferred
		}
		own[t.Events[i].Group] = true
	}
	first := slices.Index(own[1:], true) + 1
	return GroupID(max(first, min(1, len(t.Groups()))))
}
