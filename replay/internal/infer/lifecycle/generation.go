package lifecycle

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// TermReset is where a member of etcd begins with term 1 again: it has another disk than before.
type TermReset struct {
	Node      roster.NodeIndex
	From      int64         // the first stamp of that process
	Last, Now timeline.Fact // the line that shows its highest term before, and the one that shows term 1
}

// Generation is a raft group that began anew: all members of a cluster came back with term 1, from a snapshot or with empty disks.
type Generation struct {
	Cluster int
	Key     string           // how facts know its group
	From    int64            // the first stamp of the first process that took part
	First   roster.NodeIndex // whose that was
	Members []TermReset
	places  map[roster.NodeIndex]int // of nodes among them
}

// has reports whether what a node wrote at a stamp is of the generation, or of a later one.
func (g *Generation) has(node roster.NodeIndex, raw int64) bool {
	if i, ok := g.places[node]; ok {
		return raw >= g.Members[i].From
	}
	return raw >= g.From
}

// lists reports whether a node's own lines show that it came back.
func (g *Generation) lists(node roster.NodeIndex) bool {
	_, ok := g.places[node]
	return ok
}

// FindGenerations finds the clusters that began anew, and has their facts say to which raft group they belong: terms of two of them are
// never compared. Facts are in the order of their nodes' stamps.
func FindGenerations(ro *roster.Roster, facts []timeline.Fact) []Generation {
	generations := sharedBy(ro, facts, termResets(ro, facts))
	if len(generations) == 0 {
		return nil
	}
	of := map[int][]*Generation{} // by cluster
	for i := range generations {
		g := &generations[i]
		of[g.Cluster] = append(of[g.Cluster], g)
		g.Key = strings.Repeat("0", len(of[g.Cluster]))
	}
	for i := range facts {
		f := &facts[i]
		if f.Statement.Group != "" || !timeline.IsRaft(f.Kind) && f.Kind != text.Tally && f.Kind != text.Urged {
			continue
		}
		key := ""
		for _, g := range of[ro.Nodes[f.Node].Cluster] {
			if g.has(f.Node, f.Raw) {
				key = g.Key
			}
		}
		if key != "" {
			st := *f.Statement
			st.Group, f.Statement = key, &st
		}
	}
	return generations
}

// termResets finds where members begin with term 1 again. A term is on the disk before anybody hears of it.
func termResets(ro *roster.Roster, facts []timeline.Fact) (all []TermReset) {
	highest, starts := make([]*timeline.Fact, len(ro.Nodes)), make([]*timeline.Fact, len(ro.Nodes))
	for i := range facts {
		f := &facts[i]
		switch {
		case f.Kind == text.Start:
			starts[f.Node] = f
		case f.Statement.Group != "" || f.Statement.Term == 0 || f.Kind != text.RoleIs && f.Kind != text.TermIs:
		case highest[f.Node] == nil || f.Statement.Term >= highest[f.Node].Statement.Term:
			highest[f.Node] = f
		case f.Statement.Term == 1 && ro.Logs[f.Ref.Log].Profile().BootstrapsInTermOne:
			c := TermReset{f.Node, f.Raw, *highest[f.Node], *f}
			if s := starts[f.Node]; s != nil && s.Raw > c.Last.Raw {
				c.From = s.Raw
			}
			all, highest[f.Node] = append(all, c), f
		}
	}
	return all
}

// sharedBy returns the times at which all members of a cluster came back so. One that alone lost its disk joins the others again.
func sharedBy(ro *roster.Roster, facts []timeline.Fact, all []TermReset) (found []Generation) {
	if len(all) == 0 {
		return nil
	}
	open, count := map[int]int{}, map[int]int{} // by cluster: 1 + the place of the last one, and how many there are
	for _, c := range all {
		cluster := ro.Nodes[c.Node].Cluster
		at := open[cluster] - 1
		if at < 0 || found[at].lists(c.Node) {
			if count[cluster]++; count[cluster] > timeline.MaxGenerations {
				continue
			}
			found = append(found, Generation{Cluster: cluster, From: math.MaxInt64, places: map[roster.NodeIndex]int{}})
			at = len(found) - 1
			open[cluster] = at + 1
		}
		g := &found[at]
		g.places[c.Node] = len(g.Members)
		if g.Members = append(g.Members, c); c.From < g.From {
			g.From, g.First = c.From, c.Node
		}
	}
	began := make([]int64, len(ro.Nodes)) // when each showed a term first
	for i := range facts {
		if f := &facts[i]; began[f.Node] == 0 && f.Statement.Term > 0 && timeline.IsRaft(f.Kind) {
			began[f.Node] = f.Raw
		}
	}
	clusters := ByCluster(ro)
	return slices.DeleteFunc(found, func(g Generation) bool {
		return slices.ContainsFunc(clusters[g.Cluster], func(n roster.NodeIndex) bool {
			goesOn := 0 < began[n] && began[n] < g.From && ro.Nodes[n].Last > g.Members[len(g.Members)-1].Now.Raw
			return goesOn && !g.lists(n)
		})
	})
}

// markGenerationWipes finds the crashes behind which a node came back in a cluster that had begun anew. Facts are in the order of time.
func markGenerationWipes(ro *roster.Roster, facts []timeline.Fact, generations []Generation) {
	if len(generations) == 0 {
		return
	}
	key, crashed := make([]string, len(ro.Nodes)), make([]*timeline.Fact, len(ro.Nodes))
	for i := range facts {
		f := &facts[i]
		if f.InferredKind == trace.Crash {
			crashed[f.Node] = f
		}
		if f.Statement == nil || !timeline.IsRaft(f.Kind) || timeline.GroupOf(f.Statement.Group) != "" {
			continue
		}
		if c := crashed[f.Node]; c != nil && f.Statement.Group != key[f.Node] {
			c.Wiped = true
		}
		key[f.Node], crashed[f.Node] = f.Statement.Group, nil
	}
}

// ByCluster returns the nodes of each cluster.
func ByCluster(c *roster.Roster) map[int][]roster.NodeIndex {
	all := map[int][]roster.NodeIndex{}
	for n := range roster.ByNode(c.Nodes) {
		all[c.Nodes[n].Cluster] = append(all[c.Nodes[n].Cluster], n)
	}
	return all
}

// generationResets returns, for members of clusters that began anew whose own lines do not show it, that nothing of before holds any more.
func generationResets(ro *roster.Roster, clocks *align.Clocks, generations []Generation) (inferred []timeline.Fact) {
	if len(generations) == 0 {
		return nil
	}
	clusters := ByCluster(ro)
	for _, g := range generations {
		at := clocks.Corrected(g.First, g.From)
		for _, n := range clusters[g.Cluster] {
			if ro.Nodes[n].Kind == ro.Nodes[g.First].Kind && !g.lists(n) {
				inferred = append(inferred, timeline.Fact{At: at, Raw: int64(at), Node: n, Peer: roster.None, InferredKind: trace.Note, First: true, Wiped: true,
					Detail: &timeline.InferredDetail{Words: "its cluster began anew"}, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}})
			}
		}
	}
	return inferred
}
