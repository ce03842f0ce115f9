package narration

import (
	"cmp"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// This file follows a member from its return after a pause, a crash or a cut, until it has the leader's log.

// absence is what a member has missed while it was away from its leader.
type absence struct {
	last   entryID // the last entry of the member's log
	isAway bool    // whether the member has been away, and has not caught up since
	// target is the last entry that the leader had when the member first heard from it again. Its index is 0 until then.
	target entryID
	got    int // how many entries up to target the member has got since, and had missed
	// witnessed is the term of the first leader that was elected since the member's return, or 0. The member has missed none
	// of that leader's entries.
	witnessed uint32
	// delivery is the message with the first of those entries.
	delivery trace.EventID
	// lastAppend is the leader's latest request to append. A member that reads several messages before it writes its log may
	// have read another's last, so the cause of the write does not say who has sent the entries.
	lastAppend trace.EventID
}

// restart forgets what the member has got so far.
func (a *absence) restart(isAway bool) { *a = absence{last: a.last, isAway: isAway} }

// noteAbsences finds the members that cannot hear from the last elected leader. Those that are about to replace a leader which
// is cut off miss nothing.
func (n *Narrator) noteAbsences(g *group) {
	for _, v := range g.voters {
		isCutOff := !n.cluster.linked(g.elected, v.node) && (g.leader != 0 || g.lacksMajority)
		if g.elected != 0 && (isCutOff || !n.cluster.runs(v.node)) {
			g.members[v.node].restart(true)
		}
	}
}

func (n *Narrator) followReturns(id trace.EventID) {
	e := &n.trace.Events[id]
	switch e.Kind {
	case trace.Elected:
		g := n.cluster.group(e.Group)
		for _, v := range g.voters {
			if m := &g.members[v.node]; m.isAway && n.cluster.reaches(e.Node, v.node) {
				m.witnessed = cmp.Or(m.witnessed, e.Term)
			}
		}
	case trace.Append:
		g := n.cluster.group(e.Group)
		m := &g.members[e.Node]
		m.last = entryID{group: e.Group, term: e.Term, index: e.Index}
		m.isAway = m.isAway && !(m.leads() && g.elected == e.Node)
		if m.isAway && e.Index <= m.target.index {
			if m.witnessed == 0 || e.Term < m.witnessed {
				m.got, m.delivery = m.got+1, cmp.Or(m.delivery, m.lastAppend)
			}
			n.noteCaughtUp(g, e.Node, id)
		}
	case trace.Receive:
		sent := &n.trace.Events[e.Cause]
		g := n.cluster.group(sent.Group)
		m := &g.members[e.Node]
		isFromLeader := sent.Node == g.elected && g.members[sent.Node].leads() && uint64(sent.Term) >= g.term
		if !m.isAway || !isFromLeader || !isReplication(n.trace, sent) || !n.cluster.reaches(sent.Node, e.Node) {
			return
		}
		if sent.Kind != trace.Heartbeat {
			m.lastAppend = e.Cause
		}
		if m.target.index == 0 || uint64(m.target.term) < g.term && m.got == 0 {
			m.target = g.members[sent.Node].last
		}
		n.noteCaughtUp(g, e.Node, id)
	}
}

func isReplication(t *trace.Trace, sent *trace.Event) bool {
	return sent.Kind == trace.Heartbeat || sent.Kind == trace.Request && vocab.KindOf(t, sent) == vocab.Append
}

// noteCaughtUp announces that a member is back, if its log has reached the target.
func (n *Narrator) noteCaughtUp(g *group, node trace.NodeID, id trace.EventID) {
	m, leader := &g.members[node], g.elected
	if m.last != m.target || !n.cluster.exists(g) {
		return
	}
	f := fact{topic: topic{kind: rejoined, group: g.name, node: node}, event: id, peer: leader, count: m.got}
	f.message = m.delivery
	if e := &n.trace.Events[id]; e.Kind == trace.Receive && f.count == 0 {
		f.message = e.Cause
	}
	sawElection := m.witnessed != 0
	m.restart(false)
	if f.count == 0 && (g.name.isTablet() || sawElection) { // The news of a healthy tablet or of a new leader says as much.
		return
	}
	n.announce(f, func() bool { return g.elected == leader && g.members[leader].leads() && !m.isAway })
	if g == n.cluster.main { // The picture has no room for a message between the replicas of each tablet.
		n.showCause(f.message)
	}
}

// judgePastReturns puts a member's catching up into the past, if it has had to wait for the headline. The logs have long been
// equal then, and an arrow would look like a new message.
func (n *Narrator) judgePastReturns() {
	for _, it := range n.news.items {
		if it.kind == rejoined && it.count > 0 && it.awaits && !it.isPast && !n.until(it.since+presentTime)() {
			f := *it.fact
			f.isPast, f.message = true, 0
			it.fact = &f
		}
	}
}

// These words stand both in a sentence and in its subjects.
const (
	hearsOf   = "hears of"
	catchesUp = "catches up"
	follows   = "follows"
)

func (w wording) rejoining(s story) string {
	node, leader, missed := w.name(s[0].node), w.name(s[0].peer), 0
	for _, f := range s {
		missed += f.count
	}
	entries := fmt.Sprintf("the %d entries", missed)
	if missed == 1 {
		entries = "the entry"
	}
	switch {
	case s[0].isPast && s[0].group.isTablet():
		return fmt.Sprintf("%s has caught up on %s: it got %s that it missed.", node, w.groups(s.groups()), entries)
	case s[0].isPast:
		return fmt.Sprintf("%s has caught up: the leader %s sent it %s that it missed.", node, leader, entries)
	case s[0].group.isTablet():
		return fmt.Sprintf("%s %s on %s: it gets %s that it missed.", node, catchesUp, w.groups(s.groups()), entries)
	case missed == 0:
		return fmt.Sprintf("%s %s the leader %s again, and has missed no entry.", node, follows, leader)
	}
	return fmt.Sprintf("%s %s: the leader %s sends it %s that it missed.", node, catchesUp, leader, entries)
}

// newsOfTerm describes how a former leader learns that it has been replaced.
func (w wording) newsOfTerm(s story) string {
	f, node := s[0], w.name(s[0].node)
	if f.group.isTablet() || f.message == 0 {
		return fmt.Sprintf("%s %s a later term, and stops leading %s.", node, hearsOf, w.groups(s.groups()))
	}
	sent := &w.trace.Events[f.message]
	return fmt.Sprintf("%s %s term %d from %s, and steps down.", node, hearsOf, f.count, w.name(sent.Node))
}

// subjectsOfMessages returns the messages that have brought some facts about.
func (w wording) subjectsOfMessages(s story, phrase string) (all []query.Subject) {
	for _, f := range s {
		if sent := &w.trace.Events[f.message]; f.message != 0 {
			subject := query.Subject{Kind: query.MessageSubject, Node: sent.Node, Peer: sent.Peer, Event: f.message, Phrase: phrase}
			if f.kind == deposed {
				subject.Words = fmt.Sprintf("“term %d”", f.count)
			} else if f.count > 1 {
				subject.Words = fmt.Sprintf("“%d missed entries”", f.count)
			}
			all = append(all, subject)
		}
	}
	return all
}
