package scenes

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/scenes/internal/condition"
)

// guideStep is a line "do" or "await" of a challenge. Together they are one way to solve it.
type guideStep struct {
	expect           // an await without conditions lasts until the challenge is solved
	verb, node, word string
}

// Advice is the step of a challenge's guide that a run has come to: an action, or without a verb something to wait for.
type Advice struct {
	Text string
	Step int // from 0
	Verb string
	Node string // its id, empty for a request that the client sends where it likes
	Word string // another argument that the command must have, empty for none
}

// Fits reports whether a command is the action that is advised.
func (a Advice) Fits(c engine.Command) bool {
	has := func(word string) bool {
		return word == "" || slices.ContainsFunc(c.Args, func(arg string) bool { return arg == word || strings.HasSuffix(arg, "="+word) })
	}
	return a.Verb != "" && c.Verb == a.Verb && has(a.Node) && has(a.Word)
}

// Needs reports whether the guide uses a verb, and returns the argument beside the node that it gives it, if any.
func (c *Challenge) Needs(verb string) (word string, needed bool) {
	if i := slices.IndexFunc(c.guide, func(s guideStep) bool { return s.verb == verb }); i >= 0 {
		return c.guide[i].word, true
	}
	return "", false
}

// guideLine reads "VERB [NODE [WORD]] : TEXT" behind do, and "CONDITION : TEXT" or "solved : TEXT" behind await.
func (p *parser) guideLine(c *Challenge, key, value string) (err error) {
	before, text := claim(value)
	words, s := append(strings.Fields(before), "", ""), guideStep{expect: expect{text: text}}
	switch {
	case key == "do" && (text == "" || len(words) < 3 || len(words) > 5):
		return errors.New("do: want VERB [NODE [WORD]] : TEXT")
	case key == "do" && !slices.Contains(c.Verbs, words[0]):
		return fmt.Errorf("do: %q: want a verb that a line allow above has", words[0])
	case key == "do":
		s.verb, s.node, s.word = words[0], words[1], words[2]
		err = p.known(s.node)
	case text == "":
		return errors.New("await: want CONDITION : TEXT, or solved : TEXT")
	case words[0] != "solved":
		s.conditions, err = p.conditions(before)
	}
	c.guide = append(c.guide, s)
	return err
}

// awaited is how long a guide waits for something before the attempt counts as failed.
const awaited trace.Time = 60e6

// attempt is how far a learner has come in the guide, and which of the lines "failed" held at the last step.
type attempt struct {
	step    int
	began   trace.Time    // of that step
	acted   trace.EventID // the learner's last action: answers count from there
	holding []bool
}

// Advice returns where the run is in the challenge's guide, and false if there is none or the run is through it.
func (g *Goal) Advice() (Advice, bool) {
	guide := g.runner.scene.Challenge.guide
	if g.step >= len(guide) {
		return Advice{}, false
	}
	s := guide[g.step]
	a := Advice{Text: s.text, Step: g.step, Verb: s.verb, Word: s.word}
	if id, err := g.runner.resolve(s.node); s.node != "" && err == nil {
		a.Node = g.runner.cluster.Record().Info(id).ID
	}
	return a, true
}

// Commanded takes note of a command that was just carried out.
func (g *Goal) Commanded(c engine.Command) {
	if g.last() <= g.start {
		return
	}
	if a, ok := g.Advice(); ok && a.Fits(c) {
		g.advance()
	}
	g.acted = g.last()
}

func (g *Goal) last() trace.EventID { return trace.EventID(g.runner.cluster.Record().Len() - 1) }

func (g *Goal) advance() { g.step, g.began = g.step+1, g.runner.cluster.Now() }

func (g *Goal) all(conditions []condition.Condition, since trace.EventID) bool {
	return g.runner.judge.HoldSince(conditions, since)
}

// Follow goes on in the guide if what it waits for has come. It returns why the attempt has failed, if that came true just now.
func (g *Goal) Follow() (failure string) {
	c := g.runner.scene.Challenge
	if g.last() <= g.start {
		return ""
	}
	come := func(step int) bool {
		return step < len(c.guide) && c.guide[step].conditions != nil && g.all(c.guide[step].conditions, g.acted)
	}
	// An action is passed over if the learner has brought about in another way what it is for.
	for come(g.step) || come(g.step+1) && c.guide[g.step].verb != "" {
		g.advance()
	}
	if g.advisesNeedlessResume() {
		g.advance()
	}
	for i, f := range c.failures {
		held := g.holding[i]
		if g.holding[i] = g.all(f.conditions, g.acted); g.holding[i] && !held && failure == "" {
			cursor := g.runner.cluster.Record().Snapshot(g.runner.cluster.Now()).Cursor()
			cursor.Seek(g.last())
			failure = filler{g.runner.names, g.runner.marks, g.runner.cluster.Group()}.filled(cursor, f.text)
		}
	}
	return failure
}

// advisesNeedlessResume reports whether the guide has come to the resume of a node that runs: the learner has woken it
// in another order, or has cut it off in place of a pause.
func (g *Goal) advisesNeedlessResume() bool {
	a, ok := g.Advice()
	if !ok || a.Verb != fault.Resume {
		return false
	}
	node, err := g.runner.cluster.Resolve(a.Node)
	return err == nil && trace.Process(g.runner.cluster.Record().Node(node).Process.V) == trace.Running
}

// Overdue reports whether the guide has waited in vain.
func (g *Goal) Overdue() bool {
	a, ok := g.Advice()
	return ok && a.Verb == "" && g.runner.cluster.Now()-g.began > awaited
}
