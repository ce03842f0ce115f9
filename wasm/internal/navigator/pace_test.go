package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/session"
)

func (v viewer) headline() string {
	if news := v.ShortState().News; news != nil {
		return news.Main.Text
	}
	return ""
}

// secondsUntil plays until the headline contains some words, and returns how many seconds a viewer had to watch.
func (v viewer) secondsUntil(t *testing.T, words string) float64 {
	frames := 0
	v.do(script{Type: "play"})
	playUntil(t, v.Navigator, func() bool {
		frames++
		return strings.Contains(v.headline(), words)
	})
	seconds := float64(frames) * frameMicros / 1e6
	t.Logf("%.1f s until %q", seconds, v.headline())
	return seconds
}

func TestSkippingRightAfterACrashSoonShowsTheWholeRepair(t *testing.T) {
	testsize.NeedsFull(t)
	v := viewer{inLearn(t, "kudu-live"), t}
	assert.Nil(t, v.ShortState().Live.Timer)
	v.script("crash ts-2")
	timer := v.ShortState().Live.Timer
	require.NotNil(t, timer)
	v.do(script{Type: "seek", AtUs: new(timer.AtUs - 1e6)})
	assert.Less(t, v.secondsUntil(t, "Tablets 1 and 2 are healthy again"), 16.0, "four sentences come before it")
	assert.Nil(t, v.ShortState().Live.Timer)
}

func TestSlowMotionKeepsATabletsFailoverShort(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.script("crash ts-2")
	assert.Less(t, v.secondsUntil(t, "none failed"), 5.0)
}

// secondsDrawn plays until the headline contains some words, and returns for how long each text of the picture was drawn.
func (v viewer) secondsDrawn(t *testing.T, words string) map[string]float64 {
	seconds := map[string]float64{}
	v.do(script{Type: "play"})
	for now := int64(1); !strings.Contains(v.headline(), words) || v.Session().Transport.Frame().Leg != nil; now += filmMicros {
		require.Less(t, now, int64(30e6))
		v.Tick(now)
		for _, text := range slices.Compact(slices.Sorted(slices.Values(drawnTexts(v.Navigator)))) {
			seconds[text] += filmMicros / 1e6
		}
	}
	return seconds
}

func TestACrashedMastersMemoryDropsAwayAndEachOutcomeOfTheElectionIsDrawn(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.do(script{Type: "seek", AtUs: new(trace.Time(9e6))})
	ops := frameOf(v.Navigator).Ops
	inMemory := ops[slices.IndexFunc(ops, func(op draw.Op) bool { return op.String == "ts-1" && op.At.X < 640 })].At
	v.do(script{Type: "act", Text: "crash M1", Animate: true})
	v.Session().Player.Stop() // The film is to end with the crash.
	hasDropped := func(l *draw.List) bool {
		isBelow := func(op draw.Op) bool {
			return op.String == "ts-1" && op.At.X == inMemory.X && inMemory.Y+5 < op.At.Y && op.At.Y < inMemory.Y+25
		}
		return slices.ContainsFunc(l.Ops, isBelow)
	}
	assert.True(t, slices.ContainsFunc(record(t, v.Navigator), hasDropped))

	seconds := v.secondsDrawn(t, "M2 is elected")
	assert.Greater(t, seconds["still trusts the"], 1.5)
	assert.Greater(t, seconds["elected:"], 0.8)
	assert.NotContains(t, v.ShortState().News.Aside.Text, "refused", "the refusal is no news any more")
}

func TestASandboxCountsOnlyWhatHasArrived(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.do(script{Type: "seek", AtUs: new(trace.Time(9e6))})
	v.do(script{Type: "act", Text: "crash M1", Animate: true})
	v.do(script{Type: "play"})
	framesWithVote := 0
	playUntil(t, v.Navigator, func() bool {
		if words := strings.Join(drawnTexts(v.Navigator), " "); strings.Contains(words, "votes for M2") {
			framesWithVote++
			assert.NotContains(t, words, "M2 has 2 votes", "with its second vote it is elected")
			assert.Equal(t, "slow motion", v.State().SpeedWords)
		}
		return strings.Contains(v.headline(), "M2 is elected")
	})
	assert.Positive(t, framesWithVote)

	v = viewer{inLearn(t, "kudu-live"), t}
	v.do(script{Type: "seek", AtUs: new(trace.Time(9e6))})
	v.do(script{Type: "act", Text: "create-table items", Animate: true})
	assert.Positive(t, v.secondsDrawn(t, "Client asked")["1 of 3"], "the first replica is created before the others")
}

func TestEachRegistrationWithARestartedMasterCanBeRead(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.script("crash M2", "3s", "restart M2")
	seconds := v.secondsDrawn(t, "M2 has rebuilt its memory")
	for _, server := range []string{"ts-1", "ts-2", "ts-3", "ts-4"} {
		assert.Greater(t, seconds[server+": full report"], 0.8, server)
	}
}

func TestTheReportsThatAreDrawnGoToTheMasterThatTheSentenceNames(t *testing.T) {
	for commands, master := range map[string]string{
		"crash M1 M2 M3,6s,restart M1 M2 M3,3300ms": "M2",
		"crash M1,4s,restart M1,50ms":               "M1",
	} {
		v := viewer{inLearn(t, "kudu-live"), t}
		v.do(script{Type: "seek", AtUs: new(trace.Time(9e6))})
		v.script(strings.Split(commands, ",")...)
		news := v.ShortState().News
		require.NotNil(t, news.Aside, commands)
		require.Regexp(t, master+" (has rebuilt|knows a tablet server)", news.Main.Text+" "+news.Aside.Text)
		m, layout, _ := v.Session().Display.OnStage()
		for _, sentence := range m.Sentences(layout) {
			if strings.Contains(sentence, "register") || strings.Contains(sentence, "report") {
				assert.Contains(t, sentence, "to "+master, commands)
			}
		}
	}
}

func TestStopLeavesAPlayedExchangeWhereItIsAndCompletesAStep(t *testing.T) {
	v := viewer{inLearn(t, "sandbox-etcd"), t}
	v.script("5s", "put x 1")
	v.do(script{Type: "play"})
	playUntil(t, v.Navigator, func() bool { return v.Session().Transport.Frame().Micros > 1e6 })
	shown := v.Session().Player.Cursor().Event()
	v.do(script{Type: "stop"})
	assert.Equal(t, shown, v.Session().Player.Cursor().Event())
	assert.False(t, v.isMoving())

	next, _ := v.Session().Data().Narrator.NextChange(shown)
	v.do(script{Type: "step", Unit: session.UnitChange, Animate: true})
	assert.True(t, v.isMoving())
	v.do(script{Type: "stop"})
	assert.Equal(t, next.End, v.Session().Player.Cursor().Event())
}

func TestEachStepFromACrashToItsRepairSaysSomethingNew(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.do(script{Type: "open", Scene: "kudu-live", Settings: map[string]any{"considered-failed": "70s"}})
	v.script("crash ts-2")
	for steps := 0; !strings.Contains(v.headline(), "Tablets 1 and 2 are healthy again"); steps++ {
		require.Less(t, steps, 12)
		before := v.ShortState().News
		v.do(script{Type: "step", Unit: session.UnitChange})
		require.NotEqual(t, before, v.ShortState().News)
		t.Log(v.headline(), v.ShortState().News.Aside)
	}
	assert.Contains(t, strings.Join(v.savedLesson().narration(), " "), "now leads tablet 2")
}
