package story

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file finds the moments at which a cluster repairs itself.

func (s *search) addElections() {
	type leadership struct {
		node chronicle.NodeRef
		chronicle.Period
	}
	var won []leadership
	first := len(s.candidates)
	for i, node := range s.Chronicle.Nodes {
		for k, p := range node.Periods {
			if k > 0 && beginsToLead(node.Periods[:k], p) {
				won = append(won, leadership{chronicle.NodeRef(i + 1), p})
			}
		}
	}
	sorting.SortStableFunc(won, func(a, b leadership) int { return cmp.Compare(a.From, b.From) })
	for _, l := range firstAndLast(won) {
		if !s.Moment(l.From).IsStale(l.node) {
			s.addElection(l.node, l.Period)
		}
	}
	// The last election says who leads in the end.
	last := -1
	for i := first; i < len(s.candidates); i++ {
		if last < 0 || s.candidates[i].at > s.candidates[last].at {
			last = i
		}
	}
	if last >= 0 {
		s.candidates[last].weight = min(s.candidates[last].weight, important)
	}
}

func (s *search) addElection(leader chronicle.NodeRef, p chronicle.Period) {
	election := candidate{at: p.From, phase: trace.PhaseElection, weight: minor, nodes: []chronicle.NodeRef{leader}}
	isWon := func(e chronicle.Event) bool { return e.Kind == chronicle.Elected && e.From == leader }
	isVote := func(e chronicle.Event) bool { return e.Kind == chronicle.Vote && e.To == leader }
	won := s.find(p.From-threshold.TooLate, p.From, 1, isWon)
	election.events = append(s.find(p.From-threshold.PromptRead, p.From, 2, isVote), won...)
	election.says = s.claimAt(claim.NowElected, p.From, won, leader).
		With("elected", claim.Flag(len(won) > 0)).
		With("term", termValue(p.Term))
	if old, found := s.handedOverTo(leader, p.From); found {
		election.says = election.says.As(claim.NowHandedOver).Of(s.members[leader-1], old)
		election.weight = useful
	}
	for i, o := range s.Outages {
		if o.Kind != chronicle.NoLeader || !o.Has(p.From-threshold.ReorderWindow) || o.To > p.From+threshold.ReorderWindow {
			continue
		}
		gap := s.incident.Supported(s.outages[i].Claim)
		election.says, election.weight = election.says.With("gap", gap.Span().Length()), useful
		if slices.ContainsFunc(s.candidates, func(c candidate) bool { return c.tellsHarm && o.Has(c.at) }) {
			election.weight = essential
		}
	}
	if s.incident.Rolling != nil {
		election.weight = important
	} else if memory := s.Moment(p.From).Memory(leader); memory != nil {
		soon := s.Moment(min(p.From+threshold.CauseEstimate, s.nextChange(p.From)-1))
		if i := soon.Loaded(memory); i >= 0 {
			election.at, election.events = s.Events[i].At, append(election.events, i)
			election.says = election.says.With("loads", claim.Flag(true)).
				With("tables", claim.Counted(s.Events[i].Tables)).
				With("tablets", claim.Counted(s.Events[i].Tablets))
		}
	}
	s.add(election)
}

// handedOverTo returns the leader that handed over to a node at about some time.
func (s *search) handedOverTo(leader chronicle.NodeRef, at trace.Time) (old roster.NodeIndex, found bool) {
	now := s.corrected(at)
	for _, n := range s.incidentsDuring(s.number, corrected.Span{From: now - threshold.TooLate, To: now + threshold.TooLate}) {
		first := sort.Search(len(n.Changes), func(i int) bool { return n.Changes[i].To() >= now-threshold.TooLate })
		for _, c := range n.Changes[first:min(len(n.Changes), first+mostLinesSearched)] {
			isThen := c.Span().Overlaps(now-threshold.TooLate, now+threshold.TooLate)
			if c.HandedOver && isThen && c.Nodes[1] == s.members[leader-1] {
				return c.Nodes[0], true
			}
		}
	}
	return roster.None, false
}

// addRebuilding adds a stop for when most tablet servers have filled their slots in a master's memory, and one for each
// that is late.
func (s *search) addRebuilding() {
	// A tablet server sends each master a heartbeat every second.
	const lateAfter = 3_000_000
	for m := range s.Memories {
		memory := &s.Memories[m]
		if memory.From < s.from { // No stop tells of the start or the election that made it rebuild.
			continue
		}
		var fills []int
		slots := s.Slots(memory)
		for _, server := range slots {
			if i := s.Moment(min(s.to+threshold.TooLate, memory.To-1)).Filled(memory, server); i >= 0 {
				fills = append(fills, i)
			}
		}
		sorting.Sort(fills)
		for done := 0; done < len(fills); {
			end := max(done+1, min(len(fills), len(slots)/2+1))
			if done > 0 {
				end = done + 1
			}
			for end < len(fills) && s.Events[fills[end]].At-s.Events[fills[end-1]].At < lateAfter {
				end++
			}
			s.addFilling(memory, fills[done:end], done > 0)
			done = end
		}
	}
}

func (s *search) addFilling(memory *chronicle.Memory, fills []int, late bool) {
	var servers []chronicle.NodeRef
	for _, i := range fills {
		servers = append(servers, s.Events[i].From)
	}
	last := s.Events[fills[len(fills)-1]]
	filling := candidate{at: last.At, phase: trace.PhaseRebuilt, weight: useful, events: fills}
	isAll := len(servers) == len(s.TabletServers())+s.MoreNodes && len(servers) > 2
	filling.says = s.claimAt(claim.NowFilled, last.At, fills, memory.Master).
		With("servers", s.nodesOf(servers...)).
		With("count", claim.Counted(len(servers))).
		With("all", claim.Flag(isAll)).
		With("reports", claim.Flag(memory.Awaits == chronicle.Report))
	if late {
		// The clocks of two nodes are compared, so whole seconds are all that is known.
		const second = 1_000_000
		delay := claim.Length{US: max(second, int64(last.At-memory.From+second/2)/second*second), Bound: claim.About}
		filling.nodes = sorting.Sorted(slices.Values(servers))
		filling.says = filling.says.With("delay", delay).With("late", claim.Flag(true)).
			With("elected", claim.Flag(s.Moment(memory.From).State(memory.Master).Leads))
	} else {
		isFilled := func(n chronicle.NodeRef) bool { return s.Moment(last.At).Filled(memory, n) >= 0 }
		filling.says = filling.says.With("missing", s.nodesOf(slices.DeleteFunc(s.Slots(memory), isFilled)...))
	}
	isOfMaster := func(n roster.NodeIndex) bool { return s.Input.Nodes[n].Kind == trace.Master }
	switch {
	case s.incident.Rolling != nil:
		filling.weight = filler
	case (late || memory.Awaits == chronicle.Report) && slices.ContainsFunc(s.incident.Suffered(), isOfMaster):
		filling.weight = important
	}
	// When several masters start together, one of them is enough to show it.
	startedBefore := func(other chronicle.Memory) bool {
		return other.Awaits == memory.Awaits && other.From < memory.From && memory.From-other.From < threshold.ClusterRestart
	}
	if memory.Awaits == chronicle.Registration && slices.ContainsFunc(s.Memories, startedBefore) {
		filling.weight = filler
	}
	s.add(filling)
}

// addRepairs adds the copying of replicas, the return of unavailable tablets, and what a ring's gossip and hints do.
func (s *search) addRepairs() {
	if s.incident.Rolling != nil {
		return
	}
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.Copy)); len(first) > 0 {
		s.addMessages(first[0], useful, func(_, targets claim.Nodes) claim.Claim { return claim.New(claim.NowCopies).Of(targets...) })
	}
	for i := len(s.Tablets) - 1; i > 0; i-- {
		if s.Tablets[i].Unavailable == 0 && s.Tablets[i-1].Unavailable > 0 {
			at := s.afterReturn(s.Tablets[i].From)
			says := s.claimAt(claim.NowAvailable, at, nil).With("partial", claim.Flag(s.Tablets[i].AtLeast))
			s.add(candidate{at: at, phase: trace.PhaseRebuilt, weight: important, says: says})
			break
		}
	}
	marks := func(kind claim.Kind) func(witnesses, peers claim.Nodes) claim.Claim {
		return func(witnesses, peers claim.Nodes) claim.Claim {
			return claim.New(kind).Of(witnesses[0], peers[0]).With("witnesses", witnesses)
		}
	}
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.MarkedDown)); len(first) > 0 {
		s.addMessages(first[0], useful, marks(claim.NowMarkedDown))
	}
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.MarkedUp)); len(first) > 0 {
		s.addMessages(first[0], minor, marks(claim.NowMarkedUp))
	}
	suffered := s.refsOf(s.incident.Suffered())
	isForSuffered := func(e chronicle.Event) bool { return e.Kind == chronicle.Hints && slices.Contains(suffered, e.To) }
	if first := s.find(s.from, s.to, 1, isForSuffered); len(first) > 0 {
		s.addMessages(first[0], useful, func(senders, targets claim.Nodes) claim.Claim {
			return claim.New(claim.NowHints).Of(targets...).With("senders", senders)
		})
	}
}

// afterReturn returns the time at which to tell of a recovery. If a node returns just afterwards, it is the time of that
// return. The return has caused the recovery, and seems to come later only because its time is an estimate.
func (s *search) afterReturn(at trace.Time) trace.Time {
	for _, c := range s.candidates {
		if c.phase == trace.PhaseReturn && at < c.at && c.at-at < threshold.CauseEstimate {
			return c.at
		}
	}
	return at
}

// addMessages adds one stop for an event and those of its kind that follow at once. Except for copies, they all have the
// same target, so that the sentence does not suggest pairs that no line shows.
func (s *search) addMessages(first int, w weight, says func(from, to claim.Nodes) claim.Claim) {
	const most, together = 4, 5_000_000
	e := s.Events[first]
	c := candidate{phase: trace.PhaseRebuilt, weight: w}
	if e.Kind == chronicle.MarkedDown {
		c.phase = trace.PhaseNoticed
	}
	var from, to []chronicle.NodeRef
	c.events = s.find(e.At, min(e.At+together, s.nextChange(e.At)-1, max(e.At, s.to)), most, func(other chronicle.Event) bool {
		isNew := !slices.Contains(from, other.From) || !slices.Contains(to, other.To)
		isAlike := other.Kind == e.Kind && (other.To == e.To || e.Kind == chronicle.Copy)
		if isNew && isAlike && other.To != 0 {
			c.at, from, to = other.At, append(from, other.From), append(to, other.To)
			return true
		}
		return false
	})
	if len(c.events) > 0 {
		c.says = says(s.nodesOf(from...), s.nodesOf(to...))
		if !e.IsMessage() { // The picture tags the nodes that have changed their minds.
			to = from
		}
		c.nodes = slices.Compact(sorting.Sorted(slices.Values(to)))
		s.add(c)
	}
}
