package analyze

import (
	"slices"
	"strings"
	"unicode"

	"tabletop/engine/check"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/text"
)

// refusal is a node's warnings that a peer belongs to another cluster. The peer is None where they do not name it.
type refusal struct {
	draft
	by, peer roster.NodeIndex
	sample   string
}

func (r refusal) involves(n roster.NodeIndex) bool { return r.by == n || r.peer == n }

// clusterMismatches finds nodes that refuse each other, as they belong to different clusters. Each finding is about the node that
// most refusals involve: that is the one which was set up wrongly.
func (j *pass) clusterMismatches() {
	left := j.refusals()
	for len(left) > 0 {
		odd := mostInvolved(left)
		v := draft{kind: check.ClusterMismatch, nodes: []roster.NodeIndex{odd}}
		for _, r := range left {
			if r.peer != roster.None && r.involves(odd) {
				v.nodes = append(v.nodes, r.by, r.peer)
			}
		}
		sample, first := "", true
		left = slices.DeleteFunc(left, func(r refusal) bool {
			if !r.involves(odd) && (r.peer != roster.None || !slices.Contains(v.nodes, r.by)) {
				return false
			}
			if first {
				v.from, sample, first = r.from, r.sample, false
			}
			v.to, v.refs = max(v.to, r.to), append(v.refs, r.refs[0])
			return true
		})
		others := slices.Compact(slices.Sorted(slices.Values(slices.DeleteFunc(slices.Clone(v.nodes), func(n roster.NodeIndex) bool { return n == odd }))))
		switch len(others) {
		case 0:
			v.text = j.name(odd) + " and a peer belong to different clusters and refuse each other: " + format.ClipError(sample)
		case 1:
			v.text = j.names([]roster.NodeIndex{min(odd, others[0]), max(odd, others[0])}) + " have different cluster ids and refuse each other"
		default:
			v.text, v.nodes = j.name(odd)+" has another cluster id than "+j.names(others)+", and they refuse each other", v.nodes[:1]
		}
		j.add(v)
	}
}

// refusals returns them in the order of their first lines. They come a hundred times in a second, and so make no statements.
func (j *pass) refusals() (all []refusal) {
	for _, g := range j.warnings.Groups {
		if g.Reason != text.ReasonOtherCluster || g.Node == roster.None {
			continue
		}
		r := refusal{draft{from: g.Span().From, to: g.Span().To, refs: g.Refs}, g.Node, roster.None, g.Sample}
		for word := range strings.FieldsFuncSeq(g.Sample, func(c rune) bool { return c != '.' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
			if n, ok := j.roster.Index[word]; ok && n != g.Node && r.peer == roster.None {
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
		if r.peer != roster.None && !slices.Contains(peers[r.by], r.peer) {
			peers[r.by], peers[r.peer] = append(peers[r.by], r.peer), append(peers[r.peer], r.by)
		}
	}
	most := all[0].by
	for _, r := range all {
		for _, n := range []roster.NodeIndex{r.by, r.peer} {
			if len(peers[n]) > len(peers[most]) {
				most = n
			}
		}
	}
	return most
}
