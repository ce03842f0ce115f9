package drag_test

import (
	"flag"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/internal/teaching/drag"
	"tabletop/internal/testkit/drawtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

var rewrite = flag.Bool("rewrite", false, "write testdata/sentences.golden anew")

// stages lists the sizes of the race's picture in windows of 390×844, 1024×768 and 1920×1080, and in the last two while
// presenting.
var stages = []struct {
	size      draw.Point
	leastText float32
}{
	{draw.Point{X: 390, Y: 546}, 0},
	{draw.Point{X: 1024, Y: 554}, 0},
	{draw.Point{X: 1371, Y: 570}, 0},
	{draw.Point{X: 1024, Y: 560}, 768 * view.RoomLabel},
	{draw.Point{X: 1280, Y: 525}, 720 * view.RoomLabel},
}

// words returns all text in a display list, so that a test can find a sentence that was wrapped over several lines.
func words(l *draw.List) string {
	var all []string
	for _, op := range l.Ops {
		if op.Kind == draw.TextOp {
			all = append(all, op.String)
		}
	}
	return strings.Join(all, " ")
}

func checkPicture(t *testing.T, d view.RaceDiagram, where string) {
	for _, stage := range stages {
		var l draw.List
		_, area := d.Share(draw.Rect{Max: stage.size}, stage.leastText)
		track := d.Draw(&l, area, stage.leastText)
		where := fmt.Sprint(where, " on ", stage)
		assert.Empty(t, drawtest.Unreadable(&l, stage.size), where)
		written := words(&l)
		for _, racer := range d.Race.Racers {
			assert.Contains(t, written, racer.Text, where)
		}
		if len(d.Race.Outcomes) > 0 {
			assert.Contains(t, written, d.Race.Outcomes[0].Text, where)
		}
		if d.Handle != nil {
			assert.True(t, area.Contains(track.Grip.Min) && area.Contains(track.Grip.Max), "the handle is in sight, %s", where)
		}
	}
}

// someRuns counts only a few seeds, which is enough to put a curve and its figures into the picture.
func someRuns(t *testing.T, sc *scenes.Scene) (curve drag.Curve) {
	const runs = 100
	for _, value := range sc.Knob.Values {
		result, err := sc.Verdict(sc.Knob.Options(value))
		require.NoError(t, err)
		counts := make([]scenes.Result, runs)
		for i := range counts {
			counts[i] = result
		}
		curve = append(curve, counts)
	}
	return curve
}

func TestNothingOverlapsAndTheRacersAreNamedAtEveryPosition(t *testing.T) {
	testsize.NeedsFull(t)
	forEachRace(t, func(t *testing.T, race *drag.Race) {
		sc := race.Scene
		variants := []string{sc.Knob.Variant}
		for _, change := range sc.Changes() {
			if drag.Cures(sc, change.ID) {
				variants = append(variants, change.ID)
			}
		}
		plots := drag.Plots(sc, someRuns(t, sc))
		for _, variant := range variants {
			for i, at := range sc.Knob.Positions() {
				if i%testsize.ForRelease(5, 1) != 0 {
					continue
				}
				run, err := race.Run(variant, at)
				require.NoError(t, err)
				d, where := race.Diagram(run), fmt.Sprint(variant, " at ", at)
				if variant != sc.Knob.Variant {
					original, err := race.Run(sc.Knob.Variant, at)
					require.NoError(t, err)
					d.Without = new(original.Sequence())
				}
				checkPicture(t, d, where)
				d.Plots = plots
				checkPicture(t, d, where+" with plots")
			}
		}
	})
}

// The golden file has the screen reader's description of each race, in both orders. It shows which messages and lanes
// are derived.
func TestTheRacesInSentences(t *testing.T) {
	const path = "testdata/sentences.golden"
	var got strings.Builder
	for _, sc := range scenes.Catalogue() {
		if sc.Knob == nil {
			continue
		}
		race := raceOf(t, sc.ID)
		for _, isHarmful := range []bool{true, false} {
			at := race.Far
			if isHarmful {
				at = race.Start
			}
			run, err := race.Run(sc.Knob.Variant, at)
			require.NoError(t, err)
			d := race.Diagram(run)
			fmt.Fprintf(&got, "== %s\n%s\n\n", sc.ID, strings.Join(d.Sentences(), "\n"))
		}
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(path, []byte(got.String()), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, string(want), got.String())
}

// Links can name any seed and any variant, in which a racer may never happen or other nodes have the roles.
func TestAnyRunOfARaceIsDrawnOnAnyStage(t *testing.T) {
	var races []*drag.Race
	for _, id := range []string{"kudu-3266", "cassandra-echo-race", "soft-state", "lease-clock", "etcd-slow-disk"} {
		races = append(races, raceOf(t, id))
	}
	testsize.Check(t, func(t *rapid.T) {
		race := races[rapid.IntRange(0, len(races)-1).Draw(t, "race")]
		k := race.Scene.Knob
		variants := []string{k.Variant}
		for _, v := range race.Scene.Variants {
			variants = append(variants, v.ID)
		}
		o := k.OptionsOf(rapid.SampledFrom(variants).Draw(t, "variant"), rapid.SampledFrom(k.Positions()).Draw(t, "at"))
		o.Seed, o.Details = rapid.Uint64Range(1, 1000).Draw(t, "seed"), rapid.Bool().Draw(t, "details")
		run, err := race.Scene.Run(o)
		require.NoError(t, err)
		d := race.Diagram(run)
		stage := draw.Box(0, 0, float32(rapid.IntRange(0, 2000).Draw(t, "width")),
			float32(rapid.IntRange(0, 1000).Draw(t, "height")))
		var l draw.List
		d.Draw(&l, stage, 0)
		for _, p := range l.Points {
			require.False(t, math.IsNaN(float64(p.X+p.Y)))
		}
		for _, racer := range d.Race.Racers {
			require.Contains(t, strings.Join(d.Sentences(), " "), racer.Text)
		}
	})
}
