// Package advice chooses the next step that a report recommends to an operator.
//
// Logs cannot show that a repair is safe. Even starting a server can lose data, or crash the others. So a step never
// tells anyone to change anything. It has three parts: commands that only look, what to keep safe meanwhile, and a link
// to the maintainers' own procedure.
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

// step is the advice for one kind of problem.
type step struct {
	look string // look names commands that change nothing, and what to look for in their output.
	keep string // keep says what to keep safe meanwhile, and warns against actions. It may be empty.
	link string // link is a section of the maintainers' documentation.
}

// nodesPlaceholder is replaced by the names of the affected nodes. A step may contain it only once, in a sentence that
// works for both one node and several.
const nodesPlaceholder = "{nodes}"

var stepsBySystem = []map[claim.Kind]step{kuduSteps, masterSteps, etcdSteps, cassandraSteps, vaultSteps, leaderlessSteps}

// wording returns the step as a report has it, but still with its placeholder.
func (s step) wording(afterForcedRepair bool) report.NextStep {
	parts := []string{s.look, s.keep}
	if afterForcedRepair {
		parts = []string{s.look, forcedRepairWarning, strings.TrimSuffix(s.keep, beforeForcedRepair)}
	}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return report.NextStep{Text: strings.Join(parts, " "), Link: s.link}
}

// NextStep returns the advice for a situation, or nil if there is none. names lists the affected nodes as they should
// appear in the text.
func NextStep(situation claim.Situation, names string) *report.NextStep {
	for _, steps := range stepsBySystem {
		s, found := steps[claim.Kind(situation.Advice)]
		if !found {
			continue
		}
		// The names come from the logs, so remove backticks that would make them look like a command to run.
		names = strings.ReplaceAll(names, "`", "'")
		next := s.wording(situation.AfterForcedRepair)
		next.Text = strings.Replace(next.Text, nodesPlaceholder, cmp.Or(names, "this server"), 1)
		return &next
	}
	return nil
}

// IsCurrent reports whether this release still gives the step in some situation. It is used to check the advice in
// saved reports.
func IsCurrent(saved report.NextStep) bool {
	for _, steps := range stepsBySystem {
		for _, s := range steps {
			if matches(s.wording(false), saved) || matches(s.wording(true), saved) {
				return true
			}
		}
	}
	return false
}

// matches reports whether saved equals template, with any node names in place of the placeholder.
func matches(template, saved report.NextStep) bool {
	before, after, hasNames := strings.Cut(template.Text, nodesPlaceholder)
	if !hasNames {
		return template == saved
	}
	names, hasStart := strings.CutPrefix(saved.Text, before)
	names, hasEnd := strings.CutSuffix(names, after)
	// An earlier wording may have had further sentences at the place of the names.
	onlyNames := !strings.Contains(names, ". ")
	return template.Link == saved.Link && hasStart && hasEnd && onlyNames
}
