package picturetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets/colors"
	"tabletop/internal/testkit/drawtest"
	"tabletop/render/draw"
)

func (p *picture) textsOf(words string) []draw.Op {
	return p.opsWhere(func(op draw.Op) bool { return op.Kind == draw.TextOp && op.String == words })
}

// replicaCounts returns the labels such as "2 of 3" above the tablets, from left to right.
func (p *picture) replicaCounts() []draw.Op {
	return p.opsWhere(func(op draw.Op) bool { return strings.HasSuffix(op.String, " of 3") })
}

// writerLine returns the points of the arrow from the client to a tablet. Tablets are counted from 1.
func (p *picture) writerLine(t *testing.T, tablet uint32) []draw.Point {
	lines := p.opsWhere(func(op draw.Op) bool {
		return op.Kind == draw.PolylineOp && op.Style.Stroke == draw.Solid(draw.Term(tablet-1))
	})
	require.Len(t, lines, 1)
	return p.Points[lines[0].First:][:lines[0].Count]
}

func (p *picture) barriers() []draw.Op {
	return p.opsWhere(func(op draw.Op) bool { return op.Style.Stroke == draw.Solid(draw.Alarm) && op.Style.Width == 3 })
}

func TestAReplicaCountsOnlyIfItAndItsLeaderHearEachOther(t *testing.T) {
	for cut, want := range map[string]string{
		"cut ts-2 ts-1":                "2 of 3",
		"cut ts-1 ts-2":                "2 of 3",
		"cut ts-2 ts-1; cut ts-3 ts-1": "2 of 3",
		"cut ts-2 ts-1; crash ts-3":    "1 of 3",
		"cut ts-2 ts-3":                "3 of 3", // Both ends of this link are followers.
		"delay ts-1 ts-2 20ms":         "3 of 3",
	} {
		assert.Equal(t, want, pictureOf(liveAfter(t, cut+"; wait 8s"), liveDesktop).replicaCounts()[0].String, cut)
	}
}

func TestEveryCutIsNamedAndKeepsOffTheWritersArrows(t *testing.T) {
	m := liveAfter(t, "cut ts-2 ts-1; cut ts-3 ts-1; cut ts-4 M2; wait 15s")
	for _, stage := range liveStages {
		p := pictureOf(m, stage)
		marks := p.barriers()
		for _, words := range []string{"ts-2 → ts-1 cut", "ts-3 → ts-1 cut", "ts-4 → M2 cut"} {
			marks = append(marks, p.textsOf(words)...)
		}
		require.Len(t, marks, 6, stage)
		arrows := slices.Concat(p.writerLine(t, 1), p.writerLine(t, 2), p.writerLine(t, 3))
		for _, mark := range marks {
			box := p.bounds(mark)
			if mark.Kind == draw.TextOp {
				box = drawtest.Ink(mark)
			}
			assert.False(t, slices.ContainsFunc(arrows, box.Contains), "%q on %v", mark.String, stage)
		}
	}
}

func TestAWallStopsOnlyTheWritesThatItStops(t *testing.T) {
	healthy := pictureOf(liveAfter(t, ""), liveDesktop).writerLine(t, 1)
	for cut, passes := range map[string]bool{
		"split ts-1":                  true,
		"isolate ts-1":                false,
		"split ts-1; cut client ts-1": false,
		"split ts-1; isolate client":  false,
	} {
		p := pictureOf(liveAfter(t, cut+"; wait 3s"), liveDesktop)
		assert.Equal(t, passes, slices.Equal(healthy, p.writerLine(t, 1)), cut)
		assert.Equal(t, passes, len(p.barriers()) == 0, cut)
		assert.Equal(t, passes, slices.Contains(p.words(), "clients are not cut off"), cut)
	}
}

func TestCutOffMarksTheSideThatWasNamed(t *testing.T) {
	for cut, want := range map[string]string{
		"split M1 M2 M3":                   "M1 M2 M3",
		"split M2 M3":                      "M2 M3",
		"split ts-1 ts-2 ts-3":             "ts-1 ts-2 ts-3",
		"split ts-1; split M1":             "ts-1 M1",
		"partition M1 M2; partition M1 M3": "M1",
		"split M1; heal-link M1 M2":        "",
	} {
		m := liveAfter(t, cut+"; wait 100ms")
		p := pictureOf(m, liveDesktop)
		var marked []string
		for _, op := range p.textsOf("cut off") {
			marked = append(marked, m.Cursor.Trace().Node(m.Hit(p.Layout, op.At).Node).Name)
		}
		assert.Equal(t, want, strings.Join(marked, " "), cut)
	}
}

func TestCountsHaveTheirNounsAndALabelStandsOnItsReplica(t *testing.T) {
	m := liveAfter(t, "crash ts-1; wait 6s; pause ts-2; wait 8s")
	for _, stage := range liveStages {
		p := pictureOf(m, stage)
		assert.Subset(t, p.words(), []string{"1 tablet unavailable", "replicas"}, stage)
		stale := slices.Concat(p.textsOf("stale leader"), p.textsOf("stale"))
		require.Len(t, stale, 1, stage)
		assert.InDelta(t, p.replicaCounts()[1].At.X, stale[0].At.X, 2, stage)
		assert.InDelta(t, p.placeOf(t, "paused").Y, stale[0].At.Y, 16, stage)
	}
}

func TestTheArrowOfACopyKeepsOffTheServersNames(t *testing.T) {
	m := liveAfter(t, "crash ts-4; wait 16s", "considered-failed=10s", "tablet-copy-time=20s")
	for _, stage := range liveStages {
		p := pictureOf(m, stage)
		arrows := p.opsWhere(func(op draw.Op) bool {
			return op.Kind == draw.PolylineOp && op.Style.Stroke == draw.Solid(colors.Accent) && op.Count > 10
		})
		require.Len(t, arrows, 2, stage)
		for _, arrow := range arrows {
			assert.Less(t, p.bounds(arrow).Max.X, p.placeOf(t, "crashed").X-4, stage)
		}
	}
}

func TestAClosedDiskBesideAnOpenOneSaysWhetherItIsTheSame(t *testing.T) {
	l := lessonNamed(t, "soft-state")
	assert.Len(t, l.frame(1, desktop).textsOf("same as M1"), 2)

	// Only a tablet's leader changes while M3 is down.
	m := liveAfter(t, "crash M3; lead ts-3 of orders #1; wait 4s")
	assert.Len(t, pictureOf(m, liveDesktop).textsOf("orders"), 3)
	m.Selected = m.Cursor.Trace().Lookup("M1")
	text := liveText(m)
	assert.Contains(t, text, "M2 Disk same as M1")
	assert.Contains(t, text, "M3 crashed Disk orders")
}
