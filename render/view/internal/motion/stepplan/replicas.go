package stepplan

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/motion/transition"
)

// copyEffects returns the tablet copies that the step completes. The trace records their sources apart from any cell.
func (p *planner) copyEffects() (all []effect) {
	// In logs, copies go on beside everything else. They would distract from a sentence that names other things.
	if p.Logged && slices.ContainsFunc(p.Focus.Subjects, func(s query.Subject) bool { return s.Phrase != "" }) {
		return nil
	}
	isOutside := func(c *query.TabletCopy) bool { return !p.contains(c.Completed) || c.Source == 0 }
	copies := slices.DeleteFunc(slices.Clone(p.State.AllTablets().Copies), isOutside)
	for _, c := range latest(copies, mostLandmarks) {
		x := effect{span: span{first: c.Completed, last: p.opened(c)}, replaces: trace.NoEvent}
		before, after := p.around(x.span)
		from, value := replica(c.Source, c.Tablet), after.Cut(replica(c.Target, c.Tablet))
		if len(value) > 0 && !before.Where(from).Empty() {
			x.Transfers = []transition.Transfer{{From: from, Value: value}}
			all = append(all, x)
		}
	}
	return all
}

// opened returns the event with which a copied replica begins to run, and gets its colour. If that does not follow at
// once, it returns the end of the copy.
func (p *planner) opened(c *query.TabletCopy) trace.EventID {
	last := min(p.To.Event, p.trace.At(p.trace.TimeOf(c.Completed)+longGap))
	for id := c.Completed; id <= last; id++ {
		if e := &p.trace.Events[id]; e.Kind == trace.Ready && e.Node == c.Target {
			return p.reaction(id).last
		}
	}
	return c.Completed
}

func replica(server trace.NodeID, tablet *query.TabletHistory) query.Subject {
	return query.Subject{Kind: query.CellSubject, Node: server, Shelf: trace.Disk, Name: vocab.Replica.Key(tablet.Tablet)}
}

// placements applies to a picture that begins to show the servers, beside a list of the tablets. It returns for each
// tablet how it goes from that list to its servers.
func (p *planner) placements() (all []transition.Motion) {
	after := p.picture(p.From.Event, p.From.At)
	isOld := func(n trace.NodeID) bool {
		return !p.From.Picture.Where(query.Subject{Kind: query.NodeSubject, Node: n}).Empty()
	}
	newNodes := slices.DeleteFunc(slices.Clone(p.OnStage), isOld)
	if len(newNodes) == 0 {
		return nil
	}
	byNumber := func(a, b *query.TabletHistory) int { return a.Number - b.Number }
	for _, tablet := range sorting.SortedFunc(slices.Values(p.State.AllTablets().All), byNumber) {
		listed := replica(0, tablet)
		if after.Where(listed).Empty() {
			continue
		}
		var motion transition.Motion
		for _, server := range newNodes {
			if value := after.Cut(replica(server, tablet)); len(value) > 0 {
				motion.Transfers = append(motion.Transfers, transition.Transfer{From: listed, Value: value})
			}
		}
		if len(motion.Transfers) > 0 {
			all = append(all, motion)
		}
	}
	return all
}
