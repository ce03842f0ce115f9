package narration

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
)

// This file follows the user's requests that compete for one key of a ring.

// noteBallot makes a request the headline if its ballot has just become higher than that of the headline's request for
// the same key. The picture follows the headline, and would otherwise show only the loser.
func (n *Narrator) noteBallot(send trace.EventID) {
	e, c := &n.trace.Events[send], &n.clients
	isOfUser := func(open *call) bool { return open.workload == nil && open.coordinator == e.Node }
	if !slices.ContainsFunc(c.calls, isOfUser) {
		return
	}
	own := c.callOf(query.InvokeBehind(n.trace, send))
	if own == nil || !isOfUser(own) || e.Term <= own.ballot {
		return
	}
	isRetry := own.ballot != 0
	own.ballot = e.Term
	keyOf := func(open *call) string {
		return label.ParseOperation(n.trace.Text(n.trace.Events[open.invoke].Text)).Object
	}
	for _, rival := range c.calls {
		competes := rival != own && rival.workload == nil && rival.ballot != 0 && keyOf(rival) == keyOf(own)
		if !competes || rival.ballot >= own.ballot || rival.coordinator == own.coordinator {
			continue
		}
		if progress, _ := coordination.ProgressOf(n.trace, rival.invoke, send); progress.Step == coordination.Commit {
			continue // A quorum has accepted its value, so no ballot can take that back.
		}
		f := fact{topic: topic{kind: request, request: own.invoke}, event: own.invoke}
		f.outbids = outbidding{ballot: own.ballot, lower: rival.ballot, rival: rival.coordinator, isRetry: isRetry}
		n.announce(f, func() bool { return c.callOf(own.invoke) != nil })
		n.news.headline = n.news.find(f.topic)
		// The rival's sentence must no longer say that its ballot is the higher one.
		if it := n.news.find(topic{kind: request, request: rival.invoke}); it != nil {
			it.fact = &fact{topic: it.topic, event: it.event, peer: it.peer}
		}
	}
}

// outbidding says that a request has a higher ballot than the one of another coordinator.
type outbidding struct {
	ballot, lower uint32
	rival         trace.NodeID
	isRetry       bool // whether the coordinator has tried a lower ballot for the request before
}

func (w wording) outbidding(o outbidding) string {
	if o.rival == 0 {
		return ""
	}
	if o.isRetry {
		return fmt.Sprintf("The coordinator's next ballot, %d, is higher than %s's %d.", o.ballot, w.trace.Node(o.rival).Name, o.lower)
	}
	return fmt.Sprintf("Its ballot %d is higher than %s's %d.", o.ballot, w.trace.Node(o.rival).Name, o.lower)
}
