package cause

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// This file has the rules for the processes of a Cassandra ring.

// withTimeOutOfService extends the end of a process in a ring to the whole time in which its node served nobody. That
// begins with a drain or a fatal error, which the process may outlive by minutes, and lasts until the next one is ready.
func (f *finder) withTimeOutOfService(fault Fault, s evidence.Stop) Fault {
	n := fault.Nodes[0]
	drain := f.Stated(n, evidence.Drains).Within(f.Corrected(n, s.Process.From), s.Last).First()
	if died := s.Process.Died; died != nil {
		fault.Notice = max(0, s.Last.Sub(f.Corrected(n, died.At)))
		fault.Claim = fault.With("lingered", claim.If(fault.Notice > threshold.ShutdownTime, claim.Exactly(fault.Notice)))
	} else if drain != nil && fault.Kind == claim.ShutDown {
		fault.Lines, fault.Notice = evidence.Series{drain}.Lines(), s.Last.Sub(drain.At)
	}
	if s.Next == timeline.Forever || s.StartMissing {
		return fault
	}
	if ready := f.Ready(n, s.Next); ready != nil {
		fault.ready = ready.At
		fault.Claim = fault.With("outOfService", claim.Span{From: fault.Began(), To: claim.At(ready.At)}.Length())
	}
	return fault
}

// neverServed reports whether a process of a ring ended before it had accepted clients, although its log would show that.
func (f *finder) neverServed(n roster.NodeIndex, s evidence.Stop) bool {
	start := f.Corrected(n, s.Process.From)
	if !f.InRing(n) || !s.Process.Started || s.Next == timeline.Forever || !f.LogsReadiness(n) {
		return false
	}
	wasSeenUp := len(f.Reported(roster.None, n, evidence.Ups).Within(start, s.Next)) > 0
	return f.Ready(n, start) == nil && !wasSeenUp && f.Coverage(n).Has(coverage.AllLines, corrected.Span{From: start, To: s.Last})
}

// continuingOutage lets the time out of service that began with the first of some faults last through the starts since,
// none of which finished. It returns the fault that ended the last of them.
func continuingOutage(fault Fault, since []Fault) Fault {
	if fault.Kind == claim.FailedToStart {
		return fault
	}
	if fault.ready != 0 && fault.Value("otherStart") == nil {
		for i := range since {
			since[i].ready = fault.ready
		}
		earlier := &since[0]
		earlier.Claim = earlier.With("outOfService", claim.Span{From: earlier.Began(), To: claim.At(fault.ready)}.Length())
	}
	fault.Claim = fault.With("startFailed", claim.Flag(true)).With("beforeServing", claim.Flag(true))
	return fault
}

// ServesAgain returns when the nodes of a fault accepted clients again. That is later than its end only in a ring.
func (f *Fault) ServesAgain() corrected.Time {
	at := f.To()
	for _, part := range f.Each() {
		at = max(at, part.ready)
	}
	return at
}

// sawPeerSinceReturn reports whether a witness in a ring had seen its peer as up since its own last absence. That
// absence then does not explain why it lost the peer.
func (f *finder) sawPeerSinceReturn(l *evidence.Loss, absent timeline.Spans) bool {
	if !f.InRing(l.To) {
		return false
	}
	up := f.Reported(l.To, l.From, evidence.Ups).Within(l.Since, l.At).Last()
	if up == nil {
		return false
	}
	_, awaySince := absent.Open(l.At+threshold.TooLate, up.At)
	return !awaySince
}

// downtime is a time in which peers counted one node as down.
type downtime struct {
	node  roster.NodeIndex
	views []*evidence.PeerView
	last  corrected.Time // Some peer is known to have counted the node as down until this time.
	back  *timeline.Fact // This is the first line that marks the node as up again, or nil.
}

func (d *downtime) until() corrected.Time {
	if d.back != nil {
		return d.back.At
	}
	return d.last
}

// downtimes returns the times in which nodes of rings were marked as down without having announced a shutdown.
func (f *finder) downtimes() (all []*downtime) {
	var views []*evidence.PeerView
	for n := range roster.ByNode(f.Roster.Nodes) {
		if f.InRing(n) && !f.Filtered(n) {
			views = append(views, f.PeerViews(n)...)
		}
	}
	views = slices.DeleteFunc(views, func(v *evidence.PeerView) bool { return v.Orderly })
	sorting.SortStableFunc(views, func(a, b *evidence.PeerView) int { return cmp.Compare(a.Down.At, b.Down.At) })
	latest := map[roster.NodeIndex]*downtime{}
	for _, v := range views {
		d := latest[v.Down.Peer]
		if d == nil || v.Down.At > d.until() {
			d = &downtime{node: v.Down.Peer}
			all, latest[d.node] = append(all, d), d
		}
		d.views, d.last = append(d.views, v), max(d.last, f.KnownUntil(v))
		if v.End == evidence.PeerUp && (d.back == nil || v.To < d.back.At) {
			d.back = v.Last
		}
	}
	return all
}

var refusals = evidence.Where(evidence.Refused)

// missingProcesses finds the nodes of a ring whose process was gone at a time that their own log does not cover. A
// refused connection shows that the network worked and that no process listened. A new process shows that the old one
// had ended.
//
//	/192.0.2.1:7000->/192.0.2.3:7000-URGENT_MESSAGES-[no-channel] failed to connect … Connection refused
//	Node /192.0.2.3:7000 has restarted, now UP
func (f *finder) missingProcesses() {
	absent := spansOf(f.absent)
	for _, d := range f.downtimes() {
		proof := cmp.Or(f.firstRefusal(d), f.firstRestart(d))
		if proof == nil {
			continue
		}
		first := f.firstSignOfEnd(d, proof)
		during := corrected.Span{From: first.At, To: d.until()}
		_, explained := absent[d.node].Open(during.To, during.From)
		isBrief := d.back != nil && during.To.Sub(during.From) < threshold.TooLate
		if explained || isBrief || first.Kind == text.PeerRestart || f.Wrote(d.node, during) {
			continue
		}
		says := claim.New(claim.ProcessMissing).By(first.Ref).With("refused", claim.Flag(evidence.Refused(proof)))
		if proof.Ref != first.Ref {
			says = says.By(proof.Ref)
		}
		// Until it refused a connection, the node is only known to have been silent. It may still have been exiting.
		gone := first.At
		if evidence.Refused(proof) {
			gone = proof.At
		}
		span := claim.Unended(claim.Moment{At: gone, Bound: claim.Noticed}, d.last)
		if d.back != nil {
			span.To, span.Open = claim.Moment{At: d.back.At, Bound: claim.Upper}, false
			says = says.By(d.back.Ref).With("lasted", claim.AtLeast(during.To.Sub(during.From)))
		}
		f.addAbsent(d.node, during.From-threshold.TooLate, during.To)
		holds := d.back != nil || d.last >= f.End(d.node)
		f.add(Fault{
			Claim: says.Over(span), Cause: report.CauseUnknown, Candidates: crashOrShutdown, Holds: holds, nodeSpecific: true,
			Notice: gone.Sub(first.At),
		}, d.node)
	}
	for n := range roster.ByNode(f.Roster.Nodes) {
		f.quickRestarts(n, absent[n])
	}
}

var returns = evidence.OfKind(text.PeerUp, text.PeerRestart)

// quickRestarts adds the restarts that a peer states, and that were over before the failure detector noticed them. A
// peer logs "has restarted" in other situations too, so the node must have refused a connection since it was last up.
func (f *finder) quickRestarts(n roster.NodeIndex, absent timeline.Spans) {
	lastUp := corrected.Time(evidence.Dawn)
	for _, back := range f.Reported(roster.None, n, returns) {
		refused := f.Reported(roster.None, n, refusals).Within(lastUp, back.At).Find(f.knewPeer)
		wasMarkedDown := len(f.Reported(roster.None, n, evidence.Downs).Within(lastUp, back.At)) > 0
		lastUp = back.At
		if back.Kind != text.PeerRestart || refused == nil || wasMarkedDown {
			continue
		}
		gone := corrected.Span{From: refused.At, To: back.At}
		if f.Node(n).HasLines && f.First(n) > gone.From {
			gone.To = min(gone.To, f.First(n))
		}
		if _, explained := absent.Open(back.At, gone.From); explained || f.Wrote(n, corrected.Span{From: gone.From, To: gone.To - 1}) {
			continue
		}
		span := claim.Span{From: claim.Moment{At: gone.From, Bound: claim.Noticed}, To: claim.Moment{At: gone.To, Bound: claim.Upper}}
		fault := Fault{
			Claim: claim.New(claim.ProcessMissing).By(refused.Ref, back.Ref).Over(span),
			Cause: report.CauseUnknown, Candidates: crashOrShutdown, Holds: true, nodeSpecific: true,
		}
		if ready := f.Ready(n, gone.To); ready != nil {
			fault.ready, fault.Claim = ready.At, fault.With("lasted", claim.AtLeast(ready.At.Sub(gone.From)))
		}
		f.addAbsent(n, gone.From-threshold.TooLate, back.At)
		f.add(fault, n)
	}
}

// knewPeer reports whether the writer of a line had known a running process of the line's peer. One whose start is not
// logged has run for long enough, unless it has yet to finish that start.
func (f *finder) knewPeer(line *timeline.Fact) bool {
	if start, startIsLogged := f.Start(line.Node, line.At); startIsLogged {
		return len(f.Reported(line.Node, line.Peer, evidence.Ups).Within(start, line.At)) > 0
	}
	return !f.StillStarting(line.Node, line.At)
}

// firstRefusal returns the first refused connection of a downtime. It may come before the node is marked as down,
// because the failure detector is slow.
func (f *finder) firstRefusal(d *downtime) *timeline.Fact {
	marked := d.views[0].Down.At
	since := marked - threshold.LateReport
	if heard := f.Reported(roster.None, d.node, signsOfLife).Within(since, marked).Last(); heard != nil {
		since = heard.At
	}
	return f.Reported(roster.None, d.node, refusals).Within(since, d.until()).First()
}

// firstRestart returns the first line of a downtime that reports the node's restart. A witness that has just started
// logs the same of every peer, so it must have known the node's old process.
func (f *finder) firstRestart(d *downtime) *timeline.Fact {
	for _, v := range d.views {
		if v.Restarted != nil && f.knewPeer(&v.Down) {
			return v.Restarted
		}
	}
	return nil
}

// firstSignOfEnd returns the earliest line that the end of the process explains. A witness whose connections timed out
// may have marked the node as down because of the network, while it still ran.
func (f *finder) firstSignOfEnd(d *downtime, proof *timeline.Fact) *timeline.Fact {
	for _, v := range d.views {
		ofWitness := f.Stated(v.Down.Node, evidence.TimedOutConnections).Within(v.Down.At-threshold.LateReport, proof.At)
		ofNode := f.Reported(roster.None, d.node, evidence.TimedOutConnections).Within(v.Down.At, proof.At)
		provedAtOnce := proof.At.Sub(v.Down.At) < threshold.ShutdownTime
		if v.Down.At < proof.At && len(ofNode) == 0 && (len(ofWitness) == 0 || provedAtOnce) {
			return &v.Down
		}
	}
	return proof
}
