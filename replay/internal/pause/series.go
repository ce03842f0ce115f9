package pause

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// series is some of the facts, in the order of time. A log may have as many silences as lines, and each is looked up a dozen times.
type series struct {
	places []int
	times  []corrected.Time
	last   numeric.Finger
}

func (s *series) add(place int, f *timeline.Fact) {
	s.places, s.times = append(s.places, place), append(s.times, f.At)
}

// since returns the places of the facts that lie behind a moment.
func (s *series) since(at corrected.Time) []int {
	return s.places[s.last.Search(len(s.times), func(i int) bool { return s.times[i] > at }):]
}

// waking returns the places of the facts that come as a node wakes.
func (s *series) waking(woke corrected.Time) []int {
	all := s.since(woke - threshold.WakeWindow - 1)
	return all[:len(all)-len(s.since(woke+threshold.WakeWindow))]
}

// readBetween returns the calls for its vote that a node read from one moment to another.
func (p *detector) readBetween(n roster.NodeIndex, from, to corrected.Time) []election.VoteRead {
	all := p.calls[n]
	hi := p.callAt[n].Search(len(all), func(i int) bool { return all[i].Read > to })
	return all[p.callAt[n].Search(hi, func(i int) bool { return all[i].Read >= from }):hi]
}

// toldWithin is how long after a silence a line may still tell of it, in microseconds.
const toldWithin = 2_000_000

// uneventful reports whether no node of the cluster stated more than slow requests in a silence or soon after. Nothing then shows a
// pause, and most silences of a long log are such.
func (p *detector) uneventful(n roster.NodeIndex, g text.Gap) bool {
	next := p.events[p.roster.Nodes[n].Cluster].since(p.Corrected(n, g.From) - 1)
	return len(next) == 0 || p.facts[next[0]].At > p.Corrected(n, g.To+toldWithin)
}
