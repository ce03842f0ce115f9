package navigator

import (
	"encoding/json"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

func drillOf(t *testing.T, id string, seed uint64, variant string) *Navigator {
	s := emptyInDetails()
	mustDo(t, s, script{Type: "open", Scene: id, Seed: seed, Variant: variant})
	s.Arrange(draw.Point{X: 1280, Y: 460}, draw.Box(0, 460, 1280, 200), 0)
	return s
}

// visitTexts calls visit with every text that the page can show of a run, and where it appears. It covers each stop in
// both layouts, and each event.
func visitTexts(t *testing.T, s *Navigator, visit func(where, text string)) {
	say := func(where string, values ...any) {
		text, err := json.Marshal(values)
		require.NoError(t, err)
		visit(where, string(text))
	}
	d := s.Session().Display
	say("lesson", s.Lesson(), output.SceneText(s.Session()), output.SceneSource(s.Session()), output.SceneFile(s.Session()))
	for _, learn := range []bool{true, false} {
		mustDo(t, s, script{Type: "learn", On: learn})
		for stop := range len(s.Session().Data().Stops) + 1 {
			mustDo(t, s, script{Type: "seek", Step: &stop})
			var l draw.List
			d.Draw(&l)
			for _, op := range l.Ops {
				visit("picture", op.String)
			}
			say("state", s.State())
			say("screen reader", d.DiagramText(), d.Legend())
		}
	}
	for _, node := range []string{"A", "B", "C"} {
		mustDo(t, s, script{Type: "select", Node: node}, script{Type: "belief", On: true})
		say("beliefs", d.DiagramText(), s.Session().Menus().For(protocol.Target{Node: node}))
	}
	for i, e := range s.Session().Trace().Events {
		visit("event", view.Sentence(s.Session().Trace(), trace.EventID(i))+" "+s.Session().Trace().Reason(trace.EventID(i)).Rule)
		isTraffic := e.Kind.IsSend() || e.Kind == trace.Arrive || e.Kind == trace.Receive || e.Kind == trace.Drop
		if !isTraffic || i%50 == 0 {
			mustDo(t, s, script{Type: "inspect", Event: number(i + 1)})
			say("why", d.Inspection())
		}
	}
}

func TestTheDrillsFaultIsToldNowhereUntilItIsRevealed(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	marks := regexp.MustCompile(`(?i).{0,60}(paus|crash|frozen|isolat|\bcut\b|partition|\bsplit\b|slow.disk|` +
		`\bsync|\bstall|pending write|SIG[A-Z]{4}).{0,60}`)
	quick := regexp.MustCompile(`(?i)paus|crash|frozen|isolat|cut|partition|split|slow.disk|sync|stall|pending write|sig`)
	leaks := func(id string, seed uint64, variant string) map[string]string {
		found := map[string]string{}
		visitTexts(t, drillOf(t, id, seed, variant), func(where, text string) {
			if found[where] == "" && quick.MatchString(text) {
				found[where] = marks.FindString(text)
			}
			if found[where] == "" {
				delete(found, where)
			}
		})
		return found
	}
	seen := map[drill.Incident]bool{}
	for seed := uint64(1); seed <= 500; seed++ {
		in := drill.Of(seed)
		kind := drill.Incident{System: in.System, Cause: in.Cause}
		if !seen[kind] || testsize.IsRelease() {
			require.Empty(t, leaks(drill.ID, seed, ""), "seed %d: %+v", seed, in)
		}
		if !seen[kind] && in.Cause != drill.Nothing {
			twin := leaks(drill.ID, seed, drill.Revealed)
			for _, where := range []string{"lesson", "state", "picture", "screen reader", "event", "why"} {
				if where == "picture" && in.Cause == "link" { // A cut link is drawn without text. Only the legend names it.
					continue
				}
				assert.Contains(t, twin, where, "seed %d: %+v", seed, in)
			}
		}
		seen[kind] = true
	}
	assert.Len(t, seen, 11)
	for seed := uint64(1); seed <= 4; seed++ {
		assert.Empty(t, leaks(drill.LessonsID, seed, ""), "%+v", drill.Lessons.Of(seed))
	}
}

func TestThePictureOfAHiddenFaultSaysWhoseViewItIs(t *testing.T) {
	words := func(s *Navigator) (all []string) {
		mustDo(t, s, script{Type: "learn", On: false})
		var l draw.List
		s.Draw(&l)
		for _, op := range l.Ops {
			all = append(all, op.String)
		}
		return all
	}
	s := drillOf(t, drill.ID, 1, "")
	assert.Contains(t, words(s), "Operator's view")
	mustDo(t, s, script{Type: "variant", Variant: drill.Revealed})
	assert.NotContains(t, words(s), "Operator's view")
}

func TestACheckDrawsOnlyTheNodesAndWhatItHasFound(t *testing.T) {
	s := drillOf(t, drill.ID, 3, "") // C is cut off, and still believes that it leads
	mustDo(t, s, script{Type: "learn", On: true})
	for stop, found := range map[int][]string{0: nil, 2: {"write: failed"}, 6: {"0 of 5 read", "0 of 5 read"}} {
		mustDo(t, s, script{Type: "seek", Step: &stop})
		var l draw.List
		s.Draw(&l)
		var words []string
		for _, op := range l.Ops {
			if op.String != "" {
				words = append(words, op.String)
			}
		}
		assert.Equal(t, append([]string{"A", "B", "C", "Client"}, found...), words)
		assert.Len(t, s.Session().Display.DiagramText(), len(found))
	}
}
