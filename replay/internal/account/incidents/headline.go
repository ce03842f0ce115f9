package incidents

import (
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// headline says in one short sentence who could not be served, and why. If no harm is known, it gives only the cause.
// The result holds several wordings, from longest to shortest, and the report uses the first that is short enough.
func (c *cluster) headline(n *Incident, harms claim.Claims, k chain) claim.Claim {
	var choices claim.Claims
	if len(harms) == 0 {
		choices = n.wordingsOfCause(k)
	} else {
		choices = n.wordingsOfHarm(harms, k)
	}
	for i := range choices {
		if c.ofKudu(n) {
			choices[i] = c.WithLeftOut(choices[i])
			choices[i].Short = true
		}
	}
	return claim.New(claim.Fitted).With("choices", choices)
}

// title names an incident by its harm and cause. It omits the time, which lists show separately.
func title(n *Incident, harms claim.Claims, k chain) claim.Claim {
	if len(harms) == 0 {
		return claim.New(claim.Dated).With("what", firstFew(k.faults))
	}
	return claim.New(claim.HarmBecause).
		With("harms", shortened(harms[:1])).
		With("faults", firstFew(shortenAndMerge(k.beforeHarm()))).
		With("unknown", claim.Flag(n.Cause.Kind == claim.Unrecognised))
}

// BeyondHeadline returns the details of an incident that its headline leaves out, so that a summary can add them. A
// headline has several wordings: the first is complete, and the second omits only Incident.Course. The given function
// tells which wordings are short enough to be used.
func (n *Incident) BeyondHeadline(fits func(claim.Claim) bool) claim.Claims {
	choices, _ := n.Headline.Value("choices").(claim.Claims)
	harms, _ := n.Damage.Value("what").(claim.Claims)
	var course claim.Claim
	if len(n.Course) > 0 {
		course = claim.New(claim.Dated).With("what", n.Course)
	}
	switch {
	case len(choices) < 2 || len(harms) > 2 || n.Because.Kind != claim.Dated || !fits(choices[1]):
		return nonZero(n.Damage, n.Because, course)
	case !fits(choices[0]):
		return nonZero(course)
	}
	return nil
}

func (n *Incident) wordingsOfCause(k chain) (all claim.Claims) {
	add := func(when claim.Value, clauses ...claim.Claims) {
		all = append(all, claim.New(claim.Dated).With("when", when).With("what", slices.Concat(clauses...)))
	}
	when, faults := n.began(k.faults[0]), firstFew(k.faults)
	add(when, faults, n.Course)
	add(when, faults)
	if len(faults) == 1 {
		add(nil, faults)
	}
	add(when, firstFew(shortenAndMerge(k.faults)))
	add(nil, firstFew(shortenAndMerge(k.faults)))
	add(nil, k.deciderAmong(len(k.faults)))
	return all
}

func (n *Incident) wordingsOfHarm(harms claim.Claims, k chain) (all claim.Claims) {
	add := func(when claim.Value, harms, faults, course claim.Claims) {
		all = append(all, claim.New(claim.HarmBecause).
			With("when", when).
			With("harms", harms).
			With("faults", faults).
			With("unknown", claim.Flag(n.Cause.Kind == claim.Unrecognised)).
			With("course", course))
	}
	worst, when := harms[0], claim.Value(n.began(k.faults[0]))
	if wordingHasTime(worst) {
		when = nil
	} else if len(worst.Spans) > 0 && worst.From() <= n.To {
		// Date the headline by the start of the harm, unless that is after the incident's end. This can happen with
		// periodic statistics, which are logged long after the events that they count.
		when = worst.Span().From
	}
	two, one, course := harms[:min(len(harms), 2)], shortened(harms[:1]), shortened(n.Course)
	faults := k.beforeHarm()
	// For these kinds of outage, omit the faults that began well after the outage's start. They cannot be its cause.
	if worst.Kind == claim.AnsweredNoRead || worst.Kind == claim.WritesRefused {
		later := slices.IndexFunc(faults, func(f claim.Claim) bool { return f.From() > worst.From()+tail })
		if later > 0 {
			faults, two, course, k.decider = faults[:later], harms[:1], nil, 0
		}
	}
	whole, short := firstFew(withoutOutages(faults)), firstFew(shortenAndMerge(faults))

	add(when, two, whole, course)
	add(when, two, whole, nil)
	add(when, shortened(two), whole, nil)
	add(when, shortened(two), short, course)
	add(when, shortened(two), short, nil)
	add(nil, shortened(two), short, nil)
	add(when, one, short, nil)
	add(nil, one, short, nil)
	add(nil, one, k.deciderAmong(len(faults)), nil)
	add(when, one, nil, nil)
	return all
}

// shortenAndMerge returns the short wordings of the faults, and merges those that differ only in their nodes.
func shortenAndMerge(faults claim.Claims) (all claim.Claims) {
	for _, f := range faults {
		alike := func(other claim.Claim) bool {
			return other.Kind == f.Kind && other.Basis == f.Basis && isPlain(other) && isPlain(f)
		}
		if i := slices.IndexFunc(all, alike); i >= 0 {
			// Merge the nodes, but drop the time, because no single time is right for both faults.
			all[i].Nodes, all[i].Spans = slices.Concat(all[i].Nodes, f.Nodes), nil
			isAffected := func(n roster.NodeIndex) bool { return slices.Contains(all[i].Nodes, n) }
			if !slices.ContainsFunc(all[i].Led, isAffected) {
				all[i].Led = f.Led
			}
		} else {
			all = append(all, f.Shortened())
		}
	}
	return all
}

// isPlain reports whether the short wording of a fault contains no detail other than the names of its nodes.
func isPlain(fault claim.Claim) bool {
	plain := []claim.Kind{
		claim.Crashed, claim.ShutDown, claim.Paused, claim.Terminated, claim.LostContact, claim.StoppedAnswering,
	}
	return slices.Contains(plain, fault.Kind) && fault.Value("wiped") != claim.Flag(true)
}

// began returns the best estimate of when the incident's first fault began.
func (n *Incident) began(first claim.Claim) claim.Moment {
	if first.Kind == claim.AllStopped {
		return first.Span().From
	}
	when := n.Faults[0].Began()
	if n.hasStatedErrorBesideExits() && n.quorum == nil {
		when = n.Cause.Span().From
	} else if n.From < when.At {
		when = claim.Moment{At: n.From, Bound: claim.Upper}
	}
	if len(n.Changes) > 0 && n.Changes[0].To() < when.At-threshold.TooLate/2 && n.beginningIsEstimated() {
		return claim.Moment{At: n.Changes[0].To(), Bound: claim.Upper}
	}
	return when
}

// wordingHasTime reports whether the wording of a harm already includes its time, so that the headline need not repeat
// it.
func wordingHasTime(says claim.Claim) bool {
	switch says.Kind {
	case claim.Replaced, claim.ReplacedInUnknownTerm, claim.ElectedAgain:
		return true
	case claim.NoLeader, claim.NoLeaderSeen, claim.KnewNoLeader, claim.LostQuorum, claim.LongestOfGaps,
		claim.AnsweredNoRead, claim.WritesRefused:
		return says.Span().Open || says.Value("endUnlogged") == claim.Flag(true)
	}
	return false
}
