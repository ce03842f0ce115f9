package scenes

import (
	"fmt"

	"tabletop/scenes/internal/condition"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/internal/stopsubject"
)

// Recorded is the kind of a scene that is played from logs: its script commands nothing and only stops.
const Recorded = "recorded"

// IsDrawnFromLines reports whether a recorded scene gets the same picture as an incident from logs. The scenes of other
// systems are about ballots and log entries, which that picture does not have.
func (s *Scene) IsDrawnFromLines() bool {
	return s.Kind == Recorded && vocab.TraitsIn(trace.Header{System: s.System}).Catalog
}

// reel goes through the trace of a recorded scene from stop to stop.
type reel struct {
	scene   *Scene
	trace   *trace.Trace
	cursor  *trace.Cursor
	group   trace.GroupID
	marks   map[string]trace.Time
	names   map[string]trace.NodeID
	reached trace.EventID // where the last line was done
	stops   []Stop
	points  [][]stopsubject.Resolved // of each stop
	expects []Expectation
	broken  int
	judge   *condition.Judge
	quiz    quiz
	variant string

	afterMarks map[string]trace.EventID // the first event after each mark
}

// Play plays a recorded scene on the trace that its logs were made into, or on that of one cluster in them, as the variant
// chooses. The hash of the run is that of all the logs, as their report has it.
func (s *Scene) Play(t *trace.Trace, variantID string) (*Run, error) {
	if s.Kind != Recorded {
		return nil, usage("%s is a simulation: it is run, not played", s.ID)
	}
	variant, err := s.Variant(variantID)
	if err != nil {
		return nil, err
	}
	hash := trace.Hash(t)
	if t.Clusters() > 1 || variant.cluster > 0 {
		t, _ = t.OfCluster(variant.cluster)
	}
	r := &reel{scene: s, trace: t, cursor: t.Cursor(), marks: map[string]trace.Time{},
		names: map[string]trace.NodeID{}, reached: trace.NoEvent, variant: variant.ID,
		afterMarks: map[string]trace.EventID{}}
	r.group = t.MainGroup()
	r.judge = &condition.Judge{Run: r, Recorded: true}
	for _, l := range s.script {
		if !l.in(variant.ID) {
			continue
		}
		if err := r.line(l); err != nil {
			return nil, err
		}
	}
	r.rest()
	filler{names: r.names, marks: r.marks, group: r.group}.fill(t, r.stops, r.points, r.expects)
	inOrder(r.stops)
	report := check.Check(t)
	run := &Run{Scene: s, Variant: variant, Settings: []trace.Setting{}, Trace: t, Stops: r.stops, Expectations: r.expects,
		Findings: report.Findings, Outcome: check.OutcomeOf(t, report.Findings), Linearizable: report.Linearizable, Caveats: report.Caveats, Hash: hash}
	if len(trace.Operations(t)) == 0 {
		run.Linearizable = new(true) // nobody was told anything
	}
	run.noteMoves()
	run.noteClients()
	run.AsDocumented = variant.documented(r.stops, r.broken, run.Outcome, run.Linearizable)
	return run, nil
}

// rest goes on behind the last stop as far as questions wait for an answer.
func (r *reel) rest() {
	for last := trace.EventID(len(r.trace.Events) - 1); len(r.quiz.open) > 0 && r.cursor.Event() < last; {
		r.cursor.Seek(r.cursor.Event() + 1)
		r.quiz.watch(r.judge)
	}
	r.quiz.close(r.judge, r.cursor.Event(), true)
}

func (r *reel) line(l line) error {
	switch {
	case l.mark != "":
		r.marks[l.mark] = r.Now()
		r.afterMarks[l.mark] = r.cursor.Event() + 1
	case l.let != nil:
		id, err := r.Resolve(l.let.node)
		if err != nil {
			return fmt.Errorf("line %d: %w", l.at, err)
		}
		r.names[l.let.name] = id
	case l.expect != nil:
		ok, err := r.meets(l.expect.conditions)
		if err != nil {
			return fmt.Errorf("line %d: %w", l.at, err)
		}
		r.expects = append(r.expects, Expectation{l.expect.text, ok, r.Now(), -1})
		if !ok {
			r.broken++
		}
	case l.stop != nil:
		return r.stop(l.stop)
	}
	return nil
}

func (r *reel) Now() trace.Time { return r.trace.TimeOf(r.cursor.Event()) }

// stop goes on to the first event behind which all conditions hold.
func (r *reel) stop(s *stop) error {
	limit, last := r.Now()+s.within, trace.EventID(len(r.trace.Events)-1)
	ok := false
	for {
		var err error
		r.quiz.watch(r.judge)
		if ok, err = r.meets(s.conditions); err != nil {
			return fmt.Errorf("line %d: %w", s.at, err)
		}
		next := r.cursor.Event() + 1
		if ok || next > last || r.trace.Events[next].At > limit {
			break
		}
		r.cursor.Seek(next)
	}
	r.reached = r.cursor.Event()
	stop := Stop{Line: s.at, Event: r.cursor.Event(), Caption: s.caption, Occurred: ok}
	stop.Note, stop.Watch = told(s.note, r.variant), told(s.watch, r.variant)
	stop.setQuotes(s)
	stop.Preview = ok && s.previewIn(r.variant)
	stop.Skipped = ok && s.skippedIn(r.variant)
	stop.setFocus(r.scene.focus(s, r.variant, r.Resolve))
	r.quiz.close(r.judge, stop.Event, false)
	if ok {
		stop.Question = r.quiz.ask(s, r.variant, stop.Event, r.Now())
	} else {
		stop.Instead = "the logs do not show it"
	}
	r.expects = append(r.expects, Expectation{OK: ok, stop: len(r.stops)})
	r.stops, r.points = append(r.stops, stop), append(r.points, s.resolvePoints(r.variant, r.Resolve))
	return nil
}

// Resolve finds a node by a name that a let has given, its own name or its id.
func (r *reel) Resolve(name string) (trace.NodeID, error) {
	if id, ok := r.names[name]; ok {
		return id, nil
	}
	for i, n := range r.trace.Nodes() {
		if n.Name == name || n.ID == name {
			return trace.NodeID(i + 1), nil
		}
	}
	return 0, fmt.Errorf("%s: the logs tell of no such node", name)
}

// meets reports whether conditions hold at the cursor, with the answers since the last stop. It is an error to name a node of
// which the logs do not tell.
func (r *reel) meets(all []condition.Condition) (bool, error) {
	for _, c := range all {
		for _, name := range []string{c.Node, c.Peer} {
			if name == "" {
				continue
			}
			if _, err := r.Resolve(name); err != nil {
				return false, err
			}
		}
	}
	return r.judge.HoldSince(all, r.reached), nil
}

// These show the recording up to the cursor to the judge of conditions.

func (r *reel) Events() []trace.Event                { return r.trace.Events[:r.cursor.Event()+1] }
func (r *reel) Node(n trace.NodeID) *trace.NodeState { return r.cursor.Node(n) }
func (r *reel) Nodes() []trace.Node                  { return r.trace.Nodes() }
func (r *reel) Text(id trace.StringID) string        { return r.trace.Text(id) }
func (r *reel) Trace() *trace.Trace                  { return r.trace }
func (r *reel) Group() trace.GroupID                 { return r.group }
func (r *reel) Mark(name string) trace.Time          { return r.marks[name] }

func (r *reel) FirstAfterMark(name string) trace.EventID { return r.afterMarks[name] }
