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

// guideStep is a line "do" or "await" of a challenge. In order, these lines describe one way to solve the challenge.
type guideStep struct {
	// expect has the step's text and conditions. A line "await" without conditions waits until the challenge is solved.
	expect
	verb, node, word string
}

// Advice is the current step of a challenge's guide. It is a command to give or, if Verb is empty, something to wait
// for.
type Advice struct {
	Text string
	Step int // counted from 0
	Verb string
	Node string // the id of the command's node; empty for a request that the client may send to any node
	Word string // another argument that the command must have; may be empty
}

// Fits reports whether a command is the one that the advice asks for.
func (a Advice) Fits(c engine.Command) bool {
	has := func(word string) bool {
		matches := func(arg string) bool { return arg == word || strings.HasSuffix(arg, "="+word) }
		return word == "" || slices.ContainsFunc(c.Args, matches)
	}
	return a.Verb != "" && c.Verb == a.Verb && has(a.Node) && has(a.Word)
}

// Needs reports whether the challenge's step-by-step guide asks for a command with this verb. The result word is the
// argument that the first such command has after its node, or "" if it has none.
func (c *Challenge) Needs(verb string) (word string, needed bool) {
	if i := slices.IndexFunc(c.guide, func(s guideStep) bool { return s.verb == verb }); i >= 0 {
		return c.guide[i].word, true
	}
	return "", false
}

// guideLine parses the rest of a line "do", which is "VERB [NODE [WORD]] : TEXT", or of a line "await", which is
// "CONDITION : TEXT" or "solved : TEXT".
func (p *parser) guideLine(c *Challenge, key, value string) (err error) {
	before, text := cutAtColon(value)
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

// guideTimeout is how long a guide waits at a line "await" before the attempt counts as failed.
const guideTimeout trace.Time = 60e6

// guideProgress records how far a learner has come in a challenge's step-by-step guide, and which of the challenge's
// lines "failed" held at the last check.
type guideProgress struct {
	step    int
	began   trace.Time    // when the current step began
	acted   trace.EventID // the last event of the learner's latest command; only later answers count
	holding []bool
}

// Advice returns the current step of the challenge's guide. It returns false if there is no guide, or no step is left.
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

// Commanded records that the learner has just given a command, and advances the guide if it asked for that command.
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

func (g *Goal) holdSince(conditions []condition.Condition, since trace.EventID) bool {
	return g.runner.judge.HoldSince(conditions, since)
}

// Follow advances the guide past the steps whose conditions now hold. If a line "failed" has become true since the last
// call, Follow returns its text.
func (g *Goal) Follow() (failure string) {
	c := g.runner.scene.Challenge
	if g.last() <= g.start {
		return ""
	}
	hasCome := func(step int) bool {
		return step < len(c.guide) && c.guide[step].conditions != nil && g.holdSince(c.guide[step].conditions, g.acted)
	}
	// Skip a "do" step if the condition of the next step already holds: the learner has reached it in another way.
	for hasCome(g.step) || hasCome(g.step+1) && c.guide[g.step].verb != "" {
		g.advance()
	}
	if g.advisesNeedlessResume() {
		g.advance()
	}
	for i, f := range c.failures {
		held := g.holding[i]
		g.holding[i] = g.holdSince(f.conditions, g.acted)
		if g.holding[i] && !held && failure == "" {
			cursor := g.runner.cluster.Record().Snapshot(g.runner.cluster.Now()).Cursor()
			cursor.Seek(g.last())
			failure = filler{g.runner.names, g.runner.marks, g.runner.cluster.Group()}.filled(cursor, f.text)
		}
	}
	return failure
}

// advisesNeedlessResume reports whether the guide's current step resumes a node that is already running. That happens
// if the learner resumed the node earlier, or cut it off instead of pausing it.
func (g *Goal) advisesNeedlessResume() bool {
	a, ok := g.Advice()
	if !ok || a.Verb != fault.Resume {
		return false
	}
	node, err := g.runner.cluster.Resolve(a.Node)
	return err == nil && trace.Process(g.runner.cluster.Record().Node(node).Process.V) == trace.Running
}

// Overdue reports whether the guide has waited too long for a condition.
func (g *Goal) Overdue() bool {
	a, ok := g.Advice()
	return ok && a.Verb == "" && g.runner.cluster.Now()-g.began > guideTimeout
}
