// Package advice chooses the next step that a report recommends to an operator.
//
// Logs cannot show that a repair is safe. Even starting a server can lose data, or crash the others. So a step never
// tells anyone to change anything. It has three parts: commands that only look, what to keep safe meanwhile, and a link
// to the maintainers' manual. The link is part of the advice, so it never leads into a repair: see package manual.
//
// A step depends on more than the problem. It must also fit the role of the node, and whether its group has a majority.
//
// Text in backticks is a complete command, which can be run once its upper-case placeholders are filled in.
package advice

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
	"tabletop/replay/report"
)

// step is the advice for one kind of problem.
type step struct {
	look string // look names commands that change nothing, and what to look for in their output.
	keep string // keep says what to keep safe meanwhile, and warns against actions. It may be empty.
	// recovers says when the problem ends without a repair. It may be empty.
	recovers string
	// hazard warns of what the step's procedure can do in some versions. It may be nil.
	hazard func(manual.Version) string
	link   reference
}

// reference is a harmless section, a procedure that is only named, or a whole manual.
type reference interface{ Link(manual.Version) string }

// webPage is a harmless page that is the same for all versions.
type webPage string

func (p webPage) Link(manual.Version) string { return string(p) }

// These placeholders are replaced by names of nodes. A sentence with one must work for both one node and several.
const (
	nodesPlaceholder   = "{nodes}"    // the nodes that have the problem
	leftOutPlaceholder = "{left out}" // the servers that a forced repair left out
)

// wording returns the step as a report has it, but still with its placeholders.
func (s step) wording(situation claim.Situation) report.NextStep {
	v := situation.Version
	look, caveat := inVersion(s.look, v)
	parts := []string{look, caveat, s.recovers, s.keep}
	if situation.AfterForcedRepair { // It is now dangerous for the missing servers to return.
		parts = []string{look, caveat, forcedRepairWarning, strings.TrimSuffix(s.keep, beforeForcedRepair)}
	}
	if p, named := s.link.(procedure); named {
		parts = append(parts, p.sentence(situation))
	}
	if s.hazard != nil {
		parts = append(parts, s.hazard(v))
	}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return report.NextStep{Text: strings.Join(parts, " "), Link: s.link.Link(v)}
}

// NextStep returns the advice for a situation, or nil if there is none. The function names lists nodes as they should
// appear in the text.
func NextStep(situation claim.Situation, names func(claim.Nodes) string) *report.NextStep {
	// The names come from the logs, so remove backticks that would make them look like a command to run.
	plain := func(nodes claim.Nodes) string { return strings.ReplaceAll(names(nodes), "`", "'") }
	s, found := stepFor(situation)
	if !found {
		return nil
	}
	next := s.wording(situation)
	next.Text = strings.NewReplacer(
		nodesPlaceholder, cmp.Or(plain(situation.Nodes), "this server"),
		leftOutPlaceholder, cmp.Or(plain(situation.LeftOut), "the servers that were down at the time"),
	).Replace(next.Text)
	return &next
}
