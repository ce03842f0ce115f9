package menu

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/protocol"
)

// A move is an entry of a menu that takes several of the engine's commands. The session carries it out, and one Undo takes
// it back. Links and saved scenes hold only the engine's commands.
const (
	// AskMove takes a master and a table as arguments. The client opens the table at that master alone.
	AskMove = "ask-master"
	// HealMove takes two nodes as arguments. It heals all links that were cut together with the link between those
	// nodes.
	HealMove = "heal-partition"
	// ContendMove takes a client as its argument. The client sends two conditional writes of one key at the same
	// instant, to different nodes of a ring.
	ContendMove = "write-twice"
)

// askStaleMaster returns a shortcut that provokes a stale read: a client asks this master for a table that the master
// does not know. The shortcut is offered only if the master believes that it leads, but is paused, cut off or already
// replaced.
func (t Table) askStaleMaster(node trace.NodeID) []protocol.Shortcut {
	tr := t.Cursor.Trace()
	if !t.Free || tr.Node(node).Kind != trace.Master {
		return nil
	}
	paused := inbox.IsPaused(t.Cursor, node)
	_, cutOff := query.CutOff(tr, query.LinkFaults(tr, t.Cursor.Event()), node)
	replaced := t.State.LaterTerm(node, t.Group) != 0
	mayBeStale := paused || cutOff || replaced
	if !t.claimsToLead(node) || !mayBeStale {
		return nil
	}
	table := t.missingTable(node)
	if table == "" {
		return nil
	}
	ask := protocol.Shortcut{
		Label:   "Ask it for " + table,
		Verb:    AskMove,
		Command: engine.Command{Verb: AskMove, Args: []string{tr.Node(node).ID, table}}.String(),
		Help:    "Once the table is created, the client opens it at this master alone.",
	}
	if paused {
		ask.Label += " as it wakes"
		ask.Help += " The master resumes, and reads that request first."
	}
	return []protocol.Shortcut{ask}
}

func (t Table) claimsToLead(node trace.NodeID) bool {
	if node == 0 {
		return false
	}
	role, _, known := t.State.Role(node, t.Group)
	return known && role == trace.Leader
}

// missingTable returns the newest table that the leader has and the given master lacks, or "". If that master is
// paused, a table that is still being created counts too. A running master might be the very one that is creating it.
func (t Table) missingTable(master trace.NodeID) string {
	known := t.State.Tables(master, trace.Disk)
	leader, _ := t.State.Leader(t.Group)
	for _, a := range slices.Backward(t.Journal) {
		table, invoke := t.creation(a)
		if table == "" || slices.Contains(known, table) {
			continue
		}
		exists := leader != 0 && slices.Contains(t.State.Tables(leader, trace.Disk), table)
		underWay := inbox.AnswerOf(t.Cursor.Trace(), invoke, t.Cursor.Event()) == trace.NoEvent
		if exists || underWay && inbox.IsPaused(t.Cursor, master) {
			return table
		}
	}
	return ""
}

// creation returns the table that an action began to create, and the request's Invoke event. The name is empty for any
// other action.
func (t Table) creation(a scenes.Action) (table string, invoke trace.EventID) {
	tr := t.Cursor.Trace()
	if a.Command.Verb != t.offerFor(sim.Write).Name || a.Before == a.After || tr.Events[a.Before].Kind != trace.Invoke {
		return "", trace.NoEvent
	}
	return trace.ParseOperation(tr.Text(tr.Events[a.Before].Text)).Target, trace.EventID(a.Before)
}

// CreationOf returns the Invoke of the latest request to create a table, NoEvent if there was none.
func (t Table) CreationOf(table string) trace.EventID {
	for _, a := range slices.Backward(t.Journal) {
		if name, invoke := t.creation(a); name == table {
			return invoke
		}
	}
	return trace.NoEvent
}

// OpenAt returns the command by which the first client opens a table at one master, or at the leader if that refuses.
func (t Table) OpenAt(master, table string) engine.Command {
	return engine.Command{Verb: t.offerFor(sim.Read).Name, Args: []string{table, "first=" + master}}
}

// withPartitionHeal changes the menu of a link that belongs to a partition, so that Heal heals the whole partition.
func (t Table) withPartitionHeal(actions []protocol.Action, link protocol.Target) []protocol.Action {
	i := slices.IndexFunc(actions, func(a protocol.Action) bool { return a.Verb == fault.HealLink })
	if i < 0 || link.Peer == "" {
		return actions
	}
	partition := t.partitionAt(link.Node, link.Peer)
	if len(partition) < 2 {
		return actions
	}
	whole := actions[i]
	whole.Verb, whole.Help = HealMove, "make all links of this partition healthy again"
	if commands := t.Healing(link.Node, link.Peer); len(commands) == 1 {
		// If one engine command heals the partition, offer that command. A lesson can then recognize it as the one that
		// the learner was asked to give, and can add it to its script.
		whole.Verb, whole.Args = commands[0].Verb, []protocol.Argument{}
	}
	actions[i].Label, actions[i].Submenu = "Heal only this link", moreMenu
	return slices.Insert(actions, 0, whole)
}

// partitionAt returns the links that were cut by the same commands as the link between two nodes.
func (t Table) partitionAt(a, b string) (partition []query.LinkFault) {
	tr := t.Cursor.Trace()
	faults := query.LinkFaults(tr, t.Cursor.Event())
	commands := map[trace.EventID]bool{}
	for _, f := range faults {
		if f.Severed && f.Links(tr.Lookup(a), tr.Lookup(b)) {
			commands[f.Since] = true
		}
	}
	return slices.DeleteFunc(faults, func(f query.LinkFault) bool { return !commands[f.Since] })
}

// Healing returns the commands that heal the partition between two nodes, and leave the faults of other links as they are.
func (t Table) Healing(a, b string) (commands []engine.Command) {
	tr, partition := t.Cursor.Trace(), t.partitionAt(a, b)
	if len(partition) > 0 && len(partition) == len(query.LinkFaults(tr, t.Cursor.Event())) {
		return []engine.Command{{Verb: fault.Heal}}
	}
	for _, f := range partition {
		commands = append(commands, engine.Command{Verb: fault.HealLink, Args: []string{tr.Node(f.A).ID, tr.Node(f.B).ID}})
	}
	return commands
}
