package cause

import (
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// refusal is a group of warnings in which a node says that a peer belongs to another cluster. The peer is roster.None
// if the warnings do not name it.
type refusal struct {
	*warning.Group
	peer roster.NodeIndex
}

func (r refusal) involves(n roster.NodeIndex) bool { return r.Node == n || r.peer == n }

// clusterMismatches finds nodes that refuse each other because they belong to different clusters. It blames the node
// that is in conflict with the most peers, since that node is probably the misconfigured one. The warnings contain:
//
//	cluster ID mismatch
func (f *finder) clusterMismatches() {
	for left := f.refusals(); len(left) > 0; {
		odd := mostInvolved(left)
		var others claim.Nodes
		for _, r := range left {
			if r.peer != roster.None && r.involves(odd) {
				others = append(others, r.Node+r.peer-odd)
			}
		}
		sorting.Sort(others)
		others = slices.Compact(others)
		var own []refusal
		left = slices.DeleteFunc(left, func(r refusal) bool {
			impliesOdd := r.peer == roster.None && slices.Contains(others, r.Node)
			belongs := r.involves(odd) || impliesOdd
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

// refusals returns the warnings about peers of another cluster, in the order of their first lines. A node may log a
// hundred of them a second, so they are not parsed into statements. The peer is found by looking for a known ID.
func (f *finder) refusals() (all []refusal) {
	endsID := func(c rune) bool { return c != '.' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	for _, g := range f.Warnings.Stating(text.ReasonOtherCluster) {
		r := refusal{g, roster.None}
		message := f.Warnings.Quote(g.Refs[0])
		for word := range strings.FieldsFuncSeq(message, endsID) {
			if n, ok := f.Roster.Index[word]; ok && n != g.Node && r.peer == roster.None {
				r.peer = n
			}
		}
		all = append(all, r)
	}
	return all
}

// mostInvolved returns the node that is in conflict with the most peers. In a tie it returns the node that appears
// first.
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

// secondCatalogs finds Kudu masters of one cluster that log different cluster IDs. Unlike etcd's members, they do not
// refuse each other, so these lines are the only evidence:
//
//	Loaded cluster ID: …
//	Generated new cluster ID: …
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
