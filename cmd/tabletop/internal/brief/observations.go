package brief

import (
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// observations prints what the nodes logged, each with its quotation.
func (w *writer) observations(heading string) {
	all, timeWidth := w.account.Observations, len(time.TimeOnly)
	if len(all) == 0 {
		return
	}
	for _, o := range all {
		if width := len(w.account.When(o)); width <= w.Width/5 {
			timeWidth = max(timeWidth, width)
		}
	}
	indent := strings.Repeat(" ", timeWidth+4)
	w.add(row{text: heading, style: strong})
	for _, o := range all {
		when := trace.Visible(w.account.When(o))
		told := row{label: cells.FillRight("  "+when, len(indent)), text: o.Label}
		if len(when) > timeWidth {
			w.add(row{label: "  ", text: when, style: faint})
			told.label = indent
		}
		if o.Level == report.LevelFatal {
			told.style = red
		}
		if o.Quote == "" {
			w.add(told)
			continue
		}
		quote, alone := row{label: indent, text: o.Quote, quote: true, style: faint}, w.height(told)
		told.aside = w.cite.Lines(o.Refs[:min(1, len(o.Refs))])
		// The quoted line may be a later one, or its clock may have been corrected.
		if logged := o.Stamp[:min(len(o.Stamp), len(time.TimeOnly))]; !strings.Contains(when, logged) {
			told.aside = logged + " in " + told.aside
		}
		if w.height(told) > alone {
			told.aside, quote.aside = "", told.aside
		}
		w.add(told)
		w.add(quote)
	}
	w.gap()
}
