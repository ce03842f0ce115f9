package menu

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// This file chooses the commands for etcd's members that a learner is offered first.

// available returns a command for a node, if the user may give it now.
func (t Table) available(verb, id string) (protocol.Action, bool) {
	a, offered := t.action(verb, protocol.Target{Node: id})
	return a, t.Free && offered && a.Unavailable == ""
}

// waysToJoin returns the shortcuts that add a node which is no member and does not run.
func (t Table) waysToJoin(id string) []protocol.Shortcut {
	add, ok := t.available(string(label.MemberAdd), id)
	if !ok || t.process(t.Cursor.Trace().Lookup(id)) != trace.Crashed {
		return nil
	}
	asVoter := shortcut(add, "Add as a voter")
	asVoter.Help = "It counts towards the majority at once, even before it runs."
	choose(add, label.AsLearner)
	asLearner := shortcut(add, "Add as a learner")
	asLearner.Help = "It gets the log, but has no vote until you promote it."
	return []protocol.Shortcut{asLearner, asVoter}
}

// changesOfMember returns the shortcuts that promote, replace or remove a member.
func (t Table) changesOfMember(id string) (all []protocol.Shortcut) {
	offer := func(verb, help string) {
		if a, ok := t.available(verb, id); ok {
			s := shortcut(a, "")
			s.Help = help
			all = append(all, s)
		}
	}
	node := t.Cursor.Trace().Lookup(id)
	offer(string(label.MemberPromote), "")
	if t.process(node) == trace.Crashed && !t.awaitsFirstStart(node) {
		offer(vocab.ReplaceMember, "Remove it, add a new member as a learner, start that, and promote it.")
	}
	if t.process(node) != trace.Running || len(all) > 0 { // The full menu offers to remove a working voter.
		offer(string(label.MemberRemove), "")
	}
	return all
}

func (t Table) process(node trace.NodeID) trace.Process {
	if p, known := t.Cursor.Node(node).Process.Get(); known {
		return trace.Process(p)
	}
	return trace.Running // Before the first event, a command takes effect after the start.
}

// awaitsFirstStart reports whether a member's process has never run.
func (t Table) awaitsFirstStart(node trace.NodeID) bool {
	if node == 0 || !t.AddsSpares() || t.process(node) != trace.Crashed {
		return false
	}
	tr := t.Cursor.Trace()
	return query.Absent(tr, trace.Crashed, tr.TimeOf(t.Cursor.Node(node).Process.Source))
}
