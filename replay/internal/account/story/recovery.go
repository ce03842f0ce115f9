package story

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/threshold"
)

// This file finds the moments at which a cluster repairs itself.

func (s *search) addElections() {
	first := len(s.candidates)
	for i, node := range s.Chronicle.Nodes {
		for k, p := range node.Periods {
			if k > 0 && beginsToLead(node.Periods[:k], p) && !s.Moment(p.From).IsStale(chronicle.NodeRef(i+1)) {
				s.addElection(chronicle.NodeRef(i+1), p)
			}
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
	election.clause = s.Node(leader).Name + " is elected leader" + chronicle.TermSuffix(" in term ", p.Term)
	if len(won) == 0 {
		election.clause = s.Node(leader).Name + " is seen to lead" + chronicle.TermSuffix(" term ", p.Term)
	}
	election.events = append(s.find(p.From-threshold.PromptRead, p.From, 2, isVote), won...)
	if o := s.Moment(p.From - threshold.ReorderWindow).Outage(chronicle.NoLeader); o != nil && o.To <= p.From+threshold.ReorderWindow {
		election.clause += ", after " + o.Lasted + " without one"
		election.weight = useful
		isTold := func(c candidate) bool { return c.tellsHarm && o.Has(c.at) }
		if slices.ContainsFunc(s.candidates, isTold) {
			election.weight = essential
		}
	}
	if memory := s.Moment(p.From).Memory(leader); memory != nil {
		soon := s.Moment(min(p.From+threshold.CauseEstimate, s.nextChange(p.From)-1))
		if i := soon.Loaded(memory); i >= 0 {
			election.at, election.events = s.Events[i].At, append(election.events, i)
			election.clause += ". It loads " + s.Events[i].Catalog() + " from its disk"
		}
	}
	s.add(election)
}

// addRebuilding adds a stop for when most tablet servers have filled their slots in a master's memory, and one for each
// that is late.
func (s *search) addRebuilding() {
	// A tablet server sends each master a heartbeat every second.
	const lateAfter = 3_000_000
	for m := range s.Memories {
		memory := &s.Memories[m]
		var fills []int
		slots := s.Slots(memory)
		for _, server := range slots {
			if i := s.Moment(min(s.to+threshold.TooLate, memory.To-1)).Filled(memory, server); i >= 0 {
				fills = append(fills, i)
			}
		}
		slices.Sort(fills)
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
	slices.Sort(servers)
	last, master := s.Events[fills[len(fills)-1]], s.Node(memory.Master).Name
	filling := candidate{at: last.At, phase: trace.PhaseRebuilt, weight: useful, events: fills}
	words, since := verb{"has registered with " + master, "have registered with " + master}, "start"
	filling.note = "A master knows the tablet servers only in its memory, so each must register again after a restart."
	if memory.Awaits == chronicle.Report {
		words, since = verb{"has sent " + master + " its full report", "have sent " + master + " their full reports"}, "election"
		filling.note = "The servers' logs show that they sent them. The master writes no line when one arrives."
		filling.weight = important
	}
	filling.clause = s.Say(servers, words.one, words.many)
	if len(servers) == len(s.TabletServers())+s.MoreNodes && len(servers) > 2 {
		filling.clause = fmt.Sprintf("all %d tablet servers %s", len(servers), words.many)
	}
	missing := slices.DeleteFunc(s.Slots(memory), func(n chronicle.NodeRef) bool { return s.Moment(last.At).Filled(memory, n) >= 0 })
	if late {
		if s.Moment(memory.From).State(memory.Master).Leads {
			since = "election"
		}
		filling.weight, filling.nodes, filling.note = important, servers, ""
		filling.clause = "only now, " + roughly(last.At-memory.From) + " after " + master + "'s " + since + ", " + filling.clause
	} else if len(missing) > 0 {
		filling.clause += ". So far the logs show none from " + s.Names(missing)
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

// roughly rounds a duration between the clocks of two nodes.
func roughly(d trace.Time) string {
	const second = 1_000_000
	return "about " + trace.Duration(max(second, (d+second/2)/second*second))
}

// addRepairs adds the copying of replicas, the return of unavailable tablets, and what a ring's gossip and hints do.
func (s *search) addRepairs() {
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.Copy)); len(first) > 0 {
		s.addMessages(first[0], useful, func(_, targets []chronicle.NodeRef) string {
			return "Kudu begins to copy replicas to " + s.Names(targets)
		})
	}
	for i := len(s.Tablets) - 1; i > 0; i-- {
		if s.Tablets[i].Unavailable == 0 && s.Tablets[i-1].Unavailable > 0 {
			clause := "every tablet has a running majority again"
			if s.Tablets[i].AtLeast {
				clause = "no tablet is known to be unavailable any more"
			}
			s.add(candidate{at: s.afterReturn(s.Tablets[i].From), phase: trace.PhaseRebuilt, weight: important, clause: clause})
			break
		}
	}
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.MarkedDown)); len(first) > 0 {
		s.addMessages(first[0], important, func(witnesses, peers []chronicle.NodeRef) string {
			return s.Say(witnesses, "has marked ", "have marked ") + s.Names(peers) + " as down"
		})
	}
	if first := s.find(s.from, s.to, 1, ofKind(chronicle.MarkedUp)); len(first) > 0 {
		s.addMessages(first[0], minor, func(witnesses, peers []chronicle.NodeRef) string {
			return s.Say(witnesses, "has marked ", "have marked ") + s.Names(peers) + " as up again"
		})
	}
	suffered := s.refsOf(s.incident.Suffered())
	isForSuffered := func(e chronicle.Event) bool { return e.Kind == chronicle.Hints && slices.Contains(suffered, e.To) }
	if first := s.find(s.from, s.to, 1, isForSuffered); len(first) > 0 {
		s.addMessages(first[0], important, func(senders, targets []chronicle.NodeRef) string {
			return s.Say(senders, "has", "have") + " sent " + s.Names(targets) + " hints, which are writes that it had missed"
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
// same target, so that the clause does not suggest pairs that no line shows.
func (s *search) addMessages(first int, w weight, clause func(from, to []chronicle.NodeRef) string) {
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
		c.nodes = slices.Compact(slices.Sorted(slices.Values(to)))
		c.clause = clause(slices.Compact(slices.Sorted(slices.Values(from))), c.nodes)
		s.add(c)
	}
}

// addFillers adds the lines in which the nodes notice a fault.
func (s *search) addFillers() {
	told := map[string]bool{}
	for _, c := range s.candidates {
		for _, i := range c.events {
			told[s.noticing(s.Events[i])] = c.phase != trace.PhaseFault
		}
	}
	for i, e := range s.Events {
		if clause := s.noticing(e); clause != "" && !told[clause] && e.At > s.from && e.At <= s.to {
			told[clause] = true
			s.add(candidate{
				at: e.At, phase: trace.PhaseNoticed, weight: filler, clause: clause, nodes: []chronicle.NodeRef{e.From}, events: []int{i},
			})
		}
	}
}

func (s *search) noticing(e chronicle.Event) string {
	switch {
	case e.Kind == chronicle.FailedCall && e.To != 0:
		return s.Node(e.From).Name + " cannot reach " + s.Node(e.To).Name
	case e.Kind == chronicle.Campaign:
		return s.Node(e.From).Name + " asks for votes"
	}
	return ""
}
