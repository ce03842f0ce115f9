package leadership

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// quorumLoss holds the evidence that a Raft group had no quorum.
type quorumLoss struct {
	at         corrected.Time // at is when the logs first show that the quorum was lost.
	voters     claim.Nodes
	resigned   claim.Nodes // resigned holds the leader that stepped down for lack of a quorum, if one did.
	stated     claim.Nodes // stated lists the nodes that logged that they had no leader.
	candidates claim.Nodes // candidates has one entry for each campaign that too few voters answered.
	down       claim.Nodes // down lists the voters that were not running, if they were a majority.
	silent     claim.Nodes // silent lists the voters that answered nobody. It is nil if that is unknown.
	// leaderFoundAt is when a node stopped campaigning or complaining, presumably because it had a leader again. It is
	// 0 if that did not happen.
	leaderFoundAt corrected.Time
}

func (l *quorumLoss) join(o *quorumLoss) {
	// When merging, prefer the list of voters from a failed campaign, because it includes the nodes that did not answer.
	addsFirstCampaign := len(l.candidates) == 0 && len(o.candidates) > 0
	if len(l.voters) == 0 || addsFirstCampaign {
		l.voters = o.voters
	}
	if l.silent == nil {
		l.silent = o.silent
	} else if o.silent != nil {
		answered := func(v roster.NodeIndex) bool { return !slices.Contains(o.silent, v) }
		l.silent = slices.DeleteFunc(slices.Clone(l.silent), answered)
	}
	l.candidates = append(l.candidates, o.candidates...)
	if l.resigned == nil {
		l.resigned = o.resigned
	}
	if l.down == nil {
		l.down = o.down
	}
	l.stated = append(l.stated, o.stated...)
}

func noticedAt(f *timeline.Fact, l *quorumLoss) draftGap {
	l.at = f.At
	return draftGap{
		from:     claim.Moment{At: f.At, Bound: claim.Noticed},
		clock:    f.Node,
		nodes:    claim.Nodes{f.Node},
		lines:    []logfile.Ref{f.Ref},
		noQuorum: l,
	}
}

// withoutQuorum finds the intervals in which the group had no quorum and no running leader. One begins when a majority
// is down, a leader resigns, too few voters answer a candidate, or a node keeps logging that it has no leader. It lasts
// until some node leads again.
func (g *Group) withoutQuorum() (all []draftGap) {
	found := slices.Concat(g.majorityDown(), g.resigned(), g.failedCampaigns(), g.loggedNoLeader())
	sorting.SortStableFunc(found, func(a, b draftGap) int { return cmp.Compare(a.from.At, b.from.At) })
	for _, s := range found {
		g.findEnd(&s)
		if s.noQuorum.leaderFoundAt != 0 && s.noQuorum.leaderFoundAt < s.to.At {
			s.to, s.open, s.endLine = claim.Moment{At: s.noQuorum.leaderFoundAt, Bound: claim.Lower}, false, s.lines[0]
		}
		// Merge two gaps that are at most a second apart. Typically a paused leader resumed in between and stepped down
		// at once, without serving any client.
		if n := len(all) - 1; n >= 0 && s.from.At <= all[n].to.At+threshold.TooLate {
			all[n].join(s)
			continue
		}
		if l := g.Latest(s.from.At); l != nil && g.r.Node(l.Node).HasLines {
			earlier := s
			g.backdate(&earlier, l)
			// Keep the later start if the node that noticed the gap was started in between, because it may have missed
			// another leader while it was down. No such leader can exist if a majority was down.
			if s.noQuorum.down != nil || !g.r.Started(s.nodes[0], earlier.from.At, s.from.At) {
				s = earlier
			}
		}
		all = append(all, s)
	}
	return all
}

var logged = evidence.Where(func(f *timeline.Fact) bool { return f.Provenance != trace.Inferred })

// findEnd ends a gap at the first evidence that the group had a leader again. That can be a won election, a follower
// that has heard from a leader, or a new line from the old leader while it still leads.
func (g *Group) findEnd(s *draftGap) {
	at := s.from.At
	s.to, s.open, s.endLine = claim.Unended(s.from, g.end).To, true, logfile.NoLine
	ends := func(end claim.Moment, line logfile.Ref) {
		if end.At <= s.to.At {
			s.to, s.open, s.endLine = end, false, line
		}
	}
	if w, ok := g.WinAbove(at, 0); ok {
		ends(claim.At(w.At), w.By)
	}
	// A voter that denies its vote because it has a leader also ends the gap. Use that evidence only if the last leader
	// has no log, because the leader's own lines would give a more exact time.
	if l := g.Latest(at); l == nil || !g.r.Node(l.Node).HasLines {
		if seen, ok := g.seenBetween(at, s.to.At, roster.None); ok {
			ends(claim.Moment{At: seen.since, Bound: claim.Lower}, seen.by)
		}
	}
	// The gap also ends when a node restarts and names a leader. If that leader's log is missing, no other line may show
	// the election.
	restartedInGap := func(f *timeline.Fact) bool { return g.r.Restarted(f.Node, at, f.At) }
	if f := g.followsAfterRestart.After(at).Find(restartedInGap); f != nil {
		ends(claim.At(f.At), f.Ref)
	}
	if f := g.termless.After(at).First(); f != nil {
		ends(claim.Moment{At: f.At, Bound: claim.Upper}, f.Ref)
	}
	for _, l := range g.byLeader {
		if f := g.r.Stated(l.node, logged).After(at).First(); f != nil {
			if _, ok := l.Open(at, f.At); ok {
				ends(claim.At(f.At), f.Ref)
			}
		}
	}
}

// resigned finds the gaps that begin when a leader steps down for lack of a quorum:
//
//	<node> stepped down to follower since quorum is not active
func (g *Group) resigned() (found []draftGap) {
	for _, f := range g.Raft {
		// If another node already leads, the group has a quorum and only the old leader was cut off.
		if !election.Resigns(f) || g.Leading(f.At, f.Node) != roster.None {
			continue
		}
		s := noticedAt(f, &quorumLoss{voters: g.Voters(f.Node, f.At), resigned: claim.Nodes{f.Node}})
		s.from.Bound = claim.Exact
		// With three voters, one answer makes a majority, so both followers were silent. With more voters we cannot
		// tell which of them were silent.
		if len(s.noQuorum.voters) <= 3 {
			isLeader := func(v roster.NodeIndex) bool { return v == f.Node }
			s.noQuorum.silent = slices.DeleteFunc(slices.Clone(s.noQuorum.voters), isLeader)
		}
		found = append(found, s)
	}
	return found
}

// failedCampaigns finds the gaps that begin with a campaign that too few voters answered.
func (g *Group) failedCampaigns() (found []draftGap) {
	// Go backwards in time, so that each node's next campaign is already known.
	nextCampaign := map[roster.NodeIndex]corrected.Time{}
	leaderFound := map[roster.NodeIndex]corrected.Time{}
	for _, k := range slices.Backward(g.Campaigns) {
		leaderFound[k.Node] = g.stoppedCampaigning(k, nextCampaign[k.Node], leaderFound[k.Node])
		if s, ok := g.unanswered(k, nextCampaign[k.Node]); ok {
			s.noQuorum.leaderFoundAt = leaderFound[k.Node]
			found = append(found, s)
		}
		nextCampaign[k.Node] = g.Start(k).At
	}
	return found
}

// stoppedCampaigning returns when a candidate stopped retrying the given failed campaign, or 0 if that is unknown. A
// running node stops only when it has found a leader, so this time can end a leaderless interval.
//
// The caller goes through the campaigns backwards. It passes the start of the node's next campaign (0 if there is none),
// and what this function returned for that campaign.
func (g *Group) stoppedCampaigning(k *election.Campaign, nextCampaign, nextResult corrected.Time) corrected.Time {
	// A Kudu candidate without a leader campaigns again within this time. Its election timeout is 1.5 s at first, and
	// grows by a tenth with each failed election (leader_failure_exp_backoff_max_delta_ms).
	const retryWindow = 5_000_000
	if k.Decided < 0 || k.Won || g.r.Node(k.Node).Profile.VotersIgnoreCalls {
		return 0
	}
	switch end := g.Decision(k).At; {
	case nextCampaign != 0 && nextCampaign < end+retryWindow:
		return nextResult
	case g.pauses.During(k.Node, end+retryWindow, end) != nil,
		g.r.Started(k.Node, end, end+retryWindow),
		g.r.Last(k.Node) < end+retryWindow:
		return 0
	default:
		return end
	}
}

// unanswered returns a gap if a campaign failed because too few voters answered while no leader was running. The
// argument nextCampaign is when the candidate gave up waiting and campaigned again, or 0 if it never did.
func (g *Group) unanswered(k *election.Campaign, nextCampaign corrected.Time) (draftGap, bool) {
	start, voters, end := g.Start(k), g.VotersOf(k), max(g.end, g.r.Last(k.Node))
	// If another node is leading, the group still works and only this candidate cannot reach the leader.
	if k.Won || len(voters) < 2 || g.Leading(start.At, k.Node) != roster.None {
		return draftGap{}, false
	}
	if k.Decided >= 0 {
		end = g.Decision(k).At
	} else if w, ok := g.WinAbove(start.At, 0); ok {
		end = w.At
	}
	gaveUp := k.Decided < 0 && nextCampaign != 0 && nextCampaign > start.At && nextCampaign <= end
	if gaveUp {
		end = nextCampaign
	}
	// An idle leader logs nothing, so it may have led until a peer found that its process had ended.
	if l := g.Latest(start.At); l != nil && !l.SteppedDown && g.pauses.At(l.Node, start.At) == nil {
		stop := g.r.StopBefore(l.Node, start.At)
		missedLater := stop != nil && stop.Last >= l.From && stop.Missed != nil && start.At < stop.Missed.At
		if missedLater && !g.r.Down(l.Node, start.At+threshold.PromptRead) {
			return draftGap{}, false
		}
	}
	s := noticedAt(start, &quorumLoss{voters: voters, candidates: claim.Nodes{k.Node}, silent: claim.Nodes{}})
	for _, v := range voters {
		if line, ok := g.silent(k, v, end, gaveUp); ok {
			s.noQuorum.silent, s.lines = append(s.noQuorum.silent, v), append(s.lines, line)
		}
	}
	return s, len(voters)-len(s.noQuorum.silent) <= len(voters)/2
}

var (
	answers   = evidence.OfKind(text.Votes, text.WasAsked)
	unreached = evidence.OfKind(text.Unreachable)
)

// silent reports whether a voter failed to answer a candidate, and returns the line to cite. We normally need a reason
// to believe so: the RPC failed, or the voter was paused, was down or had lost its disk. An etcd candidate logs every
// answer, so in etcd it is enough that the candidate waited and logged none.
func (g *Group) silent(k *election.Campaign, voter roster.NodeIndex, end corrected.Time, gaveUp bool) (logfile.Ref, bool) {
	start := g.Start(k)
	// A Kudu master that lost its disk is no longer a member, so its failed campaigns say nothing about the other
	// masters.
	if g.r.LostVote(k.Node, start.At) {
		return logfile.NoLine, false
	}
	if g.r.LostVote(voter, start.At) {
		return start.Ref, true
	}
	if voter == k.Node || g.requestArrived(k, voter, end) {
		return logfile.NoLine, false
	}
	if f := g.unreachable(k, voter, end+threshold.WakeWindow); f != nil {
		return f.Ref, true
	}
	if g.pauses.Fills(voter, start.At, end) {
		return start.Ref, true
	}
	if g.r.Down(voter, start.At) && g.r.Down(voter, min(end, start.At+threshold.TooLate)) {
		return start.Ref, true
	}
	process, ok := g.r.Process(k.Node, start.Raw)
	timedOut := ok && process.To > start.Raw+threshold.TooLate && end > start.At+threshold.TooLate
	waitedInVain := gaveUp || timedOut
	return start.Ref, g.r.Node(k.Node).Profile.VotersIgnoreCalls && waitedInVain
}

// requestArrived reports whether a voter read a campaign's vote request by the given time, or the candidate received
// its answer.
func (g *Group) requestArrived(k *election.Campaign, voter roster.NodeIndex, end corrected.Time) bool {
	facts := g.r.Facts
	if m := k.Voter(voter); m != nil {
		granted := m.Heard >= 0 && m.Granted
		answerArrived := m.Heard >= 0 && facts[m.Heard].Kind == text.HearsVote
		answered := m.Answered >= 0 && facts[m.Answered].At <= end
		received := m.Received >= 0 && facts[m.Received].At <= end
		if granted || answerArrived || answered || received {
			return true
		}
	}
	// An etcd voter that still has a leader logs that it ignores the request, which also proves that the request
	// arrived. Such lines are not recorded in the campaign, so search the voter's log for them.
	sameKind := func(f *timeline.Fact) bool { return f.Statement.Pre == k.Pre }
	return g.r.Reported(voter, k.Node, answers).Within(g.Start(k).At, end).Find(sameKind) != nil
}

// unreachable returns the first line, from the start of a campaign until the given time, in which the candidate says
// that it cannot reach a voter. It returns nil if there is none.
func (g *Group) unreachable(k *election.Campaign, voter roster.NodeIndex, until corrected.Time) *timeline.Fact {
	ofCampaign := func(f *timeline.Fact) bool { return f.Statement.Term == 0 || f.Statement.Term == k.Term }
	return g.r.Reported(k.Node, voter, unreached).Within(g.Start(k).At, until).Find(ofCampaign)
}

// majorityDown finds the leaderless intervals in which a majority of the voters were not running. Looking for failed
// campaigns is not enough, because no node may be left to campaign. Kudu's tablets are skipped, because the same outage
// would be reported for thousands of tablets.
func (g *Group) majorityDown() (all []draftGap) {
	if !g.Main() || len(g.Leaders) == 0 {
		return nil
	}
	for _, w := range append(slices.Clip(g.Wins), timeline.Win{At: timeline.Forever - 1}) {
		l := g.Latest(w.At - 1)
		if l == nil {
			continue
		}
		if l.To >= w.At && g.r.Node(l.Node).End == nil {
			continue
		}
		sign := min(l.To, g.end)
		if f := g.Follows.Before(w.At).Last(); f != nil {
			sign = max(sign, f.At)
		}
		voters, s := g.Voters(l.Node, sign), draftGap{lastLeaderSign: sign, clock: roster.None, noQuorum: &quorumLoss{}}
		var stops []*evidence.Stop
		for _, v := range voters {
			// Ignore a voter that was back within an election timeout.
			if stop := g.r.StopBefore(v, w.At); stop != nil && stop.Next > sign+threshold.TooLate {
				stops, s.nodes = append(stops, stop), append(s.nodes, v)
			}
		}
		at, ok := downTogether(stops, len(voters)/2+1, sign)
		if !ok || at >= w.At || w.At.Sub(sign) < threshold.TooLate {
			continue
		}
		finalShutdown := w.Term == 0 && g.Planned(voters, at)
		if finalShutdown {
			continue
		}
		s.lines = g.linesOfStops(s.nodes, stops)
		s.from = claim.Moment{At: at, Bound: claim.Noticed}
		s.noQuorum = &quorumLoss{at: at, voters: voters, down: s.nodes}
		all = append(all, s)
	}
	return all
}

// linesOfStops returns the lines that show that the nodes were down. The stop of nodes[i] is stops[i].
func (g *Group) linesOfStops(nodes claim.Nodes, stops []*evidence.Stop) (lines []logfile.Ref) {
	for i, stop := range stops {
		if f := g.r.Stated(nodes[i], logged).Until(stop.Last).Last(); f != nil {
			lines = append(lines, f.Ref)
		}
	}
	// If nobody logged the end of a process, only its next start shows that it was down.
	for i, stop := range stops {
		if _, known := stop.Gone(); !known {
			if f := g.r.Stated(nodes[i], logged).From(stop.Next).First(); f != nil {
				lines = append(lines, f.Ref)
			}
		}
	}
	return lines
}

// downTogether returns the first moment at which at least the given number of nodes were down, searching from the given
// time on. If no line shows when a process ended, we know only that the node was down just before its restart. Nodes
// that restart within seconds of each other are assumed to have all been down just before the first of those restarts.
func downTogether(stops []*evidence.Stop, atLeast int, from corrected.Time) (corrected.Time, bool) {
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
	all := overlapping(spans, atLeast)
	if len(all) == 0 {
		return 0, false
	}
	return all[0].From, true
}

// explain adds to a gap the reasons why there was no quorum. If the logs are too incomplete to prove that nobody led,
// it weakens the claim to say that certain nodes knew of no leader.
func (g *Group) explain(gap *Gap, s draftGap) {
	l := s.noQuorum
	var unlogged claim.Nodes
	for _, v := range l.voters {
		p := g.r.Node(v)
		// Without the voter's log, we cannot tell whether the voter failed or the candidate was cut off.
		if !p.HasLines && len(l.candidates) > 0 && slices.Contains(l.silent, v) {
			unlogged = append(unlogged, v)
		}
		// Count a dead voter as silent even without a line about it, because failed RPCs are logged only occasionally.
		dead := p.End != nil && p.End.At <= l.at
		if len(l.candidates) > 0 && dead && !slices.Contains(l.down, v) {
			l.silent = append(slices.Clip(l.silent), v)
		}
	}
	// A planned shutdown still counts as an outage if the cluster was started again, or if some members were left
	// running without a quorum.
	restarted := slices.ContainsFunc(l.voters, func(v roster.NodeIndex) bool { return g.r.Started(v, l.at, g.r.End(v)) })
	leftRunning := slices.ContainsFunc(l.candidates, func(v roster.NodeIndex) bool {
		return g.r.Node(v).End == nil && g.r.Last(v).Sub(l.at) > threshold.RejoinTime
	})
	gap.Voters = l.voters
	stoppedForGood := s.open && !restarted && !leftRunning
	gap.Routine = stoppedForGood && g.Planned(l.voters, l.at) && !g.failsClients(l.voters, l.at)
	judge, proposed := support.Judge{Record: g.r}, gap.With("voters", l.voters).During(l.at, s.to.At)
	gap.Contradicted = judge.Contradicted(proposed)
	onlyStated := len(l.voters) == 0 && l.stated != nil
	if !judge.Carries(proposed) || g.omitted(s) || g.mayStillLead(l, s.nodes) || onlyStated {
		gap.Kind = claim.KnewNoLeader
		// "Knew no leader" would be false of a paused leader, which still believed that it led, or of a node that was down.
		wasDown := func(n roster.NodeIndex) bool { return g.r.Down(n, s.from.At+threshold.TooLate) }
		if s.paused || slices.ContainsFunc(s.nodes, wasDown) {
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

// failsClients reports whether a voter keeps running until the end of the logs and leaves reads unanswered after the
// given time. That shows that the cluster is still in use, and is not being shut down.
func (g *Group) failsClients(voters claim.Nodes, since corrected.Time) bool {
	return slices.ContainsFunc(voters, func(v roster.NodeIndex) bool {
		later := func(reads claim.Claim) bool { return reads.To() > since }
		return g.r.Node(v).End == nil && slices.ContainsFunc(g.r.UnansweredReads(v), later)
	})
}

// explainUnlogged rewrites the claim about a gap that began when a leader resigned, if that leader's log has only
// warnings. Such a log would not show the next election, so the length of the gap is unknown. The new claim says only
// which peers the leader could not reach, and who campaigned afterwards.
func (g *Group) explainUnlogged(gap *Gap, s draftGap) {
	leader, at := s.noQuorum.resigned[0], s.noQuorum.at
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

// mayStillLead reports whether the previous leader may have kept leading during an apparent loss of quorum, because we
// lack that leader's lines from that time. A hole in the leader's log always leaves this possible. A log that is absent
// or ends early does so only while no majority of the voters has noticed the loss.
func (g *Group) mayStillLead(l *quorumLoss, noticed claim.Nodes) bool {
	if last := g.Latest(l.at); last != nil && !last.SteppedDown && g.inHole(last.Node, l.at) {
		return true
	}
	f := g.Follows.Before(l.at).Last()
	if f == nil || len(distinct(noticed)) > len(l.voters)/2 {
		return false
	}
	leader := g.r.Node(f.Peer)
	if !leader.HasLines {
		return true
	}
	return g.r.Last(f.Peer) < l.at && leader.End == nil
}

// omitted reports whether log lines are missing during a gap, in which case an election may have gone unseen.
func (g *Group) omitted(s draftGap) bool {
	during := corrected.Span{From: s.from.At, To: s.to.At}
	if s.open { // Lines that are missing shortly before the gap may also hide a new leader.
		during.From -= threshold.StormWindow
	}
	return len(s.nodes) > 0 && g.r.AnyOmits(s.nodes[0], during)
}

func (g *Group) inHole(n roster.NodeIndex, at corrected.Time) bool {
	_, found := g.r.Coverage(n).Hole(corrected.Span{From: at, To: at})
	return found
}

// whyUnanswered returns the error with which RPCs to the given peers failed in [from, to]. It returns "" unless the
// error is the same for all peers.
func (g *Group) whyUnanswered(peers claim.Nodes, from, to corrected.Time) claim.Quote {
	const maxLinesPerPeer = 20
	common := ""
	for _, p := range peers {
		failed := g.r.Reported(roster.None, p, unreached).Within(from, to)
		f := failed[:min(len(failed), maxLinesPerPeer)].Find(func(f *timeline.Fact) bool { return g.r.StatedReason(f) != "" })
		if f == nil {
			return ""
		}
		if common != "" && g.r.StatedReason(f) != common {
			return ""
		}
		common = g.r.StatedReason(f)
	}
	return claim.Quote(common)
}
