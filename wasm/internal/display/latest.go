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
func (p *Pane) latest() *protocol.Latest {
	if p.run.Narrator == nil {
		return nil
	}
	changes := p.run.Narrator.ChangesUpTo(p.player.Cursor().Event())
	for i, change := range slices.Backward(changes) {
		if change.InNews {
			break
		}
		isMessage := p.run.Trace.Events[change.Event].Kind.IsSend()
		if !isMessage {
			p.lastDescribed = p.describeChange(change.Change, p.lastDescribed)
			return p.lastDescribed
		}
		if i == len(changes)-1 && p.isOnItsWay(change.Event) {
			return p.describeChange(change.Change, nil)
		}
	}
	return nil
}

// describeChange puts a minor event of a live run, such as a vote, into a sentence. If previous is about the same
// event, it is returned as it is. A new sentence would use the node's present role, which may have changed since the
// event.
func (p *Pane) describeChange(c inspect.Change, previous *protocol.Latest) *protocol.Latest {
	if previous != nil && previous.Event == protocol.EventNumber(c.Event) {
		return previous
	}
	return &protocol.Latest{Event: protocol.EventNumber(c.Event), Text: c.Sentence(p.model.State(), p.model.Group)}
}

func (p *Pane) isOnItsWay(send trace.EventID) bool {
	flies := func(f trace.Flight) bool { return f.Send == send && f.Arrive == trace.NoEvent }
	return p.run.Trace.TimeOf(send) == p.player.At() || slices.ContainsFunc(p.player.Cursor().Flights(), flies)
}
