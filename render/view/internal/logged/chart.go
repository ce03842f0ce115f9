package logged

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// This file builds and paints the chart, whose time runs evenly from left to right.

const laneHeight, lanePitch, axisHeight = 16, 18, 19

// lane is a row of the chart. Later bars are drawn over earlier ones.
type lane struct {
	name string
	bars []bar
}

type bar struct {
	chronicle.Span
	words string
	tone  part.Tone
	state part.State
}

func (l *lane) add(b bar) {
	if last := len(l.bars) - 1; last >= 0 && l.bars[last].To == b.From && l.bars[last].words == b.words {
		l.bars[last].To = b.To
		return
	}
	l.bars = append(l.bars, b)
}

// placeChart puts the chart at the bottom of an area, and returns the rest. A low area gets fewer lanes.
func (l *Layout) placeChart(c *chronicle.Chronicle, area draw.Rect) draw.Rect {
	const leastAbove, mostLanes, longestName = 190, 4, 96
	l.lanes = lanesOf(c)
	l.lanes = l.lanes[:min(len(l.lanes), mostLanes, max(1, int((area.Dy()-leastAbove-axisHeight-2*gap)/lanePitch)))]
	height := float32(len(l.lanes))*lanePitch + axisHeight + 8
	l.Chart = draw.Box(area.Min.X, area.Max.Y-height, area.Dx(), height)
	var names float32
	for _, lane := range l.lanes {
		names = max(names, min(longestName, part.Label(part.Quiet).Width(lane.name)+1))
	}
	l.Track = draw.Rect{Min: l.Chart.Min.Add(names+2*padding, 6), Max: l.Chart.Max.Add(-padding-2, -2)}
	area.Max.Y -= height + 6
	return area
}

// lanesOf returns the lanes that have something to show: first the harm, and then the nodes that have a fault.
func lanesOf(c *chronicle.Chronicle) []lane {
	all := []lane{tabletLane(c), leaderLane(c), clientLane(c)}
	if !slices.ContainsFunc(all[1].bars, func(b bar) bool { return b.tone == part.Alarm }) && len(all[0].bars) > 0 {
		all[1] = lane{}
	}
	for i := range c.Nodes {
		all = append(all, nodeLane(c, chronicle.NodeRef(i+1)))
	}
	return slices.DeleteFunc(all, func(l lane) bool { return len(l.bars) == 0 })
}

func spanOf(periods []chronicle.Period, i int) chronicle.Span {
	if i+1 == len(periods) {
		return chronicle.Span{From: periods[i].From, To: chronicle.Unended}
	}
	return chronicle.Span{From: periods[i].From, To: periods[i+1].From}
}

var outageWords = map[chronicle.OutageKind]string{
	chronicle.NoLeader:       "no leader",
	chronicle.NoMajority:     "no majority",
	chronicle.WritesRefused:  "writes refused",
	chronicle.KnowsNoLeader:  "knows no leader",
	chronicle.AnswersNoReads: "answers no reads",
	chronicle.FailedRequests: "failed",
	chronicle.WrongAnswers:   "wrong answers",
}

func (l *lane) addOutages(c *chronicle.Chronicle, chosen func(chronicle.Outage) bool) {
	for _, o := range c.Outages {
		if chosen(o) {
			l.add(bar{Span: o.Span, words: outageWords[o.Kind], tone: part.Alarm, state: part.Loud})
		}
	}
}

func leaderLane(c *chronicle.Chronicle) lane {
	l := lane{name: "Cluster"}
	if c.System == chronicle.Catalog {
		l.name = "Masters"
	}
	for _, node := range c.Nodes {
		for i, p := range node.Periods {
			if p.Leads {
				l.add(bar{Span: spanOf(node.Periods, i), words: node.Name + " leads", tone: part.Plain, state: part.Held})
			}
		}
	}
	// A stale leader's bar must not hide that of its successor.
	slices.SortStableFunc(l.bars, func(a, b bar) int { return int(b.From - a.From) })
	l.addOutages(c, func(o chronicle.Outage) bool { return o.Kind.IsOfCluster() })
	return l
}

func clientLane(c *chronicle.Chronicle) lane {
	l := lane{name: "Clients"}
	l.addOutages(c, func(o chronicle.Outage) bool { return o.Kind.IsOfClients() })
	return l
}

func tabletLane(c *chronicle.Chronicle) lane {
	l := lane{name: "Tablets"}
	for i, counts := range c.Tablets {
		b := bar{words: "under-replicated", tone: part.Alarm, state: part.Held}
		b.From, b.To = counts.From, chronicle.Unended
		if i+1 < len(c.Tablets) {
			b.To = c.Tablets[i+1].From
		}
		if counts.Unavailable > 0 {
			b.words, b.state = "unavailable", part.Loud
		}
		if counts.Suffer() {
			l.add(b)
		}
	}
	return l
}

func nodeLane(c *chronicle.Chronicle, n chronicle.NodeRef) lane {
	node := c.Node(n)
	l := lane{name: node.Name}
	l.addOutages(c, func(o chronicle.Outage) bool { return slices.Contains(o.Nodes, n) })
	for i := range l.bars {
		l.bars[i].state = part.Held
	}
	for _, cut := range c.Cuts {
		if cut.A == n {
			l.add(bar{Span: cut.Span, words: "link to " + c.Node(cut.B).Name + " cut", tone: part.Quiet, state: part.Held})
		}
	}
	for i, p := range node.Periods {
		b := bar{Span: spanOf(node.Periods, i), words: p.Condition.Wording().Tag, tone: part.Quiet, state: part.Loud}
		if !p.Condition.IsAway() || p.Condition == chronicle.Starting {
			b.state = part.Held
		}
		if p.Inferred {
			b.words += " (inferred)"
		}
		if p.Condition != chronicle.Runs && p.Condition != chronicle.Unknown {
			l.add(b)
		}
	}
	return l
}

func (p *Picture) xOf(at trace.Time) float32 {
	track := p.Layout.Track
	return track.Min.X + track.Dx()*float32(max(0, min(at, p.End)))/float32(p.End)
}

func (p *Picture) paintChart() {
	const thinnest = 3
	l, pen := p.Layout, p.Pen
	pen.Card(l.Chart, part.Runs)
	x := p.xOf(p.At)
	// The cursor is interrupted where it would strike through words.
	cursor := [][2]float32{{l.Track.Min.Y - 3, l.Track.Max.Y - axisHeight}}
	for i, lane := range l.lanes {
		top := l.Track.Min.Y + float32(i)*lanePitch
		name := draw.Box(l.Chart.Min.X+padding, top, l.Track.Min.X-l.Chart.Min.X-padding-4, laneHeight)
		pen.Write(name, part.Label(part.Quiet), lane.name)
		for k, b := range lane.bars {
			if p.HidesFuture && b.From > p.At {
				continue
			} else if p.HidesFuture {
				b.To = min(b.To, p.At)
			}
			box := draw.Box(p.xOf(b.From), top, max(thinnest, p.xOf(b.To)-p.xOf(b.From)), laneHeight)
			pen.Bar(box, b.tone, b.state)
			label := part.Label(b.tone).On(b.tone, b.state).Centred()
			written := paint.Around(paint.Centre(box), label.Width(b.words), laneHeight)
			covers := func(later bar) bool {
				isDrawn := !p.HidesFuture || later.From <= p.At
				return isDrawn && p.xOf(later.From) < written.Max.X && p.xOf(later.To) > written.Min.X
			}
			if slices.ContainsFunc(lane.bars[k+1:], covers) {
				continue
			}
			pen.Write(paint.Around(paint.Centre(box), box.Dx()-2, laneHeight), label, b.words, "")
			width, last := label.Width(b.words), cursor[len(cursor)-1]
			if crosses := width < box.Dx() && paint.Abs(paint.Centre(box).X-x) < width/2+2; crosses && last[0] < top {
				cursor[len(cursor)-1][1] = top
				cursor = append(cursor, [2]float32{top + laneHeight, last[1]})
			}
		}
	}
	for _, piece := range cursor {
		pen.Cursor(x, piece[0], piece[1])
	}
	axis := draw.Box(l.Track.Min.X, l.Track.Max.Y-axisHeight, l.Track.Dx(), axisHeight-2)
	now := p.clock(p.At, len("15:04:05.0"))
	width := part.Digits(part.Plain).Width(now) + 26
	handle := draw.Box(max(l.Chart.Min.X+2, min(x-width/2, l.Chart.Max.X-width-2)), axis.Min.Y, width, axis.Dy())
	for _, end := range []struct {
		at    trace.Time
		align draw.Align
	}{{0, draw.Left}, {p.End, draw.Right}} {
		if paint.Abs(p.xOf(end.at)-x) > 1.4*width {
			pen.Write(axis, part.Digits(part.Quiet).Aligned(end.align), p.clock(end.at, len("15:04:05")))
		}
	}
	pen.Handle(handle, part.Digits(part.Plain), now, draw.Point{X: 1})
}

func (p *Picture) clock(at trace.Time, letters int) string {
	return trace.TimeOfDay(p.Began() + int64(at))[:letters]
}
