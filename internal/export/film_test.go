package export

import (
	"bytes"
	"image"
	imagedraw "image/draw"
	"image/gif"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// The film is longer than one job, and its disc rests where the second job begins.
func TestEachFrameOfAFilmEqualsAFullRepaint(t *testing.T) {
	const height, resting = 40, 3
	var shots []shot
	for i := range shotsPerJob + 10 {
		if i >= shotsPerJob && i < shotsPerJob+resting {
			shots = append(shots, shots[i-1])
			continue
		}
		var l draw.List
		l.Text(draw.Point{X: 20, Y: 25}, "A leads", draw.TextStyle{Size: 18, Color: draw.Fade(draw.Text, 1-float32(i)/60)})
		l.Circle(draw.Point{X: 7.3 * float32(i), Y: 20}, 9, draw.Style{Fill: draw.Solid(draw.Term(1))})
		shots = append(shots, shot{list: &l, delay: frameDelay})
	}
	p := assets.Dark()
	f := film{palette: p, colors: fill(p, nil), height: height, scale: 1}
	var out bytes.Buffer
	require.NoError(t, f.write(&out, Crew{}, slices.Values(shots)))
	got, err := gif.DecodeAll(&out)
	require.NoError(t, err)
	require.Equal(t, -1, got.LoopCount)
	require.Len(t, got.Image, len(shots)-resting)
	shown, painter := image.NewRGBA(image.Rect(0, 0, slide.Width, height)), raster.New(p)
	for i, frame := range got.Image {
		imagedraw.Draw(shown, frame.Rect, frame, frame.Rect.Min, imagedraw.Over)
		want := painter.Render(shots[0].list, slide.Width, height, 1)
		for pixel := range slices.Chunk(want.Pix, 4) {
			index, _ := f.colors.closest(rgbOf(pixel))
			r, g, b := f.colors[index].parts()
			pixel[0], pixel[1], pixel[2] = uint8(r), uint8(g), uint8(b)
		}
		require.True(t, bytes.Equal(want.Pix, shown.Pix), "frame %d", i)
		shots = shots[got.Delay[i]/frameDelay:]
	}
	require.Empty(t, shots)
}
