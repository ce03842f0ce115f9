package scenes

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/operator"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/drill"
)

// IsDrill reports whether the scene is a built-in drill: an exercise in which the learner diagnoses a fault that the
// seed chooses. A user's own scene is not a drill, even if it has a drill's id.
func (s *Scene) IsDrill() bool {
	_, named := drill.SetOf(s.ID)
	return named && (s.Chapter != "" || s.Text == string(read(s.ID+".scene")))
}

// DrillSet returns the set of incidents from which a drill scene chooses.
func (s *Scene) DrillSet() drill.Set {
	set, _ := drill.SetOf(s.ID)
	return set
}

// incident returns the scene that the drill generates from the seed in the options.
func (s *Scene) incident(o Options) (*Scene, error) {
	if len(o.Acts) > 0 {
		return nil, usage("the drill takes no commands")
	}
	if len(o.Settings) > 0 {
		return nil, usage("unknown setting %q of %s: a drill has none, because they would change its solution",
			o.Settings[0].Key, s.ID)
	}
	return Parse(s.ID, []byte(s.DrillSet().Of(cmp.Or(o.Seed, s.Seed)).Scene()))
}

// runDrill runs the incident that the seed chooses, and makes a stop for each diagnostic check that the learner can
// look at. Unless the variant reveals the fault, the run has only the events that drill.Observe keeps. It never has the
// script, journal or configuration, which would give the fault away.
func (s *Scene) runDrill(o Options) (*Run, error) {
	variant, err := s.Variant(o.Variant)
	if err != nil {
		return nil, err
	}
	script, err := s.incident(o)
	if err != nil {
		return nil, err
	}
	o.Seed = cmp.Or(o.Seed, s.Seed)
	whole, err := script.Run(o)
	if err != nil {
		return nil, err
	}
	in, t, revealed := s.DrillSet().Of(o.Seed), whole.Trace, variant.ID == drill.Revealed
	if !revealed {
		t = drill.Observe(t)
	}
	telling, err := in.Tell(t)
	if err != nil {
		return nil, err
	}
	shown, err := Find(s.ID) // Start from a fresh copy, because s may be the modified scene of an earlier run.
	if err != nil {
		return nil, err
	}
	shown.System, shown.Question, shown.Story = in.System, telling.Complaint, telling.Story
	stops := telling.Checks
	if revealed {
		stops, shown.Story, shown.Remember = telling.Solution, "Nothing is hidden now.", []string{in.Remember()}
	}
	run := &Run{Scene: shown, Variant: variant, Seed: o.Seed, Trace: t, Findings: check.Check(t).Findings, Outcome: whole.Outcome,
		Linearizable: whole.Linearizable, Caveats: whole.Caveats, AsDocumented: whole.AsDocumented, Bad: whole.Bad,
		Hash: trace.Hash(t)}
	if !revealed { // A StaleLeader finding claims that a node was not paused, which the filtered trace cannot show.
		run.Findings = slices.DeleteFunc(run.Findings, func(f check.Finding) bool { return f.Kind == check.StaleLeader })
	}
	for _, stop := range stops {
		run.addCheck(stop)
	}
	run.noteMoves()
	run.noteClients()
	return run, nil
}

func (r *Run) addCheck(c drill.Stop) {
	stop := Stop{Line: len(r.Stops) + 1, Event: c.Event, Caption: c.Caption, Note: c.Note, Watch: c.Watch, Occurred: true}
	focus := query.Focus{Diagram: c.Diagram, Omit: query.OmitTimeouts | query.OmitVersions}
	switch c.Diagram {
	case query.NoDiagram:
		// Hide the nodes' state. A diagram is still set, because the page's layout "Details" uses it.
		focus.Diagram = query.LogDiagram
		focus.Omit |= query.OmitState
	case query.BeliefsDiagram:
		focus.Nodes = []trace.NodeID{c.Believer}
	}
	stop.setFocus(focus, false)
	if c.Replies != nil && !vocab.TraitsOf(r.Trace).Catalog {
		cursor := r.Trace.Cursor()
		cursor.Seek(c.Event)
		stop.Printed = new(operator.EndpointStatus(new(query.Index).At(cursor), func(node trace.NodeID) bool {
			return slices.ContainsFunc(c.Replies, func(reply drill.Reply) bool { return reply.Node == node && reply.Manner == drill.Answers })
		}))
	}
	stop.shown.subjectCount = copy(stop.shown.subjects[:], c.Subjects)
	r.Expectations = append(r.Expectations, Expectation{c.Caption, true, r.Trace.TimeOf(c.Event), len(r.Stops)})
	r.Stops = append(r.Stops, stop)
}
