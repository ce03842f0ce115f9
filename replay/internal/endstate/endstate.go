// Package endstate is the stage of an import that says how each cluster stands when its logs end: who leads, what is
// down, and why Kudu does not recover by itself. It is a view of the stages before it, and finds no fault of its own.
package endstate

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/leadership"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/tables"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
)

// State is a cluster when its logs end.
type State struct {
	Leader     roster.NodeIndex // None if none is known to lead
	Leaderless *bool            // nil where the logs cannot tell
	Down       claim.Nodes
	Obstacles  []Obstacle  // the gravest first
	Early      claim.Nodes // of Kudu, whose logs end before the others
	Says       claim.Claim
}

// Obstacle is a harm that lasts, with what keeps it from healing. Its nodes are those that are missing.
type Obstacle struct {
	claim.Claim
	Advice claim.Advice
	Outage bool // some requests cannot succeed
}

// Input is what the stages before have made.
type Input struct {
	Evidence   *evidence.Record
	Causes     *cause.Result
	Leadership *leadership.Timeline
	Tables     *tables.Result
}

// cluster is one whose state is being found.
type cluster struct {
	Input
	State
	number  int
	members claim.Nodes
	end     corrected.Time
	group   *leadership.Group // that matters most, nil without raft
	// These take no part, though their processes are not known to have ended.
	unreached, sealed, lostVote claim.Nodes
	perhapsBack, cutOff         claim.Nodes
}

// Of returns the state of each of so many clusters.
func Of(in Input, count int) []State {
	clusters := make([]cluster, count)
	for n, p := range roster.ByNode(in.Evidence.Roster.Nodes) {
		if p.Kind != trace.Client {
			clusters[p.Cluster].members = append(clusters[p.Cluster].members, n)
		}
	}
	for _, g := range in.Leadership.Groups {
		if g.Main() { // of a cluster that began anew, the last
			clusters[g.Cluster].group = g
		}
	}
	all := make([]State, count)
	for i := range clusters {
		c := &clusters[i]
		c.Input, c.number, c.Leader = in, i, roster.None
		c.find()
		all[i] = c.State
	}
	return all
}

func (c *cluster) find() {
	c.Says = claim.New(claim.AtEnd).With("state", claim.Claims{claim.New(claim.EndNoneDown)})
	if len(c.members) == 0 || len(c.Evidence.Logged(c.members[0])) == 0 {
		return
	}
	c.end = c.Evidence.End(c.members[0])
	c.findMissing()
	state := slices.Concat(c.findLeader(), c.tellMissing())
	last := len(state) - 1
	c.Says = c.Says.With("when", claim.At(c.end)).With("first", state[:last]).With("state", state[last:])
	if !c.ofKudu() || c.Causes.Calm(c.number, c.end) {
		return
	}
	c.Obstacles = slices.Concat(c.obstaclesOfMasters(), c.obstaclesOfTablets())
	outages := slices.DeleteFunc(slices.Clone(c.Obstacles), func(o Obstacle) bool { return !o.Outage })
	c.Obstacles = append(outages, slices.DeleteFunc(c.Obstacles, func(o Obstacle) bool { return o.Outage })...)
	var told claim.Claims
	for _, o := range c.Obstacles {
		if o.Kind != claim.LacksMasters || c.Leader == roster.None { // else it is said of the leader
			told = append(told, o.Claim)
		}
	}
	c.Early = slices.DeleteFunc(slices.Clone(c.members), func(n roster.NodeIndex) bool { return !c.endsEarly(n) })
	if len(c.Early) > 0 {
		told = append(told, claim.New(claim.EndLogsEarly).Of(c.Early...))
	}
	c.Says = c.Says.With("obstacles", append(told, c.unknownTablets()...))
}

func (c *cluster) ofKudu() bool { return c.Evidence.Node(c.members[0]).OfKudu() }

// findMissing sorts the members that take no part by what is known of them.
func (c *cluster) findMissing() {
	lists := map[roster.NodeIndex]*claim.Nodes{}
	for i := range c.Causes.Faults {
		if c.Causes.Faults[i].Cluster != c.number {
			continue
		}
		for _, f := range c.Causes.Faults[i].Each() {
			for _, n := range f.Had() {
				lists[n] = cmp.Or(c.listAfter(&f, n), lists[n])
			}
		}
	}
	for _, n := range c.members {
		switch end := c.Evidence.Node(n).End; {
		case c.Evidence.Removal(n, c.end) != nil && end == nil:
		case end != nil && end.Drained:
			c.unreached = append(c.unreached, n)
		case end != nil && c.mayBeBackUnseen(n, end):
			c.perhapsBack = append(c.perhapsBack, n)
		case end != nil:
			c.Down = append(c.Down, n)
		case c.Evidence.Sealed(n, c.end):
			c.sealed = append(c.sealed, n)
		case lists[n] != nil:
			*lists[n] = append(*lists[n], n)
		}
		if c.Evidence.LostVote(n, c.end) && c.Evidence.Removal(n, c.end) == nil {
			c.lostVote = append(c.lostVote, n)
		}
	}
}

// mayBeBackUnseen reports whether a node that ended may have started again in lines that are missing.
func (c *cluster) mayBeBackUnseen(n roster.NodeIndex, end *roster.ProcessEnd) bool {
	since := corrected.Span{From: end.At, To: c.end}
	if c.Evidence.Coverage(n).Omits(since) {
		return true
	}
	if c.Evidence.AnyOmits(n, since) {
		return c.Evidence.About(n).From(c.end-threshold.CauseEstimate).Find(timeline.MissesPeer) == nil
	}
	return c.Evidence.Filtered(n) && c.end.Sub(end.At) > threshold.ShutdownTime && !c.missedLately(n)
}

// missedLately reports whether others still miss a node when the logs end, or would have logged its return.
func (c *cluster) missedLately(n roster.NodeIndex) bool {
	return c.heldDown(n) || c.Evidence.About(n).From(c.end-threshold.ShutdownTime).Find(timeline.MissesPeer) != nil
}

// listAfter returns the list in which a fault without an end leaves a node, nil for none.
func (c *cluster) listAfter(f *cause.Fault, n roster.NodeIndex) *claim.Nodes {
	switch {
	case int(n) >= len(c.Evidence.Roster.Nodes):
		return nil
	case f.Kind == claim.DiskPolicy && c.heldDown(n):
		return &c.Down
	case !f.Span().Open:
		return nil
	case f.Kind == claim.CutOff && (c.heldDown(n) || c.end.Sub(f.To()) < threshold.CauseEstimate):
		return &c.cutOff
	}
	since := corrected.Span{From: f.From() + threshold.ShutdownTime, To: c.end}
	heard := c.Evidence.About(n).After(f.To()).Find(c.Evidence.ShowsUp) != nil
	if heard || c.Evidence.Wrote(n, since) && f.Kind != claim.Paused {
		return nil
	}
	lasts := f.Holds || !c.ofKudu() && c.end.Sub(f.To()) < threshold.ShutdownTime && c.missedLately(n)
	var list *claim.Nodes
	switch f.Kind {
	case claim.LostContact, claim.ShutDown, claim.HandedOverAndStopped, claim.StoppedAsPrepared:
		list = &c.Down
	case claim.StoppedAnswering, claim.NeverAnswered, claim.DidNotAnswer, claim.Paused, claim.Silent:
		list = &c.unreached
	case claim.MessagesLost:
		lasts = false
	default:
		return nil
	}
	if !lasts || c.Evidence.AnyOmits(n, corrected.Span{From: f.To(), To: c.end}) && !c.heldDown(n) {
		return &c.perhapsBack
	}
	return list
}

func (c *cluster) tellMissing() (all claim.Claims) {
	tell := func(kind claim.Kind, nodes claim.Nodes) {
		if len(nodes) > 0 {
			all = append(all, claim.New(kind).Of(nodes...))
		}
	}
	tell(claim.NowDown, c.Down)
	tell(claim.EndUnreached, c.unreached)
	tell(claim.EndCutOff, c.cutOff)
	tell(claim.NowSealed, c.sealed)
	tell(claim.EndPerhapsBack, c.perhapsBack)
	if len(all) == 0 {
		return claim.Claims{claim.New(claim.EndNoneDown)}
	}
	return all
}

func (c *cluster) isMissing(n roster.NodeIndex) bool {
	return slices.Contains(slices.Concat(c.Down, c.unreached, c.sealed, c.lostVote), n)
}

// heldDown reports whether another member holds a node to be down when the logs end.
func (c *cluster) heldDown(n roster.NodeIndex) bool {
	open := func(v *evidence.PeerView) bool { return v.Down.Peer == n && v.End == evidence.Open }
	return slices.ContainsFunc(c.members, func(m roster.NodeIndex) bool {
		return c.Evidence.Covers(m, c.end) && slices.ContainsFunc(c.Evidence.PeerViews(m), open)
	})
}

// endsEarly reports whether a node may still run, and its log does not tell what it does.
func (c *cluster) endsEarly(n roster.NodeIndex) bool {
	return c.Evidence.Coverage(n).EndsEarly && !slices.Contains(c.Down, n)
}
