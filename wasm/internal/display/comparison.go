package display

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// comparison is a run of another variant that is shown beside the current run, at the same instant. Both have the same
// seed, settings and commands, so that any difference is due to the variant. A step leads to the next stop of either
// run, so that an answer which comes later in one run is not missed.
type comparison struct {
	Pane
	ownName  string        // the heading above the current run
	halts    []trace.Time  // the times of both runs' stops
	parted   trace.EventID // the first event in which the two runs differ
	recorded bool          // whether the other run is not a variant, but the logs that the scene was made from
}

func newComparison(own, other *runs.Content) *comparison {
	t := other.Trace
	return &comparison{halts: halts(own.Run, other.Run), Pane: Pane{
		run:    other,
		player: player.New(player.Branch{Trace: t, Stops: other.StopEvents()}),
		model:  view.Model{Group: t.MainGroup(), Illegal: other.Illegal, GaveUp: other.Logs.GaveUp, Name: paneTitle(other.Run)},
		lanes:  view.NewLanes(t, t.MainGroup(), nil),
	}}
}

// CompareWithVariant shows the run of another variant beside the current one.
func (d *Display) CompareWithVariant(other *scenes.Run) {
	own, t := d.run, other.Trace
	c := newComparison(own, &runs.Content{Run: other, Illegal: check.Illegal(t, other.Findings)})
	c.ownName, c.parted = paneTitle(own.Run), runs.CommonPrefix(own.Trace, t, 0)
	if int(c.parted) < len(t.Events) {
		c.model.Marks = []view.HistoryMark{{At: t.Events[c.parted].At, Words: "the runs part"}}
	}
	d.compare(c)
}

// CompareWithRecording shows the simulation of an incident and the incident's logs side by side.
func (d *Display) CompareWithRecording(recording *runs.Content) {
	own := d.run
	c := newComparison(own, recording)
	c.ownName, c.parted, c.recorded = "Simulation: "+cmp.Or(own.Variant.Title, own.Variant.ID), trace.NoEvent, true
	for _, set := range own.Changed() {
		c.ownName += ", " + set.Key + " " + set.Value
	}
	d.compare(c)
}

// Compares reports whether a second run is shown beside the current one.
func (d *Display) Compares() bool { return d.beside != nil }

// Beside returns the pane of the second run, if the display compares two.
func (d *Display) Beside() *Pane { return &d.beside.Pane }

// paneTitle returns the heading above one of two compared runs, which describes its variant.
func paneTitle(run *scenes.Run) string { return strings.TrimSuffix(run.Variant.Text, ".") }

// halts returns the times at which the player halts when it shows two runs, which are the times of their stops in
// order. If both runs reach the same stop of the script, with no other stop in between, the player halts only at the
// later time.
func halts(own, other *scenes.Run) []trace.Time {
	at, beside := runs.StopTimes(own), runs.StopTimes(other)
	all := append(append([]trace.Time{}, at...), beside...)
	slices.Sort(all)
	for i, stop := range own.Stops {
		for k, same := range other.Stops {
			first, later := min(at[i], beside[k]), max(at[i], beside[k])
			if n, _ := slices.BinarySearch(all, first); same.Line == stop.Line && n+1 < len(all) && all[n+1] == later {
				all[n] = later
			}
		}
	}
	return all
}

// Pace returns what the player needs while two runs are compared: the times at which to halt, and the end of the second
// run. Both are zero if only one run is shown.
func (d *Display) Pace() (halts []trace.Time, end trace.Time) {
	c := d.beside
	if c == nil {
		return nil, 0
	}
	return c.halts, c.run.Trace.End()
}

// Follow moves the other run to the current run's position.
func (c *comparison) Follow(own *Pane) {
	c.player.Follow(own.player, c.parted)
	m := &c.model
	m.Cursor, m.At, m.Flights = c.player.Cursor(), own.player.At(), c.player.Flights()
	m.Ahead, m.Mode, m.Selected = own.model.Ahead, own.model.Mode, c.run.Trace.Lookup(own.selectedID())
	own.model.Asked = false // Half of the stage is too small for the question.
	if c.recorded {
		return
	}
	m.Hint = "the same so far"
	if c.player.Cursor().Event() >= c.parted {
		m.Hint = fmt.Sprintf("parted at %.3f s", float64(c.run.Trace.TimeOf(c.parted))/1e6)
	}
	hintIfEnded(m, c.run.Run)
	hintIfEnded(&own.model, own.run.Run)
}

// hintIfEnded labels a run as ended if it is shown at a time after its end.
func hintIfEnded(m *view.Model, run *scenes.Run) {
	if end := run.Trace.End(); m.At > end {
		m.Hint = fmt.Sprintf("ended at %.3f s", float64(end)/1e6)
	}
}

func (c *comparison) state() *protocol.Beside {
	out := protocol.Beside{Variant: c.run.Variant.ID, Caption: c.run.Variant.Text, PartedUs: c.run.Trace.TimeOf(c.parted),
		TraceHash: c.run.Hash}
	if n := c.player.StopReached(); n > 0 {
		out.Caption = runs.CaptionOf(c.run.Stops[n-1])
	}
	return &out
}
