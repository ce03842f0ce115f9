package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

func (v viewer) narration() (captions []string) {
	for _, stop := range v.Session().Data().Stops {
		if stop.Line != 0 {
			captions = append(captions, stop.Caption)
		}
	}
	if narrator := v.Session().Data().Narrator; narrator != nil {
		for _, moment := range narrator.Moments() {
			captions = append(captions, strings.Join(strings.Fields(moment.Caption), " "))
		}
	}
	return captions
}

// savedLesson saves the run and opens the file, which has to be a lesson with the same trace.
func (v viewer) savedLesson() viewer {
	v.t.Helper()
	text := output.SceneFile(v.Session())
	again := open(v.t, script{Files: []protocol.File{{Name: "saved.scene", Text: text}}})
	require.False(v.t, again.Session().Tree.Scene.Sandbox, text)
	require.Empty(v.t, again.Session().Data().Deviations(), text)
	require.Equal(v.t, v.State().TraceHash, again.State().TraceHash)
	return again
}

func TestASavedSandboxPlaysAsALesson(t *testing.T) {
	for id, commands := range map[string][]string{
		"sandbox":        {"5s", "split A", "create-table t", "40s", "heal", "pause leader", "5s"},
		"kudu-live":      {"5s", "create-table t", "2s", "crash leader", "5s", "scan t", "2s"},
		"sandbox-etcd":   {"3s", "put x 1", "1s", "crash leader", "3s", "get x", "1s"},
		"cassandra-live": {"1s", "insert 0 blue", "1s", "crash node2", "30s"},
	} {
		t.Run(id, func(t *testing.T) {
			v := open(t, script{Scene: id})
			v.script(commands...)
			again := v.savedLesson()
			require.Equal(t, v.narration(), again.narration())
			for _, caption := range v.narration() {
				again.do(script{Type: "step"})
				assert.Equal(t, caption, again.ShortState().Caption)
			}
			assert.Equal(t, v.narration(), again.savedLesson().narration(), "saved once more")
			assert.NotContains(t, output.SceneText(v.Session()), "\nstop ", "other seeds would wait for the stops of this one")
		})
	}
}

func TestASavedStopFailsWhenItsCaptionIsNoLongerTrue(t *testing.T) {
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s", "put x 1", "1s", "get x", "1s")
	edited, err := scenes.Parse("saved.scene", []byte(strings.Replace(output.SceneFile(v.Session()), "\nput x 1", "\nput x 2", 1)))
	require.NoError(t, err)
	run, err := edited.Run(scenes.Options{})
	require.NoError(t, err)
	assert.False(t, run.Stops[len(run.Stops)-1].Occurred)
}

func TestASavedLessonKeepsItsStops(t *testing.T) {
	t.Parallel()
	for _, sc := range scenes.Catalogue() {
		if sc.Sandbox || sc.IsDrill() || sc.Kind == scenes.Recorded {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266", "paxos-promises")
			v := open(t, script{Scene: sc.ID, Variant: sc.Variants[len(sc.Variants)-1].ID})
			assert.Equal(t, v.narration(), v.savedLesson().narration())

			v = open(t, script{Scene: sc.ID})
			v.do(script{Type: "seek", Step: new(min(3, sc.Steps()))})
			v.script("annotate taken over", "3s")
			assert.Equal(t, v.narration(), v.savedLesson().narration())
		})
	}
}

func TestAUsersTextStaysTextInASavedScene(t *testing.T) {
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s", "annotate {leader} {{ } and <b>\n-- notes --\nwithin 1s {")
	for _, word := range []string{"and", "within", "to", "by", "since"} {
		v.script("put "+word+" "+word, "1s", "get "+word, "1s")
	}
	assert.Contains(t, strings.Join(v.narration(), " "), "{leader}")
	assert.Equal(t, v.narration(), v.savedLesson().narration())
}

func TestALongNarrationEndsAtTheLimitOfAFile(t *testing.T) {
	testsize.NeedsFull(t)
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s")
	v.script(slices.Repeat([]string{"put x 1", "20ms"}, 450)...)
	assert.Contains(t, output.SceneSource(v.savedLesson().Session()), "# Later moments have no stops")
}

func TestASavedSceneCanGoOnAsASandbox(t *testing.T) {
	v := openSandbox(t, nil)
	v.script("5s", "crash A", "5s")
	text := strings.Replace(output.SceneFile(v.Session()), "# mode", "mode", 1)
	again := open(t, script{Files: []protocol.File{{Name: "saved.scene", Text: text}}})
	v.script("restart A", "1s")
	again.script("restart A", "1s")
	assert.Equal(t, v.State().TraceHash, again.State().TraceHash)
}
