package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// etcdWithWrites returns etcd's sandbox, with a leader and a client that keeps writing.
func etcdWithWrites(t *testing.T) viewer {
	v := viewer{inLearn(t, "sandbox-etcd"), t}
	v.script("workload x steady by=client within=5s", "3s")
	return v
}

// eachFrame plays for two seconds, and calls check after every frame.
func (v viewer) eachFrame(check func()) {
	v.do(script{Type: "play"})
	for now := int64(frameMicros); now <= 2e6; now += frameMicros {
		v.Tick(now)
		check()
	}
}

func TestANodeOutranksAPassingMessage(t *testing.T) {
	v := etcdWithWrites(t)
	v.Arrange(draw.Point{X: 1280, Y: 405}, draw.Rect{}, 0) // This is the sandbox's stage on a laptop.
	const nearRim = 25                                     // There the messages between A and C begin and end.
	v.eachFrame(func() {
		for _, n := range v.ShortState().Nodes[:3] {
			for _, down := range []float32{-nearRim, 0, nearRim} {
				require.Equal(t, n.ID, v.Session().Display.Hit(n.X, n.Y+down).Node, "at %d µs", v.Session().Player.At())
			}
		}
	})
}

func TestALinkOutranksRoutineTraffic(t *testing.T) {
	v := etcdWithWrites(t)
	v.eachFrame(func() {
		a, c := v.ShortState().Nodes[0], v.ShortState().Nodes[2]
		hit := v.Session().Display.Hit((a.X+c.X)/2, (a.Y+c.Y)/2)
		require.ElementsMatch(t, []string{a.ID, c.ID}, []string{hit.Node, hit.Peer}, "at %d µs: %+v", v.Session().Player.At(), hit)
	})
}

func TestWhichActionsStartAStoppedClock(t *testing.T) {
	crash := script{Type: "act", Text: "crash B", Animate: true}
	for name, c := range map[string]struct {
		before script
		action script
		plays  bool
	}{
		"a fault after a rewind": {
			before: script{Type: "seek", AtUs: new(trace.Time(4e6))}, action: crash, plays: true,
		},
		"a fault after Try a change": {
			before: script{Type: "what-if", Key: "election-timeout", Value: "5s"}, action: crash, plays: true,
		},
		"a repair": {
			before: script{Type: "act", Text: "crash B"},
			action: script{Type: "repair", List: []string{"restart B"}, Animate: true}, plays: true,
		},
		"a request, which the viewer may want to step through": {
			action: script{Type: "act", Text: "put y 1", Animate: true},
		},
		"a script's fault":       {action: script{Type: "act", Text: "crash B"}},
		"a fault in Details":     {before: script{Type: "learn"}, action: crash},
		"a fault in a challenge": {before: script{Type: "open", Scene: "challenge-lost-entry"}, action: crash},
	} {
		t.Run(name, func(t *testing.T) {
			v := etcdWithWrites(t)
			v.script("pause C", "2s", "resume C", "2s")
			if c.before.Type != "" {
				v.do(c.before)
			}
			v.Session().Transport.Stop()
			v.do(c.action)
			assert.Equal(t, c.plays, v.Session().Player.Playing())
		})
	}
}
