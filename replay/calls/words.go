package calls

import (
	"fmt"

	"tabletop/engine/check"
	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/infer"
	"tabletop/replay/internal/calls/rules"
)

// describeRule returns a rule's kind of finding, the id of the lesson that teaches the rule, and the rule as the Raft
// paper words it, with the section.
func describeRule(r rules.Rule) (kind, scene, rule string) {
	switch r {
	case rules.TermNeverFalls:
		return check.TermRegression, "raft-leader-election",
			"currentTerm only increases, and is on disk before a server answers (figure 2)."
	case rules.EntriesOutlastCrashes:
		return check.EntryLostInCrash, "raft-replication",
			"A server's log is on disk before it acknowledges an entry (figure 2)."
	case rules.OneVote:
		return check.DoubleVote, "raft-leader-election", "Each server votes for at most one candidate in a given term (§5.2)."
	case rules.ElectionRestriction:
		return check.VoteForOlderLog, "raft-commit-rule",
			"A voter denies its vote if its own log is more up-to-date than the candidate's (§5.4.1)."
	case rules.ElectionSafety:
		return check.ElectionSafety, "raft-leader-election",
			"Election Safety: at most one leader can be elected in a given term (§5.2)."
	case rules.CommitByMajority:
		return check.CommitWithoutMajority, "raft-replication",
			"An entry is committed once its leader has replicated it on a majority of the servers (§5.3)."
	case rules.CommitOwnTerm:
		return check.CommitOfEarlierTerm, "raft-commit-rule",
			"Raft never commits entries from previous terms by counting replicas (§5.4.2)."
	case rules.LeaderCompleteness:
		return check.LeaderCompleteness, "raft-commit-rule",
			"Leader Completeness: a committed entry is in the logs of the leaders of all higher terms (§5.4)."
	}
	return check.LogMatching, "raft-replication",
		"Log Matching: two logs with an entry of the same index and term are identical up to that entry (§5.3)."
}

func entry(e callfile.EntryID) string {
	if e.Term == 0 {
		return fmt.Sprintf("entry %d", e.Index)
	}
	return fmt.Sprintf("entry %d of term %d", e.Index, e.Term)
}

func logEnding(e callfile.EntryID) string {
	if e.Index == 0 {
		return "an empty log"
	}
	return "a log that ends with " + entry(e)
}

func (w explainer) violation(v *rules.Violation) Finding {
	var f Finding
	f.Kind, f.Scene, f.Rule = describeRule(v.Rule)
	f.Text, f.Advice, f.Crash = w.accusation(v), w.advice(v), w.crashIn(v)
	switch {
	case v.Rule == rules.EntriesOutlastCrashes:
	case v.Mismatch == rules.Overwritten:
		f.Rule = "Leader Append-Only: a leader never overwrites or deletes entries in its log (§5.3)."
	case v.Mismatch == rules.NeverReceived:
		f.Rule = "A follower refuses AppendEntries unless its log has an entry at prevLogIndex whose term is " +
			"prevLogTerm (§5.3)."
	case v.Mismatch == rules.Forgotten && !v.Restarted:
		f.Rule = "A follower deletes entries only where they conflict with new ones, " +
			"and not because a shorter AppendEntries comes late (§5.3)."
	case v.Mismatch == rules.Forgotten:
		f.Rule = "A follower keeps what it has acknowledged (§5.3)."
	}
	if v.Shorter != nil && v.Rule == rules.ElectionRestriction {
		f.Text += ": it had lost the entry, or compared the logs wrongly"
	}
	nodes := []int{v.Later.Node()}
	for _, s := range v.Proof() {
		f.Proof, nodes = append(f.Proof, w.step(s.Call, s.Phase(), w.claim(s, v))), append(nodes, s.Node())
		if s.Claim == rules.Grants {
			nodes = append(nodes, s.Call.From)
		}
	}
	return w.finding(f, nodes...)
}

// accusation says in a sentence how a rule was broken.
func (w explainer) accusation(v *rules.Violation) string {
	c, who := v.Later.Call, w.Nodes[v.Later.Node()]
	switch v.Rule {
	case rules.TermNeverFalls:
		if v.Restarted {
			return fmt.Sprintf("the term of %s went back in a crash, from %d to %s",
				who, v.Earlier.Call.Term, termAfter(v.Later))
		}
		return fmt.Sprintf("the term of %s went back, from %d to %d", who, v.Earlier.Call.Term, c.Term)
	case rules.EntriesOutlastCrashes:
		if v.Shorter != nil {
			return fmt.Sprintf("%s acknowledged %s, and no longer had it after a crash", who, entry(v.Entry))
		}
		return fmt.Sprintf("%s lost %s in a crash, although it had acknowledged it", who, entry(v.Entry))
	case rules.OneVote:
		choice := func(s rules.Step) string {
			if s.Call.From == s.Node() {
				return "itself"
			}
			return w.Nodes[s.Call.From]
		}
		return fmt.Sprintf("%s voted twice in term %d, for %s and for %s", who, c.Term, choice(v.Earlier), choice(v.Later))
	case rules.ElectionRestriction:
		if c.Last.Index == 0 {
			return fmt.Sprintf("%s had %s, and voted for %s, whose log was empty", who, entry(v.Entry), w.Nodes[c.From])
		}
		return fmt.Sprintf("%s had %s, and voted for %s, whose last was %s", who,
			entry(v.Entry), w.Nodes[c.From], entry(c.Last))
	case rules.ElectionSafety:
		return fmt.Sprintf("%s and %s both acted as the leader of term %d", w.Nodes[v.Earlier.Node()], who, c.Term)
	case rules.CommitByMajority:
		return fmt.Sprintf("%s committed %s when it could count only %d of %d servers, itself included",
			who, entry(v.Entry), v.Copies, len(w.Nodes))
	case rules.CommitOwnTerm:
		return fmt.Sprintf("%s committed %s in term %d, before an entry of term %[3]d was on a majority",
			who, entry(v.Entry), c.Term)
	case rules.LeaderCompleteness:
		return fmt.Sprintf("%s led term %d without %s, which %s had committed", who,
			c.Term, entry(v.Entry), w.Nodes[v.Earlier.Node()])
	}
	switch v.Mismatch {
	case rules.OtherCommand:
		if v.Shifted.Known() {
			return fmt.Sprintf("%s sent %s with the command that entry %d had before", who, entry(v.Entry), v.Shifted.Index)
		}
		if v.Earlier.Node() == v.Later.Node() {
			return fmt.Sprintf("%s sent %s with another command than before", who, entry(v.Entry))
		}
		return fmt.Sprintf("%s sent %s with another command than %s had sent", who,
			entry(v.Entry), w.Nodes[v.Earlier.Node()])
	case rules.OtherPredecessor:
		return fmt.Sprintf("%s sent %s after an entry of term %d, and %s after one of term %d",
			w.Nodes[v.Earlier.Node()], entry(v.Entry),
			v.Earlier.Entry.Term, who, v.Later.Entry.Term)
	case rules.Forgotten:
		return fmt.Sprintf("%s acknowledged %s, and later in term %d refused a call that follows it",
			who, entry(v.Entry), c.Term)
	case rules.Overwritten:
		return fmt.Sprintf("%s, as the leader of term %d, had both %s and %s", who,
			c.Term, entry(v.Earlier.Entry), entry(v.Entry))
	}
	return fmt.Sprintf("%s accepted a call that follows %s, which no call had brought to it", who, entry(v.Entry))
}

// termAfter returns, as text such as "3 or less", the highest term that a server can have had just before the call in
// s. That is the call's term, or one less for a candidate, which raised its term in order to campaign.
func termAfter(s rules.Step) string {
	term := s.Call.Term
	if s.Claim == rules.Campaigns {
		term--
	}
	if term == 0 {
		return "0"
	}
	return fmt.Sprint(term, " or less")
}

// claim says in a sentence what one step of a proof shows.
func (w explainer) claim(s rules.Step, v *rules.Violation) string {
	c := s.Call
	from, to := w.Nodes[c.From], w.Nodes[c.To]
	switch s.Claim {
	case rules.Leads:
		return fmt.Sprintf("%s sends %s to %s as the leader of term %d.", from, c.Kind, to, c.Term)
	case rules.Campaigns:
		if v.Rule == rules.OneVote {
			return fmt.Sprintf("%s asks %s for a vote in term %d, so it votes for itself.", from, to, c.Term)
		}
		return fmt.Sprintf("%s asks %s for a vote in term %d, with %s.", from, to, c.Term, logEnding(s.Entry))
	case rules.Holds:
		if s.Command != nil {
			return fmt.Sprintf("%s sends %s to %s, with the command %s.", from,
				entry(s.Entry), to, infer.CommandText(s.Command))
		}
		if s.Entry == c.Last {
			return fmt.Sprintf("%s, the leader of term %d, tells %s that it has %s.", from, c.Term, to, entry(s.Entry))
		}
		return fmt.Sprintf("%s, the leader of term %d, sends %s to %s.", from, c.Term, entry(s.Entry), to)
	case rules.Precedes:
		return fmt.Sprintf("%s tells %s that %s follows %s.", from, to, entry(v.Entry), entry(s.Entry))
	case rules.Commits:
		return fmt.Sprintf("%s, the leader of term %d, tells %s that %s is committed.", from, c.Term, to, entry(s.Entry))
	case rules.Refuses:
		return fmt.Sprintf("%s refuses what follows %s, as if it did not have that.", to, entry(s.Entry))
	case rules.Follows:
		return fmt.Sprintf("%s accepts %s as the leader of term %d.", to, from, c.Term)
	case rules.Grants:
		return fmt.Sprintf("%s grants %s its vote in term %d.", to, from, c.Term)
	}
	return fmt.Sprintf("%s tells %s that its log matches up to %s.", to, from, entry(s.Entry))
}
