package summary

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// isUnexpected reports whether some of a group's warnings were logged outside any incident, and not while a process was
// starting or stopping.
func (c *cluster) isUnexpected(w *warning.Group) bool {
	return slices.ContainsFunc(w.Bursts, func(b warning.Burst) bool {
		during := func(n *incidents.Incident) bool {
			return n.From-threshold.ShutdownTime/5 <= b.From && b.To <= n.To+threshold.ShutdownTime
		}
		switch {
		case !c.inWindow(b.From, b.To):
		case c.Causes.Calm(c.number, b.From) && c.Causes.Calm(c.number, b.To):
		case slices.ContainsFunc(c.incidents[:min(len(c.incidents), threshold.MaxRefs)], during):
		case w.Node != roster.None && c.Evidence.Routine(w.Node, b.Span, w.Error):
		default:
			return true
		}
		return false
	})
}

// unexplained returns summary lines, at most maxLines, that quote the logged errors which nothing explains. Each
// distinct message is quoted once, with the most frequent first. If there are no errors, it quotes the most frequent
// warning.
func (c *cluster) unexplained(maxLines int) (all []Line) {
	slices.SortStableFunc(c.warnings, func(a, b *warning.Group) int {
		switch {
		case a.Error && !b.Error:
			return -1
		case b.Error && !a.Error:
			return 1
		}
		return cmp.Compare(b.Count, a.Count)
	})
	var quoted []*warning.Group
	for _, w := range c.warnings {
		again := slices.ContainsFunc(quoted, func(o *warning.Group) bool { return o.Template == w.Template })
		worthQuoting := w.Error || len(quoted) == 0
		if len(quoted) < maxLines && !again && worthQuoting {
			quoted = append(quoted, w)
		}
	}
	kinds := len(slices.Compact(slices.Sorted(slices.Values(c.templates))))
	for i, w := range quoted {
		sample := c.Evidence.Warnings.Quote(w.Refs[0])
		if w.Count > 1 { // For a repeated message, quote only the text that all its lines share.
			sample = text.Template(sample)
		}
		says := claim.New(claim.Unexplained).During(w.Span().From, w.Span().To).By(w.Refs...).
			With("count", claim.Counted(w.Count)).
			With("several", claim.Flag(w.Span().To.Sub(w.Span().From) >= threshold.TooLate)).
			With("isError", claim.Flag(w.Error)).
			With("text", claim.Quote(sample))
		if i == len(quoted)-1 {
			says = says.With("otherKinds", claim.Counted(kinds-len(quoted)))
		}
		if w.Node != roster.None {
			says = says.Of(w.Node)
		}
		all = append(all, lineOf(says))
	}
	return all
}

// isNegligible reports whether a group of warnings is too small to matter, or is probably the effect of a lasting
// fault.
func (c *cluster) isNegligible(w *warning.Group) bool {
	const many = 10
	st := c.Evidence.Roster.Logs[w.Refs[0].Log].StatementAt(int(w.Refs[0].Line))
	ofServer := w.Node != roster.None && c.Nodes[w.Node].Kind == trace.TabletServer
	unreachableAddress := st != nil && st.Kind == text.Unreachable && st.Peer == "" && st.PeerAddress != ""
	if ofServer && unreachableAddress {
		if _, isNode := c.Evidence.Roster.ByName[roster.NameKey{Cluster: c.number, Name: st.PeerAddress}]; !isNode {
			// A tablet server cannot reach an address that belongs to no known node. That may be a missing master, and
			// this warning would be the only evidence of it.
			return false
		}
	}
	lasts := func(n *incidents.Incident) bool {
		faultLasts := n.Cause.Span().Open && n.Cause.Holds
		unresolved := faultLasts || len(n.Obstacles) > 0
		return unresolved && n.From <= w.Span().To
	}
	if w.Error {
		return false
	}
	return w.Count < many || slices.ContainsFunc(c.incidents, lasts)
}

// pasteSize is the number of lines up to which a single log is assumed to be an excerpt that the user selected.
const pasteSize = 300

// Notable returns the warnings and errors that are worth quoting in addition to the incidents. For a short pasted
// excerpt that shows any trouble, it returns them all.
func Notable(in *Input) (all []*warning.Group) {
	if in.Clusters == 0 {
		return in.Warnings
	}
	isPaste := in.Lines.Total <= pasteSize && len(in.Evidence.Roster.Logs) == 1
	for _, c := range split(in) {
		showsTrouble := func() bool { return len(c.incidents) > 0 || len(c.findings) > 0 || !c.quiet() }
		if isPaste && showsTrouble() {
			outside := func(w *warning.Group) bool { return !in.inWindow(w.Span().From, w.Span().To) }
			return slices.DeleteFunc(slices.Clone(in.Evidence.Warnings.Groups), outside)
		}
		ofKudu := len(c.members) > 0 && c.Nodes[c.members[0]].OfKudu()
		hasConclusion := func() bool { return len(c.incidents) > 0 || c.quiet() }
		if !isPaste && ofKudu && hasConclusion() {
			c.warnings = slices.DeleteFunc(c.warnings, c.isNegligible)
		}
		all = append(all, c.warnings...)
	}
	return all
}
