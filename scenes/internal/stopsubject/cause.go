package stopsubject

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/condition"
)

// matches reports whether an event sends a message that a line "point" describes.
func (p Resolved) matches(t *trace.Trace, send trace.EventID) bool {
	e := &t.Events[send]
	between := (p.From == 0 || e.Node == p.From) && (p.To == 0 || e.Peer == p.To)
	return between && e.Kind.IsSend() && strings.HasPrefix(t.Text(e.Text), p.Name)
}

// preferCause returns the message that a point with a phrase stands for, given the latest one that matches it. If the stop also points
// at a value of the receiver, and only an earlier match has set that value, the result is that earlier one. Otherwise the
// viewer would see the value change first, and its supposed cause arrive afterwards.
func (f Finder) preferCause(c *trace.Cursor, p Resolved, latest query.Subject, all []Resolved, before trace.EventID) query.Subject {
	t, cause := c.Trace(), trace.NoEvent
	for _, value := range all {
		if value.Kind != query.CellSubject || value.From != latest.Peer {
			continue
		}
		for _, cell := range condition.Cells(c.Node(value.From), value.Shelf, value.Name, t.Text) {
			send := query.MessageOf(t, changedSince(t, value.From, cell, before))
			if send != trace.NoEvent && p.matches(t, send) && t.TimeOf(send) >= f.Marks[p.Since] {
				cause = max(cause, send)
			}
		}
	}
	if cause != trace.NoEvent {
		latest.Node, latest.Event = t.Events[cause].Node, cause
	}
	return latest
}

// changedSince returns the event that gave a cell its present text, or NoEvent if that was at or before the event since.
// The cell's Source may be later, because every report sets its cells anew.
func changedSince(t *trace.Trace, node trace.NodeID, cell trace.Cell, since trace.EventID) trace.EventID {
	then := t.Cursor()
	then.Seek(since)
	isSame := func(old trace.Cell) bool {
		return old.Key == cell.Key && old.Shelf == cell.Shelf && old.Text == cell.Text
	}
	if slices.ContainsFunc(then.Node(node).Cells, isSame) {
		return trace.NoEvent
	}
	setsIt := func(change trace.Change) bool {
		isOfCell := change.Field == trace.FieldCell && change.Node == node && change.Key == cell.Key && change.Shelf == cell.Shelf
		return isOfCell && change.Value == uint64(cell.Text)
	}
	for id := since + 1; id < cell.Source; id++ {
		if slices.ContainsFunc(t.Changes(id), setsIt) {
			return id
		}
	}
	return cell.Source
}
