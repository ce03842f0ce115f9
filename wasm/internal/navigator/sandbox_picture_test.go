package navigator

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/picturecheck"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
)

// sandboxStages are the sizes of a sandbox's stage in windows of 1280×720 and 390×664. The page draws the second at
// four fifths of its size.
var sandboxStages = []draw.Point{{X: 1280, Y: 367}, {X: 485, Y: 332}}

// pictureOnStage returns the cluster's picture, without what fades in or out.
func (v viewer) pictureOnStage() *picturecheck.Frame {
	m, layout, scale := v.Session().Display.OnStage()
	f := &picturecheck.Frame{Layout: layout, Scale: scale}
	m.Stage(&f.List, layout)
	return f
}

// eachRandomFrame plays a sandbox with random moves, and calls a function four times a second.
func eachRandomFrame(t *testing.T, scene string, stage draw.Point, seed uint64, look func(v viewer, frame int)) {
	const moves, framesOfMove, micros = 8, 60, 250_000
	v, random := viewer{inLearn(t, scene), t}, rand.New(rand.NewPCG(seed, 2))
	v.Arrange(stage, draw.Rect{}, 0)
	v.wait(5_000_000)
	for frame := range moves * framesOfMove {
		if frame%framesOfMove == 0 {
			v.randomMove(random)
		}
		v.Tick(1 + int64(frame+1)*micros)
		frameOf(v.Navigator)
		look(v, frame)
	}
}

func TestTheFramesOfRandomMovesAreClear(t *testing.T) {
	testsize.NeedsFull(t)
	margins := []float32{picturecheck.Margin, picturecheck.PhoneMargin}
	frames, arrows := 0, 0
	var crossings []string // of messages that are on their way
	for _, scene := range []string{"kudu-live", "sandbox-etcd", "sandbox", "cassandra-live"} {
		for i, stage := range sandboxStages {
			for seed := range testsize.Seeds[uint64](2) {
				eachRandomFrame(t, scene, stage, seed, func(v viewer, frame int) {
					p := v.pictureOnStage()
					flaws := p.BehindNodes()
					if v.Session().Transport.Frame().Leg == nil { // A label that travels passes over other things.
						flaws = append(p.Flaws(), p.Cramped(margins[i])...)
					} else if len(p.Crossings()) > 0 {
						crossings = append(crossings, fmt.Sprintf("%s, seed %d, stop %d, %v", scene, seed, frame, stage))
					}
					if frames, arrows = frames+1, arrows+len(p.Arrows()); len(flaws) > 0 {
						t.Errorf("%s, seed %d, stop %d, %v: %s", scene, seed, frame, stage, strings.Join(flaws, "; "))
					}
				})
			}
		}
	}
	t.Logf("%d frames with %d arrows", frames, arrows)
	assert.Greater(t, arrows, frames/20)
	// A client's way to the far corner of a triangle has to cross the opposite link, on which a late message may travel.
	assert.LessOrEqual(t, len(crossings), frames/10_000, crossings)
}
