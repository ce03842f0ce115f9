package narration

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// This file finds the writes that timed out, but took effect. Their clients cannot know that.

// proposal is the log entry that a leader has appended for a client's write.
type proposal struct {
	invoke   trace.EventID
	entry    entryID
	applied  bool
	timedOut trace.EventID // the request's Return if that was a timeout, or else 0
}

type entryID struct {
	group trace.GroupID
	term  uint32
	index uint64
}

func (n *Narrator) followProposals(id trace.EventID) {
	e := &n.trace.Events[id]
	entry := entryID{group: e.Group, term: e.Term, index: e.Index}
	if e.Kind == trace.Append && n.cluster.group(e.Group).members[e.Node].leads() {
		n.noteProposal(query.InvokeBehind(n.trace, id), entry)
	}
	if e.Kind != trace.Apply && e.Kind != trace.Return {
		return
	}
	n.proposals = slices.DeleteFunc(n.proposals, func(p *proposal) (isSettled bool) {
		switch {
		case e.Kind == trace.Return && e.Cause == p.invoke && n.trace.Text(e.Text) == vocab.ResultTimedOut:
			p.timedOut = id
		case e.Kind == trace.Return:
			return e.Cause == p.invoke
		case entry == p.entry:
			p.applied = true
		default:
			return !p.applied && entry.group == p.entry.group && entry.index >= p.entry.index
		}
		if !p.applied || p.timedOut == 0 {
			return false
		}
		n.announceLateEffect(p)
		return true
	})
}

// announceLateEffect makes the user's own request the headline. Of a workload's many writes, one stands for all.
func (n *Narrator) announceLateEffect(p *proposal) {
	f := fact{topic: topic{kind: tookEffect}, event: p.timedOut}
	isOfWorkload := vocab.FromWorkload(n.trace, p.invoke)
	if !isOfWorkload {
		f.request = p.invoke
	} else if n.news.find(f.topic) != nil {
		return
	}
	n.announce(f, always)
	if it := n.news.find(f.topic); it != nil {
		it.awaits, it.isMinor = !isOfWorkload, isOfWorkload
	}
}

func (n *Narrator) noteProposal(invoke trace.EventID, entry entryID) {
	if invoke == trace.NoEvent {
		return
	}
	// One entry proves nothing about a request for several rows, or about one with a condition.
	e := &n.trace.Events[invoke]
	verb := label.ParseOperation(n.trace.Text(e.Text)).Verb
	inMainGroup := entry.group == n.cluster.main.name.id
	isOneRow := verb == label.Put || e.Tablet() != 0 && !inMainGroup
	isWholeRequest := isOneRow || verb.ChangesTable() && inMainGroup
	if isWholeRequest && n.clients.callOf(invoke) != nil {
		n.proposals = append(n.proposals, &proposal{invoke: invoke, entry: entry})
	}
}

// unsureWrite is a user's write to a ring that has no answer yet, or one that leaves open whether it has happened.
type unsureWrite struct {
	invoke, end trace.EventID // end is 0 while the request is open.
	key, value  string
	finisher    trace.NodeID // the coordinator that has committed the value, or 0
}

func (n *Narrator) followUnsureWrites(id trace.EventID) {
	e := &n.trace.Events[id]
	if e.Kind == trace.Invoke && len(n.cluster.keys) > 0 && !vocab.FromWorkload(n.trace, id) {
		if _, value := vocab.CarriedValue(n.trace.Text(e.Text)); value != "" {
			n.unsure = append(n.unsure, &unsureWrite{invoke: id, key: label.OperationOf(n.trace, id).Object, value: value})
		}
	}
	if e.Kind != trace.Return {
		return
	}
	n.unsure = slices.DeleteFunc(n.unsure, func(u *unsureWrite) bool {
		if u.invoke != e.Cause {
			return false
		}
		u.end = id
		exception, failed := vocab.ParseException(n.trace.Text(e.Text))
		isUnsure := failed && !exception.NoEffect() || n.trace.Text(e.Text) == vocab.ResultTimedOut
		return !isUnsure || n.announceFinish(u)
	})
}

// noteFinish notices that a request has committed the value of another, which had been accepted by too few replicas.
func (n *Narrator) noteFinish(p coordination.Progress) {
	n.unsure = slices.DeleteFunc(n.unsure, func(u *unsureWrite) bool {
		if u.key == p.Key && u.value == p.Completed && u.invoke != p.Invoke {
			// A later request of the user's keeps the headline, and its own sentence says what it has completed.
			if u.end != 0 && p.Invoke > u.end && !vocab.FromWorkload(n.trace, p.Invoke) {
				return true
			}
			u.finisher = p.Coordinator
		}
		return n.announceFinish(u)
	})
}

// announceFinish gives the headline to a write that has failed and has taken effect, and reports whether it is such a write.
func (n *Narrator) announceFinish(u *unsureWrite) bool {
	if u.end == 0 || u.finisher == 0 {
		return false
	}
	f := fact{topic: topic{kind: request, request: u.invoke}, event: u.end, finished: u}
	n.announce(f, always)
	if it := n.news.find(f.topic); it != nil {
		n.news.headline = it
	}
	return true
}

func (w wording) finish(u *unsureWrite) string {
	if u == nil {
		return ""
	}
	return fmt.Sprintf("Yet %s has won: %s has finished that write.", u.value, w.name(u.finisher))
}

func (w wording) lateEffect(f *fact) string {
	invoke := &w.trace.Events[w.trace.Events[f.event].Cause]
	request := "“" + w.trace.Text(invoke.Text) + "”"
	if invoke.Tablet() != 0 {
		request = fmt.Sprintf("A write to tablet %d", invoke.Tablet())
	}
	return request + " timed out, but has taken effect after all."
}
