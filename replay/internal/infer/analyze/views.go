package analyze

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/pause"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// quorums lists the gaps in which there was no quorum.
func (j *pass) quorums(g *leadership.Group) {
	for _, gap := range slices.Concat(g.Gaps, g.Alone) {
		if len(gap.Why) > 0 {
			says := gap.Wrapped(claim.Because, "what", gap.Claim).With("why", gap.Why)
			j.add(check.LostQuorum, says).Routine = gap.Routine
		}
	}
}

// partitions yields the partitions that were inferred.
func (j *pass) partitions(yield func(*cause.Fault) bool) {
	for i := range j.Causes.Faults {
		if f := &j.Causes.Faults[i]; len(f.Others) > 0 && !f.Injected && f.Role != cause.Noted && !yield(f) {
			return
		}
	}
}

// isCutOff reports whether a node was on the smaller side of a partition that had begun at one moment and had not ended at another.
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

// cutOff tells each time of each partition, with the campaigns of the smaller side in the first group that has any.
func (j *pass) cutOff() {
	for f := range j.partitions {
		for _, s := range f.Spans {
			says := claim.New(claim.CutOffFrom).With("otherSide", f.Others).Of(f.Nodes...).Over(s).Known(f.Basis)
			for _, g := range j.Leadership.Groups {
				var leaders claim.Nodes
				for _, k := range g.CampaignsWithin(s.From.At, s.To.At-threshold.ReorderWindow*corrected.Time(numeric.Bit(!s.Open))) { // one just before its end was answered
					if start := g.Start(k); slices.Contains(f.Nodes, k.Node) && g.Attempt(k) {
						if says.Lines = append(says.Lines, start.Ref); g.Leading(start.At, f.Nodes...) != roster.None {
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

// doubtfulPauses tells what else explains the silences that only may have been pauses. Those of several that woke together are one.
func (j *pass) doubtfulPauses() {
	kinds := map[pause.Doubt]claim.Kind{pause.SlowDisk: claim.PausedOrSlowDisk, pause.Unnoticed: claim.PausedUnnoticed, pause.HeldBack: claim.PausedOrHeldBack,
		pause.AllHeldBack: claim.PausedOrAllHeldBack, pause.Bystander: claim.PausedOrIdle, pause.Lossy: claim.PausedOrLossy, pause.CutOff: claim.PausedOrCutOff}
	var all []claim.Claim
	for _, p := range j.Pauses.All {
		says := claim.New(kinds[p.Doubt]).Of(p.Node).Over(p.Span()).By(p.Refs...).
			With("unread", claim.Exactly(p.Unread)).
			With("patience", claim.Exactly(p.Patience)).
			With("alone", claim.Flag(len(j.Logged(p.Node)) == 1))
		if f := j.Own(p.Node).From(p.To).First(); f != nil && p.Doubt == pause.HeldBack {
			says = says.By(f.Ref)
		}
		if n := len(all) - 1; n >= 0 && p.Doubt >= pause.AllHeldBack && all[n].Kind == says.Kind && max(all[n].To().Sub(p.To), p.To.Sub(all[n].To())) <= threshold.WakeWindow {
			all[n] = all[n].Of(append(all[n].Nodes, p.Node)...).By(p.Refs...)
		} else if says.Kind != claim.None {
			all = append(all, says)
		}
	}
	for _, says := range all {
		j.add(check.DoubtfulPause, says)
	}
}
