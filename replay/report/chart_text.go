package report

import (
	"slices"
	"strings"

	"tabletop/engine/trace/chronicle"
)

// TextChart is a chart drawn in fixed-width characters.
type TextChart struct {
	Axis   string
	Lanes  []string // Lanes has one line of text for each of Chart.Lanes, in the same order.
	Legend string
}

// Text draws the chart for a terminal, with the given number of characters in each row. It passes each run of equal
// symbols through the callback, which may add colour codes.
func (c *Chart) Text(width int, coloured func(chronicle.Tone, string) string) TextChart {
	text := TextChart{Axis: c.axisText(width)}
	used, inferred := map[cell]bool{}, map[chronicle.Look]bool{}
	for _, lane := range c.Lanes {
		cells := lane.cells(width)
		var line strings.Builder
		for len(cells) > 0 {
			first, run := cells[0], 1
			for run < len(cells) && cells[run] == first {
				run++
			}
			line.WriteString(coloured(first.look.Style().Tone, strings.Repeat(first.symbol(), run)))
			used[first], cells = true, cells[run:]
		}
		for _, bar := range lane.Bars {
			inferred[bar.Look] = inferred[bar.Look] || bar.Inferred
		}
		text.Lanes = append(text.Lanes, line.String())
	}
	var legend, ofLeaders []string
	for _, row := range chronicle.Styles {
		meaning := row.Meaning
		if inferred[row.Look] {
			meaning += " (inferred)"
		}
		if used[cell{look: row.Look}] {
			legend = append(legend, row.Symbol+" "+meaning)
		}
		if used[cell{look: row.Look, leads: true}] {
			ofLeaders = append(ofLeaders, meaning)
		}
	}
	if len(ofLeaders) > 0 {
		legend = append(legend, troubledLeader+" still leads: "+strings.Join(ofLeaders, " or "))
	}
	text.Legend = strings.Join(legend, ", ")
	return text
}

// troubledLeader is the symbol for a leader that has a problem. The legend names the problem.
const troubledLeader = "▚"

// cell is what one character of a lane shows.
type cell struct {
	look  chronicle.Look
	leads bool // The node was the leader while it had the problem.
}

func (c cell) symbol() string {
	if c.leads {
		return troubledLeader
	}
	return c.look.Style().Symbol
}

// cells returns what to draw in each character of a lane, without trailing empty cells.
func (l *Lane) cells(width int) []cell {
	cells := make([]cell, width)
	for _, bar := range l.Bars {
		first := max(0, min(bar.From*width/ChartWidth, width-1))
		for i := first; i < min(width, max(first+1, (bar.To*width+ChartWidth/2)/ChartWidth)); i++ {
			if bar.Look.Severity() > cells[i].look.Severity() {
				cells[i] = cell{look: bar.Look, leads: bar.Leads}
			}
		}
	}
	for len(cells) > 0 && cells[len(cells)-1].look == "" {
		cells = cells[:len(cells)-1]
	}
	return slices.Clip(cells)
}

// axisText lays out the time labels below a text chart. The first and middle labels start at their positions, and the
// last is right-aligned.
func (c *Chart) axisText(width int) string {
	fill := func(text string, to int) string { return text + strings.Repeat(" ", max(1, to-len(text))) }
	line := c.Axis[0]
	if width >= 5*len(line) {
		line = fill(line, width/2) + c.Axis[1]
	}
	return fill(line, width-len(c.Axis[2])) + c.Axis[2]
}
