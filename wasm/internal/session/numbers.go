package session

import (
	"slices"

	"tabletop/render/player"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
)

// A lesson's stops are numbered, except for "named stops", which an author can add later without changing the numbers
// that scripts and links use. The page counts stops by position, which includes the named ones. This file makes
// scripts and links see only numbers.

// withStopNumbers converts the stop positions in a state to stop numbers, which scripts expect.
func (s *Session) withStopNumbers(state protocol.State) protocol.State {
	state.Questions = slices.Clone(state.Questions)
	stops := []*int{&state.Step, &state.Steps, &state.InSight}
	for i := range state.Questions {
		stops = append(stops, &state.Questions[i].Stop)
	}
	for _, stop := range stops {
		*stop = int(s.NumberOf(*stop))
	}
	return state
}

// NumberOf returns the number of the open run's stop at a position.
func (s *Session) NumberOf(position int) intent.Stop {
	return intent.StopPosition(position).Number(s.run.Data().Run)
}

// LinkToStop returns how a link names the stop at a position.
func (s *Session) LinkToStop(position int) intent.Place {
	if s.isNamedStop(position) {
		return intent.StopName(s.run.Data().Stops[position-1].Name)
	}
	return s.NumberOf(position)
}

func (s *Session) isNamedStop(position int) bool {
	stops := s.run.Data().Stops
	return position > 0 && position <= len(stops) && stops[position-1].Name != ""
}

// passesNamedStops reports whether a step or back intent skips the stops that have a name instead of a number. It does
// so when the intent comes from a script, not from the page itself, and moves by whole stops in a run that is not live.
func (s *Session) passesNamedStops(x protocol.Intent) bool {
	byStop := x.Unit == player.UnitStop.String() || x.Unit == "" && s.player.Unit() == player.UnitStop
	return byStop && !x.ByPosition && !s.run.Data().Growing()
}

func decodeStep(s *Session, x protocol.Intent) error {
	for s.passesNamedStops(x) && s.isNamedStop(s.player.StopInSight()+1) {
		s.player.SeekStop(s.player.StopInSight() + 1)
	}
	return s.Step(x.Unit, x.Animate)
}

func decodeBack(s *Session, x protocol.Intent) error {
	err := s.Back(x.Unit)
	for err == nil && s.passesNamedStops(x) && s.isNamedStop(s.player.StopNumber()) {
		s.player.SeekStop(s.player.StopNumber() - 1)
	}
	return err
}
