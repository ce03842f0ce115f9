package replay

import (
	"iter"
	"slices"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// duplicateLines counts the lines that stand twice: in two files of a node, as those of a WARNING file do, or twice in a
// file whose stamps are fine enough to tell that it is one line.
func duplicateLines(logs []*logfile.Log, c *roster.Roster) (n int) {
	logs = slices.DeleteFunc(slices.Clone(logs), func(l *logfile.Log) bool {
		return l.Sink == nil || len(l.IDs) == 0 || !l.Sink.Exact && !slices.ContainsFunc(logs, func(o *logfile.Log) bool { return o != l && logsOverlap(l, o) })
	})
	type line struct {
		key  uint64
		home int
	}
	homes := homes(logs, c)
	suspect := map[uint64]bool{}
	for _, keys := range suspects(logs, homes) {
		for k := range keys {
			suspect[k] = true
		}
	}
	if len(suspect) == 0 {
		return 0
	}
	seen := map[line]int{} // 1 + the log that has it
	for i, l := range logs {
		for _, k := range l.Sink.Keys {
			if !suspect[k] {
				continue
			}
			at := line{k, homes[i]}
			if was := seen[at]; was == 0 {
				seen[at] = i + 1
			} else if was != i+1 || l.Sink.Exact {
				n++
			}
		}
	}
	return n
}

// suspects returns keys among which is that of each line that stands twice: of two logs that a node wrote at the same time the shorter
// one has them all, of a log alone they are late.
func suspects(logs []*logfile.Log, homes []int) (all []iter.Seq[uint64]) {
	for i, l := range logs {
		shorter := false
		for j, o := range logs {
			longer := len(o.Sink.Keys) > len(l.Sink.Keys) || len(o.Sink.Keys) == len(l.Sink.Keys) && j < i
			shorter = shorter || longer && homes[i] == homes[j] && l.Sink.Overlaps(o.Sink)
		}
		if shorter {
			all = append(all, slices.Values(l.Sink.Keys))
		} else if l.Sink.Exact {
			all = append(all, l.Sink.Late)
		}
	}
	return all
}

// homes numbers logs so that those of the same node have the same number: what another node writes is no copy, if it is ever
// so alike.
func homes(logs []*logfile.Log, c *roster.Roster) []int {
	parent := make([]int, len(logs))
	root := func(i int) int {
		for parent[i] != i {
			parent[i] = parent[parent[i]]
			i = parent[i]
		}
		return i
	}
	first := map[roster.NodeIndex]int{} // by node
	for i, l := range logs {
		parent[i] = i
		for _, id := range l.IDs {
			n := c.Index[id]
			if o, ok := first[n]; ok {
				parent[root(i)] = root(o)
			} else {
				first[n] = i
			}
		}
	}
	for i := range parent {
		parent[i] = root(i)
	}
	return parent
}

func logsOverlap(l *logfile.Log, o *logfile.Log) bool {
	return o.Sink != nil && len(o.Sink.Keys) > 0 &&
		l.Sink.All().First <= o.Sink.All().Last && o.Sink.All().First <= l.Sink.All().Last &&
		slices.ContainsFunc(l.IDs, func(id string) bool { return slices.Contains(o.IDs, id) })
}
