// Package diagram draws one piece of state large beside the nodes: a master's replica map, the members' logs, a group's membership,
// a node's beliefs, or its Cassandra ring. Each also has a text form. The content comes from package query; nothing is decided here.
package diagram

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Diagram is what is to be drawn, and at which instant.
type Diagram struct {
	query.State
	query.Focus
	Main    trace.GroupID // the group of the masters or members
	Now     trace.Time
	Since   trace.EventID // what changed after it is marked; NoEvent marks nothing
	Reports []Report      // on their way

	pen   *paint.Pen
	probe *draw.Point
	found string
}

// Report is a tablet server's report on its way, or in its master's socket.
type Report struct {
	Send     trace.EventID
	Progress float32 // 0 to 1
}

const (
	leastWidth, leastHeight = 240, 120 // of an area in which anything could be read

	titleHeight = 24
	smallLine   = 15
	gap         = 6
)

// Draw draws the diagram into an area, with a key to its marks along the lower edge.
func (d *Diagram) Draw(p *paint.Pen, area draw.Rect) {
	if area.Dx() < leastWidth || area.Dy() < leastHeight {
		return
	}
	d.pen = p
	stage := p.Marks
	p.Marks = 0
	body := area
	if d.Diagram == query.MapDiagram || d.Diagram == query.LogDiagram {
		body.Max.Y -= keyHeight(area)
	}
	switch d.Diagram {
	case query.MapDiagram:
		body.Max.Y = d.drawMaps(body)
	case query.LogDiagram:
		body.Max.Y = d.drawLogs(body)
	case query.MembersDiagram:
		body.Max.Y = d.drawMembers(body)
	case query.ValuesDiagram:
		body.Max.Y -= paint.LineHeight
		body.Max.Y = d.drawValues(body)
	case query.BeliefsDiagram:
		d.drawBeliefs(body)
	case query.RingDiagram:
		body.Max.Y -= paint.LineHeight
		body.Max.Y = d.drawRing(body)
	}
	d.drawKey(draw.Rect{Min: draw.Point{X: area.Min.X, Y: body.Max.Y + 2}, Max: area.Max})
	p.Marks |= stage
}

// Describe returns in words what is drawn under a point, "" for nothing.
func (d *Diagram) Describe(area draw.Rect, at draw.Point) string {
	d.probe, d.found = &at, ""
	d.Draw(&paint.Pen{List: &draw.List{}, Size: area.Max}, area)
	d.probe = nil
	return d.found
}

func (d *Diagram) probed(box draw.Rect) bool { return d.probe != nil && box.Contains(*d.probe) }

// mostLines bounds a text form, which is read aloud.
const mostLines = 60

// Text returns the diagram in sentences, its title first.
func (d *Diagram) Text() (lines []string) {
	switch d.Diagram {
	case query.MapDiagram:
		for _, master := range d.masters() {
			lines = append(lines, bounded(d.mapText(d.ReplicaMap(master, d.Main)), mostLines/2)...)
		}
	case query.LogDiagram:
		lines = d.logText()
	case query.MembersDiagram:
		lines = d.membersText()
	case query.ValuesDiagram:
		lines = d.valuesText()
	case query.BeliefsDiagram:
		lines = d.beliefsText()
	case query.RingDiagram:
		lines = d.ringText()
	}
	return bounded(lines, mostLines+2)
}

func bounded(lines []string, most int) []string {
	if len(lines) <= most {
		return lines
	}
	return append(lines[:most], trace.Counted(len(lines)-most, "more line")+".")
}

// subject returns the first node of the focus, else whoever was elected last, else the first master or member.
func (d *Diagram) subject() trace.NodeID {
	if len(d.Nodes) > 0 {
		return d.Nodes[0]
	}
	return d.DefaultSubject(d.Main)
}

// group returns the raft group of the focus with its name, 0 for a tablet that no server has.
func (d *Diagram) group() (trace.GroupID, string) {
	if d.Tablet == "" {
		if d.Trace().Group(d.Main) == trace.SysCatalog {
			return d.Main, "the sys catalog"
		}
		return d.Main, "the cluster"
	}
	for _, t := range d.HostedTablets() {
		if t.Tablet == d.Tablet || t.String() == d.Tablet {
			return t.Group, t.String()
		}
	}
	return 0, d.Tablet
}

func (d *Diagram) name(n trace.NodeID) string { return paint.ClientName(d.Trace().Node(n).Name) }

func (d *Diagram) names(nodes []trace.NodeID) (all []string) {
	for _, n := range nodes {
		all = append(all, d.name(n))
	}
	return all
}

func (d *Diagram) focused(n trace.NodeID) bool { return slices.Contains(d.Nodes, n) }

func (d *Diagram) changed(source trace.EventID) bool {
	return d.Since != trace.NoEvent && source > d.Since
}

func (d *Diagram) ago(e trace.EventID) string {
	if span := d.Now - d.Trace().TimeOf(e); span >= 1000 {
		return paint.Elapsed(span) + " ago"
	}
	if e == d.Cursor.Event() && d.Trace().Events[e].Kind == trace.Receive {
		return "arriving" // what it changes are the next events
	}
	return "just now"
}

// condition returns "paused", "crashed" or the like, "" for a node that runs.
func (d *Diagram) condition(n trace.NodeID) string {
	process, started := d.Process(n)
	source := d.Node(n).Process.Source
	text := ""
	if started {
		text = d.Trace().Text(d.Trace().Events[source].Text)
	}
	switch {
	case !started && !d.Logged():
		return paint.Unstarted
	case !started || process == trace.Running:
		return ""
	case d.Trace().ShutDown(source):
		return trace.ShutDown
	case text == vocab.Suspended || text == vocab.PoweredOff:
		return text
	case d.Trace().Events[source].Prov == trace.Inferred:
		return process.String() + " (inferred)"
	}
	return process.String()
}

// standing returns what a node is in a group: "leader of term 2", "paused follower of term 1", "crashed".
func (d *Diagram) standing(n trace.NodeID, g trace.GroupID) string {
	words := d.condition(n)
	if role, term, ok := d.Role(n, g); ok {
		words += " " + role.String() + " of term " + number(term)
	}
	return strings.TrimSpace(words)
}

func number[T int | uint64](n T) string { return strconv.FormatUint(uint64(n), 10) }

// list joins some names and counts the rest.
func list(names []string) string {
	const most = 9
	if len(names) > most {
		return strings.Join(names[:most], ", ") + " and " + number(len(names)-most) + " more"
	}
	return strings.Join(names, ", ")
}
