package session

import (
	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// unitChange is what Learn steps by where there is no script. Unlike the player's units it cannot be chosen for good.
const unitChange = "change"

// stepToChange goes to the next or the last thing that matters.
func (s *Session) stepToChange(x protocol.Intent) {
	s.player.Stop() // completes a step under way
	here, group := s.player.Cursor().Event(), s.Display.model.Group
	if x.Type == "back" {
		c, ok := inspect.LastChange(s.Trace(), group, here-1, trace.NoEvent)
		if !ok {
			c.End = trace.NoEvent
		}
		s.player.SeekEvent(c.End)
		return
	}
	next, found := inspect.NextChange(s.Trace(), group, here)
	if !found {
		seen := len(s.Trace().Events)
		s.grow(func(r *liveRun) bool {
			r.runUntil(func() bool {
				if events := len(r.engine.Events()); events > seen {
					next, found = inspect.NextChange(r.engine.Trace(), group, numbered(seen))
					seen = events
				}
				return found
			})
			return true
		})
	}
	if !found {
		next.End, s.notice = numbered(len(s.Trace().Events)), "Nothing but routine has happened for a while. Write, read or break something."
	}
	if s.player.StepTo(next.End); !x.Animate {
		s.player.Stop()
	}
}

// narration remembers the last change, so that a frame looks only at what is new.
type narration struct {
	scanned trace.EventID
	latest  *protocol.Latest
}

// latest tells the last change of a live run at the cursor, nil for none.
func (d *Display) latest() *protocol.Latest {
	n, here := &d.narration, d.player.Cursor().Event()
	if !d.run.growing() {
		return nil
	}
	if here < n.scanned {
		*n = narration{scanned: trace.NoEvent}
	}
	const reach = 100 // events of one node at one instant, which may have been under way
	if c, ok := inspect.LastChange(d.run.Trace, d.model.Group, here, max(trace.NoEvent, n.scanned-reach)); ok && (n.latest == nil || n.latest.Event != ordinal(c.Event)) {
		n.latest = &protocol.Latest{Event: ordinal(c.Event), Text: c.Sentence(d.model.State(), d.model.Group)}
	}
	n.scanned = here
	return n.latest
}
