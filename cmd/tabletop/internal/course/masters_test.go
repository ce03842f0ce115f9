package course

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/scenes"
)

// shelfWords returns the words on a master's disk or in its memory, at a stop of a variant of kudu-1353.
func shelfWords(t *testing.T, variant string, stop int, master string, on trace.Shelf) string {
	sc, err := scenes.Find("kudu-1353")
	require.NoError(t, err)
	l, err := Play(sc, scenes.Options{Variant: variant})
	require.NoError(t, err)
	m := l.toStop(l.model(), stop)
	m.Focus.Subjects = []query.Subject{{Kind: query.ShelfSubject, Node: l.Story.Trace.Lookup(master), Shelf: on}}
	p := pictureOf(m, desktop)
	marks := m.Marked(p.Layout)
	require.Len(t, marks, 1)
	require.False(t, marks[0].Told)
	return p.wordsIn(marks[0].Box)
}

func TestTwoMastersShowWhoKnewTheLeaderAndWhyNobodyAsks(t *testing.T) {
	for _, c := range []struct {
		variant string
		stop    int
		master  string
		on      trace.Shelf
		words   []string
	}{
		{"default", 1, "M1", trace.Memory, []string{"full report from none"}},
		{"default", 5, "M1", trace.Disk, []string{"ts-1 leads"}},
		{"default", 5, "M2", trace.Disk, []string{"ts-1 leads"}},
		{"default", 5, "M2", trace.Memory, []string{"ts-1 leads", "all 3, in term 2"}},
		{"default", 8, "M2", trace.Memory, []string{"lost in the crash", "ts-1 leads"}},
		{"default", 8, "M1", trace.Memory, []string{"? not reported", "full report from all 3, in term 1"}},
		{"default", 10, "M1", trace.Disk, []string{"purchases"}},
		{"default", 10, "M2", trace.Disk, []string{"orders"}},
		{"full-report", 9, "M1", trace.Memory, []string{"ts-1 leads"}},
		{"persist-tservers", 9, "M1", trace.Disk, []string{"list of tablet servers ts-1, ts-2, ts-3"}},
	} {
		words := shelfWords(t, c.variant, c.stop, c.master, c.on)
		for _, want := range c.words {
			assert.Contains(t, words, want, "%s, stop %d, %s of %s", c.variant, c.stop, c.on, c.master)
		}
	}
	assert.NotContains(t, shelfWords(t, "default", 9, "M1", trace.Disk), "list of tablet servers")
	assert.NotContains(t, shelfWords(t, "shipped", 9, "M1", trace.Memory), "full report")
}

func TestAMapThatNamesNoMasterOpensTheNewAndTheOldLeaderFirst(t *testing.T) {
	l := lessonNamed(t, "hard-soft")
	m := l.toStop(l.model(), 7) // M2 has followed M3, which followed M1
	m.Focus = query.Focus{Diagram: query.MapDiagram}
	phone := strings.Join(pictureOf(m, upright).words(), "|")
	assert.Contains(t, phone, "M2's memory")
	assert.Contains(t, phone, "M3's memory")
	assert.NotContains(t, phone, "M1's memory")
	assert.Contains(t, pictureOf(m, desktop).words(), "M1's memory")
}

func TestAPartitionIsMarkedOnItsLinksAndCrossesNoMemory(t *testing.T) {
	sc, err := scenes.Find("sandbox-kudu")
	require.NoError(t, err)
	script := "wait 4s\nsplit M1\nstop process M1 running\ncaption Cut.\nshow map M1 M2\npoint link M1 M2\npoint memory M1\n"
	sc, err = scenes.Parse("own.scene", []byte(strings.Replace(sc.Text, "wait 4s\n", script, 1)))
	require.NoError(t, err)
	l, err := Play(sc, scenes.Options{})
	require.NoError(t, err)
	m := l.toStop(l.model(), 1)
	require.Empty(t, unmarked(m, desktop))

	p := pictureOf(m, desktop)
	memory, walls := m.Marked(p.Layout)[1].Box, 0
	for _, op := range p.Ops {
		if op.Kind == draw.PolylineOp && op.Style.Width == 8 {
			walls++
			assert.Less(t, max(p.Points[op.First].Y, p.Points[op.First+1].Y), memory.Min.Y)
		}
	}
	assert.Positive(t, walls)
}
