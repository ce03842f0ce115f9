package panel

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// ReplicaMark returns the mark of a replica's role.
func ReplicaMark(role query.ReplicaRole) legend.Mark {
	return [...]legend.Mark{query.NoReplica: legend.NotReported, query.Stored: legend.ReplicaStored, query.NonVoting: legend.ReplicaNonVoter,
		query.Following: legend.ReplicaFollows, query.Leading: legend.ReplicaLeads}[role]
}

// leastMark is the size of the smallest mark of a replica.
const leastMark = 14

// countReplicas says how many replicas a server has whose marks have no room. The picture of tablets shows them all.
func (p *Panels) countReplicas(row draw.Rect, squares []query.Square) {
	leading := 0
	for _, q := range squares {
		if q.Actual == query.Leading {
			leading++
		}
	}
	replicas := trace.Counted(len(squares), "replica")
	wordings := []string{replicas, strconv.Itoa(len(squares))}
	if leading > 0 {
		wordings = slices.Insert(wordings, 0, replicas+", leads "+strconv.Itoa(leading))
	}
	p.write(row, paint.Centred(paint.Small(draw.Muted)), wordings...)
}

// markBoxes centres so many marks in a row.
func markBoxes(row draw.Rect, n int, widest float32) []draw.Rect {
	const least = leastMark
	pitch := max(least+2, min(widest, row.Dx()/float32(max(1, n))))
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
	squares := slices.DeleteFunc(slices.Clone(m.Squares), func(q query.Square) bool { return q.Server != i || q.Actual == query.NoReplica })
	slices.SortFunc(squares, func(a, b query.Square) int { return cmp.Compare(a.Tablet, b.Tablet) })
	return squares, m
}

// drawLogTitle says whose log a server shows, with a crown if it leads that tablet.
func (p *Panels) drawLogTitle(server trace.NodeID, line draw.Rect) {
	if !slices.Contains(p.Hosts(p.Group()), server) {
		return
	}
	if process, _ := p.Process(server); process != trace.Crashed && p.leadsIn(server, p.Group()) {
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
		p.Drew(shelf(id, trace.Disk), box)
		if p.Drew(shelf(id, trace.Memory), box); p.Plan.TallServers {
			p.drawLogTitle(id, draw.Box(box.Min.X+10, box.Min.Y+26, box.Dx()-20, paint.LineHeight))
			continue
		}
		row := draw.Box(box.Min.X+4, box.Min.Y+26, box.Dx()-8, 28)
		p.slots[Slot{Node: id, Kind: ReplicaSlot}] = paint.Centre(row)
		if len(squares) == 0 && !m.Logged {
			p.write(draw.Box(row.Min.X, row.Min.Y+8, row.Dx(), row.Dy()), paint.Centred(paint.Small(draw.Muted)), "empty")
		}
		if float32(len(squares))*(leastMark+2) > row.Dx()+1 {
			p.countReplicas(row, squares)
			continue
		}
		wide := min(96, row.Dx()/float32(max(1, len(squares))))
		for i, mark := range markBoxes(row, len(squares), wide) {
			q := squares[i]
			if p.Pen.Mark(ReplicaMark(q.Actual), mark, 0); m.LeftOver(q) {
				p.Pen.Mark(legend.LeftOver, mark, 0)
			}
			p.drawRows(q.Data.Rows, mark, (wide-mark.Dx())/2-6)
			label := draw.Box(paint.Centre(mark).X-wide/2+1, row.Max.Y+1, wide-2, 16)
			p.Pen.Write(label, paint.Centred(paint.Small(draw.Muted)), p.replicaLabels(m, q)...)
			p.Drew(cell(id, trace.Disk, vocab.Replica.Key(m.Tablets[q.Tablet].Tablet)), paint.Union(mark, label))
		}
	}
}

// drawRows draws a line beside a replica for each of its first rows.
func (p *Panels) drawRows(rows int, mark draw.Rect, room float32) {
	const pitch = 4
	for i := 0; i < min(rows, int(mark.Dy()/pitch)+1) && room >= 6; i++ {
		p.Pen.List.Rect(draw.Box(mark.Max.X+4, mark.Max.Y-2-float32(i)*pitch, min(room, 20), 2), 0, draw.Style{Fill: draw.Solid(draw.Text)})
	}
}

// tableWordings returns a table's name and ever shorter beginnings of it. One that would fit another table too keeps
// the last letter.
func tableWordings(table string, among []query.Tablet) []string {
	const longest = 8 // beginning that a replica's label may have room for
	all, letters := []string{table}, []rune(table)
	for n := min(longest, len(letters)-2); n > 0; n-- {
		start, end := string(letters[:n]), ""
		fitsOther := func(t query.Tablet) bool { return t.Table != table && strings.HasPrefix(t.Table, start) }
		if slices.ContainsFunc(among, fitsOther) {
			end = string(letters[len(letters)-1])
		}
		all = append(all, start+"…"+end)
	}
	return all
}

// replicaLabels returns wordings for a replica, the longest first. It has its table's name where there are several tables.
func (p *Panels) replicaLabels(m query.ReplicaMap, q query.Square) (all []string) {
	t := m.Tablets[q.Tablet]
	names := []string{"#" + strconv.Itoa(t.Number)}
	if t.Table == "" {
		names[0] = t.Tablet
	} else if m.Tablets[0].Table != m.Tablets[len(m.Tablets)-1].Table {
		number := names[0]
		names = []string{t.String()}
		for _, table := range tableWordings(t.Table, m.Tablets) {
			names = append(names, table+number)
		}
	}
	var details []string
	if p.ShowsVersions(m) && q.Data.Version != query.NoVersion {
		details = append(details, " "+q.Data.Version.String())
	}
	if q.Data.Rows > 0 {
		details = slices.Insert(details, 0, strings.Join(details, "")+", "+trace.Counted(q.Data.Rows, "row"))
	}
	for _, name := range names {
		for _, detail := range details {
			all = append(all, name+detail)
		}
		all = append(all, name)
	}
	return append(all, "")
}
