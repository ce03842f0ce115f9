package navigator

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

var steadyEtcd = []string{"3s", "workload x steady by=client within=5s", "2s"}

// watcher plays a live run by the wall clock, and notes what was read and what went too early.
type watcher struct {
	viewer
	now      int64
	read     []string
	cutShort []string
}

func watchedFrom(t *testing.T, scene string, opening ...string) *watcher {
	w := &watcher{viewer: viewer{inLearn(t, scene), t}, now: 1}
	w.do(script{Type: "motion", Reduced: testsize.IsShort(t)})
	w.script(opening...)
	return w
}

// watch makes a move if that is possible, and plays for some seconds.
func (w *watcher) watch(move string, seconds int64) {
	if w.try(script{Type: "act", Text: move, Animate: true}) != nil {
		return
	}
	w.do(script{Type: "play"})
	due := map[string]int64{}
	for end := w.now + seconds*1e6; w.now < end; w.now += filmMicros {
		w.Tick(w.now)
		news := w.ShortState().News
		for sentence, by := range due {
			if narration.Keeps(news, sentence) {
				continue
			}
			if delete(due, sentence); w.now < by {
				w.cutShort = append(w.cutShort, fmt.Sprintf("after %q: %s", move, sentence))
			}
		}
		for _, sentence := range narration.Sentences(news) {
			isKnown := false
			for old := range due {
				isKnown = isKnown || narration.Keeps(&protocol.News{Main: protocol.Sentence{Text: old}}, sentence)
			}
			if !isKnown {
				due[sentence], w.read = w.now+narration.ReadingMicros(sentence), append(w.read, sentence)
			}
		}
	}
}

func (w *watcher) improvise(seed uint64, nodes ...string) {
	random := rand.New(rand.NewPCG(seed, 0))
	for range 3 {
		node := nodes[random.IntN(len(nodes))]
		moves := [][2]string{{"pause " + node, "resume " + node}, {"crash " + node, "restart " + node}, {"split " + node, "heal"}}
		for _, move := range moves[random.IntN(len(moves))] {
			w.watch(move, 3+random.Int64N(12))
		}
	}
}

func TestNoSentenceVanishesBeforeItsTime(t *testing.T) {
	testsize.NeedsFull(t)
	for seed := range testsize.Seeds[uint64](2) {
		for _, c := range []struct {
			scene          string
			opening, nodes []string
		}{
			{"kudu-live", nil, []string{"M1", "M2", "ts-1", "ts-2"}},
			{"sandbox-etcd", steadyEtcd, []string{"A", "B", "C"}},
			{"cassandra-live", nil, []string{"node1", "node2", "node3"}},
		} {
			w := watchedFrom(t, c.scene, c.opening...)
			w.improvise(seed, c.nodes...)
			assert.NotEmpty(t, w.read)
			assert.Empty(t, w.cutShort, "%s, seed %d", c.scene, seed)
		}
	}
}

func TestAtAHigherSpeedTheClockDoesNotWaitForSentences(t *testing.T) {
	w := watchedFrom(t, "sandbox-etcd", steadyEtcd...)
	w.Session().Player.SetSpeed(10)
	w.watch("pause A", 12)
	assert.NotEmpty(t, w.cutShort)
}

func TestAFailoversResultComesWithinEightSeconds(t *testing.T) {
	testsize.NeedsFull(t)
	for _, fault := range []string{"crash", "pause"} {
		v := viewer{inLearn(t, "kudu-live"), t}
		v.do(script{Type: "act", Text: fault + " M1", Animate: true})
		assert.Less(t, v.secondsUntil(t, "M2 is elected"), 8.0)

		v = viewer{inLearn(t, "sandbox-etcd"), t}
		v.script(steadyEtcd...)
		v.do(script{Type: "act", Text: fault + " A", Animate: true})
		assert.Less(t, v.secondsUntil(t, "is elected"), 8.0)
	}
}

func TestHopelessCampaignsAreSlowedOnce(t *testing.T) {
	w := watchedFrom(t, "sandbox-etcd", "3s")
	w.watch("pause A B", 15)
	assert.Greater(t, int64(w.Session().Player.At()), int64(3e6+11e6), "of fifteen seconds")
}

func TestTheMessagesOfAReturnArePlayed(t *testing.T) {
	for _, c := range []struct {
		scene        string
		before       []string
		move         string
		sentence, in string
	}{
		{"kudu-live", []string{"pause M1", "21s"}, "resume M1", "M1 catches up", "2”"},
		{"sandbox-etcd", append(slices.Clone(steadyEtcd), "split C", "18s"), "heal", "C catches up", "entries"},
	} {
		v := viewer{inLearn(t, c.scene), t}
		v.script(c.before...)
		v.do(script{Type: "act", Text: c.move, Animate: true})
		var longest float64
		for text, seconds := range v.secondsDrawn(t, c.sentence) {
			if strings.Contains(text, c.in) {
				longest = max(longest, seconds)
			}
		}
		assert.Greater(t, longest, 0.8, c.move)
	}
}

func TestASavedSceneHasTheSentencesThatWereRead(t *testing.T) {
	w := watchedFrom(t, "kudu-live")
	w.watch("pause M1", 24)
	w.watch("resume M1", 12)
	sc, err := scenes.Parse("saved.scene", []byte(output.SceneFile(w.Session())))
	require.NoError(t, err)
	run, err := sc.Run(scenes.Options{})
	require.NoError(t, err)
	var captions []string
	for _, stop := range run.Stops {
		captions = append(captions, stop.Caption)
	}
	t.Log(strings.Join(captions, "\n"))
	assert.InDelta(t, 9, len(captions), 1)
	assert.Regexp(t, `(?s)\nM1 is paused.*M2 is elected.*stopped for 10 s.*M1 wakes.*steps down.*catches up.*All is well`, strings.Join(captions, "\n"))
}

func TestThePageOpensEtcdWithALeaderAndAnEmptyScript(t *testing.T) {
	s := inLearn(t, "sandbox-etcd")
	mustDo(t, s, script{Type: "open", Scene: s.ShortState().Scene, On: true})
	assert.True(t, slices.ContainsFunc(s.State().Nodes, func(n protocol.Node) bool { return n.Role == "leader" }))
	assert.Empty(t, s.Session().Data().Journal)
}
