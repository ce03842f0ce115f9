package sequence

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// Sentences describes the diagram for a screen reader: the handle's value, the events in order of time, and the plots.
func (d *Diagram) Sentences() []string {
	var all []string
	if h := d.Handle; h != nil {
		all = append(all, sentence(h.Label+" "+exact(h.Value)))
	}
	if d.hasRacers() {
		all = append(all, d.happenings()...)
	}
	for _, plot := range d.Plots {
		all = append(all, plot.sentences()...)
	}
	return all
}

// happening is a screen-reader sentence about one instant. Sentences with the same time are ordered by their events.
type happening struct {
	at    trace.Time
	event trace.EventID
	text  string
}

func when(at trace.Time) string {
	if at < 0 {
		return "Earlier"
	}
	return "At " + trace.Duration(at)
}

func (d *Diagram) happenings() (sentences []string) {
	c := read(d)
	name := func(l lane) string {
		name, detail := c.namesOf(l, d.Race)
		if detail != "" {
			return name + " (" + detail + ")"
		}
		return name
	}
	if c.earlier != "" {
		sentences = append(sentences, sentence(c.earlier))
	}
	var all []happening
	if d.Race.Origin != "" {
		all = append(all, happening{text: when(0) + ": " + d.Race.Origin})
	}
	for _, b := range c.bars {
		all = append(all, happening{at: b.from, text: b.interval() + ", " + name(b.lane) + ": " + b.text})
	}
	for _, a := range c.arrows {
		text := fmt.Sprintf("%s: %s sends “%s” to %s", when(a.sent), name(a.from), strings.Trim(a.text, "“”"), name(a.to))
		switch {
		case a.lost:
			text += ", but it is lost"
		case a.leaves > a.sent:
			text += ", and it arrives at " + trace.Duration(a.arrived)
		}
		all = append(all, happening{at: a.sent, event: a.send, text: text})
	}
	for _, m := range c.marks {
		all = append(all, happening{at: m.at, event: m.event, text: m.spoken()})
	}
	for _, o := range c.outcomes {
		all = append(all, happening{at: o.at, event: o.Event, text: when(o.at) + ", the outcome: " + o.Text})
	}
	byTime := func(a, b happening) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.event, b.event)) }
	sorting.SortStableFunc(all, byTime)
	for _, h := range all {
		sentences = append(sentences, sentence(h.text))
	}
	return sentences
}

func (b bar) interval() string {
	switch {
	case b.to < 0:
		return "Earlier"
	case b.from == shortlyBefore:
		return when(0)
	case b.from < 0:
		return "Until " + trace.Duration(b.to)
	case b.open:
		return "From " + trace.Duration(b.from) + " on"
	}
	return "From " + trace.Duration(b.from) + " to " + trace.Duration(b.to)
}

func (m mark) spoken() string {
	text := when(m.at) + ": " + m.text
	switch {
	case m.absent:
		return m.text
	case m.racer == noRacer:
		return text
	case m.order == "1":
		return text + ". This comes first"
	}
	return text + ". This comes second"
}

func (p Plot) sentences() (all []string) {
	for _, series := range p.Series {
		var figures []string
		for _, point := range series.Points {
			figures = append(figures, point.Text+" at "+exact(point.Value))
		}
		if len(figures) > 0 {
			all = append(all, strings.TrimSuffix(p.Title+", "+series.Name, ", ")+": "+strings.Join(figures, ", ")+".")
		}
	}
	return all
}

func sentence(text string) string {
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// exact formats a value of the slider without rounding. trace.Duration rounds, and could give two values the same text.
func exact(at trace.Time) string {
	const millisecond, second = 1e3, 1e6
	if at >= second {
		return strconv.FormatFloat(float64(at)/second, 'f', -1, 64) + " s"
	}
	return strconv.FormatFloat(float64(at)/millisecond, 'f', -1, 64) + " ms"
}

// ValueText returns the slider's current value as it is written on the knob, such as "250 ms".
func (h *Handle) ValueText() string { return exact(h.Value) }
