package session

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/draw/drawtest"
	"tabletop/render/view"
	"tabletop/scenes"
)

// Every lesson can be read at each of its stops: on a laptop, a wall, a narrow window and beside another run.
func TestLessonsAreReadable(t *testing.T) {
	t.Parallel()
	for _, sc := range scenes.Catalogue() {
		if sc.Kind == scenes.Recorded {
			continue
		}
		for _, v := range sc.Variants {
			legible(t, sc, scenes.Options{Variant: v.ID})
			for _, s := range sc.Settings {
				if s.Key == "clients" {
					legible(t, sc, scenes.Options{Variant: v.ID, Settings: []trace.Setting{{Key: s.Key, Value: "3"}}})
					legible(t, sc, scenes.Options{Variant: v.ID, Settings: []trace.Setting{{Key: s.Key, Value: "8"}}})
				}
			}
		}
	}
}

func legible(t *testing.T, sc *scenes.Scene, o scenes.Options) {
	run, err := sc.Run(o)
	require.NoError(t, err)
	for _, size := range []draw.Point{{X: 860, Y: 396}, {X: 1500, Y: 756}, {X: 604, Y: 376}, {X: 640, Y: 396}, {X: 946, Y: 488}, {X: 860, Y: 375}, {X: 390, Y: 330}, {X: 360, Y: 330}, {X: 390, Y: 390}, {X: 360, Y: 390}} {
		t.Run(fmt.Sprintf("%s %s %v at %v", sc.ID, o.Variant, o.Settings, size), func(t *testing.T) {
			layout := view.NewLayout(size, run.Trace, 0)
			for _, stop := range run.Stops {
				m := view.Model{Cursor: run.Trace.Cursor(), At: run.Trace.Events[stop.Event].At}
				m.Cursor.SeekTime(m.At)
				var l draw.List
				m.Stage(&l, layout)
				require.Empty(t, drawtest.Unreadable(&l, size))
			}
		})
	}
}
