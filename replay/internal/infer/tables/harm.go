package tables

import (
	"cmp"
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// Harm is what some spells did together. It makes the claims about them.
type Harm struct {
	spells []*Spell
	tables []*query.TableHistory // of their cluster
	worst  map[*query.TabletHistory]query.Health
}

// HarmOf sums up spells, which are of one cluster and in the order of their beginnings. It returns nil for none.
func (r *Result) HarmOf(spells []*Spell) *Harm {
	if len(spells) == 0 {
		return nil
	}
	h := &Harm{spells: spells, worst: map[*query.TabletHistory]query.Health{}}
	for _, s := range spells {
		h.worst[s.Tablet] = max(h.worst[s.Tablet], s.Health)
	}
	for _, table := range r.Tables() {
		if table.Cluster == spells[0].Tablet.Cluster {
			h.tables = append(h.tables, table)
		}
	}
	return h
}

// Count returns how many tablets had a health as their worst. It is 0 for a nil Harm.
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

// Suffered says how many tablets of which tables were unavailable or under-replicated, and for how long. Began says how
// well the beginning of the fault is known.
func (h *Harm) Suffered(began claim.Bound) claim.Claim {
	health, others := query.UnderReplicated, 0
	if h.Count(query.Unavailable) > 0 {
		health, others = query.Unavailable, h.Count(query.UnderReplicated)
	}
	during, even := h.longest(health, began)
	total := h.total()
	total.N = max(total.N, len(h.worst)) // some may have been made meanwhile
	count := claim.Count{N: h.Count(health), Bound: total.Bound}
	return claim.New(claim.TabletsSuffered).Over(during).
		With("count", count).
		With("total", claim.If(total.Bound == claim.Exact, total)).
		With("unavailable", claim.Flag(health == query.Unavailable)).
		With("uneven", claim.Flag(!even && during.Length().Bound == claim.About)).
		With("lasting", claim.If(during.Open && h.lasting(health) < count.N, claim.Counted(h.lasting(health)))).
		Shown(h.lastHit(health)).
		With("tables", h.byTable(health)).
		With("lesser", claim.If(others > 0, claim.Count{N: others, Bound: total.Bound}))
}

// lasting counts the tablets that have a health when the logs end.
func (h *Harm) lasting(health query.Health) (n int) {
	for _, s := range h.spells {
		if s.Open && s.Health == health {
			n++
		}
	}
	return n
}

// Replaced counts the tablets that recovered without a replica that they had lost. The claim has no kind if none did.
func (h *Harm) Replaced() (says claim.Claim) {
	count := 0
	for _, s := range h.spells {
		if s.Replaced && s.Recovered {
			count++
			says = claim.New(claim.ReplicasReplaced).During(s.To, s.To).By(s.Line).With("count", claim.Counted(count))
		}
	}
	return says
}

// Dropped tells of the tablets that were dropped while they suffered. The claim has no kind if none was.
func (h *Harm) Dropped() claim.Claim {
	dropped := slices.DeleteFunc(slices.Clone(h.spells), func(s *Spell) bool { return !s.Deleted })
	if len(dropped) == 0 {
		return claim.Claim{}
	}
	last := slices.MaxFunc(dropped, func(a, b *Spell) int { return cmp.Compare(a.To, b.To) })
	oneTable := !slices.ContainsFunc(dropped, func(s *Spell) bool { return s.Tablet.Table != last.Tablet.Table })
	return claim.New(claim.TableDropped).During(last.To, last.To).By(last.Line).Shown(last.To+threshold.PromptRead).
		With("count", claim.Counted(len(dropped))).
		With("table", claim.If(oneTable, claim.Quote(last.Tablet.Table)))
}

// lastHit returns when the last tablet began to have a health for the first time.
func (h *Harm) lastHit(health query.Health) (at corrected.Time) {
	hit := map[*query.TabletHistory]bool{}
	for _, s := range h.spells {
		if s.Health == health && !hit[s.Tablet] {
			hit[s.Tablet], at = true, s.From
		}
	}
	return at
}

// total returns how many tablets the cluster has. A tablet that no log mentions is not counted, so that may be a bound.
func (h *Harm) total() (count claim.Count) {
	for _, table := range h.tables {
		size := table.SizeAt(h.spells[0].event)
		count.N += size
		if size > 0 && table.AtLeast {
			count.Bound = claim.Lower
		}
	}
	return count
}

// Unavailability returns for how long a tablet of the cluster was unavailable on average.
func (h *Harm) Unavailability() (us int64) {
	if h == nil {
		return 0
	}
	for _, s := range h.spells {
		if s.Health == query.Unavailable {
			us += s.To.Sub(s.From)
		}
	}
	return us / int64(max(1, len(h.worst), h.total().N))
}

// Began returns when the first tablet suffered.
func (h *Harm) Began() corrected.Time { return h.spells[0].From }

// OutageBegan returns when the first tablet was unavailable, if one was.
func (h *Harm) OutageBegan() (corrected.Time, bool) {
	for _, s := range h.spells {
		if s.Health == query.Unavailable {
			return s.From, true
		}
	}
	return 0, false
}

// Bound says whether more tablets may have suffered.
func (h *Harm) Bound() claim.Bound { return h.total().Bound }

// longest returns the longest time for which one tablet had at least a health, and whether all others had it about
// as long.
func (h *Harm) longest(health query.Health, began claim.Bound) (longest claim.Span, even bool) {
	stretches := map[*query.TabletHistory]claim.Span{}
	for _, s := range h.spells {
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
		if !longest.Open && (span.Open || span.Length().US >= longest.Length().US) {
			longest = span
		}
	}
	even = true
	for _, span := range stretches {
		if span.From.Bound == claim.Noticed && !longest.Open { // that one may have been the longest
			longest.From.Bound = claim.Noticed
		}
		even = even && 10*span.Length().US >= 9*longest.Length().US
	}
	return longest, even
}

// byTable counts the tablets of each named table that had a health as their worst.
func (h *Harm) byTable(health query.Health) (all claim.List) {
	const most = 4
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
	slices.SortStableFunc(named, func(a, b *query.TableHistory) int {
		return cmp.Or(cmp.Compare(counts[b.Name], counts[a.Name]), cmp.Compare(harmed[b.Name], harmed[a.Name]))
	})
	for i, table := range named {
		if i == most-1 && len(named) > most {
			all = append(all, claim.New(claim.MoreTables).With("count", claim.Counted(len(named)-i)))
			break
		}
		all = append(all, claim.New(claim.TabletsOfTable).
			With("table", claim.Quote(table.Name)).
			With("count", claim.Counted(counts[table.Name])).
			With("total", claim.If(table.SizeKnown, claim.Counted(max(counts[table.Name], table.SizeAt(h.spells[0].event))))))
	}
	if len(all) > 0 && counts[""] > 0 {
		all = append(all, claim.New(claim.TabletsOfNoTable).With("count", claim.Counted(counts[""])))
	}
	return all
}

// Elections counts the tablets whose lost leader was replaced. The claim has no kind if there is none.
func (h *Harm) Elections(bound claim.Bound) claim.Claim {
	elected := map[*query.TabletHistory]bool{}
	var first *Election
	var last corrected.Time
	for _, s := range h.spells {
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

// Copied tells the copies that were made to replace lost replicas. The claim has no kind if there is none.
func (h *Harm) Copied(began claim.Bound) claim.Claim {
	var copies []Copy
	for _, s := range h.spells {
		copies = append(copies, s.Copies...)
	}
	slices.SortStableFunc(copies, func(a, b Copy) int { return cmp.Compare(a.From, b.From) })
	if len(copies) == 0 {
		return claim.Claim{}
	}
	wait := claim.Length{US: copies[0].From.Sub(h.spells[0].From), Bound: claim.About}
	return Copying(claim.ReplicasCopied, copies).With("wait", claim.If(began == claim.About, wait))
}

// Copying makes a claim of some copies, which are in the order of their beginnings. Its nodes are their targets.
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
	says.Nodes = slices.Compact(slices.Sorted(slices.Values(says.Nodes)))
	return says.During(copies[0].From, last).
		With("count", claim.Counted(len(copies))).
		Shown(copies[len(copies)/2].From).
		With("unfinished", claim.Counted(len(copies)-completed))
}

// Outcome says when the last tablet was healthy again, or how many were not when the logs end. It has no kind if
// another fault hit them first.
func (h *Harm) Outcome() claim.Claim {
	last := map[*query.TabletHistory]*Spell{}
	for _, s := range h.spells {
		last[s.Tablet] = s
	}
	var open, unavailable, overtaken, uncovered int
	var back claim.Nodes
	var led corrected.Time
	end, line := corrected.Time(h.spells[0].From), logfile.NoLine
	for _, s := range h.spells {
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
	case overtaken > 0, line == logfile.NoLine && end == h.spells[0].From:
		return claim.Claim{}
	}
	back = slices.DeleteFunc(back, func(n roster.NodeIndex) bool { return n == roster.None })
	return claim.New(claim.TabletsRecovered).During(end, end).By(line).
		With("led", claim.If(led > end, claim.At(led))).
		With("unseen", claim.Flag(slices.ContainsFunc(h.spells, func(s *Spell) bool { return s.Unseen }))).
		With("back", claim.Nodes(slices.Compact(slices.Sorted(slices.Values(back)))))
}
