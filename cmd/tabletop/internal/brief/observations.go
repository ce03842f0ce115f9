package brief

import (
	"slices"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// observations prints what the nodes logged, each with its quotation.
func (w *writer) observations(heading string, all []report.Observation) {
	timeWidth := len(time.TimeOnly)
	if len(all) == 0 {
		return
	}
	for _, o := range all {
		if width := len(w.account.When(o)); width <= w.Width/5 {
			timeWidth = max(timeWidth, width)
		}
	}
	indent := strings.Repeat(" ", timeWidth+4)
	w.gap()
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
		if w.compact {
			quote.label, quote.text = "    ", shortQuote(o)
		}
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

// shortQuote leaves out the middle of a long quotation. Errors stay whole, since any part may hold their reason.
func shortQuote(o report.Observation) string {
	const longest = 150
	if o.Level == report.LevelError || o.Level == report.LevelFatal {
		return o.Quote
	}
	return string(text.WithoutMiddle([]byte(o.Quote), longest))
}

// otherFatalErrors prints the fatal errors that the account has no room for, and those of other clusters.
func (w *writer) otherFatalErrors() {
	const most = 4
	var shown []report.Observation
	more := 0
	for _, o := range w.report.Observations {
		isSame := func(other report.Observation) bool { return other.Quote == o.Quote }
		isTold := slices.ContainsFunc(w.account.Observations, isSame) || slices.ContainsFunc(shown, isSame)
		switch {
		case o.Level != report.LevelFatal || isTold:
		case len(shown) < most:
			shown = append(shown, o)
		default:
			more += o.Count
		}
	}
	w.observations("Other fatal errors in these files", shown)
	if more > 0 {
		w.add(row{text: "This leaves out " + trace.Counted(more, "fatal line") + "."})
	}
}

// dispensable returns the index of an observation to drop from a brief that is too tall, or -1 if all must stay.
// Routine observations go first. An unrecognised message goes only if a fatal error is shown, or if it is no error and
// nearly all the other observations are recognised.
func dispensable(all []report.Observation) int {
	const enoughWorded = 7
	worded, hasFatal := 0, false
	for i, o := range all {
		if o.Routine {
			return i
		}
		if o.Text != "" {
			worded++
		}
		hasFatal = hasFatal || o.Level == report.LevelFatal
	}
	return slices.IndexFunc(all, func(o report.Observation) bool {
		addsLittle := hasFatal || worded >= enoughWorded && o.Level != report.LevelError
		return o.Text == "" && o.Level != report.LevelFatal && addsLittle
	})
}
