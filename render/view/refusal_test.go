package view_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view"
)

func TestAClientSaysAnErrorInWholeWords(t *testing.T) {
	for name, want := range map[string]string{
		"REPLICATION_FACTOR_TOO_HIGH":     "too few servers",
		"EVEN_REPLICATION_FACTOR":         "an even number of replicas",
		"TOO_MANY_TABLETS":                "too many tablets",
		"CATALOG_MANAGER_NOT_INITIALIZED": "the master is not ready",
	} {
		f := newFixture(3, 1)
		f.start("A", "B", "C")
		client := f.Nodes()[3].ID
		call := f.event(1000, trace.Invoke, client, "", "create t", 0, trace.NoEvent)
		told := f.event(2000, trace.Return, client, "A", name, 0, call)
		tr := f.Trace()
		m := view.Model{Cursor: tr.Cursor(), At: tr.End()}
		m.Cursor.Seek(told)
		for _, size := range []draw.Point{{X: 1280, Y: 468}, {X: 640, Y: 424}} {
			layout, _ := m.Fit(size)
			var l draw.List
			m.Stage(&l, layout)
			var words []string
			for _, op := range l.Ops {
				words = append(words, strings.Fields(op.String)...)
			}
			assert.Contains(t, strings.Join(words, " "), want, size)
		}
	}
}
