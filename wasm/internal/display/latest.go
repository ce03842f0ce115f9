package display

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// Changes returns those that Learn steps by and tells. A challenge has the size of step of a lesson.
func (d *Display) Changes() inspect.Changes {
	return inspect.Changes{Group: d.model.Group, OutcomesOnly: d.run.Scene.Challenge != nil}
}

// recentChanges remembers the last changes, so that a frame looks only at what is new.
type recentChanges struct {
	scanned trace.EventID
	lasting *protocol.Latest // the last one that did more than send
	sent    *protocol.Latest // a later one that did not
}

// latest tells the last change of a live run at the cursor, nil for none. A message is told only while it is on its way: a retry that
// was lost would else stand for good.
func (d *Display) latest() *protocol.Latest {
	t, n, here := d.run.Trace, &d.recent, d.player.Cursor().Event()
	if !d.run.Growing() {
		return nil
	}
	if here < n.scanned {
		*n = recentChanges{scanned: trace.NoEvent}
	}
	const reach = 100 // events of one node at one instant, which may have been under way
	oldest, newest := max(trace.NoEvent, n.scanned-reach), true
	for by := here; by > oldest && here != n.scanned; newest = false {
		c, ok := d.Changes().Last(t, by, oldest)
		if !ok {
			break
		}
		if !t.Events[c.Event].Kind.IsSend() {
			n.lasting = d.tell(c, n.lasting)
			if newest {
				n.sent = nil
			}
			break
		}
		by = c.Event - 1
		if newest {
			n.sent = d.tell(c, n.sent)
		}
	}
	n.scanned = here
	if n.sent != nil && d.isOnItsWay(protocol.EventID(n.sent.Event)) {
		return n.sent
	}
	return n.lasting
}

// tell keeps the words that a change was first told in, as its node's role may have changed since.
func (d *Display) tell(c inspect.Change, told *protocol.Latest) *protocol.Latest {
	if told != nil && told.Event == protocol.EventNumber(c.Event) {
		return told
	}
	return &protocol.Latest{Event: protocol.EventNumber(c.Event), Text: c.Sentence(d.model.State(), d.model.Group)}
}

func (d *Display) isOnItsWay(send trace.EventID) bool {
	flies := func(f trace.Flight) bool { return f.Send == send && f.Arrive == trace.NoEvent }
	return d.run.Trace.TimeOf(send) == d.player.At() || slices.ContainsFunc(d.player.Cursor().Flights(), flies)
}
