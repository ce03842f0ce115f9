package tables

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
)

// Counts is the health of one table's tablets, until the next counts begin.
type Counts struct {
	Since claim.Moment
	// Size is the number of the table's tablets. It is 0 if the table does not exist, or no line has named a tablet yet.
	Size                         int
	Unavailable, UnderReplicated int
	Lost                         int  // Lost counts those of the unavailable tablets that have no replica left.
	Unknown                      bool // Unknown is true if a tablet may look healthy only because logs are missing.
}

// Health returns the health of a table over time. Every sentence, chart and picture takes its counts from there.
func (r *Result) Health(table *query.TableHistory) []Counts { return r.health[table] }

// countHealth adds up the spells of each table's tablets.
func (r *Result) countHealth(servers Servers) {
	type tableKey struct {
		cluster int
		name    string
	}
	changes := map[tableKey][]Counts{}
	next := map[*query.TabletHistory]corrected.Time{}
	for _, s := range slices.Backward(r.Spells) {
		if len(s.Lost) == 1 {
			s.extendTo(servers.Unnoticed(s.Lost[0]))
		}
		s.extendTo(servers.Silences[s.Tablet.Cluster])
		s.Gone = s.whenGone(servers)
		// A spell that has been extended replaces the earlier ones of its tablet.
		until, isFollowed := next[s.Tablet]
		if !isFollowed || s.To < until {
			until = s.To
		}
		if isFollowed && s.Earliest >= until {
			continue
		}
		next[s.Tablet] = s.Earliest
		key := tableKey{s.Tablet.Cluster, s.Tablet.Table}
		changes[key] = append(changes[key], s.change(s.Earliest, 1))
		if s.Gone != 0 {
			changes[key] = append(changes[key], Counts{Since: claim.At(s.Gone), Lost: 1})
		}
		if !s.Open {
			changes[key] = append(changes[key], s.change(until, -1))
		}
	}
	r.health = map[*query.TableHistory][]Counts{}
	for _, table := range r.Tables() {
		r.health[table] = r.summed(table, changes[tableKey{table.Cluster, table.Name}])
	}
}

// extendTo moves the earliest start of an outage that the trace has only when the stopped servers start again.
func (s *Spell) extendTo(silences []corrected.Span) {
	for _, down := range silences {
		if s.Health == query.Unavailable && down.From < s.From && s.From <= down.To+threshold.TooLate {
			s.Earliest = down.From
		}
	}
}

// whenGone returns when the last server of a tablet that stays unavailable came back with an empty disk, or 0 if any
// server may still have a replica.
func (s *Spell) whenGone(servers Servers) (at corrected.Time) {
	if !s.Open || s.Health != query.Unavailable || s.Last().Partial {
		return 0
	}
	for _, replica := range s.Last().Replicas {
		wipes := servers.Wipes(node(replica.Server))
		if len(wipes) == 0 || replica.Status == query.ReplicaRuns || !s.hadFailed(replica.Server) {
			return 0
		}
		at = max(cmp.Or(at, s.From), wipes[len(wipes)-1].At)
	}
	return at
}

// hadFailed reports whether a server's replica had failed, and has not run since.
func (s *Spell) hadFailed(server trace.NodeID) (failed bool) {
	for _, status := range s.Tablet.Statuses {
		for _, replica := range status.Replicas {
			if replica.Server == server && (replica.Status == query.ReplicaFailed || replica.Status == query.ReplicaRuns) {
				failed = replica.Status == query.ReplicaFailed
			}
		}
	}
	return failed
}

// change returns by how much the spell changes the counts of its table when it begins or ends.
func (s *Spell) change(at corrected.Time, by int) Counts {
	c := Counts{Since: claim.At(at)}
	if at < s.From {
		c.Since.Bound = claim.Lower
	}
	if s.Health == query.Unavailable {
		c.Unavailable = by
	} else {
		c.UnderReplicated = by
	}
	return c
}

// summed returns the counts of a table after each time at which they or its size change.
func (r *Result) summed(table *query.TableHistory, changes []Counts) (all []Counts) {
	for _, c := range table.Counts {
		changes = append(changes, Counts{Since: claim.At(r.At(c.Since))})
	}
	sorting.SortStableFunc(changes, func(a, b Counts) int { return cmp.Compare(a.Since.At, b.Since.At) })
	var now Counts
	for i, c := range changes {
		if i == 0 || c.Since.At != now.Since.At || c.Since.Bound != claim.Exact {
			now.Since = c.Since
		}
		now.Unavailable += c.Unavailable
		now.UnderReplicated += c.UnderReplicated
		now.Lost += c.Lost
		if i+1 < len(changes) && changes[i+1].Since.At == c.Since.At {
			continue
		}
		event := r.t.At(trace.Time(c.Since.At.Sub(r.origin)))
		shown := table.At(event)
		if now.Size, now.Unknown = 0, shown.Unknown > 0; shown.Tablets > 0 {
			now.Size = table.SizeAt(event)
		}
		all = append(all, now)
	}
	return all
}
