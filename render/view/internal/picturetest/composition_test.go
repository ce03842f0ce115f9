package picturetest

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/internal/export/storyboard"
	"tabletop/internal/testkit/drawtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
)

// bounds returns the rectangle that a drawing operation covers, ignoring the width of its stroke.
func (p *picture) bounds(op draw.Op) draw.Rect {
	switch op.Kind {
	case draw.RectOp:
		return op.Rect
	case draw.TextOp:
		return drawtest.Ink(op)
	case draw.CircleOp, draw.ArcOp:
		return draw.Box(op.At.X-op.Radius, op.At.Y-op.Radius, 2*op.Radius, 2*op.Radius)
	}
	return draw.Bounds(p.Points[op.First:][:op.Count])
}

// isPlate reports whether a drawing operation is a patch of the background colour, which only hides what is under it.
func isPlate(op draw.Op) bool {
	return op.Kind != draw.TextOp && op.Style.Fill.Token == draw.Background && op.Style.Stroke.Opacity == 0
}

func isShadow(op draw.Op) bool { return op.Style.Fill.Token == colors.Shadow }

// extent returns the bounding box of everything visible in the picture.
func (p *picture) extent() draw.Rect {
	var corners []draw.Point
	for _, op := range p.Ops {
		if box := p.bounds(op); !isPlate(op) && !isShadow(op) && op.Kind != draw.ClipOp && op.Kind != draw.UnclipOp {
			corners = append(corners, box.Min, box.Max)
		}
	}
	return draw.Bounds(corners)
}

func (p *picture) inTheMargin() []string {
	margin, seen := min(0.03*p.Size.Y, 0.02*p.Size.X)-1, p.extent()
	if seen.Min.X < margin || seen.Min.Y < margin || seen.Max.X > p.Size.X-margin || seen.Max.Y > p.Size.Y-margin {
		return []string{fmt.Sprintf("%v reaches into the margin of %v", seen, p.Size)}
	}
	return nil
}

// edge returns points along the outline of a shape, or along a line. The points are so close together that no letter
// fits between two of them.
func (p *picture) edge(op draw.Op) (points []draw.Point) {
	var corners []draw.Point
	switch r := op.Rect; op.Kind {
	case draw.RectOp:
		corners = []draw.Point{r.Min, {X: r.Max.X, Y: r.Min.Y}, r.Max, {X: r.Min.X, Y: r.Max.Y}, r.Min}
	case draw.CircleOp:
		for i := range 25 {
			sin, cos := math.Sincos(float64(i) * math.Pi / 12)
			corners = append(corners, op.At.Add(op.Radius*float32(cos), op.Radius*float32(sin)))
		}
	case draw.PolygonOp:
		corners = append(slices.Clone(p.Points[op.First:][:op.Count]), p.Points[op.First])
	case draw.PolylineOp:
		corners = p.Points[op.First:][:op.Count]
	}
	for i := 1; i < len(corners); i++ {
		a, b := corners[i-1], corners[i]
		steps := 1 + distance(a, b)/4
		for k := float32(0); k <= steps; k++ {
			points = append(points, a.Add((b.X-a.X)*k/steps, (b.Y-a.Y)*k/steps))
		}
	}
	return points
}

// crossed returns a complaint for each text that a line or the edge of a shape runs through. It ignores lines hidden
// under a filled shape that contains the text, and horizontal lines in the alarm colour, which strike text out on
// purpose.
func (p *picture) crossed() (all []string) {
	for i, text := range p.Ops {
		if text.Kind != draw.TextOp {
			continue
		}
		ink := drawtest.Ink(text)
		ink = draw.Rect{Min: ink.Min.Add(1, 1), Max: draw.Point{X: ink.Max.X - 1, Y: text.At.Y}}
		for k, op := range slices.Backward(p.Ops) {
			box := p.bounds(op)
			holds := box.Contains(ink.Min) && box.Contains(ink.Max)
			if k < i && op.Style.Fill.Opacity == 255 && holds {
				break
			}
			near := box.Min.X <= ink.Max.X && box.Max.X >= ink.Min.X && box.Min.Y <= ink.Max.Y && box.Max.Y >= ink.Min.Y
			strikes := op.Kind == draw.PolylineOp && op.Style.Stroke.Token == draw.AlarmGlyph && box.Dy() == 0
			isHarmless := strikes || isPlate(op) || isShadow(op) || isHalo(op)
			if near && !isHarmless && slices.ContainsFunc(p.edge(op), ink.Contains) {
				all = append(all, fmt.Sprintf("%q is crossed by a shape at %v", text.String, box))
				break
			}
		}
	}
	return all
}

// composition checks the layout of one lesson at one stage size, stop by stop. Nodes must stay in place, and the
// content must be centred on average.
type composition struct {
	// places has the node positions last seen, for each set of nodes that was on the stage.
	places map[string][]view.Place
	scale  float32
	// offset sums, over all stops, how far the content is from the centre, as a fraction of the stage's size.
	offset draw.Point
	stops  float32
	// hasChart says that a chart stands at the stage's lower edge, while the cluster is centred in the room above it.
	hasChart bool
}

func (c *composition) add(p *picture, t *trace.Trace, focus query.Focus) (faults []string) {
	if focus.Diagram == query.TimelineDiagram {
		return p.inTheMargin()
	}
	var nodes []string
	for _, place := range p.Places {
		nodes = append(nodes, t.Node(place.Node).ID)
	}
	key := fmt.Sprint(nodes, closeUpOf(focus))
	if c.places == nil {
		c.places, c.scale = map[string][]view.Place{}, p.Scale
	}
	samePlace := func(a, b view.Place) bool { return a.At == b.At && a.Radius == b.Radius }
	if before, known := c.places[key]; p.Scale != c.scale || known && !slices.EqualFunc(before, p.Places, samePlace) {
		faults = append(faults, "a node has moved or changed its size")
	}
	c.places[key] = p.Places
	seen := p.extent()
	c.offset = c.offset.Add((seen.Min.X+seen.Max.X)/p.Size.X/2-0.5, (seen.Min.Y+seen.Max.Y)/p.Size.Y/2-0.5)
	c.stops++
	c.hasChart = chronicle.Of(t) != nil
	return slices.Concat(faults, p.inTheMargin(), p.Covered(), p.crossed())
}

func (c *composition) offCentre() []string {
	// The limit is a fraction of the stage's size. It allows for the room in which Kudu's masters talk, which is often empty.
	const most = 0.075
	mostDown := float32(most)
	if c.hasChart {
		mostDown = 0.1
	}
	if x, y := c.offset.X/c.stops, c.offset.Y/c.stops; apart(x, 0) > most || y < -most || y > mostDown {
		return []string{fmt.Sprintf("the content is not centred: on average it is off by %.2f, %.2f", x, y)}
	}
	return nil
}

// assertComposed checks the layout of several runs of one lesson. The learner can switch between these runs, so their
// nodes must be in the same places.
func assertComposed(t *testing.T, runs ...*lesson) {
	t.Helper()
	for _, stage := range stages {
		var c composition
		for _, l := range runs {
			for stop := 1; stop <= len(l.Story.Stops); stop++ {
				l.assertNone(t, stop, stage, c.add(l.frame(stop, stage), l.Story.Trace, l.Story.Shown[stop-1]))
			}
		}
		runs[0].assertNone(t, 0, stage, c.offCentre())
	}
}

func TestEveryLessonIsComposed(t *testing.T) {
	runs := map[*scenes.Scene][]*lesson{}
	for _, l := range listedLessons(t) {
		if len(l.Story.Stops) > 0 {
			runs[l.Run.Scene] = append(runs[l.Run.Scene], l)
		}
	}
	require.NotEmpty(t, runs)
	for sc, all := range runs {
		if k := sc.Knob; k != nil {
			for _, value := range []string{k.Values[0], k.Values[len(k.Values)-1]} {
				all = append(all, playOnce(t, sc, k.Options(value)))
			}
		}
		assertComposed(t, all...)
	}
}

// recording imports the logs in a folder and returns their first incident as a lesson. It returns nil if the logs have
// no incident.
func recording(t *testing.T, dir string) *lesson {
	logs := importLogs(t, dir)
	if len(logs.Report.Incidents) == 0 {
		return nil
	}
	l := lessonOfTrace(filepath.Base(dir), storyboard.TellIncident(logs, 0))
	for _, stop := range scenes.CarriedStops(l.Story.Trace) {
		l.Story.Stops = append(l.Story.Stops, slide.Stop{Event: stop.Event, Caption: stop.Caption})
		l.Story.Shown = append(l.Story.Shown, stop.Focus())
	}
	return l
}

func TestEveryRecordingIsComposed(t *testing.T) {
	testsize.NeedsFull(t)
	dirs, err := filepath.Glob("../../../../internal/testkit/capturetest/_recorded/trials/*/*")
	require.NoError(t, err)
	require.NotEmpty(t, dirs)
	for _, dir := range dirs {
		isLogs := !strings.HasPrefix(filepath.Base(dir), "ksck")
		if !isLogs || !testsize.Takes(filepath.Base(dir), 8) {
			continue
		}
		if l := recording(t, dir); l != nil {
			assertComposed(t, l)
		}
	}
}

func TestTheChecksOfCompositionCatchABadStage(t *testing.T) {
	l := lessonNamed(t, "kudu-3266")
	m := l.toStop(l.model(), l.stopSaying(t, "reads the question first"))
	var c composition
	require.Empty(t, c.add(pictureOf(m, desktop), l.Story.Trace, m.Focus))

	p := pictureOf(m, desktop)
	words := p.texts()[0].At
	p.Polyline(draw.Style{Stroke: draw.Solid(draw.Text), Width: 1}, words.Add(0, -20), words.Add(0, 20))
	assert.Len(t, p.crossed(), 1)
	p.Circle(draw.Point{X: 6, Y: 50}, 4, draw.Style{Fill: draw.Solid(draw.Text)})
	assert.Len(t, p.inTheMargin(), 1)

	p = pictureOf(m, desktop)
	p.Places[0].At.X++
	assert.Equal(t, []string{"a node has moved or changed its size"}, c.add(p, l.Story.Trace, m.Focus))
	c.offset.Y += 0.2
	assert.NotEmpty(t, c.offCentre())
}
