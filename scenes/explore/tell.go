package explore

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// teller makes the scene file of a script. Each variant is run first, and gets stops for what it did. Commands stand at fixed times,
// and no stop waits beyond the next of them, so that the stops change no run.
type teller struct {
	*Search
	story  *Story
	script search.Script
	seed   uint64 // of the search
	// The marks: where the scene's own script ends, and from where on a leader is missed.
	begin, quiet string
	variants     []variant
	cause        cause
}

type variant struct {
	id, title, text string
	cure            trace.Setting
	omits           int // a step, -1 for none
	account
}

func (r *reducer) tell(story *Story, script search.Script, seed uint64) error {
	s := r.Search
	t := &teller{Search: s, story: story, script: script, seed: seed, begin: s.own.freeMark("start"), quiet: s.own.freeMark("settled")}
	t.plan()
	if err := t.tryCures(r); err != nil {
		return err
	}
	script = t.script
	if s.target == search.NoLeader { // the place of the mark
		settled := search.Step{At: script.End - s.target.Tail(s.table.Timeout), Kind: search.Omitted}
		if err := s.with(s.start, script.Seed, func(p *search.Player) { settled.Names = search.Bystanders(p, script, settled.At, s.taken) }); err != nil {
			return err
		}
		t.script.Steps = append(slices.Clip(script.Steps), settled)
	}
	if err := t.runVariants(); err != nil {
		return err
	}
	told, err := scenes.ParseWith("the story", []byte(t.text()), s.system)
	if err != nil {
		return err
	}
	// Under a cure, the scene's own script may miss its stops.
	t.variants = slices.DeleteFunc(t.variants, func(v variant) bool {
		if v.cure.Key == "" {
			return false
		}
		sample, err := told.Measure(scenes.Options{Variant: v.id})
		return err != nil || !sample.AsDocumented
	})
	for _, v := range t.variants {
		if v.cure.Key != "" {
			story.Cures = append(story.Cures, Cure{v.id, v.cure})
		}
	}
	if err := t.explain(told); err != nil {
		return err
	}
	story.Scene = t.text()
	story.Why, err = t.failingNote()
	return err
}

// plan lists the variants.
func (t *teller) plan() {
	t.variants = []variant{{id: "default", title: "As it was found", text: "The script that the search found.", omits: -1}}
	cures := map[search.Target][]sim.Cure{search.WrongAnswer: t.hints.AnswerCures, search.NoLeader: t.hints.LeaderCures,
		search.Condition: slices.Concat(t.hints.AnswerCures, t.hints.LeaderCures)}[t.target]
	for _, c := range cures {
		id := c.Key + "-" + c.Value
		if c.Value == "true" {
			id = c.Key
		} else if strings.Contains(c.Value, "-") {
			id = c.Value
		}
		if !slices.ContainsFunc(t.variants, func(v variant) bool { return v.id == id }) {
			t.variants = append(t.variants, variant{id: id, text: c.Text, cure: c.Setting, omits: -1})
		}
	}
	for i := range t.script.Steps {
		t.variants = append(t.variants, variant{id: fmt.Sprintf("without-%d", i+1), text: fmt.Sprintf("Command %d is left out.", i+1), omits: i})
	}
	for i := range t.variants {
		t.variants[i].outcome = check.Clean // until it has run
	}
}

// draft returns the story's variants with the scene's own script alone.
func (t *teller) draft() (*scenes.Scene, error) {
	return scenes.ParseWith("the story", []byte(t.head()+strings.Join(t.own.lines, "\n")+"\nmark "+t.begin+"\n"), t.system)
}

// runVariants takes the account of each variant, and leaves out those that are aborted.
func (t *teller) runVariants() error {
	draft, err := t.draft()
	if err != nil {
		return err
	}
	var kept []variant
	for _, v := range t.variants {
		err := t.runVariant(draft, &v)
		if errors.Is(err, errAborted) && kept == nil { // behind the failure, where the search's own runs end
			if err = t.with(t.start, t.script.Seed, func(p *search.Player) { p.Play(t.script); t.script.End = p.At }); err == nil {
				err = t.runVariant(draft, &v)
			}
		}
		if errors.Is(err, errAborted) && kept != nil {
			continue
		} else if err != nil {
			return err
		}
		if v.omits >= 0 {
			v.title = "Without " + kept[0].commands[v.omits]
		}
		kept = append(kept, v)
	}
	t.variants = kept
	return nil
}

func (t *teller) runVariant(draft *scenes.Scene, v *variant) error {
	start, err := draft.Sequels(scenes.Options{Variant: v.id}, t.goal())
	if err != nil {
		return err
	}
	script := t.script
	if v.omits >= 0 {
		script = script.Without(v.omits)
	}
	observe := func(p *search.Player) { v.account = t.observe(p, script) }
	if err := t.with(start, script.Seed, observe); err != nil || !v.unchecked || v.omits < 0 {
		return err
	}
	// A variant has to declare a verdict, and reads without answers have none.
	for i, step := range script.Steps {
		if step.Kind == search.Request {
			script = script.Without(i)
		}
	}
	v.text += " So are the requests that then get no answer."
	return t.with(start, script.Seed, observe)
}
