package navigator

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// viewer drives a session as the page does.
type viewer struct {
	*Navigator
	t testing.TB
}

func open(t testing.TB, x script) viewer {
	t.Helper()
	v := viewer{emptyInDetails(), t}
	x.Type = "open"
	v.do(x)
	return v
}

func openSandbox(t testing.TB, settings map[string]any) viewer {
	return open(t, script{Scene: "sandbox", Settings: settings})
}

func (v viewer) do(x script) {
	v.t.Helper()
	require.NoError(v.t, v.try(x))
}

func (v viewer) wait(d trace.Time) {
	v.do(script{Type: "seek", AtUs: new(v.Session().Player.At() + d)})
}

// script gives commands. A line such as "2s" waits, and "→ text" steps to the caption that contains the text.
func (v viewer) script(lines ...string) {
	v.t.Helper()
	for _, line := range lines {
		if d, err := trace.ParseDuration(line); err == nil {
			v.wait(d)
		} else if want, ok := strings.CutPrefix(line, "→ "); ok {
			for i := 0; i == 0 || i < 40 && !strings.Contains(v.ShortState().Caption, want); i++ {
				v.do(script{Type: "step"})
			}
			require.Contains(v.t, v.ShortState().Caption, want)
		} else {
			v.do(script{Type: "act", Text: line})
		}
	}
}

// reproduces asserts that the link and the saved scene give the run that is shown.
func (v viewer) reproduces() {
	v.t.Helper()
	state, lesson := v.State(), v.Lesson()
	require.Equal(v.t, trace.Hash(v.Session().Trace()), state.TraceHash)
	link := script{Scene: state.Scene, Seed: state.Seed, Settings: map[string]any{}, Acts: lesson.Acts, Do: lesson.Do}
	for key, value := range state.Settings {
		link.Settings[key] = value
	}
	if state.Live != nil {
		link.From, link.Until = state.Live.From, state.Live.Until
	}
	again := open(v.t, link)
	require.Equal(v.t, state.TraceHash, again.State().TraceHash, "%+v", link)
	require.Equal(v.t, lesson.Stops, again.Lesson().Stops)
	text := output.SceneFile(v.Session())
	scene, err := scenes.Parse("saved.scene", []byte(text))
	require.NoError(v.t, err)
	run, err := scene.Run(scenes.Options{})
	require.NoError(v.t, err)
	require.Equal(v.t, state.TraceHash, run.Hash, text)
	require.True(v.t, run.AsDocumented, text)
	require.Equal(v.t, len(lesson.Stops) > 0, len(run.Stops) > 0, text)
	require.Equal(v.t, state.TraceHash,
		open(v.t, script{Files: []protocol.File{{Name: "saved.scene", Text: text}}}).State().TraceHash)
}

// randomAction does something that a menu offers. If the cluster refuses it, nothing may change.
func (v viewer) randomAction(random *rand.Rand) {
	state := v.State()
	target := protocol.Target{Node: state.Nodes[random.IntN(len(state.Nodes))].ID}
	if n := len(state.Messages); n > 0 && random.IntN(2) == 0 {
		target = protocol.Target{Message: state.Messages[random.IntN(n)].ID}
	} else if random.IntN(8) == 0 {
		target = protocol.Target{}
	}
	// The submenu More has unsafe changes to disks, which raft is not meant to survive.
	menu := slices.DeleteFunc(v.Session().Menus().For(target), func(a protocol.Action) bool {
		return a.Unavailable != "" || a.Submenu == "More"
	})
	action := menu[random.IntN(len(menu))]
	text := action.Verb
	for _, arg := range action.Args {
		if len(arg.Choices) > 0 {
			arg.Value = arg.Choices[random.IntN(len(arg.Choices))].Value
		}
		if arg.Value != "" {
			text += " " + arg.Prefix + arg.Value
		}
	}
	if err := v.try(script{Type: "act", Text: text}); err != nil {
		require.Equal(v.t, state.TraceHash, v.State().TraceHash, "%s: %v", text, err)
	}
}

func TestRandomActionsSeeksAndUndos(t *testing.T) {
	t.Parallel()
	seeds := testsize.Seeds(testsize.Choose[uint64](t, 2, 16))
	var withMessages atomic.Uint64
	t.Cleanup(func() { require.Positive(t, withMessages.Load(), "no cluster ran") })
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			x := []script{
				{Scene: "sandbox"}, {Scene: "kudu-3266"}, {Scene: "kudu-1353-stuck-alter"}, {Scene: "recover-dead-master"},
				{Scene: "sandbox", Settings: map[string]any{"tablet-servers": 3, "workload": "busy", "read": "read-index"}},
				{
					Scene:    "sandbox",
					Settings: map[string]any{"master-count": 5, "spare-masters": 1, "clients": 2, "read": "clock-lease"},
				},
				{Scene: "sandbox", Settings: map[string]any{"profile": "etcd", "check-quorum": true, "sockets": "reset"}},
				{
					Scene:    "sandbox",
					Settings: map[string]any{"master-count": 1, "spare-masters": 2, "tablet-servers": 1, "masters": "unmet"},
				},
			}[seed%8]
			x.Seed = seed + 1
			v, random := open(t, x), rand.New(rand.NewPCG(seed, 0))
			v.Arrange(draw.Point{X: 860, Y: 396}, draw.Box(0, 444, 1280, 172), 0)
			v.wait(trace.Time(random.Int64N(int64(v.Session().Display.End()) + 1)))
			ran := false
			for range 80 {
				switch n, events := random.IntN(24), len(v.Session().Trace().Events); {
				case n < 10:
					v.randomAction(random)
				case n == 10:
					v.do(script{Type: "seek", Event: new(events - random.IntN(events/2+1))})
				case n == 11 && v.Session().Tree.Current > 0:
					v.do(script{Type: "undo"})
				case n == 12 && v.Session().Tree.Scene.Sandbox:
					v.do(script{Type: "seed", Seed: 1 + random.IntN(99)})
				case n < 17 && v.Session().Data().Growing():
					v.wait(trace.Time(random.IntN(3_000_000)))
				default:
					v.do(script{Type: []string{"step", "step", "next-send"}[n%3]})
				}
				v.do(script{Type: "inspect"})
				v.Session().Display.Inspection()
				var picture draw.List
				v.Draw(&picture)
				require.NotEmpty(t, picture.Ops)
				ran = ran || slices.ContainsFunc(v.Session().Trace().Events, isReceipt)
				require.Empty(t, check.Invariants(v.Session().Trace()), output.SceneText(v.Session()))
				require.True(t, !v.Session().Data().Growing() || v.Session().Run.(*runs.Live).Stopped() == nil, output.SceneText(v.Session()))
			}
			if ran {
				withMessages.Add(1)
			}
			v.reproduces()
		})
	}
}

func TestPlayingAndActingExtendOneEngine(t *testing.T) {
	v := openSandbox(t, nil)
	running := v.Session().Run.(*runs.Live).Engine
	v.do(script{Type: "play"})
	for frame := range int64(400) {
		v.Tick(frame * 16_667)
		if frame == 100 {
			v.script("crash leader")
		}
	}
	assert.True(t, v.State().Playing)
	assert.Contains(t, v.State().Caption, "is elected in term 2")
	assert.Same(t, running, v.Session().Run.(*runs.Live).Engine)
	v.reproduces()
}

// Opening a link reads the whole trace at once, so it is the reference for a run that was read as it grew.
func TestARunThatGrewIsShownAsOneThatIsOpened(t *testing.T) {
	t.Parallel()
	v := openSandbox(t, nil)
	for _, line := range []string{"1s", "pause leader", "6s", "create-table t", "1s", "crash leader", "6s", "heal"} {
		v.script(line)
		grown, state := v.Lesson(), v.State()
		opened := open(t, script{Scene: "sandbox", Do: grown.Do, Until: state.Live.Until})
		assert.Equal(t, opened.Lesson().Marks, grown.Marks, line)
		assert.Equal(t, opened.Lesson().Terms, grown.Terms, line)
		assert.Equal(t, opened.State().Nodes, state.Nodes, line)
	}
	require.Greater(t, len(v.Lesson().Terms), 1)
	v.do(script{Type: "inspect"})
	v.script("heal")
	assert.Zero(t, v.State().Inspected)
}

func TestARunStopsAtItsLimitAndIsKept(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	v := openSandbox(t, nil)
	v.wait(2 * live.MaxTime)
	assert.Equal(t, live.MaxTime, v.State().AtUs)
	assert.Contains(t, v.State().Caption, "limit of 30 min")
	assert.ErrorContains(t, v.try(script{Type: "act", Text: "crash A"}), "limit")
	v.reproduces()
	v.wait(5e6 - live.MaxTime)
	v.script("crash leader", "→ is elected in term 2")
}

func TestEveryLessonCanBeTakenOverAndResumed(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, sc := range scenes.Catalogue() {
		if sc.Kind == scenes.Recorded || sc.Sandbox || sc.IsDrill() {
			continue
		}
		v := open(t, script{Scene: sc.ID})
		v.reproduces()
		v.do(script{Type: "seek", Step: new(sc.Steps() - 1)})
		before, lesson := v.State(), v.Session().Trace()
		v.script("heal", "5s")
		assert.Equal(t, lesson.PrefixHash(protocol.EventID(before.Event-1)),
			v.Session().Trace().PrefixHash(protocol.EventID(before.Event-1)), sc.ID)
		assert.Equal(t, "heal", v.Session().Data().Journal[len(v.Session().Data().Journal)-1].Command.Verb, "the script has stopped")
		v.do(script{Type: "lesson"})
		after := v.State()
		assert.Equal(t, []any{before.TraceHash, before.Event, before.Caption}, []any{after.TraceHash, after.Event, after.Caption})
	}
}

func TestASettingKeepsTheActionsAndCanBeUndone(t *testing.T) {
	v := openSandbox(t, nil)
	v.script("1s", "crash C", "create-table t", "1s")
	before := v.State().TraceHash
	v.do(script{Type: "set", Key: "master-count", Value: 2})
	assert.Contains(t, v.Page.Notice, `crash C: unknown node "C"`)
	assert.Equal(t, []string{"1s create-table t"}, v.Lesson().Do)
	v.do(script{Type: "undo"})
	assert.Equal(t, before, v.State().TraceHash)
}

func TestTheSandboxHasEverySettingAndVerb(t *testing.T) {
	v := openSandbox(t, map[string]any{"tablet-servers": 3, "workload": "busy"})
	for _, k := range engine.Knobs() {
		assert.Contains(t, v.State().Settings, k.Key)
	}
	offered := map[string]bool{}
	for _, target := range []protocol.Target{
		{}, {Node: "A"}, {Node: "ts-1"}, {Node: "client"}, {Message: v.Session().Display.Messages()[0].ID},
	} {
		for _, a := range v.Session().Menus().For(target) {
			offered[a.Verb] = true
		}
	}
	assert.Len(t, offered, len(v.Session().Menus().Offers))
	v.script("10s")
	for _, o := range v.State().Operations[:20] {
		assert.Contains(t, []string{"OK", "10 rows"}, o.Result, o)
	}
}

func TestMenusFollowTheCursorAndTheVerbTable(t *testing.T) {
	v := openSandbox(t, map[string]any{"spare-masters": 1})
	unavailable := func(node, verb string) string {
		table := v.Session().Menus()
		table.Offers = append(table.Offers, engine.Offer{Name: "slow-disk", Usage: "MASTER DURATION"})
		menu := table.For(protocol.Target{Node: node})
		return menu[slices.IndexFunc(menu, func(a protocol.Action) bool { return a.Verb == verb })].Unavailable
	}
	assert.Empty(t, unavailable("A", "slow-disk"))
	assert.Equal(t, "nobody leads", unavailable("A", "transfer-leadership"))
	assert.Equal(t, "no tablet servers", unavailable("client", "scan"))
	v.script("1s", "restart D", "create-table orders")
	assert.Empty(t, unavailable("D", "add-master"))
	v.script("add-master D", "5s")
	assert.Equal(t, "already a member", unavailable("D", "add-master"))
	for line, want := range map[string]string{"cra": "crash ", "crash ": "crash A ", "open-table ": "open-table orders ",
		"open-table x m": "open-table x masters=A ", "drop A B ": "drop A B 30% ", "split A C": "split A C "} {
		assert.Equal(t, want, v.Session().Menus().Complete(line).Choices[0].Value)
	}
	v.wait(-5_500_000)
	assert.Equal(t, "D is not running", unavailable("D", "add-master"))
}

func FuzzLinkAndCommandLine(f *testing.F) {
	f.Add("276@3.2s", "3.3s+1 crash A", "4s")
	f.Add("0@0s", "0s drop-message A B nth=2", "")
	f.Add("", "1s split", "-1s+x")
	f.Fuzz(func(t *testing.T, from, action, until string) {
		v := open(t, script{})
		before := v.State().TraceHash
		v.Session().Menus().Complete(action)
		if v.try(script{Type: "open", From: from, Do: []string{action}, Until: until}) != nil {
			require.Equal(t, before, v.State().TraceHash)
		}
		require.Equal(t, trace.Hash(v.Session().Trace()), v.State().TraceHash)
	})
}

func isReceipt(e trace.Event) bool { return e.Kind == trace.Receive }
