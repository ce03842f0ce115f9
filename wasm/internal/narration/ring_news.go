package narration

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// These are the endings of the notes that a node of a ring records about another node, or about itself.
const (
	markedDown = " is down"
	markedUp   = " is up"
	ownsRows   = " as " + string(vocab.StatusNormal)
	hasLeft    = " as " + string(vocab.StatusLeft)
)

// noteGossip announces only the first node that changes its view of another node, because all the others follow.
func (n *Narrator) noteGossip(id trace.EventID) {
	e := &n.trace.Events[id]
	text, peer := n.trace.Text(e.Text), &n.cluster.nodes[e.Peer]
	f := fact{topic: topic{node: e.Peer}, peer: e.Node, event: id}
	switch {
	case e.Peer == 0:
	case strings.HasPrefix(text, coordination.CannotJoin):
		n.cluster.nodes[e.Node].refusedFor = e.Peer
	case strings.HasSuffix(text, markedDown) && n.cluster.hearsOf(e.Node, e.Peer) && !n.cluster.isErratic():
		// The silence is over, and the next round of gossip will end this view. The news would look like a new fault.
	case strings.HasSuffix(text, markedDown) && !peer.countedDown:
		f.kind, peer.countedDown = countedDown, true
		n.announce(f, func() bool { return peer.countedDown })
	case strings.HasSuffix(text, markedUp) && peer.countedDown:
		f.kind, peer.countedDown = countedUp, false
		n.announce(f, func() bool { return !peer.countedDown })
	case strings.HasSuffix(text, ownsRows) && e.Peer == e.Node:
		f.kind = joinedRing
		n.announce(f, always)
	case strings.HasSuffix(text, hasLeft) && e.Peer == e.Node:
		f.kind = leftRing
		n.announce(f, always)
	}
}

func (n *Narrator) noteRingAnnotation(a *trace.Annotation) {
	c := &n.cluster
	switch value := a.Value.(type) {
	case coordination.Progress:
		n.noteFinish(value)
		if value.Step == coordination.Sent && vocab.FromWorkload(n.trace, value.Invoke) {
			c.nodes[a.Node].workloadKey, c.nodes[a.Node].keepsCoordinator = value.Key, value.Named
			n.hadWorkload = true
		}
	case coordination.Suspicion:
		t := timer{kind: countedDownTimer, at: value.At, server: value.Peer, master: a.Node}
		isOlder := func(old timer) bool { return old.server == t.server && old.master == t.master }
		c.suspicions = slices.DeleteFunc(c.suspicions, isOlder)
		if !c.hearsOf(t.master, t.server) {
			c.suspicions, c.changed = append(c.suspicions, t), true
		}
	case coordination.Overdue:
		isOlder := func(old timer) bool { return old.server == value.Node && old.master == a.Node }
		t := timer{kind: leavingTimer, at: value.LeftAt, server: value.Node, master: a.Node}
		c.suspicions, c.changed = append(slices.DeleteFunc(c.suspicions, isOlder), t), true
	case coordination.AllHints:
		c.hints, c.changed = value.Kept, true
	case coordination.HintsDelivered:
		n.noteHints(value, a.Event)
	case coordination.JoinRefused:
		c.nodes[a.Node].refusedFor = value.Moving
	}
}

// noteHints announces a delivery of hints. One sentence adds up those of all holders, so it must not include an earlier
// dispatch.
func (n *Narrator) noteHints(hints coordination.HintsDelivered, id trace.EventID) {
	replica, round := &n.cluster.nodes[hints.Replica], coordination.NextDispatch(n.step.at)
	replica.hintRounds = appendNew(replica.hintRounds, round)
	about := topic{kind: hintsDelivered, node: hints.Holder, replica: hints.Replica}
	f := fact{topic: about, event: id, count: hints.Count, again: replica.gotHintsBefore(n.step.at)}
	if answer := query.MessageOf(n.trace, id); answer != trace.NoEvent {
		f.message = vocab.RequestOf(n.trace, answer)
	}
	n.announce(f, func() bool { return slices.Max(replica.hintRounds) == round })
}

// noteDetours announces the extra work of a workload's request. A user's request already has a sentence for that.
func (n *Narrator) noteDetours(end trace.EventID) {
	if len(n.cluster.keys) == 0 {
		return
	}
	if p, _ := coordination.AtEnd(n.trace, end); p.Any() && p.Step != coordination.Unavailable {
		n.announce(fact{topic: topic{kind: detour}, event: end}, n.until(n.step.at+recentTime/2))
	}
}

// detours returns a sentence about the extra work that a finished request needed, or "".
func (w wording) detours(end trace.EventID) string {
	e := &w.trace.Events[end]
	if e.Kind != trace.Return {
		return ""
	}
	p, _ := coordination.AtEnd(w.trace, end)
	var clauses []string
	if p.RefusedBy != 0 {
		clauses = append(clauses, "had first been refused by "+w.name(p.RefusedBy)+" for lack of a quorum")
	}
	if p.Rival != 0 {
		rival := map[bool]string{true: "write", false: "read"}[p.RivalWrites]
		clauses = append(clauses, fmt.Sprintf("contended with a %s at %s", rival, w.name(p.Rival)))
	}
	if p.Completed != "" {
		clauses = append(clauses, "first completed an unfinished write of "+p.Completed)
	}
	if len(p.Refreshed) > 0 {
		clauses = append(clauses, "sent "+w.names(p.Refreshed)+" a missing commit")
	}
	if len(p.Repaired) > 0 {
		clauses = append(clauses, "repaired the old row on "+w.names(p.Repaired))
	}
	subject := "This write"
	switch {
	case len(clauses) == 0:
		return ""
	case vocab.FromWorkload(w.trace, end):
		subject = "A write at " + w.name(p.Coordinator)
	case trace.ParseOperation(w.trace.Text(w.trace.Events[e.Cause].Text)).Reads():
		subject = "This read"
	}
	return subject + " " + prose.And(clauses) + "."
}

// waitInTurn says which share of a workload's requests waits at a node that does not answer, and until when. It returns
// "" for any other outage.
func (w wording) waitInTurn(f *fact) string {
	state := map[obstacle]string{serverPaused: "is paused", serverUnreached: "is out of reach"}[f.obstacle]
	ordinals := []string{2: "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth", "11th", "12th"}
	p, _ := coordination.ProgressOf(w.trace, f.event, f.event)
	if state == "" || p.InTurn < 2 || p.InTurn >= len(ordinals) || p.Coordinator != f.peer {
		return ""
	}
	// The sentence stays for seconds, so it leaves the countdown to the timer.
	return fmt.Sprintf("Writes are stuck at %s, which %s. Every %s one waits there, until the client's heartbeat fails.",
		w.name(f.peer), state, ordinals[p.InTurn])
}

// exitOfJoiner says why a new node has ended its own process.
func (w wording) exitOfJoiner(exit *trace.Event, because trace.NodeID) string {
	node, peer := w.name(exit.Node), w.name(because)
	if strings.HasPrefix(w.trace.Text(w.trace.Events[exit.Cause].Text), coordination.CannotJoin) {
		return fmt.Sprintf("%s exits, as it needs rows from %s, which is down. "+
			"It stays a pending replica for five minutes.", node, peer)
	}
	return fmt.Sprintf("%s refuses to join, and exits: %s is still joining or leaving the ring.", node, peer)
}

func (w wording) deliveredHints(s story) string {
	count := 0
	for _, f := range s {
		count += f.count
	}
	write := "write"
	if s[0].again {
		write = "more write"
	}
	return fmt.Sprintf("%s gets %s that it had not confirmed. %s had kept %s.", w.name(s[0].replica),
		trace.Counted(count, write), w.names(s.sortedNodes()), inflect(count > 1, "it as a hint", "them as hints"))
}

func (w wording) keys(groups []groupName) string {
	if len(groups) > mostListed {
		return trace.Counted(len(groups), "key")
	}
	var keys []string
	for _, g := range sorting.SortedFunc(slices.Values(groups), compareGroups) {
		keys = append(keys, g.key)
	}
	return inflect(len(keys) > 1, "key ", "keys ") + prose.And(keys)
}

// majority returns the system's own word for enough voters or replicas.
func (w wording) majority() string {
	if vocab.TraitsOf(w.trace).Ring {
		return "quorum"
	}
	return "majority"
}

func (w wording) weakKeys(t trouble) string {
	text := w.groupsThat(t.groups, "has", "have") + " a quorum"
	if t.spare == 0 {
		return text + ", but one more lost replica could end that."
	}
	return text + ", with " + trace.Counted(t.spare, "replica") + " to spare."
}
