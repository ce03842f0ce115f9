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

// A tablet's status lists only its members and its real leader. This file draws what individual servers store or
// believe beyond that: tombstones, evicted replicas, stale leaders and election timers.

// remnantMark reports whether a server still stores a tombstone or an evicted replica of a tablet, and returns the mark
// for it.
func remnantMark(in Instant, t tablet, server trace.NodeID) (legend.Mark, bool) {
	cell, _ := query.Find(in.Trace(), in.Node(server), trace.Disk, vocab.Replica.Key(t.Tablet))
	data, known := vocab.ParseReplicaData(cell.Text)
	i := slices.IndexFunc(t.Replicas, func(r query.TabletReplica) bool { return r.Server == server })
	if data.Tombstone {
		return legend.Tombstone, i < 0 || t.Replicas[i].Voter && t.Replicas[i].Status != query.ReplicaCopying
	}
	// The tablet's status keeps listing a server that is copying the tablet even after its eviction, so check the raft
	// configuration.
	if i >= 0 && !t.Replicas[i].Voter {
		members := in.LatestConfig(t.Group).Members()
		isServer := func(m vocab.Member) bool { return m.Node == in.Trace().Node(server).ID }
		return legend.ReplicaEvicted, len(members) > 0 && !slices.ContainsFunc(members, isServer)
	}
	return legend.ReplicaEvicted, known && i < 0
}

// drawBeliefs adds a server's own view of a tablet to a cell: its tombstone or evicted replica, a crown if it believes
// that it leads, or its election timer.
func (m *Matrix) drawBeliefs(p *paint.Pen, in Instant, c *column, row int) {
	server := m.Rows[row].Server
	if server == 0 || m.merged || in.Logged() {
		return
	}
	box, group := m.box(c, row), c.first.Group
	mark, isRemnant := remnantMark(in, c.first, server)
	label := m.labelOf(in, c.first, server, box)
	if isRemnant {
		drawRemnant(p, mark, box, label)
	}
	label.draw(p)
	role, _, known := in.Role(server, group)
	process, _ := in.Process(server)
	isRunningMember := process == trace.Running && !isRemnant
	switch {
	case !known:
	case in.LaterTerm(server, group) != 0:
		p.Marks.Add(legend.ReplicaStale)
		drawCrown(p, box, draw.Alarm)
	case role == trace.Leader && c.cells[row].leading == 0: // The leader is paused or cut off, and has no successor yet.
		drawCrown(p, box, draw.Text)
	case role == trace.Leader && in.Writing && c.health == query.Unavailable:
		// The crown explains why the client's writes still go to this server.
		drawCrown(p, box, draw.Text)
	case in.Timers && m.numbered && isRunningMember && !c.first.hearsLeader(in, server):
		if left, longest, runs := in.ElectionTimeout(server, group, in.Now); runs {
			at, radius := draw.Point{X: box.Max.X, Y: box.Min.Y}, min(7, box.Dy()/4)
			disc := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: 1}
			p.List.Circle(at, radius+2.5, disc)
			p.Countdown(at, radius, float32(left)/float32(longest))
		}
	}
}

func (t tablet) hearsLeader(in Instant, server trace.NodeID) bool {
	return t.Leader() != 0 && in.Faults.Reaches(t.Leader(), server)
}

// drawRemnant draws an evicted replica or a tombstone above its label.
func drawRemnant(p *paint.Pen, mark legend.Mark, box draw.Rect, l label) {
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

// InMaintenance reports whether a server is in maintenance mode, according to the most recently elected master.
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

// beliefsText returns screen-reader sentences about a server's maintenance mode, stale leaderships, tombstones and
// evicted replicas.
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
			if mark, found := remnantMark(in, t, server); found && mark == legend.Tombstone {
				lines = append(lines, name+" has a tombstone of "+tablet+".")
			} else if found {
				lines = append(lines, name+" has an evicted replica of "+tablet+".")
			}
		}
	}
	return lines
}
