package live

import (
	"iter"

	"tabletop/engine/trace"
)

// Slicer carries out work a little at a time, so that the page can show progress and let the user cancel. It suspends the
// work whenever one of the runs that have this Slicer has made some steps. The zero value has no work.
type Slicer struct {
	resume func() (trace.Time, bool)
	stop   func()
	pause  func(reached trace.Time) bool

	isWorking bool // whether the work is running, as opposed to being suspended or over
	isGivenUp bool
	steps     int
}

// Begin prepares some work, and gives up any other.
func (s *Slicer) Begin(work func()) {
	s.GiveUp()
	s.resume, s.stop = iter.Pull(func(pause func(trace.Time) bool) {
		s.pause = pause
		work()
	})
}

// IsBusy reports whether there is work that is neither finished nor given up.
func (s *Slicer) IsBusy() bool { return s.resume != nil }

// Advance does some of the work, and more while there is time. It returns the simulated time that a run has reached.
func (s *Slicer) Advance(hasTime func() bool) (reached trace.Time) {
	s.isWorking = true
	defer func() { s.isWorking = false }()
	for s.IsBusy() {
		var isLeft bool
		if reached, isLeft = s.resume(); !isLeft {
			s.resume = nil
		} else if !hasTime() {
			break
		}
	}
	return reached
}

// GiveUp lets suspended work run to its end without simulating anything more. The work must check IsGivenUp, and discard its
// result. If the work itself calls GiveUp, nothing happens.
func (s *Slicer) GiveUp() {
	if s.IsBusy() && !s.isWorking {
		s.isWorking, s.isGivenUp = true, true
		s.stop()
		*s = Slicer{}
	}
}

// IsGivenUp reports whether the caller is work that has been given up.
func (s *Slicer) IsGivenUp() bool { return s.isGivenUp }

// goesOn is called before each step of a run, and reports whether the run may make it. The Slicer may be nil.
func (s *Slicer) goesOn(now trace.Time) bool {
	const stepsPerPause = 500 // To look at the clock costs more than a step in a browser.
	if s == nil || !s.isWorking {
		return true
	}
	s.steps++
	return !s.isGivenUp && (s.steps%stepsPerPause != 0 || s.pause(now))
}
