package cause

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// sameMoment is how far apart two times may be and still count as simultaneous.
const sameMoment = 2 * threshold.TooLate

// merge first joins the faults that several nodes had at once, then the faults that recurred, and then overlapping slow
// disks.
func (f *accumulator) merge(faults []Fault) []Fault {
	faults = merged(faults, absorbSimultaneous)
	faults = merged(faults, absorbRecurring)
	faults = merged(faults, absorbInterleaved)
	for i := range faults {
		if fault := &faults[i]; len(fault.diskLines) > 0 {
			f.describeDisk(fault)
		}
	}
	return faults
}

// absorbInterleaved merges the second fault into the first if both are about slow disks, share a node and overlap in
// time. If they were reported separately, each would count only some of the slow syncs of its period.
func absorbInterleaved(first, next *Fault) bool {
	if len(first.diskLines) == 0 || next.From() > first.To() || !first.Shares(next.Nodes) {
		return false
	}
	all := slices.Concat(first.Spans, next.Spans)
	sorting.SortStableFunc(all, func(a, b claim.Span) int { return cmp.Compare(a.From.At, b.From.At) })
	first.Spans = nil
	for _, s := range all {
		if n := len(first.Spans); n == 0 || s.From.At > first.Spans[n-1].To.At {
			first.Spans = append(first.Spans, s)
		} else if s.To.At > first.Spans[n-1].To.At {
			first.Spans[n-1].To = s.To
		}
	}
	for _, n := range next.Nodes {
		first.Nodes = withNode(slices.Clip(first.Nodes), n)
	}
	return true
}

// merged sorts faults by their start times, and combines those that belong together. It calls absorb for each fault and
// each recent fault of the same kind. If the two belong together, absorb must extend the earlier fault's nodes and
// times, and return true.
func merged(faults []Fault, absorb func(first, next *Fault) bool) (all []Fault) {
	const recent = 32
	sorting.SortStableFunc(faults, byBeginning)
next:
	for _, next := range faults {
		for i := len(all) - 1; i >= max(0, len(all)-recent); i-- {
			first := &all[i]
			absorbed := sameKind(first, &next) && absorb(first, &next)
			if absorbed {
				room := max(0, threshold.MaxRefs-len(first.Lines))
				first.Claim = first.By(next.Lines[:min(len(next.Lines), room)]...).Known(max(first.Basis, next.Basis))
				first.diskLines = append(first.diskLines, next.diskLines...)
				first.Findings = append(first.Findings, next.Findings...)
				continue next
			}
		}
		all = append(all, next)
	}
	return all
}

func sameKind(a, b *Fault) bool {
	sameCause := a.Kind == b.Kind && a.Reason == b.Reason && slices.Equal(a.Candidates, b.Candidates)
	return sameCause && a.Unconfirmed == b.Unconfirmed && a.Cluster == b.Cluster && a.Role == b.Role
}

// absorbSimultaneous merges the second fault into the first if they hit different nodes at the same time. It reports
// whether it merged them.
func absorbSimultaneous(first, next *Fault) bool {
	if len(first.Details) > 0 || len(first.Spans)+len(next.Spans) > 2 || first.Role == Noted {
		return false
	}
	one, other := first.Spans[0], next.Spans[0]
	beganTogether := distance(next.Began(), first.Began()) <= sameMoment
	resumedTogether := first.Cause == report.CausePause && distance(one.To, other.To) <= threshold.PromptRead
	near := beganTogether || resumedTogether
	if !near || other.From.At >= one.To.At || first.Shares(next.Nodes) {
		return false
	}
	if first.nodeSpecific || next.nodeSpecific {
		return false
	}
	if len(first.Parts) == 0 {
		first.Parts = []Fault{*first}
	}
	first.Parts = append(first.Parts, *next)
	first.Claim = first.Over(hull(one, other)).With("outOfService", nil)
	first.Nodes = slices.Concat(first.Nodes, next.Nodes)
	sorting.Sort(first.Nodes)
	return true
}

// absorbRecurring merges the second fault into the first if it is the same fault coming back soon, as with a flapping
// link or a start that keeps failing.
func absorbRecurring(first, next *Fault) bool {
	soon := min(first.recurWindow, next.recurWindow) != 0 && next.From().Sub(first.To()) <= first.recurWindow
	samePlace := slices.Equal(first.Nodes, next.Nodes) && slices.Equal(first.Links, next.Links)
	differentSpeed := first.Role != Noted && max(first.Sync, next.Sync) > 4*min(first.Sync, next.Sync)
	if !soon || !samePlace || differentSpeed {
		return false
	}
	if last := &first.Spans[len(first.Spans)-1]; next.From() >= last.To.At {
		first.Spans = append(first.Spans, next.Spans...)
	} else if s := next.Span(); s.To.At > last.To.At {
		last.To, last.Open = s.To, s.Open
	}
	first.Claim = first.With("startFailed", next.Value("startFailed"))
	first.Parts, first.ready = nil, next.ready
	return true
}

func distance(a, b claim.Moment) int64 { return max(a.At.Sub(b.At), b.At.Sub(a.At)) }

// hull returns the span that covers two spans. The error bound of each end grows to include the other span's end.
func hull(a, b claim.Span) claim.Span {
	end := func(outer, inner claim.Moment) claim.Moment {
		outer.Off = max(outer.Off, distance(outer, inner)+inner.Off)
		if outer.Bound != inner.Bound {
			outer.Bound = claim.About
		}
		return outer
	}
	if b.From.At < a.From.At {
		a.From, b.From = b.From, a.From
	}
	if b.To.At > a.To.At {
		a.To, b.To = b.To, a.To
	}
	return claim.Span{From: end(a.From, b.From), To: end(a.To, b.To), Open: a.Open || b.Open}
}

// Each returns one fault for each node if several nodes failed at once. Otherwise it returns just this fault.
func (f *Fault) Each() []Fault {
	if len(f.Parts) > 0 {
		return f.Parts
	}
	return []Fault{*f}
}

// Claims returns the claims that describe the given faults, which must be sorted by time. Similar faults share one
// claim, as in "A and B were paused for 3 s", provided that it is true of each node. Set the flag dated if the sentence
// will give a start time. Faults then share a claim only if they also began together.
func Claims(faults []*Fault, dated bool) (all claim.Claims) {
	for _, fault := range faults {
		for _, f := range fault.Each() {
			i := slices.IndexFunc(all, func(c claim.Claim) bool {
				startFits := !dated || distance(c.Span().From, f.Span().From) <= sameMoment
				return startFits && alike(&c, &f)
			})
			if i < 0 {
				all = append(all, f.Claim)
				continue
			}
			a, b := all[i].Span(), f.Span()
			both := hull(a, b)
			if !both.Open && both.Length().Bound == claim.Lower {
				// "At least this long" must be true of each node, so use the shorter duration.
				both.To.At = both.From.At.Add(min(a.Length().US, b.Length().US))
			}
			all[i] = all[i].Of(slices.Concat(all[i].Nodes, f.Nodes)...).Over(both).Known(max(all[i].Basis, f.Basis)).
				With("outOfService", nil)
		}
	}
	return all
}

// alike reports whether a fault is so similar to an existing claim, in kind and times, that one sentence can describe
// both.
func alike(c *claim.Claim, f *Fault) bool {
	a, b := c.Span(), f.Span()
	if c.Kind != f.Kind || len(c.Spans)+len(f.Spans) > 2 {
		return false
	}
	hasOwnDetails := len(f.Details) > 0 || f.Injected || f.Cause == report.CauseSlowDisk ||
		f.Kind == claim.ShutDownSlowly || f.Kind == claim.ProcessMissing || f.nodeSpecific && f.Vague
	wiped := f.Wipe != nil || c.Value("wiped") != nil
	sameBounds := a.Open == b.Open && (a.From.Bound == claim.Lower) == (b.From.Bound == claim.Lower)
	sameEnding := c.Value("signal") == f.Value("signal") && c.Value("quiesced") == f.Value("quiesced")
	if hasOwnDetails || wiped || !sameBounds || !sameEnding {
		return false
	}
	near := max(sameMoment, a.Length().US/50)
	neitherEnded := a.Open && f.Holds
	sameTimes := distance(a.From, b.From) <= near && distance(a.To, b.To) <= near
	return neitherEnded || sameTimes
}
