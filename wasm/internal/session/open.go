package session

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/internal/export/postmortem"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/library"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// firstScene is the scene that the page opens when its address names none. index.html repeats the scene's first step as
// plain HTML.
const firstScene = "kudu-3266"

// Open opens a scene, logs or files in a new session. An opening that names none of them means those of the session
// current, which may be nil.
func Open(shared *Shared, x intent.Opening, current *Session) (s *Session, err error) {
	s = newSession(shared)
	var logs *runs.Imported
	if current != nil {
		s.Tree.Scene = current.Tree.Scene
		logs, _ = current.Run.(*runs.Imported)
	}
	switch {
	case len(x.Files) > 0:
		err = opener{s, x}.openFiles()
	case x.Logs != nil:
		err = opener{s, x}.openLogs()
	case logs != nil && x.File == logs.File:
		err = s.openCluster(logs.Whole(), nil)
	default:
		err = opener{s, x}.openLink(current == nil || logs != nil)
	}
	if err != nil {
		return nil, err
	}
	if current != nil && current.Tree.Scene.ID == s.Tree.Scene.ID && current.Data().File == s.Data().File {
		s.Display.Choice.Selected = s.Trace().Lookup(current.Display.SelectedID())
	}
	if err = s.Display.Look(intent.Show{Diagram: x.Show}); err == nil && x.Beside != "" {
		err = s.Compare(x.Beside)
	}
	return s, err
}

// opener gives a new session its first run.
type opener struct {
	*Session
	x intent.Opening
}

// openLink opens the scene that the opening names, and repeats the user's commands. If it names none, it reopens the open scene,
// or else firstScene.
func (s opener) openLink(lacksScene bool) (err error) {
	sc := s.Tree.Scene
	switch {
	case s.x.File != "":
		sc, err = s.Library.FindInFile(s.x.Scene, s.x.File)
	case s.x.Scene != "" || lacksScene:
		sc, err = s.Library.Find(cmp.Or(s.x.Scene, firstScene))
	}
	if err != nil {
		return err
	}
	o, err := s.x.Options()
	if err != nil {
		return err
	}
	if err := s.openScene(sc, o); err != nil {
		return err
	}
	return s.followLink()
}

// openScene runs a scene and goes to its start, or in a sandbox to the end of its script. On an error the session stays
// as it was.
func (s *Session) openScene(sc *scenes.Scene, o scenes.Options) error {
	if sc.Kind == scenes.Recorded {
		r, err := runs.PlayRecorded(sc, o, s.Library.LogsOf(sc.ID))
		if err == nil {
			s.start(r, o)
		}
		return err
	}
	o.Details = true
	if o.Variant == sc.Opens {
		sc = sc.AsTaught()
	}
	script, err := s.Library.RunScript(sc, o)
	if err != nil {
		return err
	}
	if sc.IsDrill() {
		s.start(runs.NewDrill(script), o)
		return nil
	}
	s.start(script, o)
	if sc.Sandbox {
		s.Tree.Branch().Source = runs.NewSandbox(script)
		s.Enter(0)
		s.Player.SetUnit(player.UnitStop)
		s.Player.SeekTime(s.Trace().End())
	}
	return nil
}

// openFiles opens the user's scene and trace files, and shows the last one.
func (s opener) openFiles() error {
	for _, f := range s.x.Files {
		f.Name = cmp.Or(f.Name, library.Unnamed)
		if isTrace(f.Text) || postmortem.Is(f.Text) {
			r, err := runs.ImportTrace(f)
			if err != nil {
				return err
			}
			s.Library.CloseLogs()
			s.ShowImported(r)
			continue
		}
		sc, err := s.Library.Add(f)
		if err != nil {
			return err
		}
		o, err := s.x.Options()
		if err != nil {
			return err
		}
		if err := s.openScene(sc, o); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	return s.followLink()
}

// openLogs shows logs that the worker has imported, or plays a recorded scene on them.
func (s opener) openLogs() error {
	c, err := s.Library.OpenLogs(*s.x.Logs, s.x.Scene)
	if err != nil {
		return err
	}
	if s.x.Scene == "" {
		return s.openCluster(runs.ImportCluster(c, 0))
	}
	sc, err := s.Library.Find(s.x.Scene)
	if err != nil {
		return err
	}
	o, err := s.x.Options()
	if err != nil {
		return err
	}
	return s.openScene(sc, o)
}

// openCluster shows an imported cluster at its OpeningTime. It takes the results of an import, and returns err if that
// failed.
func (s *Session) openCluster(r *runs.Imported, err error) error {
	if err == nil {
		s.ShowImported(r)
		if !r.CarriesStops() {
			s.Player.SeekTime(r.OpeningTime())
		}
	}
	return err
}

// Rehearse opens a scene that simulates an incident of the session's logs, in a new session.
func (s *Session) Rehearse(x intent.Rehearse) (*Session, error) {
	logs := s.Data()
	if r, ok := s.Run.(*runs.Imported); ok {
		logs = r.Whole().Data()
	}
	if s.IsRehearsal() { // The new scene replaces an earlier rehearsal of the same logs.
		logs = s.rehearsal.Logs
	}
	if !logs.FromLogs || len(x.Files) != 1 {
		return nil, errors.New("rehearse: logs must be open, and one scene file and at_us are expected")
	}
	simulated, err := Open(s.Shared, intent.Opening{Files: x.Files, Variant: x.Variant}, nil)
	if err != nil {
		return nil, err
	}
	s.rehearsal = runs.NewRehearsal(logs, simulated.Data().Run, x.Begins, x.IDs)
	if x.Beside {
		err = simulated.Compare(runs.TheRecording)
	}
	return simulated, err
}

// followLink repeats the commands and actions that a link holds.
func (s opener) followLink() error {
	if err := s.redoCommands(s.x.Acts); err != nil || len(s.x.Do) == 0 && s.x.Until == "" {
		return err
	}
	sim, err := s.Run.Simulation()
	if err != nil {
		return err
	}
	from, actions, present, err := live.ParseLink(s.x.From, s.x.Do, s.x.Until)
	if err != nil {
		return err
	}
	if err := sim.Script().BreaksChallenge(from); err != nil {
		return err
	}
	for _, a := range actions {
		if err := sim.Script().BreaksChallenge(live.Cursor{Events: from.Events, At: a.At}, a.Command); err != nil {
			return err
		}
	}
	s.RedoActions(sim.Script(), from, actions, present)
	return nil
}

// mostActs bounds how many runs one address can ask for.
const mostActs = 100

// redoCommands repeats the user's commands from a link, each after the event whose number it carries. Each gets its own
// branch, as it did when it was first given.
func (s opener) redoCommands(acts []protocol.Act) error {
	if len(acts) > mostActs {
		return fmt.Errorf("acts: %d commands: at most %d are expected", len(acts), mostActs)
	}
	for _, a := range acts {
		if r, isImported := s.Run.(*runs.Imported); isImported {
			return r.Refusal
		}
		if err := s.redoCommand(a); err != nil {
			return fmt.Errorf("acts: %w", err)
		}
	}
	return nil
}

func (s opener) redoCommand(a protocol.Act) error {
	c, err := engine.ParseCommand(a.Text)
	switch events := len(s.Trace().Events); {
	case err != nil:
		return err
	case s.Data().Growing():
		if err := s.Transport.Seek(intent.Event(a.After)); err != nil {
			return err
		}
		return s.ActAt(s.Cursor(), c)
	case a.After < 0 || a.After > events:
		return fmt.Errorf("%d:%s: there is no event %d; valid: 0 (the start) to %d", a.After, a.Text, a.After, events)
	case protocol.EventID(a.After) < s.Tree.Branch().From:
		return fmt.Errorf("%d:%s: the commands must be in the order of their events", a.After, a.Text)
	}
	return s.fork(engine.Act{After: protocol.EventID(a.After), Command: c})
}

// RedoActions rebuilds a live run: it follows the script up to the cursor from, repeats the user's actions, and then
// runs on until the engine is at present.
func (s *Session) RedoActions(script *runs.Scripted, from live.Cursor, actions []scenes.Action, present engine.Position) {
	n, running := s.Tree.AddActions(script, from, actions)
	if len(running.Refused) > 0 {
		s.Notice = fmt.Sprintf("%s could not be repeated in this run. %s",
			trace.Counted(len(running.Refused), "action"), running.Refused[0])
	}
	if b, ok := s.Tree.Branches[n].Source.(*runs.LiveBranch); ok {
		running.Reach(present)
		s.enterWith(n, runs.NewLive(b, running))
		s.Player.SeekTime(s.Trace().End())
	}
}

// isTrace reports whether a file is a trace and not a scene. Like the command line, it checks whether the file begins
// with a JSON object.
func isTrace(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, "\ufeff \t\r\n"), "{")
}

// ShowImported starts an imported run. A run that has its own stops opens at the first one, with the user's edits
// applied.
func (s *Session) ShowImported(r *runs.Imported) {
	r = s.Library.Edits.Apply(r)
	s.start(r, scenes.Options{})
	if r.CarriesStops() {
		s.Player.SetUnit(player.UnitStop)
		s.Player.SeekEvent(r.StopEvents()[r.Path()[0]-1])
	}
}

// Opening returns what is needed to open the shown run again, including the user's commands.
func (s *Session) Opening() intent.Opening {
	r := s.Data()
	x := intent.Opening{Show: s.Display.Choice.Diagram(), File: cmp.Or(r.File, s.Library.FileOf(r.Scene))}
	if _, imported := s.Run.(*runs.Imported); imported {
		if len(r.Scene.Variants) > 1 { // The variants of logs are their clusters.
			x.Variant = r.Variant.ID
		}
		return x
	}
	x.Scene = r.Scene.ID
	x.Variant = r.Variant.ID
	x.Beside = s.compared
	if r.Scene.Kind != scenes.Recorded {
		x.Seed = intent.Word(strconv.FormatUint(r.Seed, 10))
	}
	x.Settings = intent.Words(r.Changed())
	x.Acts = s.Tree.Branch().DescribeActs()
	if r, ok := s.Run.(*runs.Live); ok {
		x.From = r.LeftScriptAt()
		x.Do = live.FormatActions(r.OwnActions())
		x.Until = r.End.String()
	}
	return x
}
