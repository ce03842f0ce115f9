package picturetest

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
	"tabletop/render/draw/drawtest"
	"tabletop/render/view"
	"tabletop/render/view/internal/paint"
)

// These are the sizes of the page's stage in a window of 1280×720, on an upright phone, and on a phone held sideways.
var (
	desktop = draw.Point{X: 1280, Y: 530}
	upright = draw.Point{X: 390, Y: 466}
	across  = draw.Point{X: 554, Y: 390}
)

// lowPhone is the stage in a window of 390×664.
var lowPhone = draw.Point{X: 390, Y: 432}

// picture is one drawn frame with its layout. Its coordinates are those before magnification by scale.
type picture struct {
	draw.List
	view.Layout
	scale float32
}

func pictureOf(m *view.Model, stage draw.Point) *picture {
	p := &picture{}
	p.Layout, p.scale = m.Fit(stage)
	m.Stage(&p.List, p.Layout)
	if len(p.Ops) == 0 {
		// Most tests search a picture for defects, so a blank picture would pass them.
		panic("nothing is drawn")
	}
	return p
}

func (p *picture) texts() (all []draw.Op) {
	for _, op := range p.Ops {
		if op.Kind == draw.TextOp {
			all = append(all, op)
		}
	}
	return all
}

func (p *picture) words() (all []string) {
	for _, op := range p.texts() {
		all = append(all, op.String)
	}
	return all
}

// assertSays checks that each of some phrases is in the picture, on one line or on several.
func (p *picture) assertSays(t *testing.T, phrases []string, where ...any) {
	t.Helper()
	for _, phrase := range phrases {
		assert.Contains(t, strings.Join(p.words(), " "), phrase, where...)
	}
}

func distance(a, b draw.Point) float32 {
	return float32(math.Hypot(float64(a.X-b.X), float64(a.Y-b.Y)))
}

// covered returns a complaint for each text that overlaps another text, leaves the stage, or overlaps a node that it
// does not label.
func (p *picture) covered() []string {
	all := drawtest.Unreadable(&p.List, p.Size)
	for _, op := range p.texts() {
		ink := drawtest.Ink(op)
		for _, n := range p.Places {
			nearest := draw.Point{X: max(ink.Min.X, min(n.At.X, ink.Max.X)), Y: max(ink.Min.Y, min(n.At.Y, ink.Max.Y))}
			labelsNode := op.Text.Align == draw.Center && distance(op.At, n.At) < n.Radius
			if !labelsNode && distance(nearest, n.At) < n.Radius {
				all = append(all, fmt.Sprintf("%q on node %d", op.String, n.Node))
			}
		}
	}
	return all
}

// cramped returns a complaint for each text that is nearer than 6 px to the left or right edge of its box. A number in a
// replica or a token is a symbol, and may fill it.
func (p *picture) cramped() (all []string) {
	const least, rounding, longestSymbol = 6, 0.6, 3
	for i, op := range p.Ops {
		if op.Kind != draw.TextOp || len([]rune(op.String)) <= longestSymbol {
			continue
		}
		ink := drawtest.Ink(op)
		for _, under := range slices.Backward(p.Ops[:i]) {
			if under.Kind != draw.RectOp || !under.Rect.Contains(paint.Centre(ink)) || isUnseen(under) {
				continue
			}
			if margin := min(ink.Min.X-under.Rect.Min.X, under.Rect.Max.X-ink.Max.X) * p.scale; margin < least-rounding*p.scale {
				all = append(all, fmt.Sprintf("%q is %.1f px from its box's edge", op.String, margin))
			}
			break
		}
	}
	return all
}

// isUnseen reports whether a box has no edge, because it only hides the lines on the stage or on a card.
func isUnseen(box draw.Op) bool {
	fill := box.Style.Fill
	return box.Style.Stroke.Opacity == 0 && (fill.Token == draw.Background || fill.Token == draw.Panel || fill.Opacity < 255)
}

type frameKey struct {
	stop  int
	stage draw.Point
}

// frame returns the picture of a stop, counted from 1. It draws each stop only once for each stage size.
func (l *lesson) frame(stop int, stage draw.Point) *picture {
	key := frameKey{stop, stage}
	if l.frames == nil {
		l.frames, l.frameModel = map[frameKey]*picture{}, l.model()
	}
	if l.frames[key] == nil {
		l.frames[key] = pictureOf(l.toStop(l.frameModel, stop), stage)
	}
	return l.frames[key]
}
