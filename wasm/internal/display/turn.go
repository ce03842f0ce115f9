package display

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Task returns the command that the learner is asked to give at the player's position, or nil.
func (d *Display) Task() *scenes.Turn {
	n := d.player.StopReached()
	hasLeftStop := d.player.Playing() || d.player.StopInSight() > n
	if n == 0 || d.run.Growing() || hasLeftStop {
		return nil
	}
	if b, _ := d.player.Branch(); b.Stops[n-1] != d.player.Cursor().Event() {
		return nil
	}
	// Ask for no command on a closing card, or at the last stop that Learn shows, from which Step leads to the ending.
	if d.picture.recalled > 0 || d.Learning() && n == d.run.PathEnd() {
		return nil
	}
	return d.run.Stops[n-1].Turn
}

func (d *Display) describeTurn() *protocol.Turn {
	turn := d.Task()
	if turn == nil {
		return nil
	}
	out := &protocol.Turn{Text: turn.Text, Command: turn.Command.String(), Nodes: []string{},
		Drag: d.dragged(turn), Hinted: d.isHinted(turn)}
	for _, n := range d.targets(turn) {
		out.Nodes = append(out.Nodes, d.run.Trace.Node(n).ID)
	}
	return out
}

// Hint highlights the nodes that the learner's current task is about.
func (d *Display) Hint() error {
	turn := d.Task()
	if turn == nil {
		return errors.New("hint: it is not the learner's turn")
	}
	d.hinted = turn
	return nil
}

// AlwaysHint turns on the hint for every task, because an audience cannot click to ask for one.
func (d *Display) AlwaysHint(on bool) {
	if d.alwaysHints != on {
		d.alwaysHints = on
		if !d.isEmpty() {
			d.FollowAtOnce()
		}
	}
}

func (d *Display) isHinted(turn *scenes.Turn) bool { return d.alwaysHints || d.hinted == turn }

// targets returns the nodes to act on for a task. A request names no node, so its target is the client.
func (d *Display) targets(turn *scenes.Turn) []trace.NodeID {
	if len(turn.Nodes) > 0 {
		return turn.Nodes
	}
	state := d.model.State()
	clients := slices.DeleteFunc(state.NodesOf(trace.Client), func(n trace.NodeID) bool { return !state.EverCalls(n) })
	named := slices.IndexFunc(clients, func(n trace.NodeID) bool {
		return slices.Contains(turn.Command.Args, "by="+d.run.Trace.Node(n).ID)
	})
	return clients[max(named, 0):min(len(clients), max(named, 0)+1)]
}

// dragged reports whether the learner gives the requested command by drawing a line across the stage. That holds for
// partitions, except in a cluster with tablet servers, where no straight line cuts off a single master.
func (d *Display) dragged(turn *scenes.Turn) bool {
	return divides(turn.Command) && len(d.model.State().NodesOf(trace.TabletServer)) == 0
}

// ShowsOneServer reports whether the picture has only clients besides one node.
func (d *Display) ShowsOneServer() bool {
	servers := 0
	for _, place := range d.picture.layout.Places {
		if place.Kind != trace.Client {
			servers++
		}
	}
	return servers == 1
}

// divides reports whether a command partitions the cluster as a line across the stage does.
func divides(c engine.Command) bool { return c.Verb == fault.Split || c.Verb == fault.Isolate }

// IsTurn reports whether a command is the one that the learner is asked to give, in any of its forms.
func (d *Display) IsTurn(text string) bool {
	turn := d.Task()
	given, err := engine.ParseCommand(text)
	if turn == nil || err != nil {
		return false
	}
	want := turn.Command
	if given.Verb != want.Verb && (!divides(given) || !divides(want)) {
		return false
	}
	if divides(want) { // Naming the nodes on either side gives the same partition.
		var same, other int
		servers := d.model.State().NodesOf(trace.Master, trace.Member, trace.TabletServer)
		for _, n := range servers {
			if id := d.run.Trace.Node(n).ID; slices.Contains(given.Args, id) == slices.Contains(want.Args, id) {
				same++
			} else {
				other++
			}
		}
		return same == 0 || other == 0
	}
	row := fault.Named(want.Verb)
	namesOnlyNodes := len(turn.Nodes) == len(want.Args)
	if row != nil && row.Args.MoreNodes && namesOnlyNodes {
		// The requested command may name several nodes, but a menu acts on one. So accept any subset of those nodes.
		isOther := func(node string) bool { return !slices.Contains(want.Args, node) }
		return len(given.Args) > 0 && !slices.ContainsFunc(given.Args, isOther)
	}
	if want.Verb == fault.Partition {
		return slices.Equal(slices.Sorted(slices.Values(given.Args)), slices.Sorted(slices.Values(want.Args)))
	}
	return slices.Equal(given.Args, want.Args)
}
