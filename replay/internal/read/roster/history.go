package roster

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/history"
	"tabletop/replay/text"
)

// HistoryKey is where a history belongs: to a cluster, and of those of its cluster to one of several accounts, numbered from 0.
type HistoryKey struct{ Cluster, history int }

// historyFolder is where histories lie: of a cluster, with the logs of a folder.
type historyFolder struct {
	cluster int
	folder  string
}

// placeHistories finds where the histories belong.
func (c *resolver) placeHistories() {
	c.Histories = make([]HistoryKey, len(c.Logs))
	folders := c.folders()
	shelves := make([]historyFolder, len(c.Logs))
	told := map[historyFolder]text.Gap{} // of what time the histories on a shelf tell
	for i, l := range c.Logs {
		if l.History == nil {
			continue
		}
		from, to, ok := l.History.Span()
		if !ok && len(l.History.Unread) == 0 {
			continue
		}
		if !ok {
			from, to = 0, 0
		}
		folder, clusters := beside(folders, l.Path)
		at := historyFolder{c.closest(from, to, c.calledBy(l.History, clusters)), folder}
		if shelves[i] = at; !ok {
			continue
		}
		if g, ok := told[at]; ok {
			from, to = min(from, g.From), max(to, g.To)
		}
		told[at] = text.Gap{From: from, To: to}
	}
	number := accounts(told)
	for i, at := range shelves {
		c.Histories[i] = HistoryKey{at.cluster, number[at]}
	}
}

// accounts numbers what the histories of each cluster tell of. A cluster that was set up anew under the same addresses is
// told from one that ran on by neither its nodes nor its keys. Where the logs lie apart, and the histories do in time, what
// one was told proves nothing of the other.
func accounts(told map[historyFolder]text.Gap) map[historyFolder]int {
	all := sorting.SortedFunc(maps.Keys(told), func(a, b historyFolder) int {
		return cmp.Or(cmp.Compare(a.cluster, b.cluster), cmp.Compare(told[a].From, told[b].From), cmp.Compare(a.folder, b.folder))
	})
	number := map[historyFolder]int{}
	var ended int64 // the last of those of this cluster so far
	for i, at := range all {
		switch {
		case i == 0 || all[i-1].cluster != at.cluster:
			ended = told[at].To
		case told[at].From > ended:
			number[at] = number[all[i-1]] + 1
		default:
			number[at] = number[all[i-1]]
		}
		ended = max(ended, told[at].To)
	}
	return number
}

// folders returns for every folder of whose nodes there are logs in it or below: the clusters.
func (c *resolver) folders() map[string][]int {
	all := map[string][]int{}
	for _, l := range c.Logs {
		for _, id := range l.IDs {
			n, ok := c.Index[id]
			for dir := path.Dir(l.Path); ok; dir = path.Dir(dir) {
				if cluster := c.Nodes[n].Cluster; !slices.Contains(all[dir], cluster) {
					all[dir] = append(all[dir], cluster)
				}
				ok = dir != path.Dir(dir)
			}
		}
	}
	return all
}

// beside returns the nearest folder upward from a file that holds logs, and the clusters that wrote them; where there is
// none, the file's own folder.
func beside(folders map[string][]int, file string) (folder string, clusters []int) {
	for folder = path.Dir(file); len(folders[folder]) == 0; folder = path.Dir(folder) {
		if folder == path.Dir(folder) {
			return path.Dir(file), nil
		}
	}
	return folder, sorting.Sorted(slices.Values(folders[folder]))
}

// calledBy returns those of some clusters of which a history names most servers.
func (c *resolver) calledBy(h *history.History, clusters []int) []int {
	if len(clusters) < 2 {
		return clusters
	}
	var servers []string
	for i := range h.Operations {
		servers = append(servers, h.Operations[i].Server)
	}
	for i := range h.Marks {
		servers = append(servers, h.Marks[i].Node)
	}
	sorting.Sort(servers)
	servers = slices.Compact(servers)
	most := 0
	var best []int
	for _, cluster := range clusters {
		n := 0
		for _, s := range servers {
			if i, ok := c.Named(s, cluster); ok {
				n += numeric.Bit(c.Nodes[i].Cluster == cluster)
			}
		}
		if n > most {
			most, best = n, nil
		}
		if n == most {
			best = append(best, cluster)
		}
	}
	return best
}

// closest returns the one of some clusters whose lines overlap most with a history in time, or are the nearest to it.
func (c *resolver) closest(from, to int64, clusters []int) int {
	if len(clusters) == 0 {
		return 0
	}
	ran := map[int]text.Gap{}
	for i := range ByNode(c.Nodes) {
		p := &c.Nodes[i]
		if !p.HasLines {
			continue
		}
		s, ok := ran[p.Cluster]
		if !ok {
			s = text.Gap{From: p.First, To: p.Last}
		}
		ran[p.Cluster] = text.Gap{From: min(s.From, p.First), To: max(s.To, p.Last)}
	}
	best, most, found := clusters[0], int64(0), false
	for _, cluster := range clusters {
		s, ok := ran[cluster]
		if shared := min(s.To, to) - max(s.From, from); ok && (!found || shared > most) {
			best, most, found = cluster, shared, true
		}
	}
	return best
}

// onceOnly leaves out of histories what stands in another one of the same home, and what stands twice in one if that
// cannot have been two calls: of one client, or at the same microseconds.
func (c *resolver) onceOnly() {
	type told struct {
		HistoryKey
		history.Operation
	}
	type noted struct {
		HistoryKey
		history.Mark
	}
	operations, marks := map[told]int{}, map[noted]int{} // 1 + the log that has it
	for i, l := range c.Logs {
		if l.History == nil {
			continue
		}
		h := *l.History
		h.Operations = slices.DeleteFunc(h.Operations, func(o history.Operation) bool {
			o.Line, o.Offset = 0, 0
			k := told{c.Histories[i], o}
			was := operations[k]
			if was == 0 {
				operations[k] = i + 1
			}
			return was > 0 && (was != i+1 || o.Client != "" || o.Exact())
		})
		h.Marks = slices.DeleteFunc(h.Marks, func(k history.Mark) bool {
			k.Line, k.Offset = 0, 0
			n := noted{c.Histories[i], k}
			was := marks[n]
			marks[n] = i + 1
			return was > 0 && k.Timed
		})
		l.Repeated += len(l.History.Operations) + len(l.History.Marks) - len(h.Operations) - len(h.Marks)
		l.History = &h
	}
}
