package session

import (
	"fmt"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// attention is what the viewer has asked to look at, in place of what the stops say.
type attention struct {
	chosen     *query.Show // nil: follow the lesson
	selectedAt int         // the stop at which the selected node was selected; at any other the stop's own subject counts
}

// showIntent chooses a diagram. Without a text the lesson chooses again.
func (s *Session) showIntent(x protocol.Intent) error {
	var chosen *query.Show
	if x.Text != "" {
		show, err := query.ParseShow(x.Text)
		for _, id := range show.Nodes {
			if err == nil && nodeNamed(s.Trace(), id) == 0 {
				err = fmt.Errorf("unknown node %q", id)
			}
		}
		if err != nil {
			return fmt.Errorf("show: %w", err)
		}
		chosen = &show
	}
	s.chosen, s.model.Mode = chosen, view.Omniscient
	return nil
}

// nodeNamed finds a node by its id, or by its name, which in logs is easier to write. It returns 0 for none.
func nodeNamed(t *trace.Trace, name string) trace.NodeID {
	if id := t.Lookup(name); id != 0 {
		return id
	}
	return trace.NodeID(1 + slices.IndexFunc(t.Nodes(), func(n trace.Node) bool { return n.Name == name }))
}

// lessonFocus returns what a run's own stops say to look at, and the event from which on changes are marked.
func lessonFocus(run *scenes.Run, p *player.Player) (f query.Focus, since *trace.EventID) {
	n := p.StopInSight()
	switch b, _ := p.Branch(); {
	case len(run.Stops) == 0:
		return f, nil
	case n == 0: // the stage is laid out already as the first stop will have it
		return query.Focus{Diagram: run.Stops[0].Focus().Diagram}, nil
	case b.Extend != nil && run.Stops[n-1].Line == 0: // taken over: the diagram stays, and follows the leader
		for _, stop := range slices.Backward(run.Stops[:n]) {
			if stop.Line != 0 {
				if f = stop.Focus(); f.Diagram == query.BeliefsDiagram { // they were one node's, at one moment
					if f.Diagram = query.LogDiagram; len(run.Trace.Groups()) == 0 {
						f.Diagram = query.RingDiagram
					}
				}
				return query.Focus{Diagram: f.Diagram, Tablet: f.Tablet}, nil
			}
		}
		return f, nil
	case n > 1:
		since = &b.Stops[n-2]
	}
	return run.Stops[n-1].Focus(), since
}

// selection returns the node that was selected at this stop, 0 for none.
func (s *Session) selection() trace.NodeID {
	if s.selectedAt != s.player.StopInSight() {
		return 0
	}
	return s.model.Selected
}

// look gives a stage its focus, and a layout that has room for it.
func (s *Session) look(d *drawn, run *scenes.Run, p *player.Player) {
	f, since := lessonFocus(run, p)
	if s.scene.Sandbox && run.Trace.Header.System == "cassandra" { // it has no stops to ask for its picture
		f.Diagram = query.RingDiagram
	}
	var pinned []trace.NodeID
	if s.chosen != nil {
		chosen := s.chosen.Resolve(func(name string) trace.NodeID { return nodeNamed(run.Trace, name) })
		f.Diagram, f.Tablet, pinned = chosen.Diagram, chosen.Tablet, chosen.Nodes
	}
	switch selected := s.selection(); {
	case pinned != nil:
		f.Nodes = pinned
	case selected == 0 || int(selected) > len(run.Trace.Nodes()):
	case f.Diagram == query.MapDiagram && run.Trace.Node(selected).Kind != trace.Master:
		f.Nodes = append(slices.Clip(f.Nodes), selected)
	default:
		f.Nodes = []trace.NodeID{selected}
	}
	d.model.Focus, d.model.Since = f, since
	if d.model.HasDiagram() == d.layout.Diagram.Empty() {
		s.arrange(d, run.Trace)
	}
}

// The least sizes of a stage that is drawn larger than usual: alone, and beside another.
const stageWidth, halfWidth, stageHeight = 860, 640, 396

// arrange lays a stage out. It grows with the window in steps, since every size of a glyph is rasterized once.
func (s *Session) arrange(d *drawn, t *trace.Trace) {
	size, least := s.size, float32(stageWidth)
	if s.beside != nil {
		size.X, least = s.middle(), halfWidth
	}
	d.magnified = max(1, float32(math.Floor(float64(min(size.X/least, size.Y/stageHeight))*8))/8)
	if size = d.unscaled(size); d.model.HasDiagram() {
		d.layout = view.NewDiagramLayout(size, t, 0)
	} else {
		d.layout = view.NewLayout(size, t, 0)
	}
}

// unscaled returns a point of the stage in the measures of its layout.
func (d *drawn) unscaled(p draw.Point) draw.Point {
	return draw.Point{X: p.X / d.magnified, Y: p.Y / d.magnified}
}

// describeFocus adds to a state what is to be looked at.
func (s *Session) describeFocus(out *protocol.State) {
	t := s.Trace()
	var nodes []trace.NodeID
	if n := s.player.StopNumber(); n > 0 {
		nodes = s.run().Stops[n-1].Focus().Nodes
		if e := s.subject(n - 1); e != trace.NoEvent && t.Events[e].Node != 0 {
			nodes = []trace.NodeID{t.Events[e].Node}
		}
	}
	for _, n := range nodes {
		out.Focus = append(out.Focus, t.Node(n).ID)
	}
	if out.Subject = out.About; s.selection() != 0 {
		out.Subject = out.Selected
	}
	if s.chosen != nil {
		out.Show = s.chosen.String()
	}
	out.Diagram = string(s.model.Focus.Diagram)
	if out.Lens = s.model.Mode == view.Belief && s.model.Selected != 0; out.Lens {
		out.Diagram = string(query.BeliefsDiagram)
	}
}

// DiagramText returns the diagrams in sentences.
func (s *Session) DiagramText() []string {
	lines := append([]string{}, s.model.DiagramText(s.layout)...)
	if b := s.beside; b != nil && b.model.HasDiagram() {
		lines = append(append(lines, "Beside it, with "+b.run.Variant.ID+":"), b.model.DiagramText(b.layout)...)
	}
	return lines
}

// Legend returns the marks that are on screen.
func (s *Session) Legend() []protocol.LegendEntry {
	entries := s.model.Legend(s.layout, s.lanes, s.half(), s.zoom)
	if b := s.beside; b != nil {
		entries = append(entries, b.model.Legend(b.layout, b.lanes, s.half(), s.zoom)...)
	}
	out := []protocol.LegendEntry{}
	for _, e := range entries {
		if !slices.Contains(out, protocol.LegendEntry(e)) {
			out = append(out, protocol.LegendEntry(e))
		}
	}
	return out
}

// Diagrams returns those that the trace has something for, at the cursor.
func (s *Session) Diagrams() []protocol.DiagramChoice {
	state, t := s.model.State(), s.Trace()
	all := []protocol.DiagramChoice{}
	offer := func(submenu, label string, show query.Show) {
		all = append(all, protocol.DiagramChoice{Label: label, Submenu: submenu, Show: show.String()})
	}
	masters := state.NodesOf(trace.Master)
	if len(masters) > 0 && len(state.NodesOf(trace.TabletServer)) > 0 {
		offer("", "Replica map", query.Show{Diagram: query.MapDiagram})
		for i, a := range masters[:min(len(masters), 9)] {
			for _, b := range masters[:i] {
				offer("Compare two masters", t.Node(b).Name+" and "+t.Node(a).Name, query.Show{Diagram: query.MapDiagram, Nodes: []string{t.Node(b).ID, t.Node(a).ID}})
			}
		}
	}
	if state.HasRing() {
		offer("", "Ring", query.Show{Diagram: query.RingDiagram})
		members := state.NodesOf(trace.Member)
		for _, id := range members[:min(len(members), 12)] {
			offer("Ring of a node", t.Node(id).Name, query.Show{Diagram: query.RingDiagram, Nodes: []string{t.Node(id).ID}})
		}
		if keys := state.Keys(); len(keys) > 1 {
			for _, key := range keys {
				offer("Ring for a key", "Key "+key, query.Show{Diagram: query.RingDiagram, Tablet: key})
			}
		}
	}
	if s.model.Group != 0 {
		offer("", "Log", query.Show{Diagram: query.LogDiagram})
		offer("", "Members", query.Show{Diagram: query.MembersDiagram})
	}
	const mostTablets = 200 // rows of a list in the page
	tablets := state.HostedTablets()
	for _, tablet := range tablets[:min(len(tablets), mostTablets)] {
		offer("Log of a tablet", tablet.String(), query.Show{Diagram: query.LogDiagram, Tablet: tablet.Tablet})
		offer("Members of a tablet", tablet.String(), query.Show{Diagram: query.MembersDiagram, Tablet: tablet.Tablet})
	}
	offer("", "Nodes only", query.Show{})
	return all
}

// logOf returns a node's log in the main group.
func (s *Session) logOf(n trace.NodeID) []protocol.LogEntry {
	all := []protocol.LogEntry{}
	for _, e := range s.model.State().Log(n, s.model.Group).Entries(0) {
		all = append(all, protocol.LogEntry{Index: e.Index, Term: e.Term, Text: e.Name, Committed: e.Committed, Applied: e.Applied})
	}
	return all
}
