package session

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// deeds is the table of intents.
func deeds() map[string]func(*Session, protocol.Intent) error {
	return map[string]func(*Session, protocol.Intent) error{
		"open": (*Session).openIntent, "offer": (*Session).offer,
		"step": (*Session).step, "back": (*Session).step,
		"play":   func(s *Session, _ protocol.Intent) error { s.player.Play(); return nil },
		"stop":   func(s *Session, _ protocol.Intent) error { s.player.Stop(); return nil },
		"reset":  (*Session).reset,
		"seek":   (*Session).seek,
		"zoom":   (*Session).magnify,
		"set":    (*Session).set,
		"seed":   (*Session).seed,
		"select": (*Session).choose,
		"variant": func(s *Session, x protocol.Intent) error {
			if s.traced() {
				return s.otherCluster(x.Variant)
			}
			if x.Variant == s.other { // the two change places
				s.other = s.run().Variant.ID
			}
			o := s.options
			o.Variant = x.Variant
			return s.rerun(o)
		},
		"beside":    (*Session).compare,
		"rehearse":  (*Session).rehearse,
		"command":   func(s *Session, x protocol.Intent) error { return s.command(x.Text) },
		"act":       func(s *Session, x protocol.Intent) error { return s.act(x.Text) },
		"lesson":    (*Session).backToLesson,
		"next-send": (*Session).nextSend,
		"inspect":   (*Session).inspect,
		"branch":    func(s *Session, x protocol.Intent) error { return s.enter(text(x.ID)) },
		"undo":      func(s *Session, _ protocol.Intent) error { return s.undo() },
		"unit":      (*Session).unit,
		"speed":     (*Session).speed,
		"faster":    func(s *Session, _ protocol.Intent) error { s.player.Faster(); return nil },
		"slower":    func(s *Session, _ protocol.Intent) error { s.player.Slower(); return nil },
		"motion":    (*Session).motion,
		"show":      (*Session).showIntent,
		"belief":    (*Session).belief,
		"marks":     func(s *Session, x protocol.Intent) error { s.marked = x.On; s.mark(); return nil },
	}
}

// Ask does what a text in the form of the page's intents says.
func (s *Session) Ask(source []byte) error {
	x, err := parseIntent(source)
	if err != nil {
		s.err = err.Error()
		return err
	}
	return s.perform(x)
}

// perform does what the page asks for. An error leaves everything as it was.
func (s *Session) perform(x protocol.Intent) error {
	s.notice = ""
	if err := s.attempt(x); err != nil {
		s.err = err.Error()
		return err
	}
	s.err = ""
	if s.player != nil {
		s.review()
		s.follow()
	}
	return nil
}

func (s *Session) attempt(x protocol.Intent) error {
	deed, ok := deeds()[x.Type]
	if !ok {
		return unknownType(x.Type)
	}
	early := x.Type == "open" || x.Type == "offer" || x.Type == "motion"
	if s.player == nil && !early {
		return fmt.Errorf("%s: no scene is open", x.Type)
	}
	before := *s
	if err := deed(s, x); err != nil {
		return err
	}
	err := s.accompany()
	switch {
	case err == nil:
	case x.Type == "beside" || x.Beside != "":
		*s = before
	default: // what was asked for is done, and the other run cannot follow
		s.notice = fmt.Sprintf("the comparison ends here: with %s, %v", s.other, err)
		s.other, err = "", nil
	}
	if s.player != nil {
		s.keepPace()
	}
	return err
}

// openIntent opens a scene or files. What was open comes back when anything in the intent cannot be done.
func (s *Session) openIntent(x protocol.Intent) (err error) {
	before := *s
	defer func() {
		if err != nil {
			*s = before
		}
	}()
	s.other = ""
	if len(x.Files) > 0 {
		return s.openFiles(x)
	}
	if s.traced() && x.File == s.file && x.Logs == nil {
		return nil
	}
	if err := s.openRun(x); err != nil {
		return err
	}
	if err := s.showIntent(protocol.Intent{Text: x.Show}); err != nil || x.Beside == "" {
		return err
	}
	return s.compare(protocol.Intent{Variant: x.Beside})
}

// openRun opens logs, or a scene at the end of the commands that were given by hand.
func (s *Session) openRun(x protocol.Intent) error {
	if x.Logs != nil {
		return s.openLogs(x)
	}
	sc, err := s.wanted(x)
	if err != nil {
		return err
	}
	o, err := optionsOf(x)
	if err != nil {
		return err
	}
	if err := s.open(sc, o); err != nil {
		return err
	}
	return s.followLink(x)
}

func optionsOf(x protocol.Intent) (o scenes.Options, err error) {
	o.Variant = x.Variant
	if x.Seed != nil {
		if o.Seed, err = seedOf(x.Seed); err != nil {
			return o, err
		}
	}
	for _, key := range slices.Sorted(maps.Keys(x.Settings)) {
		o.Settings = append(o.Settings, trace.Setting{Key: key, Value: text(x.Settings[key])})
	}
	return o, nil
}

// wanted returns the scene to open: by id, the one that is open, or that of index.html. A scene that a person opened from a file
// is gone when the page is loaded again: files are never kept.
func (s *Session) wanted(x protocol.Intent) (*scenes.Scene, error) {
	if x.File != "" {
		for _, e := range s.catalogue {
			if e.ID == x.Scene && e.file == x.File {
				return e.Scene, nil
			}
		}
		return nil, fmt.Errorf("the page keeps no files when it is reloaded: open %s again", x.File)
	}
	switch {
	case x.Scene != "":
		return s.find(x.Scene)
	case s.scene != nil && !s.traced():
		return s.scene, nil
	}
	return s.find(firstScene)
}

// mostActs bounds how many runs one address can ask for.
const mostActs = 100

// redo repeats the commands given by hand that a link holds, each in a branch of its own as when they were given.
func (s *Session) redo(acts []protocol.Act) error {
	if len(acts) > mostActs {
		return fmt.Errorf("acts: %d commands: at most %d are expected", len(acts), mostActs)
	}
	if len(acts) > 0 && s.traced() {
		return s.finished()
	}
	if s.engine != nil {
		return s.redoInSandbox(acts)
	}
	var done []engine.Act
	for _, a := range acts {
		events := s.run().Trace.Events
		if a.After < 0 || a.After > len(events) {
			return fmt.Errorf("acts: %d:%s: there is no event %d; valid: 0 (the start) to %d", a.After, a.Text, a.After, len(events))
		}
		after := numbered(a.After)
		if n := len(done); n > 0 && after < done[n-1].After {
			return fmt.Errorf("acts: %d:%s: the commands must be in the order of their events", a.After, a.Text)
		}
		c, err := engine.ParseCommand(a.Text)
		if err != nil {
			return fmt.Errorf("acts: %w", err)
		}
		done = append(done, engine.Act{After: after, Command: c})
		at := trace.Time(0)
		if after >= 0 {
			at = events[after].At
		}
		if err := s.fork(slices.Clone(done), after, at); err != nil {
			return fmt.Errorf("acts: %w", err)
		}
	}
	return nil
}

func (s *Session) step(x protocol.Intent) error {
	was := s.player.Unit()
	if x.Unit != "" {
		if err := s.unit(x); err != nil {
			return err
		}
		defer s.player.SetUnit(was)
	}
	if x.Type == "back" {
		s.player.Back()
		return nil
	}
	s.prepareStep()
	s.player.Step()
	if !x.Animate {
		s.player.Stop() // completes the movement
	}
	return nil
}

// reset goes back to the start of the original run. A sandbox has no original, so it rewinds and keeps the actions.
func (s *Session) reset(protocol.Intent) error {
	if s.scene.Challenge != nil {
		s.restartChallenge()
		return nil
	}
	if s.current != 0 && !s.scene.Sandbox {
		if err := s.enter(s.branches[0].id); err != nil {
			return err
		}
	}
	s.player.Stop()
	s.player.SeekEvent(trace.NoEvent)
	s.zoom = view.Zoom{}
	return nil
}

// seek jumps to a place. Whatever names it, a place outside the run is refused with the range that there is.
func (s *Session) seek(x protocol.Intent) error {
	if s.engine != nil && x.Step == nil {
		s.runTo(&x)
	}
	t := s.run().Trace
	switch {
	case x.Step != nil:
		_, steps := s.steps()
		if *x.Step < 0 || *x.Step > steps {
			return fmt.Errorf("seek: there is no stop %d; valid: 0 to %d", *x.Step, steps)
		}
		s.player.Stop()
		if s.traced() {
			s.player.SeekEvent(numbered(*x.Step))
		} else {
			s.player.SeekStop(*x.Step)
		}
	case x.Event != nil:
		if *x.Event < 0 || *x.Event > len(t.Events) {
			return fmt.Errorf("seek: there is no event %d; valid: 0 (the start) to %d", *x.Event, len(t.Events))
		}
		s.player.Stop()
		s.player.SeekEvent(numbered(*x.Event))
	case x.AtUs != nil:
		if *x.AtUs < 0 || *x.AtUs > s.end() {
			return fmt.Errorf("seek: there is no instant %d µs; valid: 0 to %d", *x.AtUs, s.end())
		}
		s.player.Stop()
		s.player.SeekTime(*x.AtUs)
	default:
		return fmt.Errorf("seek: at_us, step or event is missing")
	}
	return nil
}

// steps returns how many steps have been reached and how many there are: the stops of a lesson, the events of a trace.
func (s *Session) steps() (reached, all int) {
	if s.traced() {
		event, _ := s.player.Position()
		return int(event) + 1, len(s.run().Trace.Events)
	}
	return s.player.StopNumber(), len(s.run().Stops)
}

func (s *Session) set(x protocol.Intent) error {
	o := s.options
	o.Settings = slices.DeleteFunc(slices.Clone(o.Settings), func(have trace.Setting) bool { return have.Key == x.Key })
	o.Settings = append(o.Settings, trace.Setting{Key: x.Key, Value: text(x.Value)})
	return s.rerun(o)
}

func (s *Session) seed(x protocol.Intent) error {
	seed, err := seedOf(x.Seed)
	if err != nil {
		return err
	}
	o := s.options
	o.Seed = seed
	return s.rerun(o)
}

func (s *Session) choose(x protocol.Intent) error {
	if x.Node == "" {
		s.model.Selected, s.model.Mode = 0, view.Omniscient
		return nil
	}
	t := s.run().Trace
	n := t.Lookup(x.Node)
	if n == 0 {
		var ids []string
		for _, node := range t.Nodes() {
			ids = append(ids, node.ID)
		}
		return fmt.Errorf("unknown node %q; valid: %s", x.Node, strings.Join(ids, ", "))
	}
	s.model.Selected, s.selectedAt = n, s.player.StopInSight()
	return nil
}

func (s *Session) unit(x protocol.Intent) error {
	u, err := unitOf(x.Unit)
	if err != nil {
		return err
	}
	if !slices.Contains(s.units(), x.Unit) {
		return fmt.Errorf("there is no %s here; valid: %s", x.Unit, strings.Join(s.units(), ", "))
	}
	s.player.SetUnit(u)
	return nil
}

func (s *Session) speed(x protocol.Intent) error {
	switch {
	case x.Slider != nil:
		s.player.SetSlider(*x.Slider)
	case x.Speed != nil:
		s.player.SetSpeed(*x.Speed)
	}
	return nil
}

// belief shows the stage as the selected node believes it to be.
func (s *Session) belief(x protocol.Intent) error {
	s.model.Mode = view.Omniscient
	if x.On && s.model.Selected != 0 {
		s.model.Mode = view.Belief
	}
	return nil
}

func (s *Session) motion(x protocol.Intent) error {
	s.reduced = x.Reduced
	s.model.ReducedMotion = x.Reduced
	if s.player != nil {
		s.player.SetReducedMotion(x.Reduced)
	}
	return nil
}

func unitOf(name string) (player.Unit, error) {
	u, ok := player.ParseUnit(name)
	if !ok {
		return 0, fmt.Errorf("unknown step unit %q; valid: %s", name, strings.Join(unitNames(), ", "))
	}
	return u, nil
}

// units are those of which what is shown has one: no logs have stops.
func (s *Session) units() []string {
	b, _ := s.player.Branch()
	return slices.DeleteFunc(unitNames(), func(name string) bool {
		return name == player.UnitStop.String() && len(b.Stops) == 0 && s.engine == nil || name == player.UnitFinding.String() && len(b.Findings) == 0
	})
}

func unitNames() []string {
	var names []string
	for u := player.Unit(0); u.String() != "unknown"; u++ {
		names = append(names, u.String())
	}
	return names
}

// seedOf reads a seed from a number or from text. Scripts hold whole numbers exactly up to maxSafe only, so that a larger
// seed would silently become another one.
func seedOf(v any) (uint64, error) {
	word := text(v)
	seed, err := strconv.ParseUint(word, 10, 64)
	if err != nil || seed < 1 || seed > maxSafe {
		return 0, fmt.Errorf("seed %s: a whole number from 1 to %d is expected", word, uint64(maxSafe))
	}
	return seed, nil
}

// text returns a JSON value as the command line would have it.
func text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	word, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	return string(word)
}
