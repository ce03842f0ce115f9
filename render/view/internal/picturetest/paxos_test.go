package picturetest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
)

func TestThePaxosLessonsTellTheirPointsWithoutCaptions(t *testing.T) {
	for _, c := range []struct {
		scene      string
		stop       int
		has, lacks string
	}{
		{"paxos-promises", 4, `(buyer\|alice.*){3}written.*written`, `promised|quorum`},
		{"paxos-promises", 12, `node2\|promised\|(ballot )?3\|accepted\|–.*refuse.*ballot 2: propose bob`, `ring`},
		{"paxos-promises", 15,
			`node2\|promised\|(ballot )?4\|accepted\|3\|alice.*I.accepted.alice`, `buyer\|alice`},
		{"cassandra-two-rings", 1, `node1's ring.*node3's ring`, `node4|key 0`},
		{"cassandra-two-rings", 3, `node4's ring.*node4`, `node1's ring.*node4.*node4's ring`},
		{"cassandra-two-rings", 7, `accepted\|alice.*accepted\|bob`, `empty`},
		{"cassandra-echo-race", 6, `marks.(node4|it).up.*asks.(node2,.node3.and.node4|node4.too)`, `not asked`},
		{"cassandra-echo-race", 9, `choose.whom.to.ask.*read.the.reply`, `\|up\|`},
		{"cassandra-echo-race", 12, `asks node2.and.node3.*marks.(node4|it).up.*gives up.*not asked.*timed out`, `next:`},
	} {
		l := lessonNamed(t, c.scene)
		for _, stage := range []draw.Point{desktop, upright} {
			words := strings.Join(l.frame(c.stop, stage).words(), "|")
			assert.Regexp(t, c.has, words, "%s, stop %d, %v", c.scene, c.stop, stage)
			assert.NotRegexp(t, c.lacks, words, "%s, stop %d, %v", c.scene, c.stop, stage)
		}
	}
}

func TestThePaxosLessonsAreReadableOnEveryStage(t *testing.T) {
	for _, id := range []string{"paxos-promises", "cassandra-two-rings", "cassandra-echo-race"} {
		sc := sceneNamed(t, id)
		for _, v := range sc.Variants {
			l := playOnce(t, sc, scenes.Options{Variant: v.ID})
			for i := range l.Story.Stops {
				m := l.toStop(l.model(), i+1)
				for _, stage := range append(stages, draw.Point{X: desktop.X / 2, Y: desktop.Y}) {
					assert.Empty(t, l.frame(i+1, stage).Covered(), "%s, stop %d, %v", l.name(), i+1, stage)
					assert.Empty(t, l.frame(i+1, stage).unmarked(m), "%s, stop %d, %v", l.name(), i+1, stage)
				}
			}
		}
	}
}

// The picture infers a step's thread from the cells that the step changes, so that it also works for a trace without
// details. This test compares that rule with the threads that the engine recorded.
func TestEachStepOfTheEchoRaceRunsOnTheThreadWhereItIsDrawn(t *testing.T) {
	sc := sceneNamed(t, "cassandra-echo-race")
	run, err := sc.Run(scenes.Options{Details: true})
	require.NoError(t, err)
	tr, seen := run.Trace, map[string]int{}
	for id, e := range tr.Events {
		thread := tr.Thread(trace.EventID(id))
		for _, change := range tr.Changes(trace.EventID(id)) {
			if e.Node != tr.Lookup("node1") || change.Field != trace.FieldCell || thread == "" {
				continue
			}
			switch key := tr.Text(change.Key); {
			case strings.HasPrefix(key, string(vocab.Rounds)):
				seen["asks on the "+thread]++
			case key == vocab.Sees.Key("node4"), key == vocab.Ring.Key("node4"):
				seen["notes node4 on the "+thread]++
			}
		}
	}
	assert.Equal(t, map[string]int{"asks on the request thread": 4, "notes node4 on the gossip thread": 6}, seen)
}

func TestWhatThePaxosLessonsClaimHoldsForOtherSeeds(t *testing.T) {
	testsize.NeedsFull(t)
	seeds := testsize.Seeds[uint64](20)
	count := func(sc *scenes.Scene, variant string, holds func(*scenes.Run) bool) (runs uint64) {
		for seed := range seeds {
			run, err := sc.Run(scenes.Options{Variant: variant, Seed: seed + 1})
			require.NoError(t, err)
			if holds(run) {
				runs++
			}
		}
		return runs
	}
	changed := func(id, old, replacement string) *scenes.Scene {
		text := sceneNamed(t, id).Text
		require.Contains(t, text, old)
		sc, err := scenes.Parse(id, []byte(strings.ReplaceAll(text, old, replacement)))
		require.NoError(t, err)
		return sc
	}
	documented := func(r *scenes.Run) bool { return r.AsDocumented }
	soldTwice := func(r *scenes.Run) bool { return r.Outcome == "anomaly" }

	assert.Equal(t, seeds, count(sceneNamed(t, "paxos-promises"), "", documented))
	rings := sceneNamed(t, "cassandra-two-rings")
	assert.Equal(t, seeds, count(rings, "", documented))
	assert.Equal(t, seeds, count(rings, "checked", documented))
	informed := changed(rings.ID, "learn node3 node4\n", "learn node3 node4\nlearn node1 node4\n")
	assert.Zero(t, count(informed, "", soldTwice), "when all have the same ring")

	race := sceneNamed(t, "cassandra-echo-race")
	assert.Zero(t, count(race, "", soldTwice))
	assert.Positive(t, count(changed(race.ID, "-- settings --\n", "-- settings --\npaxos v1\n"), "", soldTwice),
		"without the check")
	timeouts := count(race, "", func(r *scenes.Run) bool { return r.Outcome == "timeout" })
	assert.Equal(t, timeouts, count(race, "", documented), "every timeout is the race that the lesson tells")
	assert.True(t, 0 < timeouts && timeouts < seeds, "either thread can be first")
	assert.Equal(t, seeds, count(race, "wait", documented))
	assert.Equal(t, seeds, count(race, "retry", documented))
}

func TestAClientsCardHasNoAnswerThatItGotUnderAnotherName(t *testing.T) {
	l := playOnce(t, sceneNamed(t, "testdata/coordinator"), scenes.Options{Variant: "v1"})
	words := strings.Join(l.frame(len(l.Story.Stops), desktop).words(), " ")
	assert.Contains(t, words, "Wrong")
	assert.NotContains(t, words, "node4 said", "node4 answered alice")
}
