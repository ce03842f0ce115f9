package session

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// beside is a run of another variant that is shown next to the current one: with the same seed, settings and commands, at the
// same instant. Only the switch differs, so that what it changes can be seen. A step leads to the next stop of either: an
// answer that one run gives later is not missed.
type beside struct {
	run      *scenes.Run
	player   *player.Player
	parted   trace.EventID // the first event that is not the same in both
	recorded bool          // it is no variant, but the logs that the scene was made from
	drawn
}

// compare shows another variant beside the run, or with none the run alone.
func (s *Session) compare(x protocol.Intent) error {
	if x.Variant != "" && (x.Variant != theRecording || !s.rehearsed()) {
		if s.finished() != nil {
			return errors.New("beside: this is a recording: only simulated runs can be compared")
		}
		if _, err := s.scene.Variant(x.Variant); err != nil {
			return err
		}
		if x.Variant == s.run().Variant.ID {
			return fmt.Errorf("beside: %s is already shown", x.Variant)
		}
	}
	s.other, s.zoom = x.Variant, view.Zoom{}
	s.shown()
	return nil
}

// accompany runs what is to be shown beside the current run, unless it has.
func (s *Session) accompany() error {
	if s.other == "" || s.beside != nil {
		return nil
	}
	run, err := s.alike()
	if err != nil {
		return err
	}
	t, own := run.Trace, s.run().Trace
	b := &beside{run: run, player: player.New(player.Branch{Trace: t, Stops: run.StopEvents()}), parted: common(own, t, 0),
		drawn: drawn{model: view.Model{Group: t.MainGroup(), Illegal: check.Illegal(t, run.Findings), Name: headed(run)},
			lanes: view.NewLanes(t, t.MainGroup(), nil)}}
	b.player.SetReducedMotion(s.reduced)
	if int(b.parted) < len(t.Events) {
		b.model.Marks = []view.HistoryMark{{At: t.Events[b.parted].At, Words: "the runs part"}}
	}
	s.zoom = view.Zoom{} // it was a part of another scale
	s.beside, s.model.Name, s.model.Marks = b, headed(s.run()), b.model.Marks
	if s.besideRecording() {
		b.parted, b.recorded, b.model.Illegal, b.model.Marks = trace.NoEvent, true, s.recording.illegal, nil
		s.model.Name, s.model.Marks = "Simulation, variant "+s.run().Variant.ID, nil
		for _, set := range s.run().Changed() {
			s.model.Name += ", " + set.Key + " " + set.Value
		}
	}
	scale := view.NewAxis(s.end(), s.stopTimes(), 0, 1)
	b.lanes.Rescale(scale)
	s.lanes.Rescale(scale)
	s.resize(s.size.X, s.size.Y)
	return nil
}

// headed says above one of two runs what its switch does.
func headed(run *scenes.Run) string { return strings.TrimSuffix(run.Variant.Text, ".") }

// keepPace has the player halt where either run has a stop, and go on to the end of the longer one.
func (s *Session) keepPace() {
	if b := s.beside; b != nil {
		s.player.Accompany(halts(s.run(), b.run), b.run.Trace.End())
	} else {
		s.player.Accompany(nil, 0)
	}
}

// halts are the stops of two runs. One that both have, with none between, is one: when the later has it.
func halts(own, other *scenes.Run) []trace.Time {
	at, beside := timesOf(own), timesOf(other)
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

// end is when the longer of what is shown ends.
func (s *Session) end() trace.Time {
	end := s.run().Trace.End()
	if s.beside != nil {
		end = max(end, s.beside.run.Trace.End())
	}
	return end
}

// alike runs the other variant with the commands of the current branch, each where it was given. Behind the first difference
// its event has another number, and the instant counts.
func (s *Session) alike() (*scenes.Run, error) {
	if s.engine != nil {
		return nil, errors.New("a live run cannot be compared")
	}
	if s.besideRecording() {
		return s.recording.run, nil
	}
	o, own := s.options, s.run().Trace
	o.Variant, o.Acts = s.other, nil
	run, err := s.scene.Run(o)
	for _, a := range s.branches[s.current].acts {
		if err != nil {
			break
		}
		if a.After >= common(own, run.Trace, 0) {
			a.After = run.Trace.At(own.TimeOf(a.After))
		}
		o.Acts = append(o.Acts, engine.Act{After: a.After, Command: a.Command})
		run, err = s.scene.Run(o)
	}
	return run, err
}

// follow brings the other run to where the current one is.
func (b *beside) follow(s *Session) {
	b.player.Follow(s.player, b.parted)
	m := &b.model
	m.Cursor, m.At, m.Flights = b.player.Cursor(), s.player.At(), b.player.Flights()
	m.Ahead = s.model.Ahead
	m.Mode, m.Selected = s.model.Mode, b.run.Trace.Lookup(s.selectedID())
	s.look(&b.drawn, b.run, b.player)
	s.model.Asked = false // there is no room for the question
	if b.recorded {
		return
	}
	m.Hint = "the same so far"
	if b.player.Cursor().Event() >= b.parted {
		m.Hint = fmt.Sprintf("parted at %.3f s", float64(b.run.Trace.TimeOf(b.parted))/1e6)
	}
	over(m, b.run)
	over(&s.model, s.run())
}

// over says of a run that is shown behind its end that nothing happens any more.
func over(m *view.Model, run *scenes.Run) {
	if end := run.Trace.End(); m.At > end {
		m.Hint = fmt.Sprintf("ended at %.3f s", float64(end)/1e6)
	}
}

func (b *beside) state() *protocol.Beside {
	out := protocol.Beside{Variant: b.run.Variant.ID, Caption: b.run.Variant.Text, PartedUs: b.run.Trace.TimeOf(b.parted),
		TraceHash: b.run.Hash}
	if n := b.player.StopNumber(); n > 0 {
		out.Caption = told(b.run.Stops[n-1])
	}
	return &out
}

// middle is where the second of two runs begins, 0 for one alone.
func (s *Session) middle() float32 {
	if s.beside == nil {
		return 0
	}
	return float32(int(s.size.X / 2))
}

// half is where the lanes of one run lie on the canvas.
func (s *Session) half() draw.Rect {
	area := s.area
	if middle := s.middle(); middle > 0 {
		area.Max.X = middle
	}
	return area
}

// folded returns a place of the other half as that of the first.
func (s *Session) folded(x float32) float32 {
	if middle := s.middle(); middle > 0 && x >= middle {
		return x - middle
	}
	return x
}

// told is what a stop says: its caption, or what happened instead.
func told(stop scenes.Stop) string {
	if !stop.Occurred {
		return stop.Instead
	}
	return stop.Caption
}
