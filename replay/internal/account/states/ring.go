package states

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file has the states that only a Cassandra ring has, and finds when several of its nodes were away at once.

func (c *cluster) isRing() bool { return c.Evidence.InRing(c.Members[0]) }

// markRing marks the times in which a node of a ring ran, but did not serve or did not serve well.
func (c *cluster) markRing() {
	if !c.isRing() {
		return
	}
	for _, n := range c.Members {
		for _, process := range c.Evidence.Node(n).Incarnations {
			c.markStart(n, process)
			c.markDying(n, process)
		}
	}
	for i := range c.faults {
		f := &c.faults[i]
		switch {
		case f.Notice <= 0, f.Unconfirmed:
		case f.Kind == claim.ProcessMissing:
			c.add(f.Nodes[0], Interval{Span: claim.Span{From: f.Began(), To: f.Span().From}, Condition: chronicle.Silent, Lines: f.Lines})
		default:
			c.add(f.Nodes[0], Interval{Span: claim.Between(f.Began().At, f.From()), Condition: chronicle.Stopping, Lines: f.Lines})
		}
	}
}

// markStart marks the time before a process served. If no line shows that its start either finished or failed, its
// state is unknown until it takes part in the ring.
func (c *cluster) markStart(n roster.NodeIndex, process roster.Incarnation) {
	if !process.Started {
		return
	}
	start := c.Evidence.Corrected(n, process.From)
	if ready := c.Evidence.Ready(n, start); ready != nil {
		c.add(n, Interval{Span: claim.Between(start, ready.At), Condition: chronicle.Starting})
	} else if process.Died != nil && process.Died.Starting {
		c.add(n, Interval{Span: claim.Between(start, c.Evidence.Corrected(n, process.Died.At)), Condition: chronicle.Starting})
	} else {
		c.add(n, Interval{Span: c.between(start, c.firstInRing(n, start, c.end+1)), Condition: chronicle.Unknown})
	}
}

// firstInRing returns when a starting node first took part in the ring, or the second time if it had not by then.
func (c *cluster) firstInRing(n roster.NodeIndex, from, to corrected.Time) corrected.Time {
	markedUp := c.Evidence.Reported(roster.None, n, evidence.Ups)
	for _, signs := range []evidence.Series{markedUp, c.Evidence.Stated(n, evidence.Ups), c.Evidence.Stated(n, asMember)} {
		if first := signs.Within(from, to).First(); first != nil {
			to = first.At
		}
	}
	return to
}

// markDying marks the time from the fatal error of a process to its last line.
func (c *cluster) markDying(n roster.NodeIndex, process roster.Incarnation) {
	if process.Died != nil {
		dying := claim.Between(c.Evidence.Corrected(n, process.Died.At), c.Evidence.Corrected(n, process.End()))
		c.add(n, Interval{Span: dying, Condition: chronicle.Stopping})
	}
}

// detectionTime is how long Cassandra's failure detector waits before it marks a silent peer as down. We recorded 18 to
// 20 s.
const detectionTime = 20_000_000

// markUndetected marks a node's state as unknown for the time in which the failure detector may have been waiting. It
// needs the nodes' tracks.
func (c *cluster) markUndetected() {
	if !c.isRing() {
		return
	}
	for _, n := range c.Members {
		for _, i := range c.Nodes[n] {
			if !i.Absent() || !c.Evidence.NoticedByDetector(claim.Nodes{n}, i.From) {
				continue
			}
			from := i.From.At - detectionTime
			if last := c.Evidence.Own(n).Before(i.From.At).Last(); last != nil && i.Condition == chronicle.Down {
				from = max(from, last.At)
			}
			c.add(n, Interval{Span: claim.Between(from, i.From.At), Condition: chronicle.Unknown})
		}
	}
}

var (
	leaves = evidence.Where(func(f *timeline.Fact) bool {
		return evidence.Removed(f) || f.Statement.Reason == text.ReasonLeft || f.OfGossip(text.ReasonLeaving)
	})
	asMember = evidence.Where(func(f *timeline.Fact) bool {
		return f.Kind == text.Reuses || f.OfGossip(text.ReasonFinishesJoining) || f.Statement.Reason == text.ReasonServes
	})
	joinSteps = evidence.Where(func(f *timeline.Fact) bool { return f.OfGossip(text.ReasonJoining) })
)

// Away is a time in which a node of a ring is known not to have answered as a replica.
type Away struct {
	Node roster.NodeIndex
	corrected.Span
}

// Overlap is a time in which the same two or more nodes of a ring were all away.
type Overlap struct {
	claim.Claim
	Away []Away
}

// timesAway reads from a node's track when it was away. The result is in order of time.
func (c *cluster) timesAway(n roster.NodeIndex) (all []Away) {
	isKnownToPeers := len(c.Evidence.Reported(roster.None, n, evidence.Ups))+len(c.Evidence.Reported(roster.None, n, evidence.Downs)) > 0
	if !isKnownToPeers && len(c.Evidence.Stated(n, asMember)) == 0 {
		return nil
	}
	for k, i := range c.Nodes[n] {
		isFirstStart := i.Condition == chronicle.Starting && (k == 0 || !c.Nodes[n][k-1].Absent())
		mayHaveRun := i.From.Bound == claim.Lower
		if !i.Absent() || isFirstStart || mayHaveRun {
			continue
		}
		a := Away{Node: n, Span: corrected.Span{From: i.From.At, To: c.knownAwayUntil(n, i)}}
		if last := len(all) - 1; last >= 0 && all[last].To == a.From {
			all[last].To = max(a.From, a.To)
		} else if a.From < a.To {
			all = append(all, a)
		}
	}
	return all
}

// knownAwayUntil returns until when the ring missed a node in one of its intervals. A starting node is a replica before
// it accepts clients, and one that has left the ring is missed by nobody.
func (c *cluster) knownAwayUntil(n roster.NodeIndex, i Interval) corrected.Time {
	from, to := i.From.At, i.To.At
	if i.Open {
		to = c.countedDownUntil(n, from)
	}
	if i.Condition == chronicle.Starting {
		to = c.firstInRing(n, from, to)
	}
	ownLeaves := slices.DeleteFunc(slices.Clone(c.Evidence.Stated(n, leaves).Until(from)), func(f *timeline.Fact) bool {
		return f.Peer != roster.None && f.Peer != n
	})
	for _, left := range slices.Concat(ownLeaves, c.Evidence.Reported(roster.None, n, leaves).Until(to)) {
		if joinedAgain := len(c.Evidence.Reported(roster.None, n, evidence.Ups).Within(left.At, from)) > 0; !joinedAgain {
			to = min(to, left.At)
		}
	}
	return to
}

// countedDownUntil returns the last time at which a peer is known to have counted a node as down, if that is after the
// given time.
func (c *cluster) countedDownUntil(n roster.NodeIndex, last corrected.Time) corrected.Time {
	for _, witness := range c.Evidence.Logged(n) {
		for _, v := range c.Evidence.PeerViews(witness) {
			if v.Down.Peer == n {
				last = max(last, c.Evidence.KnownUntil(v))
			}
		}
	}
	return last
}

// findOverlaps fills in c.Overlaps. It skips the final shutdown, and times that an error of the clocks could explain.
func (c *cluster) findOverlaps() {
	if !c.isRing() {
		return
	}
	var all, active []Away
	for _, n := range c.Members {
		all = append(all, c.timesAway(n)...)
	}
	sorting.SortStableFunc(all, func(a, b Away) int { return cmp.Compare(a.From, b.From) })
	for _, next := range all {
		isBack := func(a Away) bool { return a.To.Sub(next.From) < threshold.CauseEstimate }
		active = slices.DeleteFunc(append(active, next), isBack)
		if len(active) < 2 || isBack(next) || c.Causes.Calm(c.number, next.From) {
			continue
		}
		until := slices.MinFunc(active, func(a, b Away) int { return cmp.Compare(a.To, b.To) }).To
		c.Overlaps = append(c.Overlaps, Overlap{Claim: c.awayAtOnce(active, next.From, until), Away: slices.Clone(active)})
	}
}

func (c *cluster) awayAtOnce(away []Away, from, to corrected.Time) claim.Claim {
	const assumedReplicas = 3
	says := claim.New(claim.AwayAtOnce).With("count", claim.Counted(len(away)))
	var joining claim.Nodes
	unreached := 0
	for _, a := range away {
		i := c.Nodes[a.Node].At(from)
		says.Nodes = append(says.Nodes, a.Node)
		says = says.By(i.Lines[:min(1, len(i.Lines))]...)
		if i.Condition == chronicle.CutOff || i.Condition == chronicle.Silent {
			unreached++
		}
		if c.wasJoining(a.Node, from) {
			joining = append(joining, a.Node)
		}
	}
	sorting.Sort(says.Nodes)
	span := claim.Span{From: claim.Moment{At: from, Bound: claim.Noticed}, To: claim.Moment{At: to, Bound: claim.Lower}}
	// Nodes that the others do not reach may still reach each other.
	mayFormQuorum := unreached > 1
	return says.Over(span).
		With("everyKey", claim.Flag(len(c.Members) == assumedReplicas && len(joining) == 0 && !mayFormQuorum)).
		With("apart", claim.Flag(mayFormQuorum)).
		With("joining", joining)
}

// wasJoining reports whether a node's own log shows a join that had not finished by the given time.
func (c *cluster) wasJoining(n roster.NodeIndex, at corrected.Time) bool {
	step := c.Evidence.Stated(n, joinSteps).Until(at).Last()
	return step != nil && len(c.Evidence.Stated(n, asMember).Within(step.At, at)) == 0
}

// awayAtEnd returns the nodes of a ring that are away when the logs end, unless they have left it, or were
// shut down along with the whole ring.
func (c *cluster) awayAtEnd() claim.Nodes {
	if !c.isRing() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.Members), func(n roster.NodeIndex) bool {
		last := c.last(n)
		hasLeft := c.knownAwayUntil(n, last) < last.From.At
		return !last.Absent() || hasLeft || c.Causes.Calm(c.number, last.From.At)
	})
}

// describeRest says what is known of each node of a ring in which no fault is seen when the logs end, but some logs are
// missing. It returns nil unless a whole log shows a node that serves.
func (c *cluster) describeRest() (all claim.Claims) {
	if !c.isRing() {
		return nil
	}
	partial := c.Evidence.NotWhole(c.Members, corrected.Span{From: c.end, To: c.end})
	well := slices.DeleteFunc(c.endingAs(chronicle.Runs), func(n roster.NodeIndex) bool {
		return slices.Contains(partial, n) || c.last(n).Trouble != "" || c.last(n).badLink || c.missedLately(n)
	})
	if len(well) == 0 {
		return nil
	}
	var up, unknown claim.Nodes
	for _, n := range c.Members {
		switch {
		case slices.Contains(well, n), c.last(n).Condition == chronicle.Removed:
		case c.isCountedUp(n, well):
			up = append(up, n)
		default:
			unknown = append(unknown, n)
		}
	}
	all = claim.Claims{
		claim.New(claim.EndNoFaultSeen).Of(well...).During(c.end, c.end),
		claim.New(claim.EndMarkedUp).Of(up...),
		claim.New(claim.EndUnknown).Of(unknown...),
	}
	return slices.DeleteFunc(all, func(says claim.Claim) bool { return len(says.Nodes) == 0 })
}

// isCountedUp reports whether the running process of one of the witnesses has marked a node as up, and no line since
// says that the node was missed or left the ring.
func (c *cluster) isCountedUp(n roster.NodeIndex, witnesses claim.Nodes) bool {
	return !c.consideredDown(n) && slices.ContainsFunc(witnesses, func(witness roster.NodeIndex) bool {
		up := c.Evidence.Reported(witness, n, evidence.Ups).Last()
		if up == nil || c.Evidence.Started(witness, up.At, c.end) {
			return false
		}
		hasLeft := len(c.Evidence.Reported(roster.None, n, leaves).After(up.At)) > 0
		return !hasLeft && c.Evidence.About(n).After(up.At).Find(timeline.MissesPeer) == nil
	})
}
