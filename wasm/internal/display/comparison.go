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

// comparison is a run of another variant that is shown next to the current one: with the same seed, settings and commands, at the
// same instant. Only the switch differs, so that what it changes can be seen. A step leads to the next stop of either: an
// answer that one run gives later is not missed.
type comparison struct {
	Pane
	ownName  string        // stands above the current run
	halts    []trace.Time  // the stops of both
	parted   trace.EventID // the first event that is not the same in both
	recorded bool          // it is no variant, but the logs that the scene was made from
}

func newComparison(own, other *runs.Content) *comparison {
	t := other.Trace
	return &comparison{halts: halts(own.Run, other.Run), Pane: Pane{
		run:    other,
		player: player.New(player.Branch{Trace: t, Stops: other.StopEvents()}),
		model:  view.Model{Group: t.MainGroup(), Illegal: other.Illegal, GaveUp: other.Logs.GaveUp, Name: headed(other.Run)},
		lanes:  view.NewLanes(t, t.MainGroup(), nil),
	}}
}

// CompareWithVariant shows the run of another variant beside the current one.
func (d *Display) CompareWithVariant(other *scenes.Run) {
	own, t := d.run, other.Trace
	c := newComparison(own, &runs.Content{Run: other, Illegal: check.Illegal(t, other.Findings)})
	c.ownName, c.parted = headed(own.Run), runs.CommonPrefix(own.Trace, t, 0)
	if int(c.parted) < len(t.Events) {
		c.model.Marks = []view.HistoryMark{{At: t.Events[c.parted].At, Words: "the runs part"}}
	}
	d.compare(c)
}

// CompareWithRecording shows the logs that the scene was made from beside its run.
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

// headed says above one of two runs what its switch does.
func headed(run *scenes.Run) string { return strings.TrimSuffix(run.Variant.Text, ".") }

// halts are the stops of two runs. One that both have, with none between, is one: when the later has it.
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

// Pace returns where the player halts and how far it goes on for the sake of the other run. Without one, it keeps its own pace.
func (d *Display) Pace() (halts []trace.Time, end trace.Time) {
	c := d.beside
	if c == nil {
		return nil, 0
	}
	return c.halts, c.run.Trace.End()
}

// Follow brings the other run to where the current one is.
func (c *comparison) Follow(own *Pane) {
	c.player.Follow(own.player, c.parted)
	m := &c.model
	m.Cursor, m.At, m.Flights = c.player.Cursor(), own.player.At(), c.player.Flights()
	m.Ahead, m.Mode, m.Selected = own.model.Ahead, own.model.Mode, c.run.Trace.Lookup(own.selectedID())
	own.model.Asked = false // there is no room for the question
	if c.recorded {
		return
	}
	m.Hint = "the same so far"
	if c.player.Cursor().Event() >= c.parted {
		m.Hint = fmt.Sprintf("parted at %.3f s", float64(c.run.Trace.TimeOf(c.parted))/1e6)
	}
	over(m, c.run.Run)
	over(&own.model, own.run.Run)
}

// over says of a run that is shown behind its end that nothing happens any more.
func over(m *view.Model, run *scenes.Run) {
	if end := run.Trace.End(); m.At > end {
		m.Hint = fmt.Sprintf("ended at %.3f s", float64(end)/1e6)
	}
}

func (c *comparison) state() *protocol.Beside {
	out := protocol.Beside{Variant: c.run.Variant.ID, Caption: c.run.Variant.Text, PartedUs: c.run.Trace.TimeOf(c.parted),
		TraceHash: c.run.Hash}
	if n := c.player.StopNumber(); n > 0 {
		out.Caption = runs.CaptionOf(c.run.Stops[n-1])
	}
	return &out
}
