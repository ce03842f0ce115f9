package stepplan

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/render/view/internal/frame/viewmodel"
)

// This file chooses what is played in a picture that is drawn from a chronicle of logs. Lines do not say what caused them,
// so nothing is followed back: the step plays the lines of its stop, and the changes of state on the way there.

// These durations are in microseconds of wall time.
const (
	shortestGlide, longestGlide = 150_000, 1_400_000
	// loadMicros is for how long a master is seen to be loading its catalog.
	loadMicros = 700_000
)

// scheduleLines returns the plan for a chronicle. The chart's cursor glides from one moment to the next, and waits while
// something happens there.
func (p *planner) scheduleLines() Plan {
	s := &lineScheduler{scheduler: scheduler{planner: p, now: p.From.Position}}
	for _, line := range p.Lines() {
		s.kept = append(s.kept, line.Index)
	}
	s.add(Phase{Kind: Open, Micros: fadeMicros, To: s.now})
	changes := s.changeTimes()
	for _, together := range s.inGroups(s.withContext()) {
		at := s.timeOf(together[0])
		for ; len(changes) > 0 && changes[0] <= at; changes = changes[1:] {
			s.changeAt(changes[0])
		}
		s.glideTo(at)
		s.play(together)
	}
	for _, at := range changes {
		s.changeAt(at)
	}
	s.glideTo(p.To.At)
	s.addShowing(Phase{Kind: Close, Micros: fadeMicros, To: p.To.Position})
	s.addReadingTime()
	return s.plan
}

type lineScheduler struct {
	scheduler
	// kept has the lines of the stop's picture, and arrived those of them that have been played.
	kept, arrived []int
}

func (s *lineScheduler) timeOf(line int) trace.Time { return s.Logs.Offset + s.Logs.Events[line].At }

func (s *lineScheduler) positionAt(at trace.Time) Position {
	at = max(s.now.At, min(at, s.To.At))
	return Position{Event: max(s.now.Event, min(s.trace.At(at), s.To.Event)), At: at}
}

// addShowing appends a phase in which the lines that have arrived stay in the picture, and some others travel.
func (s *lineScheduler) addShowing(phase Phase, moving ...int) {
	for _, line := range slices.Concat(s.arrived, moving) {
		l := leg{message: &message{send: viewmodel.SendOfLine(line), end: never}, from: 1, to: 1}
		if slices.Contains(moving, line) {
			l.from = 0
		}
		phase.legs = append(phase.legs, l)
	}
	s.add(phase)
}

// withContext returns the stop's lines. If they are few, it adds the first failed call and the first campaign of the step.
func (s *lineScheduler) withContext() []int {
	const few = 3
	all, events := slices.Clone(s.kept), s.Logs.Events
	for _, kind := range []chronicle.EventKind{chronicle.FailedCall, chronicle.Campaign} {
		isFirst := func(e chronicle.Event) bool { return e.Kind == kind && s.isInStep(s.Logs.Offset+e.At) }
		isOfKind := func(line int) bool { return events[line].Kind == kind }
		if i := slices.IndexFunc(events, isFirst); i >= 0 && len(all) < few && !slices.ContainsFunc(all, isOfKind) {
			all = append(all, i)
		}
	}
	sorting.Sort(all)
	return all
}

func (s *lineScheduler) isInStep(at trace.Time) bool { return s.From.At < at && at <= s.To.At }

// inGroups lets the messages of one kind travel together, if playing them one by one would take too long.
func (s *lineScheduler) inGroups(lines []int) (all [][]int) {
	const mostSingle = 4
	for _, line := range lines {
		last := len(all) - 1
		if last >= 0 && len(lines) > mostSingle && s.Logs.Events[all[last][0]].Kind == s.Logs.Events[line].Kind {
			all[last] = append(all[last], line)
		} else {
			all = append(all, []int{line})
		}
	}
	return all
}

// changeTimes returns when a node's state changes or a master has loaded its catalog, in order. Of many, only the last
// ones get time of their own.
func (s *lineScheduler) changeTimes() (all []trace.Time) {
	const most = 6
	for _, n := range s.Logs.Nodes {
		for _, p := range n.Periods {
			all = append(all, s.Logs.Offset+p.From)
		}
	}
	for i, e := range s.Logs.Events {
		if e.Kind == chronicle.Loaded {
			all = append(all, s.timeOf(i))
		}
	}
	all = slices.DeleteFunc(all, func(at trace.Time) bool { return !s.isInStep(at) })
	sorting.Sort(all)
	return latest(slices.Compact(all), most)
}

func (s *lineScheduler) glideTo(at trace.Time) {
	const finest = 200 // A glide across less than this part of the chart would not be seen.
	to := s.positionAt(at)
	switch gap := to.At - s.now.At; {
	case gap*finest > s.Logs.End:
		s.addShowing(Phase{Kind: Wait, Micros: min(longestGlide, shortestGlide+3*longestGlide*int64(gap)/int64(s.Logs.End)), To: to})
	case gap > 0:
		s.now = to
	}
}

// changeAt lets the picture turn into that of a time.
func (s *lineScheduler) changeAt(at trace.Time) {
	s.glideTo(at - 1)
	to := s.positionAt(at)
	if to == s.now {
		return
	}
	isLoaded := func(e chronicle.Event) bool { return e.Kind == chronicle.Loaded && s.Logs.Offset+e.At == at }
	if slices.ContainsFunc(s.Logs.Events, isLoaded) {
		s.addShowing(Phase{Kind: Hold, Micros: loadMicros, To: s.now})
	}
	s.addShowing(Phase{Kind: Change, Micros: changeMicros, To: to})
}

// play lets the messages of some lines travel, or shows for a moment a line that tells of none.
func (s *lineScheduler) play(lines []int) {
	e := &s.Logs.Events[lines[0]]
	phase := Phase{Kind: Travel, Micros: holdMicros, To: s.positionAt(s.timeOf(lines[len(lines)-1]))}
	if e.IsMessage() || e.Kind.IsOfClient() {
		phase.Micros = travelMicros
	}
	s.addShowing(phase, lines...)
	isPassing := func(line int) bool { return !slices.Contains(s.kept, line) }
	s.arrived = slices.DeleteFunc(slices.Concat(s.arrived, lines), isPassing)
}
