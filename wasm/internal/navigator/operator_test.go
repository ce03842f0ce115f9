package navigator

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/operator"
	"tabletop/scenes"
	"tabletop/wasm/internal/toolview"
)

func TestTheOperatorsViewIsThatOfThePreviewBesideAnIntroduction(t *testing.T) {
	n := learning(t, "kudu-3266")
	require.Zero(t, n.ShortState().Step)
	beside := toolview.Output(n.Session())
	require.NotNil(t, beside)

	run := n.Session().Data()
	preview := 1 + slices.IndexFunc(run.Stops, func(s scenes.Stop) bool { return s.Preview })
	atStop := learning(t, fmt.Sprint("kudu-3266&at=", run.Number(preview)))
	assert.Equal(t, toolview.Output(atStop.Session()), beside)
	assert.NotEqual(t, operator.At(n.Session().Display.State()), *beside, "the player is still at the start")
}
