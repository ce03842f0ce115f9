package brief

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

var stylesOfTones = map[chronicle.Tone]style{
	chronicle.Calm:    faint,
	chronicle.Leading: green,
	chronicle.Trouble: yellow,
	chronicle.Out:     red,
	chronicle.Harm:    red,
}

// chart draws the account's chart of states. It is left out if it would be a single lane of a single node.
func (w *writer) chart() {
	c := w.account.Chart
	if c == nil || len(c.Lanes) < 2 && len(w.report.Nodes) < 2 {
		return
	}
	indent := len("  15:04:05.0  ")
	names := make([]string, len(c.Lanes))
	for i, lane := range c.Lanes {
		names[i] = "  " + lastCells(trace.Visible(lane.Name), w.Width/4) + "  "
		indent = max(indent, cells.StringWidth(names[i]))
	}
	drawn := c.Text(w.Width-indent, func(tone chronicle.Tone, signs string) string { return w.styled(stylesOfTones[tone], signs) })
	margin := strings.Repeat(" ", indent)
	w.lines = append(w.lines, margin+w.styled(faint, drawn.Axis))
	for i, lane := range drawn.Lanes {
		w.lines = append(w.lines, cells.FillRight(names[i], indent)+lane)
	}
	w.add(row{label: margin, text: drawn.Legend, style: faint})
}
