// Package advice chooses the next step for a situation. Following a step must not lose data.
//
// Each step begins with a command that only looks, and goes on with the first remedy whose preconditions the logs show.
// Operators follow the page that a remedy links to, so the preconditions belong to that page: no wording can lead to a
// procedure that deletes, replaces or adds a member without them. The last remedy has none.
//
// What stands in backticks runs as it is, once its words in capitals are filled in.
package advice

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

// page is a section of a system's own documentation.
type page struct {
	address string
	// safeIf has the cases in which its procedure is safe, of which one must be shown. It is empty only for a section
	// that discards no member's data and changes no membership.
	safeIf []claim.Conditions
}

// theNodes stands for the names of a situation's nodes. A step has it at most once, in words that fit one node or several.
const theNodes = "{nodes}"

// remedy is what to do after looking.
type remedy struct {
	when claim.Conditions // that its text asserts, beyond those of its page
	text string
	page page
}

func (r remedy) applies(shown claim.Conditions) bool {
	isSafe := len(r.page.safeIf) == 0 || slices.ContainsFunc(r.page.safeIf, shown.Has)
	return isSafe && shown.Has(r.when)
}

// plan is the advice for one kind of problem.
type plan struct {
	look     string
	remedies []remedy
}

func (p *plan) step(r remedy) report.NextStep {
	return report.NextStep{Text: p.look + " " + r.text, Link: r.page.address}
}

// always returns the remedies of a problem whose advice is the same in every situation.
func always(p page, text string) []remedy { return []remedy{{text: text, page: p}} }

func planFor(k claim.Kind) *plan {
	return cmp.Or(kuduPlans[k], masterPlans[k], etcdPlans[k], cassandraPlans[k], vaultPlans[k], leaderlessPlans[k])
}

// NextStep returns the advice for a situation, nil if there is none. It is given the names of the situation's nodes.
func NextStep(s claim.Situation, names string) *report.NextStep {
	p := planFor(claim.Kind(s.Advice))
	if p == nil {
		return nil
	}
	if s.Shown.Has(claim.TwoCatalogs) { // every other repair trusts the leading master, which may have the wrong catalog
		p = planFor(claim.SecondCatalog)
	}
	names = strings.ReplaceAll(names, "`", "'") // they come from the logs, and must not pass for a command
	for _, r := range p.remedies {
		if r.applies(s.Shown) {
			step := p.step(r)
			step.Text = strings.Replace(step.Text, theNodes, cmp.Or(names, "this server"), 1)
			return &step
		}
	}
	return nil
}

// IsCurrent reports whether a step is still given in some situation. Stored reports are checked by this, so a remedy
// whose preconditions become stricter needs new words too.
func IsCurrent(step report.NextStep) bool {
	for kind := range claim.Kinds {
		p := planFor(kind)
		if p != nil && slices.ContainsFunc(p.remedies, func(r remedy) bool { return matches(p.step(r), step) }) {
			return true
		}
	}
	return false
}

// matches reports whether a step is a template with some names filled in.
func matches(template, step report.NextStep) bool {
	before, after, hasNames := strings.Cut(template.Text, theNodes)
	if !hasNames {
		return template == step
	}
	return template.Link == step.Link && strings.HasPrefix(step.Text, before) && strings.HasSuffix(step.Text, after)
}
