package narration

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"tabletop/engine/trace"
)

// This file keeps outages in the headline, and says what must happen for them to end.

const (
	// lastingTime is how long an outage must last to take the headline. An ordinary failover is over sooner.
	lastingTime = 2 * second
	// interruptionTime is the longest time for which fresh news may replace an ongoing outage as the headline.
	interruptionTime = 3 * second
)

// isHarm reports whether a fact says that requests cannot succeed now.
func (f *fact) isHarm() bool {
	return f.kind == noMajority || slices.ContainsFunc(f.costs, func(c cost) bool { return !c.over })
}

func (f *fact) isLastingHarm() bool {
	return f.kind == noMajority || slices.ContainsFunc(f.costs, func(c cost) bool { return c.lasting })
}

// shownHeadline returns the fact to show as the headline, or nil if there is none. Normally that is the latest news. If
// an outage has lasted a while, the worst such outage is shown instead. Only a user's action, or news that clients
// notice, may interrupt that for a moment. The second result is when that moment ends, or never.
func (n *Narrator) shownHeadline(now trace.Time) (*fact, trace.Time) {
	latest := n.news.headline
	if !slices.Contains(n.news.items, latest) {
		return nil, never
	}
	var gravest *fact
	for _, it := range n.news.items {
		if it.isLastingHarm() && (gravest == nil || compareHarms(it.fact, gravest) < 0) {
			gravest = it.fact
		}
	}
	if gravest == nil {
		return latest.fact, never
	}
	mayInterrupt := latest.kind.isMove() || latest.kind.isFeltByClients() && !latest.isHarm()
	freshUntil := min(n.news.heldUntil, latest.since+interruptionTime)
	if mayInterrupt && now < freshUntil {
		return latest.fact, freshUntil
	}
	return gravest, never
}

// compareHarms orders harms by priority. A harm that has affected requests comes before one that has not yet, and then
// a lost majority comes before other kinds.
func compareHarms(a, b *fact) int {
	isFelt := func(f *fact) int { return min(1, len(f.costs)) }
	return cmp.Or(cmp.Compare(isFelt(b), isFelt(a)), cmp.Compare(a.kind, b.kind), compareGroups(a.group, b.group))
}

// remedy is what a group without a majority needs in order to recover. The zero value gives no advice, because the
// group may recover by itself.
type remedy struct {
	kind  remedyKind
	count int // how many of the nodes are needed
	nodes []trace.NodeID
}

type remedyKind uint8

const (
	noRemedy remedyKind = iota
	backup
	forcedRepair
	nodesBack
	nodesConnected
)

// remedyFor returns what a group needs to regain its majority. In raft, replacing a voter needs a majority too, so only
// the current voters can help.
func (c *cluster) remedyFor(g *group) remedy {
	var intact, down []trace.NodeID
	for _, v := range g.voters {
		switch c.absence(g, v) {
		case wiped:
			continue
		// Give no advice, because the group may recover by itself: even a tombstoned replica votes, and a leader would
		// send it a copy.
		case opening, lacksReplica:
			return remedy{}
		case crashed, paused, notStarted:
			down = append(down, v.node)
		}
		intact = append(intact, v.node)
	}
	slices.Sort(intact)
	slices.Sort(down)
	hasCutLink := func(a trace.NodeID) bool {
		return slices.ContainsFunc(intact, func(b trace.NodeID) bool { return !c.linked(a, b) })
	}
	majority := len(g.voters)/2 + 1
	switch {
	case len(intact) == 0 && len(g.nonVoters) == 0:
		return remedy{kind: backup}
	case len(intact) < majority:
		return remedy{kind: forcedRepair}
	case slices.ContainsFunc(intact, hasCutLink):
		return remedy{kind: nodesConnected, count: majority, nodes: intact}
	}
	return remedy{kind: nodesBack, count: majority - len(g.working), nodes: down}
}

// remedies returns a sentence for each remedy that the facts call for, the most drastic first.
func (w wording) remedies(facts []*fact) (sentences []string) {
	facts = slices.DeleteFunc(slices.Clone(facts), func(f *fact) bool { return f.remedy.kind == noRemedy })
	slices.SortStableFunc(facts, func(a, b *fact) int { return cmp.Compare(a.remedy.kind, b.remedy.kind) })
	for _, f := range facts {
		var alike story
		for _, other := range facts {
			if shareSentence(f, other) && reflect.DeepEqual(f.remedy, other.remedy) {
				alike = append(alike, other)
			}
		}
		sentences = appendNew(sentences, w.remedy(f.remedy, alike.groups()))
	}
	return sentences
}

func (w wording) remedy(r remedy, groups []groupName) string {
	switch r.kind {
	case backup:
		return fmt.Sprintf("Only a backup can bring %s back.", w.groups(groups))
	case forcedRepair:
		return fmt.Sprintf("Only an operator's forced repair can bring %s back.", w.groups(groups))
	}
	nodes := w.names(r.nodes)
	switch {
	case r.count == len(r.nodes):
	case r.count == 1 && len(r.nodes) <= mostListed:
		nodes = w.namesWith("or", r.nodes)
	default:
		nodes = fmt.Sprintf("%d of %s", r.count, nodes)
	}
	need := w.groupsThat(groups, "needs", "need")
	if r.kind == nodesConnected {
		return fmt.Sprintf("%s %s running and connected.", need, nodes)
	}
	return fmt.Sprintf("%s %s back.", need, nodes)
}
