package panel

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// ReplicaMark returns the mark of a replica's role.
func ReplicaMark(role query.ReplicaRole) legend.Mark {
	return [...]legend.Mark{query.NoReplica: legend.NotReported, query.Stored: legend.ReplicaStored, query.NonVoting: legend.ReplicaNonVoter,
		query.Following: legend.ReplicaFollows, query.Leading: legend.ReplicaLeads}[role]
}

// markBoxes centres so many marks in a row. In place of those that have no room it writes how many they are.
func (p *Panels) markBoxes(row draw.Rect, n int, spacious bool) []draw.Rect {
	const least, rest = 14, 28
	if float32(n)*(least+2) > row.Dx()+1 {
		row.Max.X -= rest
		more := n - max(0, int((row.Dx()+1)/(least+2)))
		p.write(draw.Box(row.Max.X, row.Min.Y, rest, row.Dy()), paint.Centred(paint.Small(draw.Muted)), "+"+strconv.Itoa(more), "…")
	}
	pitch := max(least+2, min(44+float32(count(spacious))*12, row.Dx()/float32(max(1, n))))
	size := paint.Round(max(least, min(26, row.Dy(), pitch-6)))
	boxes := make([]draw.Rect, max(0, min(n, int((row.Dx()+1)/pitch))))
	for i := range boxes {
		at := paint.Centre(row).Add((float32(i)-float32(len(boxes)-1)/2)*pitch, 0)
		boxes[i] = draw.Box(paint.Round(at.X-size/2), paint.Round(at.Y-size/2), size, size)
	}
	return boxes
}

// Hosted returns the replicas that a server really has, and the map that they are from.
func (p *Panels) Hosted(server trace.NodeID) ([]query.Square, query.ReplicaMap) {
	m := p.ReplicaMap(p.DefaultSubject(p.Main), p.Main)
	i := slices.IndexFunc(m.Servers, func(s query.Server) bool { return s.Node == server })
	return slices.DeleteFunc(squaresOf(m, i), func(q query.Square) bool { return q.Actual == query.NoReplica }), m
}

// drawLogTitle says whose log a server shows, with a crown if it leads that tablet.
func (p *Panels) drawLogTitle(server trace.NodeID, line draw.Rect) {
	if !slices.Contains(p.Hosts(p.Group()), server) {
		return
	}
	if process, _ := p.Process(server); process != trace.Crashed && p.leads(server) {
		crown := draw.Box(line.Max.X-line.Dy(), line.Min.Y, line.Dy(), line.Dy())
		p.Pen.Mark(legend.ReplicaLeads, crown, 0)
		p.Pen.Take(crown)
		line.Max.X = crown.Min.X - 2
	}
	p.write(line, paint.Small(draw.Muted), "its log of "+p.Tablet, p.Tablet)
}

// drawNoSuchTablet says above the servers why none of them shows a log.
func (p *Panels) drawNoSuchTablet() {
	first, last := p.Plan.Spot(p.Plan.Servers[0]).Box, p.Plan.Spot(p.Plan.Servers[len(p.Plan.Servers)-1]).Box
	p.write(draw.Box(first.Min.X, first.Min.Y-lineHigh-4, last.Max.X-first.Min.X, paint.LineHeight), paint.Centred(paint.Strong(draw.Text)),
		"No tablet is known by the name "+paint.Clip(p.Tablet, 32), "No such tablet")
}

// drawServers draws the replicas on each server's card, below its name.
func (p *Panels) drawServers() {
	if p.Plan.TallServers && p.Group() == 0 {
		p.drawNoSuchTablet()
		return
	}
	for _, id := range p.Plan.Servers {
		box := p.Plan.Spot(id).Box
		squares, m := p.Hosted(id)
		if p.Plan.TallServers {
			p.drawLogTitle(id, draw.Box(box.Min.X+10, box.Min.Y+26, box.Dx()-20, paint.LineHeight))
			continue
		}
		row, labelled := draw.Box(box.Min.X+4, box.Min.Y+26, box.Dx()-8, 28), box.Dy() >= 70
		if !labelled {
			row = draw.Box(box.Min.X+4, box.Min.Y+24, box.Dx()-8, 17)
		}
		p.slots[Slot{Node: id, Kind: ReplicaSlot}] = paint.Centre(row)
		if len(squares) == 0 && labelled && !m.Logged {
			p.write(draw.Box(row.Min.X, row.Min.Y+8, row.Dx(), row.Dy()), paint.Centred(paint.Small(draw.Muted)), "no replicas")
		}
		for i, mark := range p.markBoxes(row, len(squares), versioned(m)) {
			t := m.Tablets[squares[i].Tablet]
			if p.Pen.Mark(ReplicaMark(squares[i].Actual), mark, 0); m.LeftOver(squares[i]) {
				p.Pen.Mark(legend.LeftOver, mark, 0)
			}
			if wide := min(54, row.Dx()/float32(len(squares))); labelled {
				p.Pen.Write(draw.Box(paint.Centre(mark).X-wide/2, row.Max.Y+1, wide, 16), paint.Centred(paint.Small(draw.Muted)),
					tabletLabel(t, t.Lowest, versioned(m) && t.Lowest == t.Highest), tabletLabel(t, 0, false), "")
			}
		}
	}
}
