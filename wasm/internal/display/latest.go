package display

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// latest tells the last small step of a live run at the cursor, or nil if the news has told a later change. A message is
// told only while it is on its way, because a retry that was lost would otherwise stand for good.
func (d *Display) latest() *protocol.Latest {
	if d.run.Narrator == nil {
		return nil
	}
	changes := d.run.Narrator.ChangesUpTo(d.player.Cursor().Event())
	for i, change := range slices.Backward(changes) {
		if change.InNews {
			break
		}
		isMessage := d.run.Trace.Events[change.Event].Kind.IsSend()
		if !isMessage {
			d.lastTold = d.tell(change.Change, d.lastTold)
			return d.lastTold
		}
		if i == len(changes)-1 && d.isOnItsWay(change.Event) {
			return d.tell(change.Change, nil)
		}
	}
	return nil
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
