package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// storm is a series of campaigns during which nobody won an election.
type storm struct {
	run    []*election.Campaign
	rounds []corrected.Time // rounds holds the start time of each round of campaigns.
	leader roster.NodeIndex // leader is the node that kept leading during the storm, or None.
}

// storms reports election storms: at least three rounds of campaigns without a winner or a change of leader, where any
// three consecutive rounds fall within 30 s. Campaigns that start within an election timeout form one round, because
// all followers may campaign at once when they lose their leader.
//
// The group may still have a leader during a storm. For example, a replica that was removed from its group campaigns
// until it learns of its removal.
func (j *pass) storms(g *leadership.Group) {
	var s storm
	flush := func() {
		if len(s.rounds) >= threshold.StormRounds {
			j.reportStorm(g, s)
		}
		s = storm{}
	}
	for _, k := range g.Campaigns {
		at := g.Start(k).At
		if !g.Attempt(k) || j.isCutOff(k.Node, at, at-1) { // The finding about a partition covers its campaigns.
			continue
		}
		if k.Won && !k.Pre {
			flush()
			continue
		}
		leader := g.Leading(at)
		if n := len(s.run); n > 0 {
			last := s.run[n-1]
			w, ok := g.WinAbove(g.Start(last).At, 0)
			someoneWon := ok && w.At <= at
			// A storm ends when somebody wins or the leader changes. It also ends when the candidate goes back to
			// following its old leader, which is possible because a failed pre-election deposes nobody.
			if someoneWon || leader != s.leader || g.Followed(last.Node, g.Start(last).At, at) {
				flush()
			}
		}
		if n := len(s.rounds); n > 0 && at.Sub(s.rounds[n-1]) < threshold.TooLate {
			s.run = append(s.run, k)
			continue
		}
		n := len(s.rounds)
		if n+1 >= threshold.StormRounds && at.Sub(s.rounds[n+1-threshold.StormRounds]) > threshold.StormWindow {
			last := s.lastRound(j)
			flush()
			if n < threshold.StormRounds {
				s = last
			}
		}
		s.run, s.rounds, s.leader = append(s.run, k), append(s.rounds, at), leader
	}
	flush()
}

// lastRound returns a new storm that holds only this storm's last round of campaigns.
func (s *storm) lastRound(j *pass) storm {
	n := len(s.rounds) - 1
	i, _ := slices.BinarySearchFunc(s.run, s.rounds[n], func(k *election.Campaign, at corrected.Time) int {
		return cmp.Compare(j.Facts[k.Start].At, at)
	})
	return storm{run: slices.Clone(s.run[i:]), rounds: []corrected.Time{s.rounds[n]}, leader: s.leader}
}

func (j *pass) reportStorm(g *leadership.Group, s storm) {
	first, last := g.Start(s.run[0]).At, g.Start(s.run[len(s.run)-1]).At
	says, to, until := claim.New(claim.Storm).In(g.Group), last, j.Leadership.End(g.Cluster)
	if w, ok := g.WinAbove(last, 0); ok {
		until = w.At
	}
	low, high, pre := s.run[0].Term, s.run[0].Term, 0
	for _, k := range s.run {
		low, high, pre = min(low, k.Term), max(high, k.Term), pre+numeric.Bit(k.Pre)
		says.Lines, says.Nodes = append(says.Lines, g.Start(k).Ref), append(says.Nodes, k.Node)
		if d := g.Decision(k); d != nil && d.At <= until {
			to, says.Lines = max(to, d.At), append(says.Lines, d.Ref)
		}
	}
	terms := claim.New(claim.Terms).
		With("onlyPre", claim.Flag(pre == len(s.run))).
		With("oneTerm", claim.Flag(low == high)).
		With("firstTerm", claim.Number(low)).
		With("lastTerm", claim.If(low < high, claim.Number(high))).
		With("preElections", claim.If(pre < len(s.run), claim.Counted(pre)))
	says = says.With("count", claim.Counted(len(s.run))).With("within", claim.Exactly(last.Sub(first))).
		With("terms", claim.If(high > 0, terms))
	says = withOutcome(j.Record, g, says.During(first, to), g.VotersOf(s.run[0]), low, high)
	if s.leader != roster.None && !slices.Contains(says.Nodes, s.leader) {
		says = says.With("leader", claim.New(claim.LedAllThatTime).Of(s.leader).During(first, to))
	}
	j.add(check.ElectionStorm, says).Routine = g.Planned(g.VotersOf(s.run[0]), first)
}

// withOutcome adds to a claim about campaigns what became of the terms in [low, high]. If a node other than the claim's
// candidates won one, it is named as the winner. The claim says "nobody won" only if every voter's log is complete,
// since a missing line could hide a winner. If no voters are given, all peers count as voters.
func withOutcome(r *evidence.Record, g *leadership.Group, says claim.Claim, voters claim.Nodes, low, high uint64) claim.Claim {
	if w, ok := g.WinAbove(says.From(), max(1, low)-1); ok && w.Term <= high {
		if !slices.Contains(says.Nodes, w.Node) {
			says = says.With("winner", claim.Nodes{w.Node}).With("wonTerm", claim.Number(w.Term)).By(w.By)
		}
		return says
	}
	if len(voters) == 0 {
		voters = r.Peers(says.Nodes[0])
	}
	lacking, _ := r.Uncovered(slices.Concat(voters, says.Nodes), corrected.Span{From: says.From(), To: says.To()})
	// If a voter's log ends before the storm, that voter may have won after its log was collected.
	endsEarly := func(n roster.NodeIndex) bool { return r.Last(n) < says.From() && r.Node(n).End == nil }
	known := len(lacking) == 0 && len(voters) > 1 && !slices.ContainsFunc(voters, endsEarly)
	return says.With("voters", voters).With("nobodyWon", claim.Flag(known))
}
