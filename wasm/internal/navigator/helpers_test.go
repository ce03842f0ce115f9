package navigator

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	"tabletop/scenes/recorded"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/session"
	"tabletop/wasm/internal/workerproto"
)

var (
	next     = protocol.Intent{Type: "next"}
	previous = protocol.Intent{Type: "previous"}
)

// device is a way in which the page is used.
type device struct {
	layout string
	width  float32
}

var (
	desktop = device{width: 1280}
	phone   = device{width: 390}
	present = device{layout: "present", width: 1920}
	deck    = device{layout: "embed", width: 960}
)

// do sends intents as text, as the page does.
func do(t *testing.T, n *Navigator, intents ...protocol.Intent) {
	t.Helper()
	for _, x := range intents {
		text, err := json.Marshal(x)
		require.NoError(t, err)
		require.Equal(t, protocol.Reply{}, n.Ask(text), "%s", x.Type)
	}
}

func newPage(t *testing.T, d device) *Navigator {
	n := New(session.New())
	n.session.Display.Arrange(draw.Point{X: d.width, Y: 468}, draw.Rect{})
	do(t, n, protocol.Intent{Type: "layout", Text: d.layout, On: d == deck})
	return n
}

// follow opens an address as the page does. Logs is the number of those that it needs, if any.
func follow(t *testing.T, n *Navigator, address string, logs *int) {
	t.Helper()
	link := Link(address)
	require.Empty(t, link.Problems)
	link.Open.Logs = logs
	do(t, n, link.Open, protocol.Intent{Type: "address", Text: address})
}

func visit(t *testing.T, d device, address string) *Navigator {
	t.Helper()
	n := newPage(t, d)
	follow(t, n, address, nil)
	return n
}

// learning opens a scene, whose id may have further fields of an address behind it.
func learning(t *testing.T, scene string) *Navigator {
	t.Helper()
	return visit(t, desktop, "#scene="+scene)
}

// receive does the worker's part for new pages, and returns the number of a recorded scene's logs in all of them.
func receive(t *testing.T, scene string, pages ...*Navigator) *int {
	var files []source.File
	for _, f := range recorded.Files(scene) {
		files = append(files, source.File{Name: f.Name, Size: int64(len(f.Bytes)), ReaderAt: bytes.NewReader(f.Bytes)})
	}
	o := formats.All()
	o.Stops = true
	imported, err := replay.Read(files, o)
	require.NoError(t, err)
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, imported.Trace))
	logs := workerproto.Logs{Name: "my logs", Illegal: imported.Illegal(), Incidents: imported.Report.Incidents}
	var number int
	for _, n := range pages {
		number, err = n.session.Library.Receive(logs, bytes.NewReader(text.Bytes()))
		require.NoError(t, err)
	}
	return &number
}

func countAll(t *testing.T, n *Navigator) {
	for n.NextJob() != nil {
		require.True(t, n.Count(func() bool { return true }))
	}
}

// nameOf says which screen is shown: "knob 0s", "cure retry original", "remember".
func nameOf(n *Navigator) string {
	switch state := n.Place(); {
	case state.Knob != nil:
		return "knob " + state.Knob.Value
	case state.Cure != nil && state.Cure.Changed.Race != nil:
		return strings.TrimSuffix("cure "+state.Variant+" "+state.Cure.Shown, " changed")
	case state.Cure != nil:
		return strings.TrimSuffix("cure "+state.Variant+" "+state.Cure.Shown, " both")
	default:
		return string(state.Screen)
	}
}

// pressAll presses Step or Back while it is enabled, and names the screens that come.
func pressAll(t *testing.T, n *Navigator, button string) (names []string) {
	t.Helper()
	for view := n.View(); button == "next" && view.Step || button == "previous" && view.Back; view = n.View() {
		require.Less(t, len(names), 100, "it goes on for ever: %s", names)
		do(t, n, protocol.Intent{Type: button})
		names = append(names, nameOf(n))
	}
	return slices.Compact(names)
}

// goOn answers the drill's question or presses Step, and reports false where there is neither.
func goOn(t *testing.T, n *Navigator) bool {
	view := n.View()
	switch {
	case view.Step:
		do(t, n, next)
	case view.Question != nil:
		do(t, n, protocol.Intent{Type: "choose", Text: view.Question.Options[0].ID})
	default:
		return false
	}
	return true
}
