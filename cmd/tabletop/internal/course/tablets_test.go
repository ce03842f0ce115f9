package course

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
	"tabletop/render/draw/drawtest"
	"tabletop/render/view"
)

func TestThePictureOfTabletsSaysWhatTheCaptionDoes(t *testing.T) {
	l := lessonNamed(t, "kudu-server-dies")
	for stop, want := range map[int]string{
		1: "orders: healthy", 2: "ts-1 is down. orders: 4 of 6 under-replicated", 6: "orders: healthy",
		7: "ts-3 is down. orders: 3 of 6 unavailable, 3 under-replicated", 10: "orders: healthy",
	} {
		m := l.toStop(l.model(), stop)
		for _, size := range []draw.Point{{X: 900, Y: 330}, {X: 360, Y: 360}} {
			layout := m.LearnLayout(size)
			assert.Contains(t, strings.Join(m.DiagramText(layout), " "), want, "stop %d", stop)
			var list draw.List
			m.Stage(&list, layout)
			assert.Empty(t, drawtest.Unreadable(&list, size), "stop %d at %v", stop, size)
		}
	}
}

func TestAClickOnATabletTellsItsHistory(t *testing.T) {
	l := lessonNamed(t, "kudu-server-dies")
	m := l.toStop(l.model(), 6)
	layout := m.LearnLayout(draw.Point{X: 900, Y: 330})
	first := layout.Diagram.Min.Add(20, 20)
	assert.Regexp(t, `^orders #1 is healthy.* ts-1 is down, so it is under-replicated.* copies it from ts-.* ts-1 is evicted`,
		m.DiagramAt(layout, first))
	assert.Equal(t, view.Target{Message: -1}, m.Hit(layout, first.Add(100, 0)))
}
