package leadership

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// lack is what shows that a group had no quorum.
type lack struct {
	at         corrected.Time // its first sign
	voters     claim.Nodes
	resigned   claim.Nodes    // the leader that stepped down for it
	stated     claim.Nodes    // those who logged that they have no leader
	candidates claim.Nodes    // each as often as it campaigned
	down       claim.Nodes    // the voters that did not run, where they were a majority
	silent     claim.Nodes    // those who are known not to have answered anybody; nil where that is not known
	content    corrected.Time // the end of a campaign after which its candidate had a leader again; 0 for none
}

func (l *lack) join(o *lack) {
	if len(l.voters) == 0 || len(l.candidates) == 0 && len(o.candidates) > 0 { // those who did not answer tell more than who votes afterwards
		l.voters = o.voters
	}
	if l.silent == nil {
		l.silent = o.silent
	} else if o.silent != nil {
		l.silent = slices.DeleteFunc(slices.Clone(l.silent), func(v roster.NodeIndex) bool { return !slices.Contains(o.silent, v) })
	}
	if l.candidates = append(l.candidates, o.candidates...); l.resigned == nil {
		l.resigned = o.resigned
	}
	if l.down == nil {
		l.down = o.down
	}
	l.stated = append(l.stated, o.stated...)
}

func noticedAt(f *timeline.Fact, l *lack) stretch {
	l.at = f.At
	return stretch{from: claim.Moment{At: f.At, Bound: claim.Noticed}, clock: f.Node, nodes: claim.Nodes{f.Node}, lines: []logfile.Ref{f.Ref}, lack: l}
}

// withoutQuorum finds the times in which nobody led who was awake: a majority did not run, a candidate got no answer from one, or a leader
// stepped down for want of one. They last until somebody leads.
func (g *Group) withoutQuorum() (all []stretch) {
	found := slices.Concat(g.majorityDown(), g.resigned(), g.failedCampaigns(), g.statedLack())
	slices.SortStableFunc(found, func(a, b stretch) int { return cmp.Compare(a.from.At, b.from.At) })
	for _, s := range found {
		if g.findEnd(&s); s.lack.content != 0 && s.lack.content < s.to.At {
			s.to, s.open, s.ends = claim.Moment{At: s.lack.content, Bound: claim.Lower}, false, s.lines[0]
		}
		if n := len(all) - 1; n >= 0 && s.from.At <= all[n].to.At+threshold.TooLate { // a leader that wakes and steps down at once did not lead
			all[n].join(s)
			continue
		}
		if l := g.Latest(s.from.At); l != nil && g.r.Node(l.Node).HasLines {
			earlier := s
			if g.backdate(&earlier, l); s.lack.down != nil || !g.r.Started(s.nodes[0], earlier.from.At, s.from.At) { // else another may have led meanwhile
				s = earlier
			}
		}
		all = append(all, s)
	}
	return all
}

var logged = evidence.Where(func(f *timeline.Fact) bool { return f.Provenance != trace.Inferred })

// findEnd finds when somebody led again: it won, or it was the leader that had not been reached and wrote its next line, or a voter had
// heard of it.
func (g *Group) findEnd(s *stretch) {
	at := s.from.At
	s.to, s.open, s.ends = claim.Unended(s.from, g.end).To, true, logfile.NoLine
	ends := func(end claim.Moment, line logfile.Ref) {
		if end.At <= s.to.At {
			s.to, s.open, s.ends = end, false, line
		}
	}
	if w, ok := g.WinAbove(at, 0); ok {
		ends(claim.At(w.At), w.By)
	}
	if l := g.Latest(at); l == nil || !g.r.Node(l.Node).HasLines { // else its own lines tell more exactly
		if seen, ok := g.seenBetween(at, s.to.At, roster.None); ok {
			ends(claim.Moment{At: seen.since, Bound: claim.Lower}, seen.by)
		}
	}
	if f := g.back.After(at).Find(func(f *timeline.Fact) bool { return g.r.Restarted(f.Node, at, f.At) }); f != nil { // its leader may have no log
		ends(claim.At(f.At), f.Ref)
	}
	if f := g.termless.After(at).First(); f != nil {
		ends(claim.Moment{At: f.At, Bound: claim.Upper}, f.Ref)
	}
	for _, l := range g.led {
		if f := g.r.Stated(l.node, logged).After(at).First(); f != nil {
			if _, ok := l.Open(at, f.At); ok {
				ends(claim.At(f.At), f.Ref)
			}
		}
	}
}

// resigned finds the times that begin with a leader who steps down for want of a quorum.
func (g *Group) resigned() (found []stretch) {
	for _, f := range g.Raft {
		if !election.Resigns(f) || g.Leading(f.At, f.Node) != roster.None { // else it is a minority that lost it
			continue
		}
		s := noticedAt(f, &lack{voters: g.Voters(f.Node, f.At), resigned: claim.Nodes{f.Node}})
		if s.from.Bound = claim.Exact; len(s.lack.voters) <= 3 { // one answer would have made a majority; of more voters nobody knows who was silent
			s.lack.silent = slices.DeleteFunc(slices.Clone(s.lack.voters), func(v roster.NodeIndex) bool { return v == f.Node })
		}
		found = append(found, s)
	}
	return found
}

// failedCampaigns finds the times that begin with a campaign that too few answered.
func (g *Group) failedCampaigns() (found []stretch) {
	again, content := map[roster.NodeIndex]corrected.Time{}, map[roster.NodeIndex]corrected.Time{} // by node: when it campaigned next, and when it had a leader again
	for _, k := range slices.Backward(g.Campaigns) {
		content[k.Node] = g.content(k, again[k.Node], content[k.Node])
		if s, ok := g.unanswered(k, again[k.Node]); ok {
			s.lack.content = content[k.Node]
			found = append(found, s)
		}
		again[k.Node] = g.Start(k).At
	}
	return found
}

// content returns when a candidate had a leader again: after a campaign in vain it started no other, though it ran. 0 if that is not known.
// When it campaigned next, and what held then, is given.
func (g *Group) content(k *election.Campaign, again, next corrected.Time) corrected.Time {
	// Kudu's election timeout is 1.5 s, and a tenth is added for each election that failed (leader_failure_exp_backoff_max_delta_ms).
	const retries = 5_000_000
	if k.Decided < 0 || k.Won || g.r.Node(k.Node).Profile.VotersIgnoreCalls {
		return 0
	}
	switch end := g.Decision(k).At; {
	case again != 0 && again < end+retries:
		return next
	case g.pauses.During(k.Node, end+retries, end) != nil || g.r.Started(k.Node, end, end+retries) || g.r.Last(k.Node) < end+retries:
		return 0
	default:
		return end
	}
}

// unanswered reports whether a campaign failed because too few voters answered, while nobody led who was awake. Who campaigns again has
// given up waiting for answers; again is when, 0 for never.
func (g *Group) unanswered(k *election.Campaign, again corrected.Time) (stretch, bool) {
	start, voters, end := g.Start(k), g.VotersOf(k), max(g.end, g.r.Last(k.Node))
	if k.Won || len(voters) < 2 || g.Leading(start.At, k.Node) != roster.None { // a leader leads on, though this one cannot reach it
		return stretch{}, false
	}
	if k.Decided >= 0 {
		end = g.Decision(k).At
	} else if w, ok := g.WinAbove(start.At, 0); ok {
		end = w.At
	}
	gaveUp := k.Decided < 0 && again != 0 && again > start.At && again <= end
	if gaveUp {
		end = again
	}
	s := noticedAt(start, &lack{voters: voters, candidates: claim.Nodes{k.Node}, silent: claim.Nodes{}})
	for _, v := range voters {
		if line, ok := g.silent(k, v, end, gaveUp); ok {
			s.lack.silent, s.lines = append(s.lack.silent, v), append(s.lines, line)
		}
	}
	return s, len(voters)-len(s.lack.silent) <= len(voters)/2
}

var (
	answers   = evidence.OfKind(text.Votes, text.WasAsked)
	unreached = evidence.OfKind(text.Unreachable)
)

// silent reports whether a voter gave a candidate no answer, and the line that shows it: the candidate could not reach it, or it is known
// not to have run. An etcd candidate writes down each answer, so none written is none if it waited for an election timeout, or gave up.
func (g *Group) silent(k *election.Campaign, voter roster.NodeIndex, end corrected.Time, gaveUp bool) (logfile.Ref, bool) {
	start, facts := g.Start(k), g.r.Facts
	if g.r.LostVote(k.Node, start.At) { // it is no member, so its campaigns tell nothing of the others
		return logfile.NoLine, false
	}
	if g.r.LostVote(voter, start.At) {
		return start.Ref, true
	}
	m := k.Voter(voter)
	if voter == k.Node || m != nil && (m.Heard >= 0 && (m.Granted || facts[m.Heard].Kind == text.HearsVote) || m.Answered >= 0 && facts[m.Answered].At <= end || m.Received >= 0 && facts[m.Received].At <= end) ||
		g.r.Reported(voter, k.Node, answers).Within(start.At, end).Find(func(f *timeline.Fact) bool { return f.Statement.Pre == k.Pre }) != nil { // a lease makes etcd ignore calls
		return logfile.NoLine, false
	}
	if f := g.unreachable(k, voter, end+threshold.WakeWindow); f != nil {
		return f.Ref, true
	}
	if g.pauses.Fills(voter, start.At, end) || g.r.Down(voter, start.At) && g.r.Down(voter, min(end, start.At+threshold.TooLate)) {
		return start.Ref, true
	}
	process, ok := g.r.Process(k.Node, start.Raw)
	return start.Ref, g.r.Node(k.Node).Profile.VotersIgnoreCalls && (gaveUp || ok && process.To > start.Raw+threshold.TooLate && end > start.At+threshold.TooLate)
}

// unreachable returns the first line until a moment in which a candidate says that it cannot reach a voter.
func (g *Group) unreachable(k *election.Campaign, voter roster.NodeIndex, until corrected.Time) *timeline.Fact {
	return g.r.Reported(k.Node, voter, unreached).Within(g.Start(k).At, until).Find(func(f *timeline.Fact) bool { return f.Statement.Term == 0 || f.Statement.Term == k.Term })
}

// majorityDown finds the times in which a majority of a cluster's voters did not run. Nobody may be left to campaign then. Of the groups of
// tablets there are thousands, and it is one accident.
func (g *Group) majorityDown() (all []stretch) {
	if !g.Main() || len(g.Leaders) == 0 {
		return nil
	}
	for _, w := range append(slices.Clip(g.Wins), timeline.Win{At: timeline.Forever - 1}) {
		l := g.Latest(w.At - 1)
		if l == nil || l.To >= w.At && g.r.Node(l.Node).End == nil {
			continue
		}
		sign := min(l.To, g.end)
		if f := g.Follows.Before(w.At).Last(); f != nil {
			sign = max(sign, f.At)
		}
		voters, s := g.Voters(l.Node, sign), stretch{since: sign, clock: roster.None, lack: &lack{}}
		var stops []*evidence.Stop
		for _, v := range voters { // not who was restarted at once
			if stop := g.r.StopBefore(v, w.At); stop != nil && stop.Next > sign+threshold.TooLate {
				stops, s.nodes = append(stops, stop), append(s.nodes, v)
			}
		}
		if at, ok := downTogether(stops, len(voters)/2+1, sign); ok && at < w.At && w.At.Sub(sign) >= threshold.TooLate && (w.Term > 0 || !g.Planned(voters, at)) {
			for i, stop := range stops {
				if f := g.r.Stated(s.nodes[i], logged).Until(stop.Last).Last(); f != nil {
					s.lines = append(s.lines, f.Ref)
				}
			}
			for i, stop := range stops { // of a process that ended in silence only the next start tells that it was down
				if _, known := stop.Gone(); !known {
					if f := g.r.Stated(s.nodes[i], logged).From(stop.Next).First(); f != nil {
						s.lines = append(s.lines, f.Ref)
					}
				}
			}
			s.from, s.lack = claim.Moment{At: at, Bound: claim.Noticed}, &lack{at: at, voters: voters, down: s.nodes}
			all = append(all, s)
		}
	}
	return all
}

// downTogether returns the first moment from one on at which so many nodes did not run. Of a process that ended in silence that is only
// known just before the next one started, or the first of those that started with it.
func downTogether(stops []*evidence.Stop, many int, from corrected.Time) (corrected.Time, bool) {
	var spans []corrected.Span
	for _, s := range stops {
		gone, known := s.Gone()
		if !known {
			gone = s.Next - 1
			for _, o := range stops {
				if o.Next > max(s.Last, s.Next-threshold.ClusterRestart) {
					gone = min(gone, o.Next-1)
				}
			}
		}
		spans = append(spans, corrected.Span{From: max(gone, from), To: s.Next})
	}
	all := overlapping(spans, many)
	if len(all) == 0 {
		return 0, false
	}
	return all[0].From, true
}

// explain says of a gap who knew that nobody led, and why there was no quorum.
func (g *Group) explain(gap *Gap, s stretch) {
	l, uncovered := s.lack, 0
	var unlogged claim.Nodes
	for _, v := range l.voters {
		p := g.r.Node(v)
		uncovered += numeric.Bit(!g.r.Down(v, l.at) && !g.logsAt(v, l.at))
		if !p.HasLines && len(l.candidates) > 0 && slices.Contains(l.silent, v) { // it may be the candidate that was cut off
			unlogged = append(unlogged, v)
		}
		if len(l.candidates) > 0 && p.End != nil && p.End.At <= l.at && !slices.Contains(l.down, v) { // that it cannot be reached is said only now and then
			l.silent = append(slices.Clip(l.silent), v)
		}
	}
	// A cluster that was started again had an outage all the same.
	restarted := slices.ContainsFunc(l.voters, func(v roster.NodeIndex) bool { return g.r.Started(v, l.at, g.r.End(v)) })
	// So had one whose other members were left running.
	leftRunning := slices.ContainsFunc(l.candidates, func(v roster.NodeIndex) bool {
		return g.r.Node(v).End == nil && g.r.Last(v).Sub(l.at) > threshold.RejoinTime
	})
	gap.Voters = l.voters
	gap.Routine = s.open && !restarted && !leftRunning && g.Planned(l.voters, l.at) && !g.failsClients(l.voters, l.at)
	linesMissing := len(l.voters) > 0 && uncovered > len(l.voters)/2 || g.resignedAlone(l) || g.omitted(s)
	if linesMissing || g.mayLeadOn(l, s.nodes) || len(l.voters) == 0 && l.stated != nil {
		gap.Kind = claim.KnewNoLeader
		if s.paused { // the paused leader still knew itself as leader
			gap.Kind = claim.NoLeaderSeen
		}
	}
	add := func(holds bool, c claim.Claim) {
		if holds {
			gap.Why = append(gap.Why, c)
		}
	}
	add(l.down != nil, claim.New(claim.NotRunning).With("partly", claim.Flag(len(l.candidates) > 0)).Of(l.down...))
	add(l.resigned != nil, claim.New(claim.Resigned).Of(l.resigned...))
	add(len(l.candidates) > 0, claim.New(claim.Unanswered).
		With("count", claim.Counted(len(l.candidates))).
		With("voters", l.voters).
		Of(l.candidates...))
	var silent, wiped claim.Nodes
	for _, v := range l.silent {
		if g.r.LostVote(v, l.at) && !g.r.Down(v, l.at) {
			wiped = append(wiped, v)
		} else {
			silent = append(silent, v)
		}
	}
	add(len(silent) > 0, claim.New(claim.DidNotAnswer).With("error", g.whyUnanswered(silent, l.at, s.to.At)).Of(silent...))
	add(len(wiped) > 0, claim.New(claim.LacksVote).Of(wiped...))
	add(len(unlogged) > 0, claim.New(claim.NoLogOf).Of(unlogged...))
	add(len(gap.Why) == 0 && l.stated != nil, claim.New(claim.LoggedNoLeader).Of(l.stated...))
	if l.resigned != nil && g.r.Coverage(l.resigned[0]).Level == coverage.Warnings {
		g.explainUnlogged(gap, s)
	}
}

// failsClients reports whether one of some voters runs on to the end of the logs, and cannot answer its clients after a
// moment. Nobody is ending such a cluster.
func (g *Group) failsClients(voters claim.Nodes, since corrected.Time) bool {
	return slices.ContainsFunc(voters, func(v roster.NodeIndex) bool {
		later := func(reads claim.Claim) bool { return reads.To() > since }
		return g.r.Node(v).End == nil && slices.ContainsFunc(g.r.UnansweredReads(v), later)
	})
}

// explainUnlogged tells what warnings alone show of a leader that resigned: whom it missed, and who campaigned next.
func (g *Group) explainUnlogged(gap *Gap, s stretch) {
	leader, at := s.lack.resigned[0], s.lack.at
	var missed, candidates claim.Nodes
	for _, f := range g.r.Stated(leader, unreached).Within(at.Add(-g.r.Patience(leader)), at) {
		if f.Peer != roster.None {
			missed = append(missed, f.Peer)
			gap.Lines = append(gap.Lines, f.Ref)
		}
	}
	for _, f := range g.r.InCluster(leader, evidence.Campaigning).Within(at, at+threshold.StormWindow) {
		candidates = append(candidates, f.Node)
	}
	gap.Claim = gap.As(claim.EndUnlogged).Of(leader).Over(claim.Unended(s.from, s.from.At)).
		With("missed", missed).
		With("candidates", candidates)
	gap.Why = claim.Claims{claim.New(claim.WarningsOnly)}
}

// mayLeadOn reports whether the last leader that anybody followed has no log of that time and is not known to have ended, and no majority
// campaigned against it.
func (g *Group) mayLeadOn(l *lack, noticed claim.Nodes) bool {
	if last := g.Latest(l.at); last != nil && !last.SteppedDown && g.inHole(last.Node, l.at) {
		return true
	}
	f := g.Follows.Before(l.at).Last()
	if f == nil || len(distinct(noticed)) > len(l.voters)/2 {
		return false
	}
	return !g.r.Node(f.Peer).HasLines || g.r.Last(f.Peer) < l.at && g.r.Node(f.Peer).End == nil
}

// omitted reports whether lines are missing within a stretch, among which an election may have been.
func (g *Group) omitted(s stretch) bool {
	during := corrected.Span{From: s.from.At, To: s.to.At}
	if s.open { // a leader that was elected shortly before may be unknown
		during.From -= threshold.StormWindow
	}
	return len(s.nodes) > 0 && g.r.AnyOmits(s.nodes[0], during)
}

// resignedAlone reports whether a leader lost a majority of which no line lists the members, and no other node has a log
// of that time. It cannot know whether the others found a leader.
func (g *Group) resignedAlone(l *lack) bool {
	if len(l.voters) > 0 || len(l.resigned) == 0 {
		return false
	}
	witness := func(n roster.NodeIndex) bool { return n != l.resigned[0] && (g.logsAt(n, l.at) || g.r.Down(n, l.at)) }
	return !slices.ContainsFunc(g.r.Peers(l.resigned[0]), witness)
}

// logsAt reports whether a node has lines before and after a moment, and nothing shows that some are missing there.
func (g *Group) logsAt(n roster.NodeIndex, at corrected.Time) bool {
	c := g.r.Coverage(n)
	return c.Level >= coverage.Warnings && c.Lines.From <= at && at <= c.Lines.To && !g.inHole(n, at)
}

func (g *Group) inHole(n roster.NodeIndex, at corrected.Time) bool {
	_, found := g.r.Coverage(n).Hole(corrected.Span{From: at, To: at})
	return found
}

// whyUnanswered returns the reason that the failed calls to all of some peers state in a time, if it is one and the same.
func (g *Group) whyUnanswered(peers claim.Nodes, from, to corrected.Time) claim.Quote {
	const few = 20 // lines of each peer
	common := ""
	for _, p := range peers {
		failed := g.r.Reported(roster.None, p, unreached).Within(from, to)
		f := failed[:min(len(failed), few)].Find(func(f *timeline.Fact) bool { return g.r.StatedReason(f) != "" })
		if f == nil || common != "" && g.r.StatedReason(f) != common {
			return ""
		}
		common = g.r.StatedReason(f)
	}
	return claim.Quote(common)
}
