package narration

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// This file tells what a cluster throws away: entries that were never committed, the data of replaced replicas, and the
// servers that a master knew only in its memory.

// noteTruncation announces that a master or a member has dropped entries. A tablet's log is not shown.
func (n *Narrator) noteTruncation(g *group, id trace.EventID) {
	e := &n.trace.Events[id]
	isBySnapshot := e.Cause != trace.NoEvent && vocab.Restores(n.trace.Text(n.trace.Events[e.Cause].Text))
	if g != n.cluster.main || isBySnapshot {
		return
	}
	f := fact{topic: topic{kind: truncated, node: e.Node}, event: id, droppedAt: e.Index}
	next := uint64(0) // An entry may have been written more than once, and only the last version was dropped.
	for _, earlier := range slices.Backward(n.trace.Events[:id]) {
		isDropped := earlier.Kind == trace.Append && earlier.Node == e.Node && earlier.Group == e.Group
		if !isDropped || next != 0 && earlier.Index >= next {
			continue
		}
		name := n.nameOfEntry(e.Group, vocab.EntryID{Term: uint64(earlier.Term), Index: earlier.Index})
		if name != "" && name != vocab.NoOp && earlier.Index >= e.Index {
			f.dropped, f.droppedAt = slices.Insert(f.dropped, 0, name), earlier.Index
		}
		if next = earlier.Index; next <= e.Index {
			break
		}
	}
	if len(f.dropped) > 0 || n.isQuiet() {
		n.announce(f, always)
	}
}

func (n *Narrator) nameOfEntry(g trace.GroupID, id vocab.EntryID) string {
	for _, a := range slices.Backward(n.trace.Annotations()[:n.annotations]) {
		if named, isName := a.Value.(vocab.EntryName); isName && a.Group == g && named.EntryID == id {
			return named.Name
		}
	}
	return ""
}

// noteTombstones announces the replicas whose data has been deleted since the last call, although their tablets live on.
func (n *Narrator) noteTombstones() {
	c := &n.cluster
	for _, r := range c.tombstoned {
		if g := c.group(r.group); c.exists(g) {
			f := fact{topic: topic{kind: tombstoned, group: g.name, node: r.server}}
			n.announce(f, func() bool { return c.exists(g) && !g.members[r.server].stored && g.members[r.server].copy == nil })
		}
	}
	c.tombstoned = nil
}

func (w wording) droppedEntries(f *fact) string {
	const reason = "never committed, and the new leader's log differs."
	switch len(f.dropped) {
	case 0:
		return fmt.Sprintf("%s %s the end of its log. That was %s", w.name(f.node), drops, reason)
	case 1:
		return fmt.Sprintf("%s %s “%s” from its log. It was %s", w.name(f.node), drops, f.dropped[0], reason)
	}
	return fmt.Sprintf("%s %s “%s” and %s from its log. They were %s",
		w.name(f.node), drops, f.dropped[0], trace.Counted(len(f.dropped)-1, "later change"), reason)
}

func (w wording) tombstones(s story) string {
	return fmt.Sprintf("%s deletes its data of %s, where it is no longer a member. It keeps only %s.",
		w.name(s[0].node), w.groups(s.groups()), inflect(len(s) > 1, "a tombstone", "tombstones"))
}

// forgotten returns a sentence about the servers that a restarted master no longer knows, or "".
func (w wording) forgotten(f *fact) string {
	if len(f.forgotten) == 0 {
		return ""
	}
	return fmt.Sprintf(" It has forgotten %s, which %s registered.", w.names(f.forgotten),
		inflect(len(f.forgotten) > 1, "has not", "have not"))
}
