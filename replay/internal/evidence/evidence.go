// Package evidence is the stage of an import that gathers what the logs demonstrate, before anything is inferred from silence: for each
// node when it acted, and for each pair of nodes when messages got through and when they did not. It names no cause. Pauses, crashes and
// cuts are all judged against it.
package evidence

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/align"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// Record is the evidence of an import.
type Record struct {
	Losses []Loss // by At

	roster   *roster.Roster
	clocks   *align.Clocks
	nodes    []node
	contacts map[Link][]Contact // by time
	timeouts map[int]int64      // for elections, by cluster, where a member gives it
	ends     map[int]corrected.Time
}

// node is what shows that one node acted.
type node struct {
	answers  []corrected.Span // from call to return, by call
	ignored  []corrected.Span // the calls of clients that got no answer, likewise
	grew     []corrected.Time // when its log was found to have grown by replication
	calls    []corrected.Time // when it asked for votes
	follows  []following      // by time
	opinions []opinion        // of others, by time, if it has a log
	votes    bool             // its log has lines of raft, so it would have one for a call that it read
	outlived bool             // others heard from it well after its last line: its log was collected early
}

// Gather collects the evidence from facts that have their corrected times and their inferred leaders.
func Gather(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact) *Record {
	r := &Record{roster: ro, clocks: clocks, nodes: make([]node, len(ro.Nodes)), contacts: map[Link][]Contact{}, timeouts: map[int]int64{},
		ends: map[int]corrected.Time{}}
	for n, p := range roster.ByNode(ro.Nodes) {
		if p.HasLines && len(p.Incarnations) > 0 {
			r.ends[p.Cluster] = max(r.ends[p.Cluster], clocks.Corrected(n, p.Last))
		}
	}
	for _, o := range roster.Invocations(ro.Logs, ro) {
		if o.ServerNode == roster.None {
			continue
		}
		if p := &r.nodes[o.ServerNode]; o.Return >= o.Call {
			p.answers = append(p.answers, corrected.Span{From: corrected.Time(o.Call), To: corrected.Time(o.Return)})
		} else if o.Until-o.Call >= threshold.ShortestPause {
			p.ignored = append(p.ignored, corrected.Span{From: corrected.Time(o.Call), To: corrected.Time(o.Until)})
		}
	}
	for _, p := range r.nodes {
		slices.SortFunc(p.answers, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
		slices.SortFunc(p.ignored, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	}
	g := newGatherer(r, election.Leaderships(facts))
	for i := range facts {
		if f := &facts[i]; f.Says(f.Kind) {
			g.take(f)
		}
	}
	g.finish()
	return r
}

// Acted reports whether a node demonstrably ran at some moment within a time: it wrote a line or answered a client.
func (r *Record) Acted(n roster.NodeIndex, during corrected.Span) bool {
	return r.Wrote(n, during) || r.LastAnswer(n, during) > 0
}

// Wrote reports whether a node wrote a line within a time.
func (r *Record) Wrote(n roster.NodeIndex, during corrected.Span) bool {
	p := &r.roster.Nodes[n]
	if !p.HasLines || during.From > during.To || r.clocks.Corrected(n, p.First) > during.To || r.clocks.Corrected(n, p.Last) < during.From {
		return false
	}
	i, _ := slices.BinarySearchFunc(p.Silences, during.To+1, func(g text.Gap, at corrected.Time) int { return cmp.Compare(r.clocks.Corrected(n, g.To), at) })
	return i == len(p.Silences) || r.clocks.Corrected(n, p.Silences[i].From) >= during.From
}

// LastAnswer returns when a client last called a node within a time and got its answer within it too, 0 if none did.
func (r *Record) LastAnswer(n roster.NodeIndex, during corrected.Span) corrected.Time {
	all := r.nodes[n].answers
	end, _ := slices.BinarySearchFunc(all, during.To, begins)
	for i := end - 1; i >= 0 && all[i].From >= during.From; i-- {
		if all[i].To <= during.To {
			return all[i].From
		}
	}
	return 0
}

func begins(s corrected.Span, at corrected.Time) int { return cmp.Compare(s.From, at) }

// Unanswered returns the time between two answers of a node around a moment, if its clients waited in vain from the one to the other.
func (r *Record) Unanswered(n roster.NodeIndex, at corrected.Time) (corrected.Span, bool) {
	p := &r.nodes[n]
	next, _ := slices.BinarySearchFunc(p.answers, at, begins)
	if next == 0 || next == len(p.answers) {
		return corrected.Span{}, false
	}
	last, _ := slices.BinarySearchFunc(p.ignored, p.answers[next].From, begins)
	first, _ := slices.BinarySearchFunc(p.ignored, p.answers[next-1].From, begins)
	if first >= last {
		return corrected.Span{}, false
	}
	return corrected.Span{From: p.ignored[first].From, To: p.ignored[last-1].To}, true
}

// Grew reports whether a node's lines around a moment show that its log had grown by replication since a candidate lost the leader.
// Then the node ran on, and it was the candidate that heard nothing.
func (r *Record) Grew(n roster.NodeIndex, at corrected.Time) bool {
	return numeric.AnyBetween(r.nodes[n].grew, at-threshold.PromptRead, at+threshold.PromptRead)
}

// Covers reports whether a node's log would have a line about something that it did at a moment. An idle node writes nothing, so a log
// is taken to reach to the end of its cluster's logs, unless others show that it does not.
func (r *Record) Covers(n roster.NodeIndex, at corrected.Time) bool {
	p := &r.roster.Nodes[n]
	if !p.HasLines || r.roster.WarningsOnly(n) || at < r.clocks.Corrected(n, p.First) {
		return false
	}
	return at <= r.clocks.Corrected(n, p.Last) || !r.nodes[n].outlived && at <= r.End(n)
}

// End returns when the last line of a node's cluster was written.
func (r *Record) End(n roster.NodeIndex) corrected.Time { return r.ends[r.roster.Nodes[n].Cluster] }

// Timeout returns for how long at least a member waits for its leader before it campaigns.
func (r *Record) Timeout(n roster.NodeIndex) int64 {
	if p := &r.roster.Nodes[n]; p.Profile.NamesLostLeader {
		return p.Profile.Timeouts.LeaderFailure
	}
	return cmp.Or(r.timeouts[r.roster.Nodes[n].Cluster], r.roster.Timeouts(n).Election)
}

// Patience returns within which time a member that runs campaigns after it last heard its leader: two timeouts and a tick.
func (r *Record) Patience(n roster.NodeIndex) int64 { return r.Timeout(n) * 21 / 10 }

// opinion is a line in which another node misses a node, or hears of it.
type opinion struct {
	Contact
	missed bool
}

// FirstMissed returns where others first missed a node after its last line, and did not hear of it again before it started.
func (r *Record) FirstMissed(n roster.NodeIndex, last, start corrected.Time) (first Contact, ok bool) {
	all := r.nodes[n].opinions
	i, _ := slices.BinarySearchFunc(all, last, func(o opinion, at corrected.Time) int { return cmp.Compare(o.At, at) })
	for _, o := range all[i:] {
		if o.At >= start {
			break
		}
		if !ok {
			first = o.Contact
		}
		ok = o.missed
	}
	return first, ok
}
