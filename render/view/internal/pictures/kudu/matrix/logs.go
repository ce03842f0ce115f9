package matrix

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
)

// This file has what differs in the matrix of a chronicle. Its rows and columns are chosen once for the whole chronicle,
// and no columns are merged. The chronicle counts the unhealthy tablets, so the matrix does not.

// Chosen has the rows and the columns of a chronicle's matrix, before it is known how many fit.
type Chosen struct {
	content.Cast
	// tablets has those that exist at some time, the worst affected first.
	tablets []*query.TabletHistory
	tables  int
	suffer  bool
}

// Trouble is how a server stands according to a chronicle. Its wordings go from the longest to the shortest.
type Trouble struct {
	Life     part.Life
	Tone     part.Tone
	Wordings []string
	HasEnded bool // HasEnded is true if the server's process is gone.
}

const (
	leastLoggedPitch, mostLoggedPitch = 13, 34
	troubleWidth                      = 116
)

// Choose returns what a chronicle's matrix may show.
func Choose(state query.State, cast content.Cast, cluster int) *Chosen {
	c := &Chosen{Cast: cast, suffer: cast.Logs.IsOfTablets()}
	healths, tables := map[*query.TabletHistory]query.Health{}, map[string]bool{}
	for _, table := range state.AllTablets().Tables() {
		for _, h := range table.Tablets {
			first, exists := h.At(cast.First)
			health := first.Health
			for _, s := range h.Statuses {
				if cast.First < s.Since && s.Since <= cast.Last && len(s.Replicas) > 0 {
					health, exists = max(health, s.Health), true
				}
			}
			if exists && table.Cluster == cluster {
				c.tablets, healths[h], tables[h.Table] = append(c.tablets, h), health, true
			}
		}
	}
	sorting.SortStableFunc(c.tablets, func(a, b *query.TabletHistory) int { return cmp.Compare(healths[b], healths[a]) })
	c.tables = len(tables)
	return c
}

// Width returns the width at which all tablets have their full room.
func (c *Chosen) Width(t *trace.Trace) float32 {
	const forCounts = 270
	if c.suffer {
		return max(c.headWidth(t)+c.gridWidth(), forCounts)
	}
	return c.headWidth(t) + c.gridWidth()
}

func (c *Chosen) gridWidth() float32 {
	const many, forCount = 12, 90
	if len(c.tablets) == 0 {
		return part.TextPadding
	}
	if !c.suffer && len(c.tablets) > many {
		return forCount
	}
	return mostLoggedPitch*float32(len(c.tablets)) + tableGap*float32(c.tables)
}

func (c *Chosen) headWidth(t *trace.Trace) (width float32) {
	const longestName, forUnknown = 130, 66
	for _, n := range c.Servers {
		width = max(width, min(longestName, part.Name(part.Plain).Width(t.Node(n).Name)+1))
	}
	if c.ServersFail {
		return max(width, troubleWidth) + 2*part.TextPadding + 4
	}
	return max(width, forUnknown-part.TextPadding) + 2*part.TextPadding + 4
}

// chosenServers returns the servers that get one of some rows, in their order, and the number of the others.
func (c *Chosen) chosenServers(all []trace.NodeID, rows int) (servers []trace.NodeID, folded int) {
	servers = slices.Clone(c.Servers)
	if len(all) > rows || len(all) > len(servers) {
		servers = servers[:min(len(servers), rows-1)]
	}
	c.Logs.Sort(servers)
	return servers, len(all) - len(servers)
}

// arrangeChosenColumns gives each tablet a column of its own. If not all fit, it keeps the worst affected. Healthy ones
// are not worth crowding.
func (m *Matrix) arrangeChosenColumns(in Instant) {
	c, gap := in.Chosen, float32(tableGap/2)
	room := m.Grid.Dx() - gap*float32(min(c.tables, 8))
	kept := slices.Clone(c.tablets[:max(0, min(len(c.tablets), int(room/leastLoggedPitch)))])
	if !c.suffer && numberedPitch*float32(len(c.tablets)) > room {
		kept = nil
	}
	if m.leftOut = len(c.tablets) - len(kept); len(kept) == 0 {
		m.countReplicas(in)
	}
	sorting.SortStableFunc(kept, func(a, b *query.TabletHistory) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), m.hues.ofLogs[a].Number-m.hues.ofLogs[b].Number)
	})
	m.pitch = min(mostLoggedPitch, room/float32(max(1, len(kept))))
	const forSecondDigit = 9
	hasTwoDigits := func(h *query.TabletHistory) bool { return m.hues.ofLogs[h].Number > 9 }
	m.numbersCollide = m.pitch < numberedPitch+forSecondDigit && slices.ContainsFunc(kept, hasTwoDigits)
	x := m.Grid.Min.X
	for i, h := range kept {
		if i == 0 || h.Table != kept[i-1].Table {
			if 0 < i && len(m.tables) < 8 {
				x += gap
			}
			m.tables = append(m.tables, tableSpan{table: table{name: h.Table}, left: paint.Round(x)})
		}
		span := &m.tables[len(m.tables)-1]
		if status, exists := h.At(in.Event()); exists {
			one := &column{first: tablet{TabletHistory: h, TabletStatus: status}, cells: make([]cell, len(m.Rows)), left: x}
			m.add(one, one.first)
			span.columns = append(span.columns, one)
		}
		x += m.pitch
		span.right = paint.Round(x)
	}
}

// countReplicas counts the replicas in each row, for a matrix that has no room for columns.
func (m *Matrix) countReplicas(in Instant) {
	m.held = make([]int, len(m.Rows))
	for _, h := range in.Chosen.tablets {
		status, _ := h.At(in.Event())
		for _, r := range status.Replicas {
			m.held[m.row(r.Server)]++
		}
	}
}

// asChronicled returns a column as the chronicle has its servers. The trace learns that a server is gone only from a line
// about it, and no such line is written while a whole cluster is down.
func (m *Matrix) asChronicled(in Instant, c column) *column {
	c.cells = slices.Clone(c.cells)
	stopped := 0
	for row, one := range c.cells {
		if in.Troubles[m.Rows[row].Server].HasEnded {
			c.cells[row] = cell{stopped: one.stopped + one.unknown + one.runs(), failed: one.failed}
			stopped += c.cells[row].stopped + one.failed
		}
	}
	if stopped > 0 && 2*stopped >= c.of {
		c.health = query.Unavailable
	}
	return &c
}

// CountsLine returns the line on which a chronicle's counts of unhealthy tablets stand.
func (m *Matrix) CountsLine() draw.Rect {
	return draw.Box(m.area.Min.X, m.Grid.Min.Y-statusHeight-titleHeight, m.area.Dx()+3, titleHeight)
}

// drawChosenColumns is DrawReplicas for the matrix of a chronicle.
func (m *Matrix) drawChosenColumns(p *part.Pen, in Instant) {
	top, namesEnd := m.Grid.Min.Y-statusHeight, m.area.Min.X
	for i, t := range m.tables {
		text, right := part.Strong(part.Plain), m.area.Max.X
		if i+1 < len(m.tables) {
			right = m.tables[i+1].left - titleGap
		}
		left := max(t.left, (t.left+t.right-text.Width(t.name))/2)
		if len(t.columns) > 0 {
			namesEnd = left + p.Write(draw.Box(left, top, right-left, statusHeight), text, t.name)
		}
		for _, c := range t.columns {
			if c = m.asChronicled(in, *c); c.health == query.Unavailable {
				p.Shade(draw.Box(c.left+1, m.Grid.Min.Y, m.pitch-2, m.Grid.Dy()), part.Alarm)
			}
			for row := range c.cells {
				m.drawCell(p, in, c, row)
			}
			// The cross stands on the card of a server that the tablet lacks, so that it blames no healthy one.
			lacking := slices.IndexFunc(c.cells, func(one cell) bool { return one.stopped+one.failed > 0 })
			if c.health == query.Unavailable && lacking >= 0 {
				at := draw.Point{X: c.left + m.pitch/2, Y: m.Rows[lacking].Box.Max.Y + 1}
				if m.markOf(c).Blank { // Without a number there is room for it inside, clear of the card's outline.
					at.Y -= 7
				}
				p.Badge(part.Cross, at, min(6, m.pitch/2.4), part.Alarm)
			}
		}
	}
	for row, count := range m.held {
		if box := m.Rows[row].Box; count > 0 {
			box.Max.X = m.Grid.Max.X
			words := trace.Counted(count, "replica")
			if slices.ContainsFunc(in.Chosen.Logs.Tablets, func(t chronicle.TabletCounts) bool { return t.AtLeast }) {
				words = fmt.Sprint(count, "+ replicas")
			}
			p.Write(box, part.Label(part.Quiet).Centred(), words, "")
		}
	}
	wordings := []string{"Servers", ""}
	if shown := len(in.Chosen.tablets) - m.leftOut; shown > 0 && m.leftOut > 0 {
		wordings = []string{"+" + trace.Counted(m.leftOut, "tablet"), fmt.Sprint("+", m.leftOut), ""}
	}
	rest := m.margin(top, statusHeight)
	rest.Min.X = max(rest.Min.X, namesEnd+paint.WordGap)
	p.Write(rest, part.Label(part.Quiet), wordings...)
}
