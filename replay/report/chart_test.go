package report

import (
	"strings"
	"testing"

	"tabletop/engine/trace/chronicle"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// takingTurns returns the report of three members that lead in turn for an hour, each time for an equal share of it.
func takingTurns(turns int) *Report {
	const hour = 3_600_000_000
	states := States{From: Stamp(0), To: Stamp(hour)}
	for member, name := range []string{"m1", "m2", "m3"} {
		node := NodeStates{Node: name, Name: name}
		for turn := range turns {
			span := Span{From: Stamp(int64(hour * turn / turns)), To: Stamp(int64(hour * (turn + 1) / turns))}
			interval := StateInterval{Span: span, State: StateServing}
			if turn%3 == member {
				interval.State = StateLeading
			}
			node.Intervals = append(node.Intervals, interval)
		}
		states.Nodes = append(states.Nodes, node)
	}
	return &Report{Chronicles: []*chronicle.Chronicle{states.Chronicle()}}
}

func TestMembersThatTakeTurnsDoNotAllSeemToLead(t *testing.T) {
	const width = 90
	for _, turns := range []int{3, 15, 90, 600, 6000} {
		chart := takingTurns(turns).chart(0, nil)
		require.NotNil(t, chart)
		text := chart.Text(width, func(_ chronicle.Tone, symbols string) string { return symbols })

		leading := strings.Count(strings.Join(text.Lanes, ""), "█")
		if turns < width {
			assert.InDelta(t, width, leading, float64(turns), "with %d turns, each column has one leader", turns)
			assert.NotContains(t, text.Legend, "leads at times")
		} else {
			assert.Less(t, leading, width/10, "%d turns", turns)
			assert.Contains(t, text.Legend, "leads at times")
		}
	}
}
