package scenes

import (
	"cmp"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/drill"
)

// IsDrill reports whether the scene is the drill, whose seed chooses its script. A user's own scene with that id is not.
func (s *Scene) IsDrill() bool {
	return s.ID == drill.ID && (s.Chapter != "" || s.Text == string(read(drill.ID+".scene")))
}

// incident returns the scene that the drill runs for some options.
func (s *Scene) incident(o Options) (*Scene, error) {
	if len(o.Acts) > 0 {
		return nil, usage("the drill takes no commands")
	}
	return Parse(drill.ID, []byte(drill.Of(cmp.Or(o.Seed, s.Seed)).Scene()))
}

// runDrill runs an incident and tells its checks. Unless the variant reveals it, the run has nothing but what drill.Observe keeps: no
// script, journal or configuration from which the fault could be told or run again.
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
	in, t, revealed := drill.Of(o.Seed), whole.Trace, variant.ID == drill.Revealed
	if !revealed {
		t = drill.Observe(t)
	}
	evidence, err := drill.Look(t)
	if err != nil {
		return nil, err
	}
	told, err := Find(drill.ID) // s may be what an earlier run was told as
	if err != nil {
		return nil, err
	}
	told.System, told.Question, told.Story = in.System, evidence.Complaint(), drill.Story(in.System)
	stops := evidence.Stops(t)
	if revealed {
		stops, told.Story, told.Remember = in.Reveal(t, evidence), "Nothing is hidden now.", []string{in.Remember()}
	}
	run := &Run{Scene: told, Variant: variant, Seed: o.Seed, Trace: t, Findings: check.Check(t).Findings, Outcome: whole.Outcome,
		Linearizable: whole.Linearizable, Caveats: whole.Caveats, AsDocumented: whole.AsDocumented, Bad: whole.Bad, Hash: trace.Hash(t)}
	for _, stop := range stops {
		run.addCheck(stop)
	}
	run.noteMoves()
	return run, nil
}

func (r *Run) addCheck(c drill.Stop) {
	stop := Stop{Line: len(r.Stops) + 1, Event: c.Event, Caption: c.Caption, Note: c.Note, Watch: c.Watch, Occurred: true}
	focus := query.Focus{Diagram: query.LogDiagram, Omit: query.OmitTimeouts}
	stop.look(focus, false)
	stop.shown.subjectCount = copy(stop.shown.subjects[:], c.Subjects)
	r.Expectations = append(r.Expectations, Expectation{c.Caption, true, r.Trace.TimeOf(c.Event), len(r.Stops)})
	r.Stops = append(r.Stops, stop)
}
