package story

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file copies the report's states and outages into the chronicle.

// These limits keep a chronicle small, however large its cluster is and however often a link flaps.
const mostNodes, mostLinks, mostTabletCounts = 48, 200, 200

func (w *writer) addNodes() {
	all := slices.Clone(w.cluster.Members)
	w.System = w.systemOf(all)
	isQuiet := func(n roster.NodeIndex) int {
		hasFault := func(i states.Interval) bool {
			return i.Overlaps(w.covered.From, w.covered.To) && (i.Absent() || i.Trouble != "")
		}
		isVoter := w.Input.Nodes[n].Kind != trace.TabletServer && w.System != chronicle.Ring
		return numeric.Bit(!isVoter && !slices.ContainsFunc(w.cluster.Nodes[n], hasFault))
	}
	slices.SortStableFunc(all, func(a, b roster.NodeIndex) int { return isQuiet(a) - isQuiet(b) })
	w.members, w.MoreNodes = all[:min(len(all), mostNodes)], max(0, len(all)-mostNodes)
	slices.SortStableFunc(w.members, func(a, b roster.NodeIndex) int {
		first, second := w.Teller.Words.Name(a), w.Teller.Words.Name(b)
		return cmp.Or(len(first)-len(second), cmp.Compare(first, second))
	})
	for i, n := range w.members {
		node := &w.Input.Nodes[n]
		w.refs[n] = chronicle.NodeRef(i + 1)
		w.Chronicle.Nodes = append(w.Chronicle.Nodes, chronicle.Node{
			ID:           node.ID,
			Name:         w.Teller.Words.Name(n),
			TabletServer: node.Kind == trace.TabletServer,
			HasLog:       node.HasLines,
			Periods:      w.periodsOf(n),
		})
	}
}

func (w *writer) systemOf(members claim.Nodes) chronicle.System {
	isOfKudu := func(n roster.NodeIndex) bool { return w.Evidence.Node(n).OfKudu() }
	switch {
	case slices.ContainsFunc(members, isOfKudu):
		return chronicle.Catalog
	case slices.ContainsFunc(members, w.Evidence.InRing):
		return chronicle.Ring
	}
	return chronicle.Raft
}

func (w *writer) periodsOf(n roster.NodeIndex) (all []chronicle.Period) {
	add := func(from corrected.Time, p chronicle.Period) {
		p.From = max(0, w.time(from))
		if len(all) > 0 && all[len(all)-1].From == p.From {
			all = all[:len(all)-1]
		}
		if from <= w.covered.To && (len(all) == 0 || !isSameState(all[len(all)-1], p)) {
			all = append(all, p)
		}
	}
	add(w.covered.From, chronicle.Period{Condition: chronicle.Unknown})
	track := w.cluster.Nodes[n]
	for k, i := range track {
		if i.To.At < w.covered.From && !i.Open {
			continue
		}
		// After a cut has healed, the members do not hear from each other at the same instant. That is no new fault.
		endsCut := k > 0 && track[k-1].State == report.StateCutOff && i.State == report.StateSilent
		if endsCut && !i.Open && i.To.At.Sub(i.From.At) < threshold.CauseEstimate {
			continue
		}
		period := w.periodOf(n, i)
		isLast := k > 0 && k == len(track)-1 && !track[k-1].Absent()
		period.AfterLastLine = isLast && i.State == report.StateUnknown && i.From.At >= w.Evidence.Coverage(n).Lines.To
		add(i.From.At, period)
		// A leader that is cut off believes that it leads until it steps down.
		for _, led := range w.cluster.Leading[n] {
			if i.State == report.StateCutOff && led.From.At < i.To.At && led.To.At > i.From.At {
				leading := period
				leading.Leads, leading.Term = true, led.Term
				add(max(led.From.At, i.From.At), leading)
				if led.To.At < i.To.At {
					add(led.To.At, period)
				}
			}
		}
		if k+1 < len(track) {
			if since, ok := w.unprovenSince(n, i, track[k+1]); ok {
				add(since, chronicle.Period{Condition: chronicle.Unknown})
			}
		}
	}
	return all
}

func isSameState(a, b chronicle.Period) bool {
	a.From = b.From
	return a == b
}

// unprovenSince returns from when nothing shows that a node still ran, in the interval before the one in which it is away.
// A fault is noticed only after it has begun. The others may even have lost the node as their leader by then.
func (w *writer) unprovenSince(n roster.NodeIndex, i, next states.Interval) (corrected.Time, bool) {
	if i.Absent() || !next.Absent() || w.Evidence.Wrote(n, corrected.Span{From: i.From.At + 1, To: next.From.At - 1}) {
		return 0, false
	}
	if i.State == report.StateServing && next.State == report.StateSilent {
		return i.From.At, next.From.At.Sub(i.From.At) < threshold.LateReport
	}
	for _, o := range w.cluster.Outages {
		beginsMeanwhile := i.From.At < o.From() && o.From() < next.From.At
		if i.State == report.StateLeading && i.Inferred && o.What == report.OutageNoLeader && beginsMeanwhile {
			return o.From(), true
		}
	}
	return 0, false
}

// addPrelude adds the leaderships and pauses that the trace infers for the time before the first line. An excerpt may begin
// while its leader is already paused.
func (w *writer) addPrelude() {
	cursor := w.Trace.Cursor()
	for id, e := range w.Trace.Events {
		n, at := w.refs[roster.NodeIndex(e.Node)-1], w.timeOf(trace.EventID(id))
		if n == 0 || at >= w.time(w.cluster.Extent.From) {
			continue
		}
		cursor.Seek(trace.EventID(id))
		p := chronicle.Period{From: at, Condition: chronicle.Paused, Inferred: true}
		if g := cursor.Node(e.Node).In(e.Group); e.Kind != trace.Pause {
			if g == nil || !g.Role.Known() || trace.Role(g.Role.V) != trace.Leader {
				continue
			}
			p.Condition, p.Leads, p.Term = chronicle.Runs, true, g.Term.V
		}
		periods := slices.DeleteFunc(w.Node(n).Periods, func(other chronicle.Period) bool { return other.From == at })
		later := slices.IndexFunc(periods, func(other chronicle.Period) bool { return other.From > at })
		if later < 0 {
			later = len(periods)
		}
		w.Node(n).Periods = slices.Insert(periods, later, p)
	}
}

// alignWithTrace moves each pause, resume and crash to the time of its event in the trace, since a lesson stops at those
// events. Both times are estimates. The trace has a crash at the node's last line, and the states where it was first missed.
func (w *writer) alignWithTrace() {
	for id, e := range w.Trace.Events {
		n := w.refs[roster.NodeIndex(e.Node)-1]
		if n == 0 || e.Prov != trace.Inferred {
			continue
		}
		periods, at := w.Node(n).Periods, w.timeOf(trace.EventID(id))
		for k := 1; k < len(periods); k++ {
			was, is := periods[k-1].Condition, periods[k].Condition
			pauses := e.Kind == trace.Pause && is == chronicle.Paused
			resumes := e.Kind == trace.Resume && was == chronicle.Paused
			crashes := e.Kind == trace.Crash && is.HasEnded()
			isNear := at < periods[k].From && periods[k].From-at < threshold.CauseEstimate && was != is
			if isNear && (pauses || resumes || crashes) {
				first := slices.IndexFunc(periods, func(p chronicle.Period) bool { return p.From >= at })
				periods[k].From = at
				w.Node(n).Periods = slices.Delete(periods, first, k)
				break
			}
		}
	}
}

var conditions = map[report.NodeState]chronicle.Condition{
	report.StateServing:  chronicle.Runs,
	report.StateLeading:  chronicle.Runs,
	report.StateCutOff:   chronicle.CutOff,
	report.StateNoVote:   chronicle.NoVote,
	report.StateSealed:   chronicle.Sealed,
	report.StateSilent:   chronicle.Silent,
	report.StateHung:     chronicle.Paused,
	report.StateRemoved:  chronicle.Removed,
	report.StateStarting: chronicle.Starting,
	report.StateStopping: chronicle.Stopping,
	report.StateUnknown:  chronicle.Unknown,
}

// troubles has no entry for a failed link, which is drawn between its ends.
var troubles = map[report.CauseKind]chronicle.Condition{
	report.CauseSlowDisk: chronicle.SlowDisk,
	report.CauseError:    chronicle.LogsError,
	report.CauseUnknown:  chronicle.UnknownFault,
}

func (w *writer) periodOf(n roster.NodeIndex, i states.Interval) chronicle.Period {
	p := chronicle.Period{
		Condition: cmp.Or(troubles[i.Trouble], conditions[i.State]),
		Leads:     i.State == report.StateLeading,
		Term:      i.Term,
		Inferred:  i.Inferred && i.Trouble != report.CauseLink,
	}
	// A ring's node is marked with an error for the time in which it dropped messages. That is a harm, and no fault.
	loggedError := func(f fault) bool { return f.Cause == report.CauseError && slices.Contains(f.Nodes, n) }
	if p.Condition == chronicle.LogsError && !slices.ContainsFunc(w.faults, loggedError) {
		p.Condition = conditions[i.State]
	}
	if i.State == report.StateDown {
		p.Condition = w.howEnded(n, i)
	}
	if i.State == report.StateCutOff {
		p.Side = 1 + slices.IndexFunc(w.faults, func(f fault) bool {
			isShared := f.Cause == report.CausePartition && len(f.Nodes) > 1 && slices.Contains(f.Nodes, n)
			return isShared && f.Span().Overlaps(i.From.At, i.To.At)
		})
		p.Partly = w.isHeardAcross(n, i)
	}
	return p
}

// isHeardAcross reports whether a message passed between a node and the other side of its cut, well within the time of
// that cut. A closed port has that effect, since it stops only the connections of one direction.
func (w *writer) isHeardAcross(n roster.NodeIndex, cut states.Interval) bool {
	from, until := cut.From.At+threshold.TooLate, cut.To.At-threshold.CauseEstimate
	passes := func(link evidence.Link) bool {
		contact, heard := w.Evidence.Heard(link, from)
		return heard && contact.At < until
	}
	return slices.ContainsFunc(w.members, func(peer roster.NodeIndex) bool {
		link := evidence.Link{From: peer, To: n}
		isAcross := peer != n && w.cluster.Nodes[peer].At(from).State != report.StateCutOff
		return isAcross && (passes(link) || passes(link.Reverse()))
	})
}

func (w *writer) howEnded(n roster.NodeIndex, i states.Interval) chronicle.Condition {
	for _, f := range w.faults {
		if !slices.Contains(f.Had(), n) || !f.isNamed() || !f.Span().Overlaps(i.From.At, i.From.At+threshold.CauseEstimate) {
			continue
		}
		switch {
		case f.Kind == claim.StoppedAnswering && !w.Input.Nodes[n].HasLines:
			return chronicle.Silent
		case f.Kind == claim.ShutDownSlowly: // The interval begins with the signal, long before the process exits.
			return chronicle.Stopping
		case f.Kind == claim.Crashed && !f.IsUnexplainedStop():
			return chronicle.Crashed
		case f.Kind == claim.Exited, f.Kind == claim.FailedToStart:
			return chronicle.Exited
		case f.Cause == report.CauseShutdown:
			return chronicle.Stopped
		}
	}
	return chronicle.Down
}

// fault is one node's part of a fault of an incident.
type fault struct {
	cause.Fault
	whole *cause.Fault
	of    *incidents.Incident
}

// isNamed is false for a fault that the brief does not name, because the logs do not confirm it.
func (f *fault) isNamed() bool { return f.of.Names(f.whole) || f.Kind == claim.StoppedAnswering }

// findFaults returns each node's own fault for all of the cluster's incidents in the chronicle's time.
func (w *writer) findFaults() (all []fault) {
	for _, n := range w.Incidents {
		if n.Cluster != w.number || n.From > w.covered.To {
			continue
		}
		for _, f := range n.Faults {
			if n.To < w.covered.From && !f.Span().Open {
				continue
			}
			// Of a node that only its peers tell of, the brief says just that it stopped answering.
			isAsLogged := func(told *cause.Fault) bool {
				return told.Kind == claim.StoppedAnswering && told.From() == f.From() && slices.Equal(told.Nodes, f.Nodes)
			}
			if i := slices.IndexFunc(n.Blamed, isAsLogged); i >= 0 {
				f = n.Blamed[i]
			}
			for _, part := range f.Each() {
				all = append(all, fault{Fault: part, whole: f, of: n})
			}
		}
	}
	return all
}

// span converts a span of the report. It returns false for one outside the chronicle.
func (w *writer) span(s claim.Span) (chronicle.Span, bool) {
	converted := chronicle.Span{From: w.time(s.From.At), To: max(w.time(s.To.At), w.time(s.From.At)+1)}
	if s.Open {
		converted.To = chronicle.Unended
	}
	return converted, converted.To > 0 && converted.From <= w.End
}

var outageKinds = map[report.OutageKind]chronicle.OutageKind{
	report.OutageNoLeader:       chronicle.NoLeader,
	report.OutageNoMajority:     chronicle.NoMajority,
	report.OutageWritesRefused:  chronicle.WritesRefused,
	report.OutageNoLeaderKnown:  chronicle.KnowsNoLeader,
	report.OutageMember:         chronicle.AnswersNoReads,
	report.OutageFailedRequests: chronicle.FailedRequests,
	report.OutageWrongAnswers:   chronicle.WrongAnswers,
}

func (w *writer) addOutages() {
	for _, o := range w.cluster.Outages {
		span, isWithin := w.span(o.Span())
		outage := chronicle.Outage{Span: span, Kind: outageKinds[o.What]}
		if !isWithin || outage.Kind == "" {
			continue
		}
		if outage.Kind == chronicle.KnowsNoLeader || outage.Kind == chronicle.AnswersNoReads {
			outage.Nodes = w.refsOf(o.Nodes)
		}
		w.Outages, w.outages = append(w.Outages, outage), append(w.outages, o)
	}
}

// refsOf returns those of some nodes that the chronicle has.
func (w *writer) refsOf(nodes claim.Nodes) (all []chronicle.NodeRef) {
	for _, n := range nodes {
		if ref := w.refs[n]; ref != 0 && !slices.Contains(all, ref) {
			all = append(all, ref)
		}
	}
	slices.Sort(all)
	return all
}

// nodesOf is the inverse of refsOf.
func (w *writer) nodesOf(refs ...chronicle.NodeRef) (all claim.Nodes) {
	for _, n := range refs {
		if n != 0 {
			all = append(all, w.members[n-1])
		}
	}
	return all
}

func (w *writer) addCuts() {
	for _, f := range w.faults {
		if f.Cause != report.CauseLink || f.Unconfirmed {
			continue
		}
		for _, s := range f.Spans {
			for _, ends := range f.Links {
				w.Cuts = w.withLink(w.Cuts, s, chronicle.Link{A: w.refs[ends[0]], B: w.refs[ends[1]], Inferred: !f.Stated()})
			}
		}
	}
}

func (w *writer) addSuspicions() {
	if w.System != chronicle.Ring {
		return
	}
	for _, n := range w.members {
		for _, v := range w.Evidence.PeerViews(n) {
			during := claim.Between(v.Down.At, min(w.Evidence.KnownUntil(v), w.covered.To+1))
			w.Suspicions = w.withLink(w.Suspicions, during, chronicle.Link{A: w.refs[n], B: w.refs[v.Down.Peer]})
		}
	}
}

func (w *writer) withLink(all []chronicle.Link, during claim.Span, l chronicle.Link) []chronicle.Link {
	span, isWithin := w.span(during)
	if !isWithin || l.A == 0 || l.B == 0 || len(all) == mostLinks {
		return all
	}
	l.Span = span
	return append(all, l)
}

func (w *writer) addTablets() {
	changes := map[trace.Time]bool{0: true}
	for _, table := range w.Tables.Tables() {
		for _, counts := range table.Counts {
			if at := w.time(w.Tables.At(counts.Since)); table.Cluster == w.number && 0 < at && at <= w.End {
				changes[at] = true
			}
		}
	}
	times := slices.Sorted(maps.Keys(changes))
	for i, at := range times {
		isPassing := len(times) > mostTabletCounts && 0 < i && i+1 < len(times) && times[i+1]-at < w.End/mostTabletCounts
		if isPassing {
			continue
		}
		if counts := w.tabletsAt(at); counts.Total > 0 || len(w.Tablets) > 0 {
			w.Tablets = append(w.Tablets, counts)
		}
	}
}

func (w *writer) tabletsAt(at trace.Time) chronicle.TabletCounts {
	all, event := chronicle.TabletCounts{From: at}, w.Trace.At(trace.Time(w.corrected(at).Sub(w.Input.Origin)))
	for _, table := range w.Tables.Tables() {
		if counts := table.At(event); table.Cluster == w.number && counts.Tablets > 0 {
			all.Total += table.SizeAt(event)
			all.Unavailable += counts.Unavailable
			all.UnderReplicated += counts.UnderReplicated
			all.AtLeast = all.AtLeast || table.AtLeast || counts.Unknown > 0
		}
	}
	return all
}
