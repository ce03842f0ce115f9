package session

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

var undo = protocol.Intent{Type: "undo"}

func (v viewer) isRewound() bool { return v.run.(*runs.Live).IsRewound() }

// everythingShown returns what the page reads of a run, and the stage with its timeline.
func (v viewer) everythingShown() []any {
	state, lesson := v.State(), v.Lesson()
	state.Revision, lesson.Revision = 0, 0
	var picture draw.List
	v.Display.FollowAtOnce()
	v.Display.Draw(&picture)
	return []any{state, lesson, picture, v.Menus().Requests("", "")}
}

func TestUndoShowsWithoutAnEngineWhatTheReplayShows(t *testing.T) {
	for scene, moves := range map[string][]string{
		"kudu-live":      {"crash ts-2", "create-table more", "pause M1", "crash M2"},
		"sandbox-etcd":   {"put x 1", "pause A", "crash B", "put x 2"},
		"cassandra-live": {"crash node2", "pause node3", "restart node2"},
	} {
		for _, learn := range []bool{true, false} {
			for undos := 1; undos < len(moves); undos++ {
				v := viewer{learning(t, scene), t}
				v.do(protocol.Intent{Type: "learn", On: learn})
				v.Display.Arrange(draw.Point{X: 1280, Y: 400}, draw.Box(0, 400, 1280, 130))
				v.wait(10e6)
				var hashes []string
				for _, move := range moves {
					hashes = append(hashes, v.Place().TraceHash)
					v.script(move, "2s")
				}
				for range undos {
					v.do(undo)
				}
				require.True(t, v.isRewound(), scene)
				rewound := v.everythingShown()
				require.True(t, v.isRewound(), "looking needs no engine")
				assert.Equal(t, hashes[len(moves)-undos], v.Place().TraceHash, scene)

				for !v.replay(50) {
					require.True(t, v.isRewound())
				}
				assert.Equal(t, v.everythingShown(), rewound, "%s after %d undos", scene, undos)
			}
		}
	}
}

func TestARewoundRunGoesOnAsIfNothingHadBeenUndone(t *testing.T) {
	goOn := map[string]func(viewer){
		"an action": func(v viewer) { v.script("pause M1", "3s") },
		"a skip":    func(v viewer) { v.wait(5e6) },
		"a step":    func(v viewer) { v.do(protocol.Intent{Type: "step", Unit: UnitChange}) },
		"an action in the past": func(v viewer) {
			v.wait(-2e6)
			v.script("pause M1", "3s")
		},
	}
	for name, next := range goOn {
		plain, undone := viewer{learning(t, "kudu-live"), t}, viewer{learning(t, "kudu-live"), t}
		plain.wait(20e6)
		undone.script("20s", "crash ts-2", "4s")
		undone.do(undo)
		next(plain)
		next(undone)
		assert.Equal(t, plain.Place().TraceHash, undone.Place().TraceHash, name)
		assert.Equal(t, plain.Place().News, undone.Place().News, name)
	}
}

func TestAPlayingRunWaitsForItsEngineAndThenGoesOn(t *testing.T) {
	v := viewer{learning(t, "kudu-live"), t}
	v.script("30s", "crash ts-2", "1s")
	v.do(undo)
	v.do(protocol.Intent{Type: "play"})
	undoneAt := v.Place().AtUs
	assert.False(t, v.Tick(1), "half a minute has more events than one frame repeats")
	assert.True(t, v.Place().Playing)
	playUntil(t, v.Session, func() bool { return v.Place().AtUs > undoneAt })
	assert.False(t, v.isRewound())
}

func TestUndoReplaysABranchWhoseFutureTheLaterRunLacks(t *testing.T) {
	v := viewer{learning(t, "kudu-live"), t}
	v.wait(20e6)
	whole := v.Place().TraceHash
	v.wait(-5e6)
	v.script("crash ts-2")
	v.do(undo)
	assert.False(t, v.isRewound())
	assert.Equal(t, whole, v.Place().TraceHash)
}
