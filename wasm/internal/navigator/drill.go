package navigator

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/scenes"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seeds"
)

// stageDrill shows the drill's run with its fault hidden or revealed. Any other scene stays as it is.
func (n *Navigator) stageDrill(variant string) error {
	if !n.scene().IsDrill() || n.session.Run().Variant.ID == variant {
		return nil
	}
	return n.session.Do(protocol.Intent{Type: "variant", Variant: variant})
}

// choose answers the question that is shown with the option in Text, and goes on.
func (n *Navigator) choose(x protocol.Intent) error {
	a := n.answers.Drill
	switch {
	case x.Text == "":
		return errors.New("choose: text is missing: the id of an option is expected")
	case n.shown.Kind == screen.DrillCause:
		a = screen.DrillAnswer{Cause: x.Text}
	case n.shown.Kind == screen.DrillNode:
		a = screen.DrillAnswer{Cause: a.Cause, Node: x.Text}
	case n.shown.Kind == screen.DrillChange:
		a.Change = x.Text
	default:
		return errors.New("choose: no question of the drill is shown")
	}
	if err := n.takeDrillAnswer(a); err != nil {
		return err
	}
	return n.press(protocol.Intent{Type: "next"})
}

// answer answers all of the drill's questions at once.
func (n *Navigator) answer(x protocol.Intent) error {
	if n.session.Status().Kind != screen.Check {
		return errors.New("answer: only a drill that is not revealed takes one")
	}
	a := screen.DrillAnswer{Cause: x.Cause, Node: x.Node, Change: x.Change}
	if err := n.prepareDrillTrial(a); err != nil {
		return err
	}
	n.answers.Drill = a
	if n.shown.Kind.AsksDrill() {
		return n.show(screen.Screen{Kind: screen.DrillTrial}, false)
	}
	return nil
}

// reveal shows the same run with its fault, and keeps the answer.
func (n *Navigator) reveal(protocol.Intent) error {
	if !n.scene().IsDrill() {
		return errors.New("reveal: only the drill hides anything")
	}
	return n.show(screen.Screen{Kind: screen.Solution}, false)
}

// takeDrillAnswer checks and keeps an answer, which may be a part of one.
func (n *Navigator) takeDrillAnswer(a screen.DrillAnswer) error {
	if drill.Cause(a.Cause) == drill.Nothing { // the other questions have one option each
		a.Change = drill.NoChange
	}
	offers := func(options []drill.Option, id string) bool {
		return slices.ContainsFunc(options, func(o drill.Option) bool { return o.ID == id })
	}
	switch {
	case a == screen.DrillAnswer{}:
	case !n.scene().IsDrill():
		return errors.New("only the drill asks for a cause")
	case a.Complete():
		if err := n.prepareDrillTrial(a); err != nil {
			return err
		}
	case !offers(drill.Causes(n.scene().System), a.Cause):
		return fmt.Errorf("this drill offers no cause %.40q", a.Cause)
	case a.Node != "" && !offers(drill.Nodes(drill.Cause(a.Cause)), a.Node):
		return fmt.Errorf("this cause cannot be at %.40q", a.Node)
	}
	n.answers.Drill = a
	return nil
}

func (n *Navigator) withSeed(a screen.DrillAnswer) drill.Answer {
	return drill.Answer{Seed: n.session.Run().Seed, Cause: a.Cause, Node: a.Node, Change: a.Change}
}

// prepareDrillTrial checks a whole answer, and makes the scene that judges its change.
func (n *Navigator) prepareDrillTrial(a screen.DrillAnswer) error {
	answer := n.withSeed(a)
	text, err := drill.Trial(answer)
	if err == nil {
		n.drillTrials[answer], err = scenes.Parse(drill.ID, []byte(text))
	}
	return err
}

// drillDemand returns the counts that judge the answer's change.
func (n *Navigator) drillDemand() seeds.Demand {
	answer := n.withSeed(n.answers.Drill)
	d := seeds.Demand{Scene: n.drillTrials[answer], Options: []scenes.Options{{Variant: drill.Unchanged}}, Runs: drill.Runs}
	if answer.Change != drill.NoChange {
		d.Options = append(d.Options, scenes.Options{Variant: drill.Changed})
	}
	return d
}

// describeQuestion returns nil unless a question of the drill is shown.
func (n *Navigator) describeQuestion() *protocol.DrillQuestion {
	a, system := n.answers.Drill, n.scene().System
	switch n.shown.Kind {
	case screen.DrillCause:
		return &protocol.DrillQuestion{Options: drill.Causes(system), Chosen: a.Cause}
	case screen.DrillNode:
		return &protocol.DrillQuestion{Options: drill.Nodes(drill.Cause(a.Cause)), Chosen: a.Node}
	case screen.DrillChange:
		return &protocol.DrillQuestion{Options: drill.Changes(system, a.Node), Chosen: a.Change}
	}
	return nil
}

func (n *Navigator) describeDrill() *protocol.Drill {
	out := &protocol.Drill{}
	if n.answers.Drill.Complete() {
		out.Answer = new(n.withSeed(n.answers.Drill))
		out.Trial = n.describeDrillTrial(*out.Answer)
	}
	if n.session.Status().Kind != screen.Solution {
		return out
	}
	in := drill.Of(n.session.Run().Seed)
	out.Revealed = &protocol.DrillReveal{Truth: in.Sentence(), Lesson: in.Lesson()}
	if out.Answer != nil {
		result, _ := drill.Grade(*out.Answer) // it was checked when it was given
		out.Revealed.Right = result.Right()
		out.Revealed.Graded = result.Sentence(*out.Answer)
	}
	return out
}

func (n *Navigator) describeDrillTrial(answer drill.Answer) *protocol.DrillTrial {
	d := n.drillDemand()
	out := &protocol.DrillTrial{Of: d.Runs, Counts: drill.BadRuns}
	var bad []int
	for _, o := range d.Options {
		counts := n.counter.Of(d.Scene, o, d.Runs)
		side := protocol.DrillSide{Title: "Without a change", Share: counts.Share(), Bad: badSeeds(counts)}
		if o.Variant == drill.Changed {
			side.Title = answer.ChangeTitle()
		}
		out.Sides = append(out.Sides, side)
		bad = append(bad, counts.Bad())
	}
	if n.counter.NextJob(d) != nil {
		out.Sentence = fmt.Sprintf("The same incident is being run %d times…", d.Runs)
		return out
	}
	out.Effect = drill.Judge(bad[0], bad[len(bad)-1], d.Runs)
	out.Sentence = out.Effect.Sentence(answer.Change)
	return out
}
