package runs

import (
	"slices"
)

// HasChronicle reports whether the Learn layout draws the run from the chronicle of its logs.
func (r *Content) HasChronicle() bool { return len(r.Trace.Header.Chronicles) > 0 }

// HasStory reports whether Step leads through the story of an incident. Any numbered stops are then off its path.
func (r *Content) HasStory() bool { return r.HasChronicle() && r.Trace.Header.Lesson != nil }

// StopBefore returns the position from which the step to a stop is played. A story goes from one of its stops to the next.
func (r *Content) StopBefore(position int) int {
	if !r.HasStory() || r.Stops[position-1].Skipped {
		return position - 1
	}
	for i, stop := range slices.Backward(r.Stops[:position-1]) {
		if !stop.Skipped {
			return i + 1
		}
	}
	return position - 1
}
