// Package logged draws a cluster from the chronicle of its logs, with the incident's chart below it. The picture has what
// the lines show, and nothing in place of the rest: a node without evidence is drawn as unknown, and a message that only
// its sender logged does not quite arrive.
//
// layout.go places everything, and the other files paint: the nodes, Kudu's memories and tablets, the messages, and the
// chart. plan.go says how the picture moves from one stop to the next.
package logged

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/chronicle"
	"tabletop/internal/reference"
	"tabletop/render/view/internal/part"
)

// Frame is what the picture shows at one instant of the viewer's time.
type Frame struct {
	At     trace.Time // At is a time of the chronicle.
	Events []Shown
	// Subjects are the nodes that have a halo.
	Subjects []chronicle.NodeRef
}

// Shown is an event in the picture. Done is the part of its way that a message has gone, from 0 to 1.
type Shown struct {
	Index int
	Done  float32
}

// recentMicros is for how long a message stays in the picture at least, unless a stop says which ones to show.
const recentMicros = 2_000_000

// AtRest returns the frame of a picture that stands still. It shows no event from before the time since.
func AtRest(now chronicle.Moment, since trace.Time) Frame {
	f := Frame{At: now.At}
	events := now.Recent(max(since, now.At-max(recentMicros, now.End/40)))
	if stop := now.Stop(); stop != nil {
		f.Subjects = stop.Nodes
		events = slices.DeleteFunc(slices.Clone(stop.Events), func(i int) bool { return now.IsOutdated(&now.Events[i]) })
	}
	for _, i := range events {
		f.Events = append(f.Events, Shown{Index: i, Done: 1})
	}
	return f
}

// Picture paints one frame.
type Picture struct {
	chronicle.Moment
	Frame  Frame
	Layout *Layout
	Pen    *part.Pen
	// Trace is the trace at the same time. It has the followers' terms and the replicas of the tablets.
	Trace query.State
	Event trace.EventID
	// HidesFuture leaves the rest of the chart empty, for a lesson that keeps its ending secret.
	HidesFuture bool

	// Cards and References are set by Paint. References has the words that a caption may use for what was drawn.
	Cards      map[chronicle.NodeRef]part.Shape
	References []reference.Reference

	answer   part.Shape
	memories map[chronicle.NodeRef]part.Shape
	slots    map[slotKey]part.Shape
}

type slotKey struct{ master, server chronicle.NodeRef }

// Paint draws the frame.
func (p *Picture) Paint() {
	p.Cards = map[chronicle.NodeRef]part.Shape{}
	p.memories, p.slots = map[chronicle.NodeRef]part.Shape{}, map[slotKey]part.Shape{}
	p.paintHarm()
	p.paintLinks()
	for _, spot := range p.Layout.Spots {
		p.paintNode(spot)
	}
	p.paintTablets()
	p.paintClient()
	for _, n := range p.Frame.Subjects {
		if card, drawn := p.Cards[n]; drawn {
			p.Pen.Emphasize(card)
		}
	}
	p.paintMessages()
	p.paintChart()
}

// ShapeOf returns what Paint has drawn for a subject of a lesson's stop. For a server's message that is the slot it fills.
func (p *Picture) ShapeOf(s query.Subject) (shape part.Shape, drawn bool) {
	t := p.Trace.Trace()
	refOf := func(id trace.NodeID) chronicle.NodeRef {
		return chronicle.NodeRef(1 + slices.IndexFunc(p.Nodes, func(n chronicle.Node) bool { return id != 0 && n.ID == t.Node(id).ID }))
	}
	switch s.Kind {
	case query.NodeSubject:
		shape = p.Cards[refOf(s.Node)]
	case query.AnswerSubject:
		shape = p.answer
	case query.CellSubject, query.ShelfSubject:
		if s.Shelf == trace.Memory {
			shape = p.memories[refOf(s.Node)]
		}
	case query.MessageSubject:
		sent := &t.Events[s.Event]
		shape = p.slots[slotKey{master: refOf(sent.Peer), server: refOf(sent.Node)}]
	}
	return shape, !shape.Box.Empty()
}

func (p *Picture) refer(shape part.Shape, phrases ...string) {
	for _, words := range phrases {
		if !slices.ContainsFunc(p.References, func(r reference.Reference) bool { return r.Words == words }) {
			p.References = append(p.References, shape.Reference(words))
		}
	}
}

// shown returns the last event of the frame that passes a test, or nil.
func (p *Picture) shown(wanted func(*chronicle.Event) bool) (*chronicle.Event, Shown) {
	for _, s := range slices.Backward(p.Frame.Events) {
		if e := &p.Events[s.Index]; wanted(e) {
			return e, s
		}
	}
	return nil, Shown{}
}

// isUnderWay reports whether the message of an event has yet to arrive.
func (p *Picture) isUnderWay(event int) bool {
	return slices.ContainsFunc(p.Frame.Events, func(s Shown) bool { return s.Index == event && s.Done < 1 })
}
