package scenes

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/internal/condition"
)

// threeMasters has 15 lines, and its variant is in line 10.
const threeMasters = `-- scene --
id      own
title   A scene of one's own
system  kudu
-- cluster --
masters  M1 M2 M3
servers  ts-1 ts-2 ts-3
clients  client
-- variants --
default  clean  linearizable  machine=idle  Nothing goes wrong.
wrong    anomaly  not-linearizable  machine=idle  Something does.
-- script --
lead M1
wait 3s
mark m
`

func withThreeMasters(t *testing.T, script string) *Scene {
	t.Helper()
	scene, err := Parse("own.scene", []byte(threeMasters+script+"\n"))
	require.NoError(t, err)
	return scene
}

func TestALineThatCannotDoWhatItSaysGetsAWarning(t *testing.T) {
	for line, want := range map[string]string{
		"wait for process M1 crashed within 2s":            "never held, and the script went on after 2 s (M1 is running",
		"repeat 3 : wait for process M1 crashed within 1s": "never held",
		"expect not sent M1 ad replica since m : x":        `can send a message "ad replica": did you mean add replica?`,
		"expect not received M1 add* since m : x":          "is no wildcard",
		"expect cell ts-1 replcia/* absent : x":            `can have a cell "replcia/*": did you mean replica/*?`,

		"count cell ts-1 replica absent : x":          `can have a cell "replica"`,
		"expect not role ts-1 leader of oders #1 : x": "there was no tablet oders #1",
		"expect not answered write t Timeout : x":     "did you mean TimedOut?",

		"expect not answered write t TimedOut : x":   "",
		"wait for ready M1":                          "",
		"expect not sent M1 add replica since m : x": "",
		"expect not sent M1 evict since m : x":       "",
		"expect cell ts-1 replica/* absent : x":      "",
		"expect cell ts-1 pending* absent : x":       "",
	} {
		r := run(t, withThreeMasters(t, line), Options{})
		assert.True(t, r.AsDocumented, line)
		warnings := r.Report().Warnings
		if want == "" {
			assert.Empty(t, warnings, line)
			continue
		}
		require.Len(t, warnings, 1, line)
		assert.Equal(t, 16, warnings[0].Line, line)
		assert.Contains(t, warnings[0].Text, want)
	}
}

// If a system's list of names lacked one, a scene that expects that name not to occur would get a false warning.
func TestEachSystemListsTheNamesThatItsRunsHave(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	all := append([]*Scene{}, Catalogue()...)
	files, err := filepath.Glob("internal/kudutest/testdata/*.scene")
	require.NoError(t, err)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		scene, err := Parse(file, text)
		require.NoError(t, err)
		all = append(all, scene)
	}
	uuidOrNumber := regexp.MustCompile(`^([0-9a-f]{8}|\d+)$`)
	for _, scene := range all {
		if scene.Kind == Recorded || scene.IsDrill() {
			continue
		}
		for _, variant := range scene.Variants {
			r := run(t, scene, Options{Variant: variant.ID})
			assert.Empty(t, r.Warnings, r.Heading())
			require.NotEmpty(t, condition.CellKeys(r.Trace), r.Heading())
			for _, key := range condition.CellKeys(r.Trace) {
				assert.True(t, condition.CouldMatchAny(key, scene.system().Cells), "%s: cell %q", scene.ID, key)
			}
			assertCellsAreOnTheirShelves(t, r.Trace)
			for _, name := range condition.MessageNames(r.Trace) {
				isValue := uuidOrNumber.MatchString(name) || scene.hasArgument(strings.Fields(name)[0])
				isDeclared := condition.CouldMatchAny(name, scene.system().Messages)
				assert.True(t, isValue || isDeclared, "%s: message %q", scene.ID, name)
			}
		}
	}
}

func assertCellsAreOnTheirShelves(t *testing.T, tr *trace.Trace) {
	misplaced := map[string]trace.Shelf{}
	for id := range tr.Events {
		for _, c := range tr.Changes(trace.EventID(id)) {
			if c.Field != trace.FieldCell {
				continue
			}
			if kind, _ := vocab.KindOfCell(tr.Text(c.Key)); !kind.Where.Has(c.Shelf) {
				misplaced[kind.Key] = c.Shelf
			}
		}
	}
	assert.Empty(t, misplaced, "these cells are on another shelf than engine/trace/vocab/cells.go declares")
}

// splitBrain has an operator make a master the only voter, although it lacks a committed entry.
const splitBrain = `crash M3
create-table orders
wait 2s
crash M1 M2
rewrite-config M3
restart M3
wait 5s`

func TestARunThatViolatesRaftsSafetyDeviates(t *testing.T) {
	scene := withThreeMasters(t, splitBrain)
	r := run(t, scene, Options{})
	require.False(t, r.AsDocumented)
	require.Len(t, r.Deviations(), 1)
	assert.Contains(t, r.Deviations()[0], "Line 10 declares no anomaly, but Raft's safety is violated")

	sample, _, err := scene.Judge(Options{})
	require.NoError(t, err)
	assert.False(t, sample.AsDocumented)
	assert.Equal(t, Deviation{Kind: ViolatedSafety, Line: 10}, sample.Deviation)

	declared := withThreeMasters(t, splitBrain+"\nopen-table orders\nwait 1s")
	assert.Empty(t, run(t, declared, Options{Variant: "wrong"}).Deviations())
	safe := withThreeMasters(t, strings.Replace(splitBrain, "rewrite-config M3\n", "", 1))
	assert.Empty(t, run(t, safe, Options{}).Deviations())
}

func TestAHuntNamesTheSeedsAndTheStopThatDeviated(t *testing.T) {
	scene := withThreeMasters(t,
		"crash M1\nstop ready leader since m\ncaption Another leads.\nstop ready M2 within 1s\ncaption M2 does.")
	var halves [2]Tally
	var deviating []uint64
	for seed := uint64(1); seed <= 12; seed++ {
		sample, err := scene.Measure(Options{Seed: seed})
		require.NoError(t, err)
		halves[seed%2].Add(sample)
		if !run(t, scene, Options{Seed: seed}).AsDocumented {
			deviating = append(deviating, seed)
		}
	}
	halves[0].Merge(halves[1])
	report, err := halves[0].Report(scene, Options{})
	require.NoError(t, err)
	require.NotZero(t, report.AsDocumented, fmt.Sprint(deviating))
	assert.Equal(t, deviating, report.DeviatingSeeds)
	missed := Deviation{Kind: MissedStop, Line: 19, Stop: 2}
	assert.Equal(t, []DeviatingRuns{{Deviation: missed, Runs: len(deviating), Seeds: deviating}}, report.Deviations)
}

func TestAMistypedCellOfAPointGetsAWarning(t *testing.T) {
	for key, warnings := range map[string]int{"rebuild": 1, "rebuilt": 0} {
		r := run(t, withThreeMasters(t, "stop ready M1\n  caption x\n  point cell M1 "+key), Options{})
		assert.Len(t, r.Report().Warnings, warnings, key)
	}
}
