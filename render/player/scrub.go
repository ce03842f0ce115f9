package player

import (
	"math"
	"slices"
	"sort"

	"tabletop/engine/trace"
)

// scrub is the state kept while the viewer drags the playback position through a step.
type scrub struct {
	// stop is the number of the lesson's stop that stays on display while the viewer drags back through the events that
	// lead to it. It is 0 for none.
	stop int
	at   trace.Time
	// share is the position that the viewer has dragged to, from 0 to 1. It cannot be recomputed from the time, because
	// many positions map to the same microsecond.
	share float64
	scale stepScale
}

// stepScale maps the times between two stops to slider positions from 0 to 1. The scale is not linear: a message in
// flight gets as large a part of it as it gets of slowed-down playback. On a linear scale the viewer could not hit a
// message, which is in flight for microseconds in a step of seconds.
type stepScale struct {
	trace       *trace.Trace
	first, last trace.EventID
	times       []trace.Time
	shares      []float64
}

// Scrub jumps to a position between the previous stop (share 0) and the displayed stop (share 1). The displayed stop
// remains on display. If Scrubbed reports false, Scrub does nothing and reports false too.
func (p *Player) Scrub(share float64) bool {
	if _, ok := p.Scrubbed(); !ok {
		return false
	}
	s, stop := p.scrub.scale, p.StopInSight()
	p.playing = false
	if share >= 1 {
		p.SeekStop(stop)
		return true
	}
	share = max(share, 0)
	i := max(1, sort.SearchFloat64s(s.shares, share))
	part := (share - s.shares[i-1]) / (s.shares[i] - s.shares[i-1])
	at := s.times[i-1] + trace.Time(math.Round(part*float64(s.times[i]-s.times[i-1])))
	event := min(s.trace.At(at), s.last-1)
	// Several events may have the step's starting time, so choose the first explicitly.
	if share == 0 {
		event = s.first
	}
	p.jump(event, at)
	p.scrub = scrub{stop: stop, at: at, share: share, scale: s}
	return true
}

// Scrubbed returns the player's position, from 0 to 1, within the step that leads to the displayed stop. It reports
// false before the first stop, after the displayed stop, and for a step in which no time passes.
func (p *Player) Scrubbed() (share float64, ok bool) {
	b, n := p.branch(), p.StopInSight()
	if n == 0 || p.cursor.Event() > b.Stops[n-1] {
		return 0, false
	}
	first, last := trace.EventID(0), b.Stops[n-1]
	if before, _ := slices.BinarySearch(b.Stops, last); before > 0 {
		first = b.Stops[before-1]
	}
	if b.Trace.TimeOf(first) >= b.Trace.TimeOf(last) {
		return 0, false
	}
	if s := p.scrub.scale; s.trace != b.Trace || s.first != first || s.last != last {
		p.scrub.scale = p.scaleOf(first, last)
	}
	switch s := p.scrub.scale; {
	case p.cursor.Event() == last:
		return 1, true
	case p.scrub.stop != 0 && p.scrub.at == p.at:
		return p.scrub.share, true
	default:
		i, _ := slices.BinarySearch(s.times, p.at)
		if i == 0 {
			return 0, true
		}
		return s.shares[i-1] + (s.shares[i]-s.shares[i-1])*float64(p.at-s.times[i-1])/float64(s.times[i]-s.times[i-1]), true
	}
}

func (p *Player) scaleOf(first, last trace.EventID) stepScale {
	t := p.branch().Trace
	from, to := t.TimeOf(first), t.TimeOf(last)
	s := stepScale{trace: t, first: first, last: last, times: []trace.Time{from, to}}
	var flights [][2]trace.Time
	for e := first + 1; e <= last && p.Paced(); e++ {
		if t.Events[e].Kind.IsSend() && p.matters(e) {
			flights = append(flights, [2]trace.Time{t.TimeOf(e), due(t, e)})
			s.times = append(s.times, t.TimeOf(e), min(due(t, e), to))
		}
	}
	slices.Sort(s.times)
	s.times = slices.Compact(s.times)
	speeds := slices.Repeat([]float64{max(1, float64(to-from)/idlestStep)}, len(s.times)-1)
	for _, f := range flights {
		for i, _ := slices.BinarySearch(s.times, f[0]); i < len(speeds) && s.times[i] < f[1]; i++ {
			speeds[i] = min(speeds[i], float64(f[1]-f[0])/TravelMicros)
		}
	}
	s.shares = make([]float64, len(s.times))
	for i, speed := range speeds {
		s.shares[i+1] = s.shares[i] + float64(s.times[i+1]-s.times[i])/speed
	}
	for i, whole := 0, s.shares[len(speeds)]; i < len(s.shares); i++ {
		s.shares[i] /= whole
	}
	return s
}
