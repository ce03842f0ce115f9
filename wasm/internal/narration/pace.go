package narration

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// campaignsShown is how many of a group's campaigns are shown in detail after each command. A node without a majority
// campaigns for ever.
const campaignsShown = 3

// Slows reports whether time should slow down while a message is on the wire.
func (n *Narrator) Slows(send trace.EventID) bool {
	_, found := slices.BinarySearch(n.slowed, send)
	return found
}

// SlowsBehind reports whether such a message has been sent behind an event.
func (n *Narrator) SlowsBehind(event trace.EventID) bool {
	return len(n.slowed) > 0 && n.slowed[len(n.slowed)-1] > event
}

func (n *Narrator) deservesSlowMotion(send trace.EventID, followed bool) bool {
	return (followed || n.changesCluster(send)) && query.ProminenceOf(n.trace, send, trace.NoEvent) == query.Shown
}

// servesUser reports whether an event helps to carry out a request of the user's. A client that is refused again and
// again is no longer followed, because it may try a hundred times during one election.
func (n *Narrator) servesUser(id trace.EventID) bool {
	const refusalsShown = 2
	isFollowed := func(open *call) bool { return open != nil && open.account == nil && open.refusals <= refusalsShown }
	if !slices.ContainsFunc(n.clients.calls, isFollowed) {
		return false
	}
	// A master gives its orders for a new table from a background task, so they have no Invoke behind them.
	e := &n.trace.Events[id]
	isOrder := e.Kind == trace.Request && n.trace.Node(e.Node).Kind == trace.Master && slices.Contains(n.cluster.servers, e.Peer)
	if isOrder && n.cluster.reaches(e.Node, e.Peer) {
		return true
	}
	return isFollowed(n.clients.callOf(query.InvokeBehind(n.trace, id)))
}

// changesCluster picks the few messages that show an election, a rebuilt memory or a copy in a busy cluster.
func (n *Narrator) changesCluster(send trace.EventID) bool {
	c, e := &n.cluster, &n.trace.Events[send]
	asked := &n.trace.Events[vocab.RequestOf(n.trace, send)]
	if asked.Kind != trace.Request || !c.reaches(e.Node, e.Peer) {
		return false
	}
	switch vocab.KindOf(n.trace, asked) {
	case vocab.Vote:
		g := c.group(asked.Group)
		isOfNewTablet := g != c.main && g.elected == 0
		return !isOfNewTablet && g.campaigns <= campaignsShown && g.members[asked.Node].role == trace.Candidate
	case vocab.Register:
		return e == asked
	case vocab.FullReport:
		return e == asked && e.Peer == c.main.leader
	}
	label := n.trace.Text(asked.Text)
	return strings.HasPrefix(label, vocab.FetchLabel) || label == vocab.HandOverLabel && e == asked
}
