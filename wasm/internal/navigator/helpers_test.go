package navigator

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/curestory"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/cure"
	"tabletop/wasm/internal/protocol"
)

// script is an intent as a script writes it.
type script struct {
	Type     string            `json:"type"`
	Scene    string            `json:"scene,omitzero"`
	Variant  string            `json:"variant,omitzero"`
	Beside   string            `json:"beside,omitzero"`
	From     string            `json:"from,omitzero"`
	Until    string            `json:"until,omitzero"`
	Show     string            `json:"show,omitzero"`
	File     string            `json:"file,omitzero"`
	Key      string            `json:"key,omitzero"`
	Text     string            `json:"text,omitzero"`
	Node     string            `json:"node,omitzero"`
	Cause    string            `json:"cause,omitzero"`
	Change   string            `json:"change,omitzero"`
	Screen   string            `json:"screen,omitzero"`
	Unit     string            `json:"unit,omitzero"`
	Seed     any               `json:"seed,omitzero"`
	Value    any               `json:"value,omitzero"`
	ID       any               `json:"id,omitzero"`
	Do       []string          `json:"do,omitzero"`
	List     []string          `json:"list,omitzero"`
	EditsOf  []string          `json:"edits_of,omitzero"`
	Logs     *int              `json:"logs,omitzero"`
	Step     *int              `json:"step,omitzero"`
	Event    *int              `json:"event,omitzero"`
	Option   *int              `json:"option,omitzero"`
	Slider   *float64          `json:"slider,omitzero"`
	Speed    *float64          `json:"speed,omitzero"`
	Factor   *float64          `json:"factor,omitzero"`
	By       *float64          `json:"by,omitzero"`
	Reduced  bool              `json:"reduced,omitzero"`
	Dragged  bool              `json:"dragged,omitzero"`
	On       bool              `json:"on,omitzero"`
	Animate  bool              `json:"animate,omitzero"`
	AtUs     *trace.Time       `json:"at_us,omitzero"`
	Settings map[string]any    `json:"settings,omitzero"`
	IDs      map[string]string `json:"ids,omitzero"`
	Acts     []protocol.Act    `json:"acts,omitzero"`
	Files    []protocol.File   `json:"files,omitzero"`
	Job      *protocol.Job     `json:"job,omitzero"`
}

// Do sends an intent as text, as the page does.
func (n *Navigator) Do(x script) protocol.Reply {
	text, err := json.Marshal(x)
	if err != nil {
		panic(err)
	}
	return n.Ask(text)
}

// try is like Do, but returns only the error.
func (n *Navigator) try(x script) error {
	if reply := n.Do(x); reply.Error != "" {
		return errors.New(reply.Error)
	}
	return nil
}

func (n *Navigator) isMoving() bool {
	return n.Session().Transport.Moving() || n.Session().Display.Gliding()
}

// emptyInDetails returns a page in Details on which nothing is open.
func emptyInDetails() *Navigator {
	n := New()
	n.Page.Layout.Details = true
	return n
}

var (
	next     = script{Type: "next"}
	previous = script{Type: "previous"}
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

// do sends intents that must have no reply.
func do(t *testing.T, n *Navigator, intents ...script) {
	t.Helper()
	for _, x := range intents {
		require.Equal(t, protocol.Reply{}, n.Do(x), "%s", x.Type)
	}
}

func newPage(t *testing.T, d device) *Navigator {
	n := New()
	n.Arrange(draw.Point{X: d.width, Y: 468}, draw.Rect{}, 0)
	do(t, n, script{Type: "layout", Text: d.layout, On: d == deck})
	return n
}

// follow opens an address as the page does. If the address needs imported logs, logs is the number of their import.
func follow(t *testing.T, n *Navigator, address string, logs *int) {
	t.Helper()
	require.Empty(t, Link(address).Problems)
	do(t, n, script{Type: "address", Text: address, Logs: logs})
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
	do(t, n, script{Type: "learn"})
	require.False(t, n.View().Learn)
	return n
}

// receive gives a recorded scene's logs to new pages. It returns the number of the import, which is the same in all of them.
func receive(t *testing.T, scene string, pages ...*Navigator) (number *int) {
	for _, n := range pages {
		number = read(t, n, scene)
	}
	return number
}

func countAll(t *testing.T, n *Navigator) {
	for n.NextJob() != nil {
		require.True(t, n.Count(func() bool { return true }))
	}
}

// nameOf says which screen is shown: "knob 0s", "cure retry original", "cure retry 2", "remember".
func nameOf(n *Navigator) string {
	switch state := n.ShortState(); {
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
		do(t, n, script{Type: button})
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
		do(t, n, script{Type: "choose", Text: view.Question.Options[0].ID})
	default:
		return false
	}
	return true
}

// shownCure returns the runs of the cure that is shown.
func shownCure(n *Navigator) curestory.Story { return n.current.(cure.Cure).Story }

// curesOf returns the changes of the open lesson that remove its failure with its own seed, and not by luck.
func curesOf(t *testing.T, n *Navigator) (all []string) {
	sc := n.Session().Tree.Scene
	isBad := func(variant string) bool {
		result, err := sc.Result(scenes.Options{Variant: variant})
		require.NoError(t, err)
		return result.Bad
	}
	for _, v := range sc.Changes() {
		if isBad(sc.DefaultVariant) && !v.Luck && !isBad(v.ID) {
			all = append(all, v.ID)
		}
	}
	return all
}
