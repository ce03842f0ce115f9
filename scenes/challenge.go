package scenes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Challenge turns a sandbox into an exercise. The scene's script sets up the cluster, and the learner has to reach a
// goal with a limited set of commands.
type Challenge struct {
	Goal  string
	Verbs []string // the verbs of the commands that the learner may give
	Hints []string // ordered from vague to explicit; if there is a guide, its text is the last hint

	solutions []*expect // the challenge is solved when any one of these holds
	failures  []*expect // conditions whose texts explain why an attempt has not worked
	guide     []guideStep
	labels    map[string]string // the menu label of each verb
}

// otherForms returns the verbs that have the same effect as the given verb, but on more or fewer links, or repeatedly.
// A challenge allows them too: a learner who may cut links one by one also expects to cut several with one drag.
func otherForms(verb string) []string {
	if row := fault.Named(verb); row != nil {
		return row.OtherForms
	}
	if verb == "open-table" {
		return []string{"open-table-eventually"}
	}
	return nil
}

// Refuses returns an error if the challenge does not allow a command. Allowing a verb also allows its variations, such
// as a verb that cuts several links at once.
func (c *Challenge) Refuses(command engine.Command) error {
	if c == nil {
		return nil
	}
	var allowed []string
	for _, verb := range c.Verbs {
		if verb == command.Verb || slices.Contains(otherForms(verb), command.Verb) {
			return nil
		}
		allowed = append(allowed, c.label(verb))
	}
	return fmt.Errorf("%s is not part of this challenge: it allows %s", c.label(command.Verb), prose.Or(allowed))
}

// Labels returns the menu labels of the verbs that the challenge allows.
func (c *Challenge) Labels() (labels []string) {
	for _, verb := range c.Verbs {
		labels = append(labels, cmp.Or(c.labels[verb], verb))
	}
	return labels
}

// label returns a verb's menu label in quotation marks. An unknown verb is quoted as it is.
func (c *Challenge) label(verb string) string {
	return "“" + cmp.Or(c.labels[verb], verb) + "”"
}

// challenge parses one line of the section "challenge".
func (p *parser) challenge(at int, text string) error {
	if p.cluster == nil || !p.scene.Sandbox {
		return p.errorf(at, "a challenge needs \"mode sandbox\" in the section scene, and the section script above it")
	}
	if p.scene.Challenge == nil {
		p.scene.Challenge, p.present, p.lines["challenge"] = &Challenge{}, nil, at
	}
	key, value, _ := strings.Cut(text, " ")
	if err := p.challengeLine(p.scene.Challenge, key, strings.TrimSpace(value)); err != nil {
		return p.errorf(at, "%s", err)
	}
	return nil
}

func (p *parser) challengeLine(c *Challenge, key, value string) error {
	switch {
	case !slices.Contains([]string{"goal", "allow", "hint", "solved", "failed", "do", "await"}, key):
		return fmt.Errorf("unknown key %q: want goal, allow, hint, solved, failed, do or await", key)
	case value == "":
		return fmt.Errorf("%q has no value", key)
	case key == "goal":
		c.Goal = strings.TrimSpace(c.Goal + " " + value)
	case key == "hint":
		c.Hints = append(c.Hints, value)
	case key == "allow":
		var known []string
		c.labels = map[string]string{}
		for _, o := range p.cluster.Offers() {
			known = append(known, o.Name)
			c.labels[o.Name] = cmp.Or(o.Label, strings.ToUpper(o.Name[:1])+strings.ReplaceAll(o.Name[1:], "-", " "))
		}
		for verb := range strings.FieldsSeq(value) {
			if !slices.Contains(known, verb) {
				return fmt.Errorf("allow: unknown command %q: want %s", verb, prose.Or(known))
			}
			c.Verbs = append(c.Verbs, verb)
		}
	case key == "do" || key == "await":
		return p.guideLine(c, key, value)
	case key == "failed":
		failure, err := p.expect(key, value)
		c.failures = append(c.failures, failure)
		if err != nil {
			return err
		}
		return p.placeholders(failure.text)
	default:
		solution, err := p.expect(key, value)
		c.solutions = append(c.solutions, solution)
		return err
	}
	return nil
}

// completeChallenge checks that a challenge has its required lines, and adds the text of its guide as the last hint.
func (p *parser) completeChallenge() error {
	c := p.scene.Challenge
	if c == nil {
		return nil
	}
	if c.Goal == "" || len(c.Verbs) == 0 || len(c.solutions) == 0 {
		return p.errorf(p.lines["challenge"], "a challenge needs the lines goal, allow and solved")
	}
	if c.Guided() {
		var texts []string
		for _, s := range c.guide {
			texts = append(texts, s.text)
		}
		c.Hints = append(c.Hints, strings.Join(texts, " "))
	}
	return nil
}

// Guided reports whether the challenge has a step-by-step guide, written as lines "do" and "await".
func (c *Challenge) Guided() bool { return len(c.guide) > 0 }

// Goal judges a learner's attempt at a challenge, by watching the cluster after the challenge's script has ended.
type Goal struct {
	runner *runner
	start  trace.EventID // the last event of the script
	*guideProgress
}

// Goal returns the Goal that checks whether a learner has solved the challenge. The given cluster must repeat this run
// and then continue with the learner's commands. Goal returns nil if the scene is not a challenge.
func (r *Run) Goal(cluster *engine.Cluster) *Goal {
	if r.Scene.Challenge == nil {
		return nil
	}
	runner := newRunner(r.Scene, r.Variant, r.Settings, cluster)
	runner.names, runner.marks, runner.afterMarks = r.names, r.marks, r.afterMarks
	start := trace.EventID(len(r.Trace.Events) - 1)
	progress := &guideProgress{began: r.End.At, acted: start, holding: make([]bool, len(r.Scene.Challenge.failures))}
	return &Goal{runner, start, progress}
}

// Reached reports whether the cluster meets the goal now, and returns the text of the line "solved" that holds.
func (g *Goal) Reached() (text string, ok bool) {
	if g.last() <= g.start {
		return "", false
	}
	for _, s := range g.runner.scene.Challenge.solutions {
		if g.holdSince(s.conditions, g.start) {
			return s.text, true
		}
	}
	return "", false
}
