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

// leaderClaims says who believed to lead which group, when, in the order of the beginnings.
func leaderClaims(r *evidence.Record) []claim.Claim {
	var told []election.Leadership
	highest := map[election.GroupKey]uint64{}
	latest := map[election.Replica]int{} // its place in told
	for _, l := range r.Leaderships {
		group := election.GroupKey{Cluster: r.Node(l.Node).Cluster, Group: l.Group}
		if !l.Own && 0 < l.Term && l.Term < highest[group] { // a node that woke tells of the past
			continue
		}
		highest[group] = l.Term
		replica := election.Replica{Node: l.Node, Group: l.Group}
		if i, ok := latest[replica]; ok && told[i].To > l.From { // no line says when the one before ended
			before := &told[i]
			before.To = lastStatement(r, l.Node, l.From, before.From) + 1
			before.Ended, before.Lost, before.Heard = true, true, false
		}
		latest[replica] = len(told)
		told = append(told, l)
	}
	all := make([]claim.Claim, len(told))
	for i, l := range told {
		all[i] = leaderClaim(r, l)
	}
	return all
}

var loggedFacts = evidence.Where(func(f *timeline.Fact) bool { return f.Says(f.Kind) })

// lastStatement returns when a node last stated something before a moment, and no earlier than another.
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
	case !l.Ended, l.Lost && l.To > r.End(l.Node): // it led until the logs end
		return says.Over(claim.Unended(from, r.End(l.Node)))
	case !l.Lost:
		return says.Over(claim.Span{From: from, To: claim.At(l.To)}).By(l.Last)
	}

	// No line states the end. An idle leader writes nothing, so others may have heard of it after its last line.
	heard := l.To - 1
	own, wrote := lastLine(r, l.Node, heard)
	if wrote = wrote && own >= l.From; !wrote {
		own = l.From
	}
	if l.Heard {
		heard = max(own, heard.Add(-longerWait(r, l.Node)))
	}
	if !wrote {
		return says.Over(claim.Span{From: from, To: claim.Moment{At: heard, Bound: claim.Lower}})
	}
	says = says.Over(claim.Span{From: from, To: claim.Moment{At: own, Bound: claim.Lower}})
	return says.With("heard", claim.If(l.Heard && heard > own, claim.Moment{At: heard, Bound: claim.Lower}))
}

// lostByAll returns until when a cluster's leader without a log is known to have led, if each member with a log has
// campaigned since it last found that leader.
func lostByAll(r *evidence.Record, l election.Leadership) (heard corrected.Time, lost bool) {
	if l.Ended && l.To <= r.End(l.Node) || r.Node(l.Node).HasLines || l.Group != "" {
		return 0, false
	}
	heard = l.From
	for _, n := range r.Logged(l.Node) {
		found := r.Reported(n, l.Node, findings).From(l.From - threshold.TooLate).Last()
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

var findings = evidence.OfKind(text.LeaderIs)

// lastLine returns when the process of a node that ran at a moment wrote its last line, or that moment if it wrote on.
func lastLine(r *evidence.Record, n roster.NodeIndex, at corrected.Time) (last corrected.Time, known bool) {
	for _, process := range r.Node(n).Incarnations {
		if r.Corrected(n, process.From) > at {
			break
		}
		last, known = min(at, r.Corrected(n, process.To)), !process.ReportedOnly
	}
	return last, known
}

// longerWait returns how much longer than usual a follower may wait for its leader. When it last heard of the leader is
// reckoned with the usual time, and a lower bound must allow for the longest.
func longerWait(r *evidence.Record, n roster.NodeIndex) int64 {
	t := r.Timers(n)
	return max(0, t.Campaign-t.LeaderFailure-t.Heartbeat)
}
