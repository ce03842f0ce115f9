// Package panel draws a node's state at the node itself, for the Learn picture: its log, its beliefs, its members, a master's disk
// and memory, a server's replicas, a replica's Paxos state. The content comes from package query and the room from package plan.
package panel

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// Panels is what is to be drawn, and at which instant.
type Panels struct {
	query.State
	query.Focus
	Plan  *plan.Plan
	Pen   *paint.Pen
	Main  trace.GroupID // the group of the masters or members
	Now   trace.Time
	Since trace.EventID // the stop before; NoEvent for none

	slots   map[Slot]draw.Point
	dropped map[trace.NodeID]string
	ring    query.Ring // read once for a frame
	term    uint32     // the latest of the entries that were drawn
}

// Slot is a place in a node's state that a message can fill, or that it comes from.
type Slot struct {
	Node   trace.NodeID
	Kind   SlotKind
	Index  uint64 // of an entry; the server whose part of a master's memory is meant
	Tablet string
}

// SlotKind says what goes into a slot.
type SlotKind uint8

// The kinds of slot.
const (
	EntrySlot SlotKind = iota
	ReportSlot
	AcceptedSlot
	RowSlot
	ReplicaSlot
	TabletSlot // on a master's disk
	ValueSlot  // behind a member's values
)

// Place returns where a slot was drawn.
func (p *Panels) Place(s Slot) (draw.Point, bool) {
	at, ok := p.slots[s]
	return at, ok
}

// Draw draws the state of all nodes.
func (p *Panels) Draw() {
	p.slots, p.dropped = map[Slot]draw.Point{}, map[trace.NodeID]string{}
	switch {
	case p.Plan.Kind == plan.Ring:
		p.drawAcceptors()
	case p.Plan.Kind == plan.Opened:
		p.drawMasters()
	case p.Plan.Kind == plan.Bare || p.Plan.Values == plan.ValuesAlone:
	case p.Diagram == query.LogDiagram:
		p.drawLogs()
	case p.Diagram == query.BeliefsDiagram || p.Diagram == query.NoDiagram && p.Plan.Kind == plan.Rows:
		p.drawBeliefs()
	case p.Diagram == query.MembersDiagram:
		p.drawMembers()
	}
	if p.drawServers(); p.Plan.Values != plan.NoValues {
		p.drawValues()
	}
}

const lineHigh = 20

// write sets words and keeps others off them.
func (p *Panels) write(box draw.Rect, s draw.TextStyle, wordings ...string) float32 {
	span := p.Pen.Write(box, s, wordings...)
	if s.Align == draw.Center {
		box.Min.X += (box.Dx() - span) / 2
	}
	p.Pen.Take(draw.Box(box.Min.X, box.Min.Y, span, box.Dy()))
	return span
}

// writeRight sets the first wording that fits against the right edge of a box.
func (p *Panels) writeRight(box draw.Rect, s draw.TextStyle, wordings ...string) {
	if i := slices.IndexFunc(wordings, func(w string) bool { return paint.Measure(s, w) <= box.Dx() }); i >= 0 {
		box.Min.X = box.Max.X - paint.Measure(s, wordings[i]) - 1
		p.write(box, s, wordings[i])
	}
}

func (p *Panels) name(n trace.NodeID) string { return paint.ClientName(p.Trace().Node(n).Name) }

func (p *Panels) focused(n trace.NodeID) bool { return slices.Contains(p.Nodes, n) }

// members returns the spots of the masters or members that have started.
func (p *Panels) members() []plan.Spot {
	return slices.DeleteFunc(slices.Clone(p.Plan.Spots[:len(p.Plan.Members)]), func(s plan.Spot) bool {
		_, started := p.Process(s.Node)
		return !started && !p.Logged()
	})
}

// chip is words in a frame.
type chip struct {
	text  string
	style draw.Style
	ink   draw.Token
	slot  Slot // of no node if it is none
}

func (c chip) width() float32 { return paint.Measure(paint.Strong(0), c.text) + 16 }

func filled(text string) chip {
	return chip{text: text, style: draw.Style{Fill: draw.Solid(draw.Rule)}, ink: draw.Text}
}

func outlined(text string, dash draw.Dash, line, ink draw.Token) chip {
	return chip{text: text, style: draw.Style{Stroke: draw.Solid(line), Width: paint.StrokeChip, Dash: dash}, ink: ink}
}

const chipHigh = 22

// drawChips writes a heading and chips behind it, on as many lines as the area has. It returns where they end.
func (p *Panels) drawChips(area draw.Rect, heading string, chips []chip) float32 {
	if area.Dy() < chipHigh {
		return area.Min.Y
	}
	at := area.Min
	at.X += p.write(draw.Box(at.X, at.Y, area.Dx(), chipHigh), paint.Small(draw.Muted), heading) + 8
	const counter = 28 // the room for how many are left out
	for i, c := range chips {
		span, lastLine := min(area.Dx(), c.width()), at.Y+2*chipHigh+3 > area.Max.Y
		if at.X+span > area.Max.X && !lastLine {
			at = draw.Point{X: area.Min.X, Y: at.Y + chipHigh + 3}
			lastLine = at.Y+2*chipHigh+3 > area.Max.Y
		}
		if left := area.Max.X - at.X - span; lastLine && (left < 0 || i+1 < len(chips) && left < counter) {
			p.write(draw.Box(at.X, at.Y, counter, chipHigh), paint.Small(draw.Muted), "+"+strconv.Itoa(len(chips)-i))
			break
		}
		p.drawChip(draw.Box(at.X, at.Y, span, chipHigh), c)
		at.X += span + 5
	}
	return at.Y + chipHigh + 4
}

func (p *Panels) drawChip(box draw.Rect, c chip) {
	p.Pen.List.Rect(box, 5, c.style)
	p.write(paint.Inset(box, 2), paint.Centred(paint.Strong(c.ink)), c.text)
	if c.slot.Node != 0 {
		p.slots[c.slot] = paint.Centre(box)
	}
}

// middle returns the part of an area that so high a content takes when it is centred.
func middle(area draw.Rect, high float32) draw.Rect {
	area.Min.Y += paint.Round(max(0, area.Dy()-high) / 2)
	return area
}
