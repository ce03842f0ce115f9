package session

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/postmortem"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// firstScene is what a page without an address shows; its first step stands in index.html.
const firstScene = "kudu-3266"

// open opens a scene, logs or files. What was open comes back when anything in the intent cannot be done.
func (s *Session) open(x protocol.Intent) (err error) {
	before := *s
	defer func() {
		if err != nil {
			*s = before
		}
	}()
	s.compared = ""
	if len(x.Files) > 0 {
		return s.openFiles(x)
	}
	if r, ok := s.run.(*importedRun); ok && x.File == r.file && x.Logs == nil {
		return nil
	}
	if x.Logs != nil {
		err = s.openLogs(x)
	} else {
		err = s.openLink(x)
	}
	if err != nil {
		return err
	}
	if err := s.Display.chooseDiagram(x.Show); err != nil || x.Beside == "" {
		return err
	}
	return s.compare(protocol.Intent{Variant: x.Beside})
}

// openLink opens a scene, by id, the one that is open or that of index.html, at the end of the commands that were given by hand.
func (s *Session) openLink(x protocol.Intent) (err error) {
	sc := s.tree.scene
	switch _, imported := s.run.(*importedRun); {
	case x.File != "":
		sc, err = s.Library.findInFile(x.Scene, x.File)
	case x.Scene != "" || imported || !s.isOpen():
		sc, err = s.Library.Find(cmp.Or(x.Scene, firstScene))
	}
	if err != nil {
		return err
	}
	o, err := optionsOf(x)
	if err != nil {
		return err
	}
	if err := s.openScene(sc, o); err != nil {
		return err
	}
	return s.followLink(x)
}

// openScene runs a scene and stands at its start, in a sandbox at the end of its script. What was open stays when it cannot.
func (s *Session) openScene(sc *scenes.Scene, o scenes.Options) error {
	if sc.Kind == scenes.Recorded {
		r, err := playRecorded(sc, o, cmp.Or(s.Library.played[sc.ID], s.Library.kept[sc.ID]))
		if err == nil {
			s.start(r, o)
		}
		return err
	}
	o.Details = true
	if o.Variant == sc.Opens {
		sc = sc.AsTaught()
	}
	if sc.IsDrill() {
		return s.openDrill(sc, o)
	}
	script, err := runScript(sc, o)
	if err != nil {
		return err
	}
	s.start(script, o)
	if sc.Sandbox {
		s.tree.branch().source = newSandbox(script)
		s.enter(0)
		s.player.SetUnit(player.UnitStop)
		s.player.SeekTime(s.Trace().End())
	}
	return nil
}

// openFiles opens scenes and traces that a person gave; the last one is shown.
func (s *Session) openFiles(x protocol.Intent) error {
	for _, f := range x.Files {
		f.Name = cmp.Or(f.Name, unnamed)
		if isTrace(f.Text) || postmortem.Is(f.Text) {
			r, err := importTrace(f)
			if err != nil {
				return err
			}
			s.Library.played = nil
			s.showImported(r)
			continue
		}
		sc, err := s.Library.add(f)
		if err != nil {
			return err
		}
		o, err := optionsOf(x)
		if err != nil {
			return err
		}
		if err := s.openScene(sc, o); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	return s.followLink(x)
}

// openLogs shows what the worker made of files, or plays a recorded scene on it.
func (s *Session) openLogs(x protocol.Intent) error {
	c := s.Library.received[*x.Logs]
	if c == nil {
		return fmt.Errorf("open: no logs were received as number %d", *x.Logs)
	}
	s.Library.played = map[string]*capture{x.Scene: c}
	if x.Scene == "" {
		return s.openCluster(importCluster(c, 0))
	}
	sc, err := s.Library.Find(x.Scene)
	if err != nil {
		return err
	}
	o, err := optionsOf(x)
	if err != nil {
		return err
	}
	return s.openScene(sc, o)
}

// openCluster shows a cluster of some logs, if it could be imported, where there is something to see.
func (s *Session) openCluster(r *importedRun, err error) error {
	if err == nil {
		if s.showImported(r); !r.carries() {
			s.player.SeekTime(r.firstSight())
		}
	}
	return err
}

// rehearse opens a scene that was made from the logs which are shown. It begins at AtUs of them, and with On they stay beside it.
func (s *Session) rehearse(x protocol.Intent) error {
	logs := s.run.data()
	if r, ok := s.run.(*importedRun); ok && r.whole != nil {
		logs = r.whole.data()
	}
	if s.rehearsal.madeScene(s.tree.scene) { // which is replaced by a better one
		logs = s.rehearsal.logs
	}
	if !logs.fromLogs || len(x.Files) != 1 || x.AtUs == nil {
		return errors.New("rehearse: logs must be open, and one scene file and at_us are expected")
	}
	if err := s.open(protocol.Intent{Files: x.Files, Variant: x.Variant}); err != nil {
		return err
	}
	s.rehearsal = newRehearsal(logs, s.run.data().Run, *x.AtUs, x.IDs)
	if x.On {
		s.compared = theRecording
	}
	return nil
}

// followLink repeats the commands and actions that a link holds.
func (s *Session) followLink(x protocol.Intent) error {
	if err := s.redoCommands(x.Acts); err != nil || len(x.Do) == 0 && x.Until == "" {
		return err
	}
	sim, err := s.run.simulation()
	if err != nil {
		return err
	}
	from, actions, present, err := live.ParseLink(x.From, x.Do, x.Until)
	if err != nil {
		return err
	}
	if err := sim.script().breaksChallenge(from); err != nil {
		return err
	}
	for _, a := range actions {
		if err := sim.script().breaksChallenge(live.Cursor{Events: from.Events, At: a.At}, a.Command); err != nil {
			return err
		}
	}
	s.redoActions(sim.script(), from, actions, present)
	return nil
}

// mostActs bounds how many runs one address can ask for.
const mostActs = 100

// redoCommands repeats commands that are placed by event numbers, each in a branch of its own as when they were given.
func (s *Session) redoCommands(acts []protocol.Act) error {
	if len(acts) > mostActs {
		return fmt.Errorf("acts: %d commands: at most %d are expected", len(acts), mostActs)
	}
	for _, a := range acts {
		var err error
		switch r := s.run.(type) {
		case *importedRun:
			return r.refusal
		case *liveRun:
			if err = s.seek(protocol.Intent{Event: &a.After}); err == nil {
				err = s.act(protocol.Intent{Text: a.Text})
			}
		default:
			err = s.redoInScript(a)
		}
		if err != nil {
			return fmt.Errorf("acts: %w", err)
		}
	}
	return nil
}

func (s *Session) redoInScript(a protocol.Act) error {
	if events := len(s.Trace().Events); a.After < 0 || a.After > events {
		return fmt.Errorf("%d:%s: there is no event %d; valid: 0 (the start) to %d", a.After, a.Text, a.After, events)
	}
	if numbered(a.After) < s.tree.branch().from {
		return fmt.Errorf("%d:%s: the commands must be in the order of their events", a.After, a.Text)
	}
	c, err := engine.ParseCommand(a.Text)
	if err != nil {
		return err
	}
	return s.fork(engine.Act{After: numbered(a.After), Command: c})
}

// redoActions repeats the actions of a live run behind a script, and runs on to a present.
func (s *Session) redoActions(script *scriptedRun, from live.Cursor, actions []scenes.Action, present engine.Position) {
	n, running := s.tree.addActions(script, from, actions)
	if len(running.Refused) > 0 {
		s.notice = fmt.Sprintf("%s could not be repeated in this run. %s", trace.Counted(len(running.Refused), "action"), running.Refused[0])
	}
	if b, ok := s.tree.branches[n].source.(*liveBranch); ok {
		running.Reach(present)
		s.enterWith(n, newLiveRun(b, running))
		s.player.SeekTime(s.Trace().End())
	}
}

func optionsOf(x protocol.Intent) (o scenes.Options, err error) {
	o.Variant = x.Variant
	if x.Seed != nil {
		if o.Seed, err = SeedOf(x.Seed); err != nil {
			return o, err
		}
	}
	for _, key := range slices.Sorted(maps.Keys(x.Settings)) {
		o.Settings = append(o.Settings, trace.Setting{Key: key, Value: text(x.Settings[key])})
	}
	return o, nil
}

// isTrace tells a trace from a scene by its content, as the command line does: a JSON object comes first.
func isTrace(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, "\ufeff \t\r\n"), "{")
}
