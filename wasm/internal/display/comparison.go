package display

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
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
	halts    []trace.Time  // the times of both runs' stops
	parted   trace.EventID // the first event in which the two runs differ
	recorded bool          // whether the other run is not a variant, but the logs that the scene was made from
}

// compare puts the stage's second run beside the one that is shown, on the same scale.
func (d *Display) compare() {
	own, other, t := d.run, d.stage.Beside, d.stage.Beside.Trace
	c := &comparison{halts: halts(own.Run, other.Run), parted: trace.NoEvent, recorded: other.Variant.ID == runs.TheRecording}
	c.Pane = Pane{
		stage: d.stage, Choice: d.Choice, run: other,
		player: player.New(player.Branch{Trace: t, Stops: other.StopEvents()}),
		model:  view.Model{Group: t.MainGroup(), Illegal: other.Illegal, GaveUp: other.Logs.GaveUp, Name: paneTitle(other.Run)},
		lanes:  view.NewLanes(t, t.MainGroup(), nil),
	}
	c.player.SetReducedMotion(d.stage.ReducedMotion)
	if c.recorded {
		d.model.Name = "Simulation: " + cmp.Or(own.Variant.Title, own.Variant.ID)
		for _, set := range own.Changed() {
			d.model.Name += ", " + set.Key + " " + set.Value
		}
	} else {
		d.model.Name, c.parted = paneTitle(own.Run), runs.CommonPrefix(own.Trace, t, 0)
		if int(c.parted) < len(t.Events) {
			c.model.Marks = []view.HistoryMark{{At: t.Events[c.parted].At, Words: "the runs part"}}
		}
	}
	d.beside, d.Choice.zoom = c, view.Zoom{} // The old zoom referred to another time scale.
	scale := view.NewAxis(d.End(), runs.StopTimes(own.Run))
	c.lanes.Rescale(scale)
	d.lanes.Rescale(scale)
	d.player.Accompany(c.halts, t.End())
}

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
	sorting.Sort(all)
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

// follow moves the other run to the current run's position.
func (c *comparison) follow(own *Pane) {
	c.player.Follow(own.player, c.parted)
	m := &c.model
	m.Cursor, m.At, m.Flights = c.player.Cursor(), own.player.At(), c.player.Flights()
	m.Ahead, m.Mode, m.Selected = own.model.Ahead, own.model.Mode, c.run.Trace.Lookup(own.SelectedID())
	own.model.Marks = m.Marks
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
