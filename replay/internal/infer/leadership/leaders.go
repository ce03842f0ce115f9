package leadership

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// leaderClaims returns one claim for each interval in which a node believed that it led a Raft group, sorted by start
// time.
func leaderClaims(r *evidence.Record) []claim.Claim {
	var reported []election.Leadership
	highest := map[election.GroupKey]uint64{}
	latest := map[election.Replica]int{} // latest maps each replica to the index of its last leadership in the slice above.
	for _, l := range r.Leaderships {
		group := election.GroupKey{Cluster: r.Node(l.Node).Cluster, Group: l.Group}
		// Skip a leader of an outdated term that is known only from other nodes' lines. A node that resumes from a pause
		// may name a leader that was replaced long ago.
		if !l.Own && 0 < l.Term && l.Term < highest[group] {
			continue
		}
		// A candidate still names its lost leader in each further campaign, and its log may lack the first.
		if !l.Own && r.Down(l.Node, l.From) {
			continue
		}
		highest[group] = l.Term
		replica := election.Replica{Node: l.Node, Group: l.Group}
		if i, ok := latest[replica]; ok && reported[i].To > l.From {
			// The replica leads again, but no line ended its previous leadership. End the previous one at the last
			// statement that the node logged before the new one began.
			before := &reported[i]
			before.To = lastStatement(r, l.Node, l.From, before.From) + 1
			before.Ended, before.Lost, before.Heard = true, true, false
		}
		latest[replica] = len(reported)
		reported = append(reported, l)
	}
	all := make([]claim.Claim, len(reported))
	for i, l := range reported {
		all[i] = leaderClaim(r, l)
	}
	return all
}

var loggedFacts = evidence.Where(func(f *timeline.Fact) bool { return f.Says(f.Kind) })

// lastStatement returns when a node last logged a statement before the first of the given times. The second time is a
// lower limit for the result, and is also returned if there is no such statement.
func lastStatement(r *evidence.Record, n roster.NodeIndex, before, earliest corrected.Time) corrected.Time {
	if f := r.Stated(n, loggedFacts).Before(before).Last(); f != nil {
		return max(earliest, f.At)
	}
	return earliest
}

func leaderClaim(r *evidence.Record, l election.Leadership) claim.Claim {
	says := claim.New(claim.Leads).Of(l.Node).In(l.Group).By(l.First).With("term", claim.Number(l.Term))
	from := claim.At(l.From)
	if !l.Elected {
		from.Bound = claim.Upper
	}
	if lost, ok := lostByAll(r, l); ok {
		return says.Over(claim.Span{From: from, To: claim.Moment{At: lost, Bound: claim.Lower}})
	}
	switch {
	case !l.Ended, l.Lost && l.To > r.End(l.Node): // The node led until the end of the logs.
		return says.Over(claim.Unended(from, r.End(l.Node)))
	case !l.Lost:
		return says.Over(claim.Span{From: from, To: claim.At(l.To)}).By(l.Last)
	}

	// No line states when the leadership ended. An idle leader writes nothing, so its followers may have heard from it
	// after its last line.
	heard := l.To - 1
	if !l.Own && !l.Heard {
		heard = whileRunning(r, l, heard)
	}
	own, wrote := lastLine(r, l.Node, heard)
	wrote = wrote && own >= l.From
	if !wrote {
		own = l.From
	}
	if l.Heard {
		heard = max(own, whileRunning(r, l, heard.Add(-longerWait(r, l.Node))))
	}
	if !wrote {
		return says.Over(claim.Span{From: from, To: claim.Moment{At: heard, Bound: claim.Lower}})
	}
	says = says.Over(claim.Span{From: from, To: claim.Moment{At: own, Bound: claim.Lower}})
	return says.With("heard", claim.If(l.Heard && heard > own, claim.Moment{At: heard, Bound: claim.Lower}))
}

// whileRunning limits the estimate of when a leader was last heard to the time before its process is known to have ended.
// The estimate is too late if a follower's log lacks its first campaigns.
func whileRunning(r *evidence.Record, l election.Leadership, heard corrected.Time) corrected.Time {
	stop := r.StopBefore(l.Node, heard)
	if stop == nil || stop.Last < l.From {
		return heard
	}
	if gone, known := stop.Gone(); known {
		return min(heard, gone)
	}
	return heard
}

// lostByAll reports whether a leader without a log was lost by all its followers, as their later campaigns show. Such a
// leader would otherwise seem to lead until the logs end. The returned time is the last at which a follower must still
// have heard from the leader.
func lostByAll(r *evidence.Record, l election.Leadership) (heard corrected.Time, lost bool) {
	endIsKnown := l.Ended && l.To <= r.End(l.Node)
	if endIsKnown || r.Node(l.Node).HasLines || l.Group != "" {
		return 0, false
	}
	heard = l.From
	for _, n := range r.Logged(l.Node) {
		found := r.Reported(n, l.Node, leaderMentions).From(l.From - threshold.TooLate).Last()
		if found == nil {
			continue
		}
		campaign := r.Stated(n, evidence.Campaigning).After(found.At).First()
		if campaign == nil {
			return 0, false
		}
		heard, lost = max(heard, campaign.At.Add(-r.Patience(n))), true
	}
	return heard, lost
}

var leaderMentions = evidence.OfKind(text.LeaderIs)

// lastLine finds the node's latest process that had begun by the given time. It returns the time of that process's last
// line, or the given time if that is earlier. It returns false if the node's own logs show no such process.
func lastLine(r *evidence.Record, n roster.NodeIndex, at corrected.Time) (last corrected.Time, known bool) {
	for _, process := range r.Node(n).Incarnations {
		if r.Corrected(n, process.From) > at {
			break
		}
		last, known = min(at, r.Corrected(n, process.To)), !process.ReportedOnly
	}
	return last, known
}

// longerWait returns by how much the longest election timeout exceeds the usual one. We estimate that a follower last
// heard from its leader one usual timeout before it campaigned. The real contact may have been this much earlier.
func longerWait(r *evidence.Record, n roster.NodeIndex) int64 {
	t := r.Timers(n)
	return max(0, t.Campaign-t.LeaderFailure-t.Heartbeat)
}
