package navigator

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/shortrun"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// leaders names the main group's leaders in order, up to an event.
func leaders(run *scenes.Run, by trace.EventID) string {
	var names []string
	for _, e := range run.Trace.Events[:by+1] {
		serves := e.Kind == trace.Ready || e.Kind == trace.Elected && run.Scene.System != "kudu"
		if serves && e.Group == run.Trace.MainGroup() {
			names = append(names, run.Trace.Node(e.Node).ID)
		}
	}
	return strings.Join(slices.Compact(names), " ")
}

func TestKnobsKeepTheLessonsRolesAndTheirRacersAgreeWithTheOutcome(t *testing.T) {
	for _, sc := range scenes.Catalogue() {
		if sc.Knob == nil {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			shortrun.Only(t, "kudu-3266")
			t.Parallel()
			n := learning(t, sc.ID)
			lesson := n.session.Run()
			check := func(value string) {
				run := n.session.Run()
				assert.True(t, run.Roles.Match(lesson.Roles), "%s: %v", value, run.Roles)
				taught := leaders(lesson, trace.EventID(len(lesson.Trace.Events)-1))
				stop := run.KnobStop() - 1
				drawn := run.StopEvents()[stop] - run.Stops[stop].Focus().Moved
				assert.Contains(t, taught, leaders(run, drawn), value)
				if winner, found := n.diagram.Race.Winner(); found {
					assert.Equal(t, run.Bad, winner == 0, "%s, seed %d: %v", value, run.Seed, n.View().Race.Sentences)
				}
			}
			for _, value := range sc.Knob.Values {
				do(t, n, protocol.Intent{Type: "knob", Value: value})
				check(value)
			}
			// Without roles, no seed can assign them differently.
			if os.Getenv("TABLETOP_LONG") == "" || len(lesson.Roles) == 0 {
				return
			}
			countAll(t, n)
			for _, value := range sc.Knob.Values {
				do(t, n, protocol.Intent{Type: "knob", Value: value})
				check(value)
				if other := n.Place().Knob.Other; other != 0 {
					do(t, n, protocol.Intent{Type: "knob", Value: value, Seed: other})
					check(value)
				}
			}
		})
	}
}

func TestTheKnobAndTheCuresCountTheSameRuns(t *testing.T) {
	shortrun.Skip(t)
	n := learning(t, "kudu-3266&cure=clock-lease")
	countAll(t, n)
	cure := n.Place().Cure
	assert.Contains(t, cure.Price, "assumes that the leader's clock")
	bad := slices.DeleteFunc(cure.Original.Bad[:100], func(bad bool) bool { return !bad })
	do(t, n, protocol.Intent{Type: "knob", Value: "0s"})
	for n.counter.Run(n.knobDemand([]string{"0s"}), func() bool { return true }) {
		continue
	}
	assert.Len(t, bad, n.Place().Knob.Bars[0].Bad)

	for _, change := range n.scene().Changes() {
		do(t, n, protocol.Intent{Type: "cure", Variant: change.ID})
		assert.True(t, n.trial.pair.Original.Run.Bad, change.ID)
		assert.True(t, n.trial.pair.Changed.Run.Roles.Match(n.trial.roles), change.ID)
		assert.Equal(t, n.scene().Knob.WithText, n.Place().Cure.Conditions)
	}
	do(t, n, protocol.Intent{Type: "cure", Variant: "read-index", Seed: 1})
	assert.Equal(t, "In this run B has the role that A has in the lesson.", n.Place().Cure.Conditions)
}

func TestACureHasFewLabelsThatARoomCanRead(t *testing.T) {
	t.Parallel()
	// A bare number is a node's term or a log entry's index, and does not count as a label.
	number := regexp.MustCompile(`^([t#]?\d+|\?)$`)
	for _, sc := range shortrun.Sample(scenes.Catalogue(), 4) {
		if sc.Kind == scenes.Recorded || sc.Sandbox {
			continue
		}
		for _, change := range sc.Changes() {
			n := learning(t, sc.ID+"&cure="+change.ID)
			if n.View().Race != nil { // Package drag tests the race diagram.
				continue
			}
			stage := draw.Point{X: 1280, Y: 398}
			n.session.Display.Arrange(stage, draw.Rect{})
			var list draw.List
			n.session.Display.Draw(&list)
			leastSize, most := float32(16), 15
			// Kudu's picture always shows the whole cluster.
			if sc.System == "kudu" && sc.Omitted()&query.OmitCatalog == 0 {
				leastSize, most = 15, 27
			}
			if n.Place().Diagram == string(query.CoordinatorDiagram) {
				leastSize, most = 15, 22
			}
			if n.Place().Diagram == string(query.ThreadsDiagram) { // Its three columns fill half a stage unenlarged.
				leastSize, most = 13, 32
			}
			var labels [2][]string
			for _, op := range list.Ops {
				if op.Kind != draw.TextOp || number.MatchString(strings.TrimPrefix(op.String, "term ")) {
					continue
				}
				assert.GreaterOrEqual(t, op.Text.Size, leastSize, "%s %s: %s", sc.ID, change.ID, op.String)
				assert.NotContains(t, op.String, "…", "%s %s", sc.ID, change.ID)
				side := int(op.At.X / 640)
				if !slices.Contains(labels[side], op.String) { // The masters repeat the same labels.
					labels[side] = append(labels[side], op.String)
				}
			}
			for _, side := range labels {
				side = slices.DeleteFunc(side, headingOfCloseUp.MatchString)
				require.NotEmpty(t, side)
				assert.LessOrEqual(t, len(side), most, "lines, names included, in %s %s: %q", sc.ID, change.ID, side)
			}
		}
	}
}

// headingOfCloseUp matches the headings inside a master's disk and memory, which are the same in both runs.
var headingOfCloseUp = regexp.MustCompile(`^(tables|tablets|to do|last full reports|who leads the tablet)$`)
