package scenes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/scenes/internal/condition"
	"tabletop/scenes/internal/scriptwriter"
	"tabletop/scenes/internal/stopsubject"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/operator"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// MaxSeed is the largest seed: the largest whole number that a browser's numbers hold exactly.
const MaxSeed = 1<<53 - 1

// Options choose one run of a scene.
type Options struct {
	Variant  string // empty: the scene's default
	Seed     uint64 // 0: the scene's own
	Settings []trace.Setting
	Acts     []engine.Act // commands given by hand, by ascending After: the run is executed anew with each at its place
	Details  bool         // keep message fields and reasons in the trace
}

// Run is one finished run of a scene.
type Run struct {
	Scene        *Scene
	Variant      Variant
	Seed         uint64
	Settings     []trace.Setting // all of the scene's, defaults included, in its order; then any others that were given
	Trace        *trace.Trace
	Stops        []Stop // in the order of the script, also those that are named or skipped; see Run.Number
	Expectations []Expectation
	Refused      []Refusal
	UnknownCells []UnknownCell
	Warnings     []Warning // in the order of their lines
	Findings     []check.Finding
	Outcome      check.Outcome
	Linearizable *bool          // nil: unknown
	Caveats      []check.Caveat // what Linearizable assumes, or why it is nil
	AsDocumented bool
	Bad          bool // as in Result
	Hash         string
	Roles        Roles
	Racers       []Racer
	// Config, Journal and End reproduce a simulated run without its script.
	Config  engine.Config
	Journal []Action
	End     engine.Position

	names      map[string]trace.NodeID // as the script left them
	marks      map[string]trace.Time
	afterMarks map[string]trace.EventID
	executed   []scriptwriter.ExecutedLine

	violations []check.Finding // of Raft's safety, unless the variant expects them

	race     Race       // without its racers
	sequence query.Race // only its racers and its danger
}

// Action is a command at its exact place in a run.
type Action struct {
	engine.Position
	Command engine.Command
	// Before and After count the events of the trace around it.
	Before, After int
}

// Stop is a place at which the lesson holds, with its caption.
type Stop struct {
	Name    string        // by which a link can reach it; it may be empty
	Added   bool          // true for a line "named-stop": the script does not wait for it, so a run may lack it
	Line    int           // of the scene's file, which variants share; without a file, the stop's position
	Event   trace.EventID // that met the condition, or the last one before the run gave up waiting
	Caption string        // one sentence, its names and numbers filled in from this run
	Note    string        // the lesson's text beside the stage; paragraphs are separated by empty lines
	Watch   string        // what to look at on the way to the stop; it does not give the result away
	Reason  string        // why the run ends as it does, empty where the stop does not say
	// Occurred is false when this run did not do what the caption says; Instead then tells what it did.
	Occurred bool
	Instead  string
	Question *Question    // nil: nothing is asked
	Node     trace.NodeID // that the stop is about, 0 for none
	Turn     *Turn        // nil: the learner only steps on
	Decision *Decision    // nil: the lesson goes on in one way only
	Skipped  bool         // a learner's Step passes over it, and it has no number
	Preview  bool         // its picture stands beside the lesson's story
	// Printed is what the operator's tool prints at a drill's check, or nil.
	Printed *operator.Output
	shown   shown
	quotes  *[]trace.LogLine // a pointer, since programs compare stops
}

// Heading names a run by its scene and by what was chosen for it, as far as that is not the scene's own choice:
// The stale leader · KUDU-3266 · read-index, seed 7, machine=idle.
func (r *Run) Heading() string {
	words := r.Scene.Heading()
	if r.Variant.ID != r.Scene.DefaultVariant {
		words += " · " + r.Variant.ID
	}
	if r.Scene.Kind == Recorded {
		return words
	}
	words += fmt.Sprintf(", seed %d", r.Seed)
	for _, set := range r.Changed() {
		words += fmt.Sprintf(", %s=%s", set.Key, set.Value)
	}
	return words
}

// Changed returns the settings that are not the defaults of the scene and its variant.
func (r *Run) Changed() (settings []trace.Setting) {
	for i, set := range r.Settings {
		isOffered := i < len(r.Scene.Settings)
		if !isOffered || set.Value != r.Variant.Default(r.Scene.Settings[i]) {
			settings = append(settings, set)
		}
	}
	return settings
}

// StopEvents returns where the stops of a run are shown. One instant can meet the conditions of several; each still is a
// step of its own, so that the later ones move to the events behind it. A named stop moves to an earlier event instead, if
// there is one, because the script's next command may follow directly on the stop that it has waited for.
func (r *Run) StopEvents() []trace.EventID {
	events, before := make([]trace.EventID, len(r.Stops)), trace.NoEvent
	for i, stop := range r.Stops {
		if events[i] = stop.Event; i > 0 {
			events[i] = max(events[i], before+1)
		}
		if !stop.Added {
			before = events[i]
		}
	}
	limit := trace.EventID(len(r.Trace.Events) - 1)
	for i, stop := range slices.Backward(r.Stops) {
		if stop.Added {
			events[i] = max(0, min(events[i], limit))
		}
		limit = events[i] - 1
	}
	for i := 1; i < len(events); i++ {
		events[i] = max(events[i], events[i-1]+1)
	}
	last := trace.EventID(len(r.Trace.Events) - 1)
	for i := len(events) - 1; i >= 0 && events[i] > last; i-- {
		events[i] = last
		last--
	}
	return events
}

// Expectation is something the scene claims, judged in this run.
type Expectation struct {
	Text string
	OK   bool
	At   trace.Time // of the stop, or when it was judged
	stop int        // index in the runner's stops of the one whose caption it is, -1 for none
}

// OfStop reports whether this is the caption of a stop, and not a line of the scene that only expects something.
func (e Expectation) OfStop() bool { return e.stop >= 0 }

// Refusal is a command of the script that the cluster refused in this run: a node to be resumed was not paused.
type Refusal struct {
	At      trace.Time
	Command string
	Why     string
}

// Run runs the scene to its end.
func (s *Scene) Run(o Options) (*Run, error) { return s.RunWhile(o, nil) }

// RunWhile is like Run, but calls goesOn between the steps of the simulation, unless it is nil. The caller can do other
// work there. If goesOn returns false, the run is given up with an error.
func (s *Scene) RunWhile(o Options, goesOn func() bool) (*Run, error) {
	if s.Kind == Recorded {
		return nil, usage("%s is recorded: it is played from its logs", s.ID)
	}
	if s.IsDrill() {
		return s.runDrill(o)
	}
	r, seed, err := s.runner(o, false)
	if err != nil {
		return nil, err
	}
	r.goesOn = goesOn
	if err := r.play(); err != nil {
		return nil, err
	}
	return r.finishRun(seed), nil
}

// finishRun describes a run whose script has been played, with all that it takes to repeat it.
func (r *runner) finishRun(seed uint64) *Run {
	run := r.finish(seed)
	run.Refused, run.Config, run.Journal, run.End = r.refused, r.config, r.journal, r.cluster.Position()
	run.names, run.marks, run.executed = r.names, r.marks, r.executed
	run.afterMarks = r.afterMarks
	return run
}

// runner executes a script on a cluster.
type runner struct {
	scene         *Scene
	variant       Variant
	settings      []trace.Setting
	cluster       *engine.Cluster
	config        engine.Config
	journal       []Action
	executed      []scriptwriter.ExecutedLine
	acts          []engine.Act
	acted         trace.Time // when the last act was carried out
	marks         map[string]trace.Time
	afterMarks    map[string]trace.EventID // the first event after each mark
	passed        map[string]PassedMark
	names         map[string]trace.NodeID // given by let
	roles         Roles
	race          []watchedLine
	stops         []Stop
	points        [][]stopsubject.Resolved // of each stop
	awaitedStops  []*stop                  // the named stops that are being watched for
	added         []addedStop
	missedStops   []Warning // of the named stops that the run lacks
	expectations  []Expectation
	counts        []Count
	bad           bool // a line "bad" has held
	refused       []Refusal
	broken        int                       // expectations, stops apart, that did not hold
	tabletExisted map[vocab.TabletName]bool // of those that conditions have asked for
	firstUnmet    Deviation                 // the first stop or expectation that did not hold
	warnings      []Warning
	judge         *condition.Judge
	leaderless    trace.Time // of a run that has ended
	newLeaders    int
	quiz          quiz
	hunted        bool // nobody is there to be told or asked anything

	steps         int // of the simulator
	endsAtVerdict bool
	goesOn        func() bool // nil unless the run may be given up
}

// aftermath is how long a run goes on behind the last command given by hand.
const aftermath = 5_000_000

func (r *runner) play() error { return r.playToEnd(r.scene.linesOf(r.variant.ID)) }

func (r *runner) playToEnd(lines []*line) error {
	for i := range lines {
		if r.endsAtVerdict && r.verdictIsKnown(lines[i:]) {
			return nil
		}
		if err := r.playLines(lines[i : i+1]); err != nil {
			return err
		}
	}
	if err := r.afterwards(); err != nil {
		return err
	}
	last := trace.EventID(r.cluster.Record().Len() - 1)
	r.quiz.close(r.judge, last, true)
	r.closeNamedStops(last)
	return nil
}

func (r *runner) playLines(lines []*line) error {
	for _, l := range lines {
		from := r.cluster.Position()
		if err := r.line(*l); err != nil {
			return err
		}
		r.recordLine(l, from)
	}
	return nil
}

// afterwards lets the run go on behind the hand's last command.
func (r *runner) afterwards() error {
	// What is left of the hand's commands lies at or behind the end of the script.
	for len(r.acts) > 0 {
		before := r.cluster.Now()
		if err := r.until(before+aftermath, func() bool { return false }); err != nil {
			return err
		}
	}
	if r.acted > 0 {
		return r.until(r.acted+aftermath, func() bool { return false })
	}
	return nil
}

func (r *runner) line(l line) error {
	if !l.isStop() {
		defer func() { r.judge.Reached = trace.EventID(r.cluster.Record().Len() - 1) }()
	}
	switch {
	case l.command != nil:
		if err := r.act(); err != nil {
			return err
		}
		turn := r.turn(l)
		err := r.give(r.bound(*l.command))
		if err == nil && turn != nil {
			r.assignTask(*turn)
		} else if err != nil {
			_ = r.do(engine.Annotation(l.command.String() + ": " + err.Error())) // as when a hand has crashed the node before
			r.refused = append(r.refused, Refusal{r.cluster.Now(), l.command.String(), err.Error()})
		}
	case l.wait != nil:
		from := r.cluster.Now()
		if at, ok := r.marks[l.wait.after]; ok {
			from = at
		}
		d := r.duration(l.wait.duration)
		if l.wait.to != "" {
			d = r.cluster.Between(d, r.duration(l.wait.to))
		}
		r.warnIfPast(l, from, d)
		return r.until(from+d, func() bool { return false })
	case l.waitFor != nil:
		return r.waitFor(l.waitFor)
	case l.until != nil:
		return r.reach(*l.until)
	case l.let != nil:
		r.giveRole(l.let)
	case l.race != nil:
		r.startWatching(l.race)
	case l.mark != "":
		r.mark(l.mark)
	case l.expect != nil:
		ok := r.meets(l.expect.conditions)
		if !ok {
			r.broken++
			r.firstUnmet = cmp.Or(r.firstUnmet, Deviation{Kind: BrokenExpectation, Line: l.at})
		}
		r.expectations = append(r.expectations, Expectation{l.expect.text, ok, r.cluster.Now(), -1})
	case l.count != nil:
		holds := r.meets(l.count.conditions)
		r.counts, r.bad = append(r.counts, Count{l.count.text, map[bool]int{true: 1}[holds]}), r.bad || l.bad && holds
	case l.stop != nil:
		return r.stop(l.stop)
	case l.named != nil:
		r.awaitNamedStop(l.named)
	}
	return nil
}

// give carries out a command as the script's own, so that conditions look at the answers to it.
func (r *runner) give(c engine.Command) error {
	r.closeOutcomes()
	r.judge.Request.From = trace.EventID(r.cluster.Record().Len())
	r.judge.Request.Repeats = c.Verb == "open-table-eventually"
	return r.do(c)
}

// watch notes what the last step has brought for the questions, the race and the named stops.
func (r *runner) watch() {
	r.quiz.watch(r.judge)
	r.watchRace()
	r.watchNamedStops()
}

func (r *runner) mark(name string) {
	r.marks[name] = r.cluster.Now()
	r.afterMarks[name] = trace.EventID(r.cluster.Record().Len())
	m := PassedMark{At: r.cluster.Now()}
	for _, s := range r.stops {
		if !s.Occurred {
			m.Missed++
		}
	}
	if r.passed == nil {
		r.passed = map[string]PassedMark{}
	}
	r.passed[name] = m
}

// do carries out a command and writes it into the journal.
func (r *runner) do(c engine.Command) error {
	a := Action{Position: r.cluster.Position(), Command: c, Before: r.cluster.Record().Len()}
	err := r.cluster.Do(c)
	r.judge.Request.Workload = r.cluster.HasTabletWorkload()
	if a.After = r.cluster.Record().Len(); err == nil && !r.hunted {
		r.journal = append(r.journal, a)
	}
	return err
}

// reach runs the cluster to an exact position.
func (r *runner) reach(p engine.Position) error {
	err := r.until(p.At-1, func() bool { return false })
	for err == nil && r.cluster.StepTowards(p) {
		r.watch()
	}
	return err
}

// await runs until the conditions of a stop are decided, or its time is over.
func (r *runner) await(s *stop) (condition.Verdict, error) {
	v := r.judge.VerdictOfAll(s.conditions)
	err := r.until(r.cluster.Now()+s.within, func() bool {
		v = r.judge.VerdictOfAll(s.conditions)
		return v != condition.Pending
	})
	return v, err
}

func (r *runner) stop(s *stop) error {
	v, err := r.await(s)
	if err != nil {
		return err
	}
	if v != condition.Met && r.firstUnmet == (Deviation{}) {
		r.firstUnmet = r.missed(s)
	}
	if r.hunted {
		r.stops = append(r.stops, Stop{Occurred: v == condition.Met})
		return nil
	}
	at := trace.EventID(r.cluster.Record().Len() - 1)
	if v == condition.Met {
		at = min(at, r.judge.MetBy(s.conditions))
	}
	r.expectations = append(r.expectations, Expectation{OK: v == condition.Met, stop: len(r.stops)})
	r.closeNamedStops(at)
	stop := r.describeStop(s, at)
	stop.Occurred = v == condition.Met
	if !stop.Occurred {
		stop.Instead = r.judge.Instead(s.conditions)
	}
	r.quiz.close(r.judge, at, false)
	if stop.Occurred {
		stop.Question = r.quiz.ask(s, r.variant.ID, at, r.cluster.Now())
		stop.Decision = r.scene.decisionAt(s, r.variant.ID)
		stop.Skipped = s.skippedIn(r.variant.ID) // one that was missed has to be told
		stop.Preview = s.previewIn(r.variant.ID)
	}
	r.points = append(r.points, r.explain(s, &stop))
	r.stops = append(r.stops, stop)
	return nil
}

// describeStop returns a stop at an event, with its texts yet to be filled in.
func (r *runner) describeStop(s *stop, at trace.EventID) Stop {
	out := Stop{Name: s.name, Added: s.isAdded, Line: s.at, Event: at, Caption: s.caption}
	out.Note, out.Watch = told(s.note, r.variant.ID), told(s.watch, r.variant.ID)
	out.setFocus(r.scene.focus(s, r.variant.ID, r.resolve))
	out.setQuotes(s)
	return out
}

// bound returns a command with the ids of the nodes that a let has named.
func (r *runner) bound(c engine.Command) engine.Command {
	return bind(c, r.settings, func(name string) (string, bool) {
		if id := r.names[name]; id != 0 {
			return r.cluster.Record().Info(id).ID, true
		}
		return "", false
	})
}

func (r *runner) duration(text string) trace.Time {
	if key, ok := strings.CutPrefix(text, "$"); ok {
		for _, s := range r.settings {
			if s.Key == key {
				text = s.Value
			}
		}
	}
	d, err := trace.ParseDuration(text)
	if err != nil {
		panic("scenes: " + err.Error()) // the parser and the settings have checked it
	}
	return d
}

// until runs the cluster to a time, or until done reports true. Nothing that a condition is read off changes without an
// event, so that done is asked only behind one; and before the hand's commands, which leave as it was what they come behind.
func (r *runner) until(limit trace.Time, done func() bool) error {
	b := r.cluster.Record()
	for {
		asked := b.Len()
		r.watch()
		if done() {
			return nil
		}
		if err := r.act(); err != nil {
			return err
		}
		if r.goesOn != nil && !r.goesOn() {
			return errors.New("the run was given up")
		}
		for b.Len() == asked {
			if err := r.checkLimits(); err != nil {
				return err
			}
			next, ok := r.cluster.Next()
			if !ok || next > limit {
				if limit > r.cluster.Now() {
					r.cluster.Advance(limit)
				}
				return nil
			}
			r.cluster.Step()
			r.steps++
		}
	}
}

// act carries out the hand's commands whose event has happened.
func (r *runner) act() error {
	for len(r.acts) > 0 && trace.EventID(r.cluster.Record().Len()) > r.acts[0].After {
		a := r.acts[0]
		r.acts = r.acts[1:]
		r.acted = max(r.cluster.Now(), 1)
		if err := r.do(a.Command); err != nil {
			return &UsageError{WithNearestVerb(err).Error()}
		}
	}
	return nil
}

func (r *runner) finish(seed uint64) *Run {
	asked := r.judge.HasOperations()
	t := r.cluster.Record().Trace()
	texts := filler{r.names, r.marks, r.cluster.Group()}
	texts.fill(t, r.stops, r.points, r.expectations)
	texts.fillNamedStops(t, r.stops, r.added)
	stops := r.allStops()
	inOrder(stops)
	report := check.Check(t)
	if !asked && report.Linearizable == nil {
		report.Linearizable = new(true) // nobody was told anything
	}
	run := &Run{Scene: r.scene, Variant: r.variant, Seed: seed, Settings: r.settings, Trace: t, Stops: stops, Roles: r.roles,
		Expectations: r.expectations, Findings: report.Findings, Outcome: check.OutcomeOf(t, report.Findings),
		Linearizable: report.Linearizable, Caveats: report.Caveats, Hash: trace.Hash(t)}
	texts.fillRace(run, r.race)
	run.placeRacers()
	run.noteMoves()
	run.noteClients()
	run.Bad = r.wentWrong(run.Outcome)
	run.violations = r.unexpectedViolations(report.Findings)
	run.AsDocumented = r.deviation(run.Outcome, run.Linearizable) == Deviation{} && len(run.violations) == 0
	run.Warnings = r.allWarnings(t)
	if run.AsDocumented { // one that has left the story may lack any cell
		points := slices.Clone(r.points)
		for _, s := range r.added {
			points = append(points, s.points)
		}
		run.UnknownCells = unknownCells(t, points)
	}
	return run
}

// inOrder keeps stops in the order of the script: what one tells of may have happened before the one before it, and is told
// behind it all the same.
func inOrder(stops []Stop) {
	for i := 1; i < len(stops); i++ {
		stops[i].Event = max(stops[i].Event, stops[i-1].Event)
	}
}

// documented reports whether a run told the scene's story, each of its stops and with no expectation broken, and ended as the
// variant declares.
func (v Variant) documented(stops []Stop, broken int, o check.Outcome, linearizable *bool) bool {
	told := !slices.ContainsFunc(stops, func(s Stop) bool { return !s.Occurred })
	return told && broken == 0 && o == v.Outcome && v.accepts(linearizable)
}

func (v Variant) accepts(linearizable *bool) bool {
	if linearizable == nil {
		return v.mayBeUndecided
	}
	return *linearizable == v.Linearizable
}
