package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/session"
)

var undo = script{Type: "undo"}

func (v viewer) isRewound() bool { return v.Session().Run.(*runs.Live).IsRewound() }

// everythingShown returns what the page reads of a run, and the stage with its timeline.
func (v viewer) everythingShown() []any {
	state, lesson := v.State(), v.Lesson()
	state.Revision, lesson.Revision = 0, 0
	var picture draw.List
	v.show(v.current, false)
	v.Draw(&picture)
	return []any{state, lesson, picture, v.Session().Menus().Requests("", "")}
}

func TestUndoShowsWithoutAnEngineWhatTheReplayShows(t *testing.T) {
	testsize.NeedsFull(t)
	for scene, moves := range map[string][]string{
		"kudu-live":      {"crash ts-2", "create-table more", "pause M1", "crash M2"},
		"sandbox-etcd":   {"put x 1", "pause A", "crash B", "put x 2"},
		"cassandra-live": {"crash node2", "pause node3", "restart node2"},
	} {
		for _, learn := range []bool{true, false} {
			for undos := 1; undos < len(moves); undos++ {
				v := viewer{inLearn(t, scene), t}
				v.do(script{Type: "learn", On: learn})
				v.Arrange(draw.Point{X: 1280, Y: 400}, draw.Box(0, 400, 1280, 130), 0)
				v.wait(10e6)
				var hashes []string
				for _, move := range moves {
					hashes = append(hashes, v.ShortState().TraceHash)
					v.script(move, "2s")
				}
				for range undos {
					v.do(undo)
				}
				require.True(t, v.isRewound(), scene)
				rewound := v.everythingShown()
				require.True(t, v.isRewound(), "looking needs no engine")
				assert.Equal(t, hashes[len(moves)-undos], v.ShortState().TraceHash, scene)

				for !v.Session().Replay(50) {
					require.True(t, v.isRewound())
				}
				assert.Equal(t, v.everythingShown(), rewound, "%s after %d undos", scene, undos)
			}
		}
	}
}

func TestARewoundRunGoesOnAsIfNothingHadBeenUndone(t *testing.T) {
	testsize.NeedsFull(t)
	goOn := map[string]func(viewer){
		"an action": func(v viewer) { v.script("pause M1", "3s") },
		"a skip":    func(v viewer) { v.wait(5e6) },
		"a step":    func(v viewer) { v.do(script{Type: "step", Unit: session.UnitChange}) },
		"an action in the past": func(v viewer) {
			v.wait(-2e6)
			v.script("pause M1", "3s")
		},
	}
	for name, next := range goOn {
		plain, undone := viewer{inLearn(t, "kudu-live"), t}, viewer{inLearn(t, "kudu-live"), t}
		plain.wait(20e6)
		undone.script("20s", "crash ts-2", "4s")
		undone.do(undo)
		next(plain)
		next(undone)
		assert.Equal(t, plain.ShortState().TraceHash, undone.ShortState().TraceHash, name)
		assert.Equal(t, plain.ShortState().News, undone.ShortState().News, name)
	}
}

func TestAPlayingRunWaitsForItsEngineAndThenGoesOn(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.script("30s", "crash ts-2", "1s")
	v.do(undo)
	v.do(script{Type: "play"})
	undoneAt := v.ShortState().AtUs
	assert.False(t, v.Tick(1), "half a minute has more events than one frame repeats")
	assert.True(t, v.ShortState().Playing)
	playUntil(t, v.Navigator, func() bool { return v.ShortState().AtUs > undoneAt })
	assert.False(t, v.isRewound())
}

func TestUndoReplaysABranchWhoseFutureTheLaterRunLacks(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.wait(20e6)
	whole := v.ShortState().TraceHash
	v.wait(-5e6)
	v.script("crash ts-2")
	v.do(undo)
	assert.False(t, v.isRewound())
	assert.Equal(t, whole, v.ShortState().TraceHash)
}
