package report

import (
	"cmp"
	"slices"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/numeric"
)

// Chart is a timeline of a cluster's states around an incident, ready to be drawn.
type Chart struct {
	From  string `json:"from"`
	To    string `json:"to"`
	Lanes []Lane `json:"lanes"`
	// Axis holds the time labels for the chart's start, middle and end.
	Axis [3]string `json:"axis"`
}

// Lane is one row of a chart. It shows the cluster, its clients, a table or a node.
type Lane struct {
	Name string `json:"name"`
	// Bars are in order of time and do not overlap. A gap between bars means that nothing is known or nothing was
	// wrong.
	Bars []Bar `json:"bars"`
}

// Bar is an interval in a lane. From and To are positions between 0 and ChartWidth.
type Bar struct {
	From     int            `json:"from"`
	To       int            `json:"to"`
	Look     chronicle.Look `json:"look"`
	Tone     chronicle.Tone `json:"tone"`
	Label    string         `json:"label,omitempty"`
	Inferred bool           `json:"inferred,omitempty"`
	// Leads is true if the node was the leader while it had the problem that Look shows.
	Leads bool `json:"leads,omitempty"`
}

// ChartWidth is the width of a whole chart, in the units of Bar.From and Bar.To.
const ChartWidth = 1000

// A chart has at most this many rows for nodes and for tables.
const maxNodeLanes, maxTableLanes = 7, 4

func timeOf(stamp string) time.Time {
	// The error is ignored, because the import has already written or validated every timestamp in a report.
	at, _ := time.Parse(time.RFC3339Nano, stamp)
	return at
}

// chart lays out the chronicle of the time around an incident. If the incident is nil, the chart has the leaders of the whole
// logs. It returns nil if there is nothing to draw.
func (r *Report) chart(cluster int, n *Incident) *Chart {
	c := r.ChronicleOf(cluster)
	if c == nil {
		return nil
	}
	if n != nil {
		c = n.window(c)
	}
	from, to := c.Times()
	if to.Sub(from) < time.Second {
		return nil
	}
	chart := &Chart{From: c.Origin, To: Stamp(to.UnixMicro()), Axis: axis(from, to)}
	lanes := slices.Concat([]chronicle.Lane{c.ClientLane(), c.ClusterLane()}, c.TableLanes(maxTableLanes), []chronicle.Lane{c.CopyLane()})
	for _, lane := range append(lanes, nodeLanes(c)...) {
		if len(lane.Bars) > 0 {
			chart.Lanes = append(chart.Lanes, placed(lane, c.End))
		}
	}
	if len(chart.Lanes) == 0 {
		return nil
	}
	return chart
}

// window returns the part of its cluster's chronicle that an incident's chart shows.
func (n *Incident) window(whole *chronicle.Chronicle) *chronicle.Chronicle {
	const leastMargin = 10_000_000
	from, to := whole.TimeOf(n.From), whole.TimeOf(n.To)
	margin := max(leastMargin, (to-from)/4)
	c := whole.Between(max(0, from-margin), max(0, from-margin, min(whole.End, to+margin)), whole.All())
	for i, node := range c.Nodes {
		c.Nodes[i].Blamed = n.States != nil && slices.ContainsFunc(n.States.Nodes, func(own NodeStates) bool { return own.Node == node.ID })
	}
	return c
}

func axis(from, to time.Time) [3]string {
	layout := time.TimeOnly
	if to.Sub(from) > 12*time.Hour {
		layout = "01-02 15:04"
	}
	return [3]string{from.Format(layout), from.Add(to.Sub(from) / 2).Format(layout), to.Format(layout)}
}

// nodeLanes returns at most maxNodeLanes lanes. The nodes of the cause come first, then any others with a fault, and the
// leaders fill the remaining room. Among equals, those that have not recovered come first.
func nodeLanes(c *chronicle.Chronicle) (lanes []chronicle.Lane) {
	for _, n := range c.All() {
		if lane := c.NodeLane(n); len(lane.Bars) > 0 {
			lanes = append(lanes, lane)
		}
	}
	urgency := func(l chronicle.Lane) []int {
		hasFault := l.Bars[len(l.Bars)-1].Tone() != chronicle.Leading
		lasts := c.Moment(c.End).State(l.Node).Condition.IsFault()
		return []int{numeric.Bit(l.Blamed), numeric.Bit(hasFault), numeric.Bit(lasts)}
	}
	sorting.SortStableFunc(lanes, func(a, b chronicle.Lane) int { return slices.Compare(urgency(b), urgency(a)) })
	lanes = lanes[:min(len(lanes), maxNodeLanes)]
	sorting.SortStableFunc(lanes, func(a, b chronicle.Lane) int {
		mastersFirst := numeric.Bit(c.Node(a.Node).TabletServer) - numeric.Bit(c.Node(b.Node).TabletServer)
		return cmp.Or(mastersFirst, chronicle.CompareNames(a.Name, b.Name))
	})
	return lanes
}

// placed converts a lane of a chronicle of some length to positions. Even the shortest bar gets one position, so that it
// stays visible, unless a later bar covers it.
func placed(lane chronicle.Lane, length trace.Time) Lane {
	var canvas [ChartWidth]*Bar
	place := func(at trace.Time) int { return int(ChartWidth * min(1, float64(at)/float64(length))) }
	for _, b := range lane.Bars {
		bar := Bar{Look: b.Look, Tone: b.Tone(), Label: b.Label, Inferred: b.Inferred, Leads: b.Leads && b.Tone() != chronicle.Leading}
		first := min(place(b.From), ChartWidth-1)
		for i := first; i < max(first+1, place(b.To)); i++ {
			canvas[i] = &bar
		}
	}
	row := Lane{Name: lane.Name}
	for i, bar := range canvas {
		switch {
		case bar == nil:
		case i > 0 && canvas[i-1] != nil && *canvas[i-1] == *bar:
			row.Bars[len(row.Bars)-1].To = i + 1
		default:
			row.Bars = append(row.Bars, *bar)
			row.Bars[len(row.Bars)-1].From, row.Bars[len(row.Bars)-1].To = i, i+1
		}
	}
	return row
}
