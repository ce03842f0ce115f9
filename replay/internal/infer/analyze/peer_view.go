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
	ups       = evidence.OfKind(text.PeerUp)
	refusals  = evidence.OfKind(text.Unreachable)
	expelling = evidence.Where(func(f *timeline.Fact) bool {
		return f.Kind == text.Phase && f.Statement.Reason == text.ReasonTokensRemoved
	})
	muting = evidence.Where(func(f *timeline.Fact) bool {
		return f.OfGossip(text.ReasonGossipStopped) || f.OfGossip(text.ReasonGossipStarted)
	})
	silences = evidence.Where(func(f *timeline.Fact) bool {
		return f.Says(text.PeerSilent) && f.Statement.Length != 0 && !evidence.Removed(f)
	})
)

// view is a time in which one node held another to be down.
type view = evidence.PeerView

// views tells the times in which a node held others to be down.
func (j *pass) views(n roster.NodeIndex) {
	for _, v := range j.PeerViews(n) {
		if v.End != evidence.Open {
			j.viewed(v, v.To)
		} else if !j.expelled(v) && !j.passing(v, j.Last(n)) {
			j.viewed(v, j.end(n))
		}
	}
}

// expelled reports whether a peer had been removed from the ring. A node that joins later hears of it as down for good.
func (j *pass) expelled(v *view) bool {
	removal := j.Reported(roster.None, v.Down.Peer, expelling).Before(v.Down.At).Last()
	return removal != nil && len(j.Reported(roster.None, v.Down.Peer, ups).From(removal.At).Before(v.Down.At)) == 0
}

// passing reports whether a stream was down for too short a time to tell.
func (j *pass) passing(v *view, end corrected.Time) bool {
	return j.Node(v.Down.Node).Profile.PeerStreams && end.Sub(v.Down.At) < threshold.TooLate
}

// until says how a view ended, unless its node came up.
func (j *pass) until(v *view) claim.Claim {
	switch v.End {
	case evidence.Open:
		return claim.New(claim.UntilLogEnds)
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

// viewed tells a view that lasted until a moment.
func (j *pass) viewed(v *view, to corrected.Time) {
	last := v.Last
	n, peer, from := v.Down.Node, v.Down.Peer, v.Down.At
	to = max(from, to)
	says := claim.New(claim.SawDown).Of(n, peer).During(from, to).By(v.Down.Ref)
	if last != nil {
		says = says.By(last.Ref)
	} else {
		says = says.Over(claim.Unended(claim.At(from), to))
	}
	acrossCut := func(n roster.NodeIndex) bool { return j.isCutOff(n, from, max(from, to-threshold.RejoinTime)) }
	switch {
	case last != nil && j.passing(v, to):
	case !j.Node(n).Profile.PeerStreams && (acrossCut(n) || acrossCut(peer)):
	case j.Coverage(n).Level == coverage.Warnings: // its log does not say when the other one was back
		says = says.As(claim.SawDownUnlogged).During(from, from)
		if last != nil {
			says = says.With("atMost", claim.AtMost(to.Sub(from))).With("ended", claim.Flag(true))
		}
		j.add(check.PeerView, says).Routine = v.Orderly || j.announced(v) != nil
	default:
		j.explainView(v, says, j.until(v))
	}
}

// explainView adds to a view how its beginning and its end relate to what the peer did.
func (j *pass) explainView(v *view, says, until claim.Claim) {
	to := says.To()
	orderly := (v.Orderly || j.announced(v) != nil) && j.muted(v) == nil
	since := j.downLate(v)
	says = says.With("announced", claim.Flag(orderly && since.Kind != claim.AfterAnnouncement))
	if since.Kind == claim.PreviousProcess { // that takes a sentence of its own
		says = says.With("previous", since)
	} else {
		says = says.With("since", since)
	}
	if until.Kind == claim.None {
		says = says.With("back", j.upLate(v, to))
	} else {
		says = says.With("until", until)
	}

	stale := false // it held the peer down long after it had heard of its restart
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

// downLate says how long after its cause a node marked another down, where a log shows that cause.
func (j *pass) downLate(v *view) claim.Claim {
	n, peer, at := v.Down.Node, v.Down.Peer, v.Down.At
	after := func(kind claim.Kind, from claim.Moment) claim.Claim {
		return claim.New(kind).Of(peer, n).Over(claim.Span{From: from, To: claim.At(at)})
	}
	stop, muted, announced := j.StopBefore(peer, at), j.muted(v), j.announced(v)
	switch p := j.Pauses.During(peer, at, at.Add(-j.Timers(n).Gossip)-1); {
	case stop != nil && stop.Next > at && j.Started(n, stop.Last, at): // it began to look after that
	case p != nil:
		return after(claim.AfterPause, p.Span().From)
	case muted != nil && muted.At <= at:
		policies := j.Stated(peer, evidence.FailurePolicies).Within(muted.At-threshold.ShutdownTime, muted.At)
		return after(claim.AfterMuting, claim.At(muted.At)).With("policy", claim.Flag(len(policies) > 0))
	case announced != nil && announced.At <= at:
		return after(claim.AfterAnnouncement, claim.At(announced.At))
	case stop != nil && stop.Next > at:
		return claim.New(claim.Since).With("since", j.sinceEnd(v, stop, at))
	case stop == nil && j.Node(peer).HasLines && j.Last(peer) <= at:
		return claim.New(claim.Since).With("since", j.sinceEnd(v, &evidence.Stop{Last: j.Last(peer)}, at))
	case stop != nil && (at-threshold.RejoinTime <= stop.Next || j.unaware(v, stop.Next)):
		return after(claim.PreviousProcess, claim.At(stop.Next)).With("since", j.sinceEnd(v, stop, stop.Next))
	}
	return claim.Claim{}
}

// sinceEnd says how long after the end of its process a node was marked down. A killed one may have been silent before: that somebody
// could not connect to it before some moment tells better when it was gone. Nothing is said of one without a log of which nobody noticed more.
func (j *pass) sinceEnd(v *view, stop *evidence.Stop, before corrected.Time) claim.Value {
	peer, sinceLast := v.Down.Peer, claim.Exactly(v.Down.At.Sub(stop.Last))
	if f := j.Reported(roster.None, peer, refusals).From(stop.Last).Before(before).First(); f != nil { // Cassandra writes such a line once in half a minute
		silentBefore := !j.Node(f.Node).Profile.PeerStreams && f.At.Sub(stop.Last) > threshold.TooLate
		return claim.New(claim.AfterFailedCall).Of(f.Node).During(f.At, v.Down.At).
			With("sinceLastLine", claim.If(silentBefore, sinceLast))
	}
	return claim.If(!stop.Process.ReportedOnly, claim.New(claim.AfterLastLine).With("sinceLastLine", sinceLast).Of(peer))
}

// unaware reports whether a node marked another down that had started again, and said only after that that it had.
func (j *pass) unaware(v *view, start corrected.Time) bool {
	const latest = 5 * 60_000_000
	told := j.Reported(v.Down.Node, v.Down.Peer, restartsSeen).Within(start, start+latest).First()
	return told != nil && v.Down.At <= told.At && !j.Started(v.Down.Peer, start, told.At)
}

// latest returns the last of some lines of a node for which another may have marked it down, as far as their clocks tell.
func (j *pass) latest(v *view, lines *evidence.Filter) *timeline.Fact {
	until := v.Down.At
	if off, known := j.Apart(v.Down.Peer, until, v.Down.Node, until); known {
		until = until.Add(off)
	}
	return j.Stated(v.Down.Peer, lines).Until(until).Last()
}

// announced returns the line in which a node that was marked down had said that it stops, if its process had.
func (j *pass) announced(v *view) *timeline.Fact {
	f := j.latest(v, evidence.Stopping)
	if f == nil || j.Started(v.Down.Peer, f.At, v.Down.At) {
		return nil
	}
	return f
}

// muted returns the line in which its gossip had been stopped, if it was not started since.
func (j *pass) muted(v *view) *timeline.Fact {
	f := j.latest(v, muting)
	if f == nil || f.OfGossip(text.ReasonGossipStarted) || j.Started(v.Down.Peer, f.At, v.Down.At) {
		return nil
	}
	return f
}

// upLate says how long it took until a node that was back was marked up.
func (j *pass) upLate(v *view, to corrected.Time) claim.Value {
	peer := v.Down.Peer
	if p := j.Pauses.During(peer, to, v.Down.At); p != nil && p.To <= to {
		return claim.New(claim.AfterResume).Of(peer).Over(claim.Span{From: p.Span().To, To: claim.At(to)})
	}
	start, _ := j.Start(peer, to)
	return claim.If(j.Restarted(peer, v.Down.At, to), claim.New(claim.AfterRestart).Of(peer).During(start, to))
}

// lateViews finds pairs of Cassandra nodes of which one first saw the other up long after that one had seen it: each has its
// own picture of the ring until gossip has gone both ways. First sights further apart than a node takes to join are not of
// the same meeting: a log began between them.
func (j *pass) lateViews(n roster.NodeIndex) {
	for _, f := range j.Stated(n, ups) {
		if f.Peer == roster.None || j.Node(n).Profile.PeerStreams || j.Reported(n, f.Peer, ups).First() != f {
			continue
		}
		if other := j.Reported(f.Peer, n, ups).First(); other != nil {
			if late := j.Elapsed(f.Peer, other.At, n, f.At); late.US >= threshold.TooLate && late.US <= threshold.RejoinTime && late.US > late.Off {
				j.add(check.LateView, claim.New(claim.LateView).
					With("delay", late).
					With("clocksUnknown", claim.Flag(late.Bound == claim.About)).
					Of(n, f.Peer).During(other.At, f.At).By(other.Ref, f.Ref))
			}
		}
	}
}

// unreached tells of a node whose log ends when others miss it. Kudu's leaders say that they cannot reach a peer, for each tablet anew,
// and no line says that they can again.
func (j *pass) unreached(n roster.NodeIndex) {
	f := j.Reported(roster.None, n, silences).Find(func(f *timeline.Fact) bool { return j.Last(n) <= f.Began().Add(2*j.Timers(f.Node).Heartbeat) })
	if f != nil && j.Node(n).HasLines {
		j.add(check.PeerView, claim.New(claim.LogEndsUnreached).
			With("lasted", claim.Exactly(f.Statement.Length)).
			With("lastLine", claim.At(j.Last(n))).
			Of(f.Node, n).
			Over(claim.Unended(claim.At(max(j.Last(n), f.Began())), j.end(n))).By(f.Ref))
	}
}
