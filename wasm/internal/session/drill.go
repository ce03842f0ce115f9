package session

import (
	"errors"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
)

// drillRun is a run of the drill. It takes no commands: a run that went on from it would show the fault.
type drillRun struct {
	runData
	answer *drill.Answer
	trial  *scenes.Scene // which judges the answer's change
}

func (r *drillRun) open() run { return r }

func (r *drillRun) simulation() (simulation, error) {
	return nil, errors.New("the drill takes no commands: step through it, and then name the cause")
}

func (r *drillRun) revealed() bool { return r.Variant.ID == drill.Revealed }

func (r *drillRun) describePlace(out *protocol.State, p *player.Player) {
	r.runData.describePlace(out, p)
	for i, n := range r.Trace.Nodes() {
		if !r.revealed() && n.Kind != trace.Client { // the trace has only its start
			out.Nodes[i].Process = "unknown"
		}
	}
}

func (s *Session) openDrill(sc *scenes.Scene, o scenes.Options) error {
	script, err := runScript(sc, o)
	if err != nil {
		return err
	}
	r := &drillRun{runData: script.runData}
	if !r.revealed() {
		r.viewName = "Operator's view"
	}
	s.start(r, o)
	return nil
}

// DrillChoices returns what the open drill offers, nil for any other scene.
func (s *Session) DrillChoices(cause, node string) *protocol.DrillChoices {
	r, ok := s.run.(*drillRun)
	if !ok {
		return nil
	}
	return &protocol.DrillChoices{Causes: drill.Causes(r.Scene.System), Nodes: drill.Nodes(drill.Cause(cause)), Changes: drill.Changes(r.Scene.System, node)}
}

// answerDrill takes the learner's answer, whose change is then counted.
func (s *Session) answerDrill(x protocol.Intent) error {
	r, ok := s.run.(*drillRun)
	if !ok || r.revealed() {
		return errors.New("answer: only a drill that is not revealed takes one")
	}
	answer := drill.Answer{Seed: r.Seed, Cause: x.Cause, Node: x.Node, Change: x.Change}
	text, err := drill.Trial(answer)
	if err != nil {
		return err
	}
	trial, err := scenes.Parse(drill.ID, []byte(text))
	if err == nil {
		r.answer, r.trial = &answer, trial
	}
	return err
}

// revealDrill shows the same run with its fault, and keeps the answer.
func (s *Session) revealDrill(protocol.Intent) error {
	hidden, ok := s.run.(*drillRun)
	if !ok {
		return errors.New("reveal: only the drill hides anything")
	}
	if err := s.rerun(scenes.Options{Variant: drill.Revealed, Seed: hidden.Seed}); err != nil {
		return err
	}
	shown := s.run.(*drillRun)
	shown.answer, shown.trial = hidden.answer, hidden.trial
	s.player.SeekStop(1)
	return nil
}

// countedScene returns the scene whose seeds are counted.
func (s *Session) countedScene() *scenes.Scene {
	if r, ok := s.run.(*drillRun); ok && r.trial != nil {
		return r.trial
	}
	return s.tree.scene
}

// counted returns the variants of the trial that are to be counted.
func (r *drillRun) counted() []scenes.Options {
	switch {
	case r.answer == nil:
		return nil
	case r.answer.Change == drill.NoChange:
		return []scenes.Options{{Variant: drill.Unchanged}}
	}
	return []scenes.Options{{Variant: drill.Unchanged}, {Variant: drill.Changed}}
}

func (s *Session) describeDrill() *protocol.Drill {
	r, ok := s.run.(*drillRun)
	if !ok {
		return nil
	}
	out := &protocol.Drill{Answer: r.answer}
	if r.answer != nil {
		out.Trial = r.describeTrial(s.counts)
	}
	if !r.revealed() {
		return out
	}
	in := drill.Of(r.Seed)
	out.Revealed = &protocol.DrillReveal{Truth: in.Sentence(), Lesson: in.Lesson()}
	if r.answer != nil {
		result, _ := drill.Grade(*r.answer) // it was checked when it was given
		out.Revealed.Right, out.Revealed.Graded = result.Right(), result.Sentence(*r.answer)
	}
	return out
}

func (r *drillRun) describeTrial(all counts) *protocol.DrillTrial {
	out := &protocol.DrillTrial{Of: drill.Runs, Counts: drill.BadRuns, Sentence: "The engine tries the incident with many seeds…"}
	var bad []int
	complete := true
	for _, o := range r.counted() {
		c := all.of(r.trial, o)
		side := protocol.DrillSide{Title: "Without a change", Share: c.Share(), Bad: []bool{}}
		if o.Variant == drill.Changed {
			side.Title = r.answer.ChangeTitle()
		}
		for _, result := range c {
			side.Bad = append(side.Bad, result.Bad)
		}
		out.Sides, bad, complete = append(out.Sides, side), append(bad, c.Bad()), complete && len(c) == out.Of
	}
	if complete {
		out.Effect = drill.Judge(bad[0], bad[len(bad)-1], out.Of)
		out.Sentence = out.Effect.Sentence(r.answer.Change)
	}
	return out
}
