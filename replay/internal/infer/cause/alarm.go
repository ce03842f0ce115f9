package cause

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/replay/etcd"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/warning"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

var (
	full          = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Full) })
	disarming     = reasons(text.ReasonDisarmed)
	processStarts = evidence.OfKind(text.Start)
	defragmented  = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonDefragmented })
)

// alarmLine is a log line which shows that an etcd alarm is active.
type alarmLine struct {
	at         corrected.Time
	node, peer roster.NodeIndex
	ref        logfile.Ref
	stated     text.Statement // The statement is zero if the line only reports a refused write.
}

// alarms finds each period in which one kind of etcd alarm was active, and calls addFault for it. The evidence is the
// lines that raise the alarm, which the given filter selects, and the warnings about refused writes, which have the
// given reason. A period ends with the line:
//
//	alarm disarmed
func (f *finder) alarms(raised *evidence.Filter, refuses text.Reason, addFault func(claim.Claim, []alarmLine) *Fault) {
	lines, disarmed := map[int][]alarmLine{}, map[int][]warning.Burst{}
	for n, p := range roster.ByNode(f.Roster.Nodes) {
		for _, l := range f.Stated(n, raised) {
			line := alarmLine{at: l.At, node: n, peer: l.Peer, ref: l.Ref, stated: *l.Statement}
			lines[p.Cluster] = append(lines[p.Cluster], line)
		}
		for _, l := range f.Stated(n, disarming) {
			at := corrected.Span{From: l.At, To: l.At}
			disarmed[p.Cluster] = append(disarmed[p.Cluster], warning.Burst{Span: at, Count: 1, First: l.Ref})
		}
	}
	// Refused writes count too, because the alarm may have been raised before the logs begin.
	for _, g := range f.Warnings.Stating(refuses) {
		cluster := f.Node(g.Node).Cluster
		for _, b := range g.Bursts {
			lines[cluster] = append(lines[cluster], alarmLine{at: b.From, node: g.Node, peer: roster.None, ref: b.First})
		}
	}
	for _, g := range f.Warnings.Stating(text.ReasonDisarmed) {
		disarmed[f.Node(g.Node).Cluster] = append(disarmed[f.Node(g.Node).Cluster], g.Bursts...)
	}
	for _, cluster := range sorting.Sorted(maps.Keys(lines)) {
		left := lines[cluster]
		sorting.SortStableFunc(left, func(a, b alarmLine) int { return cmp.Compare(a.at, b.at) })
		for len(left) > 0 {
			says, all, end := claim.Claim{}, left, warning.Burst{Span: corrected.Span{From: timeline.Forever}}
			for _, b := range disarmed[cluster] {
				if b.From > left[0].at && b.From < end.From {
					end = b
				}
			}
			span := claim.Unended(claim.At(left[0].at), f.End(left[0].node))
			if !f.logsDisarming(left[0]) {
				// This version would not log the end of the alarm, so its duration is unknown.
				span = claim.Unended(claim.At(left[0].at), left[0].at)
			}
			// Every member logs the same alarm, so all lines until the alarm is disarmed belong to one fault.
			for ; len(left) > 0 && left[0].at-sameMoment < end.From; left = left[1:] {
				says.Nodes, says.Lines = append(says.Nodes, left[0].node), append(says.Lines, left[0].ref)
			}
			if end.Count > 0 {
				span, says.Lines = claim.Between(span.From.At, end.From), slices.Insert(says.Lines, 1, end.First)
			}
			says.Nodes = slices.Compact(sorting.Sorted(slices.Values(says.Nodes)))
			fault := addFault(says.Over(span), all[:len(all)-len(left)])
			// The fault and its finding share the Spans slice, so this sets the span of both.
			fault.Spans[0], fault.Holds = span, true
			if span.Open {
				fault.Advice = claim.Advice(fault.Kind)
			}
		}
	}
}

// logsDisarming reports whether the member that wrote a line would log the end of an alarm. etcd does so up to version
// 3.5, and a member of unknown version is assumed to.
func (f *finder) logsDisarming(l alarmLine) bool {
	start := f.Stated(l.node, processStarts).Until(l.at).Last()
	return start == nil || !etcd.DisarmsSilently(start.Statement)
}

// noSpace finds etcd clusters in which a database has reached its quota:
//
//	message exceeded backend quota; raising alarm
//	alarm NOSPACE raised by peer …
func (f *finder) noSpace() {
	f.alarms(full, text.ReasonNoSpace, func(says claim.Claim, lines []alarmLine) *Fault {
		quota, tried := "", f.InCluster(says.Nodes[0], defragmented).Within(says.From(), says.To())
		// Only the members that raised the alarm are known to be full. The others merely refuse writes.
		var raisers claim.Nodes
		for _, l := range lines {
			quota = cmp.Or(quota, l.stated.Text)
			if l.peer != roster.None {
				raisers = append(raisers, l.peer)
				says.Nodes = slices.Compact(sorting.Sorted(slices.Values(raisers)))
			}
		}
		inVain := len(tried) > 0 && tried.Find(func(l *timeline.Fact) bool { return l.Statement.Index > 0 }) == nil
		says = says.As(claim.NoSpace).With("quota", claim.Quote(quota)).With("freedNothing", claim.Flag(inVain))
		if says.Span().Open && !f.logsDisarming(lines[0]) {
			says.Kind = claim.NoSpaceEndUnlogged
		}
		if inVain {
			says = says.By(tried.Lines()...)
		}
		return f.stated(check.NoSpace, says, "database space exceeded")
	})
}
