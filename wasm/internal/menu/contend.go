package menu

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/wasm/internal/protocol"
)

// contention returns the shortcut for ContendMove, or nothing if the client cannot make that move.
func (t Table) contention(client string) []protocol.Shortcut {
	if t.ContendingWrites(client) == nil {
		return nil
	}
	return []protocol.Shortcut{{
		Label:   "Two writes at once",
		Verb:    ContendMove,
		Command: engine.Command{Verb: ContendMove, Args: []string{client}}.String(),
		Help:    "The client asks two nodes at the same instant to give one key different values. At most one write is applied.",
	}}
}

// ContendingWrites returns the two commands of ContendMove. Each is the Write button's command, with a value and a
// coordinator of its own. It returns nil unless the client and two nodes of a ring are running.
func (t Table) ContendingWrites(client string) (commands []engine.Command) {
	tr := t.Cursor.Trace()
	if !vocab.TraitsOf(tr).Ring {
		return nil
	}
	write, offered := t.action(t.offerFor(sim.Write).Name, protocol.Target{Node: client})
	if !offered || write.Unavailable != "" {
		return nil
	}
	value := slices.IndexFunc(write.Args, func(a protocol.Argument) bool { return a.Label == "Value" || a.Label == "New" })
	for i, n := range tr.Nodes() {
		isRunning := sim.While(trace.Running)(t.Cursor, trace.NodeID(i+1)) == ""
		if n.Kind != trace.Member || !isRunning || !choose(write, n.ID) {
			continue
		}
		write.Args[value].Value = write.Args[value].Choices[len(commands)].Value
		commands = append(commands, commandOf(write))
		if len(commands) == 2 {
			return commands
		}
	}
	return nil
}
