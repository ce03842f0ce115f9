package navigator

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// Each case plays its lines in a sandbox, with its arguments as settings. The command "why" then inspects the caption's
// event. The command "message" inspects the last message whose label is the case's last line. Rewrite with -rewrite.
func TestInspector(t *testing.T) {
	datadriven.RunTest(t, "testdata/inspector.txt", func(t *testing.T, d *datadriven.TestData) string {
		settings := map[string]any{}
		for _, arg := range d.CmdArgs {
			settings[arg.Key] = arg.Vals[0]
		}
		v, lines := openSandbox(t, nil), strings.Split(d.Input, "\n")
		x := opening(t, cmp.Or(settings["scene"], "sandbox").(string))
		delete(settings, "scene")
		x.Settings = settings
		v.do(x)
		var out strings.Builder
		list := func(steps []protocol.Step) {
			for _, s := range steps {
				fmt.Fprintln(&out, strings.TrimSuffix(fmt.Sprintf("%9d %s | %s", s.AtUs, s.Text, s.Rule), " | "))
			}
		}
		if d.Cmd == "why" {
			v.script(lines...)
			v.do(script{Type: "inspect"})
			fmt.Fprintln(&out, strings.Join(v.Session().Display.Inspection().Rules, "\n"))
			list(v.Session().Display.Inspection().Chain)
			return out.String()
		}
		v.script(lines[:len(lines)-1]...)
		for i, e := range v.Session().Trace().Events {
			if e.Kind.IsSend() && v.Session().Trace().Text(e.Text) == lines[len(lines)-1] {
				v.do(script{Type: "inspect", Event: new(i + 1)})
			}
		}
		require.NotNil(t, v.Session().Display.Inspection())
		fmt.Fprintf(&out, "%+v\n", *v.Session().Display.Inspection().Message)
		list(v.Session().Display.Inspection().Fate)
		return out.String()
	})
}

func TestMessagesAndLinksCanBeHit(t *testing.T) {
	testsize.NeedsFull(t)
	v := openSandbox(t, nil)
	v.Arrange(draw.Point{X: 860, Y: 396}, draw.Box(0, 444, 1280, 172), 0)
	v.script("1s", "pause A", "delay B C 400ms", "create-table t", "700ms")
	hits, inLanes := map[protocol.Target]bool{}, false
	for x := float32(0); x < 860; x += 8 {
		for y := float32(0); y < 396; y += 8 {
			hits[v.Session().Display.Hit(x, y)] = true
		}
		inLanes = inLanes || v.Session().Display.LaneMessage(x, 585) > 0
	}
	assert.True(t, inLanes)
	assert.True(t, hits[protocol.Target{Node: "A", Peer: "B"}])
	queued := map[bool]bool{}
	for _, m := range v.Session().Display.Messages() {
		queued[m.Queued] = queued[m.Queued] || hits[protocol.Target{Message: m.ID}]
	}
	assert.Equal(t, map[bool]bool{false: true, true: true}, queued)
	assert.Equal(t, "split C", v.Session().Display.Split(draw.Point{Y: 260}, draw.Point{X: 800, Y: 260}))
	assert.Empty(t, v.Session().Display.Split(draw.Point{X: 20}, draw.Point{X: 20, Y: 300}))
}
