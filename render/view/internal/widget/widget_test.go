package widget

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

func TestWrapCountsTheItemsThatDoNotFit(t *testing.T) {
	for _, c := range []struct {
		lines        float32
		items, drawn int
		count        string
	}{{1, 2, 2, ""}, {1, 3, 1, "+2"}, {2, 4, 4, ""}, {2, 6, 3, "+3"}, {0, 2, 0, ""}} {
		var list draw.List
		var pen paint.Pen
		area := draw.Box(0, 0, 100, c.lines*(ChipHigh+3))
		pen.Reset(&list, area)
		boxes, _ := Wrap(&pen, area, "", c.items, func(int) float32 { return 40 })
		assert.Len(t, boxes, c.drawn, c)
		count := ""
		for _, op := range list.Ops {
			count += op.String
		}
		assert.Equal(t, c.count, count, c)
	}
}

func TestCompetingValuesHaveDifferentColours(t *testing.T) {
	for _, pair := range [][2]string{
		{"red", "blue"}, {"alice", "bob"}, {"v1=1", "v1=2"}, {"node1's proposal", "node4's proposal"},
	} {
		first, _ := ValueColors(pair[0])
		second, _ := ValueColors(pair[1])
		assert.NotEqual(t, first, second, pair)
	}
}
