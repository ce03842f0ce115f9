package analyze

import (
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
)

// majorityDown finds the times in which nobody led because a majority of a cluster's voters did not run. Nobody stands then, so that no
// campaign tells of them, but between the last sign of a leader and the next who wins so many of them start. Of the groups of
// tablets there are thousands, and it is one accident.
func (j *pass) majorityDown(c *raftGroup) (all []stretch) {
	if check.OfGroup(timeline.GroupOf(c.group)) != "" {
		return nil
	}
	for _, w := range c.wins {
		leader, last := j.lastSign(c, w.At)
		if leader == roster.None || w.At.Sub(last) < threshold.TooLate {
			continue
		}
		voters := j.voters(c, &election.Campaign{Node: w.Node, Start: j.from(c.facts, w.At)[0], Asks: -1})
		gone := j.gone(leader, last)
		// Not who was restarted at once, nor who was back long before the leader went.
		down := slices.DeleteFunc(slices.Clone(voters), func(v roster.NodeIndex) bool {
			return !j.startedSince(v, max(last+threshold.TooLate, gone-threshold.ClusterRestart), w.At) && !j.downAt(v, w.At) || j.startedSince(v, last, last+threshold.TooLate)
		})
		if gone = max(gone, j.majorityLeft(down, len(voters), w.At)); len(down) > len(voters)/2 && gone < w.At {
			all = append(all, stretch{from: gone, since: last, nodes: down, voters: voters, down: down})
		}
	}
	return all
}

// majorityLeft returns when a majority of some voters had written their last lines before they started again for a moment: until then they ran.
func (j *pass) majorityLeft(down []roster.NodeIndex, voters int, before corrected.Time) corrected.Time {
	var left []corrected.Time
	for _, n := range down {
		incarnations := j.roster.Nodes[n].Incarnations
		i := sort.Search(len(incarnations), func(i int) bool { return j.Corrected(n, incarnations[i].From) > before }) - 1
		if i > 0 {
			left = append(left, j.Corrected(n, incarnations[i-1].To))
		}
	}
	if len(left) <= voters/2 {
		return 0
	}
	slices.Sort(left)
	return left[voters/2]
}

// lastSign returns who led last before a moment, and when that shows last: none if he still does then, or if nobody did.
func (j *pass) lastSign(c *raftGroup, before corrected.Time) (leader roster.NodeIndex, at corrected.Time) {
	leader = roster.None
	for _, l := range c.led {
		if i := l.Begun(before-1) - 1; i >= 0 && l.Reach[i] > at {
			leader, at = l.node, l.Reach[i]
		}
	}
	if n := len(c.follows) - len(j.from(c.follows, before)); n > 0 {
		if f := &j.facts[c.follows[n-1]]; f.At > at {
			leader, at = f.Peer, f.At
		}
	}
	if at >= before {
		return roster.None, 0
	}
	return leader, at
}

// gone returns from when on a node whose last sign is from a moment is known not to have run as it did: its connections ended or
// were refused, or it started.
func (j *pass) gone(n roster.NodeIndex, last corrected.Time) corrected.Time {
	at := j.firstOf(j.indexes[n].ended, last)
	if i, _ := slices.BinarySearch(j.indexes[n].starts, last+1); i < len(j.indexes[n].starts) {
		at = min(at, j.indexes[n].starts[i])
	}
	if at == timeline.Forever {
		return j.firstOf(j.indexes[n].refused, last) // somebody could not reach it
	}
	return at
}

// firstOf returns when the first of some facts from a moment on was, forever if there is none.
func (j *pass) firstOf(facts []int, from corrected.Time) corrected.Time {
	if all := j.from(facts, from); len(all) > 0 {
		return j.facts[all[0]].At
	}
	return timeline.Forever
}
