package nodestate

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// drawClocks draws each member's clock, with a bar beside it for a leader's remaining lease or a follower's election
// timeout. All bars have the same scale, because the lease is safe only if it ends before any follower's timeout.
func (p *Painter) drawClocks() {
	const gap, tablesWide, roomyFrom = 14, 84, 340
	for _, s := range p.members() {
		radius := min(s.Panel.Dy()/2-2, s.Panel.Dx()/7, 36)
		face := draw.Point{X: s.Panel.Min.X + radius, Y: paint.Centre(s.Panel).Y - 1}
		p.drawClock(s.Node, face, radius)
		rest := s.Panel
		rest.Min.X = face.X + radius + gap
		switch hasTables := vocab.TraitsOf(p.Trace()).Catalog; {
		case hasTables && s.Panel.Dx() >= roomyFrom:
			rest.Max.X -= tablesWide + gap
			heading := draw.Box(rest.Max.X+gap, s.Panel.Min.Y-4, tablesWide, part.LineHeight)
			p.write(heading, part.Label(part.Quiet), "its tables")
			p.drawTables(s.Node, draw.Box(rest.Max.X+gap, s.Panel.Min.Y+15, tablesWide, s.Panel.Dy()-15), "")
		case hasTables && s.Panel.Dy() >= 2*rowHigh+part.LineHeight:
			rest.Max.Y -= rowHigh
			p.drawTables(s.Node, draw.Box(rest.Min.X, rest.Max.Y, rest.Dx(), rowHigh), "")
		}
		if p.leadsIn(s.Node, p.Main) {
			p.drawLease(s.Node, rest)
		} else {
			p.drawTimeout(s.Node, rest)
		}
	}
}

// drawClock draws a member's clock as a stopwatch that started with the trace. A faulty clock is drawn in the alarm
// colour.
func (p *Painter) drawClock(n trace.NodeID, at draw.Point, radius float32) {
	const turn = 10_000_000 // One turn takes ten seconds.
	clock := p.Clock(n, p.Now)
	reading, ink := p.Now+clock.Ahead, part.Quiet
	if clock.Stopped || clock.Gains != 0 || clock.Ahead != 0 {
		ink = part.Alarm
	}
	dial := p.Pen.Dial(at, radius, float32(reading%turn)/turn, fmt.Sprintf("%.1f s", float64(reading)/1e6), ink)
	p.Drew(query.Subject{Kind: query.ClockSubject, Node: n}, dial)
}

// drawLease draws what is left of a leader's lease by its own clock.
func (p *Painter) drawLease(n trace.NodeID, area draw.Rect) {
	subject := query.Subject{Kind: query.LeaseSubject, Node: n}
	lease, held := p.Lease(n, p.Main, p.Now)
	_, term, _ := p.Role(n, p.Main)
	switch {
	case !held || lease.Term != term:
		p.writeInstead(area, "It holds no lease.", "no lease")
	case lease.Left <= 0:
		p.drawCountdown(subject, area, 0, part.Quiet, "lease: over for "+paint.Elapsed(-lease.Left), "lease: over")
	default:
		scale, figure := max(lease.Length, p.LongestTimeout(p.Main)), paint.Elapsed(lease.Left)+" left"
		p.drawCountdown(subject, area, float32(lease.Left)/float32(scale), part.Data(term),
			"lease: "+figure+" by its clock", "lease: "+figure)
	}
}
