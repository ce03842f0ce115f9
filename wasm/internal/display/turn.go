package display

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Task returns the command that the learner is asked to give at the player's position, or nil.
func (p *Pane) Task() *scenes.Turn {
	n := p.player.StopReached()
	hasLeftStop := p.player.Playing() || p.player.StopInSight() > n
	if n == 0 || p.run.Growing() || hasLeftStop {
		return nil
	}
	if b := p.player.Branch(); b.Stops[n-1] != p.player.Cursor().Event() {
		return nil
	}
	// Ask for no command on a closing card, or at the last stop that Learn shows, from which Step leads to the ending.
	if p.stage.Recalled > 0 || p.stage.Learn && n == p.run.PathEnd() {
		return nil
	}
	return p.run.Stops[n-1].Turn
}

func (p *Pane) describeTurn() *protocol.Turn {
	turn := p.Task()
	if turn == nil {
		return nil
	}
	out := &protocol.Turn{Text: turn.Text, Command: turn.Command.String(), Nodes: []string{},
		Drag: dragged(turn, p.State()), Hinted: p.isHinted(turn)}
	for _, n := range targets(turn, p.State(), p.run.Trace) {
		out.Nodes = append(out.Nodes, p.run.Trace.Node(n).ID)
	}
	return out
}

func (p *Pane) isHinted(turn *scenes.Turn) bool { return p.stage.Hints || p.Choice.hinted == turn }

// ShowsOneServer reports whether the picture has only clients besides one node.
func (p *Pane) ShowsOneServer() bool {
	servers := 0
	for _, place := range p.picture.layout.Places {
		if place.Kind != trace.Client {
			servers++
		}
	}
	return servers == 1
}

// divides reports whether a command partitions the cluster as a line across the stage does.
func divides(c engine.Command) bool { return c.Verb == fault.Split || c.Verb == fault.Isolate }

// targets returns the nodes to act on for a task. A request names no node, so its target is the client.
func targets(turn *scenes.Turn, state query.State, t *trace.Trace) []trace.NodeID {
	if len(turn.Nodes) > 0 {
		return turn.Nodes
	}
	clients := slices.DeleteFunc(state.NodesOf(trace.Client), func(n trace.NodeID) bool { return !state.EverCalls(n) })
	named := slices.IndexFunc(clients, func(n trace.NodeID) bool {
		return slices.Contains(turn.Command.Args, "by="+t.Node(n).ID)
	})
	return clients[max(named, 0):min(len(clients), max(named, 0)+1)]
}

// dragged reports whether the learner gives the requested command by drawing a line across the stage. That holds for
// partitions, except in a cluster with tablet servers, where no straight line cuts off a single master.
func dragged(turn *scenes.Turn, state query.State) bool {
	return divides(turn.Command) && len(state.NodesOf(trace.TabletServer)) == 0
}

// IsTurn reports whether a command is the one that the learner is asked to give, in any of its forms.
func (p *Pane) IsTurn(text string) bool {
	turn := p.Task()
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
		servers := p.model.State().NodesOf(trace.Master, trace.Member, trace.TabletServer)
		for _, n := range servers {
			if id := p.run.Trace.Node(n).ID; slices.Contains(given.Args, id) == slices.Contains(want.Args, id) {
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
		return slices.Equal(sorting.Sorted(slices.Values(given.Args)), sorting.Sorted(slices.Values(want.Args)))
	}
	return slices.Equal(given.Args, want.Args)
}
