package scenes

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/condition"
)

// Race describes two competing events of a run, the racers, and the outcomes of their order.
type Race struct {
	Origin   string // what happened at the start of the race; empty if the scene does not say
	Began    trace.Time
	Racers   [2]Racer
	Outcomes []RaceOutcome // in the order of their events; a repeated request can have several outcomes
}

// Racer is one of the two events whose order decides how a run ends. The run can go wrong if the race's first racer
// wins.
type Racer struct {
	Text string
	// Event is the trace's event at which the racer was found to have happened, or NoEvent if it never happens.
	Event trace.EventID
	At    trace.Time
}

// RaceOutcome is a good or bad result of a race.
type RaceOutcome struct {
	Text  string
	Bad   bool
	Event trace.EventID
}

// Race returns the run's race. It returns false unless the scene names two racers.
func (r *Run) Race() (Race, bool) {
	if len(r.Racers) != 2 {
		return Race{}, false
	}
	race := r.race
	race.Racers = [2]Racer(r.Racers)
	return race, true
}

// Winner returns the index of the racer that happened first, and false if neither happened.
func (r Race) Winner() (int, bool) {
	risky, safe := r.Racers[0], r.Racers[1]
	switch {
	case safe.Event == trace.NoEvent:
		return 0, risky.Event != trace.NoEvent
	case risky.Event == trace.NoEvent, safe.At < risky.At, safe.At == risky.At && safe.Event < risky.Event:
		return 1, true
	}
	return 0, true
}

// Length returns the time from the start of the race to the last racer that happened.
func (r Race) Length() (length trace.Time) {
	for _, racer := range r.Racers {
		if racer.Event != trace.NoEvent {
			length = max(length, racer.At-r.Began)
		}
	}
	return length
}

// Decided returns the event by which both racers and the first outcome have happened, ignoring those that never happen.
func (r Race) Decided() trace.EventID {
	last := max(r.Racers[0].Event, r.Racers[1].Event)
	if len(r.Outcomes) > 0 {
		last = max(last, r.Outcomes[0].Event)
	}
	return last
}

// raceLine is a line "race", "racer", "danger" or "outcome".
type raceLine struct {
	expect
	kind    raceLineKind
	leaseOf string // for a racer "lease-ends", the node that holds the lease; such a racer has no conditions
}

type raceLineKind uint8

const (
	originLine raceLineKind = iota
	racerLine
	dangerLine
	goodOutcomeLine
	badOutcomeLine
)

// raceLine parses the rest of a line "race", "racer", "danger" or "outcome".
func (p *parser) raceLine(key, text string) (l *raceLine, err error) {
	switch key {
	case "race":
		l, err = p.origin(text)
	case "racer":
		l, err = p.racer(text)
	case "danger":
		l, err = p.danger(text)
	default:
		l, err = p.raceOutcome(text)
	}
	if err != nil {
		return nil, err
	}
	return l, p.placeholders(l.text)
}

func (p *parser) racersAbove() (count int) {
	for _, l := range p.scene.script {
		if l.race != nil && l.race.kind == racerLine && p.appliesHere(l) {
			count++
		}
	}
	return count
}

// origin parses the text of a line "race", which says what starts the race.
func (p *parser) origin(text string) (*raceLine, error) {
	if text == "" || p.racersAbove() > 0 {
		return nil, errors.New("race: want TEXT, which says what has just happened, above the two lines racer")
	}
	return &raceLine{expect: expect{text: text}, kind: originLine}, nil
}

// racer reads "CONDITION : TEXT" or "lease-ends NODE : TEXT".
func (p *parser) racer(text string) (*raceLine, error) {
	if p.racersAbove() >= 2 {
		return nil, errors.New("racer: there are two above: want no more in a variant")
	}
	before, words := cutAtColon(text)
	if node, ofLease := strings.CutPrefix(before, "lease-ends "); ofLease && words != "" {
		node = strings.TrimSpace(node)
		return &raceLine{expect: expect{text: words}, kind: racerLine, leaseOf: node}, p.known(node)
	}
	racer, err := p.expect("racer", text)
	if err != nil {
		return nil, err
	}
	return &raceLine{expect: *racer, kind: racerLine}, nil
}

// danger parses the text of a line "danger". The text describes the risky state that lasts until the second of the
// race's two competing events happens.
func (p *parser) danger(text string) (*raceLine, error) {
	if text == "" {
		return nil, errors.New("danger: want TEXT, which says what holds until the second racer happens")
	}
	return &raceLine{expect: expect{text: text}, kind: dangerLine}, nil
}

// raceOutcome reads "good|bad CONDITION : TEXT".
func (p *parser) raceOutcome(text string) (*raceLine, error) {
	tone, rest, _ := strings.Cut(text, " ")
	kind, known := map[string]raceLineKind{"good": goodOutcomeLine, "bad": badOutcomeLine}[tone]
	if !known {
		return nil, errors.New("outcome: want good or bad, then CONDITION : TEXT")
	}
	outcome, err := p.expect("outcome", strings.TrimSpace(rest))
	if err != nil {
		return nil, err
	}
	return &raceLine{expect: *outcome, kind: kind}, nil
}

// watchedLine is a raceLine that the runner is watching during a run.
type watchedLine struct {
	*raceLine
	from  trace.EventID // the last event before the script reached the line
	began trace.Time
	met   trace.EventID // the event at which the conditions held; NoEvent until they do
	node  trace.NodeID  // the node of the lease, or the first node that a condition names; 0 if there is none
	// metBy has the exact event that met each condition. It may be earlier than met, which is the last event of a
	// simulation step.
	metBy []trace.EventID
}

func (w watchedLine) isOutcome() bool { return w.kind == goodOutcomeLine || w.kind == badOutcomeLine }

func (r *runner) startWatching(l *raceLine) {
	if r.hunted {
		return
	}
	last := trace.EventID(r.cluster.Record().Len() - 1)
	watched := watchedLine{raceLine: l, from: last, began: r.cluster.Now(), met: trace.NoEvent}
	watched.node, _ = r.resolve(l.nodeName()) // 0 if no node has the role; then no lease can end
	r.race = append(r.race, watched)
}

// watchRace records which lines of the race have come true in the last simulation step.
func (r *runner) watchRace() {
	for i := range r.race {
		l := &r.race[i]
		if l.met == trace.NoEvent && l.conditions != nil && r.meets(l.conditions) {
			l.met = trace.EventID(r.cluster.Record().Len() - 1)
			for _, c := range l.conditions {
				l.metBy = append(l.metBy, r.judge.EventOf(c))
			}
		}
	}
}

// nodeName returns the id or role of the node that the line is about, or "" if the line names no node.
func (l *raceLine) nodeName() string {
	for _, c := range l.conditions {
		if c.Node != "" {
			return c.Node
		}
	}
	return l.leaseOf
}

// closeOutcomes is called before each command of the script. If one of the race's lines "outcome" has come true, it
// stops watching those that have not. If they came true later, that would be due to the later commands and not to the
// race.
func (r *runner) closeOutcomes() {
	hasHappened := func(l watchedLine) bool { return l.isOutcome() && l.met != trace.NoEvent }
	if slices.ContainsFunc(r.race, hasHappened) {
		r.race = slices.DeleteFunc(r.race, func(l watchedLine) bool { return l.isOutcome() && !hasHappened(l) })
	}
}

// fillRace stores the race in a finished run. The placeholders in each text are filled in as of the moment when the
// script reached its line.
func (r filler) fillRace(run *Run, watched []watchedLine) {
	if len(watched) == 0 {
		return
	}
	t, cursor := run.Trace, run.Trace.Cursor()
	run.race.Began = watched[0].began
	for _, l := range watched {
		cursor.Seek(l.from)
		text := r.filled(cursor, l.text)
		switch {
		case l.kind == originLine:
			run.race.Origin, run.race.Began = text, l.began
		case l.kind == dangerLine:
			run.sequence.Danger = text
		case l.kind == racerLine:
			racer := Racer{Text: text, Event: l.met, At: max(l.began, t.TimeOf(l.met))}
			if l.leaseOf != "" {
				racer.Event, racer.At = leaseEnd(cursor, l.node, r.group, l.began)
			}
			run.Racers = append(run.Racers, racer)
			run.sequence.Racers = append(run.sequence.Racers, l.drawnRacer(t, racer))
		case l.met != trace.NoEvent:
			run.race.Outcomes = append(run.race.Outcomes, RaceOutcome{Text: text, Bad: l.kind == badOutcomeLine, Event: l.met})
		}
	}
	sorting.SortStableFunc(run.race.Outcomes, func(a, b RaceOutcome) int { return int(a.Event - b.Event) })
}

// drawnRacer converts one of a race's two competing events to the form that the sequence diagram draws. It adds the
// exact trace events that met the line's conditions, because the diagram follows their causes.
func (w watchedLine) drawnRacer(t *trace.Trace, racer Racer) query.Racer {
	out := query.Racer{Text: racer.Text, Node: w.node, At: racer.At, Event: racer.Event, IsLease: w.leaseOf != ""}
	for i, c := range w.conditions {
		switch {
		case c.Name == condition.Tablets:
			out.ByCopies = true
		case w.met != trace.NoEvent:
			out.Evidence = append(out.Evidence, w.metBy[i])
		}
	}
	if len(w.metBy) > 0 && slices.Max(w.metBy) != trace.NoEvent {
		out.Event = slices.Max(w.metBy)
		out.At = t.TimeOf(out.Event)
	}
	return out
}

// Sequence returns the data for a sequence diagram of the run's race, that is, of the two events whose order decides
// how the run ends. If the scene does not name two such events, only the result's Trace is set.
func (r *Run) Sequence() query.Race {
	race, found := r.KnobRace()
	if !found {
		return query.Race{Trace: r.Trace}
	}
	out := r.sequence
	out.Trace, out.Names, out.Origin, out.Began = r.Trace, r.Scene.names, race.Origin, race.Began
	out.Danger = cmp.Or(out.Danger, "it can go wrong here")
	for _, outcome := range race.Outcomes {
		out.Outcomes = append(out.Outcomes, query.RaceOutcome{Text: outcome.Text, Bad: outcome.Bad, Event: outcome.Event})
	}
	return out
}

// HasRacers reports whether the script of a variant names two racers.
func (s *Scene) HasRacers(variant string) bool { return len(s.racerLines(variant)) == 2 }

// racerLines returns the numbers of a variant's lines "racer".
func (s *Scene) racerLines(variant string) (numbers []int) {
	for _, l := range s.linesOf(variant) {
		if l.race != nil && l.race.kind == racerLine {
			numbers = append(numbers, l.at)
		}
	}
	return numbers
}
