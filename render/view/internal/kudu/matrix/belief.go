package matrix

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// A tablet's status has only its members and its real leader. This file adds what single servers have or believe beyond that.

// leftBehind returns the mark for what a server that is no working member has of a tablet, and false if it has nothing.
func leftBehind(in Instant, t tablet, server trace.NodeID) (legend.Mark, bool) {
	cell, _ := query.Find(in.Trace(), in.Node(server), trace.Disk, vocab.Replica.Key(t.Tablet))
	data, known := vocab.ParseReplicaData(cell.Text)
	i := slices.IndexFunc(t.Replicas, func(r query.TabletReplica) bool { return r.Server == server })
	if data.Tombstone {
		return legend.Tombstone, i < 0 || t.Replicas[i].Voter && t.Replicas[i].Status != query.ReplicaCopying
	}
	if i >= 0 && !t.Replicas[i].Voter { // The status lists a server that copies the tablet, even after its eviction.
		members := in.LatestConfig(t.Group).Members()
		isServer := func(m vocab.Member) bool { return m.Node == in.Trace().Node(server).ID }
		return legend.ReplicaEvicted, len(members) > 0 && !slices.ContainsFunc(members, isServer)
	}
	return legend.ReplicaEvicted, known && i < 0
}

// drawBeliefs adds to a cell what its server has left of the tablet, that it believes to lead it, or its election timer.
func (m *Matrix) drawBeliefs(p *paint.Pen, in Instant, c *column, row int) {
	server := m.Rows[row].Server
	if server == 0 || m.merged || in.Logged() {
		return
	}
	box, group := m.box(c, row), c.first.Group
	mark, isLeftBehind := leftBehind(in, c.first, server)
	label := m.labelOf(in, c.first, server, box)
	if isLeftBehind {
		drawLeftBehind(p, mark, box, label)
	}
	label.draw(p)
	role, _, known := in.Role(server, group)
	process, _ := in.Process(server)
	switch {
	case !known:
	case in.LaterTerm(server, group) != 0:
		p.Marks.Add(legend.ReplicaStale)
		drawCrown(p, box, draw.Alarm)
	case role == trace.Leader && c.cells[row].leading == 0: // It is paused or cut off, and has no successor yet.
		drawCrown(p, box, draw.Text)
	case role == trace.Leader && in.Writing && c.health == query.Unavailable: // This explains why the writes go there.
		drawCrown(p, box, draw.Text)
	case in.Timers && m.numbered && process == trace.Running && !isLeftBehind && !c.first.hearsLeader(in, server):
		if left, longest, runs := in.ElectionTimeout(server, group, in.Now); runs {
			at, radius := draw.Point{X: box.Max.X, Y: box.Min.Y}, min(7, box.Dy()/4)
			p.List.Circle(at, radius+2.5, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: 1})
			p.Countdown(at, radius, float32(left)/float32(longest))
		}
	}
}

func (t tablet) hearsLeader(in Instant, server trace.NodeID) bool {
	return t.Leader() != 0 && in.Faults.Reaches(t.Leader(), server)
}

// drawLeftBehind draws an evicted replica or a tombstone above its label.
func drawLeftBehind(p *paint.Pen, mark legend.Mark, box draw.Rect, l label) {
	p.Marks.Add(mark)
	if l.words != "" && !l.covers {
		box.Max.Y = l.box.Min.Y - 2
	}
	if mark == legend.Tombstone {
		drawHeadstone(p, paint.Around(paint.Centre(box), min(box.Dx(), box.Dy()*0.8), box.Dy()))
		return
	}
	p.List.Rect(box, 3, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Fade(draw.Hair, 0.5), Width: 1})
	slash := draw.Style{Stroke: draw.Fade(draw.Muted, 0.7), Width: 1}
	p.List.Polyline(slash, draw.Point{X: box.Min.X + 2, Y: box.Max.Y - 2}, draw.Point{X: box.Max.X - 2, Y: box.Min.Y + 2})
}

func drawHeadstone(p *paint.Pen, box draw.Rect) {
	stone, radius := draw.Style{Fill: draw.Solid(draw.Hair)}, box.Dx()/2
	p.List.Circle(box.Min.Add(radius, radius), radius, stone)
	p.List.Rect(draw.Rect{Min: box.Min.Add(0, radius), Max: box.Max}, 0, stone)
	for _, y := range []float32{0.42, 0.62} {
		inscription := draw.Box(box.Min.X+radius/2, box.Min.Y+y*box.Dy(), radius, 1.5)
		p.List.Rect(inscription, 0, draw.Style{Fill: draw.Solid(draw.Background)})
	}
}

// InMaintenance reports whether the catalog of the master that has led last has a server in maintenance.
func (in Instant) InMaintenance(server trace.NodeID) bool {
	t := in.Trace()
	if in.Logged() {
		return false
	}
	master := in.DefaultSubject(in.Catalog)
	if master == 0 {
		return false
	}
	cell, _ := query.Find(t, in.Node(master), trace.Disk, vocab.ServerState.Key(t.Node(server).Name))
	return cell.Text == vocab.InMaintenance
}

// beliefsText says in sentences what this file draws of a server.
func (m *Matrix) beliefsText(in Instant, server trace.NodeID) (lines []string) {
	if in.Logged() {
		return nil
	}
	name := in.Trace().Node(server).Name
	if in.InMaintenance(server) {
		lines = append(lines, name+" is in maintenance.")
	}
	for _, table := range m.tables {
		for _, t := range table.tablets {
			tablet := in.TabletName(t.Tablet).String()
			if in.LaterTerm(server, t.Group) != 0 {
				lines = append(lines, name+" is a stale leader of "+tablet+".")
			}
			if mark, found := leftBehind(in, t, server); found && mark == legend.Tombstone {
				lines = append(lines, name+" has a tombstone of "+tablet+".")
			} else if found {
				lines = append(lines, name+" has an evicted replica of "+tablet+".")
			}
		}
	}
	return lines
}
