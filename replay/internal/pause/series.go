package pause

import (
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
)

// series is some of the facts, in the order of time. A log may have as many silences as lines, and each is looked up a dozen times.
type series struct {
	places []int
	times  []int64
	last   numeric.Finger
}

func (s *series) add(place int, f *timeline.Fact) {
	s.places, s.times = append(s.places, place), append(s.times, f.At)
}

// since returns the places of the facts that lie behind a moment.
func (s *series) since(at int64) []int {
	return s.places[s.last.Search(len(s.times), func(i int) bool { return s.times[i] > at }):]
}

// waking returns the places of the facts that come as a node wakes.
func (s *series) waking(woke int64) []int {
	all := s.since(woke - threshold.WakeWindow - 1)
	return all[:len(all)-len(s.since(woke+threshold.WakeWindow))]
}

// readBetween returns the calls for its vote that a node read from one moment to another.
func (p *detector) readBetween(n int, from, to int64) []election.VoteRead {
	all := p.calls[n]
	hi := p.callAt[n].Search(len(all), func(i int) bool { return all[i].Read > to })
	return all[p.callAt[n].Search(hi, func(i int) bool { return all[i].Read >= from }):hi]
}
