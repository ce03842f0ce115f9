package picturetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/colors"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
	"tabletop/render/view/internal/route"
)

// arrow is the drawn path of a message. It has two pieces if the message is on its way.
type arrow struct {
	way   route.Way
	index int // index is that of the last operation that draws it.
}

// arrows finds the messages' paths in the display list, by the width that only they have.
func (p *picture) arrows() (all []arrow) {
	for i, op := range p.Ops {
		if op.Kind != draw.PolylineOp || op.Style.Width != part.PathWidth {
			continue
		}
		way := route.Way(p.Points[op.First:][:op.Count])
		last := len(all) - 1
		if isDottedRest := op.Style.Dash.On > 0 && last >= 0 && all[last].index == i-1; isDottedRest {
			all[last] = arrow{way: slices.Concat(all[last].way, way.Reversed()[1:]), index: i}
		} else {
			all = append(all, arrow{way: way, index: i})
		}
	}
	return all
}

// crossings returns a complaint for each two messages that cross.
func (p *picture) crossings() (all []string) {
	arrows := p.arrows()
	for i, a := range arrows {
		for _, b := range arrows[:i] {
			if a.way.Crosses(b.way) {
				all = append(all, fmt.Sprintf("the messages from %v and from %v cross", a.way[0], b.way[0]))
			}
		}
	}
	return all
}

// cards returns the boxes of the cards, which stand on a shadow or have dashes.
func (p *picture) cards() (all []draw.Rect) {
	for i, op := range p.Ops {
		isCard := op.Style.Fill.Token == draw.Panel && i > 0 && isShadow(p.Ops[i-1])
		isGone := op.Style.Fill.Token == draw.Background && op.Style.Dash.On > 0
		if op.Kind == draw.RectOp && (isCard || isGone) {
			all = append(all, op.Rect)
		}
	}
	return all
}

// behindNodes returns a complaint for each message that passes through a node or a card at which it neither begins nor ends.
func (p *picture) behindNodes() (all []string) {
	const nearEnd = part.HeadLength + 4
	for _, a := range p.arrows() {
		first, last := a.way[0], a.way[len(a.way)-1]
		for _, card := range p.cards() {
			isOwn := card.Grow(nearEnd).Contains(first) || card.Grow(nearEnd).Contains(last)
			for i := 1; i < len(a.way) && !isOwn; i++ {
				if (paint.Segment{From: a.way[i-1], To: a.way[i]}).Crosses(card.Grow(-1)) {
					all = append(all, fmt.Sprintf("the message from %v passes through the card at %v", first, card))
					break
				}
			}
		}
		for _, n := range p.Places {
			if a.way.Distance(n.At) < 0.82*n.Radius {
				all = append(all, fmt.Sprintf("the message from %v passes through node %d", first, n.Node))
			}
		}
	}
	return all
}

// coveredHeads returns a complaint for each arrow whose head lies under something that is drawn later.
func (p *picture) coveredHeads() (all []string) {
	for _, a := range p.arrows() {
		if a.index+1 == len(p.Ops) || p.Ops[a.index+1].Kind != draw.PolygonOp {
			continue
		}
		head := paint.Centre(p.bounds(p.Ops[a.index+1]))
		for _, op := range p.Ops[a.index+2:] {
			if op.Kind == draw.RectOp && op.Style.Fill.Opacity == 255 && op.Rect.Contains(head) {
				all = append(all, fmt.Sprintf("the head at %v is covered", head))
			}
		}
	}
	return all
}

// strayLabels returns a complaint for each label of a message that no arrow or line leads to.
func (p *picture) strayLabels() (all []string) {
	const near = 20
	lines := p.opsWhere(func(op draw.Op) bool { return op.Kind == draw.PolylineOp && op.Style.Stroke.Token != draw.Rule })
	for _, op := range p.Ops {
		touches := func(line draw.Op) bool {
			way := route.Way(p.Points[line.First:][:line.Count])
			for along := float32(0); along < way.Length() && way.Length() > near; along += 4 {
				if at, _ := way.At(along); op.Rect.Grow(near).Contains(at) {
					return true
				}
			}
			return false
		}
		isLabel := op.Kind == draw.RectOp && op.Radius == part.MessageCorner && op.Style.Fill.Token != colors.Shadow
		if !isLabel || slices.ContainsFunc(lines, touches) {
			continue
		}
		if words := p.wordsIn(op.Rect); !strings.Contains(words, "nowhere") { // That task is never sent.
			all = append(all, fmt.Sprintf("%q has no arrow", words))
		}
	}
	return all
}

func TestALabelStaysWithItsArrowOnSmallStagesToo(t *testing.T) {
	details, exported := draw.Point{X: 860, Y: 395}, draw.Point{X: 960, Y: 432}
	for _, l := range listedLessons(t) {
		for stop := 1; stop <= len(l.Story.Stops); stop++ {
			for _, stage := range []draw.Point{desktop, lowPhone, across, details, exported} {
				l.assertNone(t, stop, stage, l.frame(stop, stage).strayLabels())
			}
		}
	}
}

func TestMessagesAndWordsKeepClearOfEachOtherAndOfThirdNodes(t *testing.T) {
	arrows := 0
	for _, l := range listedLessons(t) {
		for stop := 1; stop <= len(l.Story.Stops); stop++ {
			for _, stage := range []draw.Point{desktop, upright, lowPhone} {
				p := l.frame(stop, stage)
				l.assertNone(t, stop, stage, p.crossings(), p.behindNodes(), p.coveredHeads(), p.covered(), p.inTheMargin())
				arrows += len(p.arrows())
			}
		}
	}
	assert.Greater(t, arrows, 50)
}

func TestTheChecksOfMessagesCatchBadPaths(t *testing.T) {
	l := lessonNamed(t, "kudu-3266")
	p := pictureOf(l.toStop(l.model(), 8), desktop)
	require.Len(t, p.arrows(), 3)
	require.Empty(t, slices.Concat(p.crossings(), p.behindNodes(), p.coveredHeads()))
	pen := part.NewPen(&p.List, draw.Rect{Max: p.Size})

	first := p.arrows()[0]
	pen.Clear(p.bounds(p.Ops[first.index+1]))
	assert.Len(t, p.coveredHeads(), 1)

	middle, toward := first.way.At(first.way.Length() / 2)
	pen.Line(part.Path, part.Accent, middle.Add(-3*toward.Y, 3*toward.X+0.1), middle.Add(3*toward.Y, -3*toward.X))
	assert.Len(t, p.crossings(), 1)

	pen.Message(draw.Box(p.Size.X-100, p.Size.Y-50, 80, 26), part.Message{Lines: part.Words("stray", 80)})
	assert.Len(t, p.strayLabels(), 1)

	pen.Line(part.Path, part.Accent, p.Places[0].At, p.Places[2].At)
	assert.Contains(t, fmt.Sprint(p.behindNodes()), "passes through the card")
	assert.Contains(t, fmt.Sprint(p.behindNodes()), "passes through node")
}
