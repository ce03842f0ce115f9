package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

var (
	ups          = evidence.OfKind(text.PeerUp)
	refusals     = evidence.OfKind(text.Unreachable)
	ringRemovals = evidence.Where(func(f *timeline.Fact) bool {
		return f.Kind == text.Phase && f.Statement.Reason == text.ReasonTokensRemoved
	})
	gossipSwitches = evidence.Where(func(f *timeline.Fact) bool {
		return f.OfGossip(text.ReasonGossipStopped) || f.OfGossip(text.ReasonGossipStarted)
	})
	silences = evidence.Where(func(f *timeline.Fact) bool {
		return f.Says(text.PeerSilent) && f.Statement.Length != 0 && !evidence.Removed(f)
	})
)

// view is an interval in which one node considered a peer to be down.
type view = evidence.PeerView

// views reports the intervals in which a node considered one of its peers to be down.
func (j *pass) views(n roster.NodeIndex) {
	for _, v := range j.PeerViews(n) {
		if v.End != evidence.Open {
			j.reportView(v, v.To)
		} else if !j.removedFromRing(v) && !j.tooBrief(v, j.Last(n)) {
			j.reportView(v, j.end(n))
		}
	}
}

// removedFromRing reports whether the peer had already been removed from Cassandra's ring when it was marked down. A
// node that joins later hears of such a peer through gossip and considers it down forever, which is harmless.
func (j *pass) removedFromRing(v *view) bool {
	removal := j.Reported(roster.None, v.Down.Peer, ringRemovals).Before(v.Down.At).Last()
	return removal != nil && len(j.Reported(roster.None, v.Down.Peer, ups).From(removal.At).Before(v.Down.At)) == 0
}

// tooBrief reports whether the view is only a break of an etcd stream that was too short to be worth reporting.
func (j *pass) tooBrief(v *view, end corrected.Time) bool {
	return j.Node(v.Down.Node).Profile.PeerStreams && end.Sub(v.Down.At) < threshold.TooLate
}

// howViewEnded returns a claim that says why a node stopped considering its peer down. It returns the zero Claim if the
// peer simply came back.
func (j *pass) howViewEnded(v *view) claim.Claim {
	switch v.End {
	case evidence.Open:
		return claim.New(claim.UntilLogEnds).Of(v.Down.Node).During(v.Down.At, j.end(v.Down.Node))
	case evidence.ProcessEnded:
		return claim.New(claim.UntilOwnEnd).Of(v.Down.Node)
	case evidence.PeerRemoved:
		if said := v.Last.Statement; said.Reason == text.ReasonReplaced && len(said.Yes) > 0 {
			if by, ok := j.Roster.Index[said.Yes[0]]; ok {
				return claim.New(claim.UntilReplaced).Of(by)
			}
		}
		return claim.New(claim.UntilRemoved).Of(v.Down.Peer)
	}
	return claim.Claim{}
}

// reportView adds a finding that a node considered its peer down until the given time. It adds none if an etcd stream
// broke only briefly. For other systems, it adds none if a reported partition already explains the loss of the peer.
func (j *pass) reportView(v *view, to corrected.Time) {
	last := v.Last
	n, peer, from := v.Down.Node, v.Down.Peer, v.Down.At
	to = max(from, to)
	says := claim.New(claim.SawDown).Of(n, peer).During(from, to).By(v.Down.Ref)
	if last != nil {
		says = says.By(last.Ref)
	} else {
		says = says.Over(claim.Unended(claim.At(from), to))
	}
	cutOff := func(n roster.NodeIndex) bool { return j.isCutOff(n, from, max(from, to-threshold.RejoinTime)) }
	acrossCut := func() bool { return cutOff(n) || cutOff(peer) }
	switch {
	case last != nil && j.tooBrief(v, to):
	case !j.Node(n).Profile.PeerStreams && acrossCut():
	case j.Coverage(n).Level == coverage.Warnings: // A log of only warnings does not show when the peer came back.
		says = says.As(claim.SawDownUnlogged).During(from, from)
		if last != nil {
			says = says.With("atMost", claim.AtMost(to.Sub(from))).With("ended", claim.Flag(true))
		}
		j.add(check.PeerView, says).Routine = v.Orderly || j.announced(v) != nil
	default:
		j.explainView(v, says, j.howViewEnded(v))
	}
}

// explainView reports that a node considered its peer down, and adds how long the node took to notice the peer's
// failure and its return.
func (j *pass) explainView(v *view, says, until claim.Claim) {
	to := says.To()
	announced := v.Orderly || j.announced(v) != nil
	orderly := announced && j.gossipStopLine(v) == nil
	since := j.detectionDelay(v)
	says = says.With("announced", claim.Flag(orderly && since.Kind != claim.AfterAnnouncement))
	if since.Kind == claim.PreviousProcess {
		// The node was reacting to the end of the peer's previous process. That takes a sentence of its own to explain, so
		// it has its own placeholder.
		says = says.With("previous", since)
	} else {
		says = says.With("since", since)
	}
	if until.Kind == claim.None {
		says = says.With("back", j.recoveryDelay(v, to))
	} else {
		says = says.With("until", until)
	}

	// The view is stale if the node still considered the peer down long after it had heard of the peer's restart.
	stale := false
	if v.Restarted != nil {
		if until.Kind == claim.UntilLogEnds {
			to = j.Last(v.Down.Node)
		}
		heard := to.Sub(v.Restarted.At)
		stale = heard > threshold.RejoinTime
		says = says.
			With("heardOfRestart", claim.If(stale, claim.Exactly(heard))).
			With("thenRestarted", claim.Flag(!stale && !j.Node(v.Down.Peer).HasLines))
	}
	j.add(check.PeerView, says).Routine = orderly && !stale
}

// detectionDelay returns a claim that says how long after a peer's pause, shutdown or crash the node marked it down. It
// returns the zero Claim if no log shows why the peer was down.
func (j *pass) detectionDelay(v *view) claim.Claim {
	n, peer, at := v.Down.Node, v.Down.Peer, v.Down.At
	after := func(kind claim.Kind, from claim.Moment) claim.Claim {
		return claim.New(kind).Of(peer, n).Over(claim.Span{From: from, To: claim.At(at)})
	}
	stop, gossipStop, announced := j.StopBefore(peer, at), j.gossipStopLine(v), j.announced(v)
	switch p := j.Pauses.During(peer, at, at.Add(-j.Timers(n).Gossip)-1); {
	case stop != nil && stop.Next > at && j.Started(n, stop.Last, at):
		// The observer started after the peer had stopped, so the delay says nothing about failure detection.
	case p != nil:
		return after(claim.AfterPause, p.Span().From)
	case gossipStop != nil && gossipStop.At <= at:
		policies := j.Stated(peer, evidence.FailurePolicies).Within(gossipStop.At-threshold.ShutdownTime, gossipStop.At)
		return after(claim.AfterMuting, claim.At(gossipStop.At)).With("policy", claim.Flag(len(policies) > 0))
	case announced != nil && announced.At <= at:
		return after(claim.AfterAnnouncement, claim.At(announced.At))
	case stop != nil && stop.Next > at:
		return claim.New(claim.Since).With("since", j.sinceEnd(v, stop, at))
	case stop == nil && j.Node(peer).HasLines && j.Last(peer) <= at:
		return claim.New(claim.Since).With("since", j.sinceEnd(v, &evidence.Stop{Last: j.Last(peer)}, at))
	case stop == nil: // Nothing shows why the peer was down.
	case at-threshold.RejoinTime <= stop.Next || j.unawareOfRestart(v, stop.Next):
		return after(claim.PreviousProcess, claim.At(stop.Next)).With("since", j.sinceEnd(v, stop, stop.Next))
	}
	return claim.Claim{}
}

// sinceEnd returns how long it took a node to mark its peer down after the peer's process had ended. A killed process
// may have been idle long after its last line, so the first failed connection to the peer is the preferred starting
// point. Only connections before the given time count. The result is nil if there is none and the peer has no log.
func (j *pass) sinceEnd(v *view, stop *evidence.Stop, before corrected.Time) claim.Value {
	peer, sinceLast := v.Down.Peer, claim.Exactly(v.Down.At.Sub(stop.Last))
	if f := j.Reported(roster.None, peer, refusals).From(stop.Last).Before(before).First(); f != nil {
		// Cassandra logs a failed connection only once in 30 s, so the peer may have died well before this line. In
		// that case, also give the time since the peer's last line.
		silentBefore := !j.Node(f.Node).Profile.PeerStreams && f.At.Sub(stop.Last) > threshold.TooLate
		return claim.New(claim.AfterFailedCall).Of(f.Node).During(f.At, v.Down.At).
			With("sinceLastLine", claim.If(silentBefore, sinceLast))
	}
	return claim.If(!stop.Process.ReportedOnly, claim.New(claim.AfterLastLine).With("sinceLastLine", sinceLast).Of(peer))
}

// unawareOfRestart reports whether a node marked its peer down before learning that the peer had restarted at the given
// time. If so, the node was reacting to the end of the peer's previous process.
func (j *pass) unawareOfRestart(v *view, start corrected.Time) bool {
	const maxDelay = 5 * 60_000_000
	noticed := j.Reported(v.Down.Node, v.Down.Peer, restartsSeen).Within(start, start+maxDelay).First()
	return noticed != nil && v.Down.At <= noticed.At && !j.Started(v.Down.Peer, start, noticed.At)
}

// peersLastLine returns the last line matching the filter that a peer wrote before another node marked the peer down,
// or nil. It allows for the error between the two nodes' clocks.
func (j *pass) peersLastLine(v *view, lines *evidence.Filter) *timeline.Fact {
	until := v.Down.At
	if off, known := j.Apart(v.Down.Peer, until, v.Down.Node, until); known {
		until = until.Add(off)
	}
	return j.Stated(v.Down.Peer, lines).Until(until).Last()
}

// announced returns the line in which the peer logged its shutdown before it was marked down. It returns nil if there
// is none, or if the peer had restarted since.
func (j *pass) announced(v *view) *timeline.Fact {
	f := j.peersLastLine(v, evidence.Stopping)
	if f == nil || j.Started(v.Down.Peer, f.At, v.Down.At) {
		return nil
	}
	return f
}

// gossipStopLine returns the line in which the peer stopped its gossip before it was marked down. It returns nil if
// there is none, or if gossip or the process was started again since.
//
//	Stopping gossip by operator request
func (j *pass) gossipStopLine(v *view) *timeline.Fact {
	f := j.peersLastLine(v, gossipSwitches)
	if f == nil || f.OfGossip(text.ReasonGossipStarted) || j.Started(v.Down.Peer, f.At, v.Down.At) {
		return nil
	}
	return f
}

// recoveryDelay says how long after the peer resumed or restarted it was marked up again. It returns nil if the peer is
// not known to have done either.
func (j *pass) recoveryDelay(v *view, to corrected.Time) claim.Value {
	peer := v.Down.Peer
	if p := j.Pauses.During(peer, to, v.Down.At); p != nil && p.To <= to {
		return claim.New(claim.AfterResume).Of(peer).Over(claim.Span{From: p.Span().To, To: claim.At(to)})
	}
	start, _ := j.Start(peer, to)
	return claim.If(j.Restarted(peer, v.Down.At, to), claim.New(claim.AfterRestart).Of(peer).During(start, to))
}

// lateViews reports pairs of Cassandra nodes where one first marks the other up much later than the reverse:
//
//	InetAddress <peer> is now UP
//
// In between, the two nodes disagree about the ring. A delay that is longer than a join takes is ignored, because it
// suggests that one log begins after the nodes first met.
func (j *pass) lateViews(n roster.NodeIndex) {
	for _, f := range j.Stated(n, ups) {
		if f.Peer == roster.None || j.Node(n).Profile.PeerStreams || j.Reported(n, f.Peer, ups).First() != f {
			continue
		}
		if other := j.Reported(f.Peer, n, ups).First(); other != nil {
			late := j.Elapsed(f.Peer, other.At, n, f.At)
			if late.US >= threshold.TooLate && late.US <= threshold.RejoinTime && late.US > late.Off {
				j.add(check.LateView, claim.New(claim.LateView).
					With("delay", late).
					With("clocksUnknown", claim.Flag(late.Bound == claim.About)).
					Of(n, f.Peer).During(other.At, f.At).By(other.Ref, f.Ref))
			}
		}
	}
}

// unreached reports a Kudu node whose log had ended when other nodes lost contact with it:
//
//	Leader has been unable to successfully communicate with peer <n> …
//
// Leaders log this for every tablet and never log that the peer is back, so only the first such line is reported.
func (j *pass) unreached(n roster.NodeIndex) {
	afterLogEnds := func(f *timeline.Fact) bool { return j.Last(n) <= f.Began().Add(2*j.Timers(f.Node).Heartbeat) }
	f := j.Reported(roster.None, n, silences).Find(afterLogEnds)
	if f != nil && j.Node(n).HasLines {
		j.add(check.PeerView, claim.New(claim.LogEndsUnreached).
			With("lasted", claim.Exactly(f.Statement.Length)).
			With("lastLine", claim.At(j.Last(n))).
			Of(f.Node, n).
			Over(claim.Unended(claim.At(max(j.Last(n), f.Began())), j.end(n))).By(f.Ref))
	}
}
