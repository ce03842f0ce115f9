package session

import (
	"cmp"
	"slices"
	"strconv"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/menu"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// State returns the whole state for scripts, including the lists that are too long to build for every frame.
func (s *Session) State() protocol.State {
	out := s.Place()
	if s.isOpen() {
		r := s.run.Data()
		out.Operations, out.Findings, out.Messages = s.run.Operations(), r.Summary.Findings, s.Display.Messages()
		if r.Growing() && s.player.Playing() {
			out.Operations = operationsUntil(out.Operations, s.player.At())
		}
		for i := range out.Nodes {
			out.Nodes[i].Log = s.Display.LogOf(trace.NodeID(i + 1))
		}
	}
	return out
}

// operationsUntil returns the operations as they stand at a time. While a live run plays, the engine is ahead of the
// picture, and a script that waits for an answer must not act before the picture has reached it.
func operationsUntil(all []scenes.OperationReport, at trace.Time) []scenes.OperationReport {
	begun := []scenes.OperationReport{}
	for _, o := range all {
		if o.ReturnUS != nil && *o.ReturnUS > at {
			o.ReturnUS, o.Result = nil, ""
		}
		if o.CallUS <= at {
			begun = append(begun, o)
		}
	}
	return begun
}

// Place is State without operations, findings, messages and logs.
func (s *Session) Place() protocol.State {
	out := protocol.State{
		Source: "simulation", Error: s.err, Version: s.version, Revision: s.revision,
		Settings: map[string]string{}, Branches: []protocol.Branch{}, Nodes: []protocol.Node{},
		Operations: []scenes.OperationReport{}, Findings: []scenes.FindingReport{}, Questions: []scenes.QuestionReport{},
		Messages: []protocol.Message{}, Focus: []string{}, Subjects: []string{}, Lines: []protocol.LogLine{},
	}
	if !s.isOpen() {
		return out
	}
	r, p := s.run.Data(), s.player
	out.Scene, out.Variant, out.Seed, out.SeedText = r.Scene.ID, r.Variant.ID, r.Seed, strconv.FormatUint(r.Seed, 10)
	for _, set := range r.Settings {
		out.Settings[set.Key] = set.Value
	}
	if r.FromLogs {
		out.Source = "log"
	}
	out.File, out.Cluster = cmp.Or(r.File, s.Library.FileOf(r.Scene)), r.Logs.Cluster
	out.TraceHash, out.Questions, out.Rehearsal = r.Hash, r.Summary.Questions, s.rehearsal.MadeScene(r.Scene)

	event, at := p.Position()
	out.Event, out.Events, out.AtUs, out.EventAtUs = protocol.EventNumber(event), len(r.Trace.Events), at, r.Trace.TimeOf(event)
	out.AtEnd = out.Event == out.Events && at >= s.Display.End()
	out.Playing, out.Moving = p.Playing(), s.playerMoves()
	out.Unit, out.Slider, out.SpeedWords = p.Unit().String(), p.Slider(), p.SpeedWords()
	if s.motion.Busy() { // A plan has no one speed, and the player's is that of the time before it.
		out.SpeedWords = "slow motion"
	}
	if o := r.Trace.Header.Origin; o.Known {
		out.Wall = &protocol.Wall{Clock: trace.TimeOfDay(o.At + int64(at)), Date: runs.DateOf(o, at)}
	}

	out.Branch, out.Branches = s.tree.Branch().Id, s.tree.Describe()
	out.Undoable = s.tree.Branch().Parent >= 0 || len(s.earlier) > 0 && len(s.earlier[len(s.earlier)-1].tree.Branches) > 1

	// The order matters: each of these calls reads fields that the previous one has set.
	s.Display.Describe(&out)
	s.run.DescribePlace(&out, p)
	s.Display.DescribeFocus(&out, s.run)
	s.describeAttempt(out.Challenge)
	out.Attempt = s.describeOwnMove()
	return out
}

// Menus returns the verbs at the cursor, except those that a challenge forbids. The table is empty for a run that takes
// no commands.
func (s *Session) Menus() menu.Table {
	if _, err := s.run.Simulation(); err == nil && s.offers == nil {
		if cluster, err := engine.New(s.run.Data().Config); err == nil {
			s.offers = slices.DeleteFunc(cluster.Offers(), func(o engine.Offer) bool {
				return s.tree.Scene.Challenge.Refuses(engine.Command{Verb: o.Name}) != nil
			})
		}
	}
	sc := s.tree.Scene
	table := menu.Table{Offers: s.offers, Cursor: s.player.Cursor(), Group: s.Display.Group(), Challenge: sc.Challenge}
	table.AtTask = s.Attempt() != nil || s.Display.Learning() && s.Display.Task() != nil
	table.Alone = table.AtTask && s.Display.ShowsOneServer()
	// Only a fault can be added to the learner's attempt at a task. It is made at the task's stop, when the messages in
	// the picture have not been sent yet.
	if s.Attempt() != nil {
		table.Adjust = s.adjustToAttempt
		table.Offers = slices.DeleteFunc(slices.Clone(s.offers), func(o engine.Offer) bool {
			verb := fault.Named(o.Name)
			return verb == nil || verb.Target == fault.Message
		})
	}
	if s.run.Data().Growing() && sc.Challenge == nil {
		table.Free, table.Sandbox = true, sc.Sandbox
		table.State, table.Journal = s.Display.State(), s.actionsSoFar()
	}
	return table
}

// SceneFile returns the run that is shown as a scene file, with its narration as stops. It is empty for a run that
// takes no commands.
func (s *Session) SceneFile() string {
	simulated, err := s.run.Simulation()
	if err != nil {
		return ""
	}
	s.review()
	s.checkLinearizability()
	var moments []scenes.Moment
	if r, ok := s.run.(*runs.Live); ok {
		moments = r.Narrator.Moments()
	}
	return live.Lesson(s.run.Data().Run, simulated.Script().Run, moments)
}

// SceneSource returns the open scene's own file, without the user's commands. It is empty if there is no such file.
func (s *Session) SceneSource() string {
	if s.tree.Scene == nil {
		return ""
	}
	return s.tree.Scene.Text
}

// SceneText returns the open scene's file or, for a live run, a scene file with its commands. It is empty for a run
// that takes no commands.
func (s *Session) SceneText() string {
	if r, ok := s.run.(*runs.Scripted); ok {
		return r.Scene.Text
	}
	if _, err := s.run.Simulation(); err != nil {
		return ""
	}
	s.review()
	s.checkLinearizability()
	return live.Scene(s.run.Data().Run)
}
