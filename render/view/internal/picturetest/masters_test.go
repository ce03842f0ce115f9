package picturetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

// cellWords makes the master's cells that match key the subject of the picture, and returns the text inside the
// resulting highlight.
func cellWords(t *testing.T, m *view.Model, master trace.NodeID, on trace.Shelf, key string) string {
	m.Focus.Subjects = []query.Subject{{Kind: query.CellSubject, Node: master, Shelf: on, Name: key}}
	p := pictureOf(m, desktop)
	marks := m.Marked(p.Layout)
	require.Len(t, marks, 1)
	require.False(t, marks[0].Told)
	return p.wordsIn(marks[0].Box)
}

func TestTwoMastersShowWhoKnewTheLeader(t *testing.T) {
	sc := sceneNamed(t, "testdata/two-maps")
	for _, c := range []struct {
		variant    string
		caption    string
		master     string
		on         trace.Shelf
		key, words string
	}{
		{"default", "is created", "M1", trace.Disk, "tablet/*", "1 ts-1"},
		{"default", "is created", "M2", trace.Memory, "replicas/*", "1 ts-1"},
		{"default", "no news", "M2", trace.Memory, "replicas/*", "Memory lost"},
		{"default", "no news", "M1", trace.Memory, "replicas/*", "1 ?"},
		{"default", "times out", "M1", trace.Disk, "table/*", "purchases v1"},
		{"default", "times out", "M2", trace.Disk, "table/*", "orders v0"},
		{"full-report", "renames", "M1", trace.Memory, "replicas/*", "1 ts-1"},
		{"persist-tservers", "renames", "M1", trace.Disk, "server/*", "ts-1 ts-2 ts-3"},
		{"default", "renames", "M1", trace.Disk, "server/*", "no servers"},
	} {
		l := playOnce(t, sc, scenes.Options{Variant: c.variant})
		m := l.toStop(l.model(), l.stopSaying(t, c.caption))
		assert.Equal(t, c.words, cellWords(t, m, l.Story.Trace.Lookup(c.master), c.on, c.key), c)
	}
}

func TestAClickOpensAMastersCloseUpWithItsLog(t *testing.T) {
	l := lessonNamed(t, "kudu-server-dies")
	m := l.toStop(l.model(), 1)
	m.Focus.View = "" // The grid has no shelves to click.
	before := pictureOf(m, desktop)
	m.Opened = l.Story.Trace.Lookup("M2")
	after := pictureOf(m, desktop)
	assert.NotContains(t, before.words(), "log entries")
	assert.Subset(t, after.words(), []string{"log entries", "Memory: soft state", "same as M2"})
}

func TestAReportTravelsFromItsServerIntoTheMemory(t *testing.T) {
	l := lessonNamed(t, "kudu-1353-stuck-alter")
	m := l.toStop(l.model(), l.stopSaying(t, "one full report"))
	send, marks := m.Focus.Subjects[0].Event, m.Marked(pictureOf(m, desktop).Layout)
	memory := marks[len(marks)-1].Box.Grow(22) // The label is wider than the slot of its server.
	seek(m, l.Story.Trace.Arrival(send))
	early, late := wordsAt(m, send, 0.05, "ts-1: full report"), wordsAt(m, send, 0.999, "ts-1: full report")
	require.Len(t, early, 1)
	require.Len(t, late, 1)
	assert.Greater(t, early[0].X, memory.Max.X+50)
	assert.True(t, memory.Contains(late[0]))
}

// rows counts the table rows drawn on all replicas, and how many of those rows are dashed.
func (p *picture) rows() (all, dashed int) {
	for _, op := range p.Ops {
		if op.Kind == draw.PolylineOp && op.Style.Stroke.Token >= colors.DataInk {
			all++
			dashed += min(1, int(op.Style.Dash.On))
		}
	}
	return all, dashed
}

func TestRowsAreDashedUntilTheyAreCommittedAndSolidOnceTheClientIsTold(t *testing.T) {
	l := lessonNamed(t, "testdata/map")
	written := l.stopSaying(t, "are written")
	m, mostDashed := l.toStop(l.model(), written), 0
	all, dashed := pictureOf(m, desktop).rows()
	assert.Equal(t, []int{30, 0}, []int{all, dashed}, "ten rows on three servers")
	for e := l.Story.Stops[written-2].Event; e < l.Story.Stops[written-1].Event; e++ {
		seek(m, e)
		_, dashed := pictureOf(m, desktop).rows()
		mostDashed = max(mostDashed, dashed)
	}
	assert.Positive(t, mostDashed)
}

func TestAStopWithTabletServersHasFewLabelsAndNoErrorCode(t *testing.T) {
	for _, l := range allLessons(t) {
		for i := 0; i < len(l.Story.Stops) && len(l.Run.Scene.Servers) > 0 && !l.Run.Scene.Unlisted; i++ {
			labels := l.frame(i+1, desktop).wordsWhere(func(op draw.Op) bool { return len(op.String) > 1 })
			slices.Sort(labels)
			labels = slices.Compact(labels) // All masters show the same labels, so count each label once.
			most := 29
			if l.Story.Shown[i].CloseUp {
				most += 4 // A close-up has headings, and the client names who has answered.
			}
			assert.LessOrEqual(t, len(labels), most, "%s, stop %d", l.name(), i+1)
			assert.NotRegexp(t, `[A-Z]_[A-Z]|[a-z][A-Z]`, strings.Join(labels, " "), "%s, stop %d", l.name(), i+1)
		}
	}
}

func TestAPartitionIsMarkedOnItsLinksAndCrossesNoMemory(t *testing.T) {
	sc := sceneNamed(t, "testdata/three-tablets")
	script := "wait 4s\nsplit M1\nstop process M1 running\ncaption Cut.\nshow map M1 M2\npoint link M1 M2\npoint memory M1\n"
	sc, err := scenes.Parse("own.scene", []byte(strings.Replace(sc.Text, "wait 4s\n", script, 1)))
	require.NoError(t, err)
	l := playOnce(t, sc, scenes.Options{})
	m := l.toStop(l.model(), 1)
	require.Empty(t, unmarked(m, desktop))

	marks := m.Marked(pictureOf(m, desktop).Layout)
	assert.Greater(t, marks[0].Box.Min.X, marks[1].Box.Max.X)
}
