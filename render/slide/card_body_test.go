package slide

import (
	"image"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/render/draw"
)

func TestAWideImageGoesBelowAShortList(t *testing.T) {
	isBelow := func(width, height, lines int) bool {
		body := CardBody{
			Lines: slices.Repeat([]CardLine{{Depth: 1, Spans: []CardSpan{{Text: "an item"}}}}, lines),
			Image: image.Rect(0, 0, width, height),
		}
		ofText, ofImage := body.divide(draw.Box(0, 0, 850, 400), 28)
		return ofImage.Min.Y > ofText.Min.Y
	}
	assert.True(t, isBelow(1200, 400, 3))
	assert.False(t, isBelow(400, 400, 3), "a square image is larger beside the list")
	assert.False(t, isBelow(1200, 400, 12), "a long list would become too small")
}
