// Package advice chooses the next step that a report recommends to an operator. Following a step must never lose data.
//
// Any change to a cluster can lose data. That includes starting a member, whose data the leader may overwrite. So each
// step begins with a read-only command, and asks for a copy of what may be the only data before it names any change.
// It orders a change only if the logs show that to be safe, and otherwise says what to check.
//
// After the command, a step continues with the first remedy whose preconditions the logs show.
// Operators follow the documentation page that a remedy links to, so the preconditions are attached to that page. This
// way no remedy can link to a procedure that deletes, replaces or adds a member unless it is safe. The last remedy of
// each plan has no preconditions.
//
// Text in backticks is a complete command, which can be run once its upper-case placeholders are filled in.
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
	// safeIf lists the situations in which the page's procedure is safe. The logs must show at least one of them. It
	// may be empty only if the procedure neither discards a member's data nor changes the membership.
	safeIf []claim.Conditions
}

// nodesPlaceholder is replaced by the names of the affected nodes. A step may contain it only once, in a sentence that
// works for both one node and several.
const nodesPlaceholder = "{nodes}"

// remedy is the action that an operator should take after running a plan's diagnostic command.
type remedy struct {
	when claim.Conditions // when holds the conditions that the text assumes, in addition to page.safeIf.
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

// NextStep returns the advice for a situation, or nil if there is none. names lists the affected nodes as they should
// appear in the text.
func NextStep(s claim.Situation, names string) *report.NextStep {
	p := planFor(claim.Kind(s.Advice))
	if p == nil {
		return nil
	}
	// If Kudu's masters have created a second catalog, advise on that first. Every other repair trusts the leading
	// master, which may have the wrong catalog.
	if s.Shown.Has(claim.TwoCatalogs) {
		p = planFor(claim.SecondCatalog)
	}
	// The names come from the logs, so remove backticks that would make them look like a command to run.
	names = strings.ReplaceAll(names, "`", "'")
	for _, r := range p.remedies {
		if r.applies(s.Shown) {
			step := p.step(r)
			step.Text = strings.Replace(step.Text, nodesPlaceholder, cmp.Or(names, "this server"), 1)
			return &step
		}
	}
	return nil
}

// IsCurrent reports whether this release still gives the step in some situation. It is used to check the advice in
// saved reports. It compares only text and link, so reword a remedy whenever you make its preconditions stricter.
func IsCurrent(step report.NextStep) bool {
	for kind := range claim.Kinds {
		p := planFor(kind)
		if p != nil && slices.ContainsFunc(p.remedies, func(r remedy) bool { return matches(p.step(r), step) }) {
			return true
		}
	}
	return false
}

// matches reports whether step equals template, with any node names in place of the placeholder.
func matches(template, step report.NextStep) bool {
	before, after, hasNames := strings.Cut(template.Text, nodesPlaceholder)
	if !hasNames {
		return template == step
	}
	return template.Link == step.Link && strings.HasPrefix(step.Text, before) && strings.HasSuffix(step.Text, after)
}
