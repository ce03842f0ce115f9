package analyze

import (
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/warning"
	"tabletop/replay/text"
)

// statedReason returns why a call to a peer failed, if its line says more than that the peer did not answer.
func (j *pass) statedReason(f *timeline.Fact) string {
	if !f.Says(text.Unreachable) || f.Statement.Reason != text.NoReason {
		return ""
	}
	said, g := f.Statement.Text, j.warnings.Of(f)
	if g == nil || g.Reason != text.NoReason || warning.Symptom(said) { // a cause that is known by its words has its own analyzer
		return ""
	}
	// A line without an error of its own is quoted whole, and then says only what failed.
	if end := warning.ChainEnd(said); end != said {
		return format.ClipError(j.roster.WithNames(end))
	}
	return ""
}

// failedCalls are a node's calls to one peer that failed for one reason.
type failedCalls struct {
	draft
	callsTo
}

type callsTo struct {
	by, peer roster.NodeIndex
	address  string // of a peer that is no known node
	reason   string
}

// peerErrors finds nodes that state why they cannot reach a peer, in whatever words.
func (j *pass) peerErrors() {
	for n := range roster.ByNode(j.roster.Nodes) {
		var reasons []string
		byReason := map[string][]*failedCalls{}
		for _, c := range j.lastingFailures(n) {
			if byReason[c.reason] = append(byReason[c.reason], c); len(byReason[c.reason]) == 1 {
				reasons = append(reasons, c.reason)
			}
		}
		for _, reason := range reasons {
			j.add(j.peerError(byReason[reason]))
		}
	}
}

// lastingFailures returns the calls of a node that failed for a while with no word from their peer, or to a peer of which it never
// heard. Peers that start or stop together refuse each other for a moment.
func (j *pass) lastingFailures(n roster.NodeIndex) (all []*failedCalls) {
	const while = 10_000_000
	open, heard := map[callsTo]*failedCalls{}, map[roster.NodeIndex]corrected.Time{}
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if f.Peer != roster.None && timeline.ShowsPeerRan(f) {
			heard[f.Peer] = f.At
		}
		to := callsTo{by: n, peer: f.Peer, reason: j.statedReason(f)}
		if f.Peer == roster.None {
			to.address = f.Statement.PeerAddress
		}
		if to.reason == "" || to.peer == roster.None && to.address == "" || j.peerWasAway(f) {
			continue
		}
		c := open[to]
		if last, ok := heard[f.Peer]; c == nil || f.At.Sub(c.to) > episodeGap || ok && last >= c.to {
			c = &failedCalls{draft{from: f.At}, to}
			open[to], all = c, append(all, c)
		}
		c.to, c.refs = f.At, append(c.refs, f.Ref)
	}
	return slices.DeleteFunc(all, func(c *failedCalls) bool {
		_, everHeard := heard[c.peer]
		wentOn := j.Corrected(n, j.roster.Nodes[n].Last).Sub(c.to) >= while
		return c.to.Sub(c.from) < while && (everHeard || wentOn)
	})
}

// peerWasAway reports whether the peer of a fact was paused or down, which any error may follow from.
func (j *pass) peerWasAway(f *timeline.Fact) bool {
	if f.Peer == roster.None {
		return false
	}
	_, woke := j.woke(f.Peer, f.At)
	return woke || j.stillAt(f.Peer, f.At) || j.downAt(f.Peer, f.At)
}

// peerError tells the calls of one node that failed for the same reason.
func (j *pass) peerError(all []*failedCalls) draft {
	v := draft{kind: check.PeerError, from: all[0].from, nodes: []roster.NodeIndex{all[0].by}}
	var addresses []string
	var longest corrected.Span
	for _, c := range all {
		v.to, v.refs = max(v.to, c.to), append(v.refs, c.refs[:min(len(c.refs), 3)]...)
		if c.to.Sub(c.from) > longest.To.Sub(longest.From) {
			longest = corrected.Span{From: c.from, To: c.to}
		}
		if c.peer != roster.None {
			v.nodes = append(v.nodes, c.peer)
		} else if len(addresses) < 3 && !slices.Contains(addresses, c.address) {
			addresses = append(addresses, c.address)
		}
	}
	v.refs = append(v.refs, j.sameError(all[0].by, all[0].reason)...)
	peers := strings.Join(addresses, ", ")
	if len(v.nodes) > 1 {
		peers = strings.TrimPrefix(peers+", "+j.names(v.nodes[1:]), ", ")
	}
	v.text = j.name(v.nodes[0]) + " could not reach " + peers
	if lasted := longest.To.Sub(longest.From); lasted >= 1_000_000 {
		v.text += " for at least " + format.Duration(lasted)
	}
	v.text += ": " + all[0].reason
	return v
}

// sameError returns the first lines of a node's warnings that end in a reason: each layer may log the error that it passes on.
func (j *pass) sameError(n roster.NodeIndex, reason string) (refs []logfile.Ref) {
	for _, g := range j.warnings.Groups {
		if g.Node == n && strings.HasSuffix(g.Sample, reason) {
			refs = append(refs, g.Refs[0])
		}
	}
	return refs
}

// whyUnanswered returns " (REASON)" if the calls that failed in a time to all of some peers state one and the same, else nothing.
func (j *pass) whyUnanswered(peers []roster.NodeIndex, from, to corrected.Time) string {
	const few = 20 // lines of each peer
	common := ""
	for _, p := range peers {
		reason, failed := "", j.from(j.indexes[p].refused, from)
		for _, i := range failed[:min(len(failed), few)] {
			if f := &j.facts[i]; reason == "" && f.At <= to {
				reason = j.statedReason(f)
			}
		}
		if reason == "" || common != "" && reason != common {
			return ""
		}
		common = reason
	}
	return " (" + common + ")"
}
