package states

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
)

// mark records what is known of a node during an interval. A mark without a Condition only adds a Trouble, a bad link or
// that the node is a learner. A node's marks may overlap. An open mark lasts until the logs end.
type mark struct{ Interval }

// leading stands for a mark of leadership among the ranks.
const leading chronicle.Condition = "leading"

// ranks lists the conditions from lowest to highest priority, to decide between overlapping marks. Unknown overrides only
// Runs, because missing lines do not cancel other evidence.
var ranks = []chronicle.Condition{
	chronicle.Runs, chronicle.Unknown, leading, chronicle.CutOff, chronicle.NoVote, chronicle.Sealed, chronicle.Starting,
	chronicle.Stopping, chronicle.Silent, chronicle.Paused, chronicle.Down, chronicle.NotStarted, chronicle.NotAdded,
	chronicle.Removed,
}

func (m *mark) rank() int {
	if m.outOfOrder {
		return 3 * len(ranks)
	}
	// The peers have lost contact with this node, so it cannot be presumed to lead. Its unknown state therefore ranks
	// just above a leadership.
	if m.mayBeBack {
		return 3*slices.Index(ranks, leading) + 1
	}
	// Any known fault says more than complaints do.
	if m.onlyMissed {
		return 3*slices.Index(ranks, leading) + 2
	}
	if m.Leads {
		return 3 * slices.Index(ranks, leading)
	}
	return 3 * slices.Index(ranks, m.Condition)
}

func (c *cluster) add(n roster.NodeIndex, i Interval) {
	if i.Open {
		i.From.At, i.To = min(i.From.At, c.end), claim.At(c.end+1)
	} else {
		// The node's final state is read at the time c.end. An interval that is known to have ended must not include it.
		i.To.At = min(i.To.At, c.end)
	}
	if i.From.At < c.Extent.From {
		i.From = claim.Moment{At: c.Extent.From, Bound: claim.Upper}
	}
	if i.From.At < i.To.At {
		c.marks[n] = append(c.marks[n], mark{i})
	}
}

// flatten resolves each node's overlapping marks into one sequence of states.
func (c *cluster) flatten() {
	c.Nodes = map[roster.NodeIndex]Track{}
	for _, n := range c.Members {
		c.Nodes[n] = trackOf(c.marks[n], c.Extent)
	}
}

func trackOf(marks []mark, extent corrected.Span) (track Track) {
	sorting.SortStableFunc(marks, func(a, b mark) int { return cmp.Compare(a.From.At, b.From.At) })
	edges := []corrected.Time{extent.From}
	for _, m := range marks {
		edges = append(edges, m.From.At, min(m.To.At, extent.To))
	}
	sorting.Sort(edges)

	var active []*mark
	var before *mark // This mark determined the node's state in the previous iteration.
	next := 0
	for _, at := range slices.Compact(edges) {
		for ; next < len(marks) && marks[next].From.At <= at; next++ {
			active = append(active, &marks[next])
		}
		active = slices.DeleteFunc(active, func(m *mark) bool { return m.To.At <= at })
		now, winner := intervalOf(active)

		// If a mark begins or ends at this time, copy the time from the mark, which also records whether it is an
		// estimate.
		now.From = claim.At(at)
		if before != nil && before.To.At == at {
			now.From = before.To
		}
		if winner != nil && winner.From.At == at {
			now.From = winner.From
		}
		before = winner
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

// intervalOf decides a node's state at a moment for which several states have been recorded. It returns that state as an
// Interval without times, and the mark that had the highest priority.
func intervalOf(active []*mark) (now Interval, winner *mark) {
	var trouble, leadership *mark
	isLearner, hasBadLink := false, false
	for _, m := range active {
		isLearner, hasBadLink = isLearner || m.Learner, hasBadLink || m.badLink
		if m.Leads {
			leadership = m
		}
		if m.Trouble != "" {
			trouble = m
		}
		if m.Condition != "" && (winner == nil || m.rank() >= winner.rank()) {
			winner = m
		}
	}
	now.Condition = chronicle.Unknown
	if winner != nil {
		now = winner.Interval
		now.Span = claim.Span{}
	}
	if now.Condition == chronicle.CutOff && leadership != nil {
		now.Leads, now.Term = true, leadership.Term
	}
	isPresent := !now.Absent() && now.Condition.IsOfMember()
	now.Learner, now.badLink = isLearner && now.Condition.IsOfMember(), hasBadLink && isPresent
	if trouble != nil && isPresent {
		now.Trouble, now.Lines, now.fault = trouble.Trouble, trouble.Lines, trouble.fault
		now.Inferred = now.Inferred || trouble.Inferred
	}
	return now, winner
}

func (i *Interval) sameAs(other Interval) bool {
	return i.Condition == other.Condition && i.Term == other.Term && i.Trouble == other.Trouble &&
		i.Inferred == other.Inferred && i.mayBeBack == other.mayBeBack && i.Leads == other.Leads &&
		i.Learner == other.Learner && i.badLink == other.badLink && i.beforeRestart == other.beforeRestart
}
