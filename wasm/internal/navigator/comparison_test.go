package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/wasm/internal/runs"
)

// besides returns a session that shows a variant of the first scene beside its default.
func besides(t *testing.T, variant string) *Navigator {
	t.Helper()
	s := emptyInDetails()
	require.NoError(t, s.try(script{Type: "open", Beside: variant}))
	return s
}

// A variant that cures the failure is shown beside the default run, at the same instant.
func TestTheFailureVanishes(t *testing.T) {
	s := besides(t, "read-index")
	alone := emptyInDetails()
	require.NoError(t, alone.try(script{Type: "open", Variant: "read-index"}))
	at := s.State()
	assert.Equal(t, "default", at.Variant)
	assert.Equal(t, "read-index", at.Beside.Variant)
	assert.Equal(t, alone.State().TraceHash, at.Beside.TraceHash)

	parted := at.Beside.PartedUs
	require.Positive(t, parted)
	require.NoError(t, s.try(script{Type: "seek", AtUs: number(parted - 1)}))
	assert.Equal(t, s.Session().Player.Cursor().Event(), modelOf(s.Session().Display.Beside()).Cursor.Event())
	assert.Equal(t, "the same so far", modelOf(s.Session().Display.Beside()).Hint)
	require.NoError(t, s.try(script{Type: "seek", AtUs: number(parted)}))
	assert.Contains(t, modelOf(s.Session().Display.Beside()).Hint, "parted at")

	beside := s.Session().Display.Beside().Run()
	for want := 3; want <= 7; want++ { // The runs have diverged, and reach the same stops a few milliseconds apart.
		require.NoError(t, s.try(script{Type: "step"}))
		assert.Equal(t, want, s.State().Step)
		assert.Equal(t, beside.Stops[beside.Path()[want-1]-1].Caption, s.ShortState().Beside.Caption)
	}
	told := map[string]bool{}
	for !s.State().AtEnd {
		require.NoError(t, s.try(script{Type: "step"}))
		assert.Equal(t, s.Session().Player.At(), modelOf(s.Session().Display.Beside()).At)
		told[s.State().Beside.Caption] = true
	}
	for _, position := range beside.Path()[7:] {
		stop := beside.Stops[position-1]
		assert.True(t, told[stop.Caption], "passed by: %s", stop.Caption)
	}
	longest := s.Session().Display.Beside().Run().Trace.End()
	require.Greater(t, longest, s.Session().Data().Trace.End(), "the read waits for a majority")
	assert.Equal(t, longest, s.Session().Player.At())
	assert.Equal(t, trace.EventID(len(s.Session().Display.Beside().Run().Trace.Events)-1), modelOf(s.Session().Display.Beside()).Cursor.Event())
	assert.NotEmpty(t, modelOf(&s.Session().Display.Pane).Illegal)
	assert.Empty(t, modelOf(s.Session().Display.Beside()).Illegal)
}

func TestWhatCanStandBeside(t *testing.T) {
	s := besides(t, "read-index")
	require.ErrorContains(t, s.try(script{Type: "beside", Variant: "nothing"}), "want one of default")
	require.ErrorContains(t, s.try(script{Type: "beside", Variant: "default"}), "is already shown")
	assert.Equal(t, "read-index", s.State().Beside.Variant, "what was shown stays")
	require.NoError(t, s.try(script{Type: "set", Key: "pause", Value: "7s"}))
	assert.Equal(t, s.Session().Data().Settings, s.Session().Display.Beside().Run().Settings)
	require.NoError(t, s.try(script{Type: "variant", Variant: "read-index"}))
	assert.Equal(t, "default", s.State().Beside.Variant, "they change places")
	require.NoError(t, s.try(script{Type: "beside"}))
	assert.Nil(t, s.State().Beside)
	assert.Equal(t, s.Session().Data().Trace.End(), s.Lesson().EndUs)
	require.NoError(t, s.try(script{Type: "beside", Variant: "retry"}))
	require.NoError(t, s.try(script{Type: "open", Scene: "soft-state"}))
	assert.Nil(t, s.State().Beside, "another lesson begins alone")
}

// A command of the viewer's is given in both runs at the same instant.
func TestBothTakeTheCommand(t *testing.T) {
	s := besides(t, "read-index")
	const late = 5_000_000 // This is after the runs' first difference.
	require.Greater(t, trace.Time(late), s.State().Beside.PartedUs)
	require.NoError(t, s.try(script{Type: "seek", AtUs: number[trace.Time](late)}))
	require.NoError(t, s.try(script{Type: "command", Text: "crash C"}))
	crashed := func(run *runs.Content) trace.Time {
		for _, e := range run.Trace.Events {
			if e.Kind == trace.Crash && e.Node == 3 {
				return e.At
			}
		}
		return 0
	}
	require.Positive(t, crashed(s.Session().Data()))
	assert.InDelta(t, int64(crashed(s.Session().Data())), int64(crashed(s.Session().Display.Beside().Run())), 1000,
		"behind the event that was the last by then")
	require.NoError(t, s.try(script{Type: "undo"}))
	assert.Zero(t, crashed(s.Session().Display.Beside().Run()))
}

// A command that the compared run refuses is still carried out. The comparison ends, and the page says why.
func TestACommandThatTheOtherRunCannotTake(t *testing.T) {
	s := besides(t, "read-index")
	const late = 9_800_000 // At this time B runs in the default run, but is paused in the other.
	require.NoError(t, s.try(script{Type: "seek", AtUs: number[trace.Time](late)}))
	require.NoError(t, s.try(script{Type: "command", Text: "pause B"}))
	require.Len(t, s.Session().Tree.Branches, 2)
	require.Nil(t, s.State().Beside)
	require.Contains(t, s.Page.Notice, "the comparison ends here: with read-index, ")
	require.Error(t, s.try(script{Type: "beside", Variant: "read-index"}))
	require.Len(t, s.Session().Tree.Branches, 2, "what was shown stays")
	require.Empty(t, s.Page.Notice)
}

// Each run is drawn in its own half of the canvas, and a click in either half finds what is drawn there.
func TestHalves(t *testing.T) {
	s := besides(t, "read-index")
	s.Arrange(draw.Point{X: 1280, Y: 396}, draw.Box(0, 445, 1280, 172), 0)
	require.NoError(t, s.try(script{Type: "seek", Step: number(8)}))
	var l draw.List
	s.Draw(&l)
	var names []float32
	for _, op := range l.Ops {
		if op.Kind == draw.TextOp && op.String == "B" && op.At.Y < 396 {
			names = append(names, op.At.X)
		}
	}
	require.Len(t, names, 2)
	assert.Equal(t, names[0]+640, names[1])
	for _, n := range s.State().Nodes {
		assert.Equal(t, n.ID, s.Session().Display.Hit(n.X, n.Y).Node)
		assert.Equal(t, n.ID, s.Session().Display.Hit(n.X+640, n.Y).Node)
	}
	_, left := s.Session().Display.Lane(400, 520)
	_, right := s.Session().Display.Lane(1040, 520)
	assert.Equal(t, left, right)
}
