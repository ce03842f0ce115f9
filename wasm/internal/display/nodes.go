package display

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// nodes describes the nodes at the player's position. A live run's motion may replay what the player has passed, and then they
// are described as they are drawn.
func (d *Display) nodes() []protocol.Node {
	if d.stage.Motion.Leg == nil || !d.stage.Animates() {
		return d.nodesAt(d.player.Cursor())
	}
	drawn := d.Pane
	drawn.model.Cursor = d.DrawnState().Cursor
	return drawn.nodesAt(drawn.model.Cursor)
}

func (p *Pane) nodesAt(cursor *trace.Cursor) []protocol.Node {
	t := p.run.Trace
	nodes := make([]protocol.Node, 0, len(t.Nodes()))
	tablets := map[trace.GroupID]string{}
	for _, tablet := range p.model.State().AllTablets().All {
		if tablet.Table != "" {
			tablets[tablet.Group] = p.model.State().TabletName(tablet.Tablet).String()
		}
	}
	for i, n := range t.Nodes() {
		state := cursor.Node(trace.NodeID(i + 1))
		out := protocol.Node{ID: n.ID, Name: n.Name, Kind: n.Kind.String(), Process: "unknown",
			Cells: []protocol.Cell{}, Groups: []protocol.Group{}, Log: []protocol.LogEntry{}, Voters: []string{}}
		runs := true // In logs, a crashed node keeps its last role, which must not be shown.
		if v, ok := state.Process.Get(); ok {
			out.Process, runs = trace.Process(v).String(), trace.Process(v) != trace.Crashed
			if t.ShutDown(state.Process.Source) {
				out.Process = trace.ShutDown
			}
		}
		if g := state.In(p.model.Group); g != nil {
			if v, ok := g.Role.Get(); ok && runs {
				out.Role = trace.Role(v).String()
			}
			if v, ok := g.Term.Get(); ok {
				out.Term = &v
			}
			if v, ok := g.Leader.Get(); ok && runs && int(v) <= len(t.Nodes()) {
				out.Leader = new("")
				if v != 0 {
					*out.Leader = t.Node(trace.NodeID(v)).Name
				}
			}
		}
		if p.model.Selected == trace.NodeID(i+1) {
			out.Groups = p.groups(state, tablets)
		}
		p.describeCells(trace.NodeID(i+1), tablets, &out)
		p.describeMachine(trace.NodeID(i+1), &out)
		out.Stale = out.Role != "" && p.model.State().LaterTerm(trace.NodeID(i+1), p.model.Group) != 0
		nodes = append(nodes, out)
	}
	return nodes
}

// describeCells adds a node's cells, which are the values on its disk and in its memory, and the fields that derive
// from them.
func (p *Pane) describeCells(n trace.NodeID, tablets map[trace.GroupID]string, out *protocol.Node) {
	t, at := p.run.Trace, p.model.State()
	state := at.Node(n)
	needed := view.Needed(t, state)
	for _, c := range state.Cells {
		cell := protocol.Cell{Group: t.Group(c.Group), Shelf: c.Shelf.String(), Key: t.Text(c.Key), Value: t.Text(c.Text),
			SourceEvent: protocol.EventNumber(c.Source), SinceUs: t.TimeOf(c.Source), From: view.Source(t, c.Source)}
		// An ordinary sync would only make the disk's list flicker.
		if cell.Key == vocab.KeyPendingWrite && !at.Disk(n).Syncing {
			continue
		}
		cell.Needed = c.Shelf == trace.Memory && slices.Contains(needed, cell.Key)
		kind, name := vocab.KindOfCell(cell.Key)
		cell.Label, cell.Name = cmp.Or(kind.Label, strings.TrimRight(kind.Key, "/ ")), name
		cell.Words, cell.Holds, cell.Rank = kind.Say(cell.Value), strings.ReplaceAll(kind.Holds, "`", ""), kind.Rank
		cell.Tablet = tablets[c.Group]
		if kind.Per == vocab.PerTablet && at.TabletName(name).Table != "" {
			cell.Tablet = at.TabletName(name).String()
		}
		if cell.Key == vocab.KeyRebuilt {
			if r, ok := vocab.ParseRebuilt(cell.Value); ok {
				out.Rebuilt = new(protocol.Rebuilt(r))
			}
		}
		out.Cells = append(out.Cells, cell)
	}
	if state.In(p.model.Group) != nil {
		config, _ := at.Config(n, p.model.Group)
		out.Voters, out.ConfigIndex = append(out.Voters, at.MemberNames(config.Voters)...), config.Index
	}
}

// describeMachine adds what is wrong with a node's disk and clock.
func (p *Pane) describeMachine(n trace.NodeID, out *protocol.Node) {
	at := p.model.State()
	if d := at.Disk(n); d != (query.Disk{}) {
		out.Disk = &protocol.Disk{EveryUs: d.Every, NextUs: d.Next, UntilUs: d.Since + d.Write.Takes}
	}
	if c := at.Clock(n, p.player.At()); c != (query.Clock{}) {
		out.Clock = &protocol.Clock{AheadUs: c.Ahead}
		if !c.Stopped {
			out.Clock.Percent = 100 + c.Gains
		}
	}
}

// groups returns a node's roles in the raft groups that the stage does not show.
func (p *Pane) groups(state *trace.NodeState, tablets map[trace.GroupID]string) []protocol.Group {
	all := []protocol.Group{}
	for i := range state.Groups {
		g := &state.Groups[i]
		if g.Group == p.model.Group {
			continue
		}
		j := protocol.Group{Group: p.run.Trace.Group(g.Group), Tablet: tablets[g.Group]}
		if v, ok := g.Role.Get(); ok {
			j.Role = trace.Role(v).String()
		}
		if v, ok := g.Term.Get(); ok {
			j.Term = &v
		}
		all = append(all, j)
	}
	sorting.SortStableFunc(all, func(a, b protocol.Group) int { return cmp.Compare(a.Tablet, b.Tablet) })
	return all
}

// LogOf returns a node's log in the main group.
func (p *Pane) LogOf(n trace.NodeID) []protocol.LogEntry {
	all := []protocol.LogEntry{}
	for _, e := range p.model.State().Log(n, p.model.Group).Entries(0) {
		all = append(all, protocol.LogEntry{
			Index: e.Index, Term: e.Term, Text: e.Name, Committed: e.Committed, Applied: e.Applied,
		})
	}
	return all
}

// Messages returns the messages in flight or queued at the cursor.
func (p *Pane) Messages() []protocol.Message {
	all := []protocol.Message{}
	for _, f := range p.player.Cursor().Flights() {
		m := inspect.Message(p.run.Trace, f.Send)
		m.Queued = f.Arrive != trace.NoEvent
		all = append(all, m)
	}
	return all
}

// Inspection returns what the inspector shows, nil for nothing.
func (p *Pane) Inspection() *protocol.Inspection {
	if p.model.Inspected == nil {
		return nil
	}
	out := inspect.Event(p.model.State(), p.run.Findings, *p.model.Inspected)
	if p.run.Narrator != nil {
		p.run.Narrator.Explain(p.player.Cursor().Event(), &out)
	}
	return &out
}
