package picturetest

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/assets"
	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/drawtest"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/render/view"
)

// leastShare is the smallest text size that an audience can read, as a fraction of the screen's height.
const leastShare = 0.028

func listedLessons(t *testing.T) []*lesson {
	return slices.DeleteFunc(slices.Clone(allLessons(t)), func(l *lesson) bool {
		// Recordings are unlisted, but the lessons link to them.
		return l.Run.Scene.Unlisted && !l.Story.Trace.Header.Origin.Known
	})
}

// presented returns the size of the stage when the lesson is presented on a screen. The fractions come from
// present.css.
func (l *lesson) presented(screen draw.Point) draw.Point {
	if l.Story.Trace.Header.Origin.Known {
		return draw.Point{X: screen.X, Y: screen.Y * 0.706}
	}
	return draw.Point{X: screen.X, Y: screen.Y * 0.72}
}

func tooSmall(l *draw.List, least float32) (all []string) {
	for _, op := range l.Ops {
		if op.Kind == draw.TextOp && op.Text.Size < least {
			all = append(all, op.String+": too small")
		}
	}
	return all
}

// clipped returns the texts that were shortened with an ellipsis.
func (p *picture) clipped() []string {
	return slices.DeleteFunc(p.words(), func(words string) bool { return words == "…" || !strings.HasSuffix(words, "…") })
}

func luminance(ink, ground color.RGBA, opacity float64) (sum float64) {
	for i, pair := range [][2]uint8{{ink.R, ground.R}, {ink.G, ground.G}, {ink.B, ground.B}} {
		v := (float64(pair[0])*opacity + float64(pair[1])*(1-opacity)) / 255
		sum += []float64{0.2126, 0.7152, 0.0722}[i] * math.Pow((v+0.055)/1.055, 2.4)
	}
	return sum + 0.05
}

// faintLines returns a complaint for each line whose contrast with the background is below 3:1 in either theme. If a
// line is drawn twice, as when it has an outline, the higher contrast counts.
func faintLines(l *draw.List) (all []string) {
	for _, palette := range []assets.Palette{assets.Light(), assets.Dark()} {
		ground, contrast := palette[draw.Background], map[[2]draw.Point]float64{}
		for _, op := range l.Ops {
			isLine := op.Kind == draw.PolylineOp || op.Kind == draw.PolygonOp && op.Style.Fill.Opacity < 128
			ink := palette.Of(uint8(op.Style.Stroke.Token))
			// These are icons on a badge, and the band behind the line of a wall.
			onColour := slices.Contains([]draw.Token{draw.Ink, draw.White, draw.Panel, colors.AlarmTint}, op.Style.Stroke.Token)
			if !isLine || ink.A == 0 || onColour {
				continue
			}
			ratio := luminance(ink, ground, float64(op.Style.Stroke.Opacity)/255) / luminance(ground, ground, 1)
			line := [2]draw.Point(l.Points[op.First:])
			contrast[line] = max(contrast[line], ratio, 1/ratio)
		}
		for line, ratio := range contrast {
			if ratio < 3 {
				all = append(all, fmt.Sprintf("a line of %.1f:1 at %v", ratio, line[0]))
			}
		}
	}
	return all
}

func (l *lesson) assertNone(t *testing.T, stop int, stage draw.Point, faults ...[]string) {
	t.Helper()
	if all := slices.Concat(faults...); len(all) > 0 {
		t.Errorf("%s, stop %d, %v: %s", l.name(), stop, stage, strings.Join(all, "; "))
	}
}

func TestARoomCanReadEveryStop(t *testing.T) {
	for _, l := range listedLessons(t) {
		m := l.model()
		for _, screen := range []draw.Point{{X: 1024, Y: 768}, {X: 1280, Y: 800}, {X: 1920, Y: 1080}, {X: 3840, Y: 2160}} {
			m.LeastLabel = view.RoomLabel * screen.Y
			for stop := 1; stop <= len(l.Story.Stops); stop++ {
				p := pictureOf(l.toStop(m, stop), l.presented(screen))
				l.assertNone(t, stop, screen, tooSmall(&p.List, leastShare*screen.Y/p.Scale), p.Covered(), p.clipped(),
					faintLines(&p.List), p.unmarked(m))
			}
		}
	}
}

func TestTheChecksForARoomCatchWhatItCannotRead(t *testing.T) {
	l := lessonNamed(t, "testdata/two-maps")
	p := pictureOf(l.toStop(l.model(), l.stopSaying(t, "no news")), l.presented(draw.Point{X: 1024, Y: 768}))
	assert.NotEmpty(t, tooSmall(&p.List, leastShare*768/p.Scale))
	var faint draw.List
	faint.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: 2}, draw.Point{}, draw.Point{X: 9})
	assert.Len(t, faintLines(&faint), 2)
}

func TestARoomCanReadEverySlide(t *testing.T) {
	size := draw.Point{X: slide.Width, Y: slide.Height}
	for _, l := range listedLessons(t) {
		camera := slide.NewCamera(&l.Story)
		for i, stop := range l.Story.Stops {
			frame := camera.At(l.Story.Behind(stop.Event))
			isNodeName := func(op draw.Op) bool {
				return slices.ContainsFunc(l.Story.Trace.Nodes(), func(n trace.Node) bool { return n.Name == op.String })
			}
			// These labels belong to views that draw no nodes.
			isFigure := func(op draw.Op) bool { return slices.Contains([]string{"order 0", "this run", "writes"}, op.String) }
			shows := slices.ContainsFunc(frame.Ops, isNodeName) || slices.ContainsFunc(frame.Ops, isFigure)
			assert.True(t, shows, "%s, stop %d shows no node", l.name(), i+1)
			l.assertNone(t, i+1, size, tooSmall(frame, leastShare*size.Y), drawtest.Unreadable(frame, size), faintLines(frame))
		}
	}
}

func TestDetailsHasTheSamePlacesAndSubjects(t *testing.T) {
	for _, l := range listedLessons(t) {
		m := l.model()
		for _, stage := range []draw.Point{{X: 860, Y: 396}, {X: 604, Y: 444}, {X: 1500, Y: 756}} {
			for stop := 1; stop <= len(l.Story.Stops); stop++ {
				m.AllMessages = false
				learn := pictureOf(l.toStop(m, stop), stage)
				m.AllMessages = true
				details := pictureOf(m, stage)
				if !l.Run.Scene.IsDrawnFromLines() { // The picture of logs lacks most messages, so Details draws the events.
					assert.Equal(t, learn.Places, details.Places)
				}
				l.assertNone(t, stop, stage, details.Covered(), details.unmarked(m))
			}
		}
	}
}
