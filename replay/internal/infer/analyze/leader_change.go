package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// deposedLeaders finds leaders that ran and had to step down for a term that nobody won: the disruption that pre-votes prevent.
func (j *pass) deposedLeaders(g *leadership.Group) {
	terms := map[roster.NodeIndex]uint64{} // in which each leads, by its own lines
	told := evidence.Dawn
	for _, f := range g.Raft {
		if f.Says(text.RoleIs) {
			terms[f.Node] = f.Statement.Term * uint64(numeric.Bit(f.Statement.Role == trace.Leader))
		}
		if !f.Says(text.HearsTerm) || f.Peer == roster.None {
			continue
		}
		own, higher := terms[f.Node], f.Statement.Term
		if w, ok := g.Won(f.Statement.Index); ok && w.Node == f.Node && !j.Started(f.Node, w.At, f.At) {
			own = f.Statement.Index // its log may begin after it won
		}
		delete(terms, f.Node)
		if w, won := g.WinAbove(evidence.Dawn, own); own > 0 && higher > own && !(won && (w.Term <= higher || w.At < f.At)) && j.Pauses.Woke(f.Node, f.At) == nil {
			j.deposed(g, f, own)
			told = f.At
		}
	}
	j.lastStepDown(g, told)
}

// lastStepDown finds a leader that gave way to a newer term after some time, and has no successor in the logs.
func (j *pass) lastStepDown(g *leadership.Group, after corrected.Time) {
	for i, f := range slices.Backward(g.Raft) {
		showsLeader := f.Says(text.RoleIs) && f.Statement.Role == trace.Leader || f.Says(text.LeaderIs) && f.Peer != roster.None
		if f.At <= after || showsLeader {
			return
		}
		rival, lines := roster.None, []logfile.Ref{f.Ref}
		switch {
		case f.Says(text.HearsTerm) && f.Statement.Term == 0: // only a leader of hashicorp/raft logs that
			if !statedOtherReason(g.Raft[:i], f.Node) {
				rival = f.Peer
			}
		case f.Says(text.StepsDown) && f.Statement.Reason == text.NoReason:
			if lost := lostElection(g.Raft[i:], f.Statement.Term+1); lost != nil {
				rival, lines = lost.Node, append(lines, lost.Ref)
			}
		}
		if rival != roster.None && rival != f.Node && !j.Causes.Calm(g.Cluster, f.At) && j.Pauses.Woke(f.Node, f.At) == nil {
			outsider := j.lately(f, func(l *timeline.Fact) bool {
				return l.Statement.Reason == text.ReasonUnknownCandidate && l.Peer == rival
			})
			says := claim.New(claim.SteppedDownForTerm).Of(f.Node, rival).In(g.Group).During(f.At, f.At).By(lines...).
				With("term", claim.If(f.Statement.Term > 0, claim.Number(f.Statement.Term))).
				With("outsider", claim.Flag(outsider)).
				With("lost", claim.Flag(len(lines) > 1))
			j.add(check.LeaderDeposed, says)
			return
		}
	}
}

// statedOtherReason reports whether a node's last step-down among some lines gives its own reason, and it has not led since.
func statedOtherReason(lines evidence.Series, n roster.NodeIndex) bool {
	for _, f := range slices.Backward(lines) {
		switch {
		case f.Node != n:
		case f.Says(text.RoleIs) && f.Statement.Role == trace.Leader:
			return false
		case f.Says(text.StepsDown) && f.Statement.Reason != text.NoReason:
			return true
		}
	}
	return false
}

// lostElection returns the line, soon after the first of some, in which a candidate says that it has lost a term.
func lostElection(lines evidence.Series, term uint64) *timeline.Fact {
	return lines.Within(lines[0].At, lines[0].At+threshold.TooLate).Find(func(f *timeline.Fact) bool {
		return f.Says(text.Decided) && !f.Statement.Won && !f.Statement.Pre && f.Statement.Term == term
	})
}

// deposed tells why a leader heard of a higher term.
func (j *pass) deposed(g *leadership.Group, heard *timeline.Fact, term uint64) {
	to := heard.At
	says := claim.New(claim.Deposed).Of(heard.Node, heard.Peer).In(g.Group).By(heard.Ref).
		With("higherTerm", claim.Number(heard.Statement.Term)).
		With("term", claim.Number(term))
	if start := g.Election(heard.Peer, heard.Statement.Term); start != nil {
		if j.Pauses.At(heard.Node, start.At) != nil || j.urged(start) {
			return
		}
		preVote := j.lately(start, func(f *timeline.Fact) bool { return f.Statement.Pre })
		says = says.As(claim.DeposedByCampaign).With("noPreVote", claim.Flag(!preVote)).By(start.Ref)
	}
	if w, ok := g.WinAbove(heard.At, 0); ok {
		if w.At.Sub(heard.At) < threshold.WakeWindow { // it only read its calls in that order
			return
		}
		says, to = says.By(w.By), w.At
	}
	j.add(check.LeaderDeposed, says.During(heard.At, to))
}

// lately reports whether a node stated something of the same group within an election timeout before one of its facts.
func (j *pass) lately(before *timeline.Fact, is func(*timeline.Fact) bool) bool {
	return nil != j.Own(before.Node).Within(before.At-threshold.TooLate, before.At).Find(func(f *timeline.Fact) bool { return f.Statement.Group == before.Statement.Group && is(f) })
}

// urged reports whether a candidate was told by its leader to campaign.
func (j *pass) urged(start *timeline.Fact) bool {
	return j.lately(start, func(f *timeline.Fact) bool { return f.Kind == text.Urged })
}

// leaderChurn finds times in which a group got a new leader again and again. Changes that a pause, a restart or a handover explains
// are told as those.
func (j *pass) leaderChurn(g *leadership.Group) {
	var run []timeline.Win
	for i := 1; i < len(g.Wins); i++ {
		before, w := g.Wins[i-1], g.Wins[i]
		stop, start := j.StopBefore(before.Node, w.At), g.Election(w.Node, w.Term)
		if j.Pauses.During(before.Node, w.At, before.At) != nil || stop != nil && stop.Next > before.At || start != nil && j.urged(start) {
			continue
		}
		if len(run) > 0 && w.At.Sub(run[len(run)-1].At) > 2*episodeGap {
			j.churned(g, run)
			run = nil
		}
		run = append(run, w)
	}
	j.churned(g, run)
}

func (j *pass) churned(g *leadership.Group, wins []timeline.Win) {
	const often = 5
	if len(wins) < often {
		return
	}
	first, last := wins[0], wins[len(wins)-1]
	says := claim.New(claim.Churn).In(g.Group).During(first.At, last.At)
	var between []int64
	for i, w := range wins {
		if i > 0 {
			between = append(between, w.At.Sub(wins[i-1].At))
		}
		if i < threshold.MaxNames {
			says.Nodes, says.Lines = append(says.Nodes, w.Node), append(says.Lines, w.By)
		}
	}
	says = says.With("count", claim.Counted(len(wins))).
		With("median", claim.Exactly(numeric.Median(between))).
		With("firstTerm", claim.Number(first.Term)).
		With("lastTerm", claim.Number(last.Term))
	j.add(check.LeaderChurn, says)
}

// handovers tells when a leader of etcd was told to hand its place to another member. One that stops does so by itself.
func (j *pass) handovers(n roster.NodeIndex) {
	for _, f := range j.Stated(n, evidence.Transfers) {
		says := claim.New(claim.HandoverFailed).Of(n)
		if f.Peer != roster.None {
			says = claim.New(claim.HandoverOrdered).Of(n, f.Peer)
		}
		if len(j.Stated(n, evidence.Stopping).Within(f.At-threshold.ShutdownTime, f.At)) == 0 {
			j.add(check.Handover, says.During(f.At, f.At).By(f.Ref))
		}
	}
}
