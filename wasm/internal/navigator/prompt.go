package navigator

import (
	"slices"

	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// showsOnlyChosen reports whether only the questions that a talk's author has listed are asked. That is so if the talk
// has such a list, and one of its parts is being presented or embedded.
func (n *Navigator) showsOnlyChosen() bool {
	hasAudience := n.layout.Present || n.layout.Embed
	return n.packed.NamesPrompts && hasAudience && n.isOpen() && n.partNumber() > 0
}

// mayAsk reports whether the question or the decision of a stop is shown.
func (n *Navigator) mayAsk(stop int) bool {
	return !n.showsOnlyChosen() || slices.Contains(n.part().Asks, n.lessonRun().LineOf(stop))
}

// unaskedStops returns the stops whose questions a talk leaves out, or in whose place Learn asks for a decision.
func (n *Navigator) unaskedStops() []int {
	all := []int{}
	for i, stop := range n.session.Run().Stops {
		if stop.Question == nil {
			continue
		}
		_, isGuessed := n.answers.Guesses[i+1]
		mayDecide := stop.Decision != nil && n.learning() && !isGuessed && n.session.Status().InSight > i
		if !n.mayAsk(i+1) || mayDecide && n.asksDecision() {
			all = append(all, i+1)
		}
	}
	return all
}

// describePrompt returns what the viewer is asked at this stop, nil for nothing. The presenter window shows the same.
func (n *Navigator) describePrompt() *protocol.Prompt {
	if d := n.describeDecision(); d != nil && d.Open {
		out := &protocol.Prompt{Text: d.Text}
		for _, way := range d.Ways {
			if d.Race {
				way.Text = "First: " + way.Text
			}
			out.Choices = append(out.Choices, protocol.Offer{Text: way.Text, Variant: way.Variant})
		}
		return out
	}
	run, status := n.session.Run(), n.session.Status()
	stop := status.Stop
	restsAtStop := n.shown.Kind == screen.Stop && stop >= 1 && !status.Moving
	if !restsAtStop || run.Stops[stop-1].Question == nil || !n.mayAsk(stop) {
		return nil
	}
	if n.learning() && run.Stops[stop-1].Decision != nil && n.asksDecision() {
		return nil
	}
	question := run.Stops[stop-1].Question
	isAnswered := question.Decided <= run.Stops[min(max(n.pathEnd(), stop), len(run.Stops))-1].Event
	// Skip a question whose answer would come only after the last stop that is shown.
	if n.learning() && !isAnswered && !n.showsOnlyChosen() {
		return nil
	}
	guess, guessed := n.answers.Guesses[stop]
	out := &protocol.Prompt{Text: question.Text, Stop: stop}
	for i, option := range question.Options {
		out.Choices = append(out.Choices, protocol.Offer{Text: option, Chosen: guessed && guess == i})
	}
	return out
}
