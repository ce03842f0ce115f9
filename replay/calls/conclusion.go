package calls

import (
	"fmt"
	"slices"

	"tabletop/assets/prose"
	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/progress"
)

// Advice on mistakes that do not show in the calls.
const (
	applyInOrder = "Send on applyCh from one goroutine, each entry once and in order."
	checkIndex   = "Check the index that Start returns: " +
		"it must be taken under the same lock under which the entry is appended."
	applyAll = "Followers set commitIndex from LeaderCommit, and every server sends all entries up to it on applyCh, " +
		"from one goroutine and with their indexes."
)

// conclusion says where to look if the calls show neither a broken rule nor a stall.
func (w explainer) conclusion(followed progress.Result) (proven, advice string) {
	about, command := complaintOf(w.Test)
	agreed := followed.Agreed
	if w.Test.Is(TestPassed, TestInterrupted) || about == tooManyCalls || about == panicked {
		return "", ""
	}
	proven, advice = w.suspiciousCalls()
	if proven != "" && w.Test != nil {
		return proven, advice
	}
	switch {
	case w.Test != nil && !followed.Followed:
		return "The entries could not be followed, since a field of AppendEntries was not recognised.", ""
	case agreed == nil && about == noAgreement:
		return "Why there was no agreement is not known.", ""
	case agreed == nil || agreed.Entry.Index == 0 || proven != "":
		return "", ""
	}
	var names []string
	for _, n := range agreed.Servers {
		names = append(names, w.Nodes[n])
	}
	servers := prose.And(names)
	proven = fmt.Sprintf("Replication looks sound up to entry %d: by their calls, %s have it and know that it is committed.",
		agreed.Entry.Index, servers)
	switch {
	case agreed.Command:
		proven = fmt.Sprintf("Replication looks sound: the command %s is %s, "+
			"and %s have it and were told that it is committed.",
			clipped(command), entry(agreed.Entry), servers)
		return proven, joined("So the mistake is likely in applying.", w.unobservableSteps(), applyAll, checkIndex)
	case about == appliedOutOfOrder:
		return proven, joined("So look at what calls do not show.", w.unobservableSteps(), applyInOrder)
	case about == appliedWrongly:
		return proven, joined("So look at what calls do not show.", w.unobservableSteps(), applyAll)
	case about == wrongIndex:
		return proven, checkIndex
	case w.Test == nil:
		return proven, joined("If a test failed all the same, look at what calls do not show.", applyInOrder, checkIndex)
	}
	return proven, ""
}

// suspiciousCalls looks for signs of a bug that break none of the checked rules: a follower that accepts a request of
// an older term, or entries that lack their commands. It returns what the calls show and what to check, or two empty
// strings if there is no such sign.
func (w explainer) suspiciousCalls() (proven, advice string) {
	for _, c := range w.Calls {
		if c.Kind == callfile.Append && c.Outcome == callfile.Accepted && c.ReplyTerm > c.Term && c.Term > 0 {
			return fmt.Sprintf("In line %d, %s answers a request of term %d with success, although its own term is %d.",
					c.ReplyLine, w.Nodes[c.To], c.Term, c.ReplyTerm),
				"A request whose term is below currentTerm must be refused, and must leave the log as it is."
		}
	}
	if slices.ContainsFunc(w.Types, func(t *callfile.Type) bool { return t.HasEntries && !t.Has(callfile.EntryCommand) }) {
		return "No command was recognised in the entries that were sent.",
			"A field whose name begins with a lower-case letter is not sent."
	}
	return "", ""
}

// unobservableSteps returns advice on work that the servers had to do in this run, but that no RPC can confirm. That
// work is deleting conflicting entries, applying a snapshot, and restoring a snapshot after a restart.
func (w explainer) unobservableSteps() string {
	var all []string
	terms, replaced := map[int64]int64{}, int64(0)
	for _, c := range w.Calls {
		for _, e := range c.Entries {
			if term, met := terms[e.Index]; met && term != e.Term && replaced == 0 {
				replaced = e.Index
			}
			terms[e.Index] = e.Term
		}
	}
	if replaced > 0 {
		all = append(all, fmt.Sprintf("Entry %d was sent in two versions: "+
			"a follower must delete an entry that conflicts, and all behind it.",
			replaced))
	}
	if slices.ContainsFunc(w.Types, func(t *callfile.Type) bool { return t.Kind == callfile.Snapshot }) {
		all = append(all, "A snapshot that is installed must be sent on applyCh, before any later entry.")
	}
	isRestart := func(e callfile.Event) bool { return e.Kind == callfile.Start && w.Interrupted(e.Node, e.At-1, e.At-1) }
	if slices.ContainsFunc(w.Events, isRestart) {
		all = append(all, "A server that restarts must find its snapshot saved, and apply from there on.")
	}
	return joined(all...)
}
