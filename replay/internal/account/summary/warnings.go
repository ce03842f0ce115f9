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

// isNews reports whether some of a group's warnings were written outside of the incidents, and not as a process started
// or stopped.
func (c *cluster) isNews(w *warning.Group) bool {
	return slices.ContainsFunc(w.Bursts, func(b warning.Burst) bool {
		during := func(n *incidents.Incident) bool {
			return n.From-threshold.ShutdownTime/5 <= b.From && b.To <= n.To+threshold.ShutdownTime
		}
		switch {
		case !c.shows(b.From, b.To):
		case c.Causes.Calm(c.number, b.From) && c.Causes.Calm(c.number, b.To):
		case slices.ContainsFunc(c.incidents[:min(len(c.incidents), threshold.MaxRefs)], during):
		case w.Node != roster.None && c.Evidence.Routine(w.Node, b.Span, w.Error):
		default:
			return true
		}
		return false
	})
}

// unexplained quotes the errors that nothing explains, and then the warnings, the most frequent first. There is a line
// for each template, and so many lines at most.
func (c *cluster) unexplained(room int) (all []Line) {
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
		if len(quoted) < room && !again && (w.Error || len(quoted) == 0) {
			quoted = append(quoted, w)
		}
	}
	kinds := len(slices.Compact(slices.Sorted(slices.Values(c.templates))))
	for i, w := range quoted {
		sample := c.Evidence.Warnings.Quote(w.Refs[0])
		if w.Count > 1 { // only what the lines share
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

// isPassing reports whether some warnings are too few to matter, or follow from a fault that lasts.
func (c *cluster) isPassing(w *warning.Group) bool {
	const many = 10
	st := c.Evidence.Roster.Logs[w.Refs[0].Log].StatementAt(int(w.Refs[0].Line))
	ofServer := w.Node != roster.None && c.Nodes[w.Node].Kind == trace.TabletServer
	if ofServer && st != nil && st.Kind == text.Unreachable && st.Peer == "" && st.PeerAddress != "" {
		if _, isNode := c.Evidence.Roster.ByName[roster.NameKey{Cluster: c.number, Name: st.PeerAddress}]; !isNode {
			return false // nothing else tells of a master that no line gives a UUID
		}
	}
	lasts := func(n *incidents.Incident) bool {
		return (n.Cause.Span().Open && n.Cause.Holds || len(n.Obstacles) > 0) && n.From <= w.Span().To
	}
	return !w.Error && (w.Count < many || slices.ContainsFunc(c.incidents, lasts))
}

// pasteSize is how many lines an input has at most that somebody has picked by hand.
const pasteSize = 300

// Notable returns the warnings and errors that are worth quoting beside the incidents. Of a paste that is all of them,
// unless they are those of an ordinary start or stop.
func Notable(in *Input) (all []*warning.Group) {
	if in.Clusters == 0 {
		return in.Warnings
	}
	isPaste := in.Lines.Total <= pasteSize && len(in.Evidence.Roster.Logs) == 1
	for _, c := range split(in) {
		if isPaste && (len(c.incidents) > 0 || len(c.findings) > 0 || !c.quiet()) {
			outside := func(w *warning.Group) bool { return !in.shows(w.Span().From, w.Span().To) }
			return slices.DeleteFunc(slices.Clone(in.Evidence.Warnings.Groups), outside)
		}
		if !isPaste && len(c.members) > 0 && c.Nodes[c.members[0]].OfKudu() && (len(c.incidents) > 0 || c.quiet()) {
			c.warnings = slices.DeleteFunc(c.warnings, c.isPassing)
		}
		all = append(all, c.warnings...)
	}
	return all
}
