package group

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/text/eventtext"
)

// membersVary reports whether the group is a store whose members have changed, or that has a spare node. Its majority then
// cannot be told from the number of nodes in the picture.
func (g *painter) membersVary() bool {
	config := g.states.Roll.Config
	return g.Frame.Has(trace.Member) && len(config.Voters) > 0 && (config.Index > 0 || len(g.Frame.Nodes) > len(config.Voters))
}

// drawSeats draws a card with a seat for each voter, and a frame around as many as make a majority. The available voters
// fill the seats from the left, so an empty seat in the frame shows that they are too few. It reports false if the
// picture's top left corner has no room for the card.
func (g *painter) drawSeats() bool {
	const padding, seat, gap, frame = 10, 24, 7, 4
	roll := &g.states.Roll
	voters := roll.Count(roll.Config.Voters)
	title := fmt.Sprintf("%d of %s needed", voters.Needed, trace.Counted(voters.All, "voter"))
	verdict, tone := eventtext.Margin(voters), part.Plain
	if voters.AreTooFew() {
		tone = part.Alarm
	}
	widest := eventtext.Margin(viewmodel.Voters{Running: voters.All, Needed: voters.All}) // The card keeps its width.
	width := max(part.Strong(part.Plain).Width(title), part.Strong(tone).Width(widest), float32(voters.All)*(seat+gap)+frame)
	corner := g.Plan.Area.Min.Add(padding+2, 4)
	card := draw.Box(corner.X, corner.Y, width+2*padding, 2*part.LineHeight+seat+2*frame+2*padding)
	if voters.Unknown > 0 || !g.pen.Free(card) || g.pen.Crossed(card) {
		return false
	}
	g.pen.Card(card, part.Runs)
	inner := paint.Inset(card, padding)
	g.pen.Write(draw.Box(inner.Min.X, inner.Min.Y-2, width, part.LineHeight), part.Strong(part.Plain), title)
	g.pen.Write(draw.Box(inner.Min.X, inner.Max.Y-part.LineHeight+2, width, part.LineHeight), part.Strong(tone), verdict)

	top := paint.Centre(card).Y - seat/2
	needed := draw.Box(inner.Min.X, top-frame, float32(voters.Needed)*(seat+gap)-gap+2*frame, seat+2*frame)
	if voters.AreTooFew() {
		g.pen.Well(needed, part.Alarm, part.Held)
	} else {
		g.pen.Well(needed, part.Accent, part.Held)
	}
	box := draw.Box(inner.Min.X+frame, top, seat, seat)
	for _, wanted := range []bool{true, false} {
		for _, voter := range roll.Config.Voters {
			isPresent := roll.Of(voter) == viewmodel.Present
			if isPresent != wanted {
				continue
			}
			name := eventtext.Name(g.Frame.Trace(), g.Frame.Trace().Lookup(voter.Node))
			if isPresent {
				g.pen.Token(box, name, part.Accent)
			} else {
				g.pen.FreeSlot(box)
				g.pen.Write(box, part.Label(part.Quiet).Centred(), name, "")
			}
			box = draw.Box(box.Max.X+gap, top, seat, seat)
		}
	}
	g.pen.Take(card)
	return true
}
