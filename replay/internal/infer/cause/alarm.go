package cause

import (
	"cmp"
	"maps"
	"slices"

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

// alarmLine is a line that shows an alarm of etcd in force.
type alarmLine struct {
	at         corrected.Time
	node, peer roster.NodeIndex
	ref        logfile.Ref
	stated     text.Statement // zero for a line that only refuses a write
}

// alarms calls tell for each time in which an alarm was in force in a cluster, with a claim that has its writers, lines and time. etcd
// refuses all writes until somebody disarms it.
func (f *finder) alarms(raised *evidence.Filter, refuses text.Reason, tell func(claim.Claim, []alarmLine) *Fault) {
	lines, disarmed := map[int][]alarmLine{}, map[int][]warning.Burst{}
	for n, p := range roster.ByNode(f.Roster.Nodes) {
		for _, l := range f.Stated(n, raised) {
			lines[p.Cluster] = append(lines[p.Cluster], alarmLine{l.At, n, l.Peer, l.Ref, *l.Statement})
		}
		for _, l := range f.Stated(n, disarming) {
			at := corrected.Span{From: l.At, To: l.At}
			disarmed[p.Cluster] = append(disarmed[p.Cluster], warning.Burst{Span: at, Count: 1, First: l.Ref})
		}
	}
	for _, g := range f.Warnings.Stating(refuses) { // the line that raised the alarm may be long gone
		for _, b := range g.Bursts {
			lines[f.Node(g.Node).Cluster] = append(lines[f.Node(g.Node).Cluster], alarmLine{b.From, g.Node, roster.None, b.First, text.Statement{}})
		}
	}
	for _, g := range f.Warnings.Stating(text.ReasonDisarmed) {
		disarmed[f.Node(g.Node).Cluster] = append(disarmed[f.Node(g.Node).Cluster], g.Bursts...)
	}
	for _, cluster := range slices.Sorted(maps.Keys(lines)) {
		left := lines[cluster]
		slices.SortStableFunc(left, func(a, b alarmLine) int { return cmp.Compare(a.at, b.at) })
		for len(left) > 0 {
			says, all, end := claim.Claim{}, left, warning.Burst{Span: corrected.Span{From: timeline.Forever}}
			for _, b := range disarmed[cluster] {
				if b.From > left[0].at && b.From < end.From {
					end = b
				}
			}
			span := claim.Unended(claim.At(left[0].at), f.End(left[0].node))
			if !f.logsDisarming(left[0]) {
				span = claim.Unended(claim.At(left[0].at), left[0].at) // later lines do not show that it lasted
			}
			for ; len(left) > 0 && left[0].at-together < end.From; left = left[1:] { // each member logs the alarm
				says.Nodes, says.Lines = append(says.Nodes, left[0].node), append(says.Lines, left[0].ref)
			}
			if end.Count > 0 {
				span, says.Lines = claim.Between(span.From.At, end.From), slices.Insert(says.Lines, 1, end.First)
			}
			says.Nodes = slices.Compact(slices.Sorted(slices.Values(says.Nodes)))
			fault := tell(says.Over(span), all[:len(all)-len(left)])
			fault.Spans[0], fault.Holds = span, true // its finding shares the span
			if span.Open {
				fault.Advice = claim.Advice(fault.Kind)
			}
		}
	}
}

// logsDisarming reports whether the writer of a line would log the end of an alarm, which etcd does up to 3.5.
// So it is assumed of a member whose version no line states.
func (f *finder) logsDisarming(l alarmLine) bool {
	start := f.Stated(l.node, processStarts).Until(l.at).Last()
	return start == nil || !etcd.DisarmsSilently(start.Statement)
}

// noSpace finds clusters in which a database has reached its quota.
func (f *finder) noSpace() {
	f.alarms(full, text.ReasonNoSpace, func(says claim.Claim, lines []alarmLine) *Fault {
		quota, tried := "", f.InCluster(says.Nodes[0], defragmented).Within(says.From(), says.To())
		var raisers claim.Nodes // the others only refuse writes
		for _, l := range lines {
			if quota = cmp.Or(quota, l.stated.Text); l.peer != roster.None {
				raisers = append(raisers, l.peer)
				says.Nodes = slices.Compact(slices.Sorted(slices.Values(raisers)))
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
