package rules

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/calls/internal/callfile"
)

// StallKind is a way in which a cluster gets nowhere, or slowly, without breaking a rule.
type StallKind uint8

// The kinds, the gravest first.
const (
	Silent          StallKind = iota // a connected server has stopped answering
	FailedElections                  // although a majority answers
	BacksUp                          // a leader looks for the matching entry one index at a time
	SendsSingly                      // a leader sends one entry at a time to a follower that is far behind
)

// Stall is the longest case of its kind.
type Stall struct {
	Kind        StallKind
	Count       int // of requests, terms or indexes
	First, Last *call
}

// The least counts that are told. A lossy network alone rarely comes to them.
const (
	leastUnanswered = 8
	leastSilenceUS  = 1_000_000
	leastElections  = 5 // at the end of the file; twice as many where a leader came after all
	leastSingle     = 10
)

// Stalls returns what stalls in a file.
func Stalls(f *callfile.File) (all []Stall) {
	backs, singly := slowCatchUps(f)
	for kind, s := range []Stall{silence(f), failedElections(f), backs, singly} {
		if s.Kind = StallKind(kind); s.Count >= [...]int{leastUnanswered, leastElections, leastSingle, leastSingle}[kind] {
			all = append(all, s)
		}
	}
	return all
}

func (s *Stall) add(c *call) {
	s.First, s.Last = cmp.Or(s.First, c), c
	s.Count++
}

func (s *Stall) keepLonger(other Stall) {
	if other.Count > s.Count {
		*s = other
	}
}

// silence finds the requests that reached a running server over working links after its last answer.
func silence(f *callfile.File) (longest Stall) {
	down, events := make([]bool, len(f.Nodes)), f.Events
	unanswered := make([]Stall, len(f.Nodes))
	for _, c := range f.Calls {
		for ; len(events) > 0 && events[0].At <= c.Sent; events = events[1:] {
			if e := events[0]; e.Kind == callfile.Crash || e.Kind == callfile.Start {
				down[e.Node] = e.Kind == callfile.Crash
			}
		}
		if c.Handled != callfile.Never {
			unanswered[c.To] = Stall{}
		} else if !c.Blocked && !down[c.From] && !down[c.To] {
			unanswered[c.To].add(c)
		}
	}
	for _, s := range unanswered {
		if s.Count > 0 && s.Last.Sent-s.First.Sent >= leastSilenceUS {
			longest.keepLonger(s)
		}
	}
	return longest
}

// failedElections finds the terms in a row that got no leader although a candidate heard from a majority.
func failedElections(f *callfile.File) (longest Stall) {
	heard, reached, led := map[reignKey]map[int]bool{}, map[int64]*call{}, map[int64]bool{}
	for _, c := range f.Calls {
		if c.Kind.FromLeader() {
			led[c.Term] = true
		}
		if key := (reignKey{c.Term, c.From}); c.Kind == callfile.Vote && c.Returned != callfile.Never {
			if heard[key] == nil {
				heard[key] = map[int]bool{c.From: true}
			}
			if heard[key][c.To] = true; len(heard[key]) >= f.Majority() {
				reached[c.Term] = c
			}
		}
	}
	var run Stall
	for _, term := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(slices.Collect(maps.Keys(reached)), slices.Collect(maps.Keys(led)))))) {
		if led[term] {
			run = Stall{}
			continue
		}
		if run.add(reached[term]); run.Count >= 2*leastElections {
			longest.keepLonger(run)
		}
	}
	longest.keepLonger(run)
	return longest
}

// slowCatchUps finds the calls in a row that move a follower by one index each: backwards as it refuses, forwards as it accepts.
func slowCatchUps(f *callfile.File) (backs, singly Stall) {
	type pair struct {
		reignKey
		follower int
	}
	runs, ends := map[pair]Stall{}, map[reignKey]int64{}
	for _, c := range f.Calls {
		if c.Kind != callfile.Append || c.Unplaced {
			continue
		}
		key := pair{reignKey{c.Term, c.From}, c.To}
		ends[key.reignKey] = max(ends[key.reignKey], c.End().Index)
		run, step, longest := runs[key], int64(-1), &backs
		if c.Outcome == callfile.Accepted {
			step, longest = 1, &singly
		}
		switch {
		case c.Outcome == callfile.Unknown || run.Count > 0 && run.Last.Outcome == c.Outcome && run.Last.Last.Index == c.Last.Index:
			continue // lost, or sent again
		case step > 0 && (len(c.Entries) != 1 || ends[key.reignKey] < c.End().Index+2):
			runs[key] = Stall{}
			continue
		case run.Count > 0 && (run.Last.Outcome != c.Outcome || run.Last.Last.Index+step != c.Last.Index):
			run = Stall{}
		}
		run.add(c)
		runs[key] = run
		longest.keepLonger(run)
	}
	return backs, singly
}
