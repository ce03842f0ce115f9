//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

// walk steps from the start of the open lesson to its closing card. It answers each question, and does each task at its
// node.
func (p person) walk(want *scenes.Run) {
	p.t.Helper()
	p.press("#step")
	for _, n := range want.Path() {
		stop := want.Stops[n-1]
		p.until(fmt.Sprintf(`tabletop.state().step === %d && !tabletop.state().moving`, want.Reached(n)))
		p.sees("#caption", stop.Caption)
		p.shot(fmt.Sprintf("%s-%d", want.Scene.ID, n))
		if q := stop.Question; q != nil {
			p.press(fmt.Sprintf("#ask .answer:nth-of-type(%d)", q.Answer+1))
			if stop.Turn == nil { // The answer has played on.
				continue
			}
		}
		if stop.Turn == nil || n == want.PathEnd() {
			p.press("#step")
			continue
		}
		p.sees("#turn", stop.Turn.Text)
		p.press("#task-move")
	}
	p.stepToScreen("remember")
	p.holds(fmt.Sprintf(`tabletop.state().trace_hash === %q`, want.Hash))
}

func TestTheFailureLessonsByClicks(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"keeping-copies", "raft-commit-rule", "etcd-rejoin",
		"etcd-flaky-link", "raft-livelock", "etcd-slow-disk", "lease-clock"} {
		t.Run(id, func(t *testing.T) {
			oneWalk(t, id == "etcd-slow-disk") // This lesson has a knob and a recording.
			sc, err := scenes.Find(id)
			require.NoError(t, err)
			p := learner(t, "#scene="+id, 1280, 720)
			p.walk(ran(t, sc, scenes.Options{}))
			p.shot(id + "-closing")

			p.sees("#closing", sc.Remember[0])
			if sc.Recording != "" {
				p.press("#closing .recording a")
				p.shows(sc.Recording)
				p.press("#step")
				p.seesStop(1)
			}
			p.quiet()
			p.accessible()
		})
	}
}
