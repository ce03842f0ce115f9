package calls

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/rules"
)

// Verdict sums up the result in one sentence.
func (r *Result) Verdict() string {
	switch {
	case len(r.Findings) > 0:
		return check.Title(r.Findings[0].Kind) + ": " + r.Findings[0].Text + "."
	case r.Calls == 0:
		return "The file has no call of Raft: no server asked for a vote or sent entries."
	case len(rules.Unchecked(r.file)) > 0:
		return fmt.Sprintf("No broken rule was found in %s, but some rules could not be checked.",
			trace.Counted(r.Calls, "call"))
	}
	return fmt.Sprintf("No broken rule was found in %s.", trace.Counted(r.Calls, "call"))
}

// Mapping returns a line for each type of call. The line says which RPC of the Raft paper the type was read as, and
// which of its fields were matched to which fields of the paper.
func (r *Result) Mapping() (lines []string) {
	for _, t := range r.file.Types {
		if t.Handover {
			lines = append(lines, fmt.Sprintf("%s hands leadership over, and carries no entries: %s left out",
				t.Name, trace.Counted(t.Calls, "call")))
			continue
		}
		if t.Kind == callfile.Other {
			lines = append(lines,
				fmt.Sprintf("%s is no RPC of Raft that is known: %s left out", t.Name, trace.Counted(t.Calls, "call")))
			continue
		}
		args, reply := t.Kind.Fields()
		var pairs []string
		// Kind.Fields returns Term as the last of the arguments, but the printed line should begin with it.
		last := len(args) - 1
		entryFields := []callfile.Field{callfile.EntryTerm, callfile.EntryIndex, callfile.EntryCommand}
		for _, f := range slices.Concat(args[last:], args[:last], entryFields, reply) {
			if t.Has(f) {
				pairs = append(pairs, string(f)+"="+t.Found[f])
			}
		}
		lines = append(lines, fmt.Sprintf("%s is read as %s: %s", t.Name, t.Kind, strings.Join(pairs, " ")))
	}
	if r.file.Shifted {
		lines = append(lines, "the logs count from 0: indexes are shown 1 higher, as in the paper")
	}
	return lines
}

// Warnings returns lines that say which input was skipped, and which checks are turned off and why.
func (r *Result) Warnings() (lines []string) {
	if r.CutLine > 0 {
		lines = append(lines, fmt.Sprintf("line %d, the last, is cut off and was skipped", r.CutLine))
	}
	if r.file.CompleteUntil != callfile.Never && r.CutLine == 0 {
		lines = append(lines,
			"a call has no args: from there on commit-without-majority and commit-of-earlier-term are not checked")
	}
	for _, correction := range r.file.Unused {
		lines = append(lines, "the correction "+correction+" fits nothing in the file")
	}
	var reasons []string
	kinds := map[string][]string{}
	for _, gap := range rules.Unchecked(r.file) {
		reason := fmt.Sprintf("%s has no field for %s (name it with --field %[2]s=NAME)", gap.Type.Name, gap.Field)
		if gap.Field == "" {
			reason = fmt.Sprintf("%s may carry entries (if so, say --field %s=%[1]s)", gap.Type.Name, gap.Type.LikelyKind())
		} else if !gap.Type.Replied && (gap.Field == callfile.VoteGranted || gap.Field == callfile.Success) {
			reason = fmt.Sprintf("no call of %s has a reply", gap.Type.Name)
		}
		if kinds[reason] == nil {
			reasons = append(reasons, reason)
		}
		kind, _, _ := describeRule(gap.Rule)
		kinds[reason] = append(kinds[reason], kind)
	}
	for _, reason := range reasons {
		lines = append(lines, "not checked: "+strings.Join(kinds[reason], ", ")+", since "+reason)
	}
	for _, t := range r.file.Types {
		if t.MayCarryEntries() {
			lines = append(lines,
				fmt.Sprintf("log-matching does not check what followers accept, since %s may carry entries", t.Name))
		}
		if t.Kind == callfile.Append && t.Handled && !t.Replied {
			lines = append(lines,
				fmt.Sprintf("log-matching does not check what followers accept, since no call of %s has a reply", t.Name))
		}
		if t.HasEntries && !t.Has(callfile.EntryCommand) {
			lines = append(lines, fmt.Sprintf("log-matching compares no commands, since %s has no field for %s",
				t.Name, callfile.EntryCommand))
		}
	}
	return lines
}
