package states

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// mark is one thing that is known of a node. It has a state or a trouble. An open one holds until the logs end.
type mark struct{ Interval }

// ranks says which of several states counts, from the least. A hole in a log hides only that the node served.
var ranks = []report.NodeState{
	report.StateServing, report.StateUnknown, report.StateLeading, report.StateCutOff, report.StateNoVote,
	report.StateSealed, report.StateSilent, report.StateHung, report.StateDown, report.StateRemoved,
}

func (m *mark) rank() int {
	if m.missed { // it may have led before it was missed, but that says nothing of the time after
		return 2*slices.Index(ranks, report.StateLeading) + 1
	}
	return 2 * slices.Index(ranks, m.State)
}

func (c *cluster) add(n roster.NodeIndex, i Interval) {
	if i.Open {
		i.From.At, i.To = min(i.From.At, c.end), claim.At(c.end+1)
	} else {
		i.To.At = min(i.To.At, c.end) // what has ended does not hold at the last instant
	}
	if i.From.At < c.Extent.From {
		i.From = claim.Moment{At: c.Extent.From, Bound: claim.Upper}
	}
	if i.From.At < i.To.At {
		c.marks[n] = append(c.marks[n], mark{i})
	}
}

// flatten makes the track of each node from its marks.
func (c *cluster) flatten() {
	c.Nodes = map[roster.NodeIndex]Track{}
	for _, n := range c.Members {
		c.Nodes[n] = trackOf(c.marks[n], c.Extent)
	}
}

func trackOf(marks []mark, extent corrected.Span) (track Track) {
	slices.SortStableFunc(marks, func(a, b mark) int { return cmp.Compare(a.From.At, b.From.At) })
	edges := []corrected.Time{extent.From}
	for _, m := range marks {
		edges = append(edges, m.From.At, min(m.To.At, extent.To))
	}
	slices.Sort(edges)

	var holding []*mark
	var before *mark // that gave the state up to this edge
	next := 0
	for _, at := range slices.Compact(edges) {
		for ; next < len(marks) && marks[next].From.At <= at; next++ {
			holding = append(holding, &marks[next])
		}
		holding = slices.DeleteFunc(holding, func(m *mark) bool { return m.To.At <= at })
		now, gravest := intervalOf(holding)

		// An edge is known as well as the mark that makes it.
		now.From = claim.At(at)
		if before != nil && before.To.At == at {
			now.From = before.To
		}
		if gravest != nil && gravest.From.At == at {
			now.From = gravest.From
		}
		before = gravest
		if len(track) == 0 {
			track = append(track, now)
		} else if last := &track[len(track)-1]; !last.sameAs(now) {
			last.To = now.From
			track = append(track, now)
		}
	}
	last := &track[len(track)-1]
	last.Span = claim.Unended(last.From, extent.To)
	return track
}

// intervalOf returns what some marks say together, without a time, and the one that gives the state.
func intervalOf(holding []*mark) (now Interval, gravest *mark) {
	var trouble *mark
	for _, m := range holding {
		switch {
		case m.State == "":
			trouble = m
		case gravest == nil || m.rank() >= gravest.rank():
			gravest = m
		}
	}
	now.State = report.StateUnknown
	if gravest != nil {
		now = gravest.Interval
		now.Span = claim.Span{}
	}
	if trouble != nil && !now.Absent() && now.State != report.StateRemoved {
		now.Trouble, now.Lines = trouble.Trouble, trouble.Lines
		now.Inferred = now.Inferred || trouble.Inferred
	}
	return now, gravest
}

func (i *Interval) sameAs(other Interval) bool {
	return i.State == other.State && i.Term == other.Term && i.Trouble == other.Trouble &&
		i.Inferred == other.Inferred && i.missed == other.missed
}
