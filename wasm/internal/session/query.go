package session

import (
	"fmt"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/menu"
	"tabletop/wasm/internal/protocol"
)

// Hit returns what lies under a point of the stage.
func (s *Session) Hit(x, y float32) (target protocol.Target) {
	if s.player == nil {
		return target
	}
	t, at, d := s.Trace(), s.unscaled(draw.Point{X: s.folded(x), Y: y}), &s.drawn
	if s.folded(x) != x {
		if d = &s.beside.drawn; s.beside.recorded { // its nodes are not those of the run
			return target
		}
	}
	if d.layout.Diagram.Contains(at) {
		return protocol.Target{Text: d.model.DiagramAt(d.layout, at)}
	}
	hit := d.model.Hit(d.layout, at)
	switch {
	case hit.Node != 0:
		return protocol.Target{Node: t.Node(hit.Node).ID}
	case d != &s.drawn || s.captured: // the run beside this one has other messages, and logs have no inspector
		return target
	case hit.Message == trace.NoEvent:
		hit.Message = s.model.QueuedAt(s.layout, at)
	}
	if a, b := s.model.LinkAt(s.layout, at); a != 0 && hit.Message == trace.NoEvent {
		return protocol.Target{Node: t.Node(a).ID, Peer: t.Node(b).ID}
	}
	return protocol.Target{Message: ordinal(hit.Message)}
}

// LaneMessage returns the number of the message under a point of the lanes, 0 for none.
func (s *Session) LaneMessage(x, y float32) int {
	if s.player == nil || s.area.Empty() || s.captured || s.folded(x) != x {
		return 0
	}
	return ordinal(s.model.MessageAt(s.lanes, s.half(), s.zoom, draw.Point{X: x, Y: y}))
}

// Split returns the command for a line drawn across the stage, "" if all servers are on one side of it.
func (s *Session) Split(from, to draw.Point) string {
	var left, right []string
	shift := (from.X - s.folded(from.X)) / s.magnified
	from, to = s.unscaled(from), s.unscaled(to)
	for _, p := range s.layout.Places {
		switch {
		case p.Kind == trace.Client:
		case (to.X-from.X)*(p.At.Y-from.Y) < (to.Y-from.Y)*(p.At.X+shift-from.X):
			left = append(left, s.Trace().Node(p.Node).ID)
		default:
			right = append(right, s.Trace().Node(p.Node).ID)
		}
	}
	if len(right) < len(left) {
		left = right
	}
	if len(left) == 0 {
		return ""
	}
	return "split " + strings.Join(left, " ")
}

// Menus returns the verb table at the cursor. It is empty for what takes no commands.
func (s *Session) Menus() menu.Table {
	if s.offers == nil && s.finished() == nil {
		if cluster, err := engine.New(s.run().Config); err == nil {
			s.offers = s.allowed(cluster.Offers())
		}
	}
	return menu.Table{Offers: s.offers, Cursor: s.player.Cursor(), Group: s.model.Group}
}

// Messages returns the messages in flight or queued at the cursor.
func (s *Session) Messages() []protocol.Message {
	all := []protocol.Message{}
	for _, f := range s.player.Cursor().Flights() {
		m := inspect.Message(s.Trace(), f.Send)
		m.Queued = f.Arrive != trace.NoEvent
		all = append(all, m)
	}
	return all
}

// inspect puts an event into the inspector and stops the clock. Without a number it is the one that the caption tells; 0 is none.
func (s *Session) inspect(x protocol.Intent) error {
	if x.Event != nil && (*x.Event < 0 || *x.Event > len(s.Trace().Events)) {
		return fmt.Errorf("inspect: there is no event %d; valid: 1 to %d", *x.Event, len(s.Trace().Events))
	}
	s.player.Stop()
	event := s.player.Cursor().Event()
	if stop := s.player.StopNumber() - 1; x.Event != nil {
		event = numbered(*x.Event)
	} else if stop >= 0 && !s.Place().Between {
		if event = s.subject(stop); event == trace.NoEvent {
			event = s.run().Stops[stop].Event
		}
	}
	if s.model.Inspected = nil; event != trace.NoEvent {
		s.model.Inspected = &event
	}
	return nil
}

// Inspection returns what the inspector shows, nil for nothing.
func (s *Session) Inspection() *protocol.Inspection {
	if s.model.Inspected == nil {
		return nil
	}
	return new(inspect.Event(s.Trace(), s.run().Findings, *s.model.Inspected))
}

// nextSend goes to the next event that sends a message: it is on the wire for too short a time to be caught by playing.
func (s *Session) nextSend(protocol.Intent) error {
	s.player.Stop()
	next := ordinal(s.player.Cursor().Event())
	found := func(events []trace.Event) bool {
		for next < len(events) && !events[next].Kind.IsSend() {
			next++
		}
		return next < len(events)
	}
	if s.engine != nil {
		s.engine.Until(engine.Position{At: s.end() + patience}, func() bool { return found(s.engine.Events()) })
		s.grown()
	}
	if !found(s.Trace().Events) {
		s.notice = "no further message is sent"
	}
	s.player.SeekEvent(trace.EventID(next))
	return nil
}
