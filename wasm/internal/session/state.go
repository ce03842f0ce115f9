package session

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// ordinal counts events as the page does: the first one is 1, and 0 is the start.
func ordinal(e trace.EventID) int { return int(e) + 1 }

// numbered returns the event that has a number.
func numbered(n int) trace.EventID { return trace.EventID(n - 1) }

// State describes the place shown, with the lists that are too long for every frame.
func (s *Session) State() protocol.State {
	out := s.Place()
	if s.player != nil {
		out.Operations, out.Findings, out.Messages = s.report.Operations, s.report.Findings, s.Messages()
		for i := range out.Nodes {
			out.Nodes[i].Log = s.logOf(trace.NodeID(i + 1))
		}
	}
	return out
}

// Place is State without operations, findings, messages and logs.
func (s *Session) Place() protocol.State {
	out := protocol.State{Source: "simulation", Settings: map[string]string{}, Branches: []protocol.Branch{}, Nodes: []protocol.Node{},
		Operations: []scenes.OperationReport{}, Findings: []scenes.FindingReport{}, Questions: []scenes.QuestionReport{}, Error: s.err,
		Version: s.version, Revision: s.revision, Messages: []protocol.Message{}, Focus: []string{}, Selected: s.selectedID()}
	if s.player == nil {
		return out
	}
	run, p := s.run(), s.player
	out.Scene, out.Variant, out.Seed = run.Scene.ID, run.Variant.ID, run.Seed
	out.SeedText = strconv.FormatUint(run.Seed, 10)
	if s.captured {
		out.Source = "log"
	}
	if s.capture() != nil {
		out.Cluster = s.cluster()
	}
	for _, set := range run.Settings {
		out.Settings[set.Key] = set.Value
	}
	out.Unit = p.Unit().String()
	out.Step, out.Steps = s.steps()
	out.File, out.Trace = s.fileOf(), s.traced()
	event, at := p.Position()
	out.Event, out.AtUs = ordinal(event), at
	out.Events = len(run.Trace.Events)
	out.EventAtUs = run.Trace.TimeOf(event)
	out.Playing, out.Moving = p.Playing(), p.Moving()
	out.Live, out.Challenge = s.describeLive(), s.describeChallenge()
	out.AtEnd = out.Event == out.Events && out.AtUs >= s.end() && (out.Live == nil || out.Live.Stopped != "")
	out.TraceHash = run.Hash
	out.Branch = s.branches[s.current].id
	for _, b := range s.branches {
		parent := ""
		if b.parent >= 0 {
			parent = s.branches[b.parent].id
		}
		out.Branches = append(out.Branches, protocol.Branch{ID: b.id, Name: b.name, Parent: parent, AtUs: b.at})
	}
	out.Nodes = s.nodes()
	out.About = s.about(out.Step)
	s.describeFocus(&out)
	out.Undoable = s.branches[s.current].parent >= 0 || len(s.before) > 0 && len(s.before[len(s.before)-1].branches) > 1
	out.Between = !s.traced() && s.between(out)
	out.Caption = s.caption(out)
	out.Twin = strings.Join(s.model.Sentences(s.layout), " ")
	out.Questions = s.report.Questions
	if e := s.model.Inspected; e != nil {
		out.Inspected = ordinal(*e)
	}
	out.Asked, out.Rehearsal = s.model.Asked, s.rehearsed()
	if ahead := s.ahead(); ahead > 0 {
		out.LanesText = strings.Join(s.lanes.Sentences(ahead), " ") + " What comes is hidden."
	}
	out.Lanes = s.scale()
	out.Wall, out.Marked = s.wall(out.AtUs), s.marked
	out.Slider, out.SpeedWords = p.Slider(), p.SpeedWords()
	if b := s.beside; b != nil {
		out.Beside = b.state()
		out.Twin += " Beside it, with " + out.Beside.Variant + ": " + strings.Join(b.model.Sentences(b.layout), " ")
	}
	return out
}

// ahead is from when on the lanes tell nothing, 0 for never.
func (s *Session) ahead() trace.Time {
	if s.model.Asked {
		return s.player.At() + 1
	}
	return s.model.Ahead
}

// caption is the sentence of the stop last reached; a stop that did not occur tells what happened instead. An event that was
// stepped to behind it has a sentence of its own.
func (s *Session) caption(st protocol.State) string {
	switch {
	case st.AtEnd && st.Live != nil:
		return strings.ToUpper(st.Live.Stopped[:1]) + st.Live.Stopped[1:] + "."
	case st.Between:
		return view.Sentence(s.run().Trace, numbered(st.Event))
	case st.Step == 0:
		return s.opening()
	case s.traced():
		if found := s.foundHere(); found != "" {
			return found
		}
		return view.Sentence(s.run().Trace, numbered(st.Event))
	}
	return told(s.run().Stops[st.Step-1])
}

// between reports whether an event is shown that is no stop: where a step shorter than from stop to stop has led to, or what
// a command given by hand did.
func (s *Session) between(st protocol.State) bool {
	if s.beside != nil && s.player.Unit() == player.UnitStop {
		return false // the other run may have a stop there
	}
	if s.engine != nil && s.end() == 0 {
		return false
	}
	return st.Event > 0 && st.AtUs == st.EventAtUs && !st.Playing && !st.AtEnd && !slices.Contains(s.run().StopEvents(), numbered(st.Event))
}

// about returns the id of the node that a stop is about; one that names nobody goes on with the node before.
func (s *Session) about(step int) string {
	if s.traced() {
		return ""
	}
	for _, stop := range slices.Backward(s.run().Stops[:step]) {
		if stop.Node != 0 {
			return s.run().Trace.Node(stop.Node).ID
		}
	}
	return ""
}

// opening is the caption before the first stop.
func (s *Session) opening() string {
	switch {
	case s.traced() && s.capture() != nil:
		if who := serversOf(s.run().Trace.Nodes(), 12); who != "" {
			return "Logs of " + who + "."
		}
		return "What clients did. There is no log from any node."
	case s.traced():
		return lead(s.run().Trace)
	}
	return strings.TrimSuffix(s.run().Variant.Text, ".") + "."
}

func (s *Session) nodes() []protocol.Node {
	t, cursor := s.run().Trace, s.player.Cursor()
	nodes, places := make([]protocol.Node, 0, len(t.Nodes())), map[trace.NodeID]draw.Point{}
	for _, place := range s.layout.Places {
		places[place.Node] = place.At
	}
	for i, n := range t.Nodes() {
		state := cursor.Node(trace.NodeID(i + 1))
		out := protocol.Node{ID: n.ID, Name: n.Name, Kind: n.Kind.String(), Process: "unknown", Cells: []protocol.Cell{}, Groups: []protocol.Group{},
			Log: []protocol.LogEntry{}, Voters: []string{}}
		runs := true // logs end with the roles that nodes had when they did
		if v, ok := state.Process.Get(); ok {
			out.Process, runs = trace.Process(v).String(), trace.Process(v) != trace.Crashed
			if t.ShutDown(state.Process.Source) {
				out.Process = trace.ShutDown
			}
		}
		if g := state.In(s.model.Group); g != nil {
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
		if s.model.Selected == trace.NodeID(i+1) {
			out.Groups = s.groups(state)
		}
		s.describeCells(trace.NodeID(i+1), &out)
		at := places[trace.NodeID(i+1)]
		out.X, out.Y = at.X*s.magnified, at.Y*s.magnified
		nodes = append(nodes, out)
	}
	return nodes
}

// describeCells adds a node's cells, and what the page needs of them as values.
func (s *Session) describeCells(n trace.NodeID, out *protocol.Node) {
	t, at := s.Trace(), s.model.State()
	state := at.Node(n)
	needed := view.Needed(t, state)
	for _, c := range state.Cells {
		cell := protocol.Cell{Group: t.Group(c.Group), Shelf: c.Shelf.String(), Key: t.Text(c.Key), Value: t.Text(c.Text),
			SourceEvent: ordinal(c.Source), SinceUs: t.TimeOf(c.Source), From: view.Source(t, c.Source)}
		cell.Needed = c.Shelf == trace.Memory && slices.Contains(needed, cell.Key)
		for _, family := range [...]vocab.Family{vocab.Tablet, vocab.Reported, vocab.Replicas, vocab.Replica} {
			if id, ok := family.Name(cell.Key); ok && at.TabletName(id).Table != "" {
				cell.Tablet = at.TabletName(id).String()
			}
		}
		if cell.Key == vocab.KeyRebuilt {
			if r, ok := vocab.ParseRebuilt(cell.Value); ok {
				out.Rebuilt = new(protocol.Rebuilt(r))
			}
		}
		out.Cells = append(out.Cells, cell)
	}
	if state.In(s.model.Group) != nil {
		config, _ := at.Config(n, s.model.Group)
		out.Voters, out.ConfigIndex = append(out.Voters, at.MemberNames(config.Voters)...), config.Index
	}
}

// groups tells what a node is in the raft groups that the stage does not show.
func (s *Session) groups(state *trace.NodeState) []protocol.Group {
	all := []protocol.Group{}
	for i := range state.Groups {
		g := &state.Groups[i]
		if g.Group == s.model.Group {
			continue
		}
		j := protocol.Group{Group: s.run().Trace.Group(g.Group)}
		if v, ok := g.Role.Get(); ok {
			j.Role = trace.Role(v).String()
		}
		if v, ok := g.Term.Get(); ok {
			j.Term = &v
		}
		all = append(all, j)
	}
	return all
}
