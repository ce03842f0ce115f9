package scenes

import (
	"errors"
	"strings"

	"tabletop/engine"
	"tabletop/scenes/internal/condition"
	"tabletop/scenes/internal/scriptwriter"
	"tabletop/scenes/proofread"
)

// Retelling is a run that a user steered by hand, and that is to be saved as a lesson.
type Retelling struct {
	Head   string // a scene file that creates the run's cluster, up to and including the line "-- script --"
	Run    *Run   // the steered run, whose Journal and End become the script
	Lesson *Run   // the scripted run that the user started from; its stops are kept if they occurred in Run
	// Moments are the narrated events that follow the stops kept from Lesson, in order. They become further stops.
	Moments []Moment
}

// Moment is an event of a run, with the sentence that narrated it.
type Moment = scriptwriter.Moment

// File returns the text of the scene file. It first runs the file, and returns an error unless the file has stops,
// all of them occur, and the trace equals that of Run.
func (t Retelling) File() (string, error) {
	scene, err := Parse(t.Run.Scene.ID, []byte(t.Head+"until 0s\n")) // Parse refuses an empty script.
	if err != nil {
		return "", err
	}
	r, _, err := scene.runner(Options{}, false)
	if err != nil {
		return "", err
	}
	script := interpreter{runner: r, parser: &parser{file: scene.ID, scene: scene, cluster: r.cluster}}
	text, err := scriptwriter.Write(t.request(scene), script)
	if err != nil {
		return "", err
	}
	return text, t.verify(text)
}

// request converts the retelling to the types of package scriptwriter. The scene is the parsed Head.
func (t Retelling) request(scene *Scene) scriptwriter.Request {
	r := scriptwriter.Request{
		Head:    t.Head,
		Moments: t.Moments,
		Run:     scriptwriter.Run{Trace: t.Run.Trace, Journal: retellActions(t.Run.Journal), End: t.Run.End},
		Lesson: scriptwriter.Lesson{
			Source:   strings.Split(string(proofread.PlainLines([]byte(t.Lesson.Scene.Text))), "\n"),
			Variant:  t.Lesson.Variant.ID,
			Journal:  retellActions(t.Lesson.Journal),
			Executed: t.Lesson.executed,
		},
		Limits: scriptwriter.Limits{Bytes: MaxFileBytes, Lines: maxLines, StopTimeout: patience},
	}
	switch {
	case len(scene.Servers) > 0:
		r.Show = "show map"
	case scene.system().Traits.Ring:
		r.Show = "show ring close-up"
	case scene.system().Traits.Raft:
		r.Show = "show log"
	}
	for _, s := range t.Run.Stops {
		if s.Occurred {
			r.Run.StopLines = append(r.Run.StopLines, s.Line)
		}
	}
	return r
}

func retellActions(journal []Action) (all []scriptwriter.Action) {
	for _, a := range journal {
		all = append(all, scriptwriter.Action(a))
	}
	return all
}

func (t Retelling) verify(text string) error {
	scene, err := Parse(t.Run.Scene.ID, []byte(text))
	if err != nil {
		return err
	}
	again, err := scene.Run(Options{})
	switch {
	case err != nil:
		return err
	case len(again.Stops) == 0:
		return errors.New("nothing was narrated")
	case again.Hash != t.Run.Hash || len(again.unmetLines()) > 0:
		return errors.New("with its stops the script gives another run")
	}
	return nil
}

// recordLine records that the script has just executed a mark, a let or a stop, starting at the position from. A
// Retelling may copy such lines when the user saves the run as a lesson. Other lines, and the runs of a hunt, are not
// recorded.
func (r *runner) recordLine(l *line, from engine.Position) {
	mayBeCopied := l.mark != "" || l.let != nil || l.isStop()
	if r.hunted || !mayBeCopied {
		return
	}
	r.executed = append(r.executed, scriptwriter.ExecutedLine{
		Number: l.at, IsStop: l.isStop(), Conditions: l.conditions(),
		From: from, To: r.cluster.Position(), Commands: len(r.journal),
	})
}

// interpreter implements scriptwriter.Interpreter with a parser and a runner of the same scene.
type interpreter struct {
	parser *parser
	runner *runner
}

func (i interpreter) Do(text string) error {
	var l line
	key, rest, _ := strings.Cut(text, " ")
	if err := i.parser.action(&l, key, strings.TrimSpace(rest)); err != nil {
		return err
	}
	i.parser.scene.script = append(i.parser.scene.script, l)
	return i.runner.line(l)
}

func (i interpreter) ParseCondition(text, mark string) (condition.Condition, error) {
	scene := *i.parser.scene
	scene.script = []line{{mark: mark}}
	p := &parser{scene: &scene, cluster: i.runner.cluster}
	return condition.Parse(text, p.scope())
}

func (i interpreter) Lines() int               { return len(i.parser.scene.script) }
func (i interpreter) Stops() int               { return len(i.runner.stops) }
func (i interpreter) HasMark(name string) bool { return i.parser.marked(name) }
func (i interpreter) SetMark(name string)      { i.runner.mark(name) }
func (i interpreter) Cluster() *engine.Cluster { return i.runner.cluster }
func (i interpreter) Judge() *condition.Judge  { return i.runner.judge }
