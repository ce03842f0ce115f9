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

// storyWriter writes a script as a scene file. It first runs each variant, and then writes stops for what happened in
// that run. Commands have fixed times, and no stop waits past the next command, so the stops do not change any run.
type storyWriter struct {
	*Search
	story  *Story
	script search.Script
	seed   uint64 // the search seed that drew the script
	// begin is the name of the mark at the end of the scene's own script. quiet is the name of the mark from which the
	// time without a leader is counted.
	begin, quiet string
	variants     []variant
	cause        cause
}

type variant struct {
	id, title, text string
	cure            trace.Setting
	omits           int // the index of the step that the variant leaves out, or -1
	runSummary
}

func (r *reducer) tell(story *Story, script search.Script, seed uint64) error {
	s := r.Search
	t := &storyWriter{
		Search: s, story: story, script: script, seed: seed,
		begin: s.own.freeMark("start"), quiet: s.own.freeMark("settled"),
	}
	t.plan()
	if err := t.tryCures(r); err != nil {
		return err
	}
	script = t.script
	// Add a step without a command where the wait for a leader begins. The scene file gets a mark there, from which the
	// time without a leader is counted.
	if s.target == search.NoLeader {
		settled := search.Step{At: script.End - s.target.Tail(s.table.Timeout), Kind: search.Omitted}
		err := s.withPlayer(s.start, script.Seed, func(p *search.Player) {
			settled.Names = search.NameOtherFollowers(p, script, settled.At, s.isNameTaken)
		})
		if err != nil {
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
	// Drop each variant with a changed setting whose run differs from what the written file says. The setting can make
	// the original scene's script miss its stops.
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

// plan creates the story's variants: the script as found, one variant for each cure, and one without each command.
func (t *storyWriter) plan() {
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
		id, text := fmt.Sprintf("without-%d", i+1), fmt.Sprintf("Command %d is left out.", i+1)
		t.variants = append(t.variants, variant{id: id, text: text, omits: i})
	}
	for i := range t.variants {
		t.variants[i].outcome = check.Clean // a placeholder until the variant has been run
	}
}

// draft returns a preliminary scene for running the variants. It has the variants of the file being written, but its
// script ends before the commands that the search found.
func (t *storyWriter) draft() (*scenes.Scene, error) {
	return scenes.ParseWith("the story", []byte(t.head()+strings.Join(t.own.lines, "\n")+"\nmark "+t.begin+"\n"), t.system)
}

// runVariants runs each variant and stores its summary. It drops a variant whose run is aborted, except the first.
func (t *storyWriter) runVariants() error {
	draft, err := t.draft()
	if err != nil {
		return err
	}
	var kept []variant
	for _, v := range t.variants {
		err := t.runVariant(draft, &v)
		// The first variant is the script as the search found it. The search stopped at the failure, so a panic must
		// have come after it. End the script at the failure, and run it again.
		if errors.Is(err, errAborted) && kept == nil {
			err = t.withPlayer(t.start, t.script.Seed, func(p *search.Player) {
				p.Play(t.script)
				t.script.End = p.At
			})
			if err == nil {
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

func (t *storyWriter) runVariant(draft *scenes.Scene, v *variant) error {
	start, err := draft.Sequels(scenes.Options{Variant: v.id}, t.goal())
	if err != nil {
		return err
	}
	script := t.script
	if v.omits >= 0 {
		script = script.Without(v.omits)
	}
	observe := func(p *search.Player) { v.runSummary = t.observe(p, script) }
	if err := t.withPlayer(start, script.Seed, observe); err != nil || !v.unchecked || v.omits < 0 {
		return err
	}
	// Leaving out the command has left requests unanswered, and the checker cannot decide whether this run is
	// linearizable. A variant must declare that, so leave out the requests too.
	for i, step := range script.Steps {
		if step.Kind == search.Request {
			script = script.Without(i)
		}
	}
	v.text += " So are the requests that then get no answer."
	return t.withPlayer(start, script.Seed, observe)
}
