package session

import (
	"cmp"
	"strconv"

	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
)

// Status is what a navigator needs to know of the open run. It is cheap enough for every intent.
type Status struct {
	screen.Run
	Lesson   bool // whether the run's stops come from a scene
	Scripted bool // whether the run is a simulated lesson, which can be rerun with other variants and seeds
	Beside   bool // whether another run is shown beside this one
	Playing  bool
	Version  int // the same as protocol.State.Version
}

// Status describes the open run.
func (s *Session) Status() Status {
	r, p := s.run.Data(), s.player
	event, at := p.Position()
	out := Status{Beside: s.Display.Compares(), Playing: p.Playing(), Version: s.version}
	out.Run = screen.Run{
		Kind:      screen.Stop,
		Stop:      p.StopReached(),
		Stops:     len(r.Stops),
		Path:      r.Path(),
		InSight:   p.StopInSight(),
		AtStart:   protocol.EventNumber(event) == 0 && at == 0 && !p.Moving(),
		AtEnd:     protocol.EventNumber(event) == len(r.Trace.Events) && at >= s.Display.End(),
		Moving:    s.playerMoves(),
		Rehearsal: s.rehearsal.MadeScene(r.Scene),
	}
	switch r := s.run.(type) {
	case *runs.Scripted:
		out.Lesson = true
		out.Scripted = true
	case *runs.Recorded:
		out.Lesson = true
	case *runs.Live:
		out.Kind = screen.Live
		out.AtEnd = out.AtEnd && r.Stopped() != nil
	case *runs.Drill:
		out.Lesson = true
		out.Kind = screen.Check
		if r.Revealed() {
			out.Kind = screen.Solution
		}
	case *runs.Imported:
		out.Kind = r.Screen()
		out.MainIncident = r.MainIncident()
	}
	return out
}

// Run returns the run that is shown, nil while nothing is open.
func (s *Session) Run() *scenes.Run {
	if !s.isOpen() {
		return nil
	}
	return s.run.Data().Run
}

// Opening returns what is needed to open the shown run again, including the user's commands.
func (s *Session) Opening() intent.Opening {
	r := s.run.Data()
	x := intent.Opening{Show: s.Display.ChosenDiagram(), File: cmp.Or(r.File, s.Library.FileOf(r.Scene))}
	if _, imported := s.run.(*runs.Imported); imported {
		if len(r.Scene.Variants) > 1 { // The variants of logs are their clusters.
			x.Variant = r.Variant.ID
		}
		return x
	}
	x.Scene = r.Scene.ID
	x.Variant = r.Variant.ID
	x.Beside = s.compared
	if r.Scene.Kind != scenes.Recorded {
		x.Seed = strconv.FormatUint(r.Seed, 10)
	}
	x.Settings = map[string]string{}
	for _, set := range r.Changed() {
		x.Settings[set.Key] = set.Value
	}
	x.Acts = s.tree.Branch().DescribeActs()
	if r, ok := s.run.(*runs.Live); ok {
		x.From = r.LeftScriptAt()
		x.Do = live.FormatActions(r.OwnActions())
		x.Until = r.End.String()
	}
	return x
}

// Position returns the player's position as a stop if possible, or else as an event, or else as a time.
func (s *Session) Position() intent.Place {
	r, stop := s.run.Data(), s.player.StopReached()
	event, at := s.player.Position()
	at = min(at, s.Display.End()) // An earlier comparison with a longer run may have moved the player past the end.
	switch {
	case s.Attempt() != nil:
		return s.LinkToStop(s.Attempt().Task)
	case s.Continuation() != nil: // A link opens the lesson's run, which has only the stops in common with this one.
		return s.LinkToStop(s.player.StopInSight())
	case protocol.EventNumber(event) == 0 && at == 0:
		return intent.Stop(0)
	case at != r.Trace.TimeOf(event):
		return intent.Instant(at)
	case stop > 0 && r.StopEvents()[stop-1] == event && !r.Growing():
		return s.LinkToStop(stop)
	}
	return intent.Event(protocol.EventNumber(event))
}

// LinkToStop returns how a link names the stop at a position.
func (s *Session) LinkToStop(position int) intent.Place {
	return intent.ParsePlace(s.run.Data().StopLink(position))
}
