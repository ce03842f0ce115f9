package scenes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
)

// Retelling is a run that was steered by hand, and is to be written down as a lesson.
type Retelling struct {
	Head    string   // a scene file that makes the run's cluster, up to and with the line "-- script --"
	Run     *Run     // its Journal and End become the script
	Lesson  *Run     // the scripted run that it began as, whose stops are kept as far as Run has them
	Moments []Moment // what was narrated after those, in order
}

// Moment is an event, and the sentence that was said of it.
type Moment struct {
	Event   trace.EventID
	Caption string // plain text, without placeholders
}

// File returns the scene file. It has been run: it has stops, all occur, and its trace is that of Run.
func (t Retelling) File() (string, error) {
	w, err := newScriptWriter(t)
	if err != nil {
		return "", err
	}
	w.keepLesson(t.Lesson)
	for _, m := range t.Moments {
		if !w.hasRoomFor(m) {
			w.print("# Later moments have no stops, because a scene file may not be longer.")
			break
		}
		w.narrate(m)
	}
	w.commandsUpTo(len(t.Run.Journal))
	w.reach(t.Run.End)
	if w.err != nil {
		return "", w.err
	}
	return w.out.String(), t.verify(w.out.String())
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

// passage is where a run came by a mark, a let or a stop.
type passage struct {
	line     *line
	from, to engine.Position // a stop waits in between
	commands int             // in the journal at its end
}

// pass takes note of a line that began at a position, and has just been run.
func (r *runner) pass(l *line, from engine.Position) {
	if r.hunted || l.mark == "" && l.let == nil && l.stop == nil && l.named == nil {
		return
	}
	r.passages = append(r.passages, passage{line: l, from: from, to: r.cluster.Position(), commands: len(r.journal)})
}

// writer writes a script and runs each line as it is written. So a candidate condition is judged by the same code that
// will judge it when the file is run.
type writer struct {
	run      *Run
	parser   *parser
	runner   *runner
	out      strings.Builder
	at       engine.Position // the position that the written lines reach; the cluster may have run further
	commands int             // how many commands of the journal have been written
	show     string          // the line "show" that each new stop gets
	err      error           // the first error
}

func newScriptWriter(t Retelling) (*writer, error) {
	scene, err := Parse(t.Run.Scene.ID, []byte(t.Head+"until 0s\n")) // a script may not be empty
	if err != nil {
		return nil, err
	}
	r, _, err := scene.runner(Options{}, false)
	if err != nil {
		return nil, err
	}
	w := &writer{run: t.Run, runner: r, parser: &parser{file: scene.ID, scene: scene, cluster: r.cluster}}
	switch {
	case len(scene.Servers) > 0:
		w.show = "show map"
	case scene.system().Traits.Ring:
		w.show = "show ring"
	case scene.system().Traits.Raft:
		w.show = "show log"
	}
	w.out.WriteString(t.Head)
	return w, nil
}

func (w *writer) print(text string) { w.out.WriteString(text + "\n") }

// do writes a script line and runs it.
func (w *writer) do(text string) {
	if w.err != nil {
		return
	}
	w.print(text)
	var l line
	key, rest, _ := strings.Cut(text, " ")
	w.err = w.parser.action(&l, key, strings.TrimSpace(rest))
	if w.err != nil {
		return
	}
	w.parser.scene.script = append(w.parser.scene.script, l)
	w.err = w.runner.line(l)
	w.at = w.runner.cluster.Position()
}

func (w *writer) reach(p engine.Position) {
	if isBefore(w.at, p) {
		w.do("until " + p.String())
	}
}

func isBefore(a, b engine.Position) bool {
	return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Steps, b.Steps)) < 0
}

func (w *writer) commandsUpTo(n int) {
	for ; w.commands < n; w.commands++ {
		a := w.run.Journal[w.commands]
		w.reach(a.Position)
		w.do(a.Command.String())
	}
}

// hasRoomFor reports whether the file stays within its limits with one more stop and all the remaining commands.
func (w *writer) hasRoomFor(m Moment) bool {
	const spareLines, spareBytes, bytesOfUntil = 5, 1000, 30
	rest := w.run.Journal[w.commands:]
	// Escaping braces can double the caption's length, and the condition may be as long as the caption.
	size := w.out.Len() + 3*len(m.Caption) + spareBytes
	for _, a := range rest {
		size += len(a.Command.String()) + bytesOfUntil
	}
	return size <= maxFile && len(w.parser.scene.script)+2*len(rest)+spareLines <= maxLines
}

// keepLesson copies the original lesson's stops from its file, together with the marks and lets that they may use.
func (w *writer) keepLesson(lesson *Run) {
	source := strings.Split(string(plainLines([]byte(lesson.Scene.Text))), "\n")
	shared, diverges := w.divergence(lesson)
	for _, p := range w.linesToKeep(lesson) {
		w.commandsUpTo(min(p.commands, shared))
		if p.commands <= shared && !isBefore(diverges, p.to) {
			w.reach(p.from)
		} else {
			// The run left the lesson before the script judged this line. A stop is shown at the event that met it,
			// which can be much earlier, so keep the line if its conditions already hold.
			w.reach(diverges)
			if !w.runner.meets(p.line.conditions()) {
				return
			}
		}
		_, text := cutVariants(source[p.line.at-1])
		w.do(text)
		if p.line.isStop() {
			w.keepProse(source[p.line.at:], lesson.Variant.ID)
		}
	}
}

// divergence returns how many leading commands the run shares with the lesson, and the position at which the run
// diverges.
func (w *writer) divergence(lesson *Run) (shared int, diverges engine.Position) {
	for i, a := range w.run.Journal {
		if i >= len(lesson.Journal) || !sameAction(a, lesson.Journal[i]) {
			return i, a.Position
		}
	}
	return len(w.run.Journal), w.run.End
}

// linesToKeep returns the lesson's stops that occurred in the run, and the marks and lets that come before them.
func (w *writer) linesToKeep(lesson *Run) (all []passage) {
	needed := 0
	for _, p := range lesson.passages {
		told := slices.ContainsFunc(w.run.Stops, func(s Stop) bool { return s.Occurred && s.Line == p.line.at })
		if told || !p.line.isStop() {
			all = append(all, p)
		}
		if told {
			needed = len(all)
		}
	}
	return all[:needed]
}

func sameAction(a, b Action) bool {
	return a.Position == b.Position && a.Command.String() == b.Command.String()
}

// keepProse copies the lines below a stop that give its texts and its picture. It leaves out questions, decisions and
// reasons, because they are about how the original lesson would have continued.
func (w *writer) keepProse(below []string, variant string) {
	ofKnob := false
	for _, written := range below {
		variants, text := cutVariants(written)
		key, _, _ := strings.Cut(text, " ")
		if key == "stop" || key == "named-stop" || key == "--" {
			return
		}
		ofKnob = ofKnob || key == "knob"
		kept := slices.Contains([]string{"note", "watch", "show", "point", "dim", "quote"}, key) || key == "caption" && !ofKnob
		if !kept || !(line{variants: variants}).in(variant) {
			continue
		}
		w.print("  " + text)
		if key == "show" {
			w.show = strings.TrimSuffix(strings.TrimSuffix(text, " with lanes"), " with inbox")
		}
	}
}

// cutVariants splits a leading list of variants, such as "[one,two]", from the rest of a line.
func cutVariants(text string) (variants []string, rest string) {
	text = strings.TrimSpace(text)
	if !strings.HasPrefix(text, "[") {
		return nil, text
	}
	names, rest, _ := strings.Cut(text, " ")
	return strings.Split(strings.Trim(names, "[]"), ","), strings.TrimSpace(rest)
}

// newMark returns an unused name for the mark that the next stop's condition may count from.
func (w *writer) newMark() string {
	name := fmt.Sprintf("before-%d", len(w.runner.stops)+1)
	for w.parser.marked(name) {
		name += "b"
	}
	return name
}
