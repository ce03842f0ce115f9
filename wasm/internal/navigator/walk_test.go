package navigator

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// place holds what must be the same however a screen was reached.
type sight struct {
	Screen   string
	Run      string
	Event    int
	Progress screen.Progress
}

func placeOf(n *Navigator) sight {
	state := n.ShortState()
	return sight{Screen: nameOf(n), Run: state.TraceHash, Event: state.Event, Progress: n.View().Progress}
}

func TestEveryLessonIsWalkedForwardAndBackAndReopenedFromEachAddress(t *testing.T) {
	for _, sc := range testsize.Sample(t, scenes.Outlines(), 4) {
		devices := []device{desktop}
		if sc.ID == "kudu-3266" || testsize.IsRelease() {
			devices = append(devices, phone, present)
		}
		for _, d := range devices {
			if !sc.Sandbox {
				t.Run(fmt.Sprint(sc.ID, d), func(t *testing.T) {
					t.Parallel()
					walk(t, sc, d)
				})
			}
		}
	}
}

func walk(t *testing.T, sc *scenes.Scene, d device) {
	n, reloaded := newPage(t, d), newPage(t, d)
	var logs *int
	if sc.Kind == scenes.Recorded {
		logs = receive(t, sc.ID, n, reloaded)
	}
	follow(t, n, "#scene="+sc.ID, logs)

	var way []sight
	var kinds string
	for more := true; more; more = goOn(t, n) {
		require.Less(t, len(way), 100)
		state := n.ShortState()
		asks := func(q scenes.QuestionReport) bool { return q.Stop == state.Step }
		if state.Screen == screen.Stop && slices.ContainsFunc(state.Questions, asks) {
			do(t, n, script{Type: "guess", Step: &state.Step, Option: new(1)})
		}
		way = append(way, placeOf(n))
		kinds += string(state.Screen) + " "

		address := n.Place().String()
		follow(t, reloaded, address, logs)
		require.Equal(t, placeOf(n), placeOf(reloaded), address)
		require.Equal(t, viewOf(n), viewOf(reloaded), address)
		require.Equal(t, state.Drill, reloaded.ShortState().Drill, address)
		require.Equal(t, address, reloaded.Place().String())
	}
	const lesson = `(stop )+((knob )*(changes )?(cure )*|changes (cure )+(knob )+)remember (course-end )?`
	const drill = `(drill-check )+drill-cause (drill-node drill-change drill-trial )?(drill-solution )+remember (course-end )?`
	assert.Regexp(t, "^("+lesson+"|"+drill+")$", kinds)
	if cure := n.Session().Tree.Scene.Cure(); cure != "" {
		assert.Equal(t, []string{cure}, n.Place().Lesson.Tried)
	} else if sc.Kind != scenes.Recorded && !sc.IsDrill() {
		assert.Subset(t, n.Place().Lesson.Tried, curesOf(t, visit(t, d, "#scene="+sc.ID)))
	}

	whole := way[len(way)-1].Progress
	assert.Equal(t, whole.Stops+len(whole.After), whole.At)
	for i := len(way) - 2; i >= 0; i-- {
		do(t, n, previous)
		do(t, reloaded, previous)
		require.Equal(t, way[i], placeOf(n))
		require.Equal(t, way[i], placeOf(reloaded))

		progress := way[i].Progress
		assert.Contains(t, []int{0, 1}, way[i+1].Progress.At-progress.At, way[i].Screen)
		assert.Equal(t, screen.Progress{Stops: whole.Stops, After: whole.After, At: progress.At}, progress)
	}
	assert.False(t, n.View().Back)
}

func TestWhereStepLeadsInAnEnding(t *testing.T) {
	testsize.NeedsFull(t)
	for _, c := range []struct {
		name    string
		device  device
		address string
		choice  string
		want    string
	}{
		{"no choice", desktop, "kudu-3266&at=10", "", "stop, knob 10ms, changes, cure read-index, cure clock-lease"},
		{"a choice that works", desktop, "kudu-3266", "clock-lease", ""},
		{"a choice that fails", desktop, "kudu-3266", "retry", "cure read-index, cure clock-lease"},
		{"luck", desktop, "cassandra-echo-race", "known-ring", "cure wait, cure retry"},
		{"a whole run", desktop, "kudu-3266&variant=clock-lease&chosen=clock-lease", "", "stop, changes, cure clock-lease"},
		{"a room's vote", present, "kudu-3266", "check-quorum", "cure retry, cure read-index, cure clock-lease, cure no-prevote"},
		{"a room and a named cure", present, "kudu-1353-stuck-alter", "full-report", "cure hard-state"},
		{"a released link", desktop, "kudu-3266&cure=no-prevote&run=7", "", "cure read-index, cure clock-lease"},
		{"the last event", desktop, "kudu-1353-stuck-alter&at=e4736", "", "changes, cure hard-state"},
		{"another proposal", desktop, "kudu-1353-stuck-alter", "full-report", "cure hard-state"},
		{"a knob without a cure", desktop, "soft-state&knob=300ms", "", ""},
		{"nothing to cure", desktop, "raft-partition&at=9", "", ""},
		{"a phone", phone, "keeping-copies&at=12", "", "cure ask-majority"},
		{"a room", present, "kudu-3266&knob=15ms", "",
			"knob 60ms, changes, cure retry, cure read-index, cure clock-lease, cure check-quorum, cure no-prevote"},
	} {
		n := visit(t, c.device, "#scene="+c.address)
		if c.choice != "" {
			do(t, n, script{Type: "cure", Variant: c.choice})
		}
		want := strings.TrimPrefix(c.want+", remember", ", ")
		assert.Equal(t, want, strings.TrimSuffix(strings.Join(firstScreens(pressAll(t, n, "next")), ", "), ", course-end"), c.name)
	}
}

func TestLogsLeadFromTheirSummaryThroughAnIncidentAndBack(t *testing.T) {
	n, reloaded := newPage(t, desktop), newPage(t, desktop)
	logs := receive(t, "kudu-3266-recorded", n, reloaded)
	do(t, n, script{Type: "open", Logs: logs})
	assert.Equal(t, screen.Incident, n.ShortState().Screen)
	assert.Contains(t, n.Do(script{Type: "screen", Screen: "incident", Step: new(99)}).Error, "no incident 99")

	do(t, n, script{Type: "screen", Screen: "incident", Step: new(2)}, next)
	stops := len(n.View().Path)
	require.GreaterOrEqual(t, stops, 2)
	for i := range stops {
		require.Equal(t, fmt.Sprintf("#file=my%%20logs&screen=watch&incident=2&at=%d", i+1), n.Place().String())
		follow(t, reloaded, n.Place().String(), logs)
		assert.Equal(t, placeOf(n), placeOf(reloaded))
		do(t, n, next)
	}
	assert.Equal(t, []string{"watch", "incident"}, pressAll(t, reloaded, "previous"))
	assert.Equal(t, screen.Incident, n.ShortState().Screen)
	assert.Equal(t, 2, n.View().Incident)

	text := learning(t, "kudu-3266").Session().Tree.Scene.Text
	do(t, n, script{Type: "list-changes", Text: text, List: []string{"clock-lease", "retry"}},
		script{Type: "rehearse", Files: []protocol.File{{Name: "a.scene", Text: text}}, AtUs: new(trace.Time(0))},
		script{Type: "cure", Variant: "clock-lease"})
	assert.Equal(t, protocol.Logs, n.Do(previous).Exit)
	do(t, n, next, next)
	assert.Equal(t, "cure retry", nameOf(n))
	do(t, n, next)
	assert.Equal(t, protocol.Logs, n.Do(next).Exit)
}
