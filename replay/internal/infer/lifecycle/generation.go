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

// TermReset records that an etcd member started again from term 1, which means that its data directory was replaced.
type TermReset struct {
	Node      roster.NodeIndex
	From      int64         // From is when the new process started, by the node's own clock.
	Last, Now timeline.Fact // These are the last line with the old, higher term, and the first line with term 1.
}

// Generation is a recreated Raft group: all members of a cluster started again from term 1, with a restored snapshot or
// with empty disks.
type Generation struct {
	Cluster     int
	Key         string           // Key is the group name that this generation's facts are given.
	From        int64            // From is when the first member started again, by its own clock.
	First       roster.NodeIndex // First is the member that started again first.
	Members     []TermReset
	memberIndex map[roster.NodeIndex]int // memberIndex maps a node to its index in Members.
}

// has reports whether a node's line was written after the cluster was recreated as this generation. The timestamp is on
// the node's own clock.
func (g *Generation) has(node roster.NodeIndex, raw int64) bool {
	if i, ok := g.memberIndex[node]; ok {
		return raw >= g.Members[i].From
	}
	return raw >= g.From
}

// lists reports whether a node's own log shows it starting from term 1 in this generation.
func (g *Generation) lists(node roster.NodeIndex) bool {
	_, ok := g.memberIndex[node]
	return ok
}

// FindGenerations finds the clusters that were recreated. It gives each generation's facts a Raft group name of their
// own, so that later stages never compare terms across generations. The facts must be sorted by uncorrected timestamp.
func FindGenerations(ro *roster.Roster, facts []timeline.Fact) []Generation {
	generations := groupResets(ro, facts, termResets(ro, facts))
	if len(generations) == 0 {
		return nil
	}
	byCluster := map[int][]*Generation{} // This map is keyed by cluster number.
	for i := range generations {
		g := &generations[i]
		byCluster[g.Cluster] = append(byCluster[g.Cluster], g)
		g.Key = strings.Repeat("0", len(byCluster[g.Cluster]))
	}
	for i := range facts {
		f := &facts[i]
		ofRaft := timeline.IsRaft(f.Kind) || f.Kind == text.Tally || f.Kind == text.Urged
		if f.Statement.Group != "" || !ofRaft {
			continue
		}
		key := ""
		for _, g := range byCluster[ro.Nodes[f.Node].Cluster] {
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

// termResets finds the members that log term 1 after a higher term. Raft persists a term before using it, so this can
// only mean a new data directory:
//
//	c361… became follower at term 2
//	c361… became follower at term 1
func termResets(ro *roster.Roster, facts []timeline.Fact) (all []TermReset) {
	highest, starts := make([]*timeline.Fact, len(ro.Nodes)), make([]*timeline.Fact, len(ro.Nodes))
	for i := range facts {
		f := &facts[i]
		switch {
		case f.Kind == text.Start:
			starts[f.Node] = f
		case f.Kind != text.RoleIs && f.Kind != text.TermIs:
		case f.Statement.Group != "" || f.Statement.Term == 0:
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

// groupResets finds the recreations of each cluster, by grouping the members that started again from term 1. A group is
// dropped if some other member kept running with its old term, because the cluster then survived and only some disks
// were lost.
func groupResets(ro *roster.Roster, facts []timeline.Fact, all []TermReset) (found []Generation) {
	if len(all) == 0 {
		return nil
	}
	// Both maps are keyed by cluster. The first holds the index of the cluster's latest generation plus one, and the
	// second counts the cluster's generations.
	open, count := map[int]int{}, map[int]int{}
	for _, c := range all {
		cluster := ro.Nodes[c.Node].Cluster
		at := open[cluster] - 1
		if at < 0 || found[at].lists(c.Node) {
			count[cluster]++
			if count[cluster] > timeline.MaxGenerations {
				continue
			}
			found = append(found, Generation{
				Cluster: cluster, From: math.MaxInt64, memberIndex: map[roster.NodeIndex]int{},
			})
			at = len(found) - 1
			open[cluster] = at + 1
		}
		g := &found[at]
		g.memberIndex[c.Node] = len(g.Members)
		g.Members = append(g.Members, c)
		if c.From < g.From {
			g.From, g.First = c.From, c.Node
		}
	}
	began := make([]int64, len(ro.Nodes)) // began holds the time at which each node first logged a term.
	for i := range facts {
		if f := &facts[i]; began[f.Node] == 0 && f.Statement.Term > 0 && timeline.IsRaft(f.Kind) {
			began[f.Node] = f.Raw
		}
	}
	clusters := ByCluster(ro)
	return slices.DeleteFunc(found, func(g Generation) bool {
		return slices.ContainsFunc(clusters[g.Cluster], func(n roster.NodeIndex) bool {
			keptRunning := 0 < began[n] && began[n] < g.From && ro.Nodes[n].Last > g.Members[len(g.Members)-1].Now.Raw
			return keptRunning && !g.lists(n)
		})
	})
}

// markGenerationWipes marks a crash as a loss of the disk if the node came back in a recreated cluster. The facts must
// be in order of time.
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

// generationResets returns facts that clear the old state of a recreated cluster's members. They are needed for the
// members whose own logs do not show the reset.
func generationResets(ro *roster.Roster, clocks *align.Clocks, generations []Generation) (inferred []timeline.Fact) {
	if len(generations) == 0 {
		return nil
	}
	clusters := ByCluster(ro)
	for _, g := range generations {
		at := clocks.Corrected(g.First, g.From)
		for _, n := range clusters[g.Cluster] {
			if ro.Nodes[n].Kind == ro.Nodes[g.First].Kind && !g.lists(n) {
				inferred = append(inferred, timeline.Fact{
					At: at, Raw: int64(at), Node: n, Peer: roster.None,
					InferredKind: trace.Note, First: true, Wiped: true,
					Detail:     &timeline.InferredDetail{Words: "its cluster began anew"},
					Provenance: trace.Inferred, Ref: logfile.NoLine,
				})
			}
		}
	}
	return inferred
}
