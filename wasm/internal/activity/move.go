package activity

import (
	"slices"

	"tabletop/render/player"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/session"
)

// This file has the moves within a run. Each stays in the activity that is passed as self.

// Forward moves on by the unit that suits the run and the layout. It is zero at the run's end.
func (b Base) Forward(self Activity, unit string) Move {
	if b.Transport.AtEnd() {
		return Move{}
	}
	m := Move{Do: func(animate bool) (Activity, error) { return self, b.Transport.Step(b.unit(unit), animate) }}
	if next := b.Player.StopReached() + 1; next <= len(b.Data().Stops) && !b.Data().Growing() {
		m.Ahead.Stop = next
	}
	return m
}

// Backward is the reverse of Forward.
func (b Base) Backward(self Activity, unit string) Move {
	if b.Transport.AtStart() {
		return Move{}
	}
	return Move{Do: func(bool) (Activity, error) { return self, b.Transport.Back(b.unit(unit)) }}
}

func (b Base) unit(asked string) string {
	switch {
	case !b.Learning():
	case b.Data().Growing():
		return session.UnitChange
	case len(b.Data().Stops) > 0:
		return player.UnitStop.String()
	}
	return asked
}

// To returns the move to the stop at a position.
func (b Base) To(self Activity, position int) Move {
	return Move{
		Do:    func(animate bool) (Activity, error) { return self, b.Transport.PlayInto(position, animate) },
		Ahead: protocol.Ahead{Stop: position},
	}
}

// NextStop returns the move to the next stop of the path, or false if the last one is reached. Details also visits the
// stops that the path skips, unless a talk has chosen it.
func (b Base) NextStop(self Activity, unit string) (Move, bool) {
	run, here := b.Data().Run, b.Player.StopReached()
	isChosen, path := b.Part.Stops(run) != nil, b.Path(run)
	next, _ := slices.BinarySearch(path, here+1)
	switch {
	case !isChosen && !b.Learning():
		return b.Forward(self, unit), here < len(run.Stops) || len(run.Stops) == 0
	case next == len(path):
		return b.Forward(self, unit), false
	case isChosen || path[next] > here+1 && (here == 0 || slices.Contains(path, here)):
		return b.To(self, path[next]), true
	}
	return b.Forward(self, unit), true
}

// PreviousStop is the reverse of NextStop. It is zero at the beginning of the path.
func (b Base) PreviousStop(self Activity, unit string) Move {
	run, inSight := b.Data().Run, b.Player.StopInSight()
	isChosen, path := b.Part.Stops(run) != nil, b.Path(run)
	if !isChosen {
		path = append([]int{0}, path...)
	}
	here, isOnPath := slices.BinarySearch(path, inSight)
	switch {
	case isChosen && here == 0:
		return Move{}
	case isChosen || b.Learning() && isOnPath && here > 0 && path[here-1] < inSight-1:
		return b.To(self, path[here-1])
	}
	return b.Backward(self, unit)
}
