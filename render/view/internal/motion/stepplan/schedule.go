package stepplan

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/motion/transition"
)

// These durations are in microseconds of wall time.
const (
	fadeMicros     = 300_000
	changeMicros   = 500_000
	holdMicros     = 500_000
	unpackMicros   = 800_000 // for a value that travels on from a message's label
	travelMicros   = 1_000_000
	repeatMicros   = 600_000
	faultMicros    = 700_000
	lossMicros     = 1_400_000
	placeMicros    = 1_400_000
	countMicros    = 1_500_000
	allWaitsMicros = 3_000_000
)

// longGap is the trace time between two events from which on the viewer should notice that time passes.
const longGap trace.Time = 200_000

// noticeable is the least part of its path for which a message is worth moving.
const noticeable = 0.2

// scheduler lays out the phases of a step, from its beginning to its end.
type scheduler struct {
	*planner
	plan   Plan
	now    Position
	played []*message
	// progress says how far each message has come. One that has not been seen yet has no entry.
	progress map[*message]float32
}

// task is something to schedule when the run reaches an event.
type task struct {
	event trace.EventID
	do    func()
}

// schedule returns the plan that has the messages up to a distance from the subjects.
func (p *planner) schedule(distance int) Plan {
	s := &scheduler{planner: p, now: p.From.Position, progress: map[*message]float32{}}
	effects := s.choose(distance)
	var tasks []task
	for _, m := range s.played {
		if progress, drawn := p.From.message(m.send); drawn {
			s.progress[m] = progress
		}
		tasks = append(tasks, s.tasksOf(m)...)
	}
	for _, x := range effects {
		tasks = append(tasks, task{event: x.first, do: func() { s.change(x) }})
	}
	sorting.SortStableFunc(tasks, func(a, b task) int { return cmp.Compare(a.event, b.event) })

	s.open()
	for _, t := range tasks {
		t.do()
	}
	s.close()
	s.shortenWaits()
	if !p.Unscripted() { // The sentence of a live run stays after the step.
		s.addReadingTime()
	}
	return s.plan
}

// choose sets the messages to play, and returns the effects to play.
func (s *scheduler) choose(distance int) (effects []effect) {
	effects = slices.Clone(s.landmarks)
	for _, c := range s.changes {
		effects = append(effects, s.effectsOf(c)...)
	}
	for _, m := range s.messages {
		if m.distance > distance {
			continue
		}
		if end, ends := s.ends[m.send]; ends {
			for _, x := range s.effectsOf(s.reaction(end)) {
				if !m.accompanies || m.distance < distance || len(x.Transfers) > 0 {
					effects = append(effects, x)
				}
			}
		}
		if !slices.ContainsFunc(effects, func(x effect) bool { return x.replaces == m.send }) {
			s.played = append(s.played, m)
		}
	}
	return effects
}

func (s *scheduler) tasksOf(m *message) (tasks []task) {
	if s.contains(m.send) {
		tasks = append(tasks, task{event: m.send, do: func() { s.reach(m.send) }})
	}
	if m.arrival != never {
		tasks = append(tasks, task{event: m.arrival, do: func() { s.deliver(m) }})
	}
	if len(m.repetitions) > 0 {
		last := slices.Max(m.repetitions)
		tasks = append(tasks, task{event: last, do: func() { s.count(last) }})
	}
	return tasks
}

// add appends a phase in which no message moves.
func (s *scheduler) add(phase Phase) { s.addMoving(phase, nil) }

// addMoving appends a phase in which some messages go on to the given parts of their paths.
func (s *scheduler) addMoving(phase Phase, targets map[*message]float32) {
	phase.From = s.now
	for _, m := range s.played {
		from, seen := s.progress[m]
		to, moves := targets[m]
		switch {
		case s.isCounting(m, phase.To.Event):
			phase.legs = append(phase.legs, leg{message: m, from: 0.5, to: 0.5, counted: true})
		case m.end <= s.now.Event, from == 1 && s.waitsBehindAnother(m):
		case seen || moves:
			s.progress[m] = max(from, to)
			phase.legs = append(phase.legs, leg{message: m, from: from, to: s.progress[m]})
		}
	}
	s.plan, s.now = append(s.plan, phase), phase.To
}

// waitsBehindAnother reports whether an earlier message has come the same way and is still unread. Only that one is
// drawn, because their labels would lie on each other.
func (s *scheduler) waitsBehindAnother(m *message) bool {
	e := &s.trace.Events[m.send]
	return slices.ContainsFunc(s.played, func(other *message) bool {
		earlier := &s.trace.Events[other.send]
		isUnread := s.progress[other] == 1 && other.end > s.now.Event
		return other.send < m.send && isUnread && earlier.Node == e.Node && earlier.Peer == e.Peer
	})
}

// isCounting reports whether a message is repeated between now and an event.
func (s *scheduler) isCounting(m *message, until trace.EventID) bool {
	return len(m.repetitions) > 0 && m.repetitions[1] <= until && s.now.Event <= slices.Max(m.repetitions)
}

// justBefore returns the position at which an event is about to happen.
func (s *scheduler) justBefore(id trace.EventID) Position {
	return Position{Event: max(s.now.Event, id-1), At: max(s.now.At, s.trace.TimeOf(id))}
}

// open brings in the new subjects.
func (s *scheduler) open() {
	placements := s.placements()
	var withheld transition.Cutout
	for _, motion := range placements {
		withheld = append(withheld, motion.Values()...)
	}
	opening := Phase{Kind: Open, Micros: fadeMicros, To: s.now, Withheld: withheld}
	if s.Resizes {
		opening.Micros = travelMicros
	} else if s.Unscripted() { // It has no highlights to bring in, and the user waits for the effect of a click.
		opening.Micros = fadeMicros / 2
	}
	s.add(opening)
	for _, motion := range placements {
		s.add(Phase{Kind: Change, Micros: placeMicros, To: s.now, Motion: motion, Withheld: withheld})
		withheld = withheld.Without(motion.Values())
	}
}

// addReadingTime gives the viewer time to read the sentence. Something must move right after the press, or they would
// press again. So the first motion is slow instead, and any time that is still missing comes before the step's end.
func (s *scheduler) addReadingTime() {
	beginning := max(holdMicros, min(s.ReadingMicros/2-fadeMicros, 2*holdMicros))
	if first := slices.IndexFunc(s.plan, Phase.moves); first >= 0 {
		s.plan[first].Micros += beginning
	} else {
		s.holdBefore(len(s.plan)-1, beginning)
	}
	if missing := s.ReadingMicros - s.plan.Micros(); missing > 0 {
		s.holdBefore(len(s.plan)-1, missing)
	}
}

// holdBefore inserts a pause before the phase with an index.
func (s *scheduler) holdBefore(i int, micros int64) {
	before := s.plan[i-1]
	hold := Phase{Kind: Hold, Micros: micros, From: before.To, To: before.To, Withheld: s.plan[i].Withheld}
	for _, l := range before.legs {
		l.from = l.to
		hold.legs = append(hold.legs, l)
	}
	s.plan = slices.Insert(s.plan, i, hold)
}

// waitFor lets time pass until an event is about to happen, if that takes long and can be seen.
func (s *scheduler) waitFor(id trace.EventID) {
	to := s.justBefore(s.trace.At(s.trace.TimeOf(id)-1) + 1)
	gap, targets := to.At-s.now.At, s.underWay(to.At)
	isCounting := slices.ContainsFunc(s.played, func(m *message) bool {
		return s.isCounting(m, to.Event) && s.now.Event < slices.Max(m.repetitions)
	})
	if gap >= longGap && (s.ShowsTime || isCounting || len(targets) > 0) {
		s.addMoving(Phase{Kind: Wait, Micros: int64(gap), To: to}, targets)
	}
}

// reach goes on to an event. Whatever has changed by then, and has no time of its own, fades in together.
func (s *scheduler) reach(id trace.EventID) {
	if id <= s.now.Event {
		return
	}
	s.waitFor(id)
	s.skipTo(Position{Event: id, At: s.trace.TimeOf(id)})
}

func (s *scheduler) skipTo(to Position) {
	if !s.picture(s.now.Event, to.At).Equal(s.picture(to.Event, to.At)) {
		s.add(Phase{Kind: Change, Micros: fadeMicros, To: to})
	}
	s.now = to
}

// underWay returns how far the messages that are travelling have really come at a time.
func (s *scheduler) underWay(at trace.Time) map[*message]float32 {
	targets := map[*message]float32{}
	for _, m := range s.played {
		arrival := s.trace.Arrival(m.send)
		if m.send > s.now.Event || arrival <= s.now.Event || s.progress[m] >= s.destination(m) {
			continue
		}
		sent := s.trace.TimeOf(m.send)
		targets[m] = min(1, float32(at-sent+1)/float32(s.trace.TimeOf(arrival)-sent+1))
		if rest, stays := s.To.message(m.send); stays && m.arrival == never {
			targets[m] = min(targets[m], rest)
		}
	}
	return targets
}

// destination returns how far a message travels. If it is still unread at the stop, it goes only to where that picture
// has it, or it would have to jump back.
func (s *scheduler) destination(m *message) float32 {
	if rest, stays := s.To.message(m.send); stays && m.end == never && rest > noticeable {
		return rest
	}
	return 1
}

// deliver lets a message travel to its receiver. Those that are not far behind travel with it, and wait there to be
// read in their true order.
func (s *scheduler) deliver(m *message) {
	const notFarBehind, nearlyThere = 0.3, 0.7
	if s.progress[m] >= s.destination(m) {
		return
	}
	to := s.justBefore(m.arrival)
	if s.trace.Arrival(m.send) <= s.From.Event { // It has been waiting in the receiver's inbox.
		s.waitFor(m.arrival)
		s.skipTo(to)
		if _, seen := s.progress[m]; !seen {
			s.progress[m] = nearlyThere
		}
	}
	targets := s.underWay(to.At)
	for other, progress := range targets {
		if progress >= notFarBehind && other.arrival != never {
			targets[other] = s.destination(other)
		}
	}
	targets[m] = s.destination(m)
	if to.At-s.now.At < longGap { // Nothing else may change while the viewer follows the message.
		to.Event = s.now.Event
	}
	phase := Phase{Kind: Travel, Micros: travelMicros, To: to}
	if m.repeats {
		phase.Micros = repeatMicros
	}
	s.addMoving(phase, targets)
}

// count runs through the repetitions of a request, and rests on their number.
func (s *scheduler) count(last trace.EventID) {
	if last <= s.now.Event {
		return
	}
	s.add(Phase{Kind: Wait, Micros: countMicros, To: Position{Event: last, At: s.trace.TimeOf(last)}})
	s.add(Phase{Kind: Hold, Micros: holdMicros, To: s.now})
}

func (s *scheduler) change(x effect) {
	if x.last <= s.now.Event {
		return
	}
	s.waitFor(x.first)
	if e := &s.trace.Events[x.first]; e.Kind == trace.Return && e.At-s.now.At >= longGap { // The client has had to wait.
		s.skipTo(s.justBefore(x.first))
		s.add(Phase{Kind: Hold, Micros: holdMicros, To: s.now})
	}
	phase := Phase{Kind: Change, Micros: changeMicros, To: Position{Event: x.last, At: s.trace.TimeOf(x.last)}}
	phase.Motion.Lost = x.Lost
	for _, t := range x.Transfers {
		_, isLabelShown := s.progress[s.find(t.From.Event)]
		switch {
		case t.From.Kind != query.MessageSubject:
			phase.Micros = travelMicros
		case isLabelShown:
			phase.Micros = max(phase.Micros, unpackMicros)
		default:
			continue
		}
		phase.Motion.Transfers = append(phase.Motion.Transfers, t)
	}
	if isFault(s.trace.Events[x.first].Kind) {
		phase.Micros = faultMicros
	}
	if len(x.Lost) > 0 {
		phase.Micros = lossMicros
	}
	if phase.Micros > changeMicros { // What moves must start from the picture in which it was found.
		s.skipTo(s.justBefore(x.first))
	}
	s.add(phase)
	if kind := s.trace.Events[x.first].Kind; kind == trace.Crash || kind == trace.Pause { // The node may soon be back.
		s.add(Phase{Kind: Hold, Micros: holdMicros, To: s.now})
	}
}

// close takes the messages that are still travelling to where the stop's picture has them, and ends in that picture.
func (s *scheduler) close() {
	if s.now.Event < s.To.Event {
		s.waitFor(s.To.Event)
	}
	targets := map[*message]float32{}
	var motion transition.Motion
	for _, m := range s.played {
		rest, stays := s.To.message(m.send)
		if stays && m.arrival == never && rest > s.progress[m]+noticeable {
			targets[m] = rest
		} else if _, seen := s.progress[m]; stays && !seen {
			motion.Transfers = append(motion.Transfers, s.departure(m.send)...)
		}
	}
	if len(targets) > 0 {
		s.addMoving(Phase{Kind: Travel, Micros: travelMicros, To: s.now}, targets)
	}
	phase := Phase{Kind: Close, Micros: fadeMicros, To: s.To.Position, Motion: motion}
	if len(motion.Transfers) > 0 {
		phase.Micros = unpackMicros
	}
	s.add(phase)
}

// shortenWaits makes the waits share a few seconds. Up to then they take their real time.
func (s *scheduler) shortenWaits() {
	var sum int64
	for _, phase := range s.plan {
		if phase.Kind == Wait {
			sum += min(phase.Micros, allWaitsMicros)
		}
	}
	for i, phase := range s.plan {
		if phase.Kind == Wait {
			s.plan[i].Micros = min(phase.Micros, allWaitsMicros) * allWaitsMicros / max(sum, allWaitsMicros)
		}
	}
}
