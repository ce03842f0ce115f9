package cure

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// racesOfCure describes the races of a cure's two runs, on the same time axis. Both results are nil unless both runs
// have a race.
func racesOfCure(original, changed compare.Side) (without, with *protocol.Race) {
	before, hadRace := original.Run.Race()
	after, hasRace := changed.Run.Race()
	if !hadRace || !hasRace {
		return nil, nil
	}
	axis := max(1, max(before.Length(), after.Length())*3/2)
	return describeRacers(before, original, axis), describeRacers(after, changed, axis)
}

func describeRacers(race scenes.Race, side compare.Side, axis trace.Time) *protocol.Race {
	out := &protocol.Race{Origin: cmp.Or(race.Origin, "The race begins"), Outcomes: []protocol.Outcome{}}
	winner, hasWinner := race.Winner()
	for i, racer := range race.Racers {
		lane := protocol.Lane{Text: racer.Text, Place: 1, When: "not in this run", Beyond: true}
		if after := racer.At - race.Began; racer.Event != trace.NoEvent {
			lane = protocol.Lane{Text: racer.Text, Place: float64(after) / float64(axis), When: trace.Duration(after)}
			lane.Happened, lane.First = true, i == winner
		}
		out.Lanes = append(out.Lanes, lane)
	}
	var sentences []string
	if hasWinner {
		sentences = append(sentences, orderSentence(race.Racers[winner], race.Racers[1-winner]))
	}
	t := side.Run.Trace
	for _, outcome := range race.Outcomes {
		later := side.Stop == 0 || t.TimeOf(outcome.Event) > t.TimeOf(side.Run.Stops[side.Stop-1].Event)
		out.Outcomes = append(out.Outcomes, protocol.Outcome{Text: outcome.Text, Bad: outcome.Bad, Later: later})
		sentences = append(sentences, outcome.Text+".")
	}
	out.Sentence = strings.Join(sentences, " ")
	return out
}

func orderSentence(first, second scenes.Racer) string {
	if second.Event == trace.NoEvent {
		return fmt.Sprintf("First: %s. This has not happened: %s.", first.Text, second.Text)
	}
	return fmt.Sprintf("First: %s. %s later: %s.", first.Text, trace.Duration(second.At-first.At), second.Text)
}
