package navigator

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

// TestSlides: whatever is shown can be saved as a picture, two runs that are compared as two.
func TestSlides(t *testing.T) {
	s := opened(t)
	require.Len(t, output.Slides(s.Session(), assets.Dark()), 1)
	f := traceOf(t, s)
	require.NoError(t, s.try(script{Type: "beside", Variant: "read-index"}))
	require.Len(t, output.Slides(s.Session(), assets.Light()), 2)
	require.NoError(t, s.try(script{Type: "open", Files: []protocol.File{f}}))
	slides := output.Slides(s.Session(), assets.Dark())
	require.Len(t, slides, 1)
	require.Equal(t, [2]int{1920, 1080}, [2]int{slides[0].Rect.Dx(), slides[0].Rect.Dy()})
}
