package narration

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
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

func (w wording) lateEffect(f *fact) string {
	invoke := &w.trace.Events[w.trace.Events[f.event].Cause]
	request := "“" + w.trace.Text(invoke.Text) + "”"
	if invoke.Tablet() != 0 {
		request = fmt.Sprintf("A write to tablet %d", invoke.Tablet())
	}
	return request + " timed out, but has taken effect after all."
}
