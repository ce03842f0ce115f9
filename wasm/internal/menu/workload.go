package menu

import (
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// workloadSwitch returns the button that stops the workload, or the one that gives a client a workload.
// It returns nothing for a cluster that has no such commands.
func (t Table) workloadSwitch(client string) []protocol.Shortcut {
	which, target, label := sim.StartWorkload, protocol.Target{Node: client}, "Keep writing"
	if t.hasWorkload() {
		which, target, label = sim.StopWorkload, protocol.Target{}, "Stop writing"
	}
	a, offered := t.action(t.offerFor(which).Name, target)
	if !offered {
		return nil
	}
	return []protocol.Shortcut{shortcut(a, label)}
}

// hasWorkload reports whether a client runs a workload at the cursor. Stopping a workload leaves no event, so this
// reads the journal.
func (t Table) hasWorkload() bool {
	start, stop := t.offerFor(sim.StartWorkload).Name, t.offerFor(sim.StopWorkload).Name
	tr := t.Cursor.Trace()
	working := map[trace.NodeID]bool{}
	for _, a := range t.Journal {
		if a.Command.Verb == stop {
			clear(working)
		}
		for _, e := range tr.Events[a.Before:a.After] {
			switch {
			case e.Kind == trace.Invoke && a.Command.Verb == start:
				working[e.Node] = true
			case e.Kind == trace.Crash:
				delete(working, e.Node)
			}
		}
	}
	return len(working) > 0
}
