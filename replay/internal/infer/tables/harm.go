package tables

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// Harm summarizes a set of intervals in which tablets were unhealthy. Its methods build the report's claims about them.
type Harm struct {
	unhealthy []*Spell
	tables    []*query.TableHistory // tables holds all tables of the affected cluster.
	worst     map[*query.TabletHistory]query.Health
}

// HarmOf summarizes unhealthy intervals, which must belong to one cluster and be sorted by start time. It returns nil
// if there are none.
func (r *Result) HarmOf(unhealthy []*Spell) *Harm {
	if len(unhealthy) == 0 {
		return nil
	}
	h := &Harm{unhealthy: unhealthy, worst: map[*query.TabletHistory]query.Health{}}
	for _, s := range unhealthy {
		h.worst[s.Tablet] = max(h.worst[s.Tablet], s.Health)
	}
	for _, table := range r.Tables() {
		if table.Cluster == unhealthy[0].Tablet.Cluster {
			h.tables = append(h.tables, table)
		}
	}
	return h
}

// Count returns the number of tablets whose worst state was the given health. It returns 0 for a nil Harm.
func (h *Harm) Count(health query.Health) (n int) {
	if h == nil {
		return 0
	}
	for _, worst := range h.worst {
		if worst == health {
			n++
		}
	}
	return n
}

// Suffered returns a claim that says how many tablets of which tables were unavailable or under-replicated, and for how
// long. The argument began says how precisely the start of the fault is known.
func (h *Harm) Suffered(began claim.Bound) claim.Claim {
	health, others := query.UnderReplicated, 0
	if h.Count(query.Unavailable) > 0 {
		health, others = query.Unavailable, h.Count(query.UnderReplicated)
	}
	during, even := h.longest(health, began)
	total := h.total()
	total.N = max(total.N, len(h.worst)) // More tablets may have been created during the fault.
	count := claim.Count{N: h.Count(health), Bound: total.Bound}
	return claim.New(claim.TabletsSuffered).Of(h.unhealthy[0].Lost...).Over(during).
		With("count", count).
		With("total", claim.If(total.Bound == claim.Exact, total)).
		With("unavailable", claim.Flag(health == query.Unavailable)).
		With("uneven", claim.Flag(!even && during.Length().Bound == claim.About)).
		With("lasting", claim.If(during.Open && h.countAtEnd(health) < count.N, claim.Counted(h.countAtEnd(health)))).
		Shown(h.lastAffectedAt(health)).
		With("tables", h.byTable(health)).
		With("lesser", claim.If(others > 0, claim.Count{N: others, Bound: total.Bound}))
}

// Gone returns a claim that counts the tablets which have no replica left, or the zero Claim if there are none.
func (h *Harm) Gone() claim.Claim {
	const maxTables = 3
	if h == nil {
		return claim.Claim{}
	}
	says, count, names, isOnly := claim.New(claim.TabletsGone), 0, map[string]bool{}, true
	for _, s := range h.unhealthy {
		if s.Gone != 0 {
			count, names[s.Tablet.Table], isOnly = count+1, true, isOnly && len(s.Last().Replicas) == 1
			says = says.Of(slices.Compact(sorting.Sorted(slices.Values(slices.Concat(says.Nodes, s.Lost))))...).During(s.Gone, s.Gone)
		}
	}
	if count == 0 {
		return claim.Claim{}
	}
	var named claim.List
	for _, name := range sorting.Sorted(maps.Keys(names)) {
		named = append(named, claim.Quote(name))
	}
	return says.With("count", claim.Count{N: count, Bound: h.Bound()}).With("only", claim.Flag(isOnly)).
		With("tables", claim.If(!names[""] && len(names) <= maxTables, named))
}

// countAtEnd returns the number of tablets that are still in the given unhealthy state when the logs end.
func (h *Harm) countAtEnd(health query.Health) (n int) {
	for _, s := range h.unhealthy {
		if s.Open && s.Health == health {
			n++
		}
	}
	return n
}

// Replaced returns a claim that counts the tablets which recovered by replacing a lost replica. It returns the zero
// Claim if there are none.
func (h *Harm) Replaced() (says claim.Claim) {
	count := 0
	for _, s := range h.unhealthy {
		if s.Replaced && s.Recovered {
			count++
			says = claim.New(claim.ReplicasReplaced).During(s.To, s.To).By(s.Line).With("count", claim.Counted(count))
		}
	}
	return says
}

// Dropped returns a claim about the tablets that were deleted while they were unhealthy. It returns the zero Claim if
// there are none.
func (h *Harm) Dropped() claim.Claim {
	dropped := slices.DeleteFunc(slices.Clone(h.unhealthy), func(s *Spell) bool { return !s.Deleted })
	if len(dropped) == 0 {
		return claim.Claim{}
	}
	last := slices.MaxFunc(dropped, func(a, b *Spell) int { return cmp.Compare(a.To, b.To) })
	oneTable := !slices.ContainsFunc(dropped, func(s *Spell) bool { return s.Tablet.Table != last.Tablet.Table })
	return claim.New(claim.TableDropped).During(last.To, last.To).By(last.Line).Shown(last.To+threshold.PromptRead).
		With("count", claim.Counted(len(dropped))).
		With("table", claim.If(oneTable, claim.Quote(last.Tablet.Table)))
}

// lastAffectedAt returns the time by which every affected tablet had entered the given state at least once.
func (h *Harm) lastAffectedAt(health query.Health) (at corrected.Time) {
	hit := map[*query.TabletHistory]bool{}
	for _, s := range h.unhealthy {
		if s.Health == health && !hit[s.Tablet] {
			hit[s.Tablet], at = true, s.From
		}
	}
	return at
}

// total returns how many tablets the cluster had when the first of them became unhealthy. That may be only a lower
// bound, because tablets that no log mentions are not counted.
func (h *Harm) total() (count claim.Count) {
	for _, table := range h.tables {
		size := table.SizeAt(h.unhealthy[0].event)
		count.N += size
		if size > 0 && table.AtLeast {
			count.Bound = claim.Lower
		}
	}
	return count
}

// Unavailability returns the time for which tablets were unavailable, averaged over all tablets of the cluster.
func (h *Harm) Unavailability() (us int64) {
	if h == nil {
		return 0
	}
	for _, s := range h.unhealthy {
		if s.Health == query.Unavailable {
			us += s.To.Sub(s.From)
		}
	}
	return us / int64(max(1, len(h.worst), h.total().N))
}

// Began returns when the first tablet became unhealthy.
func (h *Harm) Began() corrected.Time { return h.unhealthy[0].From }

// Bound returns claim.Lower if the cluster may have tablets that no log mentions, so that counts of affected tablets
// are only lower bounds.
func (h *Harm) Bound() claim.Bound { return h.total().Bound }

// longest returns the longest interval in which one tablet had the given health or a worse one. The second result
// reports whether all other affected tablets were in that state for about as long.
func (h *Harm) longest(health query.Health, began claim.Bound) (longest claim.Span, even bool) {
	stretches := map[*query.TabletHistory]claim.Span{}
	for _, s := range h.unhealthy {
		if s.Health < health {
			continue
		}
		span := claim.Span{From: claim.Moment{At: s.From, Bound: began}, To: claim.At(s.To)}
		if s.Late {
			span.From.Bound = claim.Noticed
		}
		if s.Uncovered {
			span.To.Bound = claim.Lower
		}
		if before, ok := stretches[s.Tablet]; ok && before.To.At == s.From {
			span.From = before.From
		}
		if s.Open {
			span = claim.Unended(claim.At(span.From.At), s.To)
		}
		stretches[s.Tablet] = span
		isLonger := span.Open || span.Length().US >= longest.Length().US
		if !longest.Open && isLonger {
			longest = span
		}
	}
	even = true
	for _, span := range stretches {
		// If the true start of any interval is unknown, that interval could be the longest. The length that we return
		// is then only a lower bound.
		if span.From.Bound == claim.Noticed && !longest.Open {
			longest.From.Bound = claim.Noticed
		}
		even = even && 10*span.Length().US >= 9*longest.Length().US
	}
	return longest, even
}

// byTable lists, for each table, how many of its tablets had the given health as their worst state. Only the most
// affected tables are named.
func (h *Harm) byTable(health query.Health) (all claim.List) {
	const maxListed = 4
	counts, harmed := map[string]int{}, map[string]int{}
	for tablet, worst := range h.worst {
		harmed[tablet.Table]++
		if worst == health {
			counts[tablet.Table]++
		}
	}
	named := slices.DeleteFunc(slices.Clone(h.tables), func(t *query.TableHistory) bool {
		return t.Name == "" || counts[t.Name] == 0
	})
	sorting.SortStableFunc(named, func(a, b *query.TableHistory) int {
		return cmp.Or(cmp.Compare(counts[b.Name], counts[a.Name]), cmp.Compare(harmed[b.Name], harmed[a.Name]))
	})
	for i, table := range named {
		if i == maxListed-1 && len(named) > maxListed {
			all = append(all, claim.New(claim.MoreTables).With("count", claim.Counted(len(named)-i)))
			break
		}
		size := max(counts[table.Name], table.SizeAt(h.unhealthy[0].event))
		all = append(all, claim.New(claim.TabletsOfTable).
			With("table", claim.Quote(table.Name)).
			With("count", claim.Counted(counts[table.Name])).
			With("total", claim.If(table.SizeKnown, claim.Counted(size))))
	}
	if len(all) > 0 && counts[""] > 0 {
		all = append(all, claim.New(claim.TabletsOfNoTable).With("count", claim.Counted(counts[""])))
	}
	return all
}

// Elections returns a claim that counts the tablets which elected a new leader after losing theirs. It returns the zero
// Claim if there are none.
func (h *Harm) Elections(bound claim.Bound) claim.Claim {
	elected := map[*query.TabletHistory]bool{}
	var first *Election
	var last corrected.Time
	for _, s := range h.unhealthy {
		if s.Election == nil {
			continue
		}
		elected[s.Tablet] = true
		if first == nil || s.Election.At > last {
			last = s.Election.At
		}
		if first == nil || s.Election.At < first.At {
			first = s.Election
		}
	}
	if first == nil {
		return claim.Claim{}
	}
	return claim.New(claim.TabletsElected).During(first.At, first.At).By(first.Line).
		With("count", claim.Count{N: len(elected), Bound: bound}).
		Shown(last)
}

// Copied returns a claim about the tablet copies that were made to replace lost replicas. The argument later has the
// copies that began when their tablets already counted as healthy. It returns the zero Claim if there are none.
func (h *Harm) Copied(began claim.Bound, later []Copy) claim.Claim {
	copies := slices.Clone(later)
	for _, s := range h.unhealthy {
		copies = append(copies, s.Copies...)
	}
	sorting.SortStableFunc(copies, func(a, b Copy) int { return cmp.Compare(a.From, b.From) })
	if len(copies) == 0 {
		return claim.Claim{}
	}
	wait := claim.Length{US: copies[0].From.Sub(h.unhealthy[0].From), Bound: claim.About}
	return Copying(claim.ReplicasCopied, copies).With("wait", claim.If(began == claim.About, wait))
}

// Copying builds a claim about tablet copies, which must be sorted by start time. The claim's nodes are the servers
// that received the copies.
func Copying(kind claim.Kind, copies []Copy) claim.Claim {
	const shown = 3
	says := claim.New(kind)
	completed, last := 0, copies[0].To
	for i, c := range copies {
		if c.Completed {
			completed++
		}
		if i < shown {
			says = says.By(c.Line)
		}
		last = max(last, c.To)
		says.Nodes = append(says.Nodes, c.Target)
	}
	says.Nodes = slices.Compact(sorting.Sorted(slices.Values(says.Nodes)))
	return says.During(copies[0].From, last).
		With("count", claim.Counted(len(copies))).
		Shown(copies[len(copies)/2].From).
		With("unfinished", claim.Counted(len(copies)-completed))
}

// Outcome returns a claim that says when the last tablet was healthy again, or how many were still unhealthy when the
// logs end. It returns the zero Claim if another fault hit the tablets before they recovered.
func (h *Harm) Outcome() claim.Claim {
	last := map[*query.TabletHistory]*Spell{}
	for _, s := range h.unhealthy {
		last[s.Tablet] = s
	}
	var open, unavailable, overtaken, uncovered int
	var back claim.Nodes
	var led corrected.Time
	end, line := corrected.Time(h.unhealthy[0].From), logfile.NoLine
	for _, s := range h.unhealthy {
		switch {
		case last[s.Tablet] != s, s.Deleted:
			continue
		case s.Open && s.Health == query.Unavailable:
			unavailable++
		case s.Open:
			open++
		case s.Uncovered:
			uncovered++
		case !s.Recovered:
			overtaken++
		case !s.Replaced && len(s.Copies) == 0:
			back = append(back, s.Back...)
		}
		led = max(led, s.Led)
		if s.To >= end {
			end, line = s.To, s.Line
		}
	}
	switch {
	case open+unavailable > 0:
		return claim.New(claim.TabletsNotRecovered).During(end, end).
			With("unavailable", claim.Counted(unavailable)).
			With("underReplicated", claim.Counted(open))
	case uncovered > 0:
		return claim.New(claim.TabletsUncovered).During(end, end).With("count", claim.Counted(uncovered))
	case overtaken > 0, line == logfile.NoLine && end == h.unhealthy[0].From:
		return claim.Claim{}
	}
	back = slices.DeleteFunc(back, func(n roster.NodeIndex) bool { return n == roster.None })
	return claim.New(claim.TabletsRecovered).During(end, end).By(line).
		With("led", claim.If(led > end, claim.At(led))).
		With("unseen", claim.Flag(slices.ContainsFunc(h.unhealthy, func(s *Spell) bool { return s.Unseen }))).
		With("back", claim.Nodes(slices.Compact(sorting.Sorted(slices.Values(back)))))
}
