package navigator

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/drawtest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// lesson opens a scene of any kind on a laptop's stage.
func openLesson(t *testing.T, scene, variant string) viewer {
	v := viewer{emptyInDetails(), t}
	x := opening(t, scene)
	x.Variant = variant
	isRecorded := func(s protocol.CatalogueEntry) bool { return s.ID == scene && s.Kind == scenes.Recorded }
	if slices.ContainsFunc(v.Page.Library.Entries(), isRecorded) {
		x.Logs = read(t, v.Navigator, scene)
	}
	v.do(x)
	v.Arrange(draw.Point{X: 860, Y: 396}, draw.Box(0, 444, 1280, 172), 0)
	return v
}

func (v viewer) stop(n int) { v.do(script{Type: "seek", Step: &n}) }

// Each case expects the description of a stop's diagram, or of the diagram that its input chooses. Rewrite with
// -rewrite.
func TestDiagramText(t *testing.T) {
	datadriven.RunTest(t, "testdata/diagrams.txt", func(t *testing.T, d *datadriven.TestData) string {
		var scene, variant string
		var at, position int
		d.ScanArgs(t, "scene", &scene)
		d.MaybeScanArgs(t, "variant", &variant)
		v := openLesson(t, scene, variant)
		if d.MaybeScanArgs(t, "position", &position) { // A skipped stop has no number.
			seekPosition(t, v.Navigator, position)
		} else {
			d.ScanArgs(t, "at", &at)
			v.stop(at)
		}
		v.do(script{Type: "show", Text: d.Input})
		return strings.Join(v.Session().Display.DiagramText(), "\n")
	})
}

// Every stop says what to look at, and all its labels are readable on a laptop, a projector, half a screen and phones.
func TestEveryStopShowsItsSubject(t *testing.T) {
	t.Parallel()
	for _, sc := range testsize.Sample(t, scenes.Catalogue(), 4) {
		for _, variant := range sc.Variants {
			t.Run(sc.ID+" "+variant.ID, func(t *testing.T) {
				v := openLesson(t, sc.ID, variant.ID)
				for _, size := range []draw.Point{
					{X: 860, Y: 396}, {X: 1500, Y: 756}, {X: 760, Y: 396}, {X: 640, Y: 396}, {X: 671, Y: 396},
					{X: 390, Y: 390}, {X: 360, Y: 390},
				} {
					v.Arrange(size, draw.Rect{}, 0)
					for n := range v.Session().Data().Stops {
						seekPosition(t, v.Navigator, n+1)
						var state protocol.State
						v.Session().Display.DescribeFocus(&state, v.Session().Run)
						where := fmt.Sprintf("stop %d at %v", n+1, size)
						assert.True(t, state.Diagram != "" || len(state.Focus) > 0, where)
						if state.Diagram == "" {
							continue
						}
						var l draw.List
						v.Draw(&l)
						assert.Empty(t, drawtest.Unreadable(&l, size), where)
					}
				}
			})
		}
	}
}

func TestAnyDiagramCanBeDrawnAtAnyInstant(t *testing.T) {
	t.Parallel()
	for seed, settings := range []map[string]any{
		{"tablet-servers": 4, "workload": "busy", "spare-masters": 1},
		{"master-count": 9, "tablet-servers": 20, "clients": 5},
		{"master-count": 1, "spare-masters": 2, "tablet-servers": 1, "masters": "unmet"},
		{},
	} {
		v, random := openSandbox(t, settings), rand.New(rand.NewPCG(uint64(seed), 1))
		for range testsize.Choose(t, 5, 40) {
			v.randomAction(random)
			v.wait(trace.Time(random.IntN(800_000)))
			v.Arrange(draw.Point{X: float32(1 + random.IntN(1400)), Y: float32(1 + random.IntN(700))}, draw.Rect{}, 0)
			nodes, choices := v.ShortState().Nodes, v.Session().Display.Diagrams()
			node := nodes[random.IntN(len(nodes))].ID
			for _, show := range []string{
				choices[random.IntN(len(choices))].Show, "map " + node, "log " + node, "members", "beliefs " + node,
				"log of nothing",
			} {
				v.do(script{Type: "show", Text: show})
				var picture draw.List
				v.Draw(&picture)
				require.NotEmpty(t, picture.Ops)
				require.True(t, show == "nodes" || len(v.Session().Display.DiagramText()) > 0, show)
				v.Session().Display.Hit(float32(random.IntN(1400)), float32(random.IntN(700)))
			}
		}
		require.True(t, slices.ContainsFunc(v.Session().Trace().Events, isReceipt), "the cluster ran")
	}
}

func TestManyTabletsAreCounted(t *testing.T) {
	testsize.NeedsFull(t)
	v := openSandbox(t, map[string]any{"tablet-servers": 10})
	v.Arrange(draw.Point{X: 860, Y: 396}, draw.Rect{}, 0)
	v.script("2s", "create-table a hash=50", "1s", "create-table b hash=50", "1s", "create-table c hash=50", "1s",
		"create-table d hash=50", "4s")
	v.do(script{Type: "show", Text: "map"})
	require.Contains(t, v.Session().Display.DiagramText()[0], "200 of 200 tablets reported")
	var l draw.List
	v.Draw(&l)
	assert.Less(t, len(l.Ops), 900, "600 replicas in three blocks")
	assert.Empty(t, drawtest.Unreadable(&l, draw.Point{X: 860, Y: 396}))
}

func TestALogEntryTellsItsTermUnderThePointer(t *testing.T) {
	v := openLesson(t, "raft-partition", "")
	v.stop(7)
	var told []string
	for x := float32(380); x < 860; x += 10 {
		told = append(told, v.Session().Display.Hit(x, v.State().Nodes[2].Y).Text)
	}
	assert.Regexp(t, `Entry \d of term 2 in C's log: `, strings.Join(told, "\n"))
}

func TestASelectionIsTheSubjectOfItsOwnStopOnly(t *testing.T) {
	v := openLesson(t, "alter-delete-through-failover", "")
	v.stop(2)
	v.do(script{Type: "select", Node: "M3"})
	assert.Equal(t, "M3", v.ShortState().Subject)
	assert.Contains(t, v.Session().Display.DiagramText()[0], "What M3 knows")
	v.stop(3)
	assert.Equal(t, "M1", v.ShortState().Subject)
	assert.Contains(t, v.Session().Display.DiagramText()[0], "What M1 knows")
}

func TestAChosenDiagramStaysUntilTheLessonChoosesAgain(t *testing.T) {
	v := openLesson(t, "soft-state", "")
	v.do(script{Type: "show", Text: "log of orders #2"})
	v.stop(5)
	assert.Equal(t, "log of orders #2", v.ShortState().Show)
	assert.Contains(t, v.Session().Display.DiagramText()[0], "Log of orders #2")
	assert.ErrorContains(t, v.try(script{Type: "show", Text: "map M9"}), `unknown node "M9"`)
	v.do(script{Type: "show"})
	assert.Equal(t, "map", v.ShortState().Diagram)
}

func TestTheLegendHasWhatIsOnScreen(t *testing.T) {
	shapes := func(v viewer, stop int) (all []string) {
		v.stop(stop)
		for _, e := range v.Session().Display.Legend() {
			all = append(all, e.Shape)
		}
		return all
	}
	v := openLesson(t, "failover", "")
	assert.NotContains(t, shapes(v, 1), "Hatching")
	assert.Subset(t, shapes(v, 3), []string{"Hatching", "Hatched bar in the timeline"})
	assert.Contains(t, shapes(openLesson(t, "kudu-1353-stuck-alter", ""), 7), "Dashed outline")
	assert.NotContains(t, shapes(openLesson(t, "cassandra-17461-v1", ""), 3), "Hexagon")
}

func TestComparingShowsTheWholeRunAgain(t *testing.T) {
	v := openLesson(t, "kudu-3266", "")
	v.stop(9)
	v.do(script{Type: "zoom", Factor: new(25.0)})
	v.do(script{Type: "beside", Variant: "read-index"})
	lanes := v.ShortState().Lanes
	assert.Zero(t, lanes.FromUs)
	assert.GreaterOrEqual(t, lanes.ToUs, v.ShortState().AtUs)
}

func TestResetKeepsASandboxsActions(t *testing.T) {
	v := openSandbox(t, nil)
	v.script("2s", "crash A", "1s")
	v.do(script{Type: "reset"})
	assert.Zero(t, v.ShortState().AtUs)
	assert.Len(t, v.Lesson().Do, 1)
}

// BenchmarkDiagram makes the display list of a stage with 5 masters, 20 tablet servers and 200 tablets.
func BenchmarkDiagram(b *testing.B) {
	v := openSandbox(b, map[string]any{"master-count": 5, "tablet-servers": 20})
	v.Arrange(draw.Point{X: 860, Y: 396}, draw.Rect{}, 0)
	v.script("2s", "create-table a hash=50", "1s", "create-table b hash=50", "1s", "create-table c hash=50", "1s",
		"create-table d hash=50", "4s")
	for _, show := range []string{"nodes", "map", "log", "log of a #1", "members", "beliefs"} {
		b.Run(show, func(b *testing.B) {
			v.do(script{Type: "show", Text: show})
			var l draw.List
			for b.Loop() {
				l.Reset()
				v.Draw(&l)
			}
		})
	}
}

func TestWhatIsGoneIsNotTakenForWhatIsThere(t *testing.T) {
	text := func(v viewer, show string) string {
		v.do(script{Type: "show", Text: show})
		return strings.Join(v.Session().Display.DiagramText(), "\n")
	}
	v := openSandbox(t, map[string]any{"tablet-servers": 4})
	v.script("4s", "create-table orders hash=3", "4s", "crash ts-1", "6s", "delete-table orders", "3s")
	assert.Contains(t, text(v, "map"), "on ts-1: a replica. It is left over")
	assert.NotRegexp(t, "reported|wrong", text(v, "map"))

	v.script("crash A", "wipe A", "restart A", "5s")
	assert.Contains(t, text(v, "log"), "A's lost disk")
	assert.NotRegexp(t, "(?m)^A: .*match index", text(v, "log"))
}
