package tables

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Result is the tablets of an import.
type Result struct {
	*query.Tablets
	Spells []*Spell // by their beginnings
	// Moves and Unexplained are the copies of tablets that were healthy, likewise. Only of a move a line shows the plan.
	Moves, Unexplained []Copy

	t      *trace.Trace
	refs   []logfile.Ref
	origin corrected.Time
}

// Spell is a time in which a tablet was not healthy, to the same degree and for the same reason.
type Spell struct {
	corrected.Span
	Open   bool // the logs end first
	Tablet *query.TabletHistory
	Health query.Health
	// Lost are the servers whose replicas did not run, and Latest is the one among them that was lost last.
	Lost   claim.Nodes
	Latest roster.NodeIndex
	Back   claim.Nodes // those of them whose replicas ran when it ended
	Line   logfile.Ref // that ended it
	// Recovered says that the tablet was healthy when it ended, and Replaced that a lost server was evicted.
	Recovered, Replaced bool
	Late                bool      // no log covers the time before it, so it may have begun earlier
	Unseen              bool      // it recovered as far as others tell, but none of its servers has a log
	Uncovered           bool      // it ended as no log told of it any more
	Deleted             bool      // that ended it
	Election            *Election // in which another server took the place of a lost leader, nil if none did
	Copies              []Copy
	Led                 corrected.Time // when it had a leader again, if that was soon after it recovered

	event trace.EventID // with which it began
}

// Last returns the tablet's status when the logs end.
func (s *Spell) Last() query.TabletStatus { return s.Tablet.Statuses[len(s.Tablet.Statuses)-1] }

// Election is when a tablet had a new leader.
type Election struct {
	At   corrected.Time
	Line logfile.Ref
}

// Copy is a tablet copy.
type Copy struct {
	corrected.Span
	Completed      bool
	Tablet         *query.TabletHistory
	Source, Target roster.NodeIndex // Source may be None
	Line           logfile.Ref      // with which it began
}

// Read reads the tablets of a trace. Refs has the line of each event.
func Read(t *trace.Trace, refs []logfile.Ref, origin corrected.Time, facts []timeline.Fact) *Result {
	r := &Result{Tablets: new(query.TabletReader).Read(t), t: t, refs: refs, origin: origin}
	for _, tablet := range r.All {
		r.follow(tablet)
	}
	slices.SortStableFunc(r.Spells, func(a, b *Spell) int { return cmp.Compare(a.From, b.From) })
	slices.SortStableFunc(r.Unexplained, func(a, b Copy) int { return cmp.Compare(a.From, b.From) })
	r.findMoves(facts)
	return r
}

// Unknown returns the result for logs that cannot tell of any tablet.
func Unknown(t *trace.Trace) *Result {
	return &Result{Tablets: new(query.TabletReader).Read(&trace.Trace{Header: t.Header}), t: t}
}

// findMoves finds the copies that began while a configuration marked a replica to be replaced.
func (r *Result) findMoves(facts []timeline.Fact) {
	marked := map[string][]corrected.Time{} // by tablet
	for i := range facts {
		if st := facts[i].Statement; st != nil && st.Replacing {
			marked[st.Group] = append(marked[st.Group], facts[i].At)
		}
	}
	var rest []Copy
	for _, c := range r.Unexplained {
		const queued = 3_600_000_000 // a server makes only a few copies at once
		near := func(at corrected.Time) bool { return c.From-queued <= at && at <= c.To+threshold.LateReport }
		if slices.ContainsFunc(marked[r.ID(c.Tablet)], near) {
			r.Moves = append(r.Moves, c)
		} else {
			rest = append(rest, c)
		}
	}
	r.Unexplained = rest
}

// ID returns a tablet's, as logs have it.
func (r *Result) ID(tablet *query.TabletHistory) string { return r.t.Group(tablet.Group) }

// At returns the time of an event.
func (r *Result) At(e trace.EventID) corrected.Time { return r.origin.Add(int64(r.t.Events[e].At)) }

func node(n trace.NodeID) roster.NodeIndex {
	if n == 0 {
		return roster.None
	}
	return roster.NodeIndex(n - 1)
}

// CopyOf returns a copy in corrected time. One that did not complete has no length.
func (r *Result) CopyOf(c *query.TabletCopy) Copy {
	told := Copy{Tablet: c.Tablet, Source: node(c.Source), Target: node(c.Target), Line: r.refs[c.Began]}
	told.From, told.To = r.At(c.Began), r.At(c.Began)
	if c.Completed != trace.NoEvent {
		told.To, told.Completed = r.At(c.Completed), true
	}
	return told
}

// lostIn returns the servers of a status whose voters do not run.
func lostIn(s query.TabletStatus) (lost claim.Nodes) {
	for _, replica := range s.Replicas {
		if replica.Voter && replica.Status != query.ReplicaRuns && replica.Status != query.ServerUnknown {
			lost = append(lost, node(replica.Server))
		}
	}
	return lost
}

// follow finds the spells and the moves of one tablet.
func (r *Result) follow(tablet *query.TabletHistory) {
	first := len(r.Spells)
	var open *Spell
	var before query.TabletStatus
	leader := roster.None
	for _, s := range tablet.Statuses {
		next := r.nextSpell(open, before, s)
		if open != nil && len(s.Replicas) > 0 && len(evicted(before, s)) > 0 {
			open.Replaced = true
		}
		if open != nil && next != open {
			r.end(open, s)
		}
		if next != nil && next != open {
			next.Tablet = tablet
			next.Replaced = open != nil && open.Replaced || len(evicted(before, s)) > 0
			next.Late = before.Unknown || slices.ContainsFunc(before.Replicas, func(r query.TabletReplica) bool {
				return r.Status == query.ServerUnknown
			})
			r.Spells = append(r.Spells, next)
		}
		if now := node(s.Leader()); now != roster.None {
			if spell := cmp.Or(next, open); spell != nil && slices.Contains(spell.Lost, leader) && now != leader {
				spell.Election = cmp.Or(spell.Election, &Election{r.At(s.Since), r.refs[s.Since]})
			}
			if last := len(r.Spells) - 1; last >= first && r.awaitsLeader(r.Spells[last], s) {
				r.Spells[last].Led = r.At(s.Since)
			}
			leader = now
		}
		open, before = next, s
	}
	r.placeCopies(tablet, r.Spells[first:])
}

// awaitsLeader reports whether a tablet had no leader from its recovery until a status soon after.
func (r *Result) awaitsLeader(spell *Spell, s query.TabletStatus) bool {
	return spell.Recovered && spell.Led == 0 && r.At(s.Since).Sub(spell.To) < threshold.ClusterRestart
}

// nextSpell returns the spell that a tablet is in with a new status: the open one, a new one, or nil.
func (r *Result) nextSpell(open *Spell, before, s query.TabletStatus) *Spell {
	if s.Health == query.Healthy {
		return nil
	}
	lost := lostIn(s)
	newly := slices.IndexFunc(lost, func(n roster.NodeIndex) bool { return open == nil || !slices.Contains(open.Lost, n) })
	if open != nil && open.Health == s.Health && newly < 0 {
		return open
	}
	next := &Spell{Open: true, Health: s.Health, Lost: lost, Latest: roster.None, Line: logfile.NoLine, event: s.Since}
	next.From, next.To = r.At(s.Since), r.origin.Add(int64(r.t.End()))
	switch {
	case newly >= 0:
		next.Latest = lost[newly]
	case open != nil:
		next.Lost, next.Latest = open.Lost, open.Latest
	default: // a voter was evicted before any line said that it had failed
		next.Lost = evicted(before, s)
		if len(next.Lost) > 0 {
			next.Latest = next.Lost[0]
		}
	}
	return next
}

// evicted returns the voters of one status that a later one lacks.
func evicted(before, now query.TabletStatus) (all claim.Nodes) {
	for _, was := range before.Replicas {
		stays := func(r query.TabletReplica) bool { return r.Server == was.Server }
		if was.Voter && !slices.ContainsFunc(now.Replicas, stays) {
			all = append(all, node(was.Server))
		}
	}
	return all
}

func (r *Result) end(spell *Spell, s query.TabletStatus) {
	spell.To, spell.Open, spell.Line = r.At(s.Since), false, r.refs[s.Since]
	spell.Deleted = len(s.Replicas) == 0
	spell.Uncovered = slices.ContainsFunc(s.Replicas, func(r query.TabletReplica) bool {
		return r.Status == query.ServerUnknown && slices.Contains(spell.Lost, node(r.Server))
	})
	for _, replica := range s.Replicas {
		if replica.Status == query.ReplicaRuns && slices.Contains(spell.Lost, node(replica.Server)) {
			spell.Back = append(spell.Back, node(replica.Server))
		}
	}
	spell.Unseen = s.Unknown
	spell.Recovered = s.Health == query.Healthy && !spell.Deleted && !spell.Uncovered
}

// placeCopies gives each copy of a tablet to the spell in which it began.
func (r *Result) placeCopies(tablet *query.TabletHistory, spells []*Spell) {
	for _, c := range tablet.Copies {
		told := r.CopyOf(c)
		// Kudu decides on a copy a moment before it begins, and the lost server may be back by then.
		during := func(s *Spell) bool { return s.From <= told.From && told.From <= s.To+threshold.TooLate }
		if i := slices.IndexFunc(spells, during); i >= 0 {
			spells[i].Copies = append(spells[i].Copies, told)
		} else {
			r.Unexplained = append(r.Unexplained, told)
		}
	}
}
