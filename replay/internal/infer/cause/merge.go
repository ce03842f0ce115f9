package cause

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// together is how far apart moments may be that count as one.
const together = 2 * threshold.TooLate

// merge makes one fault of those that several nodes had at once, and then of those that came again.
func (f *known) merge(faults []Fault) []Fault {
	faults = merged(merged(merged(faults, simultaneous), recurring), interleaved)
	for i := range faults {
		if fault := &faults[i]; len(fault.samples) > 0 {
			f.describeDisk(fault)
		}
	}
	return faults
}

// interleaved is of slow disks that share a node, and one of which begins within the time of the other. Told apart,
// neither would count all slow syncs of its time.
func interleaved(first, next *Fault) bool {
	if len(first.samples) == 0 || next.From() > first.To() || !first.Shares(next.Nodes) {
		return false
	}
	all := slices.Concat(first.Spans, next.Spans)
	slices.SortStableFunc(all, func(a, b claim.Span) int { return cmp.Compare(a.From.At, b.From.At) })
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

// merged goes through faults by their beginnings, and lets one of the recent ones absorb each.
func merged(faults []Fault, absorbs func(first, next *Fault) bool) (all []Fault) {
	const recent = 32
	slices.SortStableFunc(faults, byBeginning)
next:
	for _, next := range faults {
		for i := len(all) - 1; i >= max(0, len(all)-recent); i-- {
			first := &all[i]
			if first.Cluster == next.Cluster && first.Kind == next.Kind && first.Role == next.Role && first.Reason == next.Reason &&
				slices.Equal(first.Candidates, next.Candidates) && absorbs(first, &next) {
				room := max(0, threshold.MaxRefs-len(first.Lines))
				first.Claim = first.By(next.Lines[:min(len(next.Lines), room)]...).Known(max(first.Basis, next.Basis))
				first.samples, first.Findings = append(first.samples, next.samples...), append(first.Findings, next.Findings...)
				continue next
			}
		}
		all = append(all, next)
	}
	return all
}

func simultaneous(first, next *Fault) bool {
	one, other := first.Spans[0], next.Spans[0]
	near := distance(next.Began(), first.Began()) <= together || first.Cause == report.CausePause && distance(one.To, other.To) <= threshold.PromptRead
	if len(first.Details) > 0 || len(first.Spans)+len(next.Spans) > 2 || first.Role == Noted || !near || other.From.At >= one.To.At || first.Shares(next.Nodes) {
		return false
	}
	if first.alone || next.alone {
		return false
	}
	if len(first.Parts) == 0 {
		first.Parts = []Fault{*first}
	}
	first.Parts, first.Nodes, first.Spans = append(first.Parts, *next), slices.Concat(first.Nodes, next.Nodes), []claim.Span{hull(one, other)}
	slices.Sort(first.Nodes)
	return true
}

// recurring is of a link that flaps, a disk that is slow again, or a start that fails again.
func recurring(first, next *Fault) bool {
	if min(first.recurs, next.recurs) == 0 || next.From().Sub(first.To()) > first.recurs || !slices.Equal(first.Nodes, next.Nodes) || !slices.Equal(first.Links, next.Links) ||
		first.Role != Noted && max(first.Sync, next.Sync) > 4*min(first.Sync, next.Sync) {
		return false
	}
	if last := &first.Spans[len(first.Spans)-1]; next.From() >= last.To.At {
		first.Spans = append(first.Spans, next.Spans...)
	} else if s := next.Span(); s.To.At > last.To.At {
		last.To, last.Open = s.To, s.Open
	}
	first.Claim = first.With("startFailed", next.Value("startFailed"))
	first.Parts = nil
	return true
}

func distance(a, b claim.Moment) int64 { return max(a.At.Sub(b.At), b.At.Sub(a.At)) }

// hull returns the time of two faults as one, with what they differ by as its doubt.
func hull(a, b claim.Span) claim.Span {
	end := func(outer, inner claim.Moment) claim.Moment {
		if outer.Off = max(outer.Off, distance(outer, inner)+inner.Off); outer.Bound != inner.Bound {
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

// Each returns the parts of a fault that several nodes had at once, or else the fault.
func (f *Fault) Each() []Fault {
	if len(f.Parts) > 0 {
		return f.Parts
	}
	return []Fault{*f}
}

// Claims returns what is said of some faults, which are in the order of time. Alike ones are told as one claim about all their nodes,
// if that leaves its length true of each.
// If they are to be dated, they must have begun together too.
func Claims(faults []*Fault, dated bool) (all claim.Claims) {
	for _, fault := range faults {
		for _, f := range fault.Each() {
			i := slices.IndexFunc(all, func(c claim.Claim) bool {
				return alike(&c, &f) && (!dated || distance(c.Span().From, f.Span().From) <= together)
			})
			if i < 0 {
				all = append(all, f.Claim)
				continue
			}
			a, b := all[i].Span(), f.Span()
			both := hull(a, b)
			if !both.Open && both.Length().Bound == claim.Lower { // of each node
				both.To.At = both.From.At.Add(min(a.Length().US, b.Length().US))
			}
			all[i] = all[i].Of(slices.Concat(all[i].Nodes, f.Nodes)...).Over(both).Known(max(all[i].Basis, f.Basis))
		}
	}
	return all
}

func alike(c *claim.Claim, f *Fault) bool {
	a, b := c.Span(), f.Span()
	if c.Kind != f.Kind || len(c.Spans)+len(f.Spans) > 2 || len(f.Details) > 0 || f.Injected || f.Cause == report.CauseSlowDisk || a.Open != b.Open ||
		(a.From.Bound == claim.Lower) != (b.From.Bound == claim.Lower) {
		return false
	}
	if f.Kind == claim.ShutDownSlowly || f.Wipe != nil || c.Value("wiped") != nil || c.Value("signal") != f.Value("signal") || c.Value("quiesced") != f.Value("quiesced") {
		return false
	}
	near := max(together, a.Length().US/50)
	return a.Open && f.Holds || distance(a.From, b.From) <= near && distance(a.To, b.To) <= near
}
