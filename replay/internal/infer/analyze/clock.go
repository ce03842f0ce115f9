package analyze

import (
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// clockDoubts reports the sets of nodes whose clocks could be aligned only by ignoring some lines, or not at all.
func (j *pass) clockDoubts() {
	var components []int
	byComponent := map[int][]align.Outlier{}
	for _, d := range j.Outliers {
		if len(byComponent[d.Component]) == 0 {
			components = append(components, d.Component)
		}
		byComponent[d.Component] = append(byComponent[d.Component], d)
	}
	for _, k := range components {
		j.add(check.ClockUnrepairable, j.clockDoubt(byComponent[k]))
	}
}

// clockDoubt builds the claim about pairs of lines in which an effect precedes its cause. It says by how much in the
// worst pair, and which node's clock may be wrong.
func (j *pass) clockDoubt(all []align.Outlier) claim.Claim {
	const maxPairsShown = 20
	says, from, to := claim.New(claim.LinesSetAside), corrected.Time(timeline.Forever), evidence.Dawn
	worst, worstBy := all[0], int64(0)
	for n, d := range all {
		before, after := j.Corrected(d.Nodes[0], d.Raw[0]), j.Corrected(d.Nodes[1], d.Raw[1])
		from, to = min(from, before, after), max(to, before, after)
		says.Nodes = append(says.Nodes, d.Nodes[:]...)
		if n < maxPairsShown {
			says.Lines = append(says.Lines, d.Before, d.After)
		}
		if before.Sub(after) > worstBy {
			worst, worstBy = d, before.Sub(after)
		}
		if d.Contradictory {
			says.Kind = claim.ClocksContradict
		}
	}
	wrong := claim.New(claim.LineTooEarly).Of(worst.Nodes[:]...).With("early", claim.Exactly(worstBy))
	if len(all) > 1 {
		wrong = wrong.As(claim.LinesTooEarly).With("count", claim.Counted(len(all)))
	}
	whose := claim.New(claim.EitherClock).Of(worst.Nodes[:]...)
	if n, ok := suspect(all); ok {
		whose = claim.New(claim.SuspectClock).Of(n)
	}
	sorting.Sort(says.Nodes)
	return says.With("what", wrong).With("clock", whose).During(from, to)
}

// suspect returns the node whose clock is probably wrong, because it is the only node involved in all the outliers.
func suspect(all []align.Outlier) (node roster.NodeIndex, ok bool) {
	for _, n := range all[0].Nodes {
		if !slices.ContainsFunc(all, func(d align.Outlier) bool { return d.Nodes[0] != n && d.Nodes[1] != n }) {
			if ok {
				return roster.None, false
			}
			node, ok = n, true
		}
	}
	return node, ok
}

// clockSteps reports the clock steps that were inferred from messages between nodes. The reader needs to know of them,
// because no line states them and the times of all later lines were adjusted.
func (j *pass) clockSteps() {
	for i, s := range j.Fit.Steps {
		if j.Trusted[j.Fit.Lines[s.Node].Component] || j.Fit.Slewed(i) {
			continue
		}
		n, last := j.Timing.NodeOf[s.Node], i
		by, most := s.JumpUS, math.Abs(s.JumpUS)
		// Report repeated steps in the same direction as one gradual adjustment.
		for last+1 < len(j.Fit.Steps) && j.Fit.Slewed(last+1) {
			last++
			by, most = by+j.Fit.Steps[last].JumpUS, max(most, math.Abs(j.Fit.Steps[last].JumpUS))
		}
		end, jump := j.Fit.Steps[last], claim.Length{US: int64(math.Abs(by)), Bound: claim.About}
		says := claim.New(claim.ClockSlewed).
			With("forward", claim.Flag(by >= 0)).
			With("jump", jump).
			With("steps", claim.Counted(last-i+1)).
			With("off", claim.Exactly(int64(most)))
		if last == i {
			if !math.IsInf(s.BoundUS, 0) {
				jump.Off, jump.Bound = int64(math.Ceil(s.BoundUS)), claim.Exact
			}
			says = claim.New(claim.ClockSet).With("forward", claim.Flag(by >= 0)).With("jump", jump)
		}
		from, to := corrected.Time(j.Fit.Correct(s.Node, s.After)), corrected.Time(j.Fit.Correct(end.Node, end.At))
		j.add(check.ClockStep, says.Of(n).During(from, to).
			By(j.linesAroundStep(n, s.After, s.At)...).
			By(j.linesAroundStep(n, end.After, end.At)...))
	}
}

// disorders reports the places where the timestamps of a file go back.
func (j *pass) disorders() {
	for i, l := range j.Roster.Logs {
		n, ok := j.Roster.Index[l.SoleWriter]
		for _, d := range l.Disorders {
			if !ok {
				continue
			}
			at := j.Corrected(n, l.Stamp(d.Earliest))
			j.add(check.ClockStep, claim.New(claim.OutOfOrder).Of(n).During(at, at).
				With("jump", claim.Exactly(d.Latest-d.Earliest)).
				By(logfile.Ref{Log: int32(i), Line: int32(d.Before)}, logfile.Ref{Log: int32(i), Line: int32(d.Line)}))
		}
	}
}

// backSteps reports the clocks that were set back between two processes. The step is the jump of the timestamps plus the
// time that really passed between the two lines, which messages between nodes may reveal.
func (j *pass) backSteps() {
	for i, l := range j.Roster.Logs {
		n, ok := j.Roster.Index[l.SoleWriter]
		for _, s := range l.BackSteps {
			if !ok {
				continue
			}
			at, last := j.Corrected(n, s.At), slices.Index(j.Roster.Logs, s.From)
			idle, off, known := j.IdleAt(n, s.At)
			by := claim.Exactly(s.By + idle)
			if !s.Whole && known {
				by.Off = off
			} else if !s.Whole {
				by.Bound = claim.Lower
			}
			says := claim.New(claim.ClockSetBack).
				With("jump", by).
				Of(n).During(min(at, at.Add(-idle)), at).
				By(logfile.Ref{Log: int32(last), Line: int32(s.Before)}, logfile.Ref{Log: int32(i), Line: int32(s.Line)})
			j.add(check.ClockStep, says)
		}
	}
}

// linesAroundStep returns a node's last line before a clock step and its first line after the step. The step is known
// to lie between the two given timestamps, which are on the node's own clock.
func (j *pass) linesAroundStep(n roster.NodeIndex, after, at int64) (refs []logfile.Ref) {
	var last, first *timeline.Fact
	for _, f := range j.Own(n) {
		isLatest := last == nil || stepTime(f) >= stepTime(last)
		if stepTime(f) <= after && isLatest {
			last = f
		}
		isEarliest := first == nil || stepTime(f) < stepTime(first)
		if stepTime(f) >= at && isEarliest {
			first = f
		}
	}
	for _, f := range []*timeline.Fact{last, first} {
		if f != nil {
			refs = append(refs, f.Ref)
		}
	}
	return refs
}

// stepTime returns a fact's timestamp as package align used it to locate clock steps. A node may log an accepted
// connection late, so such a line counts as align.AcceptDelay earlier.
func stepTime(f *timeline.Fact) int64 {
	if f.Kind == text.Accepts {
		return f.Raw - align.AcceptDelay
	}
	return f.Raw
}
