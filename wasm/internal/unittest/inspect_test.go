package unittest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
)

func TestMessagesHaveThePicturesNamesAndTheirCauses(t *testing.T) {
	scene, err := scenes.Find("kudu-live")
	require.NoError(t, err)
	script, err := scene.Run(scenes.Options{})
	require.NoError(t, err)
	run, err := live.Replay(script, script.Journal)
	require.NoError(t, err)
	first := len(run.Events())
	require.NoError(t, run.Do(engine.Command{Verb: "crash", Args: []string{"M1"}}))
	run.Reach(engine.Position{At: run.Present().At + 8e6})

	all := run.Trace()
	state := new(query.Index).At(all.Cursor())
	var acknowledgements, reports int
	for id := trace.EventID(first); int(id) < len(all.Events); id++ {
		e := &all.Events[id]
		if !e.Kind.IsSend() {
			continue
		}
		state.Seek(id)
		got := inspect.Event(state, nil, id)
		for _, tablet := range state.AllTablets().All {
			require.NotContains(t, fmt.Sprint(got.Event, *got.Message, got.Chain, got.Fate), tablet.Tablet)
		}
		if e.Kind == trace.Answer {
			require.Greater(t, len(got.Chain), 1, got.Event.Text)
		}
		if got.Message.Label == "stored" {
			acknowledgements++
			require.Equal(t, "UpdateConsensus response", got.Message.Type)
			require.Contains(t, got.Event.Text, "stored")
			require.Contains(t, fmt.Sprint(got.Chain), "append")
		}
		if vocab.KindOf(all, e) == vocab.FullReport {
			reports++
			assert.Regexp(t, `^tablet \d of orders`, got.Message.Fields["tablets"])
			assert.Contains(t, fmt.Sprint(got.Chain), "ok, leader")
		}
	}
	assert.Positive(t, acknowledgements)
	assert.Equal(t, 4, reports)
}
