package narration

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// Explain adds to an event's inspection what only a live run knows. For the first line's event it adds that line's
// text and the faults that it names. It also points out each cause that was a command of the user's.
func (n *Narrator) Explain(here trace.EventID, out *protocol.Inspection) {
	b := n.bulletinAt(here)
	told := n.wordingOf(b).layOut(b).first
	isTold := len(told.facts) > 0 && protocol.EventNumber(told.facts[0].event) == out.Event.Event
	if isTold && !told.facts[0].kind.isMove() && out.Message == nil {
		n.explainLine(told, here, out)
	}
	for _, action := range n.run.Journal {
		isCommanded := func(s protocol.Step) bool { return action.Before < s.Event && s.Event <= action.After }
		if action.Before >= int(n.options.First) && slices.ContainsFunc(out.Chain, isCommanded) {
			out.Rules = appendNew(out.Rules, fmt.Sprintf("You gave the command “%s”.", action.Command))
		}
	}
}

func (n *Narrator) explainLine(told line, here trace.EventID, out *protocol.Inspection) {
	out.Event.Text = told.text
	var faultSteps []protocol.Step
	for _, c := range told.facts.causes() {
		for _, id := range n.eventsOf(c, here) {
			faultSteps = appendNew(faultSteps, inspect.Step(n.trace, id))
		}
	}
	// An ongoing outage is explained by the faults behind it. So drop the rules and causes of the single event at which
	// it began.
	if told.facts[0].isHarm() && len(faultSteps) > 0 {
		out.Rules, out.Chain = []string{}, nil
	}
	if told.facts[0].kind == noMajority {
		rule := "Raft needs more than half of a group's voters to commit, to elect a leader, and to replace a voter."
		if told.facts[0].group.isKey() {
			rule = "A write needs more than half of its key's replicas, and one more for each pending replica."
		}
		out.Rules = append(out.Rules, rule)
	}
	out.Chain = append(out.Chain, faultSteps...)
	sorting.SortStableFunc(out.Chain, func(a, b protocol.Step) int { return cmp.Compare(a.Event, b.Event) })
	out.Chain = slices.CompactFunc(out.Chain, func(a, b protocol.Step) bool { return a.Event == b.Event })
}

var causeEvents = map[causeKind]trace.Kind{
	crashed: trace.Crash, exited: trace.Crash, paused: trace.Pause, wiped: trace.Wipe, steppedDown: trace.StepDown,
	restarted: trace.Start, resumed: trace.Resume,
}

// eventsOf returns the events, up to the event here, that brought a cause about.
func (n *Narrator) eventsOf(c cause, here trace.EventID) []trace.EventID {
	if slices.Contains([]causeKind{cutOff, deaf, awaitedAnswers, severed, reachedNoQuorum}, c.what) {
		return n.linkFaultsAt(c.node, here, faults.Cuts, faults.Clogs)
	}
	if c.what == slowLink {
		return n.linkFaultsAt(c.node, here, faults.Delays)
	}
	kind, hasEvent := causeEvents[c.what]
	for id := here; hasEvent && id >= 0; id-- {
		if e := &n.trace.Events[id]; e.Kind == kind && e.Node == c.node {
			return []trace.EventID{id}
		}
	}
	return nil
}

// linkFaultsAt returns the commands that have some effects on a node's links at the event here. Node 0 stands for all
// nodes.
func (n *Narrator) linkFaultsAt(node trace.NodeID, here trace.EventID, effects ...faults.Effect) []trace.EventID {
	var commands []trace.EventID
	var links faults.State
	for _, id := range n.trace.Commands() {
		if id <= here {
			links.Read(n.trace.Text(n.trace.Events[id].Text), id, n.trace.Nodes())
		}
	}
	for _, link := range links.Faulty {
		touchesNode := node == 0 || link.From == node || link.To == node
		if touchesNode && slices.Contains(effects, link.Verb.Effect) {
			commands = appendNew(commands, link.Since)
		}
	}
	return commands
}
