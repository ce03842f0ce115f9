package analyze

import (
	"math"
	"slices"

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

// clockDoubts finds the groups of nodes whose clocks could not be brought together without setting lines aside, or not
// at all.
func (j *pass) clockDoubts() {
	var components []int
	of := map[int][]align.Outlier{} // by component, those of what was to be taken up
	for _, d := range j.Outliers {
		if len(of[d.Component]) == 0 {
			components = append(components, d.Component)
		}
		of[d.Component] = append(of[d.Component], d)
	}
	for _, k := range components {
		j.add(check.ClockUnrepairable, j.clockDoubt(of[k]))
	}
}

// clockDoubt says of pairs of lines that the clocks do not explain what is wrong with them, how far, and whose clock it may be.
func (j *pass) clockDoubt(all []align.Outlier) claim.Claim {
	const most = 20 // pairs of lines to show
	says, from, to := claim.New(claim.LinesSetAside), corrected.Time(timeline.Forever), evidence.Dawn
	worst, far := all[0], int64(0)
	for n, d := range all {
		before, after := j.Corrected(d.Nodes[0], d.Raw[0]), j.Corrected(d.Nodes[1], d.Raw[1])
		if from, to, says.Nodes = min(from, before, after), max(to, before, after), append(says.Nodes, d.Nodes[:]...); n < most {
			says.Lines = append(says.Lines, d.Before, d.After)
		}
		if before.Sub(after) > far {
			worst, far = d, before.Sub(after)
		}
		if d.Contradictory {
			says.Kind = claim.ClocksContradict
		}
	}
	wrong := claim.New(claim.LineTooEarly).Of(worst.Nodes[:]...).With("early", claim.Exactly(far))
	if len(all) > 1 {
		wrong = wrong.As(claim.LinesTooEarly).With("count", claim.Counted(len(all)))
	}
	whose := claim.New(claim.EitherClock).Of(worst.Nodes[:]...)
	if n, ok := suspect(all); ok {
		whose = claim.New(claim.SuspectClock).Of(n)
	}
	slices.Sort(says.Nodes)
	return says.With("what", wrong).With("clock", whose).During(from, to)
}

// suspect returns the one node that is in all of several pairs of lines.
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

// clockSteps tells of clocks that were set while a node ran. No line says so, and all that it wrote afterwards is moved.
func (j *pass) clockSteps() {
	for i, s := range j.Fit.Steps {
		if j.Trusted[j.Fit.Lines[s.Node].Component] || j.Fit.Slewed(i) {
			continue
		}
		n, last := j.Timing.NodeOf[s.Node], i
		by, most := s.JumpUS, math.Abs(s.JumpUS)
		for last+1 < len(j.Fit.Steps) && j.Fit.Slewed(last+1) { // the clock went the same way again and again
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
		j.add(check.ClockStep, says.Of(n).During(corrected.Time(j.Fit.Correct(s.Node, s.After)), corrected.Time(j.Fit.Correct(end.Node, end.At))).
			By(j.beside(n, s.After, s.At)...).By(j.beside(n, end.After, end.At)...))
	}
}

// backSteps tells of the steps back that a file shows by itself. How long its process was silent there messages may tell.
func (j *pass) backSteps() {
	for i, l := range j.Roster.Logs {
		n, ok := j.Roster.Index[l.SoleWriter]
		for _, s := range l.BackSteps {
			if !ok || s.By == 0 || s.Again {
				continue
			}
			at := j.Corrected(n, s.At)
			last := i
			if s.From != nil {
				last = slices.Index(j.Roster.Logs, s.From)
			}
			idle, off, known := j.IdleAt(n, s.At)
			by := claim.Exactly(s.By + idle)
			if !s.Whole && known {
				by.Off = off
			} else if !s.Whole {
				by.Bound = claim.Lower
			}
			says := claim.New(claim.ClockSetBack).
				With("jump", by).
				With("sameProcess", claim.Flag(s.From == nil)).
				Of(n).During(min(at, at.Add(-idle)), at).
				By(logfile.Ref{Log: int32(last), Line: int32(s.Before)}, logfile.Ref{Log: int32(i), Line: int32(s.Line)})
			j.add(check.ClockStep, says)
		}
	}
}

// beside returns the last line of a node by which its clock was judged up to a stamp, and the first one from another on.
func (j *pass) beside(n roster.NodeIndex, after, at int64) (refs []logfile.Ref) {
	var last, first *timeline.Fact
	for _, f := range j.Own(n) {
		if stepTime(f) <= after && (last == nil || stepTime(f) >= stepTime(last)) {
			last = f
		}
		if stepTime(f) >= at && (first == nil || stepTime(f) < stepTime(first)) {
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

// stepTime returns the stamp of a fact by which its clock was judged.
func stepTime(f *timeline.Fact) int64 {
	if f.Kind == text.Accepts {
		return f.Raw - align.AcceptDelay
	}
	return f.Raw
}
