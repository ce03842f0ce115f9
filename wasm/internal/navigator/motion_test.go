package navigator

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

const filmMicros = 100_000

// film has the frames of a step, ten to the second, from the earlier stop's picture to the later one's.
type film []*draw.List

func (f film) seconds() float64 { return float64(len(f)-1) * filmMicros / 1e6 }

func frameOf(s *Navigator) *draw.List {
	var l draw.List
	s.Draw(&l)
	return &l
}

// filmOf plays the step to the stop at a position.
func filmOf(t *testing.T, s *Navigator, stop int) film {
	startStepTo(t, s, stop)
	return record(t, s)
}

func record(t *testing.T, s *Navigator) (f film) {
	for now := int64(1); s.isMoving(); now += filmMicros {
		event, at := s.Session().Player.Position()
		s.Tick(now)
		require.True(t, event <= s.Session().Player.Cursor().Event() && at <= s.Session().Player.At(), "events keep their order")
		f = append(f, frameOf(s))
	}
	return f
}

// jumps returns the texts in a box of the last frame that have come from one frame to the next, without fading in or
// travelling there. A time is no such text, since it runs.
func (f film) jumps(box draw.Rect) (texts []string) {
	isTime := regexp.MustCompile(`\d (µs|ms|s|min)\b`)
	for _, op := range f[len(f)-1].Ops {
		if op.Kind != draw.TextOp || !box.Contains(op.At) || isTime.MatchString(op.String) {
			continue
		}
		lacks := len(f) - 1
		for lacks >= 0 && slices.Contains(f[lacks].Ops, op) {
			lacks--
		}
		isOnItsWay := func(earlier draw.Op) bool {
			return earlier.String == op.String && !slices.Contains(f[lacks+1].Ops, earlier)
		}
		if lacks >= 0 && !slices.ContainsFunc(f[lacks].Ops, isOnItsWay) {
			texts = append(texts, op.String)
		}
	}
	return texts
}

// boxesOfState returns where the stop's picture has the state that it points at.
func boxesOfState(s *Navigator) (boxes []draw.Rect) {
	kinds := []query.SubjectKind{query.CellSubject, query.EntrySubject, query.ShelfSubject, query.AnswerSubject}
	m, layout, scale := s.Session().Display.OnStage()
	for _, mark := range m.Marked(layout) {
		if b := mark.Box; slices.Contains(kinds, mark.Kind) {
			boxes = append(boxes, draw.Box(b.Min.X*scale, b.Min.Y*scale, b.Dx()*scale, b.Dy()*scale))
		}
	}
	return boxes
}

func TestEveryStepOfTheListedLessonsCanBeFollowed(t *testing.T) {
	testsize.NeedsFull(t)
	var seconds []float64
	changed := 0
	for _, sc := range scenes.Catalogue() {
		if sc.Unlisted || sc.Sandbox || sc.IsDrill() || sc.Challenge != nil {
			continue
		}
		s := inLearn(t, sc.ID)
		for i, stop := range s.Lesson().Stops {
			name := fmt.Sprintf("%s, stop %d", sc.ID, i+1)
			f := filmOf(t, s, i+1)
			seconds = append(seconds, f.seconds())
			assert.GreaterOrEqual(t, f.seconds(), float64(len(strings.Fields(stop.Watch)))/4, name)
			assert.Less(t, f.seconds(), 12.0, name)
			// The first 0.3 s only bring in the highlights. The last phase lasts as long, and only fades too.
			hasMotion := !slices.Equal(f[4].Ops, f[len(f)-5].Ops)
			assert.False(t, hasMotion && slices.Equal(f[4].Ops, f[5].Ops), "%s stands still after half a second", name)

			seekPosition(t, s, i+1)
			require.True(t, slices.Equal(frameOf(s).Ops, f[len(f)-1].Ops), "%s ends in its picture", name)
			for _, box := range boxesOfState(s) {
				assert.Empty(t, f.jumps(box), name)
				cut := film{f[0], f[len(f)-1]}
				changed += min(1, len(cut.jumps(box)))
			}
		}
	}
	assert.Greater(t, changed, 80, "the check notices a cut from one stop to the next")
	usual := slices.DeleteFunc(slices.Clone(seconds), func(s float64) bool { return s < 2 || s > 8 })
	t.Logf("%d of %d steps take 2 to 8 s, and the longest %.1f s", len(usual), len(seconds), slices.Max(seconds))
	assert.Greater(t, len(usual), len(seconds)*3/4)
}

func TestAValueTravelsToWhereItIsKept(t *testing.T) {
	for _, c := range []struct {
		name, scene, value string
		stop               int
		toward             draw.Point
	}{
		{"from disk to memory", "soft-state", "orders", 4, draw.Point{X: 1}},
		{"from a report to its slot", "soft-state", "ts-3 is alive", 7, draw.Point{X: -1}},
		{"from the leader's log to a follower's", "raft-replication", "create invoices", 12, draw.Point{Y: 1}},
	} {
		s := inLearn(t, c.scene)
		f := filmOf(t, s, c.stop)
		var way []draw.Point // A value that travels is drawn last.
		for _, frame := range f {
			if op := frame.Ops[len(frame.Ops)-1]; op.String == c.value {
				way = append(way, op.At)
			}
		}
		require.Greater(t, len(slices.Compact(slices.Clone(way))), 4, c.name)
		from, to := way[0], way[len(way)-1]
		assert.Greater(t, (to.X-from.X)*c.toward.X+(to.Y-from.Y)*c.toward.Y, float32(50), c.name)
		assert.True(t, slices.ContainsFunc(boxesOfState(s), func(b draw.Rect) bool { return b.Contains(to) }), c.name)
	}
}

func TestARepeatedRequestIsPlayedOnceAndThenCounted(t *testing.T) {
	s := inLearn(t, "kudu-422-masters")
	f, run := filmOf(t, s, 4), s.Session().Trace()
	stops, sent := s.Session().Data().StopEvents(), 0
	for _, e := range run.Events[stops[2]:stops[3]] {
		if e.Kind.IsSend() && e.Node == run.Lookup("bob") {
			sent++
		}
	}
	counts := func(l *draw.List) bool {
		return slices.ContainsFunc(l.Ops, func(op draw.Op) bool { return op.String == fmt.Sprintf("sent %d times", sent) })
	}
	assert.Greater(t, sent, 100)
	assert.True(t, slices.ContainsFunc(f, counts))
	assert.Less(t, f.seconds(), 6.0)
}

func TestRewindingAndPlayingAgainShowTheSameFrames(t *testing.T) {
	s := inLearn(t, "kudu-3266")
	played := filmOf(t, s, 6)
	mustDo(t, s, script{Type: "again", Animate: true})
	var shares []float64
	for i := 0; s.isMoving(); i++ {
		s.Tick(int64(i) * filmMicros)
		shares = append(shares, *s.Session().Transport.Scrubbed())
		require.True(t, slices.Equal(played[i].Ops, frameOf(s).Ops), "frame %d", i)
	}
	require.Len(t, shares, len(played))
	for i, share := range slices.Backward(shares) {
		mustDo(t, s, scrubTo(share))
		require.True(t, slices.Equal(played[i].Ops, frameOf(s).Ops), "frame %d", i)
	}
	s.Tick(0)
	assert.False(t, s.Tick(filmMicros), "a rewound step draws no frames")
}

func TestAPhoneShowsEveryNodeAndSubject(t *testing.T) {
	testsize.NeedsFull(t)
	drawn := func(s *Navigator, stage draw.Point) (subjects []string) {
		s.Arrange(stage, draw.Rect{}, 0)
		m, layout, _ := s.Session().Display.OnStage()
		for _, place := range layout.Places {
			subjects = append(subjects, s.Session().Trace().Node(place.Node).Name)
		}
		for _, mark := range m.Marked(layout) {
			if !mark.Told {
				subjects = append(subjects, view.SubjectText(s.Session().Trace(), mark.Subject))
			}
		}
		return subjects
	}
	for _, id := range chapter.CorePath() {
		s := inLearn(t, id)
		for i, stop := range s.Session().Data().Stops {
			seekPosition(t, s, i+1)
			phone := draw.Point{X: 390, Y: 432} // This is the stage in a window of 390×664.
			followsQuestion := i > 0 && s.Session().Data().Stops[i-1].Question != nil
			if stop.Question != nil || stop.Turn != nil || followsQuestion {
				phone.Y = 387
			}
			assert.Subset(t, drawn(s, phone), drawn(s, draw.Point{X: 1280, Y: 468}), "%s, stop %d", id, i+1)
		}
	}
}
