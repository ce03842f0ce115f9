// Package nodestate draws each node's state beside the node: its log, beliefs, configuration, values, clock or Paxos
// state. The data comes from package query, and the layout from package grouplayout.
package nodestate

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/group/grouplayout"
)

// Painter draws the state of the nodes of a raft group or a ring, for one frame.
type Painter struct {
	*canvas.Board
	Plan *grouplayout.Plan

	Frame *viewmodel.Frame
	Roll  viewmodel.Roll // Roll is set for the diagrams of logs and of members.

	// termsInside is true if log entries show their term after their name, because there is no space above it.
	termsInside  bool
	marksAbsence bool   // marksAbsence is true once a list of members has a cross.
	committed    uint64 // committed is the highest commit index of any member.
	// leaderCompacted is the last entry that the leader has dropped from its log, and so cannot send any more.
	leaderCompacted uint64
	ring            query.Ring // ring caches the result of ViewedRing.
}

// Draw draws the state of all nodes.
func (p *Painter) Draw() {
	switch {
	case p.Plan.Kind == grouplayout.Ring:
		p.drawAcceptors()
	case p.Plan.Kind == grouplayout.Bare || p.Plan.Values == grouplayout.ValuesAlone:
	case p.Diagram == query.LogDiagram:
		p.drawLogs()
	case p.Diagram == query.ClocksDiagram:
		p.drawClocks()
	case p.Diagram == query.BeliefsDiagram || p.Diagram == query.NoDiagram && p.Plan.Kind == grouplayout.Rows:
		p.drawBeliefs()
	case p.Diagram == query.MembersDiagram:
		p.drawMembers()
	}
	if p.Plan.Values != grouplayout.NoValues {
		p.drawValues()
	}
}

const lineHigh, rowHigh = 20, part.ValueHeight + 3

// write draws the first of the wordings that fits, and reserves its space. It returns the text's width.
func (p *Painter) write(box draw.Rect, s part.Text, wordings ...string) float32 {
	return p.Pen.WriteAndTake(box, s, wordings...)
}

// drawValue draws a value that a stop can point at. One that has a colour becomes solid when it is the subject.
func (p *Painter) drawValue(box draw.Rect, v part.Value, s query.Subject) {
	if p.PointsAt(s) {
		v = v.AsSubject()
	}
	p.Drew(s, p.Pen.Value(box, v))
}

// writeRight draws the first of the wordings that fits, aligned with the right edge of box.
func (p *Painter) writeRight(box draw.Rect, s part.Text, wordings ...string) {
	if i := slices.IndexFunc(wordings, func(w string) bool { return s.Width(w) <= box.Dx() }); i >= 0 {
		box.Min.X = box.Max.X - s.Width(wordings[i]) - 1
		p.write(box, s, wordings[i])
	}
}

func (p *Painter) name(n trace.NodeID) string { return paint.ClientName(p.Trace().Node(n).Name) }

func (p *Painter) focused(n trace.NodeID) bool { return slices.Contains(p.Nodes, n) }

// Shows reports whether a node's state is drawn.
func (p *Painter) Shows(n trace.NodeID) bool {
	node := p.Frame.Node(n)
	return node != nil && (node.Started || node.Certainty == viewmodel.Unknown) && !node.Stranger()
}

// members returns the layout positions of the masters or members whose state is drawn.
func (p *Painter) members() []grouplayout.Spot {
	return slices.DeleteFunc(slices.Clone(p.Plan.Spots[:len(p.Plan.Members)]), func(s grouplayout.Spot) bool {
		return !p.Shows(s.Node) || s.Panel.Empty()
	})
}

// middle moves the top edge of area down, so that content of the given height drawn from that edge is centred
// vertically.
func middle(area draw.Rect, high float32) draw.Rect {
	area.Min.Y += paint.Round(max(0, area.Dy()-high) / 2)
	return area
}

func (p *Painter) leadsIn(n trace.NodeID, g trace.GroupID) bool {
	role, _, known := p.Role(n, g)
	return known && role == trace.Leader
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}
