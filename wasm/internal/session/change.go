package session

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// unitChange is what Learn steps by where there is no script. Unlike the player's units it cannot be chosen for good.
const unitChange = "change"

// stepToChange goes to the next or the last thing that matters.
func (s *Session) stepToChange(x protocol.Intent) {
	s.player.Stop() // completes a step under way
	here, changes := s.player.Cursor().Event(), s.Display.changes()
	if x.Type == "back" {
		c, ok := changes.Last(s.Trace(), here-1, trace.NoEvent)
		if !ok {
			c.End = trace.NoEvent
		}
		s.player.SeekEvent(c.End)
		return
	}
	next, found := changes.Next(s.Trace(), here)
	if !found {
		seen := len(s.Trace().Events)
		s.grow(func(r *liveRun) bool {
			r.runUntil(func() bool {
				if events := len(r.engine.Events()); events > seen {
					next, found = changes.Next(r.engine.Trace(), numbered(seen))
					seen = events
				}
				return found
			})
			return true
		})
	}
	if !found {
		next.End, s.notice = numbered(len(s.Trace().Events)), "For 10 s nothing was stored, committed or answered."
		if changes.OutcomesOnly {
			s.notice = "For 10 s no leader changed, and no request was answered."
		}
	}
	if choice, comes := firstChoice(s.Trace(), here, next.End); comes {
		next.End, s.notice = choice, ""
	}
	if s.player.StepTo(next.End); !x.Animate {
		s.player.Stop()
	}
}

// changes returns those that Learn steps by and tells. A challenge has the size of step of a lesson.
func (d *Display) changes() inspect.Changes {
	return inspect.Changes{Group: d.model.Group, OutcomesOnly: d.run.Scene.Challenge != nil}
}

// narration remembers the last changes, so that a frame looks only at what is new.
type narration struct {
	scanned trace.EventID
	lasting *protocol.Latest // the last one that did more than send
	sent    *protocol.Latest // a later one that did not
}

// latest tells the last change of a live run at the cursor, nil for none. A message is told only while it is on its way: a retry that
// was lost would else stand for good.
func (d *Display) latest() *protocol.Latest {
	t, n, here := d.run.Trace, &d.narration, d.player.Cursor().Event()
	if !d.run.growing() {
		return nil
	}
	if here < n.scanned {
		*n = narration{scanned: trace.NoEvent}
	}
	const reach = 100 // events of one node at one instant, which may have been under way
	oldest, newest := max(trace.NoEvent, n.scanned-reach), true
	for by := here; by > oldest && here != n.scanned; newest = false {
		c, ok := d.changes().Last(t, by, oldest)
		if !ok {
			break
		}
		if !t.Events[c.Event].Kind.IsSend() {
			if n.lasting = d.tell(c, n.lasting); newest {
				n.sent = nil
			}
			break
		}
		if by = c.Event - 1; newest {
			n.sent = d.tell(c, n.sent)
		}
	}
	n.scanned = here
	if n.sent != nil && (t.TimeOf(numbered(n.sent.Event)) == d.player.At() ||
		slices.ContainsFunc(d.player.Cursor().Flights(), func(f trace.Flight) bool { return ordinal(f.Send) == n.sent.Event && f.Arrive == trace.NoEvent })) {
		return n.sent
	}
	return n.lasting
}

// tell keeps the words that a change was first told in, as its node's role may have changed since.
func (d *Display) tell(c inspect.Change, told *protocol.Latest) *protocol.Latest {
	if told != nil && told.Event == ordinal(c.Event) {
		return told
	}
	return &protocol.Latest{Event: ordinal(c.Event), Text: c.Sentence(d.model.State(), d.model.Group)}
}
