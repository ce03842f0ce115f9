package calls

import (
	"fmt"
	"slices"

	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/rules"
)

// advice returns the usual reasons for a broken rule. They are hints: the calls do not prove any of them.
func (w explainer) advice(v *rules.Violation) string {
	if v.Shorter != nil {
		const hint = "The AppendEntries in line %d ends before the entry, and must not remove it (§5.3)."
		return joined(w.usualReason(v), fmt.Sprintf(hint, v.Shorter.Line))
	}
	return w.usualReason(v)
}

func (w explainer) usualReason(v *rules.Violation) string {
	const logOnDisk = "It crashed in between: the log must be on disk before it answers"
	forItself := v.Earlier.Claim == rules.Campaigns || v.Later.Claim == rules.Campaigns
	restartsAreRecorded := slices.ContainsFunc(w.Events, func(e callfile.Event) bool { return e.Kind == callfile.Start })
	switch {
	case v.Rule == rules.TermNeverFalls && v.Restarted:
		return "Save currentTerm before each reply, and restore it after a crash."
	case v.Rule == rules.TermNeverFalls:
		return "A request whose term is below currentTerm must be refused, and must not change currentTerm."
	case v.Rule == rules.OneVote && v.Restarted:
		return "It crashed in between: votedFor must be on disk before it answers."
	case v.Rule == rules.OneVote && forItself:
		return "A candidate sets votedFor to itself, and only a new term clears that. " +
			"Or it did not mean to campaign in this term: it read its term for the request after releasing the lock."
	case v.Rule == rules.OneVote:
		return "Only a new term clears votedFor."
	case v.Rule == rules.ElectionRestriction && v.Restarted:
		return logOnDisk + ". If it is, the logs are compared wrongly."
	case v.Restarted:
		return logOnDisk + ", and be restored."
	case v.Rule == rules.ElectionRestriction && v.Earlier.Claim == rules.Holds && !restartsAreRecorded:
		return "If it restarted in between, record its crash and start: a leader may send an entry before it has written it."
	case v.Rule == rules.CommitByMajority:
		return "A majority is more than half of all servers. " +
			"matchIndex is the request's PrevLogIndex plus its entries, and not the log's end when the reply comes. " +
			"It begins at 0 in each term, and a reply to an earlier term's request does not count."
	case v.Shifted.Known():
		return "The indexes have shifted. If the log is cut for a snapshot, check the snapshot's offset."
	case v.Rule == rules.ElectionRestriction:
		return "Compare the last entries' terms first, and the logs' lengths only if those are equal."
	case v.Rule == rules.ElectionSafety:
		return "A server becomes a follower when it sees a later term, and counts only the votes of its current term."
	case v.Rule == rules.CommitOwnTerm:
		return "Advance commitIndex only to an entry of the current term."
	case v.Mismatch == rules.NeverReceived:
		return "Check PrevLogIndex and PrevLogTerm in every AppendEntries, heartbeats included."
	}
	return ""
}

// crashIn returns the crash or restart of the server that broke a rule, as a piece of evidence to show. It returns nil
// unless that happened between the two calls that contradict each other.
func (w explainer) crashIn(v *rules.Violation) *Step {
	if !v.Restarted {
		return nil
	}
	node := v.Later.Node()
	e, found := w.FirstEvent(node, v.Earlier.At(), v.Later.At(), callfile.Crash, callfile.Start)
	if !found {
		return nil
	}
	text := w.Nodes[node] + " crashes. Its next calls will show what it had saved."
	if e.Kind == callfile.Start {
		text = w.Nodes[node] + " starts again. Its next calls will show what it had saved."
	}
	return &Step{Event: w.Processes[e.Line], Line: e.Line, Text: text}
}

// committedEverywhere returns a remark for the user about call c. In that call a leader commits an entry of an earlier
// term, which is safe here because every server has the entry.
func (w explainer) committedEverywhere(c *callfile.Call) string {
	return fmt.Sprintf("In line %d, %s commits an entry of an earlier term that every server has. "+
		"That departs from figure 2, but is safe (section 3.6.2 of Ongaro's dissertation).", c.Line, w.Nodes[c.From])
}
