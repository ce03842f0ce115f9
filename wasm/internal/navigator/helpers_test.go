package navigator

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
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
	"tabletop/wasm/internal/intent"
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

// follow opens an address as the page does. If the address needs imported logs, logs is the number of their import.
func follow(t *testing.T, n *Navigator, address string, logs *int) {
	t.Helper()
	link := Link(address)
	require.Empty(t, link.Problems)
	link.Open.Logs = logs
	do(t, n, link.Open, protocol.Intent{Type: "address", Text: address})
}

// reloader is a page that opens many addresses of the same few runs. It simulates each run only once.
type reloader struct {
	*Navigator
	opened map[string]session.Bookmark // by the JSON of the intent that opened the run
}

func newReloader(t *testing.T, d device) reloader {
	return reloader{Navigator: newPage(t, d), opened: map[string]session.Bookmark{}}
}

// follow is like the function follow, but returns to the start of a run that it has opened before.
func (r reloader) follow(t *testing.T, address string, logs *int) {
	t.Helper()
	link := Link(address)
	require.Empty(t, link.Problems)
	link.Open.Logs = logs
	key, err := json.Marshal(link.Open)
	require.NoError(t, err)
	if run, known := r.opened[string(key)]; known {
		require.NoError(t, r.changeRun(false, func() error {
			r.session.Return(run)
			return r.session.Seek(intent.Stop(0))
		}))
		r.noteOpened()
	} else {
		do(t, r.Navigator, link.Open)
		r.opened[string(key)] = r.session.Bookmark()
	}
	do(t, r.Navigator, protocol.Intent{Type: "address", Text: address})
}

func visit(t *testing.T, d device, address string) *Navigator {
	t.Helper()
	n := newPage(t, d)
	follow(t, n, address, nil)
	return n
}

// learning opens a scene in Learn. The scene's id may be followed by further fields of an address.
func learning(t *testing.T, scene string) *Navigator {
	t.Helper()
	return visit(t, desktop, "#scene="+scene)
}

// inDetails is like learning, but switches to Details.
func inDetails(t *testing.T, scene string) *Navigator {
	t.Helper()
	n := learning(t, scene)
	do(t, n, protocol.Intent{Type: "learn"})
	require.False(t, n.View().Learn)
	return n
}

// receive imports a recorded scene's logs as the worker would, and gives them to new pages. It returns the number of
// the import, which is the same in all of them.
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

// nameOf says which screen is shown: "knob 0s", "cure retry original", "cure retry 2", "remember".
func nameOf(n *Navigator) string {
	switch state := n.Place(); {
	case state.Knob != nil:
		return "knob " + state.Knob.Value
	case state.Cure != nil && state.Cure.Shown == "both":
		return "cure " + state.Variant + " outcomes"
	case state.Cure != nil && state.Cure.Step > 1:
		return fmt.Sprint("cure ", state.Variant, " ", state.Cure.Step)
	case state.Cure != nil:
		return strings.TrimSuffix("cure "+state.Variant+" "+state.Cure.Shown, " changed")
	default:
		return string(state.Screen)
	}
}

// pressAll presses Step or Back while it is enabled, and names the screens that come.
func pressAll(t *testing.T, n *Navigator, button string) (names []string) {
	t.Helper()
	isEnabled := func() bool { return button == "next" && n.View().Step || button == "previous" && n.View().Back }
	for isEnabled() {
		require.Less(t, len(names), 100, "it goes on for ever: %s", names)
		do(t, n, protocol.Intent{Type: button})
		names = append(names, nameOf(n))
	}
	return slices.Compact(names)
}

// firstScreens leaves out the names of each cure's later screens.
func firstScreens(names []string) []string {
	return slices.DeleteFunc(names, regexp.MustCompile(`^cure \S+ (\d|outcomes)$`).MatchString)
}

// goOn presses Step or answers the drill's question. It returns false if it can do neither.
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
