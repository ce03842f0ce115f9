// Package session is the page without the browser: a scene, its branches and a place in one of them. Intents come in and state goes
// out as package protocol declares them, so all of it is tested as ordinary Go.
package session

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// branch is one run: the original, or a re-execution with commands given by hand.
type branch struct {
	id     string
	name   string
	parent int // the branch it left
	from   trace.EventID
	at     trace.Time // where it left its parent
	acts   []engine.Act
	run    *scenes.Run // nil for a live branch that is not shown
	live   *liveBranch // nil for a run of the script
}

// Session is what a page holds: a scene, its branches and a place in one of them.
type Session struct {
	catalogue []entry
	scene     *scenes.Scene
	origin
	captures map[string]*capture // the last import, by its scene or, for files, by nothing
	received map[int]*capture
	imports  int            // how many were received
	options  scenes.Options // of the original: variant, seed and the settings that were changed
	before   []left         // what was shown before each change of them
	branches []branch
	current  int
	player   *player.Player
	drawn
	liveState
	attention
	offers    []engine.Offer // the verb table, once a menu has needed it
	revision  int            // counts what version does, and the growth of a live run
	size      draw.Point     // of the stage, CSS pixels
	zoom      view.Zoom
	area      draw.Rect          // of the lanes on the canvas that they share with the stage; empty where they have no room
	report    scenes.Report      // of the run shown, as `run --json` prints it
	found     []protocol.Finding // of logs
	version   int                // counts whatever makes the lesson on the page out of date
	censuses  map[string]*census
	err       string
	notice    string // what came of the last intent beside what it asked for
	reduced   bool
	marked    bool   // the marks of the client history are shown
	other     string // the variant to be shown beside the run, empty for none
	beside    *beside
	recording *recording // of the last rehearsal
	seen      trace.Time // up to when the viewer has seen the run: a lesson's lanes do not tell how it ends
}

// drawn is what stage and lanes show of a run.
type drawn struct {
	model     view.Model
	layout    view.Layout
	magnified float32 // by which the layout is magnified
	lanes     *view.Lanes
}

func (d *drawn) draw(l *draw.List, lanes draw.Rect, zoom view.Zoom) {
	d.model.Alone = lanes.Empty()
	first := len(l.Ops)
	if d.model.Stage(l, d.layout); d.magnified != 1 {
		l.Scale(first, d.magnified)
	}
	if !d.model.Alone {
		d.model.Lanes(l, d.lanes, lanes, zoom)
	}
}

// firstScene is what a page without an address shows; its first step stands in index.html.
const firstScene = "kudu-3266"

// New returns a session with nothing open.
func New() *Session {
	s := &Session{size: draw.Point{X: 860, Y: 568}}
	for _, sc := range scenes.Outlines() {
		s.catalogue = append(s.catalogue, entry{Scene: sc, outline: true})
	}
	return s
}

// find returns a scene of the catalogue or one that the page was given.
func (s *Session) find(id string) (*scenes.Scene, error) {
	for i := range s.catalogue {
		e := &s.catalogue[i]
		if e.ID != id {
			continue
		}
		if e.outline {
			sc, err := scenes.Find(id)
			if err != nil {
				return nil, err
			}
			*e = entry{Scene: sc}
		}
		return e.Scene, nil
	}
	var ids []string
	for _, e := range s.catalogue {
		ids = append(ids, e.ID)
	}
	return nil, fmt.Errorf("unknown scene %q: want one of %s", id, strings.Join(ids, ", "))
}

// open runs a scene and stands at its start. What was open stays when it cannot.
func (s *Session) open(sc *scenes.Scene, o scenes.Options) error {
	if sc.Kind == scenes.Recorded {
		run, err := s.play(sc, o)
		if err == nil {
			s.show(sc, o, run, origin{captured: true})
		}
		return err
	}
	o.Details = true
	run, err := sc.Run(o)
	if err != nil {
		return err
	}
	s.show(sc, o, run, origin{})
	if sc.Sandbox {
		s.openSandbox()
	}
	return nil
}

// origin says where what is shown is from. The zero value is a run of a scene.
type origin struct {
	file     string // name of the trace that is shown, empty when a run of a scene is
	captured bool   // the trace was made from logs
}

// show makes a run the original one and stands at its start.
func (s *Session) show(sc *scenes.Scene, o scenes.Options, run *scenes.Run, from origin) {
	main := branch{id: "main", name: "main", parent: -1, from: trace.NoEvent, run: run}
	selected := ""
	if s.scene != nil && s.scene.ID == sc.ID && s.file == from.file {
		selected = s.selectedID()
	} else {
		s.attention, s.model.Mode = attention{}, view.Omniscient
	}
	s.scene, s.origin, s.options, s.branches, s.current = sc, from, o, []branch{main}, 0
	s.liveState = liveState{}
	s.model.Selected = run.Trace.Lookup(selected)
	s.player = player.New(s.playable(main))
	s.zoom, s.before = view.Zoom{}, nil
	s.player.SetReducedMotion(s.reduced)
	s.shown()
}

// rerun runs the open scene with other options and stays at the same stop.
func (s *Session) rerun(o scenes.Options) error {
	if s.traced() {
		return s.finished()
	}
	before, stop, all := s.player, s.player.StopNumber(), append(s.before, left{options: s.options, branches: s.branches, current: s.current})
	if err := s.open(s.scene, o); err != nil {
		return err
	}
	s.before = all
	was := &all[len(all)-1].branches[all[len(all)-1].current]
	if b := was.live; b != nil {
		if was.run = nil; s.scene.Sandbox { // what the viewer did takes the place of a script
			s.redoLive(b.from, b.journal[b.scripted:], b.present)
		} else {
			stop = len(b.emptyRun().Stops)
		}
	}
	all[len(all)-1].became = s.current
	if left := len(all[len(all)-1].branches) - len(s.branches); left > 0 && s.notice == "" {
		s.notice = "This is a new run. Undo (U) brings back the one before, with your actions and branches."
	}
	s.resume(before, stop)
	return nil
}

// resume goes to where another player was: to its stop in a lesson, to its time in a live run.
func (s *Session) resume(before *player.Player, stop int) {
	if s.player.Adopt(before); s.engine != nil {
		s.player.SeekTime(before.At())
	} else {
		s.player.SeekStop(stop)
	}
}

// left is what was shown before another variant, seed or setting was chosen: a run with its branches.
type left struct {
	options  scenes.Options
	branches []branch
	current  int
	became   int // the branch that the change led to
}

// switchBack shows again what was left last, and stays at the same stop.
func (s *Session) switchBack() {
	last := len(s.before) - 1
	l, before, stop := s.before[last], s.player, s.player.StopNumber()
	s.options, s.branches, s.current, s.before = l.options, l.branches, l.current, s.before[:last]
	s.player.Stop()
	s.load(l.current, nil)
	s.resume(before, stop)
}

// command re-executes the run with one more command at the current place, as a branch named by it.
func (s *Session) command(text string) error {
	if s.engine != nil {
		return s.act(text)
	}
	if err := s.finished(); err != nil {
		return err
	}
	c, err := engine.ParseCommand(text)
	if err != nil {
		return err
	}
	playing := s.player.Playing()
	s.player.Stop()
	from := &s.branches[s.current]
	event, _ := s.player.Position()
	at := from.run.Trace.TimeOf(event) // a run is executed anew up to there
	kept := slices.Clone(from.acts)
	kept = slices.DeleteFunc(kept, func(a engine.Act) bool { return a.After > event })
	if err = s.fork(append(kept, engine.Act{After: event, Command: c}), event, at); err != nil && playing {
		s.player.Play()
	}
	return err
}

// fork adds a branch with the given acts and goes to where the last of them took effect.
func (s *Session) fork(acts []engine.Act, event trace.EventID, at trace.Time) error {
	o := s.options
	o.Acts = acts
	run, err := s.scene.Run(o)
	if err != nil {
		return err
	}
	b := branch{id: strconv.Itoa(len(s.branches)), name: actName(acts[len(acts)-1], at), parent: s.current,
		from: event, at: at, acts: acts, run: run}
	s.branches = append(s.branches, b)
	s.load(len(s.branches)-1, nil)
	if next := differs(s.branches[b.parent].run.Trace, run.Trace, event+1); int(next) < len(run.Trace.Events) {
		s.player.SeekEvent(next)
	}
	return nil
}

// differs returns the first event from a place on in which two runs are not the same. A command given in the middle of
// an instant takes effect at its end.
func differs(a, b *trace.Trace, from trace.EventID) trace.EventID {
	if i := common(a, b, from); int(i) < len(b.Events) {
		return i
	}
	return from
}

// common returns how far two runs are the same from a place on.
func common(a, b *trace.Trace, from trace.EventID) trace.EventID {
	for ; int(from) < min(len(a.Events), len(b.Events)); from++ {
		x, y := a.Events[from], b.Events[from]
		if a.Text(x.Text) != b.Text(y.Text) {
			break
		}
		if x.Text = y.Text; x != y {
			break
		}
	}
	return from
}

func actName(a engine.Act, at trace.Time) string {
	return fmt.Sprintf("%s, %.3f s", a.Command, float64(at)/1e6)
}

// enter goes on in another branch at the same instant.
func (s *Session) enter(id string) error {
	n := slices.IndexFunc(s.branches, func(b branch) bool { return b.id == id })
	if n < 0 {
		var ids []string
		for _, b := range s.branches {
			ids = append(ids, b.id)
		}
		return fmt.Errorf("unknown branch %q; valid: %v", id, ids)
	}
	s.load(n, nil)
	return nil
}

// undo returns to the branch point in the branch that was left; the branch is kept. Of the original it takes back the last
// switch.
func (s *Session) undo() error {
	b := s.branches[s.current]
	if len(s.before) > 0 && (b.parent < 0 || s.current == s.before[len(s.before)-1].became) {
		s.switchBack()
		return nil
	}
	if b.parent < 0 {
		return errors.New("nothing to undo: this is the original run")
	}
	if err := s.enter(s.branches[b.parent].id); err != nil {
		return err
	}
	s.seekCursor(b.from, b.at)
	return nil
}

// shown makes the model that of the current branch.
func (s *Session) shown() {
	s.version++
	s.revision++
	s.beside, s.seen, s.offers = nil, 0, nil
	run := s.run()
	selected := s.model.Selected
	if s.selectedID() == "" {
		selected = 0
	}
	begins := run.Trace.Header.Origin
	s.model = view.Model{Group: run.Trace.MainGroup(), Selected: selected, Mode: s.model.Mode, Illegal: s.illegal(),
		Wall: begins.Known, Begins: begins.At, ReducedMotion: s.reduced}
	s.report, s.found = run.Report(), nil
	if c := s.capture(); c != nil {
		s.found = s.logFindings(c)
		s.report.Findings = c.reported(s.cluster())
		s.giveUp(c)
	}
	s.mark()
	s.arrange(&s.drawn, run.Trace)
	s.layLanes()
	s.follow()
}

// stopTimes returns what gives the scale of tape and lanes its intervals.
func (s *Session) stopTimes() []trace.Time { return timesOf(s.run()) }

// timesOf returns when a run reaches its stops.
func timesOf(run *scenes.Run) []trace.Time {
	var times []trace.Time
	for _, e := range run.StopEvents() {
		times = append(times, run.Trace.TimeOf(e))
	}
	return times
}

// resize gives the stage another size.
func (s *Session) resize(width, height float32) {
	s.size = draw.Point{X: width, Y: height}
	if s.beside != nil {
		s.arrange(&s.beside.drawn, s.beside.run.Trace)
	}
	if s.player != nil {
		s.arrange(&s.drawn, s.run().Trace)
	}
}

// Draw writes stage and lanes into a list, those of a run beside this one into its right half.
func (s *Session) Draw(l *draw.List) {
	if s.player == nil {
		return
	}
	s.drawn.draw(l, s.half(), s.zoom)
	if s.beside == nil {
		return
	}
	first, middle := len(l.Ops), s.middle()
	s.beside.draw(l, s.half(), s.zoom)
	l.Move(first, middle)
	line := draw.Style{Fill: draw.Solid(draw.Rule)}
	l.Rect(draw.Box(middle, 0, 1, s.size.Y), 0, line)
	l.Rect(draw.Box(middle, s.area.Min.Y, 1, s.area.Max.Y-s.area.Min.Y), 0, line)
}

// follow brings the model to where the player is.
func (s *Session) follow() {
	if at := s.player.At(); at != s.model.At {
		s.zoom = s.zoom.Follow(s.lanes.Whole().X(at))
	}
	s.model.Cursor, s.model.At, s.model.Flights = s.player.Cursor(), s.player.At(), s.player.Flights()
	s.model.Asked = s.run().Asks(s.player.Cursor().Event())
	s.seen, s.model.Ahead = max(s.seen, s.player.At()), 0
	if !s.traced() && s.engine == nil && s.seen < s.end() {
		s.model.Ahead = s.seen + 1
	}
	s.model.Hint = ""
	s.look(&s.drawn, s.run(), s.player)
	if s.beside != nil {
		s.beside.follow(s)
	}
}

// Tick lets time pass and reports whether the picture changed; now is the wall clock in microseconds.
func (s *Session) Tick(now int64) bool {
	if s.player == nil || !s.player.Tick(now) {
		return false
	}
	s.reviewWhilePlaying(now)
	s.follow()
	return true
}

func (s *Session) run() *scenes.Run { return s.branches[s.current].run }

func (s *Session) selectedID() string {
	n := int(s.model.Selected)
	if len(s.branches) == 0 || n == 0 || n > len(s.run().Trace.Nodes()) {
		return ""
	}
	return s.run().Trace.Node(s.model.Selected).ID
}

// playable is a branch as the player has it. A step by finding goes to where a run has shown it, and to where the report
// on logs says that it began.
func (s *Session) playable(b branch) player.Branch {
	p := player.Branch{Name: b.name, Trace: b.run.Trace, Stops: b.run.StopEvents()}
	if b.live != nil {
		p.Extend = s.extend
	}
	if c := s.capture(); c != nil {
		for _, f := range c.about(s.cluster()) {
			p.Findings = append(p.Findings, firstFrom(b.run.Trace, f.from))
		}
	} else {
		for _, f := range b.run.Findings {
			if len(f.Events) > 0 {
				p.Findings = append(p.Findings, f.Events[len(f.Events)-1])
			}
		}
	}
	slices.Sort(p.Findings)
	p.Findings = slices.Compact(p.Findings)
	return p
}

// firstFrom returns the first event that is not before an instant, of several at one moment the last; of a trace that ends
// before, its end.
func firstFrom(t *trace.Trace, from trace.Time) trace.EventID {
	next := min(t.At(from-1)+1, trace.EventID(len(t.Events)-1))
	return t.At(t.TimeOf(next))
}

// illegal returns the answers that contradict an acknowledged operation. Of logs, whose clocks may leave room for doubt,
// these are the answers that the report names.
func (s *Session) illegal() map[trace.EventID]bool {
	c := s.capture()
	if c == nil {
		return check.Illegal(s.run().Trace, s.run().Findings)
	}
	found := map[trace.EventID]bool{}
	for _, e := range c.Illegal[s.cluster()] {
		found[e] = true
	}
	return found
}

// Arrange gives the stage its size and the lanes their place on the canvas.
func (s *Session) Arrange(stage draw.Point, lanes draw.Rect) {
	s.resize(stage.X, stage.Y)
	s.area = lanes
}

// Moving reports whether the picture changes by itself.
func (s *Session) Moving() bool { return s.player != nil && s.player.Moving() }

// Notice returns what came of the last intent beside what it asked for.
func (s *Session) Notice() string { return s.notice }

// Trace returns the trace that is shown.
func (s *Session) Trace() *trace.Trace { return s.run().Trace }
