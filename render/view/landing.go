package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/transition"
	"tabletop/render/view/internal/viewmodel"
)

// Landing is the motion of a value from the label of a message to the disk that has stored it. It is the part of a Step
// that a live run can play too, because it needs no knowledge of the future.
type Landing struct {
	Request    trace.EventID // Request is the message that has brought the value.
	transition *transition.Transition
}

// Landings returns the motions for what the disks have stored of the narrated change since an event.
func (m *Model) Landings(since trace.EventID, size draw.Point) (all []Landing) {
	const mostEvents = 64 // Each message takes two pictures, so a fast run shows only the last ones.
	r, t, now := m.request(), m.Cursor.Trace(), m.Cursor.Event()
	if !r.FollowsChange() {
		return nil
	}
	for id := max(since, now-mostEvents) + 1; id <= now; id++ {
		e := &t.Events[id]
		readsRequest := e.Kind == trace.Receive && e.Cause >= 0 && t.Events[e.Cause].Kind == trace.Request
		// A tablet server's report only prompts a master to write, and a message between replicas has no label.
		if !readsRequest || t.Node(e.Peer).Kind == trace.TabletServer || r.Prominence(e.Cause) != query.Shown {
			continue
		}
		before := m.pictureWith(id-1, size, viewmodel.Flight{Send: e.Cause, Progress: 1})
		after := m.pictureWith(min(now, t.At(e.At)), size)
		if motion := unpacking(e, before, after); len(motion.Transfers) > 0 {
			all = append(all, Landing{Request: e.Cause, transition: transition.Over(before, motion)})
		}
	}
	return all
}

// pictureWith returns the picture after an event, with only the given messages.
func (m *Model) pictureWith(event trace.EventID, size draw.Point, messages ...viewmodel.Flight) *transition.Picture {
	then := *m
	then.Cursor, then.playback = m.Cursor.Trace().Cursor(), &viewmodel.Playback{Messages: messages, Bare: true}
	then.Cursor.Seek(event)
	picture, _ := then.picture(size)
	return picture
}

// unpacking returns the motion of new entries or replicas from a message's label to the node that has read it.
func unpacking(read *trace.Event, before, after *transition.Picture) (motion transition.Motion) {
	label := query.Subject{Kind: query.MessageSubject, Node: read.Peer, Event: read.Cause}
	if before.Where(label).Empty() {
		return motion
	}
	isServer := after.Board.Trace().Node(read.Node).Kind == trace.TabletServer
	for item := range after.Board.Items() {
		isStored := item.Kind == query.EntrySubject || item.Kind == query.CellSubject && isServer
		if item.Node == read.Node && isStored && after.Cut(item).SaysMoreThan(before.Cut(item)) {
			motion.Transfers = append(motion.Transfers, transition.Transfer{From: label, Value: after.Cut(item)})
		}
	}
	return motion
}

// Draw moves the value within a display list that has the stage. Part goes from 0 at the label to 1 at the disk.
func (x Landing) Draw(l *draw.List, part float32) { x.transition.DrawOver(l, part) }
