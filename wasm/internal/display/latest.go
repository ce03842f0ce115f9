package display

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// latest describes the most recent minor event of a live run, such as a vote or a stored entry, as of the cursor. It
// returns nil if the narration's news already describes something later. A message is described only while it is in
// flight, because the sentence about a lost retry would otherwise stay for good.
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
			d.lastDescribed = d.describeChange(change.Change, d.lastDescribed)
			return d.lastDescribed
		}
		if i == len(changes)-1 && d.isOnItsWay(change.Event) {
			return d.describeChange(change.Change, nil)
		}
	}
	return nil
}

// describeChange puts a minor event of a live run, such as a vote, into a sentence. If previous is about the same
// event, it is returned as it is. A new sentence would use the node's present role, which may have changed since the
// event.
func (d *Display) describeChange(c inspect.Change, previous *protocol.Latest) *protocol.Latest {
	if previous != nil && previous.Event == protocol.EventNumber(c.Event) {
		return previous
	}
	return &protocol.Latest{Event: protocol.EventNumber(c.Event), Text: c.Sentence(d.model.State(), d.model.Group)}
}

func (d *Display) isOnItsWay(send trace.EventID) bool {
	flies := func(f trace.Flight) bool { return f.Send == send && f.Arrive == trace.NoEvent }
	return d.run.Trace.TimeOf(send) == d.player.At() || slices.ContainsFunc(d.player.Cursor().Flights(), flies)
}
