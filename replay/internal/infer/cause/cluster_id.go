package cause

import (
	"slices"
	"strings"
	"unicode"

	"tabletop/engine/check"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// refusal is a node's warnings that a peer belongs to another cluster. The peer is None where they do not name it.
type refusal struct {
	*warning.Group
	peer roster.NodeIndex
}

func (r refusal) involves(n roster.NodeIndex) bool { return r.Node == n || r.peer == n }

// clusterMismatches finds nodes that refuse each other, as they belong to different clusters. Each fault is of the node that most
// refusals involve: that is the one which was set up wrongly.
func (f *finder) clusterMismatches() {
	for left := f.refusals(); len(left) > 0; {
		odd := mostInvolved(left)
		var others claim.Nodes
		for _, r := range left {
			if r.peer != roster.None && r.involves(odd) {
				others = append(others, r.Node+r.peer-odd)
			}
		}
		slices.Sort(others)
		others = slices.Compact(others)
		var own []refusal
		left = slices.DeleteFunc(left, func(r refusal) bool {
			belongs := r.involves(odd) || r.peer == roster.None && slices.Contains(others, r.Node)
			if belongs {
				own = append(own, r)
			}
			return belongs
		})
		message := format.ClipError(f.Warnings.Quote(own[0].Refs[0]))
		says := claim.New(claim.OtherCluster).With("peers", others).Of(odd)
		if len(others) == 0 {
			says = claim.New(claim.PeerOfOtherCluster).With("error", claim.Quote(message)).Of(odd)
		} else if len(others) == 1 {
			says = claim.New(claim.DifferentClusters).Of(odd, others[0])
		}
		last := own[0].Span().To
		for _, r := range own {
			last, says.Lines = max(last, r.Span().To), append(says.Lines, r.Refs[0])
		}
		f.stated(check.ClusterMismatch, says.During(own[0].Span().From, last), message)
	}
}

// refusals returns them in the order of their first lines. They come a hundred times in a second, and so make no statements.
func (f *finder) refusals() (all []refusal) {
	for _, g := range f.Warnings.Stating(text.ReasonOtherCluster) {
		r := refusal{g, roster.None}
		message := f.Warnings.Quote(g.Refs[0])
		for word := range strings.FieldsFuncSeq(message, func(c rune) bool { return c != '.' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
			if n, ok := f.Roster.Index[word]; ok && n != g.Node && r.peer == roster.None {
				r.peer = n
			}
		}
		all = append(all, r)
	}
	return all
}

// mostInvolved returns the node that has most peers in some refusals; of equals the first one that complains.
func mostInvolved(all []refusal) roster.NodeIndex {
	peers := map[roster.NodeIndex][]roster.NodeIndex{}
	for _, r := range all {
		if r.peer != roster.None && !slices.Contains(peers[r.Node], r.peer) {
			peers[r.Node], peers[r.peer] = append(peers[r.Node], r.peer), append(peers[r.peer], r.Node)
		}
	}
	most := all[0].Node
	for _, r := range all {
		for _, n := range []roster.NodeIndex{r.Node, r.peer} {
			if len(peers[n]) > len(peers[most]) {
				most = n
			}
		}
	}
	return most
}

// secondCatalogs finds masters of Kudu with different cluster IDs. Unlike etcd's members, they do not refuse each other.
func (f *finder) secondCatalogs() {
	checked := map[int]bool{}
	for n, node := range roster.ByNode(f.Roster.Nodes) {
		if !node.OfKudu() || checked[node.Cluster] {
			continue
		}
		checked[node.Cluster] = true
		if says, found := f.SecondCatalog(n); found {
			fault := f.stated(check.ClusterMismatch, says, "a second catalog")
			fault.Holds, fault.Advice = true, claim.Advice(claim.SecondCatalog)
		}
	}
}
