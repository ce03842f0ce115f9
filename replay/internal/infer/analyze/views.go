package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// quorums reports the intervals in which a Raft group had no quorum. A cluster that was created anew has no quorum to
// lose before its first leader.
func (j *pass) quorums(g *leadership.Group) {
	for _, gap := range slices.Concat(g.Gaps, g.Alone) {
		awaitsFirstLeader := j.Causes.FormingAnew(g.Cluster, gap.From()) && j.Causes.FormingAnew(g.Cluster, gap.To())
		if len(gap.Why) > 0 && !awaitsFirstLeader {
			says := gap.Wrapped(claim.Because, "what", gap.Claim).With("why", gap.Why)
			j.add(check.LostQuorum, says).Routine = gap.Routine
		}
	}
}

// partitions yields the network partitions that were inferred from the logs, as opposed to those that a test injected.
func (j *pass) partitions(yield func(*cause.Fault) bool) {
	for i := range j.Causes.Faults {
		f := &j.Causes.Faults[i]
		if len(f.Others) == 0 || f.Injected || f.Role == cause.Noted {
			continue
		}
		if !yield(f) {
			return
		}
	}
}

// isCutOff reports whether a node was on the smaller side of a partition. The partition must have begun by the first of
// the given times, and must have lasted beyond the second.
func (j *pass) isCutOff(n roster.NodeIndex, begun, notEnded corrected.Time) bool {
	if j.cutOffs == nil {
		spans := map[roster.NodeIndex][]corrected.Span{}
		for f := range j.partitions {
			for _, s := range f.Spans {
				for _, n := range f.Nodes {
					spans[n] = append(spans[n], corrected.Span{From: s.From.At, To: s.To.At})
				}
			}
		}
		j.cutOffs = map[roster.NodeIndex]timeline.Spans{}
		for n := range spans {
			j.cutOffs[n] = timeline.NewSpans(spans[n])
		}
	}
	_, ok := j.cutOffs[n].Open(begun, notEnded)
	return ok
}

// cutOff reports each interval of each network partition. It includes the campaigns on the smaller side, taken from the
// first Raft group that has any.
func (j *pass) cutOff() {
	for f := range j.partitions {
		for _, s := range f.Spans {
			says := claim.New(claim.CutOffFrom).With("otherSide", f.Others).Of(f.Nodes...).Over(s).Known(f.Basis)
			if s.From.Bound == claim.Noticed && len(f.Spans) == 1 { // Its two ends then give no duration.
				says = says.With("lasted", f.Value("lasted"))
			}
			until := s.To.At
			if !s.Open {
				// Leave out campaigns that began just before the partition healed, because their requests got through.
				until -= threshold.ReorderWindow
			}
			for _, g := range j.Leadership.Groups {
				var leaders claim.Nodes
				for _, k := range g.CampaignsWithin(s.From.At, until) {
					if start := g.Start(k); slices.Contains(f.Nodes, k.Node) && g.Attempt(k) {
						says.Lines = append(says.Lines, start.Ref)
						if g.Leading(start.At, f.Nodes...) != roster.None {
							leaders = append(leaders, g.Leading(start.At, f.Nodes...))
						}
					}
				}
				if len(says.Lines) > 0 {
					says = says.As(claim.CutOffCampaigning).In(g.Group).
						With("count", claim.Counted(len(says.Lines))).
						With("leaders", leaders)
					break
				}
			}
			j.add(check.CutOff, says.By(f.Lines...)).Fault = f
		}
	}
}

// doubtfulPauses reports the silences in logs that may have been pauses, and says what else could explain each. Some
// explanations, such as a network cut, can apply to several nodes at once. Silences that share such an explanation and
// ended together form one finding.
func (j *pass) doubtfulPauses() {
	kinds := map[pause.Doubt]claim.Kind{
		pause.SlowDisk:    claim.PausedOrSlowDisk,
		pause.Unnoticed:   claim.PausedUnnoticed,
		pause.HeldBack:    claim.PausedOrHeldBack,
		pause.AllHeldBack: claim.PausedOrAllHeldBack,
		pause.Bystander:   claim.PausedOrIdle,
		pause.Lossy:       claim.PausedOrLossy,
		pause.CutOff:      claim.PausedOrCutOff,
	}
	var all []claim.Claim
	for _, p := range j.Pauses.All {
		says := claim.New(kinds[p.Doubt]).Of(p.Node).Over(p.Span()).By(p.Refs...).
			With("unread", claim.Exactly(p.Unread)).
			With("patience", claim.Exactly(p.Patience)).
			With("alone", claim.Flag(len(j.Logged(p.Node)) == 1))
		if f := j.Own(p.Node).From(p.To).First(); f != nil && p.Doubt == pause.HeldBack {
			says = says.By(f.Ref)
		}
		n := len(all) - 1
		sharesDoubt := n >= 0 && p.Doubt >= pause.AllHeldBack && all[n].Kind == says.Kind
		if sharesDoubt && max(all[n].To().Sub(p.To), p.To.Sub(all[n].To())) <= threshold.WakeWindow {
			all[n] = all[n].Of(append(all[n].Nodes, p.Node)...).By(p.Refs...)
		} else if says.Kind != claim.None {
			all = append(all, says)
		}
	}
	for _, says := range all {
		j.add(check.DoubtfulPause, says)
	}
}
