package postmortem

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// account writes the summary of the incident, which prints as the first sheet. It uses only lists and a table with
// inline styles, because those survive pasting into mail and wikis.

func (p *page) account(a *report.Account, t *trace.Trace) {
	p.Raw(`<ul class="parts">`)
	for _, part := range a.Parts {
		p.item(part.Label+":", part.Text)
		if part.Error != "" {
			p.Raw("<li><b>Logged error:</b> ")
			p.Element("code", "", part.Error)
			p.Raw("</li>")
		}
	}
	p.item("Known as:", a.KnownAs)
	if step := a.NextStep; step != nil {
		p.item("Next step:", step.Text+" See "+step.Link)
	}
	p.item("Missing:", a.Missing)
	p.Raw("</ul>")
	if a.Chart != nil {
		p.chart(a.Chart)
	}

	p.timeline(t)
	if len(a.Others) > 0 {
		p.Raw("<h3>Other incidents, the worst first</h3><ul>")
		for _, n := range a.Others {
			p.item(a.Clock(n.From), n.Text)
		}
		if a.More > 0 {
			p.Element("li", "", fmt.Sprintf("and %d more", a.More))
		}
		p.Raw("</ul>")
	}
}

// timeline lists the incident's stops with their times. It skips minor stops, and the stops for the states before and
// after the incident, which the summary and the chart already show.
func (p *page) timeline(t *trace.Trace) {
	var stops []trace.Stop
	for _, stop := range t.Header.Lesson.Stops {
		isState := stop.Turn != nil && (stop.Turn.Phase == trace.PhaseBefore || stop.Turn.Phase == trace.PhaseEnd)
		if !isState && !isPassedOver(stop) {
			stops = append(stops, stop)
		}
	}
	if len(stops) == 0 {
		return
	}
	p.Raw("<h3>Timeline</h3><ul>")
	for _, stop := range stops {
		text := stop.Caption
		if stop.Reworded {
			text += " (in the author's words)"
		}
		p.item(timeOfDay(report.Stamp(report.Origin(t)+int64(t.TimeOf(stop.Event)))), text)
	}
	p.Raw("</ul>")
}

// item writes one list item, or nothing if text is empty. Text between backticks is formatted as code.
func (p *page) item(label, text string) {
	if text == "" {
		return
	}
	p.Raw("<li>")
	p.Element("b", "", label)
	p.Raw(" ")
	parts := strings.Split(text, "`")
	for i, part := range parts {
		if i%2 == 1 && i < len(parts)-1 {
			p.Element("code", "", part)
		} else {
			p.Text(part)
		}
	}
	p.Raw("</li>")
}

func timeOfDay(stamp string) string {
	_, clock, _ := strings.Cut(stamp, "T")
	clock, _, _ = strings.Cut(clock, ".")
	return clock
}

// fills has the background colour and the text colour for each tone of the chart's bars.
var fills = map[chronicle.Tone][2]string{
	chronicle.Calm:    {"var(--raise)", "var(--muted)"},
	chronicle.Leading: {"var(--gold)", "var(--ink)"},
	chronicle.Trouble: {"var(--alarm-tint)", "var(--alarmtext)"},
	chronicle.Out:     {"var(--muted)", "var(--white)"},
	chronicle.Harm:    {"var(--alarm)", "var(--white)"},
}

func (p *page) chart(c *report.Chart) {
	p.Raw(`<table class="chart" style="width:100%;border-spacing:0 3px;font-size:9pt">`)
	for _, lane := range c.Lanes {
		p.Raw(`<tr><th style="width:16%;text-align:left">`)
		p.Text(lane.Name)
		p.Raw(`</th><td><table style="width:100%;table-layout:fixed;border-spacing:0"><tr>`)
		at := 0
		for _, bar := range lane.Bars {
			if bar.From > at {
				p.cell(bar.From-at, [2]string{"transparent", "inherit"}, "")
			}
			p.bar(bar)
			at = bar.To
		}
		if at < report.ChartWidth {
			p.cell(report.ChartWidth-at, [2]string{"transparent", "inherit"}, "")
		}
		p.Raw("</tr></table></td></tr>")
	}
	p.Raw(colors.OnPaper(`<tr><td></td><td><table style="width:100%;table-layout:fixed;color:var(--muted)"><tr>`))
	for i, align := range []string{"left", "center", "right"} {
		p.Raw(`<td style="text-align:` + align + `">`)
		p.Text(c.Axis[i])
		p.Raw("</td>")
	}
	p.Raw("</tr></table></td></tr></table>")
	p.Element("p", "small", unlabelled(c))
}

// fits reports whether a bar is wide enough for its label when printed.
func fits(bar report.Bar) bool {
	const perLetter = 11 // perLetter is the width of one letter, in the units of report.ChartWidth.
	return bar.To-bar.From >= perLetter*(len(bar.Label)+1)
}

func (p *page) bar(bar report.Bar) {
	words := ""
	if fits(bar) {
		words = bar.Label
	}
	p.cell(bar.To-bar.From, fills[bar.Look.Style().Tone], words)
}

func (p *page) cell(width int, fill [2]string, words string) {
	p.Raw(fmt.Sprintf(`<td style="width:%.1f%%;height:15pt;padding:0;text-indent:3pt;overflow:hidden;white-space:nowrap;`+
		`background:%s;color:%s">`, 100*float64(max(0, width))/report.ChartWidth,
		colors.OnPaper(fill[0]), colors.OnPaper(fill[1])))
	p.Text(words)
	p.Raw("</td>")
}

// unlabelled returns a sentence that lists the bars of faults and harms that are too short for their labels. It returns
// "" if there are none.
func unlabelled(c *report.Chart) string {
	var all []string
	for _, lane := range c.Lanes {
		var words []string
		for _, bar := range lane.Bars {
			calm := bar.Look.Style().Tone == chronicle.Calm || bar.Look.Style().Tone == chronicle.Leading
			if !calm && !fits(bar) && !slices.Contains(words, bar.Look.Style().Meaning) {
				words = append(words, bar.Look.Style().Meaning)
			}
		}
		if len(words) > 0 {
			all = append(all, lane.Name+" ("+strings.Join(words, ", ")+")")
		}
	}
	if len(all) == 0 {
		return ""
	}
	return "Bars too short for their words: " + strings.Join(all, "; ") + "."
}
