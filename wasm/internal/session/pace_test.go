package session

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/shortrun"
	"tabletop/wasm/internal/protocol"
)

func (v viewer) headline() string {
	if news := v.Place().News; news != nil {
		return news.Main.Text
	}
	return ""
}

// secondsUntil plays until the headline contains some words, and returns how many seconds a viewer had to watch.
func (v viewer) secondsUntil(t *testing.T, words string) float64 {
	frames := 0
	v.do(protocol.Intent{Type: "play"})
	playUntil(t, v.Session, func() bool {
		frames++
		return strings.Contains(v.headline(), words)
	})
	seconds := float64(frames) * frameMicros / 1e6
	t.Logf("%.1f s until %q", seconds, v.headline())
	return seconds
}

func TestSkippingRightAfterACrashSoonShowsTheWholeRepair(t *testing.T) {
	shortrun.Skip(t)
	v := viewer{learning(t, "kudu-live"), t}
	assert.Nil(t, v.Place().Live.Timer)
	v.script("crash ts-2")
	timer := v.Place().Live.Timer
	require.NotNil(t, timer)
	v.do(protocol.Intent{Type: "seek", AtUs: new(timer.AtUs - 1e6)})
	assert.Less(t, v.secondsUntil(t, "Tablets 1 and 2 are healthy again"), 8.0)
	assert.Nil(t, v.Place().Live.Timer)
}

func TestSlowMotionKeepsAFailoverShort(t *testing.T) {
	for _, node := range []string{"ts-2", "M1"} {
		v := viewer{learning(t, "kudu-live"), t}
		v.script("crash " + node)
		assert.Less(t, v.secondsUntil(t, "none failed"), 5.0)
	}
}

func TestEachRegistrationWithARestartedMasterCanBeRead(t *testing.T) {
	v := viewer{learning(t, "kudu-live"), t}
	v.script("crash M2", "3s", "restart M2")
	v.do(protocol.Intent{Type: "play"})
	onWire := map[trace.EventID]int64{}
	playUntil(t, v.Session, func() bool {
		for _, f := range v.player.Cursor().Flights() {
			if vocab.KindOf(v.Trace(), &v.Trace().Events[f.Send]) == vocab.Register {
				onWire[f.Send] += frameMicros
			}
		}
		return strings.Contains(v.headline(), "M2 has rebuilt its memory")
	})
	assert.Len(t, onWire, 4)
	for _, micros := range onWire {
		assert.Greater(t, micros, int64(800_000))
	}
}

func TestEachStepFromACrashToItsRepairSaysSomethingNew(t *testing.T) {
	v := viewer{learning(t, "kudu-live"), t}
	v.do(protocol.Intent{Type: "open", Scene: "kudu-live", Settings: map[string]any{"considered-failed": "70s"}})
	v.script("crash ts-2")
	for steps := 0; !strings.Contains(v.headline(), "Tablets 1 and 2 are healthy again"); steps++ {
		require.Less(t, steps, 12)
		before := v.Place().News
		v.do(protocol.Intent{Type: "step", Unit: UnitChange})
		require.NotEqual(t, before, v.Place().News)
		t.Log(v.headline(), v.Place().News.Aside)
	}
	assert.Contains(t, strings.Join(v.savedLesson().narration(), " "), "now leads tablet 2")
}
