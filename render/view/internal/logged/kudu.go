package logged

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// This file paints what only Kudu has: the masters' memories, and the replicas of the tablets.

const (
	slotGap, slotHeight = 3, 20
	// With more servers than this, a memory counts its filled slots.
	mostSlots = 8
)

func wantedMemoryWidth(c *chronicle.Chronicle) float32 {
	const forHeading = 250
	servers := c.TabletServers()
	return max(forHeading, float32(min(len(servers), mostSlots))*(longestName(c, servers)+24))
}

func (p *Picture) shelf(master chronicle.NodeRef) draw.Rect {
	box := p.Layout.Box(master)
	return draw.Rect{Min: draw.Point{X: box.Max.X, Y: box.Min.Y + 4}, Max: box.Max.Add(p.Layout.memoryWidth-5, -4)}
}

func (p *Picture) paintMemory(master chronicle.NodeRef) {
	const leastWidth = 40
	memory, box := p.Memory(master), p.shelf(master)
	if memory == nil || box.Dx() < leastWidth {
		return
	}
	titles, phrases := []string{"registered", ""}, []string{"registered"}
	if memory.Awaits == chronicle.Report {
		titles, phrases = []string{"full reports sent", "reports sent", "sent"}, []string{"full reports", "full report"}
	}
	slots := p.Slots(memory)
	if len(slots) == 0 {
		titles = []string{"memory"}
	}
	title := part.TitleAbove
	if box.Dy() < 2*slotHeight+4 || len(slots) == 0 && p.Layout.narrow {
		title = part.IconAtLeft
	}
	shape := p.Pen.Shelf(box, part.Shelf{Kind: part.Memory, Titles: titles}, title)
	p.memories[master] = shape
	p.refer(shape, phrases...)
	line := draw.Box(box.Min.X+24, paint.Centre(box).Y-slotHeight/2, box.Dx()-28, slotHeight)
	if title == part.TitleAbove {
		line = draw.Box(box.Min.X, box.Min.Y+3, box.Dx()-6, slotHeight)
		line.Min.X += part.Label(part.Soft).Width(titles[0]) + 34
	}
	if title == part.TitleAbove || len(slots) == 0 {
		p.Pen.Write(line, part.Strong(part.Soft).Aligned(draw.Right), append(p.catalogIn(memory), "")...)
	}
	if i := p.Loaded(memory); i >= 0 {
		p.refer(shape, p.Events[i].Catalog())
	}
	filled := slices.DeleteFunc(slices.Clone(slots), func(n chronicle.NodeRef) bool { return !p.isFilled(memory, n) })
	for _, server := range slots {
		value := part.Missing(p.Node(server).Name, part.Quiet)
		if slices.Contains(filled, server) {
			value = filledSlot(memory, p.Node(server).Name)
		}
		if value.Tight = true; p.countsSlots(memory) {
			value = filledSlot(memory, fmt.Sprintf("%d of %d", len(filled), len(slots)))
		}
		if server == slots[0] || !p.countsSlots(memory) {
			shape = p.Pen.Value(p.slot(memory, server), value)
		}
		p.slots[slotKey{master: master, server: server}] = shape
	}
}

// catalogIn returns wordings for the tables in a memory, the longest first. There are none until it has loaded them.
func (p *Picture) catalogIn(memory *chronicle.Memory) (wordings []string) {
	loaded, t := p.Loaded(memory), p.Trace.Trace()
	if loaded < 0 {
		return nil
	}
	var names []string
	if id := t.Lookup(p.Node(memory.Master).ID); id != 0 {
		for cell := range query.Cells(t, p.Trace.Node(id), trace.Memory, vocab.Table) {
			names = append(names, cell.Name)
		}
	}
	switch e := &p.Events[loaded]; {
	case len(names) > 0 && len(names) >= e.Tables:
		return []string{strings.Join(names, ", "), trace.Counted(len(names), "table")}
	case e.Tables > 0:
		return []string{e.Catalog(), trace.Counted(e.Tables, "table")}
	}
	return []string{"catalog loaded"}
}

// filledSlot is solid only if the master's own log shows that the message was received.
func filledSlot(memory *chronicle.Memory, words string) part.Value {
	if memory.Awaits == chronicle.Report {
		return part.Value{Words: words, Tone: part.Soft, State: part.Held}
	}
	return part.Value{Words: words, Tone: part.Soft, State: part.Loud}
}

func (p *Picture) isFilled(memory *chronicle.Memory, server chronicle.NodeRef) bool {
	i := p.Filled(memory, server)
	return i >= 0 && !p.isUnderWay(i)
}

func (p *Picture) countsSlots(memory *chronicle.Memory) bool {
	slots := p.Slots(memory)
	return len(slots) > mostSlots || float32(len(slots))*(longestName(p.Chronicle, slots)+7) > p.shelf(memory.Master).Dx()-30
}

// slot returns the place of a server in a memory.
func (p *Picture) slot(memory *chronicle.Memory, server chronicle.NodeRef) draw.Rect {
	const widest = 70
	box, slots := p.shelf(memory.Master), p.Slots(memory)
	row := draw.Box(box.Min.X+6, box.Max.Y-slotHeight-5, box.Dx()-12, slotHeight)
	if box.Dy() < 2*slotHeight+4 {
		row = paint.Around(paint.Centre(box).Add(10, 0), box.Dx()-30, min(slotHeight, box.Dy()-2))
	}
	if p.countsSlots(memory) {
		return row
	}
	pitch := min((row.Dx()+slotGap)/float32(len(slots)), max(widest, longestName(p.Chronicle, slots)+16))
	return draw.Box(row.Min.X+pitch*float32(max(0, slices.Index(slots, server))), row.Min.Y, pitch-slotGap, row.Dy())
}

// column is one tablet across all servers.
type column struct {
	tablet      *query.TabletHistory
	number, hue int
	left, width float32 // left counts from the first column.
}

func widthOf(columns []column) float32 {
	if len(columns) == 0 {
		return 0
	}
	last := columns[len(columns)-1]
	return last.left + last.width + padding
}

// columnsOf chooses the tablets to draw in some room. If no tablet suffers, they are drawn only if they are few. If not
// all fit, those that suffer most are kept.
func columnsOf(c *chronicle.Chronicle, state query.State, room float32) (all []column) {
	const few, narrowest, widest, betweenTables = 6, 13, 30, 6
	t := state.Trace()
	from, to := t.At(c.Offset(t)), t.At(c.Offset(t)+c.End)
	worst := func(h *query.TabletHistory) (health query.Health, exists bool) {
		now, exists := h.At(from)
		health = now.Health
		for _, s := range h.Statuses {
			if from < s.Since && s.Since <= to && len(s.Replicas) > 0 {
				health, exists = max(health, s.Health), true
			}
		}
		return health, exists
	}
	healths, counts := map[*query.TabletHistory]query.Health{}, map[string]int{}
	for _, h := range state.AllTablets().All {
		if health, exists := worst(h); exists {
			healths[h], counts[h.Table] = health, counts[h.Table]+1
			all = append(all, column{tablet: h, number: counts[h.Table]})
		}
	}
	room -= padding + betweenTables*float32(min(len(counts), 8))
	if !c.IsOfTablets() && (len(all) > few || room < widest*float32(len(all))) || room < narrowest {
		return nil
	}
	slices.SortStableFunc(all, func(a, b column) int { return cmp.Compare(healths[b.tablet], healths[a.tablet]) })
	all = all[:min(len(all), int(room/narrowest))]
	slices.SortStableFunc(all, func(a, b column) int {
		return cmp.Or(cmp.Compare(a.tablet.Table, b.tablet.Table), a.number-b.number)
	})
	pitch, left, hue := min(widest, room/float32(len(all))), float32(0), 0
	for i := range all {
		if i > 0 && all[i].tablet.Table != all[i-1].tablet.Table {
			hue++
			if hue < 8 {
				left += betweenTables
			}
		}
		all[i].left, all[i].width, all[i].hue = left, pitch-max(2, pitch/7), hue
		left += pitch
	}
	return all
}

func (p *Picture) paintTablets() {
	l, head := p.Layout, p.Layout.serversHead
	if head.Empty() {
		return
	}
	title, counts := "Servers", p.TabletCounts()
	if l.LeftOut > 0 {
		title = fmt.Sprintf("%d more servers", l.LeftOut)
	} else if len(l.columns) > 0 && counts.Total > len(l.columns) {
		title = fmt.Sprintf("%d of %d tablets", len(l.columns), counts.Total)
	}
	p.Pen.Write(head, part.Label(part.Quiet).Aligned(draw.Right), title)
	for i, c := range l.columns {
		p.paintColumn(c)
		if i > 0 && c.tablet.Table == l.columns[i-1].tablet.Table {
			continue
		}
		last, exists := c, false
		for _, other := range l.columns[i:] {
			if other.tablet.Table == c.tablet.Table {
				_, isThere := other.tablet.At(p.Event)
				last, exists = other, exists || isThere
			}
		}
		if !exists {
			continue
		}
		span := draw.Box(head.Min.X+padding+c.left, head.Min.Y-2, last.left+last.width-c.left, head.Dy())
		p.Pen.Write(span, part.Label(part.Plain).Centred(), c.tablet.Table)
	}
	p.paintHealth(counts)
}

// paintHealth counts the unhealthy tablets at the left of the tables' names.
func (p *Picture) paintHealth(counts chronicle.TabletCounts) {
	right := p.Layout.serversHead.Min.X
	paintCount := func(count int, what string, tag func(string, part.Tone) part.Tag) {
		t := tag(fmt.Sprint(count, " ", what), part.Alarm)
		box := draw.Box(right-t.Width(), p.Layout.serversHead.Min.Y-2, t.Width(), part.TagHeight)
		if count > 0 && p.Pen.Free(box) {
			p.refer(p.Pen.Tag(box, t), what)
			right = box.Min.X - 4
		}
	}
	paintCount(counts.Unavailable, "unavailable", part.Trouble)
	paintCount(counts.UnderReplicated, "under-replicated", part.Fact)
}

func (p *Picture) paintColumn(c column) {
	status, exists := c.tablet.At(p.Event)
	if !exists {
		return
	}
	left, t := p.Layout.serversHead.Min.X+padding+c.left, p.Trace.Trace()
	var column draw.Rect
	for _, spot := range p.Layout.Spots {
		if p.Node(spot.Node).TabletServer {
			column = paint.Union(column, draw.Box(left, spot.Box.Min.Y, c.width, spot.Box.Dy()))
		}
	}
	if status.Health == query.Unavailable {
		p.Pen.Shade(column.Grow(1), part.Alarm)
		p.Pen.Badge(part.Cross, draw.Point{X: paint.Centre(column).X, Y: column.Min.Y}, min(6, c.width/2), part.Alarm)
	}
	for _, r := range status.Replicas {
		isHost := func(n chronicle.Node) bool { return n.ID == t.Node(r.Server).ID }
		server := chronicle.NodeRef(1 + slices.IndexFunc(p.Nodes, isHost))
		card := p.Layout.Box(server)
		if card.Empty() || !p.Node(server).TabletServer {
			continue
		}
		box := paint.Around(draw.Point{X: left + c.width/2, Y: paint.Centre(card).Y}, c.width, min(max(c.width, 20), card.Dy()-6))
		replica := part.Replica{Number: c.number, Hue: c.hue, State: stateOf(r), Blank: c.width < part.ReplicaSize}
		p.Pen.Replica(box, replica)
		leads := r.Leads || status.Leader() == 0 && p.stillLeads(c.tablet, r.Server, server)
		if leads && status.Health != query.Unavailable {
			p.Pen.CrownOn(box, false)
		}
	}
}

// stillLeads reports whether a server led a tablet until the trace inferred its fault, while the chronicle has yet to show
// that fault. The trace dates a crash at the server's last line, and the chronicle when the others missed the server.
func (p *Picture) stillLeads(tablet *query.TabletHistory, id trace.NodeID, server chronicle.NodeRef) bool {
	t, state := p.Trace.Trace(), p.State(server)
	for i := len(tablet.Statuses) - 1; i > 0; i-- {
		since, before := tablet.Statuses[i].Since, tablet.Statuses[i-1].Leader()
		if since <= p.Event && before != 0 {
			e := &t.Events[since]
			runsOn := state.Condition == chronicle.Runs && p.Offset(t)+state.From <= e.At
			return before == id && e.Node == id && e.Prov == trace.Inferred && runsOn
		}
	}
	return false
}

func stateOf(r query.TabletReplica) part.ReplicaState {
	switch r.Status {
	case query.ServerDown, query.ServerUnreached, query.ReplicaMissing:
		return part.Stopped
	case query.ServerPaused:
		return part.OnPausedServer
	case query.ReplicaFailed:
		return part.Failed
	case query.ReplicaStarting, query.ReplicaCopying:
		return part.Unborn
	}
	return part.Serves
}
