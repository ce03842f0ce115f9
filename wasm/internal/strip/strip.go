// Package strip lays a race out on the time axis below the stage, and words it. Lessons, knobs, cures and woken nodes
// all use it.
package strip

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Axis is the time from the beginning of a race to the end of the strip.
type Axis trace.Time

// AxisFor returns an axis for some races. It leaves room to drag the handle past the last racer.
func AxisFor(races ...scenes.Race) Axis {
	var longest trace.Time
	for _, race := range races {
		longest = max(longest, race.Length())
	}
	return Axis(max(1, longest*3/2))
}

// AxisOfKnob returns an axis for the values of a knob. It is the same for every run, so the handle stays under the finger.
func AxisOfKnob(values []trace.Time) Axis { return Axis(max(1, values[len(values)-1]*6/5)) }

// Place returns where on the axis a time lies.
func (a Axis) Place(after trace.Time) float64 { return max(0, min(1, float64(after)/float64(a))) }

// label words a time. On an axis of milliseconds it keeps to that unit, so that two lanes can be compared.
func (a Axis) label(after trace.Time) string {
	const tenth, millisecond trace.Time = 100, 1000
	tenths := (after + tenth/2) / tenth
	if trace.Time(a) >= millisecond && tenths > 0 && tenths < 10 {
		return fmt.Sprintf("0.%d ms", tenths)
	}
	return trace.Duration(after)
}

// Timed lays out a race as it stands at an event.
func Timed(race scenes.Race, axis Axis, now trace.EventID) *protocol.Race {
	out := Empty(cmp.Or(race.Origin, "The race begins"))
	winner, hasWinner := race.Winner()
	for i, racer := range race.Racers {
		lane := protocol.Lane{Text: racer.Text, Place: 1, When: "not in this run", Beyond: true}
		if racer.Event != trace.NoEvent {
			after := racer.At - race.Began
			lane.Place, lane.When, lane.Beyond = axis.Place(after), axis.label(after), after > trace.Time(axis)
			lane.Happened, lane.First = racer.Event <= now, i == winner
		}
		if racer.Text != "" {
			out.Lanes = append(out.Lanes, lane)
		}
	}
	var sentences []string
	if hasWinner {
		sentences = append(sentences, orderSentence(race.Racers[winner], race.Racers[1-winner]))
	}
	for _, outcome := range race.Outcomes {
		if outcome.Event <= now {
			out.Outcomes = append(out.Outcomes, protocol.Outcome{Text: outcome.Text, Bad: outcome.Bad})
			sentences = append(sentences, outcome.Text+".")
		}
	}
	out.Sentence = strings.Join(sentences, " ")
	return out
}

func orderSentence(first, second scenes.Racer) string {
	switch {
	case second.Text == "":
		return sentence(first.Text)
	case second.Event == trace.NoEvent:
		return fmt.Sprintf("First: %s This has not happened: %s", sentence(first.Text), sentence(second.Text))
	}
	return fmt.Sprintf("First: %s %s later: %s", sentence(first.Text), trace.Duration(second.At-first.At), sentence(second.Text))
}

func sentence(text string) string {
	if strings.HasSuffix(text, "?") || strings.HasSuffix(text, ".") || strings.HasSuffix(text, "”") {
		return text
	}
	return text + "."
}

// Untimed lays out racers of which only the order is known. First is the index of one, or nil while there is no order.
func Untimed(origin string, texts []string, first *int) *protocol.Race {
	const early, level, late = 0.25, 0.5, 0.75
	out := Empty(origin)
	for _, text := range texts {
		out.Lanes = append(out.Lanes, protocol.Lane{Text: text, Place: level})
	}
	if len(texts) < 2 {
		return out
	}
	out.Handle, out.Sentence = &protocol.Handle{First: first}, "No order is chosen."
	if first != nil {
		out.Lanes[0].Place = [...]float64{early, late}[*first]
		out.Lanes[*first].First = true
		out.Sentence = fmt.Sprintf("First: %s Then: %s", sentence(texts[*first]), sentence(texts[1-*first]))
	}
	return out
}

// Empty returns a strip without racers.
func Empty(origin string) *protocol.Race {
	return &protocol.Race{Origin: origin, Lanes: []protocol.Lane{}, Outcomes: []protocol.Outcome{}, Values: []float64{}}
}
