package replay

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// maxGenerations is how often a cluster may begin anew and be told from what it was: its groups are then known by less than
// the zeros of the sys catalog.
const maxGenerations = len(trace.SysCatalog) - 1

// comeback is where a member of etcd begins with term 1 again: it has another disk than before.
type comeback struct {
	node      int
	from      int64 // the first stamp of that process
	last, now fact  // the line that shows its highest term before, and the one that shows term 1
}

// generation is a raft group that began anew: all members of a cluster came back with term 1, from a snapshot or with empty disks.
type generation struct {
	cluster int
	key     string // how facts know its group
	from    int64  // the first stamp of the first process that took part
	first   int    // whose that was
	members []comeback
	places  map[int]int // of nodes among them
}

// has reports whether what a node wrote at a stamp is of the generation, or of a later one.
func (g *generation) has(node int, raw int64) bool {
	if i, ok := g.places[node]; ok {
		return raw >= g.members[i].from
	}
	return raw >= g.from
}

// lists reports whether a node's own lines show that it came back.
func (g *generation) lists(node int) bool {
	_, ok := g.places[node]
	return ok
}

// groupOf returns the raft group that a key means. That of etcd has no name; where it began anew, its key is a few zeros,
// which name no group either.
func groupOf(key string) string {
	if len(key) <= maxGenerations && strings.Trim(key, "0") == "" {
		return ""
	}
	return key
}

// generations finds the clusters that began anew, and has their facts say to which raft group they belong: terms of two of them are
// never compared. Facts are in the order of their nodes' stamps.
func generations(nodes *cast, facts []fact) []generation {
	anew := sharedBy(nodes, facts, comebacks(nodes, facts))
	if len(anew) == 0 {
		return nil
	}
	of := map[int][]*generation{} // by cluster
	for i := range anew {
		g := &anew[i]
		of[g.cluster] = append(of[g.cluster], g)
		g.key = strings.Repeat("0", len(of[g.cluster]))
	}
	for i := range facts {
		f := &facts[i]
		if f.st.Group != "" || !ofRaft(f.what) && f.what != text.Tally && f.what != text.Urged {
			continue
		}
		key := ""
		for _, g := range of[nodes.players[f.node].cluster] {
			if g.has(f.node, f.raw) {
				key = g.key
			}
		}
		if key != "" {
			st := *f.st
			st.Group, f.st = key, &st
		}
	}
	return anew
}

// comebacks finds where members begin with term 1 again. A term is on the disk before anybody hears of it.
func comebacks(nodes *cast, facts []fact) (all []comeback) {
	highest, starts := make([]*fact, len(nodes.players)), make([]*fact, len(nodes.players))
	for i := range facts {
		f := &facts[i]
		switch {
		case f.what == text.Start:
			starts[f.node] = f
		case f.st.Group != "" || f.st.Term == 0 || f.what != text.RoleIs && f.what != text.TermIs:
		case highest[f.node] == nil || f.st.Term >= highest[f.node].st.Term:
			highest[f.node] = f
		case f.st.Term == 1 && nodes.logs[f.ref.log].profile().BootstrapsInTermOne:
			c := comeback{f.node, f.raw, *highest[f.node], *f}
			if s := starts[f.node]; s != nil && s.raw > c.last.raw {
				c.from = s.raw
			}
			all, highest[f.node] = append(all, c), f
		}
	}
	return all
}

// sharedBy returns the times at which all members of a cluster came back so. One that alone lost its disk joins the others again.
func sharedBy(nodes *cast, facts []fact, all []comeback) (found []generation) {
	if len(all) == 0 {
		return nil
	}
	open, count := map[int]int{}, map[int]int{} // by cluster: 1 + the place of the last one, and how many there are
	for _, c := range all {
		cluster := nodes.players[c.node].cluster
		at := open[cluster] - 1
		if at < 0 || found[at].lists(c.node) {
			if count[cluster]++; count[cluster] > maxGenerations {
				continue
			}
			found = append(found, generation{cluster: cluster, from: math.MaxInt64, places: map[int]int{}})
			at = len(found) - 1
			open[cluster] = at + 1
		}
		g := &found[at]
		g.places[c.node] = len(g.members)
		if g.members = append(g.members, c); c.from < g.from {
			g.from, g.first = c.from, c.node
		}
	}
	began := make([]int64, len(nodes.players)) // when each showed a term first
	for i := range facts {
		if f := &facts[i]; began[f.node] == 0 && f.st.Term > 0 && ofRaft(f.what) {
			began[f.node] = f.raw
		}
	}
	clusters := nodes.clusters()
	return slices.DeleteFunc(found, func(g generation) bool {
		return slices.ContainsFunc(clusters[g.cluster], func(n int) bool {
			goesOn := 0 < began[n] && began[n] < g.from && nodes.players[n].last > g.members[len(g.members)-1].now.raw
			return goesOn && !g.lists(n)
		})
	})
}

// otherDisks finds the crashes behind which a node came back in a cluster that had begun anew. Facts are in the order of time.
func otherDisks(nodes *cast, facts []fact, anew []generation) {
	if len(anew) == 0 {
		return
	}
	key, crashed := make([]string, len(nodes.players)), make([]*fact, len(nodes.players))
	for i := range facts {
		f := &facts[i]
		if f.infer == trace.Crash {
			crashed[f.node] = f
		}
		if f.st == nil || !ofRaft(f.what) || groupOf(f.st.Group) != "" {
			continue
		}
		if c := crashed[f.node]; c != nil && f.st.Group != key[f.node] {
			c.wiped = true
		}
		key[f.node], crashed[f.node] = f.st.Group, nil
	}
}

// clusters returns the players of each cluster.
func (c *cast) clusters() map[int][]int {
	all := map[int][]int{}
	for n := range c.players {
		all[c.players[n].cluster] = append(all[c.players[n].cluster], n)
	}
	return all
}

// forgotten returns, for members of clusters that began anew whose own lines do not show it, that nothing of before holds any more.
func forgotten(nodes *cast, clocks *clockSet, anew []generation) (inferred []fact) {
	if len(anew) == 0 {
		return nil
	}
	clusters := nodes.clusters()
	for _, g := range anew {
		at := clocks.corrected(g.first, g.from)
		for _, n := range clusters[g.cluster] {
			if nodes.players[n].kind == trace.Member && !g.lists(n) {
				inferred = append(inferred, fact{at: at, raw: at, node: n, peer: none, infer: trace.Note, first: true, wiped: true,
					unstated: &unstated{words: "its cluster began anew"}, prov: trace.Inferred, ref: ref{-1, 0}})
			}
		}
	}
	return inferred
}

// begunAnew tells of clusters whose terms count from the beginning again.
func (j *judging) begunAnew() {
	for _, g := range j.anew {
		v := verdict{kind: check.ClusterRecreated, from: math.MaxInt64}
		term := uint64(0)
		for _, c := range g.members {
			v.from, v.to = min(v.from, j.corrected(c.node, c.from)), max(v.to, j.corrected(c.node, c.now.raw))
			v.nodes, v.refs, term = append(v.nodes, c.node), append(v.refs, c.last.ref, c.now.ref), max(term, c.last.st.Term)
		}
		slices.Sort(v.nodes)
		v.text = j.names(v.nodes) + " began again in term 1 after term " + utoa(term) +
			": their data was restored from a snapshot or removed (inferred), so terms count from the beginning"
		j.add(v)
	}
}

// keyAt returns how facts of a moment know a raft group.
func (j *judging) keyAt(f check.Finding) string {
	key := f.Group
	for _, g := range j.anew {
		if f.Group == "" && g.cluster == f.Cluster && j.corrected(g.first, g.from) <= j.origin+int64(f.From) {
			key = g.key
		}
	}
	return key
}
