package raster_test

import (
	"bytes"
	"image"
	imagedraw "image/draw"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/internal/testkit/drawtest"
	"tabletop/render/draw"
	"tabletop/render/raster"
)

// alter makes one of the changes that lie between two frames of an animation.
func alter(l *draw.List, random *rand.Rand) {
	i, k := random.IntN(len(l.Ops)), random.IntN(len(l.Ops))
	op, by := &l.Ops[i], 80*random.Float32()-40
	switch random.IntN(8) {
	case 0:
		l.Ops = slices.Delete(l.Ops, i, i+1)
	case 1:
		l.Ops[i], l.Ops[k] = l.Ops[k], l.Ops[i]
	case 2:
		op.At, op.Rect.Max = op.At.Add(by, by/50), op.Rect.Max.Add(by, by/50)
	case 3:
		opacity := uint8(random.IntN(256))
		op.Style.Fill.Opacity, op.Style.Stroke.Opacity, op.Text.Color.Opacity = opacity, opacity, opacity
	case 4:
		op.Style.Hatch, op.Style.Fill = op.Style.Fill, op.Style.Hatch
	case 5:
		point := &l.Points[random.IntN(len(l.Points))]
		*point = point.Add(by/50, by)
	case 6:
		clip := draw.Op{Kind: draw.ClipOp, Rect: draw.Box(60+by, 50-by, 300, 200)}
		l.Ops = slices.Insert(slices.Insert(l.Ops, max(i, k), draw.Op{Kind: draw.UnclipOp}), min(i, k), clip)
	case 7:
		cover := draw.Style{Fill: draw.Solid(draw.Term(uint32(k)))}
		l.Ops = slices.Insert(l.Ops, i, draw.Op{Kind: draw.RectOp, Rect: draw.Box(by, float32(k), 530, 70), Style: cover})
	}
}

func TestAScreenShowsWhatAFullRepaintWould(t *testing.T) {
	for seed, scale := range []float32{1, 1.5} {
		random, l := rand.New(rand.NewPCG(uint64(seed), 0)), list(drawtest.Sheet)
		screen := raster.NewScreen(assets.Light(), drawtest.SheetWidth, drawtest.SheetHeight, scale)
		full, patched := raster.New(assets.Light()), image.NewRGBA(screen.Picture().Rect)
		for frame := range 40 {
			for _, area := range screen.Paint(l) {
				imagedraw.Draw(patched, area, screen.Picture(), area.Min, imagedraw.Src)
			}
			want := full.Render(l, drawtest.SheetWidth, drawtest.SheetHeight, scale)
			require.True(t, bytes.Equal(want.Pix, screen.Picture().Pix), "frame %d at scale %v", frame, scale)
			require.True(t, bytes.Equal(want.Pix, patched.Pix), "frame %d changed outside the areas that Paint names", frame)
			for range 4 {
				alter(l, random)
			}
		}
	}
}

func TestAScreenRepaintsOnlyAroundAChange(t *testing.T) {
	screen, l := raster.NewScreen(assets.Dark(), drawtest.Width, drawtest.Height, 1), list(drawtest.Stage)
	require.NotEmpty(t, screen.Paint(l))
	require.Empty(t, screen.Paint(l))
	l.Circle(draw.Point{X: 100, Y: 100}, 6, draw.Style{Fill: draw.Solid(draw.Alarm)})
	changed := screen.Paint(l)
	require.NotEmpty(t, changed)
	for _, area := range changed {
		require.True(t, area.In(image.Rect(50, 50, 150, 150)), area)
	}
}
