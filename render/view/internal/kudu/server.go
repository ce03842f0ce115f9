// Package kudu draws what only Kudu has on the stage: the tablets on a server's card and what it reports, the tables in a master's
// memory, and tasks that never leave a master.
package kudu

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

// Measures of the tablets on a card.
const (
	leads, follows = 21, 15 // the widths of a hexagon and of a ring
	tabletPitch    = 29     // from one to the next
	tabletLeast    = 24     // of tablets without names
	tabletLine     = 42     // from the card's upper edge to their middle
	tabletNames    = 57     // and to their names
	tabletFirst    = 39     // or to the middle of the first of two rows
	tabletRows     = 23     // from one row to the next
	tabletAsked    = 15     // radius of the hexagon around the tablet in question
)

// replica is one tablet of a server.
type replica struct {
	name  string
	role  trace.Role
	known bool // the role is
	term  trace.Value

	questioned bool // a task of a master is about it
}

// replica returns a tablet with what its server believes in its group, nil for nothing.
func (n TabletServer) replica(name string, g *trace.GroupState) replica {
	r := replica{name: name}
	if g != nil && n.Process != trace.Crashed {
		role, ok := g.Role.Get()
		r.role, r.known, r.term = trace.Role(role), ok, g.Term
	}
	return r
}

// tablet draws one replica: a hexagon for a leader, a ring for a follower, in the tablet's own term.
func (n TabletServer) tablet(p *paint.Pen, at draw.Point, r replica) {
	p.Marks.Add(legend.Tablets)
	fill, ink := draw.Hair, draw.Text
	if term, ok := r.term.Get(); ok {
		fill, ink = draw.Term(uint32(term)), draw.TermInk(uint32(term))
		if n.Process == trace.Paused {
			fill, ink = draw.PausedTerm(uint32(term)), draw.Text
		}
	}
	switch {
	case !r.known: // on disk alone
		p.List.Circle(at, follows/2, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: draw.Dash{On: 3, Off: 2}})
	case r.role == trace.Leader:
		if r.questioned {
			p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Text), Width: 2.5}, paint.Hexagon(at, tabletAsked)...)
		}
		p.List.Polygon(draw.Style{Fill: draw.Solid(fill), Stroke: draw.Solid(draw.NodeLine), Width: 1.5}, paint.Hexagon(at, leads/2.0+0.5)...)
		p.Crown(at.Add(0, 0.4), 0.55, ink)
	default:
		ring := draw.Style{Stroke: draw.Solid(fill), Width: 2.5}
		if r.role == trace.Candidate || r.role == trace.PreCandidate {
			ring.Dash = draw.Dash{On: 3, Off: 2}
		}
		p.List.Circle(at, follows/2, draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: ring.Width + paint.Casing})
		p.List.Circle(at, follows/2, ring)
	}
}

// tabletName writes a tablet's name, bold where its leader is.
func (n TabletServer) tabletName(p *paint.Pen, at draw.Point, r replica) {
	s := draw.TextStyle{Font: draw.MonoMedium, Size: paint.SizeSmall, Align: draw.Center, Color: draw.Solid(draw.Muted)}
	if r.known && r.role == trace.Leader {
		s.Font, s.Color = draw.MonoBold, draw.Solid(draw.Text)
	}
	p.List.Text(at, r.name, s)
}

// Counted says how many tablets a server has and how many it leads, empty for none.
func (n TabletServer) Counted() string {
	all, led := n.Replicated()
	switch {
	case n.Cursor.Trace().Node(n.Node).Kind != trace.TabletServer || all == 0:
		return ""
	case led > 0:
		return "leads " + strconv.Itoa(led) + " of " + strconv.Itoa(all)
	}
	return trace.Counted(all, "tablet")
}

// Replicated counts the raft groups in which a server has a role, and those that it leads.
func (n TabletServer) Replicated() (all, led int) {
	for i := range n.state().Groups {
		if role, ok := n.state().Groups[i].Role.Get(); ok {
			all++
			if trace.Role(role) == trace.Leader {
				led++
			}
		}
	}
	return all, led
}

// Idle is what a server says whose every change was acknowledged.
const Idle = "nothing new to report"

// Reports says what a server has to tell the masters, or what it told in its last report, if that is recent. Logs do not tell it: empty.
func (n TabletServer) Reports(told trace.EventID) string {
	to, most, known := n.Dirty()
	switch {
	case !known:
		return ""
	case most == 0 && len(n.state().Groups) == 0:
		return "no tablets"
	case most == 0 && told >= 0:
		return n.reported(told)
	case most == 0:
		return Idle
	case to != "":
		return "reports " + trace.Counted(most, "tablet") + " to " + to
	}
	return "reports " + trace.Counted(most, "tablet")
}

// TabletServer is a tablet server at a cursor.
type TabletServer struct {
	Cursor  *trace.Cursor
	Node    trace.NodeID
	Process trace.Process // as it is drawn
	Main    trace.GroupID // the group whose roles the stage shows, which is none of its tablets
}

func (n TabletServer) state() *trace.NodeState { return n.Cursor.Node(n.Node) }

// replicas returns the tablets that a server has by their ids: those on its disk, else, for logs tell of no disk, those
// in whose groups it has a role.
func (n TabletServer) replicas() (all []replica) {
	t, state := n.Cursor.Trace(), n.state()
	for c := range query.Cells(t, state, trace.Disk, vocab.Replica) {
		all = append(all, n.replica(c.Name, state.In(c.Group)))
	}
	if len(all) == 0 {
		for i := range state.Groups {
			if g := &state.Groups[i]; g.Group != n.Main && g.Role.Known() {
				all = append(all, n.replica(query.ShortID(t.Group(g.Group)), g))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b replica) int { return strings.Compare(a.name, b.name) })
	return all
}

// Card is where and how a server's tablets are drawn.
type Card struct {
	Area       draw.Rect // without the padding at its sides
	Heading    string    // what the card says above them
	Name       func(tablet string) vocab.TabletName
	Questioned func(tablet string) bool
}

// named gives replicas the names of their tables where the trace has them, in that order; only the numbers where those tell them apart
// and the names would not fit.
func (c Card) named(all []replica) {
	names := map[string]vocab.TabletName{}
	for i, r := range all {
		names[r.name], all[i].questioned = c.Name(r.name), c.Questioned(r.name)
	}
	slices.SortStableFunc(all, func(a, b replica) int {
		x, y := names[a.name], names[b.name]
		return cmp.Or(cmp.Compare(x.Table, y.Table), cmp.Compare(x.Number, y.Number))
	})
	oneTable := len(all) > 2 && names[all[0].name].Table == names[all[len(all)-1].name].Table
	for i, r := range all {
		if name := names[r.name]; oneTable && name.Table != "" {
			all[i].name = "#" + strconv.Itoa(name.Number)
		} else {
			all[i].name = name.String()
		}
	}
}

// DrawTablets draws a server's tablets into its card, with their names where these have room, in two rows if need be, or says how
// many there are.
func (n TabletServer) DrawTablets(p *paint.Pen, c Card) {
	all, room := n.replicas(), c.Area.Max.X-c.Area.Min.X
	c.named(all)
	widest := float32(leads)
	for _, r := range all {
		widest = max(widest, paint.Width(draw.MonoSemi, paint.SizeSmall, r.name))
	}
	pitch, named := max(tabletPitch, widest+6), true
	if fits := float32(len(all)-1)*pitch + widest; fits > room {
		pitch, widest, named = tabletLeast, leads, false
	}
	inRow, line := len(all), float32(tabletLine)
	if most := 1 + int((room-widest)/pitch); inRow > 2*most {
		if words := n.Counted(); words != c.Heading {
			p.Line(c.Area.Min.X, c.Area.Min.Y+tabletLine-4, paint.Fitting([]paint.Word{paint.Say(draw.SansMedium, draw.Text, words)}, room))
		}
		return
	} else if inRow > most {
		inRow, line = (inRow+1)/2, tabletFirst
	}
	free := float32(0) // from where on a name has room among marks that stand too close for all
	for i, r := range all {
		row, column := float32(i/inRow), float32(i%inRow)
		at := c.Area.Min.Add(paint.Round(widest/2+column*pitch), line+row*tabletRows)
		n.tablet(p, at, r)
		wide := paint.Width(draw.MonoSemi, paint.SizeSmall, r.name)
		if named || line == tabletLine && r.questioned && at.X-wide/2 >= free {
			free = at.X + wide/2 + 6
			n.tabletName(p, draw.Point{X: at.X, Y: paint.Baseline(c.Area.Min.Y+tabletNames, paint.LineHeight, paint.SizeSmall)}, r)
		}
	}
}

// Carried returns how many tablets a report of the server tells of, -1 where the trace does not say. A full report tells of all that
// the server has.
func (n TabletServer) Carried(send *trace.Event) int {
	switch t := n.Cursor.Trace(); vocab.KindOf(t, send) {
	case vocab.EmptyReport:
		return 0
	case vocab.Report:
		return vocab.ReportedTablets(t.Text(send.Text))
	case vocab.FullReport:
		if count := len(n.replicas()); count > 0 || !t.Header.Origin.Known { // a log may not name them
			return count
		}
	}
	return -1
}

// reported says what a report told.
func (n TabletServer) reported(send trace.EventID) string {
	t := n.Cursor.Trace()
	switch count := n.Carried(&t.Events[send]); {
	case count <= 0:
		return Idle
	case count > 1 && vocab.KindOf(t, &t.Events[send]) == vocab.FullReport:
		return "reported all " + strconv.Itoa(count)
	default:
		return "reported " + trace.Counted(count, "tablet")
	}
}

// Dirty reads what a server keeps for each master that runs: how many tablets changed since a report was acknowledged, the most for
// any master, and to which it has to tell something if that is one of several; false where nothing tells.
func (n TabletServer) Dirty() (to string, most int, known bool) {
	t, masters := n.Cursor.Trace(), 0
	for _, c := range n.state().Cells {
		if c.Group != 0 { // they come first
			break
		}
		master, ok := vocab.ParseDirtyKey(t.Text(c.Key))
		if !ok || c.Shelf != trace.Memory {
			continue
		}
		known = true
		if count := vocab.CountTablets(t.Text(c.Text)); count > 0 && n.reaches(master) {
			masters, most, to = masters+1, max(most, count), master
		}
	}
	if masters > 1 {
		to = ""
	}
	return to, most, known
}

// reaches reports whether the master of a dirty list runs. The list for whichever master leads names none.
func (n TabletServer) reaches(master string) bool {
	at := slices.IndexFunc(n.Cursor.Trace().Nodes(), func(node trace.Node) bool { return node.Name == master })
	return at < 0 || trace.Process(n.Cursor.Node(trace.NodeID(at+1)).Process.V) == trace.Running
}
